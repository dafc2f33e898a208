//! SQL errors and their display: `ERROR:`, `LINE 1:` and a caret.

use sqlparser::tokenizer::Location;

/// How much of a long line is shown. Source: `reportErrorPosition` in `fe-protocol3.c`.
const LINE_MAX: usize = 60;
/// Minimum number of characters shown after the error location.
const RIGHT_MIN: usize = 10;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct SqlError {
    pub(crate) message: String,
    pub(crate) detail: String,
    pub(crate) hint: String,
    /// Line and column in the text, from 1.
    pub(crate) location: Option<(usize, usize)>,
}

impl SqlError {
    pub(crate) fn new(text: impl Into<String>) -> Self {
        Self { message: text.into(), ..Self::default() }
    }

    /// For a PostgreSQL feature that podlab lacks.
    pub(crate) fn not_modelled(what: &str) -> Self {
        Self::new(format!("podlab does not model {what}"))
    }

    pub(crate) fn with_detail(self, detail: impl Into<String>) -> Self {
        Self { detail: detail.into(), ..self }
    }

    pub(crate) fn with_hint(self, hint: impl Into<String>) -> Self {
        Self { hint: hint.into(), ..self }
    }

    /// Whether the error is about an unknown column or table.
    pub(crate) fn is_missing_name(&self) -> bool {
        self.message.starts_with("missing FROM") || self.message.ends_with("does not exist")
    }

    /// For errors in stored expressions, whose locations do not refer to the statement.
    pub(crate) fn without_location(self) -> Self {
        Self { location: None, ..self }
    }

    /// Sets the location unless it is already set.
    pub(crate) fn at(mut self, location: Location) -> Self {
        // sqlparser gives line 0 where it knows no location.
        if self.location.is_none() && location.line > 0 {
            self.location = Some((number(location.line), number(location.column)));
        }
        self
    }

    /// As a client shows it, after `ERROR:  `.
    pub(crate) fn format(&self, sql: &str) -> String {
        let mut text = self.message.clone();
        if let Some((line, column)) = self.location {
            text += &format_caret_line(sql.lines().nth(line - 1).unwrap_or_default(), line, column);
        }
        for (name, content) in [("DETAIL", &self.detail), ("HINT", &self.hint)] {
            if !content.is_empty() {
                text += &format!("\n{name}:  {content}");
            }
        }
        text
    }

    /// The 1-based character position, as the server log reports it.
    pub(crate) fn position(&self, sql: &str) -> Option<usize> {
        let (line, column) = self.location?;
        Some(
            sql.lines().take(line - 1).map(|line| line.chars().count() + 1).sum::<usize>() + column,
        )
    }
}

fn number(number: u64) -> usize {
    usize::try_from(number).unwrap_or(usize::MAX)
}

fn format_caret_line(line: &str, number: usize, column: usize) -> String {
    let chars: Vec<char> = line.chars().map(|ch| if ch == '\t' { ' ' } else { ch }).collect();
    let offset = column.saturating_sub(1).min(chars.len());

    // A long line is cut to a window that shows the location and a little of what follows.
    let mut from = 0;
    let mut to = chars.len();
    if chars.len() > LINE_MAX {
        if LINE_MAX >= offset + RIGHT_MIN {
            to = LINE_MAX;
        } else {
            to = to.min(offset + RIGHT_MIN);
            from = to.saturating_sub(LINE_MAX);
        }
    }

    let before = if from > 0 { "..." } else { "" };
    let after = if to < chars.len() { "..." } else { "" };
    let head = format!("LINE {number}: {before}");
    let excerpt: String = chars[from..to].iter().collect();
    format!("\n{head}{excerpt}{after}\n{}^", " ".repeat(head.len() + offset - from))
}
