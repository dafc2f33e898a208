//! The awk lexer.

use podlab_guest_common::escape::unescape_text;
use podlab_machine::image::executable::Flavour;

use super::value::{LeadingNumber, leading_number};

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Token {
    Number(f64),
    Text(String),
    /// `/…/`
    Regex(String),
    /// A variable or a function.
    Name(String),
    /// Punctuation, a keyword, or a built-in function.
    Symbol(&'static str),
    Newline,
    End,
}

/// A token with its line number, and whether `(` follows immediately, as in a call.
#[derive(Clone, Debug)]
pub(super) struct Lexeme {
    pub(super) token: Token,
    pub(super) line: usize,
    pub(super) precedes_paren: bool,
}

const KEYWORDS: &[&str] = &[
    "BEGIN", "END", "function", "func", "if", "else", "while", "for", "do", "in", "break",
    "continue", "next", "nextfile", "exit", "return", "delete", "getline", "print", "printf",
];

const BUILTINS: &[&str] = &[
    "length", "substr", "index", "split", "sub", "gsub", "match", "sprintf", "sin", "cos", "atan2",
    "exp", "log", "sqrt", "int", "rand", "srand", "tolower", "toupper", "system", "close",
    "fflush", "strftime", "systime",
];

/// In mawk these are ordinary names.
const BUSYBOX_BUILTINS: &[&str] = &["and", "or", "xor", "compl", "lshift", "rshift", "gensub"];

pub(super) fn is_builtin(symbol: &str) -> bool {
    BUILTINS.contains(&symbol) || BUSYBOX_BUILTINS.contains(&symbol)
}

/// Longest first.
const PUNCTUATION: &[&str] = &[
    "&&", "||", "==", "!=", "<=", ">=", "++", "--", "+=", "-=", "*=", "/=", "%=", "^=", ">>", "!~",
    "{", "}", "(", ")", "[", "]", ";", ",", "+", "-", "*", "/", "%", "^", "!", "<", ">", "|", "?",
    ":", "~", "$", "=",
];

/// A character that starts no token, or a string or regex that does not end.
#[derive(Debug)]
pub(super) struct InvalidToken {
    pub(super) line: usize,
    /// The text to quote in the message.
    pub(super) near: String,
}

pub(super) fn tokenize(text: &str, flavour: Flavour) -> Result<Vec<Lexeme>, InvalidToken> {
    let mut lexer = Lexer { text, flavour, at: 0, line: 1, lexemes: Vec::new() };
    while lexer.scan_token()? {}
    lexer.push(Token::End);
    Ok(lexer.lexemes)
}

struct Lexer<'t> {
    text: &'t str,
    flavour: Flavour,
    at: usize,
    line: usize,
    lexemes: Vec<Lexeme>,
}

impl Lexer<'_> {
    fn push(&mut self, token: Token) {
        let precedes_paren = self.text[self.at..].starts_with('(');
        self.lexemes.push(Lexeme { token, line: self.line, precedes_paren });
    }

    /// Returns `false` at the end of the text.
    fn scan_token(&mut self) -> Result<bool, InvalidToken> {
        let rest = &self.text[self.at..];
        let Some(first) = rest.chars().next() else { return Ok(false) };

        match first {
            '\n' => {
                self.at += 1;
                self.push(Token::Newline);
                self.line += 1;
            }
            '\\' if rest.starts_with("\\\n") => {
                self.at += 2;
                self.line += 1;
            }
            c if c.is_whitespace() => self.at += c.len_utf8(),
            '#' => self.at += rest.find('\n').unwrap_or(rest.len()),
            '"' => {
                let text = self.scan_delimited('"')?;
                self.push(Token::Text(unescape(&text)));
            }
            '/' if self.wants_operand() => {
                let pattern = self.scan_delimited('/')?;
                self.push(Token::Regex(pattern));
            }
            c if c.is_ascii_digit()
                || (c == '.' && rest[1..].starts_with(|c: char| c.is_ascii_digit())) =>
            {
                let LeadingNumber { number, length, .. } = leading_number(rest);
                self.at += length.max(1);
                let is_octal = first == '0' && self.flavour == Flavour::Busybox;
                let octal = u32::from_str_radix(&rest[..length], 8).ok().filter(|_| is_octal);
                self.push(Token::Number(octal.map_or(number, f64::from)));
            }
            c if c.is_ascii_alphabetic() || c == '_' => {
                let end = rest
                    .find(|c: char| !c.is_ascii_alphanumeric() && c != '_')
                    .unwrap_or(rest.len());
                let name = &rest[..end];
                self.at += end;
                let own: &[&'static str] =
                    if self.flavour == Flavour::Busybox { BUSYBOX_BUILTINS } else { &[] };
                let known =
                    KEYWORDS.iter().chain(BUILTINS).chain(own).find(|known| **known == name);
                self.push(
                    known
                        .map_or_else(|| Token::Name(name.to_owned()), |known| Token::Symbol(known)),
                );
            }
            other => {
                let symbol = PUNCTUATION
                    .iter()
                    .find(|symbol| rest.starts_with(**symbol))
                    .ok_or_else(|| InvalidToken { line: self.line, near: other.to_string() })?;
                self.at += symbol.len();
                self.push(Token::Symbol(symbol));
            }
        }
        Ok(true)
    }

    /// Whether a slash here starts a regex rather than a division.
    fn wants_operand(&self) -> bool {
        !matches!(
            self.lexemes.last().map(|lexeme| &lexeme.token),
            Some(
                Token::Number(_)
                    | Token::Text(_)
                    | Token::Regex(_)
                    | Token::Name(_)
                    | Token::Symbol(")" | "]" | "++" | "--")
            )
        )
    }

    /// Reads up to the next unescaped `end`, keeping backslashes.
    fn scan_delimited(&mut self, end: char) -> Result<String, InvalidToken> {
        let body = &self.text[self.at + 1..];
        let mut is_escaped = false;
        let mut is_in_brackets = false;

        for (index, c) in body.char_indices() {
            match c {
                _ if is_escaped => is_escaped = false,
                '\\' => is_escaped = true,
                '\n' => break,
                // In `/[/]/`, the slash in brackets does not end the regex.
                '[' if end == '/' => is_in_brackets = true,
                ']' if end == '/' => is_in_brackets = false,
                c if c == end && !is_in_brackets => {
                    self.at += index + 2;
                    return Ok(body[..index].to_owned());
                }
                _ => {}
            }
        }
        Err(InvalidToken { line: self.line, near: body.lines().next().unwrap_or("").to_owned() })
    }
}

/// Interprets the escapes of a string literal, including `\/` and `\"`. Unknown escapes keep their
/// backslash.
pub(super) fn unescape(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    let mut chars = text.chars();
    while let Some(c) = chars.next() {
        match (c == '\\').then(|| chars.next()).flatten() {
            None => plain.push(c),
            Some('\n') => {}
            Some(sign @ ('"' | '/')) => plain.push(sign),
            // These are escapes only in a shell.
            Some(letter @ ('c' | 'e' | 'u' | 'U')) => plain.extend(['\\', '\\', letter]),
            Some(other) => plain.extend(['\\', other]),
        }
    }
    unescape_text(&plain, false, true).0
}
