//! The pieces of output of the plain mode, and their conversion from Markdown.

use std::fmt;

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};
use serde::Serialize;
use unicode_width::UnicodeWidthChar;

use crate::guidance::{node_shell, story_commands};
use crate::typeset::chinese_emphasis::{with_separators, without_separators};
use crate::typeset::shell_wrap::here_document_end;

/// A piece of output. Its texts come from scenarios and containers and are never markup.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase", tag = "kind", content = "content")]
pub enum Block {
    Heading(String),
    /// A paragraph. Code in it stands between back-quotes.
    Text(String),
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

impl Block {
    pub(super) fn command(line: impl Into<String>) -> Self {
        Self::Choice { line: line.into(), label: String::new() }
    }
}

/// The lines for a terminal, without control characters.
impl fmt::Display for Block {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = match self {
            Self::Heading(text) => format!("\n{text}"),
            Self::Text(text) | Self::Code(text) | Self::Output(text) => text.clone(),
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

/// Empties `text`, and returns it as a paragraph unless it is blank.
fn take_paragraph(text: &mut String) -> Option<Block> {
    let paragraph = std::mem::take(text);
    (!paragraph.trim().is_empty()).then(|| Block::Text(paragraph.trim().to_owned()))
}

/// A row of a table becomes a paragraph, and a command in a code block becomes a choice.
pub(super) fn from_markdown(markdown: &str) -> Vec<Block> {
    let mut blocks = Vec::new();
    let mut text = String::new();
    // The next numbers of the open lists; `None` for bullets.
    let mut lists: Vec<Option<u64>> = Vec::new();

    for event in
        Parser::new_ext(&with_separators(markdown), Options::ENABLE_TABLES).map(without_separators)
    {
        match event {
            // `<none>` looks like HTML, and is meant as text.
            Event::Text(piece) | Event::Html(piece) | Event::InlineHtml(piece) => text += &piece,
            Event::Code(code) => text += &format!("`{code}`"),
            // Chinese has no spaces between words.
            Event::SoftBreak
                if text.chars().next_back().and_then(UnicodeWidthChar::width) != Some(2) =>
            {
                text.push(' ')
            }
            Event::Start(Tag::TableCell) if !text.is_empty() => text += " | ",
            Event::Start(Tag::List(first)) => {
                blocks.extend(take_paragraph(&mut text));
                lists.push(first);
            }
            Event::End(TagEnd::List(_)) => drop(lists.pop()),
            Event::Start(Tag::Item) => match lists.last_mut() {
                Some(Some(number)) => {
                    text = format!("{number}. ");
                    *number += 1;
                }
                _ => text = "- ".to_owned(),
            },
            Event::End(TagEnd::Heading(_)) => {
                blocks.push(Block::Heading(std::mem::take(&mut text)))
            }
            Event::End(TagEnd::CodeBlock) => blocks.extend(from_code(&std::mem::take(&mut text))),
            Event::HardBreak
            | Event::Start(Tag::CodeBlock(_))
            | Event::End(
                TagEnd::Paragraph
                | TagEnd::Item
                | TagEnd::TableHead
                | TagEnd::TableRow
                | TagEnd::HtmlBlock,
            ) => {
                blocks.extend(take_paragraph(&mut text));
            }
            _ => {}
        }
    }

    blocks
}

/// Each command becomes a choice; the lines between commands stay together.
fn from_code(code: &str) -> Vec<Block> {
    let mut blocks = Vec::new();
    let mut is_on_node = false;
    let mut document_end: Option<String> = None;
    for line in code.lines() {
        // A here-document belongs to its command.
        if document_end.is_some()
            && let Some(Block::Choice { line: command, .. }) = blocks.last_mut()
        {
            *command += &format!("\n{line}");
            document_end.take_if(|end| end == line);
            continue;
        }

        let is_command = story_commands::is_command(line) || is_on_node && !line.is_empty();
        is_on_node = node_shell::login_host(line).is_some()
            || is_on_node && is_command && line != node_shell::EXIT;
        document_end = here_document_end(line).filter(|_| is_command);

        match blocks.last_mut() {
            _ if is_command => blocks.push(Block::command(line)),
            Some(Block::Code(before)) => *before += &format!("\n{line}"),
            _ if line.is_empty() => {}
            _ => blocks.push(Block::Code(line.to_owned())),
        }
    }
    blocks
}
