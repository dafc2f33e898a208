//! The shell lexer: operators, redirections, words, comments and here-documents.

use std::sync::{Arc, OnceLock};

use super::command::assignment_subscript_length;
use super::error::{SyntaxErrorKind, UnexpectedToken};
use super::parameter::name_length;
use super::word::Until;
use super::{ParseResult, Parser};
use crate::ast::{Part, Word};

#[derive(Clone, Debug)]
pub(super) enum Token {
    Eof,
    Newline,
    /// `;`, `&&`, `(`…
    Operator(&'static str),
    /// `>`, `2>>`…: the descriptor and the operator.
    Redirect(Option<i32>, &'static str),
    Word(Lexeme),
}

/// A word and its position in the source.
#[derive(Clone, Debug)]
pub(super) struct Lexeme {
    pub(super) word: Word,
    /// Its text when no part of it is quoted or expanded.
    pub(super) plain: Option<String>,
    /// The length of a leading `name=`.
    pub(super) assignment_prefix_len: Option<usize>,
    /// The subscript of `name[…]=`.
    pub(super) subscript: Option<Word>,
    /// The part after `name=`.
    pub(super) value: Option<Word>,
    pub(super) start: usize,
    pub(super) end: usize,
    pub(super) line: usize,
}

/// A here-document whose text has not come yet.
pub(super) struct PendingHeredoc {
    pub(super) line: usize,
    pub(super) delimiter: String,
    pub(super) is_quoted: bool,
    pub(super) strips_tabs: bool,
    pub(super) text: Arc<OnceLock<Word>>,
}

/// Longer ones first.
const OPERATORS: [&str; 11] = ["&&", "||", ";;&", ";;", ";&", "|&", ";", "&", "|", "(", ")"];
const REDIRECTS: [&str; 12] =
    ["&>>", "&>", "<<<", "<<-", "<<", "<&", "<>", "<", ">>", ">&", ">|", ">"];

/// Reserved words, recognized in command position.
pub(crate) const KEYWORDS: [&str; 16] = [
    "!", "case", "do", "done", "elif", "else", "esac", "fi", "for", "if", "then", "until", "while",
    "{", "}", "in",
];

impl Parser<'_> {
    pub(super) fn peek(&mut self) -> ParseResult<&Token> {
        if self.peeked.is_none() {
            let token = self.read_token()?;
            self.peeked = Some(token);
        }
        Ok(self.peeked.as_ref().unwrap_or(&Token::Eof))
    }

    pub(super) fn take(&mut self) -> ParseResult<Token> {
        self.peek()?;
        Ok(self.peeked.take().unwrap_or(Token::Eof))
    }

    /// Consumes `operator` if it is next.
    pub(super) fn take_operator(&mut self, operator: &str) -> ParseResult<bool> {
        let found = matches!(self.peek()?, Token::Operator(found) if *found == operator);
        if found {
            self.take()?;
        }
        Ok(found)
    }

    /// The next token, if it is a word without quotes or expansions.
    pub(super) fn peek_plain(&mut self) -> ParseResult<Option<&str>> {
        Ok(match self.peek()? {
            Token::Word(Lexeme { plain: Some(plain), .. }) => Some(plain),
            _ => None,
        })
    }

    /// Consumes `keyword` if it is next.
    pub(super) fn take_keyword(&mut self, keyword: &str) -> ParseResult<bool> {
        let found = self.peek_plain()? == Some(keyword);
        if found {
            self.take()?;
        }
        Ok(found)
    }

    pub(super) fn skip_newlines(&mut self) -> ParseResult<()> {
        while let Token::Newline = self.peek()? {
            self.take()?;
        }
        Ok(())
    }

    /// Fails with a syntax error about the next token.
    pub(super) fn unexpected<T>(&mut self, expecting: Option<&'static str>) -> ParseResult<T> {
        let token = self.peek()?.clone();
        Err(self.unexpected_token(token, expecting))
    }

    fn unexpected_token(
        &self,
        token: Token,
        expecting: Option<&'static str>,
    ) -> super::SyntaxError {
        let found = match token {
            Token::Eof => {
                let mut error = self.error(SyntaxErrorKind::UnexpectedEof(expecting));
                // bash appends a newline to every script.
                error.line += usize::from(self.is_bash() && !self.text.ends_with('\n'));
                return error;
            }
            Token::Newline => UnexpectedToken::Newline,
            Token::Operator(text) => UnexpectedToken::Token(text.into()),
            Token::Redirect(_, text) => UnexpectedToken::Redirection(text.into()),
            Token::Word(Lexeme { plain: Some(word), .. }) if KEYWORDS.contains(&word.as_str()) => {
                UnexpectedToken::Token(word)
            }
            Token::Word(Lexeme { start, end, .. }) => {
                UnexpectedToken::Word(self.text[start..end].to_owned())
            }
        };

        let mut error = self.error(SyntaxErrorKind::Unexpected { found, expecting });
        // Peeking at the newline has moved on to the next line; bash names the line that it ends.
        if matches!(self.peeked, Some(Token::Newline)) && error.line > 1 && self.is_bash() {
            error.line -= 1;
        }
        error
    }

    fn read_token(&mut self) -> ParseResult<Token> {
        self.skip_blanks();
        let rest = self.rest();
        let Some(first) = rest.chars().next() else {
            self.read_heredocs();
            return Ok(Token::Eof);
        };

        if first == '\n' {
            self.at += 1;
            self.line += 1;
            self.read_heredocs();
            return Ok(Token::Newline);
        }

        if self.is_bash() && names_descriptor(rest) {
            return Err(self.error(SyntaxErrorKind::NotModelled("{name}>file")));
        }

        // Before the operators, since `&>` begins like `&`.
        if let Some(token) = self.redirect(rest) {
            return Ok(token);
        }
        if let Some(operator) = OPERATORS
            .into_iter()
            .find(|operator| rest.starts_with(operator) && self.supports_operator(operator))
        {
            self.at += operator.len();
            return Ok(Token::Operator(operator));
        }

        self.word().map(Token::Word)
    }

    fn word(&mut self) -> ParseResult<Lexeme> {
        let start = self.at;
        let line = self.line;
        let length = name_length(self.rest());
        let mut subscript = None;
        // The subscript of `a[i + 1]=x` may hold blanks, so it is read before the word.
        if length > 0
            && self.is_bash()
            && assignment_subscript_length(&self.rest()[length..]).is_some()
        {
            self.at += length;
            subscript = Some(self.subscript()?);
        }

        // The lexer cannot know whether the word is in a place for assignments, so it notes both
        // readings.
        let head = self.at - start;
        let after = &self.rest()[if subscript.is_some() { 0 } else { length }..];
        let sign = if after.starts_with('=') { 1 } else { 2 };
        let is_assigned =
            length > 0 && (after.starts_with('=') || (self.is_bash() && after.starts_with("+=")));
        let assignment_prefix_len = is_assigned.then_some(length.max(head) + sign);

        let was_in_assignment = std::mem::replace(&mut self.is_in_assignment, is_assigned);
        let mut parts = Vec::new();
        let mut value = None;
        if let Some(length) = assignment_prefix_len {
            // The value is parsed as a new word, so that `a=~/x` gets tilde expansion.
            let prefix = &self.text[start..start + length];
            match &subscript {
                // As an argument, `a[$i]=x` is expanded like any other word.
                Some(subscript) => {
                    parts.push(Part::Text(prefix[..=name_length(prefix)].to_owned()));
                    parts.extend(subscript.parts.iter().cloned());
                    parts.push(Part::Text(prefix[head - 1..].to_owned()));
                }
                None => parts.push(Part::Text(prefix.to_owned())),
            }
            self.at = start + length;
            let found = self.parts(Until::Blank)?;
            value = Some(Word::new(found.clone()));
            // Only bash reads `~` in `echo a=~/x` as well.
            parts.extend(found.into_iter().map(|part| match part {
                Part::Tilde(name) if !self.is_bash() => Part::Text(format!("~{name}")),
                part => part,
            }));
        } else {
            parts = self.parts(Until::Blank)?;
        }
        self.is_in_assignment = was_in_assignment;

        let plain = match parts.as_slice() {
            [Part::Text(text)] => Some(text.clone()),
            _ => None,
        };
        Ok(Lexeme {
            word: Word::new(parts),
            plain,
            assignment_prefix_len,
            subscript,
            value,
            start,
            end: self.at,
            line,
        })
    }

    fn supports_operator(&self, operator: &str) -> bool {
        match operator {
            ";;&" | ";&" | "|&" | "<<<" => self.is_bash(),
            "&>" | "&>>" => self.has_bashisms(),
            _ => true,
        }
    }

    /// Skips blanks, comments and line continuations.
    pub(super) fn skip_blanks(&mut self) {
        loop {
            let rest = self.rest();
            if rest.starts_with([' ', '\t']) {
                self.at += 1;
            } else if rest.starts_with("\\\n") {
                self.at += 2;
                self.line += 1;
            } else if rest.starts_with('#') {
                self.at += rest.find('\n').unwrap_or(rest.len());
            } else {
                return;
            }
        }
    }

    fn redirect(&mut self, rest: &str) -> Option<Token> {
        let digits = rest.bytes().take_while(u8::is_ascii_digit).count();
        // dash knows descriptors of one digit only.
        let digits = if self.is_bash() || digits <= 1 { digits } else { 0 };
        let after = &rest[digits..];

        if !after.starts_with(['<', '>']) && (digits > 0 || !after.starts_with("&>")) {
            return None;
        }

        // `<(` and `>(` begin a process substitution, which is part of a word.
        if self.has_bashisms()
            && digits == 0
            && (after.starts_with("<(") || after.starts_with(">("))
        {
            return None;
        }

        let operator = REDIRECTS
            .into_iter()
            .find(|operator| after.starts_with(operator) && self.supports_operator(operator))?;
        self.at += digits + operator.len();
        Some(Token::Redirect(rest[..digits].parse().ok(), operator))
    }

    /// Reads the bodies of the here-documents started on the previous line.
    fn read_heredocs(&mut self) {
        for document in std::mem::take(&mut self.pending_heredocs) {
            let start = self.at;
            let mut body = String::new();
            let mut is_ended = false;
            while !self.rest().is_empty() {
                let line = self.rest().split_inclusive('\n').next().unwrap_or_default();
                self.at += line.len();
                self.line += usize::from(line.ends_with('\n'));
                let line = if document.strips_tabs { line.trim_start_matches('\t') } else { line };
                is_ended = line.trim_suffix('\n') == document.delimiter;
                if is_ended {
                    break;
                }
                body.push_str(line);
            }

            if !is_ended {
                let PendingHeredoc { line, delimiter: end, .. } = &document;
                let text = format!(
                    "warning: here-document at line {line} delimited by end-of-file (wanted `{end}')"
                );
                let last = self.line - usize::from(self.text.ends_with('\n') && self.line > 1);
                self.warnings.push((last, text));
                self.open_delimiter.get_or_insert_with(|| end.clone());
            }

            // Quoting any part of the delimiter turns expansion off.
            let word = if document.is_quoted {
                Word::new(vec![Part::Quoted(body)])
            } else {
                let mut parser = self.inner(&body);
                let parts = parser.parts(Until::End);
                self.adopt_names(parser, start);
                // A body that does not parse is taken literally.
                Word::new(parts.unwrap_or_else(|_| vec![Part::Quoted(body)]))
            };
            let _first = document.text.set(word);
        }
    }
}

/// Whether `text` begins with `{name}>` or `{name}<`.
fn names_descriptor(text: &str) -> bool {
    let Some(text) = text.strip_prefix('{') else { return false };
    let (name, after) = text.split_at(name_length(text));
    !name.is_empty() && (after.starts_with("}>") || after.starts_with("}<"))
}
