//! Builds the tree of a text from the events of pulldown-cmark.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag};
use unicode_width::UnicodeWidthChar;

use super::{CodeBlock, Element, Kind, Node, prose};

/// What is nested deeper is read as if it were not, because the tree is walked by recursion.
const DEPTH_MAX: usize = 16;
/// A zero-width space, which is neither white space nor punctuation to the parser.
const SEPARATOR: &str = "\u{200b}";

/// An element whose end has not come yet.
struct Open<'t> {
    tag: Tag<'t>,
    children: Vec<Node>,
}

pub(super) fn nodes(markdown: &str) -> Vec<Node> {
    let source = Separated::new(markdown);
    let options = Options::ENABLE_STRIKETHROUGH | Options::ENABLE_TABLES;
    let mut nodes = Vec::new();
    let mut open: Vec<Open<'_>> = Vec::new();
    let mut too_deep = 0_usize;
    let mut follows_wide = false;

    for (event, bytes) in Parser::new_ext(&source.text, options).into_offset_iter() {
        let node = match event {
            Event::Text(text) | Event::Html(text) | Event::InlineHtml(text) => {
                Node::Text(text.replace(SEPARATOR, ""))
            }
            Event::Code(code) => Node::Code(code.replace(SEPARATOR, "")),
            // Chinese has no space where a line of the source ends.
            Event::SoftBreak if follows_wide && begins_wide(&source.text[bytes.end..]) => continue,
            Event::SoftBreak => Node::Text(" ".to_owned()),
            Event::HardBreak => Node::LineBreak,
            Event::Rule => Node::Rule,
            Event::Start(tag) => {
                if open.len() < DEPTH_MAX {
                    open.push(Open { tag, children: Vec::new() });
                } else {
                    too_deep += 1;
                }
                continue;
            }
            Event::End(_) if too_deep > 0 => {
                too_deep -= 1;
                continue;
            }
            Event::End(_) => {
                open.pop().expect("an end follows its start").close(source.original(bytes))
            }
            // The options do not ask for footnotes, formulas or task lists.
            _ => continue,
        };

        if let Node::Text(text) | Node::Code(text) = &node {
            if text.is_empty() {
                continue;
            }
            follows_wide = text.ends_with(is_wide);
        }

        // The parser cuts a text at the end of each line, and a term may stand across one.
        let siblings = open.last_mut().map_or(&mut nodes, |parent| &mut parent.children);
        match (siblings.last_mut(), node) {
            (Some(Node::Text(before)), Node::Text(text)) => *before += &text,
            (_, node) => siblings.push(node),
        }
    }
    nodes
}

impl Open<'_> {
    fn close(self, source: Range<usize>) -> Node {
        let kind = match self.tag {
            Tag::CodeBlock(kind) => {
                let language = match &kind {
                    CodeBlockKind::Fenced(info) => info.split_whitespace().next().unwrap_or(""),
                    CodeBlockKind::Indented => "",
                };
                let code = prose(&self.children);
                return Node::CodeBlock(CodeBlock { language: language.to_lowercase(), code });
            }
            Tag::Heading { level, .. } => Kind::Heading { level: level as usize },
            Tag::BlockQuote(_) => Kind::Quote,
            Tag::List(first) => Kind::List { first },
            Tag::Item => Kind::Item,
            Tag::Table(_) => Kind::Table,
            Tag::TableHead => Kind::TableHead,
            Tag::TableRow => Kind::TableRow,
            Tag::TableCell => Kind::TableCell,
            Tag::Strong => Kind::Strong,
            Tag::Emphasis => Kind::Emphasis,
            Tag::Strikethrough => Kind::Strikethrough,
            Tag::Link { dest_url, .. } => Kind::Link { address: dest_url.into_string() },
            Tag::Image { dest_url, .. } => Kind::Image { address: dest_url.into_string() },
            Tag::HtmlBlock => Kind::Html,
            _ => Kind::Paragraph,
        };
        Node::Element(Element { kind, children: self.children, source })
    }
}

/// A text with separators around the `**` that touch Chinese. CommonMark does not close bold text
/// between punctuation and a letter, where Chinese has no space: `**注意。**然後`.
struct Separated {
    text: String,
    /// The offsets of the separators in `text`.
    separators: Vec<usize>,
}

impl Separated {
    fn new(markdown: &str) -> Self {
        let mut parts = markdown.split("**");
        let mut text = String::from_iter(parts.next());
        let mut separators = Vec::new();

        for part in parts {
            let touches_chinese = text.ends_with(is_wide) || part.starts_with(is_wide);
            for piece in ["**", part] {
                if touches_chinese {
                    separators.push(text.len());
                    text += SEPARATOR;
                }
                text += piece;
            }
        }
        Self { text, separators }
    }

    /// Where these bytes were before the separators were put in.
    fn original(&self, bytes: Range<usize>) -> Range<usize> {
        let original = |offset: usize| {
            offset - SEPARATOR.len() * self.separators.partition_point(|at| *at < offset)
        };
        original(bytes.start)..original(bytes.end)
    }
}

/// Whether a character takes two columns, as Chinese characters do.
fn is_wide(letter: char) -> bool {
    letter.width() == Some(2)
}

/// Whether a line begins with such a character, behind its indentation and markup.
fn begins_wide(line: &str) -> bool {
    line.trim_start_matches(|sign| " \t>*_~[".contains(sign) || SEPARATOR.contains(sign))
        .starts_with(is_wide)
}

/// Rewrites a line so that CommonMark reads it as Killercoda does. It keeps its length, so that the
/// offsets of elements stay true.
pub(super) fn as_commonmark(line: &str) -> String {
    let content = line.trim_end_matches(['\r', '\n']);
    let start = content.trim_start_matches([' ', '\t']);

    if start.starts_with("```") || start.starts_with("~~~") {
        let fence = start.split_once("{{").map_or(start, |(fence, _)| fence);
        [fence, &" ".repeat(content.len() - fence.len()), &line[content.len()..]].concat()
    } else if start.starts_with('<') || start != content && start.starts_with("![") {
        // A letter at its beginning makes the line a paragraph, and neither HTML nor code.
        format!("x{}", &line[1..])
    } else {
        line.to_owned()
    }
}
