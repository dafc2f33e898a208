//! `!!`, `!$`, `!3`, `!prefix`, `^old^new` and their relatives. Source: bash(1), "History
//! Expansion".

use std::fmt;

use super::history::History;
use super::line::LINE_MAX;
use super::scanner::{Scanner, Token};

#[derive(Debug)]
pub(crate) struct Expansion {
    pub(crate) text: String,
    /// `:p`
    pub(crate) is_only_printed: bool,
}

/// Each has the part of the line that is at fault.
#[derive(Debug)]
pub(crate) enum ExpansionError {
    NoEvent(String),
    BadWord(String),
    BadModifier(String),
    NoMatch(String),
    NoSubstitution(String),
    ModifierNotModelled(String),
    TooLong,
}

impl fmt::Display for ExpansionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoEvent(text) => write!(f, "{text}: event not found"),
            Self::BadWord(text) => write!(f, "{text}: bad word specifier"),
            Self::BadModifier(text) => write!(f, "{text}: unrecognized history modifier"),
            Self::NoMatch(text) => write!(f, "{text}: substitution failed"),
            Self::NoSubstitution(text) => write!(f, "{text}: no previous substitution"),
            Self::ModifierNotModelled(text) => {
                write!(f, "podlab does not model the history modifier :{text}")
            }
            Self::TooLong => write!(f, "podlab limits a line to {LINE_MAX} bytes"),
        }
    }
}

/// Expands a line that follows what `scanner` has read; `None` if it has nothing to expand.
pub(crate) fn expand(
    line: &str,
    scanner: &Scanner,
    history: &History,
) -> Result<Option<Expansion>, ExpansionError> {
    let is_quick = line.starts_with('^') && scanner.is_outermost();
    if !(is_quick || line.contains('!')) || scanner.is_in_here_document() {
        return Ok(None);
    }

    let line = if is_quick { format!("!!:s{line}") } else { line.to_owned() };
    let mut scanner = scanner.clone();
    let mut reader = Reader { rest: &line, history, sought: "", is_only_printed: false };
    let mut text = String::new();
    let mut has_expanded = false;
    while !reader.rest.is_empty() {
        if begins_reference(&text, reader.rest, scanner.quote()) {
            let replacement = reader.reference(&text, scanner.quote())?;
            text.push_str(&replacement);
            has_expanded = true;
            if text.len() > LINE_MAX {
                return Err(ExpansionError::TooLong);
            }
        } else {
            let length = scanner.step(reader.rest).1;
            text.push_str(reader.take(length));
        }
    }
    Ok(has_expanded.then_some(Expansion { text, is_only_printed: reader.is_only_printed }))
}

/// Source: bash's `bash_history_inhibit_expansion`.
fn begins_reference(before: &str, rest: &str, quote: Option<char>) -> bool {
    let Some(next) = rest.strip_prefix('!').and_then(|after| after.chars().next()) else {
        return false;
    };
    let is_shell_syntax = before.ends_with('$')
        || (before.ends_with("${") && rest.contains('}'))
        || (before.ends_with('[') && rest.contains(']'));
    !is_shell_syntax && !" \t\r=(".contains(next) && quote != Some('\'') && quote != Some(next)
}

/// The words and operators of a command, without its comments.
pub(super) fn words_of(text: &str) -> Vec<&str> {
    let mut scanner = Scanner::default();
    let mut words = Vec::new();
    let mut start = 0;
    let mut at = 0;
    while at < text.len() {
        let is_outermost = scanner.is_outermost();
        let (token, length) = scanner.step(&text[at..]);
        let piece = &text[at..at + length];
        let divides = !matches!(token, Token::Text | Token::Open | Token::Close);
        // The descriptors of `2>&1` belong to it.
        let is_duplication = token == Token::Redirection && piece.ends_with('&');

        if is_outermost && divides && !is_duplication {
            let has_descriptor =
                token == Token::Redirection && text[start..at].parse::<u8>().is_ok();
            let middle = if has_descriptor { start } else { at };
            words.push(&text[start..middle]);
            if token != Token::Comment {
                words.extend(text[middle..at + length].split_whitespace());
            }
            start = at + length;
        }
        at += length;
    }

    words.push(&text[start..]);
    words.retain(|word| !word.is_empty());
    words
}

struct Reader<'a> {
    rest: &'a str,
    history: &'a History,
    /// The text of the last `!?text?`.
    sought: &'a str,
    is_only_printed: bool,
}

impl<'a> Reader<'a> {
    fn take(&mut self, length: usize) -> &'a str {
        let (taken, rest) = self.rest.split_at(length);
        self.rest = rest;
        taken
    }

    fn skip(&mut self, letter: char) -> bool {
        let is_next = self.rest.starts_with(letter);
        if is_next {
            self.take(letter.len_utf8());
        }
        is_next
    }

    /// What has been read since the rest was `start`.
    fn since(&self, start: &str) -> String {
        start[..start.len() - self.rest.len()].to_owned()
    }

    /// `None` if no digit comes next.
    fn number(&mut self) -> Option<usize> {
        let digits = self.take(self.rest.bytes().take_while(u8::is_ascii_digit).count());
        (!digits.is_empty()).then(|| digits.parse().unwrap_or(usize::MAX))
    }

    /// Reads an event, its words and its modifiers. `before` is the line so far.
    fn reference(&mut self, before: &str, quote: Option<char>) -> Result<String, ExpansionError> {
        let start = self.rest;
        self.take(1);
        let event = if self.skip('#') { Some(before) } else { self.event(quote) };
        let event = event.ok_or_else(|| ExpansionError::NoEvent(self.since(start)))?;

        let start = self.rest;
        let words = self.words(event);
        let mut text = words.ok_or_else(|| ExpansionError::BadWord(self.since(start)))?;

        let start = self.rest;
        let mut is_quoted = false;
        while self.skip(':') {
            // Wherever and however often `:q` stands, it is applied once, at the end.
            if self.skip('q') {
                is_quoted = true;
            } else {
                text = self.modify(&text, start)?;
            }
        }
        Ok(if is_quoted { format!("'{}'", text.replace('\'', "'\\''")) } else { text })
    }

    fn event(&mut self, quote: Option<char>) -> Option<&'a str> {
        let history = self.history;
        if self.skip('!') || self.rest.starts_with([':', '$', '*', '^', '%']) {
            return history.get(history.index_of(-1)?);
        }

        let digits = self.rest.trim_prefix('-');
        if digits.starts_with(|letter: char| letter.is_ascii_digit()) {
            let sign = if self.skip('-') { -1 } else { 1 };
            let number = i64::try_from(self.number()?).ok()?;
            return history.get(history.index_of(sign * number)?);
        }

        let mut entries = history.entries().iter().rev().map(|entry| &*entry.text);
        if self.skip('?') {
            self.sought = self.take(self.rest.find('?').unwrap_or(self.rest.len()));
            self.skip('?');
            return entries.find(|entry| !self.sought.is_empty() && entry.contains(self.sought));
        }

        let end = self.rest.char_indices().find(|(at, letter)| {
            " \t:^$*%;&()|<>".contains(*letter)
                || (*letter == '-' && *at > 0)
                || Some(*letter) == quote
        });
        let prefix = self.take(end.map_or(self.rest.len(), |(at, _)| at));
        entries.find(|entry| !prefix.is_empty() && entry.starts_with(prefix))
    }

    /// The words that a designator selects; without one, the whole event.
    fn words(&mut self, event: &str) -> Option<String> {
        let after_colon = self.rest.strip_prefix(':');
        let has_designator = after_colon.unwrap_or(self.rest).starts_with(|letter: char| {
            "^$*-%".contains(letter) || (after_colon.is_some() && letter.is_ascii_digit())
        });
        if !has_designator {
            return Some(event.to_owned());
        }

        self.skip(':');
        let words = words_of(event);
        if self.skip('*') {
            return Some(words.get(1..).unwrap_or_default().join(" "));
        }
        if self.skip('$') {
            return words.last().map(|word| (*word).to_owned());
        }
        if self.skip('%') {
            let found =
                words.iter().rfind(|it| !self.sought.is_empty() && it.contains(self.sought));
            return Some(found.copied().unwrap_or_default().to_owned());
        }

        let first = if self.skip('^') { 1 } else { self.number().unwrap_or(0) };
        let end = if self.skip('*') {
            words.len()
        } else if !self.skip('-') {
            first.checked_add(1)?
        } else if self.skip('$') {
            words.len()
        } else {
            self.number().map_or(words.len().checked_sub(1), |last| last.checked_add(1))?
        };
        Some(words.get(first..end).filter(|_| first < words.len())?.join(" "))
    }

    /// Applies the modifier after a colon. `start` is where the modifiers begin.
    fn modify(&mut self, text: &str, start: &str) -> Result<String, ExpansionError> {
        let is_global = self.skip('g') || self.skip('a');
        let letter = self.take(self.rest.chars().next().map_or(0, char::len_utf8));
        let modified = match letter {
            "h" => text.rsplit_once('/').map_or(text, |(head, _)| head),
            "t" => text.rsplit_once('/').map_or(text, |(_, tail)| tail),
            "r" => text.rsplit_once('.').map_or(text, |(root, _)| root),
            "e" => text.rfind('.').map_or(text, |dot| &text[dot..]),
            "p" => {
                self.is_only_printed = true;
                text
            }
            "x" | "&" | "G" => return Err(ExpansionError::ModifierNotModelled(letter.to_owned())),
            "s" => return self.substitute(text, is_global, start),
            _ => return Err(ExpansionError::BadModifier(letter.to_owned())),
        };
        Ok(modified.to_owned())
    }

    fn substitute(
        &mut self,
        text: &str,
        is_global: bool,
        start: &str,
    ) -> Result<String, ExpansionError> {
        let Some(delimiter) = self.rest.chars().next() else { return Ok(text.to_owned()) };
        self.skip(delimiter);
        let old = Some(self.delimited(delimiter, "&")?).filter(|old| !old.is_empty());
        let old = old.unwrap_or_else(|| self.sought.to_owned());
        let new = self.delimited(delimiter, &old)?;
        if old.is_empty() {
            return Err(ExpansionError::NoSubstitution(self.since(start)));
        }

        let count = text.matches(&old).take(if is_global { usize::MAX } else { 1 }).count();
        match count {
            0 => Err(ExpansionError::NoMatch(self.since(start))),
            _ if count.saturating_mul(new.len()) > LINE_MAX || text.len() > LINE_MAX => {
                Err(ExpansionError::TooLong)
            }
            _ => Ok(text.replacen(&old, &new, count)),
        }
    }

    /// Reads up to a delimiter or the end, with `ampersand` in place of each `&`.
    fn delimited(&mut self, delimiter: char, ampersand: &str) -> Result<String, ExpansionError> {
        let mut text = String::new();
        while !self.rest.is_empty() && !self.skip(delimiter) {
            let is_escape =
                self.rest.strip_prefix('\\').is_some_and(|rest| rest.starts_with([delimiter, '&']));
            self.take(usize::from(is_escape));
            match self.take(self.rest.chars().next().map_or(0, char::len_utf8)) {
                "&" if !is_escape => text.push_str(ampersand),
                letter => text.push_str(letter),
            }
            if text.len() > LINE_MAX {
                return Err(ExpansionError::TooLong);
            }
        }
        Ok(text)
    }
}
