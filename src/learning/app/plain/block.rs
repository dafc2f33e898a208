//! The pieces of output of the plain mode, and their conversion from Markdown.

use std::fmt;

use serde::Serialize;

use podlab_scenario::markdown::{CodeBlock, Document, Element, Kind, Node};

use crate::guidance::story_code::commands_in_block;

/// A piece of output. Its texts come from scenarios and containers and are never markup.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase", tag = "kind", content = "content")]
pub enum Block {
    Heading(String),
    /// A paragraph. Code in it stands between back-quotes.
    Text(String),
    /// A paragraph in a list. Without a number it has a bullet.
    Item {
        number: Option<u64>,
        text: String,
    },
    /// An entry of the list of lessons.
    Lesson(LessonEntry),
    /// The verdict on an answer, with the options that the question had.
    Verdict {
        text: String,
        options: Vec<AnswerOption>,
    },
    /// Lines whose columns matter.
    Code(String),
    /// A line that the user may enter, with what it stands for; the label of a command is empty.
    Choice {
        line: String,
        label: String,
    },
    /// A command that has started.
    Echo(String),
    /// More output of that command.
    Output(String),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct LessonEntry {
    pub(super) name: String,
    pub(super) title: String,
    /// The title with the minutes, or with a mark if it is solved.
    pub(super) label: String,
    pub(super) summary: String,
    pub(super) minutes: u32,
    pub(super) is_solved: bool,
    /// What a search looks at, in lower case.
    pub(super) searched: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct AnswerOption {
    pub(super) label: String,
    pub(super) is_chosen: bool,
    pub(super) is_right: bool,
}

impl Block {
    pub fn command(line: impl Into<String>) -> Self {
        Self::Choice { line: line.into(), label: String::new() }
    }
}

/// The lines for a terminal, without control characters.
impl fmt::Display for Block {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = match self {
            Self::Heading(text) => format!("\n{text}"),
            Self::Text(text) | Self::Code(text) | Self::Output(text) => text.clone(),
            Self::Item { number: Some(number), text } => format!("{number}. {text}"),
            Self::Item { number: None, text } => format!("- {text}"),
            Self::Lesson(LessonEntry { name, label, .. }) => format!("  {name}: {label}"),
            Self::Verdict { text, .. } => text.clone(),
            Self::Choice { line, label } if label.is_empty() => format!("  {line}"),
            Self::Choice { line, label } => format!("  {line}: {label}"),
            Self::Echo(line) => format!("$ {line}"),
        };
        let text = text.trim_end_matches('\n').replace(is_unsafe_to_print, "");
        writeln!(f, "{text}")
    }
}

fn is_unsafe_to_print(character: char) -> bool {
    character.is_control() && !matches!(character, '\n' | '\t')
}

/// A row of a table becomes a paragraph, and a command in a code block becomes a choice.
pub fn from_markdown(markdown: &str) -> Vec<Block> {
    from_nodes(&Document::parse(markdown).nodes)
}

pub(super) fn from_nodes(nodes: &[Node]) -> Vec<Block> {
    let mut writer = Writer::default();
    writer.write(nodes);
    writer.end_paragraph();
    writer.blocks
}

#[derive(Default)]
struct Writer {
    blocks: Vec<Block>,
    /// The paragraph that is being read, and what stands before it.
    text: String,
    marker: Option<Marker>,
}

enum Marker {
    Bullet,
    Number(u64),
}

impl Writer {
    fn write(&mut self, nodes: &[Node]) {
        for node in nodes {
            match node {
                Node::Text(text) => self.text += text,
                Node::Code(code) => self.text += &format!("`{code}`"),
                Node::CodeBlock(block) => {
                    self.end_paragraph();
                    self.blocks.extend(from_code(block));
                }
                Node::LineBreak | Node::Rule => self.end_paragraph(),
                Node::Element(element) => self.write_element(element),
            }
        }
    }

    fn write_element(&mut self, Element { kind, children, .. }: &Element) {
        match kind {
            Kind::List { first } => {
                self.end_paragraph();
                for (index, item) in (0..).zip(children) {
                    self.marker =
                        Some(first.map_or(Marker::Bullet, |it| Marker::Number(it + index)));
                    self.write(std::slice::from_ref(item));
                }
            }
            Kind::Heading { .. } => {
                self.write(children);
                self.blocks.push(Block::Heading(std::mem::take(&mut self.text)));
            }
            Kind::Paragraph | Kind::Item | Kind::TableHead | Kind::TableRow | Kind::Html => {
                self.write(children);
                self.end_paragraph();
            }
            Kind::TableCell if !self.text.is_empty() => {
                self.text += " | ";
                self.write(children);
            }
            _ => self.write(children),
        }
    }

    fn end_paragraph(&mut self) {
        let text = std::mem::take(&mut self.text).trim().to_owned();
        let block = match self.marker.take() {
            _ if text.is_empty() => return,
            None => Block::Text(text),
            Some(Marker::Bullet) => Block::Item { number: None, text },
            Some(Marker::Number(number)) => Block::Item { number: Some(number), text },
        };
        self.blocks.push(block);
    }
}

/// Each command becomes a choice; the lines between commands stay together.
fn from_code(block: &CodeBlock) -> Vec<Block> {
    let mut commands = commands_in_block(block).into_iter().peekable();

    let mut blocks = Vec::new();
    let mut lines = block.code.lines().enumerate();
    while let Some((number, line)) = lines.next() {
        if let Some(command) = commands.next_if(|command| command.lines.start == number) {
            // A here-document belongs to its command.
            for _ in command.lines.skip(1) {
                lines.next();
            }
            blocks.push(Block::command(command.text));
            continue;
        }

        match blocks.last_mut() {
            Some(Block::Code(before)) => *before += &format!("\n{line}"),
            _ if line.is_empty() => {}
            _ => blocks.push(Block::Code(line.to_owned())),
        }
    }
    blocks
}
