//! The pieces of output of the plain mode, and their conversion from Markdown.

use std::fmt;

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};
use serde::Serialize;
use unicode_width::UnicodeWidthChar;

use crate::chinese_emphasis::{with_separators, without_separators};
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

/// The methods of [`Block`] that the faces use and the library does not export.
pub trait BlockExt {
    fn command(line: impl Into<String>) -> Self;
}

impl BlockExt for Block {
    fn command(line: impl Into<String>) -> Self {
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

/// The paragraph that is being read.
#[derive(Default)]
struct Paragraph {
    text: String,
    marker: Marker,
}

#[derive(Clone, Copy, Default)]
enum Marker {
    #[default]
    None,
    Bullet,
    Number(u64),
}

impl Paragraph {
    /// Empties it, and returns its block unless it is blank.
    fn take(&mut self) -> Option<Block> {
        let Self { text, marker } = std::mem::take(self);
        let text = Some(text.trim().to_owned()).filter(|text| !text.is_empty())?;
        Some(match marker {
            Marker::None => Block::Text(text),
            Marker::Bullet => Block::Item { number: None, text },
            Marker::Number(number) => Block::Item { number: Some(number), text },
        })
    }
}

/// A row of a table becomes a paragraph, and a command in a code block becomes a choice.
pub fn from_markdown(markdown: &str) -> Vec<Block> {
    let mut blocks = Vec::new();
    let mut paragraph = Paragraph::default();
    // The next numbers of the open lists; `None` for bullets.
    let mut lists: Vec<Option<u64>> = Vec::new();

    for event in
        Parser::new_ext(&with_separators(markdown), Options::ENABLE_TABLES).map(without_separators)
    {
        let text = &mut paragraph.text;
        match event {
            // `<none>` looks like HTML, and is meant as text.
            Event::Text(piece) | Event::Html(piece) | Event::InlineHtml(piece) => *text += &piece,
            Event::Code(code) => *text += &format!("`{code}`"),
            // Chinese has no spaces between words.
            Event::SoftBreak
                if text.chars().next_back().and_then(UnicodeWidthChar::width) != Some(2) =>
            {
                text.push(' ')
            }
            Event::Start(Tag::TableCell) if !text.is_empty() => *text += " | ",
            Event::Start(Tag::List(first)) => {
                blocks.extend(paragraph.take());
                lists.push(first);
            }
            Event::End(TagEnd::List(_)) => drop(lists.pop()),
            Event::Start(Tag::Item) => match lists.last_mut() {
                Some(Some(number)) => {
                    paragraph.marker = Marker::Number(*number);
                    *number += 1;
                }
                _ => paragraph.marker = Marker::Bullet,
            },
            Event::End(TagEnd::Heading(_)) => blocks.push(Block::Heading(std::mem::take(text))),
            Event::End(TagEnd::CodeBlock) => blocks.extend(from_code(&std::mem::take(text))),
            Event::HardBreak
            | Event::Start(Tag::CodeBlock(_))
            | Event::End(
                TagEnd::Paragraph
                | TagEnd::Item
                | TagEnd::TableHead
                | TagEnd::TableRow
                | TagEnd::HtmlBlock,
            ) => {
                blocks.extend(paragraph.take());
            }
            _ => {}
        }
    }

    blocks
}

/// Each command becomes a choice; the lines between commands stay together.
fn from_code(code: &str) -> Vec<Block> {
    let mut commands = commands_in_block(code).into_iter().peekable();

    let mut blocks = Vec::new();
    let mut lines = code.lines().enumerate();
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
