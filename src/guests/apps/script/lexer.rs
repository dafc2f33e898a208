//! The tokens of one line of a short script.

/// Bounds the depth of expressions; podlab's own limit.
const TOKENS_MAX: usize = 200;
const OPERATORS_OF_TWO: [&str; 7] = ["==", "!=", "<=", ">=", "=>", "+=", "//"];

/// Slices of the line; strings keep their quotes, and names their dots.
pub(super) struct Tokens<'a>(std::vec::IntoIter<&'a str>);

impl<'a> Tokens<'a> {
    pub(super) fn new(line: &'a str) -> Option<Self> {
        let mut tokens = Vec::new();
        let mut rest = line.trim();
        while let Some(first) = rest.chars().next().filter(|first| *first != '#') {
            let length = match first {
                '"' | '\'' => rest[1..].find(first)? + 2,
                _ if is_word(first) => rest.find(|letter| !is_word(letter)).unwrap_or(rest.len()),
                _ if OPERATORS_OF_TWO.iter().any(|operator| rest.starts_with(operator)) => 2,
                _ => first.len_utf8(),
            };
            tokens.push(&rest[..length]);
            rest = rest[length..].trim_start();
        }
        (tokens.len() <= TOKENS_MAX).then(|| Self(tokens.into_iter()))
    }

    pub(super) fn peek(&self) -> Option<&'a str> {
        self.0.as_slice().first().copied()
    }

    pub(super) fn take(&mut self) -> Option<&'a str> {
        self.0.next()
    }

    pub(super) fn eat(&mut self, token: &str) -> bool {
        self.peek() == Some(token) && self.take().is_some()
    }

    pub(super) fn expect(&mut self, tokens: &[&str]) -> Option<()> {
        tokens.iter().all(|token| self.eat(token)).then_some(())
    }
}

fn is_word(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || "_.".contains(letter)
}
