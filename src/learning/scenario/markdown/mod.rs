//! The Markdown of a story as a tree. The terminal, the web page, the plain mode, handouts and lint
//! all read this tree, so they agree on what is code, a heading or a picture.

mod parse;
#[cfg(test)]
mod tests;

use std::ops::Range;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Document {
    pub nodes: Vec<Node>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Node {
    /// The lines of a paragraph are joined. HTML stays text, because `<none>` looks like a tag.
    Text(String),
    /// Code within a sentence.
    Code(String),
    CodeBlock(CodeBlock),
    LineBreak,
    Rule,
    Element(Element),
}

/// An indented or a fenced block of code.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CodeBlock {
    /// The first word behind the fence, in lower case. It is empty if there is none.
    pub language: String,
    pub code: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Element {
    pub kind: Kind,
    pub children: Vec<Node>,
    /// Its bytes in the text that was parsed.
    pub source: Range<usize>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Kind {
    Paragraph,
    Heading {
        level: usize,
    },
    Quote,
    /// A list with bullets has no first number.
    List {
        first: Option<u64>,
    },
    Item,
    Table,
    /// The first row of a table.
    TableHead,
    TableRow,
    TableCell,
    Strong,
    Emphasis,
    Strikethrough,
    Link {
        address: String,
    },
    /// Its children are its description.
    Image {
        address: String,
    },
    /// A block that begins with a tag or a comment.
    Html,
}

/// One line of Markdown that shows exactly this text, also in a table cell.
#[must_use]
pub fn escaped(text: &str) -> String {
    let mut line = String::new();
    for sign in text.trim().chars() {
        if "\\`*_[]<>&|".contains(sign) {
            line.push('\\');
        }
        line.push(if sign.is_control() { ' ' } else { sign });
    }
    line
}

impl Document {
    #[must_use]
    pub fn parse(markdown: &str) -> Self {
        Self { nodes: parse::nodes(markdown) }
    }

    /// Parses a text that may have been written for Killercoda, where a fence can end with
    /// `{{exec}}` and Markdown goes on right after a tag. Use it to find elements in the source;
    /// the texts in this tree are not fit to be shown.
    pub(crate) fn parse_leniently(markdown: &str) -> Self {
        Self::parse(&markdown.split_inclusive('\n').map(parse::as_commonmark).collect::<String>())
    }

    /// All nodes in the order of the text, each element before its children.
    pub fn descendants(&self) -> impl Iterator<Item = &Node> {
        descendants(&self.nodes)
    }

    pub(crate) fn elements(&self) -> impl Iterator<Item = &Element> {
        self.descendants().filter_map(|node| match node {
            Node::Element(element) => Some(element),
            _ => None,
        })
    }

    pub fn code_blocks(&self) -> impl Iterator<Item = &CodeBlock> {
        self.descendants().filter_map(|node| match node {
            Node::CodeBlock(block) => Some(block),
            _ => None,
        })
    }
}

impl CodeBlock {
    /// Whether its fence says that it is for a shell.
    #[must_use]
    pub fn is_shell(&self) -> bool {
        matches!(&*self.language, "sh" | "bash" | "shell" | "console")
    }
}

fn descendants(nodes: &[Node]) -> impl Iterator<Item = &Node> {
    let mut ahead = Vec::from_iter(nodes.iter().rev());
    std::iter::from_fn(move || {
        let node = ahead.pop()?;
        if let Node::Element(element) = node {
            ahead.extend(element.children.iter().rev());
        }
        Some(node)
    })
}

/// The words of some nodes, without markup and without blocks of code.
#[must_use]
pub fn prose(nodes: &[Node]) -> String {
    let pieces = descendants(nodes).map(|node| match node {
        Node::Text(text) | Node::Code(text) => text.as_str(),
        Node::Element(Element {
            kind: Kind::Strong | Kind::Emphasis | Kind::Strikethrough | Kind::Link { .. },
            ..
        }) => "",
        _ => " ",
    });
    pieces.collect()
}
