//! Lexer and parser for label selector strings.

use podlab_engine::SortedSet;

use super::SelectorError;
use super::requirement::{Operator, Requirement, invalid_value_error};
use crate::names;

/// The operators that may follow a key, in the order in which upstream lists them.
const OPERATORS: &str = "in, notin, =, ==, !=, gt, lt";

/// Everything up to the next blank or symbol is a word; `in` and `notin` are words too, with
/// meaning after a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Token<'t> {
    Word(&'t str),
    Symbol(&'t str),
    End,
}

impl Token<'_> {
    fn text(&self) -> &str {
        match self {
            Self::Word(text) | Self::Symbol(text) => text,
            Self::End => "",
        }
    }

    fn ends_term(self) -> bool {
        matches!(self, Self::End | Self::Symbol(","))
    }
}

pub(super) fn selector(text: &str) -> Result<Vec<Requirement>, SelectorError> {
    let mut parser = Parser { rest: text };
    let mut requirements = Vec::new();
    loop {
        match parser.peek() {
            Token::Word(_) | Token::Symbol("!") => {
                let requirement = parser.requirement();
                requirements.push(requirement.map_err(|error| {
                    SelectorError(format!("unable to parse requirement: {error}"))
                })?);
            }
            Token::End => return Ok(requirements),
            other => {
                return Err(unexpected(other, "!, identifier, or 'end of string'"));
            }
        }

        // A requirement is followed by the end, or by a comma and another requirement.
        match (parser.next(), parser.peek()) {
            (Token::End, _) => return Ok(requirements),
            (Token::Symbol(","), Token::Word(_) | Token::Symbol("!")) => {}
            (Token::Symbol(","), other) => return Err(unexpected(other, "identifier after ','")),
            (other, _) => return Err(unexpected(other, "',' or 'end of string'")),
        }
    }
}

struct Parser<'t> {
    rest: &'t str,
}

impl<'t> Parser<'t> {
    fn peek(&self) -> Token<'t> {
        self.lex().0
    }

    fn next(&mut self) -> Token<'t> {
        let (token, rest) = self.lex();
        self.rest = rest;
        token
    }

    fn lex(&self) -> (Token<'t>, &'t str) {
        let rest = self.rest.trim_start_matches(is_blank);

        let length = match rest.chars().next() {
            // A NUL ends the text upstream, where it stands for "no more bytes".
            None | Some('\0') => return (Token::End, rest),
            Some(ch) if is_symbol(ch) => {
                1 + usize::from(rest.starts_with("==") || rest.starts_with("!="))
            }
            Some(_) => {
                rest.find(|ch| is_blank(ch) || is_symbol(ch) || ch == '\0').unwrap_or(rest.len())
            }
        };

        let (token, after) = rest.split_at(length);
        (
            if token.starts_with(is_symbol) { Token::Symbol(token) } else { Token::Word(token) },
            after,
        )
    }

    fn requirement(&mut self) -> Result<Requirement, SelectorError> {
        let mut first = self.next();
        let is_negated = first == Token::Symbol("!");
        if is_negated {
            first = self.next();
        }
        let Token::Word(key) = first else {
            return Err(unexpected(first, "identifier"));
        };

        // Upstream reports the key without a path, which Go prints as `<nil>`.
        if let Some(message) = invalid_value_error("<nil>", key, &names::label_key(key)) {
            return Err(SelectorError(message));
        }

        if is_negated {
            return Requirement::new(key, Operator::DoesNotExist, Vec::new());
        }
        if self.peek().ends_term() {
            return Requirement::new(key, Operator::Exists, Vec::new());
        }

        let operator = self.operator()?;
        let values = match operator {
            Operator::In | Operator::NotIn => self.values()?,
            _ => SortedSet::from([self.value()?]),
        };
        Requirement::new(key, operator, values.into_iter().map(str::to_owned).collect())
    }

    fn operator(&mut self) -> Result<Operator, SelectorError> {
        Ok(match self.next() {
            Token::Word("in") => Operator::In,
            Token::Word("notin") => Operator::NotIn,
            Token::Symbol("=") => Operator::Equals,
            Token::Symbol("==") => Operator::DoubleEquals,
            Token::Symbol("!=") => Operator::NotEquals,
            Token::Symbol(">") => Operator::GreaterThan,
            Token::Symbol("<") => Operator::LessThan,
            other => return Err(unexpected(other, OPERATORS)),
        })
    }

    fn value(&mut self) -> Result<&'t str, SelectorError> {
        if self.peek().ends_term() {
            return Ok("");
        }
        match self.next() {
            Token::Word(value) => Ok(value),
            other => Err(unexpected(other, "identifier")),
        }
    }

    /// Parses a parenthesized list; an omitted item is the empty string.
    fn values(&mut self) -> Result<SortedSet<&'t str>, SelectorError> {
        let open = self.next();
        if open != Token::Symbol("(") {
            // Upstream has no comma in this one message.
            return Err(SelectorError(format!("found '{}' expected: '('", open.text())));
        }
        if !matches!(self.peek(), Token::Word(_) | Token::Symbol("," | ")")) {
            return Err(unexpected(self.peek(), "',', ')' or identifier"));
        }

        let mut values = SortedSet::new();
        let mut is_empty_item = true;
        loop {
            match self.next() {
                Token::Word(value) => {
                    values.insert(value);
                    is_empty_item = false;
                    if !matches!(self.peek(), Token::Symbol("," | ")")) {
                        return Err(unexpected(self.peek(), "',' or ')'"));
                    }
                }
                Token::Symbol(symbol @ ("," | ")")) => {
                    if is_empty_item {
                        values.insert("");
                    }
                    is_empty_item = true;
                    if symbol == ")" {
                        return Ok(values);
                    }
                }
                other => return Err(unexpected(other, "',', or identifier")),
            }
        }
    }
}

fn is_blank(ch: char) -> bool {
    matches!(ch, ' ' | '\t' | '\r' | '\n')
}

fn is_symbol(ch: char) -> bool {
    "=!(),><".contains(ch)
}

fn unexpected(found: Token<'_>, expected: &str) -> SelectorError {
    SelectorError(format!("found '{}', expected: {expected}", found.text()))
}
