//! Builds a JSON value and its source spans from YAML parser events.

use granit_parser::{Event, Marker, Parser, ScanError, Span as Marked, StrInput, StructureStyle};
use podlab_engine::SortedMap;
use serde_json::{Map, Value};

use super::budget::Size;
use super::error::{Collection, ReadError, ScanFailure, has_token};
use super::loss::{Loss, LossKind};
use super::resolve;
use super::span::{Children, Place, Span, Spans};
use super::{Dialect, Document, Duplicate, Reader, kyaml};

/// Limit on values produced by alias expansion, against alias bombs. kubectl's limit depends on the
/// document size; this one errs on the safe side.
const ALIASED_MAX: usize = 100_000;

/// Nesting limit. goyaml allows 10,000 levels; this is the JSON parser's limit, which is enough for
/// any object and fits on the stack.
const DEPTH_MAX: usize = 128;

/// Only this many losses are reported, since a file may be full of tags.
const LOSSES_MAX: usize = 20;

/// A value under construction.
#[derive(Clone)]
struct Node {
    value: Value,
    spans: Spans,
    /// The size of the subtree, including its root.
    size: Size,
    /// An unquoted `<<`.
    is_merge: bool,
}

/// Reads the first document of a part.
pub(super) struct Builder<'t, 'r> {
    reader: &'r mut Reader,
    parser: Parser<'t, StrInput<'t>>,
    text: &'t str,
    start: Place,
    anchors: SortedMap<usize, Node>,
    duplicates: Vec<Duplicate>,
    /// Values read, and how many of them came out of aliases.
    decoded: usize,
    aliased: usize,
    /// Keys and indices that lead to the value being read.
    path: Vec<String>,
    /// The enclosing collections, innermost last.
    open: Vec<Collection>,
}

impl<'t, 'r> Builder<'t, 'r> {
    /// Parses `text`, which begins at `start` in the file; `None` if the document is empty.
    pub(super) fn read(
        text: &'t str,
        start: Place,
        reader: &'r mut Reader,
    ) -> Result<Option<Document>, ReadError> {
        if let Some((offset, _)) = text.char_indices().find(|(_, ch)| is_control(*ch)) {
            let relative = Place::at(text, offset);
            return Err(ReadError::yaml(
                start.plus(relative),
                "yaml: control characters are not allowed",
            ));
        }

        if let Some(indented) = leading_tab(text) {
            let place = start.plus(Place::at(text, indented));
            // goyaml counts lines from the start of the document, and names none for the first.
            let line_prefix = if place.line == start.line {
                String::new()
            } else {
                format!("line {}: ", place.line - start.line + 1)
            };
            return Err(ReadError::yaml(
                place,
                format!("yaml: {line_prefix}found character that cannot start any token"),
            ));
        }

        let options =
            granit_parser::options! { emit_comments: false, emit_unresolved_aliases: true };
        let parser = Parser::new_from_str_with_options(text, options);
        let mut builder = Self {
            reader,
            parser,
            text,
            start,
            anchors: SortedMap::new(),
            duplicates: Vec::new(),
            decoded: 0,
            aliased: 0,
            path: Vec::new(),
            open: Vec::new(),
        };

        let Some(root) = builder.root()? else { return Ok(None) };
        let is_empty = root.value.is_null();
        Ok((!is_empty).then_some(Document {
            value: root.value,
            spans: root.spans,
            duplicates: builder.duplicates,
        }))
    }

    fn root(&mut self) -> Result<Option<Node>, ReadError> {
        loop {
            match self.next()? {
                (Event::StreamStart { .. } | Event::DocumentStart { .. }, _) => {}
                (Event::StreamEnd { .. }, _) => return Ok(None),
                (event, marked) => return self.node(event, marked).map(Some),
            }
        }
    }

    fn next(&mut self) -> Result<(Event<'t>, Marked), ReadError> {
        match self.parser.next() {
            Some(Ok(next)) => Ok(next),
            Some(Err(error)) => Err(self.scan_error(&error)),
            None => Ok((Event::stream_end(), Marked::default())),
        }
    }

    fn scan_error(&self, error: &ScanError) -> ReadError {
        let place = self.position(error.marker());
        let problem = ScanFailure {
            kind: error.kind(),
            info: error.info(),
            text: self.text,
            line: place.line - self.start.line,
            offset: place.offset - self.start.offset,
            open: self.open.last().copied(),
        };
        ReadError::scan(&problem, place)
    }

    fn node(&mut self, event: Event<'t>, marked: Marked) -> Result<Node, ReadError> {
        let span = Span { start: self.position(&marked.start), end: self.position(&marked.end) };
        self.decoded += 1;
        if self.open.len() > DEPTH_MAX {
            return Err(too_deep(span.start));
        }
        self.reader.budget.spend(Size::of_one_value(0), span.start)?;

        let (node, anchor) = match event {
            Event::Alias { anchor_id, .. } => return self.alias(anchor_id, span),
            Event::UnresolvedAlias { name, .. } => {
                return Err(ReadError::yaml(
                    span.start,
                    format!("yaml: unknown anchor '{name}' referenced"),
                ));
            }
            Event::Scalar { value: text, style, anchor_id: anchor, tag, .. } => {
                let scalar = resolve::scalar(&text, style, tag.as_deref());
                let resolve::Scalar { mut value, loss } =
                    scalar.map_err(|message| ReadError::yaml(span.start, message))?;
                self.record_loss(loss, &marked);
                if self.reader.dialect == Dialect::Kustomize && tag.is_none() {
                    let source = self.source(span).to_owned();
                    let is_in_flow = matches!(
                        self.open.last(),
                        Some(Collection::FlowMapping | Collection::FlowSequence)
                    );
                    value =
                        kyaml::scalar(self.reader, &self.path, &text, style, &source, is_in_flow);
                }

                let is_merge = style.is_plain() && text == "<<";
                let size = Size::of_one_value(text.len());
                (Node { value, spans: Spans::new(span, Children::None), size, is_merge }, anchor)
            }
            Event::SequenceStart { style, anchor_id: anchor, tag, .. } => {
                self.record_loss(tag.and_then(|tag| resolve::ignored_unless("seq", &tag)), &marked);
                self.open.push(if style == StructureStyle::Flow {
                    Collection::FlowSequence
                } else {
                    Collection::BlockSequence
                });
                (self.sequence(span)?, anchor)
            }
            Event::MappingStart { style, anchor_id: anchor, tag, .. } => {
                self.record_loss(tag.and_then(|tag| resolve::ignored_unless("map", &tag)), &marked);
                self.open.push(if style == StructureStyle::Flow {
                    Collection::FlowMapping
                } else {
                    Collection::BlockMapping
                });
                (self.mapping(span)?, anchor)
            }
            _ => {
                return Err(ReadError::yaml(
                    span.start,
                    "yaml: did not find expected node content",
                ));
            }
        };

        // The parser numbers anchors from 1; 0 means that the value has none.
        if anchor > 0 {
            self.reader.anchor_budget.spend(node.size, span.start)?;
            self.anchors.insert(anchor, node.clone());
        }
        Ok(node)
    }

    fn record_loss(&mut self, loss: Option<LossKind>, marked: &Marked) {
        if let Some(kind) = loss
            && self.reader.losses.len() < LOSSES_MAX
        {
            let place = self.position(&marked.tag_start().unwrap_or(marked.start));
            self.reader.losses.push(Loss { file: String::new(), place, kind });
        }
    }

    fn alias(&mut self, id: usize, span: Span) -> Result<Node, ReadError> {
        // An anchor is stored when its value is complete, so a missing one is still being read.
        let Some(node) = self.anchors.get(&id) else {
            let name = self.source(span).trim_start_matches('*');
            return Err(ReadError::yaml(
                span.start,
                format!("yaml: anchor '{name}' value contains itself"),
            ));
        };

        self.decoded += node.size.values;
        self.aliased += node.size.values;
        // goyaml allows 99 % at this size.
        let mostly_aliased =
            self.decoded > 1000 && self.aliased > 100 && self.aliased * 100 > self.decoded * 99;
        if mostly_aliased || self.aliased > ALIASED_MAX {
            return Err(ReadError::yaml(span.start, "yaml: document contains excessive aliasing"));
        }
        // Each anchor is within the limit, but anchors that hold aliases would stack their depths.
        if self.open.len() + depth(&node.value) > DEPTH_MAX {
            return Err(too_deep(span.start));
        }
        self.reader.budget.spend(node.size, span.start)?;

        // The expanded value gets the span of the alias.
        let mut expanded = node.clone();
        expanded.spans.value = span;
        expanded.is_merge = false;
        Ok(expanded)
    }

    fn sequence(&mut self, opened: Span) -> Result<Node, ReadError> {
        let mut values = Vec::new();
        let mut spans = Vec::new();
        let mut end = opened.end;
        let mut size = Size::of_one_value(0);
        loop {
            let (event, marked) = self.next()?;
            if matches!(event, Event::SequenceEnd { .. }) {
                self.open.pop();
                let span = Span { start: opened.start, end: self.collection_end(&marked, end) };
                let spans = Spans::new(span, Children::Sequence(spans));
                return Ok(Node { value: Value::Array(values), spans, size, is_merge: false });
            }

            self.path.push(values.len().to_string());
            let item = self.node(event, marked)?;
            self.path.pop();

            end = item.spans.value.end;
            size = size.plus(item.size);
            values.push(item.value);
            spans.push(item.spans);
        }
    }

    fn mapping(&mut self, opened: Span) -> Result<Node, ReadError> {
        let mut values = Map::new();
        let mut spans = Vec::new();
        let mut end = opened.end;
        let mut size = Size::of_one_value(0);
        // Where each key was written first. Overriding a key that came from `<<` is not a
        // duplicate.
        let mut written = SortedMap::new();
        loop {
            let (event, marked) = self.next()?;
            if matches!(event, Event::MappingEnd { .. }) {
                self.open.pop();
                let span = Span { start: opened.start, end: self.collection_end(&marked, end) };
                let spans = Spans::new(span, Children::Mapping(spans));
                return Ok(Node { value: Value::Object(values), spans, size, is_merge: false });
            }

            let key = self.node(event, marked)?;
            let name = if key.is_merge { Ok(String::new()) } else { key_text(&key.value) };
            self.path.push(name.clone().unwrap_or_default());
            let (event, marked) = self.next()?;
            let mut item = self.node(event, marked)?;
            self.path.pop();
            end = item.spans.value.end;
            size = size.plus(key.size).plus(item.size);

            if key.is_merge {
                merge(item, &mut values, &mut spans)?;
                continue;
            }

            // A bad key is reported only now, because goyaml's message quotes the value.
            let name = name.map_err(|kind| bad_key(kind, &key, &item.value))?;
            let again = key.spans.value;
            let distinct_keys = written.len();
            let first = *written.entry(name.clone()).or_insert(again);
            // The map did not grow, so the key was written before. The later value wins.
            if written.len() == distinct_keys {
                let pointer = self.pointer_to(&name);
                self.reader.budget.spend(Size::of_bytes(pointer.len()), again.start)?;
                self.duplicates.push(Duplicate { pointer, first, again });
            }

            item.spans.key = Some(again);
            values.insert(name.clone(), item.value);
            spans.push((name, item.spans));
        }
    }

    /// The JSON pointer of a key of the mapping that is being read.
    fn pointer_to(&self, key: &str) -> String {
        let steps = self.path.iter().map(String::as_str).chain([key]);
        // A JSON pointer escapes `~` as `~0` and `/` as `~1`, in this order.
        steps.map(|step| format!("/{}", step.replace('~', "~0").replace('/', "~1"))).collect()
    }

    /// After the closing bracket of a flow collection, or after the last entry of a block
    /// collection.
    fn collection_end(&self, marked: &Marked, last: Place) -> Place {
        if marked.is_empty() { last } else { self.position(&marked.end) }
    }

    fn position(&self, marker: &Marker) -> Place {
        self.start.plus(place_of(marker))
    }

    fn source(&self, span: Span) -> &'t str {
        let bytes = span.bytes();
        self.text
            .get(bytes.start - self.start.offset..bytes.end - self.start.offset)
            .unwrap_or_default()
    }
}

fn too_deep(place: Place) -> ReadError {
    ReadError::yaml(place, format!("yaml: exceeded max depth of {DEPTH_MAX}"))
}

/// How many collections enclose the innermost value.
fn depth(value: &Value) -> usize {
    let items = value.as_array().into_iter().flatten();
    let fields = value.as_object().into_iter().flat_map(Map::values);
    items.chain(fields).map(|child| 1 + depth(child)).max().unwrap_or(0)
}

/// The offset of a tab that indents the first content line; `granit_parser` would accept it as
/// whitespace.
fn leading_tab(text: &str) -> Option<usize> {
    let mut lines = text.split_inclusive('\n').scan(0, |next, line| {
        let at = *next;
        *next += line.len();
        Some((at, line))
    });
    let (at, line) = lines.find(|(_, line)| has_token(line))?;
    let blanks = &line[..line.len() - line.trim_start().len()];
    blanks.find('\t').map(|tab| at + tab)
}

/// Whether YAML forbids this control character. It allows tabs and line breaks, of which U+0085 is
/// one.
fn is_control(ch: char) -> bool {
    ch.is_control() && !matches!(ch, '\t' | '\n' | '\r' | '\u{85}')
}

/// Key types that JSON cannot represent.
#[derive(Clone, Copy)]
enum BadKey {
    Null,
    Collection,
}

/// The text that a key becomes in JSON.
fn key_text(key: &Value) -> Result<String, BadKey> {
    match key {
        Value::String(text) => Ok(text.clone()),
        Value::Bool(_) | Value::Number(_) => Ok(key.to_string()),
        Value::Null => Err(BadKey::Null),
        Value::Array(_) | Value::Object(_) => Err(BadKey::Collection),
    }
}

fn bad_key(kind: BadKey, key: &Node, value: &Value) -> ReadError {
    let message = match kind {
        BadKey::Null => format!(
            "unsupported map key of type: %!s(<nil>), key: <nil>, value: {}",
            go_syntax(value)
        ),
        // The usual cause is a template: `{{ .Values.x }}` is a mapping whose key is a mapping.
        BadKey::Collection => format!("yaml: invalid map key: {}", go_syntax(&key.value)),
    };
    ReadError::yaml(key.spans.value.start, message)
}

/// A value as Go's `%#v` shows it inside an interface.
fn go_syntax(value: &Value) -> String {
    match value {
        Value::Null => "interface {}(nil)".into(),
        Value::Bool(_) | Value::Number(_) | Value::String(_) => value.to_string(),
        Value::Array(items) => {
            format!(
                "[]interface {{}}{{{}}}",
                items.iter().map(go_syntax).collect::<Vec<_>>().join(", ")
            )
        }
        Value::Object(pairs) => {
            let pairs: Vec<_> =
                pairs.iter().map(|(key, value)| format!("{key:?}:{}", go_syntax(value))).collect();
            format!("map[interface {{}}]interface {{}}{{{}}}", pairs.join(", "))
        }
    }
}

/// Applies a `<<` merge key. As in goyaml.v2, merged pairs override earlier ones, and the first of
/// several sources wins.
fn merge(
    node: Node,
    values: &mut Map<String, Value>,
    spans: &mut Vec<(String, Spans)>,
) -> Result<(), ReadError> {
    let place = node.spans.value.start;
    let sources = match (node.value, node.spans.children) {
        (Value::Array(items), Children::Sequence(item_spans)) => {
            // In reverse, so that the first source is applied last and wins.
            items.into_iter().zip(item_spans).rev().collect()
        }
        (value, children) => vec![(value, Spans::new(node.spans.value, children))],
    };

    for (value, source_spans) in sources {
        let (Value::Object(pairs), Children::Mapping(pair_spans)) = (value, source_spans.children)
        else {
            let message = "yaml: map merge requires map or sequence of maps as the value";
            return Err(ReadError::yaml(place, message));
        };
        values.extend(pairs);
        spans.extend(
            pair_spans
                .into_iter()
                .map(|(name, child_spans)| (name, Spans { key: None, ..child_spans })),
        );
    }
    Ok(())
}

pub(super) fn place_of(marker: &Marker) -> Place {
    // The parser counts lines from 1 and columns from 0; a `Place` counts both from 1.
    Place {
        line: marker.line().max(1),
        column: marker.col() + 1,
        offset: marker.byte_offset().unwrap_or_default(),
    }
}
