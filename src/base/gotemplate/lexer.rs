//! Cuts a template into tokens. Comments and trimmed white space are left out.
//!
//! Source: `text/template/parse/lex.go`.

use crate::text::{is_printable, quote};

const SPACES: [char; 4] = [' ', '\t', '\r', '\n'];
const KEYWORDS: [&str; 11] = [
    "block", "break", "continue", "define", "else", "end", "if", "range", "nil", "template", "with",
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Text,
    Open,
    Close,
    Space,
    Keyword,
    Identifier,
    Bool,
    Dot,
    Field,
    Variable,
    Number,
    String,
    /// Punctuation, such as `|`, `(` and `:=`.
    Sign,
    /// The end of the text, or the place of [`Tokens::error`].
    End,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Token<'s> {
    pub(crate) kind: Kind,
    pub(crate) offset: usize,
    pub(crate) text: &'s str,
}

impl Token<'_> {
    /// Whether this is the given keyword or sign.
    pub(crate) fn is(&self, word: &str) -> bool {
        matches!(self.kind, Kind::Keyword | Kind::Sign) && self.text == word
    }

    /// As errors show it.
    pub(crate) fn describe(&self) -> String {
        match self.kind {
            Kind::End => "EOF".to_owned(),
            Kind::Keyword | Kind::Dot => format!("<{}>", self.text),
            _ if self.text.len() > 10 => {
                quote(&self.text.chars().take(10).collect::<String>()) + "..."
            }
            _ => quote(self.text),
        }
    }
}

pub(crate) struct Tokens<'s> {
    /// The last one is [`Kind::End`].
    pub(crate) list: Vec<Token<'s>>,
    /// Why they end early. It counts only if the parser comes that far.
    pub(crate) error: Option<String>,
}

pub(crate) fn tokens(source: &str) -> Tokens<'_> {
    let mut lexer = Lexer { source, offset: 0, list: Vec::new() };
    let error = lexer.run().err();

    lexer.emit(Kind::End, 0);
    Tokens { list: lexer.list, error }
}

struct Lexer<'s> {
    source: &'s str,
    offset: usize,
    list: Vec<Token<'s>>,
}

impl<'s> Lexer<'s> {
    fn rest(&self) -> &'s str {
        &self.source[self.offset..]
    }

    fn emit(&mut self, kind: Kind, length: usize) {
        self.list.push(Token { kind, offset: self.offset, text: &self.rest()[..length] });
        self.offset += length;
    }

    fn run(&mut self) -> Result<(), String> {
        while let Some((text, inside)) = self.rest().split_once("{{") {
            let trims = inside.strip_prefix('-').is_some_and(|after| after.starts_with(SPACES));
            let open = self.offset + text.len();
            self.text(if trims { text.trim_end_matches(SPACES) } else { text });
            self.offset = open;

            let marker = if trims { 2 } else { 0 };
            if inside[marker..].starts_with("/*") {
                self.offset += 2 + marker;
                self.comment()?;
            } else {
                self.emit(Kind::Open, 2);
                self.offset += marker;
                self.action()?;
            }
        }

        self.text(self.rest());
        Ok(())
    }

    fn text(&mut self, text: &str) {
        if !text.is_empty() {
            self.emit(Kind::Text, text.len());
        }
    }

    fn comment(&mut self) -> Result<(), String> {
        let length = self.rest()[2..].find("*/").ok_or("unclosed comment")? + 4;
        if closing(&self.rest()[length..]).is_none() {
            return Err("comment ends before closing delimiter".to_owned());
        }

        self.offset += length;
        self.close();
        self.list.pop();
        Ok(())
    }

    fn close(&mut self) {
        let trims = closing(self.rest()) == Some(Closing::Trimming);
        self.offset += if trims { 2 } else { 0 };
        self.emit(Kind::Close, 2);

        if trims {
            self.offset = self.source.len() - self.rest().trim_start_matches(SPACES).len();
        }
    }

    fn action(&mut self) -> Result<(), String> {
        let mut parentheses = 0_usize;
        while closing(self.rest()).is_none() {
            let rest = self.rest();
            let letter = rest.chars().next().ok_or("unclosed action")?;
            match letter {
                ' ' | '\t' | '\r' | '\n' => {
                    // The last space may belong to ` -}}`.
                    let length = rest.len() - rest.trim_start_matches(SPACES).len();
                    let is_marker = closing(&rest[length - 1..]).is_some();
                    self.emit(Kind::Space, length - usize::from(is_marker));
                }
                ':' if rest.starts_with(":=") => self.emit(Kind::Sign, 2),
                ':' => return Err("expected :=".to_owned()),
                '"' => self.emit(Kind::String, quoted(rest).ok_or("unterminated quoted string")?),
                '\'' => {
                    self.emit(Kind::Number, quoted(rest).ok_or("unterminated character constant")?)
                }
                '`' => self.emit(
                    Kind::String,
                    rest[1..].find('`').ok_or("unterminated raw quoted string")? + 2,
                ),
                '.' if rest[1..].starts_with(|next: char| next.is_ascii_digit()) => {
                    self.number()?
                }
                '+' | '-' | '0'..='9' => self.number()?,
                _ if matches!(letter, '$' | '.') || is_alphanumeric(letter) => self.word(letter)?,
                '(' => {
                    parentheses += 1;
                    self.emit(Kind::Sign, 1);
                }
                ')' => {
                    parentheses = parentheses.checked_sub(1).ok_or("unexpected right paren")?;
                    self.emit(Kind::Sign, 1);
                }
                _ if letter.is_ascii_graphic() => self.emit(Kind::Sign, 1),
                _ => {
                    return Err(format!(
                        "unrecognized character in action: {}",
                        code_point(letter)
                    ));
                }
            }
        }

        if parentheses > 0 {
            return Err("unclosed left paren".to_owned());
        }
        self.close();
        Ok(())
    }

    fn word(&mut self, first: char) -> Result<(), String> {
        let rest = self.rest();
        let after = rest[first.len_utf8()..].trim_start_matches(is_alphanumeric);
        let is_ended = after.starts_with(SPACES)
            || after.starts_with(['.', ',', '|', ':', ')', '('])
            || after.starts_with("}}");
        if let Some(next) = after.chars().next().filter(|_| !is_ended) {
            return Err(format!("bad character {}", code_point(next)));
        }

        let word = &rest[..rest.len() - after.len()];
        let kind = match word {
            "." => Kind::Dot,
            "true" | "false" => Kind::Bool,
            _ if first == '.' => Kind::Field,
            _ if first == '$' => Kind::Variable,
            _ if KEYWORDS.contains(&word) => Kind::Keyword,
            _ => Kind::Identifier,
        };
        self.emit(kind, word.len());
        Ok(())
    }

    fn number(&mut self) -> Result<(), String> {
        let rest = self.rest();
        let unsigned = rest.trim_prefix(['+', '-']);
        let (radix, mut after) = match unsigned.as_bytes() {
            [b'0', b'x' | b'X', ..] => (16, &unsigned[2..]),
            [b'0', b'o' | b'O', ..] => (8, &unsigned[2..]),
            [b'0', b'b' | b'B', ..] => (2, &unsigned[2..]),
            _ => (10, unsigned),
        };

        after = skip_digits(after, radix);
        after = after.strip_prefix('.').map_or(after, |fraction| skip_digits(fraction, radix));
        if let Some(exponent) =
            after.strip_prefix(if radix == 16 { ['p', 'P'] } else { ['e', 'E'] })
        {
            after = skip_digits(exponent.trim_prefix(['+', '-']), 10);
        }
        after = after.trim_prefix('i');

        let length = rest.len() - after.len();
        if let Some(next) = after.chars().next().filter(|next| is_alphanumeric(*next)) {
            return Err(format!("bad number syntax: {}", quote(&rest[..length + next.len_utf8()])));
        }
        self.emit(Kind::Number, length);
        Ok(())
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Closing {
    Plain,
    Trimming,
}

/// The end of an action, if `rest` starts with one.
fn closing(rest: &str) -> Option<Closing> {
    match rest.strip_prefix(SPACES) {
        Some(after) => after.starts_with("-}}").then_some(Closing::Trimming),
        None => rest.starts_with("}}").then_some(Closing::Plain),
    }
}

/// The length of the quoted text at the start of `rest`.
fn quoted(rest: &str) -> Option<usize> {
    let mark = rest.as_bytes()[0];
    let mut is_escaped = false;
    for (index, byte) in rest.bytes().enumerate().skip(1) {
        match byte {
            b'\n' => return None,
            _ if byte == mark && !is_escaped => return Some(index + 1),
            _ => is_escaped = byte == b'\\' && !is_escaped,
        }
    }
    None
}

fn skip_digits(text: &str, radix: u32) -> &str {
    text.trim_start_matches(|letter: char| letter == '_' || letter.is_digit(radix))
}

fn is_alphanumeric(letter: char) -> bool {
    letter == '_' || letter.is_alphanumeric()
}

/// Go's `%#U`.
fn code_point(letter: char) -> String {
    let code = format!("U+{:04X}", u32::from(letter));
    if is_printable(letter) { format!("{code} '{letter}'") } else { code }
}
