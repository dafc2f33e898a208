//! Parsing of parameter expansions: `$x`, `${x…}`.

use super::word::{Until, is_name};
use super::{ParseResult, Parser};
use crate::ast::{Colon, Extent, Name, Operation, Parameter, Part, Quotes, Word};
use crate::transform;

impl Parser<'_> {
    /// Parses what follows a `$`; `None` if the `$` is literal.
    pub(super) fn parameter(&mut self, quotes: Quotes) -> ParseResult<Option<Part>> {
        let rest = self.rest();
        if rest.starts_with('{') {
            return self.braced(quotes).map(Some);
        }

        let name = if name_length(rest) > 0 {
            Name::Variable(self.continued_name())
        } else {
            let Some(name) = rest.chars().next().and_then(special_parameter) else {
                return Ok(None);
            };
            self.at += 1;
            name
        };
        Ok(Some(Part::Parameter(Parameter { name, operation: Operation::Value }, quotes)))
    }

    /// Reads the name of a variable, which a line continuation does not end.
    fn continued_name(&mut self) -> String {
        let mut name = String::new();
        loop {
            let length = name_tail_length(self.rest());
            name += &self.rest()[..length];
            self.at += length;

            if self.rest().strip_prefix("\\\n").is_none_or(|next| name_tail_length(next) == 0) {
                return name;
            }
            self.at += 2;
            self.line += 1;
        }
    }

    fn braced(&mut self, quotes: Quotes) -> ParseResult<Part> {
        let start = self.at;
        let line = self.line;
        self.at += 1;
        let parameter = self.inside_braces(quotes)?;

        if self.rest().trim().is_empty() {
            return Err(super::SyntaxError { line, ..self.unclosed('}') });
        }
        if let Some(parameter) = parameter.filter(|_| self.rest().starts_with('}')) {
            self.at += 1;
            return Ok(Part::Parameter(parameter, quotes));
        }

        // A bad substitution is reported on expansion, not here.
        self.at = start + 1;
        self.line = line;
        self.parts(if quotes == Quotes::Inside { Until::QuotedBrace } else { Until::Brace })?;
        if self.rest().is_empty() {
            return Err(super::SyntaxError { line, ..self.unclosed('}') });
        }
        self.at += 1;
        Ok(Part::Bad(format!("${}", &self.text[start..self.at])))
    }

    /// `None` for a bad substitution.
    fn inside_braces(&mut self, quotes: Quotes) -> ParseResult<Option<Parameter>> {
        let rest = self.rest();
        // `${#x}` is a length, but `${#}` and `${#:-0}` are about the parameter `#`.
        let is_length = rest.starts_with('#')
            && !rest[1..].starts_with(['}', ':', '-', '=', '+', '%', '#'])
            || rest.starts_with("#-}")
            || rest.starts_with("##}");
        let is_indirect = self.is_bash()
            && rest
                .strip_prefix('!')
                .is_some_and(|name| name_tail_length(name) > 0 || name.starts_with("#}"));
        self.at += usize::from(is_length || is_indirect);

        let Some(name) = self.braced_name()? else { return Ok(None) };
        if is_length {
            return Ok(Some(Parameter { name, operation: Operation::Length }));
        }
        if let (true, Name::Variable(prefix), Some(sign @ ("@}" | "*}"))) =
            (is_indirect, &name, self.rest().get(..2))
        {
            let name = Name::Elements(prefix.clone(), sign == "*}");
            self.at += 1;
            return Ok(Some(Parameter { name, operation: Operation::Names }));
        }
        if is_indirect && !self.rest().starts_with('}') {
            let name = Name::Indirect(Box::new(name));
            return Ok(self.operation(quotes)?.map(|operation| Parameter { name, operation }));
        }
        if is_indirect {
            let operation = if matches!(name, Name::Elements(..)) {
                Operation::Keys
            } else {
                Operation::Indirect
            };
            return Ok(Some(Parameter { name, operation }));
        }

        let operation = self.operation(quotes)?;
        Ok(operation.map(|operation| Parameter { name, operation }))
    }

    fn braced_name(&mut self) -> ParseResult<Option<Name>> {
        let rest = self.rest();
        let length = name_length(rest);
        if length == 0 {
            // In braces a number may have several digits: `${10}`.
            let digits = rest.bytes().take_while(u8::is_ascii_digit).count();
            self.at +=
                digits.max(usize::from(rest.chars().next().and_then(special_parameter).is_some()));
            return Ok(match rest[..digits].parse() {
                Ok(0) => Some(Name::Shell),
                Ok(number) => Some(Name::Positional(number)),
                Err(_) => rest.chars().next().and_then(special_parameter),
            });
        }

        let name = rest[..length].to_owned();
        self.at += length;
        if !self.is_bash() || !self.rest().starts_with('[') {
            return Ok(Some(Name::Variable(name)));
        }

        for (all, is_joined) in [("[@]", false), ("[*]", true)] {
            if self.rest().starts_with(all) {
                self.at += all.len();
                return Ok(Some(Name::Elements(name, is_joined)));
            }
        }
        if self.rest().starts_with("[]") {
            return Ok(None);
        }
        let subscript = self.subscript()?;
        Ok(Some(Name::Element(name, Box::new(subscript))))
    }

    /// `[…]`
    pub(super) fn subscript(&mut self) -> ParseResult<Word> {
        self.at += 1;
        let parts = self.parts(Until::Bracket)?;
        if !self.rest().starts_with(']') {
            return Err(self.unclosed(']'));
        }
        self.at += 1;
        Ok(Word::new(parts))
    }

    /// What follows the name in braces; `None` for a bad substitution.
    fn operation(&mut self, quotes: Quotes) -> ParseResult<Option<Operation>> {
        let rest = self.rest();
        let colon = if rest.starts_with(':') { Colon::With } else { Colon::Without };
        let after = rest.trim_prefix(':');
        let length = rest.len() - after.len() + 1;

        Ok(Some(match after.chars().next() {
            Some('}') if colon == Colon::Without => Operation::Value,
            Some('-') => {
                self.at += length;
                Operation::Default(colon, self.operand(quotes)?)
            }
            Some('=') => {
                self.at += length;
                Operation::Assign(colon, self.operand(quotes)?)
            }
            Some('+') => {
                self.at += length;
                Operation::Alternative(colon, self.operand(quotes)?)
            }
            Some('?') => {
                self.at += length;
                let word = self.operand(quotes)?;
                Operation::ErrorIfUnset(colon, Some(word).filter(|word| !word.parts.is_empty()))
            }
            // Any other colon begins an offset, which is why `${x: -1}` needs its space.
            _ if colon == Colon::With => return self.substring(),
            Some(trim @ ('#' | '%')) => {
                let is_long = after[1..].starts_with(trim);
                self.at += 1 + usize::from(is_long);
                let extent = if is_long { Extent::Longest } else { Extent::Shortest };
                // A pattern keeps its special characters even if the expansion is in double quotes.
                let pattern = self.operand(Quotes::Outside)?;
                if trim == '#' {
                    Operation::TrimPrefix(extent, pattern)
                } else {
                    Operation::TrimSuffix(extent, pattern)
                }
            }
            Some('/') if self.has_bashisms() => return self.replacement(quotes).map(Some),
            Some(case @ ('^' | ',' | '~')) if self.is_bash() => {
                let is_all = after[1..].starts_with(case);
                self.at += 1 + usize::from(is_all);
                let pattern = self.operand(Quotes::Outside)?;
                match case {
                    '^' if pattern.parts.is_empty() => Operation::Upper(!is_all),
                    ',' if pattern.parts.is_empty() => Operation::Lower(!is_all),
                    sign => Operation::ChangeCase { sign, is_all, pattern },
                }
            }
            Some('@') if self.is_bash() => {
                let operation = match after.as_bytes().get(1) {
                    Some(b'Q') => Operation::Quoted,
                    Some(b'U') => Operation::Upper(false),
                    Some(b'u') => Operation::Upper(true),
                    Some(b'L') => Operation::Lower(false),
                    Some(&letter) if transform::LETTERS.contains(&char::from(letter)) => {
                        Operation::Transform(char::from(letter))
                    }
                    _ => return Ok(None),
                };
                self.at += 2;
                operation
            }
            _ => return Ok(None),
        }))
    }

    /// `${x:offset:length}`
    fn substring(&mut self) -> ParseResult<Option<Operation>> {
        if !self.has_bashisms() || (self.is_bash() && self.rest().starts_with(":}")) {
            return Ok(None);
        }

        self.at += 1;
        let offset = Word::new(self.parts(Until::Colon)?);
        let mut length = None;
        if self.rest().starts_with(':') {
            self.at += 1;
            length = Some(Word::new(self.parts(Until::QuotedBrace)?));
        }
        Ok(Some(Operation::Substring(offset, length)))
    }

    /// `${x/pattern/replacement}`
    fn replacement(&mut self, quotes: Quotes) -> ParseResult<Operation> {
        self.at += 1;
        let mark = self.rest().chars().next().filter(|c| matches!(c, '/' | '#' | '%'));
        self.at += usize::from(mark.is_some());

        // After `//` the pattern cannot be empty, so a third slash belongs to it.
        let mut pattern = Word::default();
        if mark == Some('/') && self.rest().starts_with('/') {
            self.at += 1;
            pattern.parts.push(Part::Text("/".into()));
        }
        pattern.parts.extend(self.parts(Until::Slash)?);

        let mut replacement = Word::default();
        if self.rest().starts_with('/') {
            self.at += 1;
            // bash reads quotes here even if the expansion is in double quotes.
            replacement = self.operand(if self.is_bash() { Quotes::Outside } else { quotes })?;
        }
        let is_everywhere = mark == Some('/');
        let anchor = mark.filter(|c| *c != '/');
        Ok(Operation::Replace { pattern, replacement, is_everywhere, anchor })
    }

    /// The word after an operator.
    fn operand(&mut self, quotes: Quotes) -> ParseResult<Word> {
        self.parts(if quotes == Quotes::Inside { Until::QuotedBrace } else { Until::Brace })
            .map(Word::new)
    }
}

/// The length of the variable name at the start of `text`; 0 if there is none.
#[must_use]
pub(crate) fn name_length(text: &str) -> usize {
    let length = name_tail_length(text);
    if is_name(&text[..length]) { length } else { 0 }
}

/// How much of `text` could continue a name.
pub(super) fn name_tail_length(text: &str) -> usize {
    text.bytes().take_while(|byte| byte.is_ascii_alphanumeric() || *byte == b'_').count()
}

fn special_parameter(c: char) -> Option<Name> {
    Some(match c {
        '@' => Name::Each,
        '*' => Name::Joined,
        '#' => Name::Count,
        '?' => Name::Status,
        '-' => Name::Flags,
        '$' => Name::Pid,
        '!' => Name::LastBackground,
        '0' => Name::Shell,
        '1'..='9' => Name::Positional(c.to_digit(10)? as usize),
        _ => return None,
    })
}
