//! Splits a filter into tokens. Source: jq's `lexer.l`.

use crate::json::{self, ReadError, Value};

const KEYWORDS: &[&str] = &[
    "as", "import", "include", "module", "def", "if", "then", "else", "elif", "and", "or", "end",
    "reduce", "foreach", "try", "catch", "label", "break",
];

/// Longer ones come before their prefixes.
const SYMBOLS: &[&str] = &[
    "?//", "//=", "!=", "==", "//", "|=", "+=", "-=", "*=", "/=", "%=", "<=", ">=", "..", ".", "?",
    "=", ";", ",", ":", "|", "+", "-", "*", "/", "%", "$", "<", ">", "[", "]", "{", "}", "(", ")",
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Token<'a> {
    Symbol(&'static str),
    Keyword(&'static str),
    Name(&'a str),
    Field(&'a str),
    Variable(&'a str),
    Format(&'a str),
    Number(&'a str),
    StringStart,
    Text(&'a str),
    Escapes(&'a str),
    InterpolationStart,
    InterpolationEnd,
    StringEnd,
    Invalid,
    End,
}

impl Token<'_> {
    /// What jq's parser calls it in messages.
    pub(super) fn name(self) -> String {
        match self {
            Self::Symbol(symbol) if symbol.len() == 1 => return format!("'{symbol}'"),
            Self::Symbol(text) | Self::Keyword(text) => text,
            Self::Name(_) => "IDENT",
            Self::Field(_) => "FIELD",
            Self::Variable(_) => "BINDING",
            Self::Format(_) => "FORMAT",
            Self::Number(_) => "LITERAL",
            Self::StringStart => "QQSTRING_START",
            Self::Text(_) | Self::Escapes(_) => "QQSTRING_TEXT",
            Self::InterpolationStart => "QQSTRING_INTERP_START",
            Self::InterpolationEnd => "QQSTRING_INTERP_END",
            Self::StringEnd => "QQSTRING_END",
            Self::Invalid => "INVALID_CHARACTER",
            Self::End => "end of file",
        }
        .to_owned()
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Located<'a> {
    pub(super) token: Token<'a>,
    pub(super) offset: usize,
}

/// The tokens of `source`, with [`Token::End`] last.
pub(super) fn tokenise(source: &str) -> Vec<Located<'_>> {
    let mut tokens = Vec::new();
    // The brackets, strings and interpolations that are open.
    let mut open = Vec::new();
    let mut offset = 0;
    // jq reports the end at the last thing that it has read, even if that is white space.
    let mut last_offset = 0;

    while offset < source.len() {
        let rest = &source[offset..];
        last_offset = offset;

        let (token, length) = if open.last() == Some(&Token::StringStart) {
            in_string(rest)
        } else if let skipped @ 1.. = ignored_length(rest) {
            offset += skipped;
            continue;
        } else {
            outside_string(rest)
        };

        tokens.push(Located { token: match_brackets(token, &mut open), offset });
        offset += length;
    }

    tokens.push(Located { token: Token::End, offset: last_offset });
    tokens
}

/// The string that a run of escapes stands for.
pub(super) fn unescape(escapes: &str) -> Result<Value, ReadError> {
    json::parse(&format!("\"{escapes}\""))
}

fn match_brackets<'a>(token: Token<'a>, open: &mut Vec<Token<'a>>) -> Token<'a> {
    let closing = match (open.last(), token) {
        (_, Token::Symbol("(" | "[" | "{") | Token::StringStart | Token::InterpolationStart) => {
            open.push(token);
            return token;
        }
        (Some(Token::InterpolationStart), Token::Symbol(")")) => Token::InterpolationEnd,
        (Some(Token::Symbol("(")), Token::Symbol(")"))
        | (Some(Token::Symbol("[")), Token::Symbol("]"))
        | (Some(Token::Symbol("{")), Token::Symbol("}"))
        | (_, Token::StringEnd) => token,
        (_, Token::Symbol(")" | "]" | "}")) => return Token::Invalid,
        _ => return token,
    };
    open.pop();
    closing
}

fn span(text: &str, belongs: fn(char) -> bool) -> usize {
    text.find(|character| !belongs(character)).unwrap_or(text.len())
}

fn is_word(character: char) -> bool {
    character.is_ascii_alphanumeric() || character == '_'
}

/// The length of white space or a comment.
fn ignored_length(rest: &str) -> usize {
    if rest.starts_with('#') {
        span(rest, |character| character != '\n')
    } else {
        span(rest, |character| matches!(character, ' ' | '\n' | '\t'))
    }
}

fn in_string(rest: &str) -> (Token<'_>, usize) {
    if rest.starts_with('"') {
        return (Token::StringEnd, 1);
    }
    if rest.starts_with("\\(") {
        return (Token::InterpolationStart, 2);
    }
    if let length @ 1.. = span(rest, |character| character != '\\' && character != '"') {
        return (Token::Text(&rest[..length]), length);
    }

    // Escapes are read in runs, because two of them may be one character.
    let mut length = 0;
    while let Some(after) = rest[length..].strip_prefix('\\') {
        length += match after.chars().next() {
            None | Some('(') => break,
            Some('u') => {
                2 + after[1..].bytes().take(4).take_while(u8::is_ascii_alphanumeric).count()
            }
            Some(other) => 1 + other.len_utf8(),
        };
    }
    if length == 0 { (Token::Invalid, 1) } else { (Token::Escapes(&rest[..length]), length) }
}

fn outside_string(rest: &str) -> (Token<'_>, usize) {
    if let length @ 1.. = number_length(rest) {
        return (Token::Number(&rest[..length]), length);
    }
    if let name @ [_, ..] = name(rest).as_bytes() {
        let name = &rest[..name.len()];
        let keyword = KEYWORDS.iter().find(|keyword| **keyword == name);
        return (keyword.map_or(Token::Name(name), |keyword| Token::Keyword(keyword)), name.len());
    }

    let (first, after) = rest.split_at(rest.ceil_char_boundary(1));
    let word = &after[..span(after, is_word)];
    match first {
        "\"" => (Token::StringStart, 1),
        "." if !word.is_empty() => (Token::Field(word), 1 + word.len()),
        "@" if !word.is_empty() => (Token::Format(word), 1 + word.len()),
        "$" if !name(after).is_empty() => (Token::Variable(name(after)), 1 + name(after).len()),
        _ => match SYMBOLS.iter().find(|symbol| rest.starts_with(**symbol)) {
            Some(symbol) => (Token::Symbol(symbol), symbol.len()),
            None => (Token::Invalid, first.len()),
        },
    }
}

/// The name at the start of `text`, with the modules in `a::b`.
fn name(text: &str) -> &str {
    let mut length = 0;
    let mut start = 0;
    while text[start..].starts_with(|first: char| is_word(first) && !first.is_ascii_digit()) {
        length = start + span(&text[start..], is_word);
        if !text[length..].starts_with("::") {
            break;
        }
        start = length + 2;
    }
    &text[..length]
}

fn digits(text: &str) -> usize {
    span(text, |character| character.is_ascii_digit())
}

fn number_length(text: &str) -> usize {
    let mut length = digits(text);
    if let Some(fraction) = text[length..].strip_prefix('.')
        && length + digits(fraction) > 0
    {
        length += 1 + digits(fraction);
    }

    if let Some(exponent) = text[length..].strip_prefix(['e', 'E']).filter(|_| length > 0) {
        let sign = usize::from(exponent.starts_with(['+', '-']));
        if let count @ 1.. = digits(&exponent[sign..]) {
            length += 1 + sign + count;
        }
    }
    length
}
