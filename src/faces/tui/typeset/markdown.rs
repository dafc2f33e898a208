//! Renders Markdown as lines of styled text.

use std::ops::Range;

use ratatui::style::{Modifier, Style};
use ratatui::text::{Line, Span};
use unicode_width::UnicodeWidthStr;

use podlab_app::guidance::statements::looks_like_command;
use podlab_app::guidance::story_code::commands_in_block;
use podlab_app::symbols::Meaning;
use podlab_app::text::yaml_lines;
use podlab_model::yaml;
use podlab_scenario::markdown::{CodeBlock, Document, Element, Kind, Node};

use super::code_places;
use super::line_wrap::{Piece, wrap, wrap_keeping};
use super::markdown_table::MarkdownTable;
use super::passage::{Code, Passage, Place};
use super::shell_wrap::{self, ENDING_WIDTH, ShellWrap};
use crate::theme::Theme;

/// Each piece of code is looked for in its whole paragraph, so only so many of a paragraph are.
const PLACED_CODE_MAX: usize = 30;

/// Renders `text` in lines of at most `columns` cells, but never narrower than 8.
#[must_use]
pub fn lines(text: &str, columns: usize, theme: Theme) -> Vec<Line<'static>> {
    passage(text, columns, theme).lines
}

/// The same, with the places of the code outside of tables.
pub(crate) fn passage(text: &str, columns: usize, theme: Theme) -> Passage {
    typeset(&Document::parse(text).nodes, columns, theme)
}

pub(crate) fn typeset(nodes: &[Node], columns: usize, theme: Theme) -> Passage {
    let mut writer = Writer::new(columns.max(8), theme);
    nodes.iter().for_each(|node| writer.write(node));
    writer.finish()
}

/// Turns the nodes of a document into lines.
struct Writer {
    columns: usize,
    theme: Theme,
    out: Vec<Line<'static>>,
    /// The text of the block that is being read. It is wrapped when the block ends.
    pieces: Vec<Piece>,
    /// The indexes of those pieces that are code.
    code_pieces: Vec<usize>,
    /// The code in `out`.
    written_code: Vec<Code>,
    word_columns: Vec<usize>,
    /// The styles of the open tags; the innermost is last.
    styles: Vec<Style>,
    /// The next numbers of the open lists; `None` for bullets.
    lists: Vec<Option<u64>>,
    /// The bullet or number before the next paragraph.
    bullet: Option<String>,
    /// How many block quotes are open.
    quotes: usize,
    table: Option<MarkdownTable>,
}

impl Writer {
    fn new(columns: usize, theme: Theme) -> Self {
        Self {
            columns,
            theme,
            out: Vec::new(),
            pieces: Vec::new(),
            code_pieces: Vec::new(),
            written_code: Vec::new(),
            word_columns: Vec::new(),
            styles: vec![theme.style(Meaning::Text)],
            lists: Vec::new(),
            bullet: None,
            quotes: 0,
            table: None,
        }
    }

    fn style(&self) -> Style {
        self.styles.last().copied().unwrap_or_default()
    }

    fn push_style(&mut self, change: impl Fn(Style) -> Style) {
        self.styles.push(change(self.style()));
    }

    fn write(&mut self, node: &Node) {
        match node {
            // A terminal has no use for comments and for the layout of a web page.
            Node::Element(Element { kind: Kind::Html, .. }) => {}
            Node::Element(Element { kind, children, .. }) => {
                self.start(kind);
                children.iter().for_each(|child| self.write(child));
                self.end(kind);
            }
            Node::CodeBlock(block) => self.write_code(block),
            Node::Text(text) => self.pieces.push((text.clone(), self.style())),
            Node::Code(code) => {
                let style = self.theme.style(Meaning::Key);
                self.code_pieces.push(self.pieces.len());
                self.pieces.push((code.to_owned(), style));
            }
            Node::LineBreak => self.flush(),
            Node::Rule => {
                let rule = self.theme.pick("─", "-").repeat(self.columns);
                self.out.push(Line::styled(rule, self.theme.style(Meaning::Frame)));
            }
        }
    }

    fn start(&mut self, kind: &Kind) {
        match kind {
            Kind::Paragraph => self.gap(),
            Kind::Heading { level } => {
                self.gap();
                let accent = self.theme.style(Meaning::Accent);
                let style =
                    if *level == 1 { accent.add_modifier(Modifier::UNDERLINED) } else { accent };
                self.styles.push(style);
            }
            Kind::Strong => self.push_style(|style| style.add_modifier(Modifier::BOLD)),
            Kind::Emphasis => self.push_style(|style| style.add_modifier(Modifier::ITALIC)),
            Kind::Strikethrough => {
                self.push_style(|style| style.add_modifier(Modifier::CROSSED_OUT))
            }
            Kind::Link { .. } => self.push_style(|style| style.add_modifier(Modifier::UNDERLINED)),
            Kind::Quote => {
                self.gap();
                self.quotes += 1;
            }
            Kind::List { first } => {
                // A nested list follows its item without a blank line.
                if self.lists.is_empty() {
                    self.gap();
                } else {
                    self.flush();
                }
                self.lists.push(*first);
            }
            Kind::Item => {
                let bullet = self.theme.pick("•", "*");
                self.bullet = Some(match self.lists.last_mut() {
                    Some(Some(number)) => {
                        *number += 1;
                        format!("{}. ", *number - 1)
                    }
                    _ => format!("{bullet} "),
                });
            }
            Kind::Table => {
                self.gap();
                self.table = Some(MarkdownTable::default());
            }
            Kind::TableHead => self.push_style(|style| style.add_modifier(Modifier::BOLD)),
            _ => {}
        }
    }

    fn end(&mut self, kind: &Kind) {
        match kind {
            Kind::Paragraph | Kind::Item => self.flush(),
            Kind::Heading { .. } => {
                self.flush();
                self.styles.pop();
            }
            Kind::Strong | Kind::Emphasis | Kind::Strikethrough | Kind::Link { .. } => {
                self.styles.pop();
            }
            Kind::Quote => self.quotes = self.quotes.saturating_sub(1),
            Kind::TableCell => {
                self.code_pieces.clear();
                let pieces = std::mem::take(&mut self.pieces);
                if let Some(table) = &mut self.table {
                    table.add_cell(pieces);
                }
            }
            Kind::TableHead => {
                self.styles.pop();
                self.end_row();
            }
            Kind::TableRow => self.end_row(),
            Kind::Table => {
                let table = self.table.take().unwrap_or_default();
                self.out.extend(table.lines(self.columns, self.theme));
            }
            Kind::List { .. } => {
                self.lists.pop();
                self.bullet = None;
            }
            _ => {}
        }
    }

    fn end_row(&mut self) {
        if let Some(table) = &mut self.table {
            table.end_row();
        }
    }

    /// A blank line between two blocks, unless the block begins an item.
    fn gap(&mut self) {
        self.flush();
        if !self.out.is_empty() && self.bullet.is_none() {
            self.out.push(Line::default());
        }
    }

    fn indent(&self) -> usize {
        self.lists.len().saturating_sub(1) * 2
    }

    /// Wraps the pending text and writes it behind its indentation, quote bars and bullet.
    fn flush(&mut self) {
        if self.pieces.is_empty() {
            return;
        }

        let pieces = std::mem::take(&mut self.pieces);
        let quote = format!("{} ", self.theme.pick("▎", "|")).repeat(self.quotes);
        let bullet = self
            .bullet
            .take()
            .unwrap_or_else(|| if self.lists.is_empty() { String::new() } else { "  ".into() });
        let first = format!("{}{quote}{bullet}", " ".repeat(self.indent()));
        let rest = format!("{}{quote}{}", " ".repeat(self.indent()), " ".repeat(bullet.width()));

        let available = self.columns.saturating_sub(first.width()).max(4);
        let words = command_words(&pieces, &self.code_pieces);
        let (rows, widths) = wrap_keeping(&pieces, &words, available);
        self.word_columns.extend(widths.iter().map(|width| first.width() + width));
        for index in std::mem::take(&mut self.code_pieces).into_iter().take(PLACED_CODE_MAX) {
            let places = code_places::find(&pieces, index, &rows, (self.out.len(), first.width()));
            self.written_code.push(Code {
                text: pieces[index].0.clone(),
                is_block: false,
                commands: Vec::new(),
                places,
            });
        }

        for (number, line) in rows.into_iter().enumerate() {
            let head = if number == 0 { first.clone() } else { rest.clone() };
            let mut spans = vec![Span::styled(head, self.theme.style(Meaning::Muted))];
            spans.extend(line.into_iter().map(|(text, style)| Span::styled(text, style)));
            self.out.push(Line::from(spans));
        }
    }

    fn write_code(&mut self, block: &CodeBlock) {
        self.gap();
        let CodeBlock { language, code } = block;
        let bar = self.theme.pick("▏ ", "| ");
        let indent = " ".repeat(if self.lists.is_empty() { 0 } else { self.lists.len() * 2 });

        let available = self.columns.saturating_sub(indent.width() + 2).max(4);
        let rows_by_line: Vec<Vec<Vec<Piece>>> = match language.as_str() {
            "yaml" | "yml" => {
                let lines = paint_yaml(code, self.theme);
                lines.iter().map(|line| code_rows(line, false, available, self.theme)).collect()
            }
            _ => script_rows(code, language, available, self.theme),
        };

        let commands = commands_in_block(block);
        let lines = Vec::from_iter(code.lines());
        let in_commands = commands.iter().filter_map(|it| lines.get(it.lines.clone())).flatten();
        let widths = in_commands.flat_map(|line| word_columns(line));
        self.word_columns.extend(widths.map(|width| indent.width() + bar.width() + width));

        let mut places = Vec::new();
        for (line, rows) in rows_by_line.into_iter().enumerate() {
            for row in rows {
                let mut spans =
                    vec![Span::styled(format!("{indent}{bar}"), self.theme.style(Meaning::Frame))];
                spans.extend(row.into_iter().map(|(text, style)| Span::styled(text, style)));
                let row = Line::from(spans);

                let columns = indent.width() + bar.width()..row.width();
                places.push(Place { line, row: self.out.len(), columns });
                self.out.push(row);
            }
        }
        self.written_code.push(Code { text: code.clone(), is_block: true, commands, places });
    }

    fn finish(mut self) -> Passage {
        self.flush();
        Passage { lines: self.out, code: self.written_code, word_columns: self.word_columns }
    }
}

/// The bytes of the words of the commands and flags in a sentence. `code` are indexes of `pieces`.
fn command_words(pieces: &[Piece], code: &[usize]) -> Vec<Range<usize>> {
    let mut code = code.iter().peekable();
    let mut start = 0;
    let mut words = Vec::new();
    for (index, (text, _)) in pieces.iter().enumerate() {
        let is_typed = || looks_like_command(text) && text.contains(' ') || text.starts_with("--");
        if code.next_if_eq(&&index).is_some() && is_typed() {
            words.extend(shell_wrap::words(text).iter().map(|it| start + it.start..start + it.end));
        }
        start += text.len();
    }
    words
}

/// The columns that each word of a command's line needs, with the sign that continues the line.
fn word_columns(line: &str) -> impl Iterator<Item = usize> {
    let indentation = line.len() - line.trim_start().len();
    shell_wrap::words(line).into_iter().map(move |word| {
        let is_last = word.end == line.len() && indentation == 0;
        indentation + line[word].width() + if is_last { 0 } else { ENDING_WIDTH }
    })
}

/// A line of code. Its later rows begin with a mark at its own indentation, since a row that is only
/// indented would read as another line of YAML.
fn code_rows(
    line: &[Piece],
    keeps_quotations: bool,
    columns: usize,
    theme: Theme,
) -> Vec<Vec<Piece>> {
    if line.iter().map(|(text, _)| text.width()).sum::<usize>() <= columns {
        return wrap(line, columns);
    }

    let mut words = line.to_vec();
    let mut blanks = 0;
    for (text, _) in &mut words {
        let leading = text.len() - text.trim_start_matches(' ').len();
        blanks += text.drain(..leading).count();
        if !text.is_empty() {
            break;
        }
    }

    let indent = " ".repeat(blanks.min(columns / 2));
    let hang = format!("{indent}{}", theme.pick("↪ ", "\\ "));
    let kept = words.first().filter(|_| keeps_quotations).map(|(text, _)| shell_wrap::words(text));
    let room = columns.saturating_sub(hang.width());
    let (mut rows, _) = wrap_keeping(&words, &kept.unwrap_or_default(), room);
    for (number, row) in rows.iter_mut().enumerate() {
        let head = if number == 0 { &indent } else { &hang };
        row.insert(0, (head.clone(), theme.style(Meaning::Muted)));
    }
    rows
}

/// The rows of each line of a block that may hold commands, which go on behind a backslash.
fn script_rows(code: &str, language: &str, columns: usize, theme: Theme) -> Vec<Vec<Vec<Piece>>> {
    let style = theme.style(Meaning::Input);
    let is_script = matches!(language, "sh" | "bash" | "shell");
    let mut shell = ShellWrap::default();

    let mut rows = Vec::new();
    for line in code.lines() {
        let is_command = language.is_empty() && looks_like_command(line);
        let is_shell = is_script || is_command || shell.is_in_here_document();
        match is_shell.then(|| shell.rows(line, columns)).flatten() {
            Some(wrapped) => rows.push(wrapped.into_iter().map(|row| vec![(row, style)]).collect()),
            None => rows.push(code_rows(&[(line.to_owned(), style)], true, columns, theme)),
        }
    }
    rows
}

fn yaml_style(class: yaml::Class, theme: Theme) -> Style {
    match class {
        yaml::Class::Key => theme.style(Meaning::Accent).remove_modifier(Modifier::BOLD),
        yaml::Class::Number | yaml::Class::Keyword => theme.style(Meaning::Warning),
        yaml::Class::String => theme.style(Meaning::Good),
        yaml::Class::Anchor => theme.style(Meaning::Key),
        yaml::Class::Comment | yaml::Class::Punctuation => theme.style(Meaning::Muted),
    }
}

/// YAML with syntax highlighting, line by line.
#[must_use]
pub(crate) fn paint_yaml(text: &str, theme: Theme) -> Vec<Vec<Piece>> {
    let plain = theme.style(Meaning::Text);
    yaml_lines(text, |text, class| {
        (text.to_owned(), class.map_or(plain, |class| yaml_style(class, theme)))
    })
}
