//! Builds the nodes of a document from the events of `granit-parser`.

use granit_parser::{Event, Options, Parser, ScalarStyle, Span, StructureStyle};
use podlab_engine::SortedMap;

use super::Document;
use super::comments::{Comment, Entry, Outline};
use crate::limits::{Refusal, VALUE_DEPTH};
use crate::yq::error::{Error, Outcome, fail};
use crate::yq::scalar::Tag;
use crate::yq::tree::{Id, Kind, Node, Place, Style, Tree};

/// Comment lines that the parser may have to keep until it knows what follows them.
const COMMENTS_IN_A_ROW: usize = 10_000;

/// A collection whose end has not been read.
struct Open {
    id: Id,
    /// The entry that contains it, and its own latest one.
    outer: Option<usize>,
    latest: Option<usize>,
}

struct Builder<'t, 'a> {
    tree: &'t mut Tree,
    lines_before: u32,
    root: Option<Id>,
    open: Vec<Open>,
    /// The node that was read last. The event of its anchor follows it.
    latest: Option<Id>,
    anchored: SortedMap<usize, Id>,
    outline: Outline<'a>,
}

pub(in crate::yq) fn read(document: &Document, tree: &mut Tree) -> Outcome<Id> {
    let mut builder = Builder {
        tree,
        lines_before: document.lines_before,
        root: None,
        open: Vec::new(),
        latest: None,
        anchored: SortedMap::new(),
        outline: Outline::new(&document.text),
    };

    let mut options = Options::default();
    options.emit_anchor_events = true;
    options.max_buffered_comment_events = COMMENTS_IN_A_ROW;

    for event in Parser::new_from_str_with_options(&document.text, options) {
        let (event, span) = event.map_err(|error| {
            let line = document.lines_before as usize + error.marker().line();
            let column = error.marker().col() + 1;
            Error::Failed(format!("yaml: line {line}, column {column}: {}", error.info()))
        })?;
        builder.take(event, span)?;
    }

    let Builder { root, outline, .. } = builder;
    let root = root.map_or_else(|| tree.add(Node::default()), Ok)?;
    outline.attach(root, tree);
    if !document.leading.is_empty() {
        tree[root].notes_mut().leading.clone_from(&document.leading);
    }
    Ok(root)
}

impl Builder<'_, '_> {
    fn take(&mut self, event: Event<'_>, span: Span) -> Outcome<()> {
        match event {
            Event::Anchor { anchor_id: anchor, name, .. } => {
                let id = self.latest.expect("an anchor follows its node");
                self.tree[id].notes_mut().anchor = name.into_owned();
                self.anchored.insert(anchor, id);
            }
            Event::Comment { value: text, .. } => self.outline.comments.push(Comment {
                text: format!("#{}", text.trim_end_matches('\r')),
                line: span.start.line(),
                column: span.start.col(),
            }),
            Event::Scalar { value: text, style, tag, .. } => {
                let is_absent = style.is_omitted();
                let id = self.place(scalar(if is_absent { "" } else { &text }, style), span)?;
                self.set_tag(id, tag.as_deref());

                // The comment of a block scalar follows its `|`, on the line of its key or dash.
                if style.is_literal() || style.is_folded() {
                    self.outline.note_end(id, self.outline.header_line(span.start.line()));
                } else if !is_absent {
                    self.outline.note_end(id, span.end.line());
                }
            }
            Event::Alias { anchor_id: anchor, .. } => {
                let Some(&target) = self.anchored.get(&anchor) else {
                    return fail("yaml: unknown anchor");
                };
                let alias = Node::scalar(Tag::named(""), &self.tree[target].notes().anchor);
                let id = self.place(Node { kind: Kind::Alias(target), ..alias }, span)?;
                self.outline.note_end(id, span.end.line());
            }
            Event::SequenceStart { style, tag, .. } => {
                let id = self.start(Node::sequence(), style, span)?;
                self.set_tag(id, tag.as_deref());
            }
            Event::MappingStart { style, tag, .. } => {
                let id = self.start(Node::mapping(), style, span)?;
                self.set_tag(id, tag.as_deref());
            }
            Event::SequenceEnd { .. } | Event::MappingEnd { .. } => {
                if let Some(Open { id, .. }) = self.open.pop()
                    && self.tree[id].style == Style::Flow
                {
                    self.outline.note_end(id, span.start.line());
                }
            }
            Event::DocumentStart { .. } if self.root.is_some() => {
                return fail("yaml: did not find expected <document start>");
            }
            _ => {}
        }
        Ok(())
    }

    fn start(&mut self, mut node: Node, style: StructureStyle, span: Span) -> Outcome<Id> {
        if self.open.len() >= VALUE_DEPTH as usize {
            return Err(Refusal::ValueDepth.into());
        }
        if style == StructureStyle::Flow {
            node.style = Style::Flow;
        }

        let id = self.place(node, span)?;
        let outer = self.open.last().and_then(|open| open.latest);
        self.open.push(Open { id, outer, latest: None });
        Ok(id)
    }

    /// Makes a node the next child of the open collection, or the root.
    fn place(&mut self, mut node: Node, span: Span) -> Outcome<Id> {
        let line = span.start.line();
        node.line = self.lines_before.saturating_add(line as u32);
        node.column = span.start.col() as u32 + 1;
        let is_block_scalar = matches!(node.style, Style::Literal | Style::Folded);

        let id = self.tree.add(node)?;
        self.latest = Some(id);
        let Some(open) = self.open.last_mut() else { return Ok(*self.root.insert(id)) };
        self.tree.attach(open.id, id);

        let line = if is_block_scalar { self.outline.header_line(line) } else { line };
        let column = match self.tree[id].place {
            Place::Key => span.start.col(),
            Place::Item(_) => self.outline.dash_column(line, span.start.col()),
            _ => return Ok(id),
        };
        open.latest = Some(self.outline.entries.len());
        self.outline.entries.push(Entry { id, line, column, outer: open.outer });
        Ok(id)
    }

    fn set_tag(&mut self, id: Id, tag: Option<&granit_parser::Tag>) {
        let node = &mut self.tree[id];
        if let Some(tag) = tag {
            node.tag = Tag::named(&[tag.original_handle(), tag.suffix()].concat());
            if node.style == Style::Default {
                node.style = Style::Tagged;
            }
        }
    }
}

fn scalar(text: &str, style: ScalarStyle) -> Node {
    let style = match style {
        ScalarStyle::SingleQuoted { .. } => Style::Single,
        ScalarStyle::DoubleQuoted { .. } => Style::Double,
        ScalarStyle::Literal { .. } => Style::Literal,
        ScalarStyle::Folded { .. } => Style::Folded,
        // Plain, the only other style of YAML; the enum is non-exhaustive.
        _ => return Node::scalar(Tag::of_plain(text), text),
    };
    Node { style, ..Node::string(text) }
}
