//! Source positions and spans of the values in a YAML document.

use std::ops::Range;

/// A position in the source text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Place {
    /// Counted from 1.
    pub line: usize,
    /// In characters, counted from 1.
    pub column: usize,
    /// In bytes, counted from 0.
    pub offset: usize,
}

impl Place {
    pub const START: Self = Self { line: 1, column: 1, offset: 0 };

    /// The place `offset` bytes into `text`.
    #[must_use]
    pub fn at(text: &str, offset: usize) -> Self {
        let before = text.get(..offset).unwrap_or(text);
        let line_start = before.rfind('\n').map_or(0, |newline| newline + 1);
        let column = before[line_start..].chars().count() + 1;
        Self { line: before.matches('\n').count() + 1, column, offset: before.len() }
    }

    /// The place at the end of a text that begins here.
    pub(super) fn after(self, text: &str) -> Self {
        self.plus(Self::at(text, text.len()))
    }

    /// Converts a place in a text that begins here to a place in the file.
    pub(super) const fn plus(self, relative: Self) -> Self {
        // Only the first line of the text begins in this column.
        let column =
            if relative.line == 1 { self.column + relative.column - 1 } else { relative.column };
        Self { line: self.line + relative.line - 1, column, offset: self.offset + relative.offset }
    }
}

/// A half-open range of the source text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    pub start: Place,
    pub end: Place,
}

impl Span {
    /// The bytes it covers.
    #[must_use]
    pub const fn bytes(&self) -> Range<usize> {
        self.start.offset..self.end.offset
    }
}

/// The span of a value, and of its key if it has one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EntrySpan {
    pub key: Option<Span>,
    pub value: Span,
}

/// A tree of spans that mirrors the document.
#[derive(Clone, Debug)]
pub struct Spans {
    pub(super) key: Option<Span>,
    pub(super) value: Span,
    pub(super) children: Children,
}

#[derive(Clone, Debug)]
pub(super) enum Children {
    None,
    Sequence(Vec<Spans>),
    Mapping(Vec<(String, Spans)>),
}

impl Spans {
    pub(super) const fn new(value: Span, children: Children) -> Self {
        Self { key: None, value, children }
    }

    /// The span of the value at a JSON pointer such as `/spec/containers/0/image`.
    #[must_use]
    pub fn find(&self, pointer: &str) -> Option<EntrySpan> {
        let steps = split_pointer(pointer);
        let (found, depth) = self.walk(&steps);
        (depth == steps.len()).then_some(found)
    }

    /// Like [`Spans::find`], falling back to the nearest existing ancestor; used to report missing
    /// fields.
    #[must_use]
    pub fn nearest(&self, pointer: &str) -> EntrySpan {
        self.walk(&split_pointer(pointer)).0
    }

    fn walk(&self, steps: &[String]) -> (EntrySpan, usize) {
        let mut here = self;
        for (depth, step) in steps.iter().enumerate() {
            match here.child(step) {
                Some(child) => here = child,
                None => return (here.entry_span(), depth),
            }
        }
        (here.entry_span(), steps.len())
    }

    fn child(&self, step: &str) -> Option<&Self> {
        match &self.children {
            Children::None => None,
            Children::Sequence(items) => items.get(step.parse::<usize>().ok()?),
            // The last duplicate key wins.
            Children::Mapping(pairs) => {
                pairs.iter().rev().find(|(key, _)| key == step).map(|(_, spans)| spans)
            }
        }
    }

    const fn entry_span(&self) -> EntrySpan {
        EntrySpan { key: self.key, value: self.value }
    }
}

fn split_pointer(pointer: &str) -> Vec<String> {
    pointer.split('/').skip(1).map(|step| step.replace("~1", "/").replace("~0", "~")).collect()
}

/// The JSON pointer of a field path as the API server names it: `spec.containers[0].image`,
/// `metadata.labels[a.b/c]`.
#[must_use]
pub fn pointer_of_field(path: &str) -> String {
    let mut pointer = String::new();
    let mut rest = path;
    while !rest.is_empty() {
        let (step, after) = if let Some(inside) = rest.strip_prefix('[') {
            inside.split_once(']').unwrap_or((inside, ""))
        } else {
            let dotless = rest.trim_prefix('.');
            dotless.split_at(dotless.find(['.', '[']).unwrap_or(dotless.len()))
        };
        pointer.push('/');
        pointer.push_str(&step.replace('~', "~0").replace('/', "~1"));
        rest = after;
    }
    pointer
}
