//! The tokens of MySQL's SQL, and where its statements end.

use std::ops::Range;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// A keyword, a name or digits.
    Word,
    /// A name in backticks.
    Name,
    Text,
    /// `@@name`
    Variable,
    Symbol,
}

#[derive(Clone, Debug)]
pub(crate) struct Token {
    pub(crate) kind: Kind,
    /// Without quotes.
    pub(crate) value: String,
    /// In lower case, for matching; empty if the token is quoted.
    pub(crate) keyword: String,
    pub(crate) span: Range<usize>,
}

pub(crate) fn keywords(tokens: &[Token]) -> Vec<&str> {
    tokens.iter().map(|token| token.keyword.as_str()).collect()
}

pub(crate) fn tokens(sql: &str) -> impl Iterator<Item = Token> {
    let mut rest = sql;
    std::iter::from_fn(move || {
        rest = skip_comments(rest);
        // The token that is written as it is, up to `after`.
        let plain = |kind, after: &str| {
            (kind, rest[..rest.len() - after.len()].to_owned(), rest.len() - after.len())
        };
        let (kind, value, length) = match rest.chars().next()? {
            quote @ ('\'' | '"' | '`') => {
                // An open quote takes the rest of the text.
                quoted(rest, quote).unwrap_or_else(|| plain(Kind::Symbol, ""))
            }
            '@' if rest.starts_with("@@") => {
                plain(Kind::Variable, rest[2..].trim_start_matches(|c| is_letter(c) || c == '.'))
            }
            '\\' if rest[1..].starts_with(['g', 'G']) => plain(Kind::Symbol, &rest[2..]),
            first if is_letter(first) => plain(Kind::Word, rest.trim_start_matches(is_letter)),
            first => plain(Kind::Symbol, &rest[first.len_utf8()..]),
        };

        let start = sql.len() - rest.len();
        rest = &rest[length..];
        let keyword = if matches!(kind, Kind::Name | Kind::Text) {
            String::new()
        } else {
            value.to_lowercase()
        };
        Some(Token { kind, value, keyword, span: start..start + length })
    })
}

fn is_letter(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_' || letter == '$'
}

fn skip_comments(mut rest: &str) -> &str {
    loop {
        rest =
            rest.trim_start_matches(|letter: char| letter.is_whitespace() || letter == '\u{feff}');
        let end = match rest.as_bytes() {
            // `--` begins a comment only if white space follows.
            [b'#', ..] | [b'-', b'-'] | [b'-', b'-', ..=b' ', ..] => "\n",
            [b'/', b'*', ..] => "*/",
            _ => return rest,
        };
        rest = rest.split_once(end).map_or("", |(_, after)| after);
    }
}

/// Kind, value and length; `None` if the quote is not closed.
fn quoted(text: &str, quote: char) -> Option<(Kind, String, usize)> {
    let mut value = String::new();
    let mut letters = text.char_indices().skip(1).peekable();
    loop {
        value.push(match letters.next()? {
            // A doubled quote stands for itself.
            (at, letter)
                if letter == quote && letters.next_if(|(_, next)| *next == quote).is_none() =>
            {
                return Some((if quote == '`' { Kind::Name } else { Kind::Text }, value, at + 1));
            }
            (_, '\\') if quote != '`' => match letters.next()?.1 {
                'n' => '\n',
                'r' => '\r',
                't' => '\t',
                other => other,
            },
            (_, letter) => letter,
        });
    }
}

/// Writes a text as a string literal.
pub fn quote(text: &str) -> String {
    format!("'{}'", text.replace('\\', "\\\\").replace('\'', "\\'").replace('\n', "\\n"))
}

#[derive(Clone, Debug)]
pub(crate) struct Statement {
    pub(crate) sql: String,
    pub(crate) line: usize,
    /// Ended by `\G`.
    pub(crate) is_vertical: bool,
}

/// The complete statements, and the unfinished one.
pub(crate) fn split(script: &str) -> (Vec<Statement>, Option<Statement>) {
    let mut all = Vec::new();
    let mut start = None;
    let mut line = 1;
    let mut counted = 0;
    let mut statement = |span: Range<usize>, is_vertical| {
        line += script[counted..span.start].matches('\n').count();
        counted = span.start;
        Statement { sql: script[span].to_owned(), line, is_vertical }
    };

    for token in tokens(script) {
        if token.keyword == ";" || token.keyword == "\\g" {
            all.extend(
                start.take().map(|start| statement(start..token.span.start, token.value == "\\G")),
            );
        } else {
            start.get_or_insert(token.span.start);
        }
    }

    (all, start.map(|start| statement(start..script.len(), false)))
}

/// Splits at the commas outside parentheses.
pub(crate) fn items(tokens: &[Token]) -> impl Iterator<Item = &[Token]> {
    split_outside(tokens, &[","])
}

pub(super) fn split_outside<'t>(
    tokens: &'t [Token],
    separators: &'static [&str],
) -> impl Iterator<Item = &'t [Token]> {
    let mut depth = 0;
    tokens.split(move |token| {
        let is_separator = depth == 0 && separators.contains(&token.keyword.as_str());
        depth += i32::from(token.keyword == "(") - i32::from(token.keyword == ")");
        is_separator
    })
}
