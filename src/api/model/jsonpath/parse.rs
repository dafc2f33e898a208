//! The JSONPath template parser.

use serde_json::{Number, Value};

use super::{Part, Slice, Step};

type ErrorMessage = String;

/// Splits a template into plain text and the actions between braces.
pub(super) fn template(text: &str) -> Result<Vec<Part>, ErrorMessage> {
    let mut parts = Vec::new();
    let mut rest = text;
    while let Some(open) = rest.find('{') {
        if open > 0 {
            parts.push(Part::Text(rest[..open].to_owned()));
        }
        let mut action = ActionParser { rest: &rest[open + 1..], steps: Vec::new() };
        action.parse_steps()?;
        parts.push(Part::Action(action.steps));
        rest = action.rest;
    }

    if !rest.is_empty() {
        parts.push(Part::Text(rest.to_owned()));
    }
    Ok(parts)
}

/// Parses an expression given without its braces.
fn parse_action(text: &str) -> Result<Vec<Step>, ErrorMessage> {
    let closed = format!("{text}}}");
    let mut action = ActionParser { rest: &closed, steps: Vec::new() };
    action.parse_steps()?;
    Ok(action.steps)
}

/// `rest` is the remaining input.
struct ActionParser<'t> {
    rest: &'t str,
    steps: Vec<Step>,
}

impl<'t> ActionParser<'t> {
    /// Reads up to and including the closing brace.
    fn parse_steps(&mut self) -> Result<(), ErrorMessage> {
        loop {
            if let Some(after) = self.rest.strip_prefix('}') {
                self.rest = after;
                return Ok(());
            }
            if let Some(after) = self.rest.strip_prefix("[?(") {
                self.rest = after;
                self.filter()?;
                continue;
            }
            if let Some(after) = self.rest.strip_prefix("..") {
                self.rest = after;
                self.recursive()?;
                continue;
            }
            self.step()?;
        }
    }

    fn step(&mut self) -> Result<(), ErrorMessage> {
        let Some(ch) = self.rest.chars().next().filter(|ch| !matches!(ch, '\r' | '\n')) else {
            return Err("unclosed action".into());
        };

        let after = &self.rest[ch.len_utf8()..];
        match ch {
            // An action starts at the current value anyway, so `@` and `$` add no step.
            ' ' | '@' | '$' => self.rest = after,
            '[' => {
                self.rest = after;
                self.brackets()?;
            }
            '"' | '\'' => self.quoted(ch)?,
            '.' => {
                self.rest = after;
                self.field();
            }
            '+' | '-' => self.number()?,
            _ if ch.is_numeric() => self.number()?,
            _ if ch.is_alphabetic() || ch == '_' => self.identifier(),
            _ => {
                return Err(format!(
                    "unrecognized character in action: U+{:04X} '{ch}'",
                    u32::from(ch)
                ));
            }
        }
        Ok(())
    }

    /// Consumes `length` bytes.
    fn take(&mut self, length: usize) -> &'t str {
        let (taken, rest) = self.rest.split_at(length);
        self.rest = rest;
        taken
    }

    fn identifier(&mut self) {
        let identifier = self.take(self.rest.find(is_terminator).unwrap_or(self.rest.len()));
        self.steps.push(match identifier {
            "true" | "false" => Step::Literal((identifier == "true").into()),
            _ => Step::Identifier(identifier.to_owned()),
        });
    }

    /// Continues after `..`, which a field name may follow without a dot of its own.
    fn recursive(&mut self) -> Result<(), ErrorMessage> {
        if self.steps.last() == Some(&Step::Recursive) {
            return Err("invalid multiple recursive descent".into());
        }
        self.steps.push(Step::Recursive);
        if self.rest.starts_with(|ch: char| ch.is_alphanumeric() || ch == '_') {
            self.field();
        }
        Ok(())
    }

    /// Parses a field name up to the first unescaped terminator.
    fn field(&mut self) {
        let mut escaped = false;
        let end = self.rest.find(|ch| {
            let stops = !escaped && is_terminator(ch);
            escaped = !escaped && ch == '\\';
            stops
        });
        let name = self.take(end.unwrap_or(self.rest.len()));
        self.steps.push(if name == "*" {
            Step::Wildcard
        } else {
            // The backslashes only kept a dot from ending the name, as in
            // `kubernetes\.io/hostname`.
            Step::Field(name.replace('\\', ""))
        });
    }

    fn number(&mut self) -> Result<(), ErrorMessage> {
        let sign = usize::from(self.rest.starts_with(['+', '-']));
        let digits = self.rest[sign..].find(|ch: char| ch != '.' && !ch.is_numeric());
        let text = self.take(digits.map_or(self.rest.len(), |digits| sign + digits));

        let number = parse_number(text).ok_or_else(|| format!("cannot parse number {text}"))?;
        self.steps.push(Step::Literal(number));
        Ok(())
    }

    fn quoted(&mut self, quote: char) -> Result<(), ErrorMessage> {
        let mut previous = quote;
        let end =
            self.rest.char_indices().skip(1).take_while(|(_, ch)| *ch != '\n').find(|&(_, ch)| {
                let ends = ch == quote && previous != '\\';
                previous = ch;
                ends
            });
        let Some((end, _)) = end else { return Err("unterminated quoted string".into()) };

        let source = self.take(end + 1);
        let text = unquote(&source[1..end])
            .ok_or_else(|| format!("unquote string {source} error invalid syntax"))?;
        self.steps.push(Step::Text(text));
        Ok(())
    }

    /// Continues after `[`: a union, a quoted name, or an index or slice.
    fn brackets(&mut self) -> Result<(), ErrorMessage> {
        let end = self.rest.find([']', '\n']).filter(|&end| self.rest[end..].starts_with(']'));
        let text = self.take(end.ok_or("unterminated array")?);
        self.rest = &self.rest[1..];

        let parts: Vec<&str> = text.split(',').collect();
        if parts.len() > 1 {
            let union =
                parts.iter().map(|part| parse_action(&format!("[{}]", part.trim_matches(' '))));
            self.steps.push(Step::Union(union.collect::<Result<_, _>>()?));
        } else if let Some(name) = text.strip_circumfix('\'', '\'') {
            // As in client-go, `['a.b']` is read like `.a.b`, so a dot needs a backslash even here.
            self.steps.extend(parse_action(&format!(".{name}"))?);
        } else {
            self.steps.push(Step::Slice(slice(if text == "*" { ":" } else { text })?));
        }
        Ok(())
    }

    /// Continues after `[?(`, up to and including `)]`.
    fn filter(&mut self) -> Result<(), ErrorMessage> {
        let end = filter_end(self.rest).ok_or("unterminated filter")?;
        let text = self.take(end);
        self.rest = self.rest[1..].strip_prefix(']').ok_or("unclosed array expect ]")?;

        let operator = text.find(is_operator).filter(|&at| at > 0);
        let split = operator.and_then(|at| {
            let length = text[at..].find(|ch| !is_operator(ch))?;
            Some((&text[..at], &text[at..at + length], &text[at + length..]))
        });

        self.steps.push(match split {
            Some((left, operator, right)) => {
                Step::Filter(parse_action(left)?, operator.to_owned(), parse_action(right)?)
            }
            // Without an operator, the filter asks whether the path exists.
            None => Step::Exists(parse_action(text)?),
        });
        Ok(())
    }
}

/// An integer if possible, because comparisons tell integers from floats.
fn parse_number(text: &str) -> Option<Value> {
    let plain = text.trim_prefix('+');
    match plain.parse::<i64>() {
        Ok(integer) => Some(integer.into()),
        Err(_) => Number::from_f64(plain.parse().ok()?).map(Value::Number),
    }
}

fn is_operator(ch: char) -> bool {
    matches!(ch, '!' | '<' | '>' | '=')
}

/// The offset of a filter's closing parenthesis, ignoring any inside the first quoted string.
fn filter_end(text: &str) -> Option<usize> {
    let mut opened = None;
    let mut closed = false;
    let mut previous = ' ';
    for (at, ch) in text.char_indices() {
        match (ch, opened) {
            ('\n', _) => return None,
            ('"' | '\'', None) => opened = Some(ch),
            ('"' | '\'', Some(quote)) => closed = closed || ch == quote && previous != '\\',
            (')', opened) if opened.is_some() == closed => return Some(at),
            _ => {}
        }
        previous = ch;
    }
    None
}

/// Parses `from:to:step`; each part is optional.
fn slice(text: &str) -> Result<Slice, ErrorMessage> {
    let parts: Vec<&str> = text.split(':').collect();
    if parts.len() > 3 || !parts.iter().all(|part| has_only_digits(part)) {
        return Err(format!("invalid array index {text}"));
    }

    let from = bound(&parts, 0)?;
    let is_index = parts.len() == 1;
    // The sum wraps as in Go; evaluation then finds `from` out of bounds.
    let to = if is_index { Some(from.unwrap_or(0).wrapping_add(1)) } else { bound(&parts, 1)? };
    Ok(Slice { from, to, is_index, step: bound(&parts, 2)? })
}

/// A leading minus is allowed.
fn has_only_digits(part: &str) -> bool {
    part.trim_prefix('-').bytes().all(|byte| byte.is_ascii_digit())
}

/// One part of a slice; `None` if it is omitted.
fn bound(parts: &[&str], index: usize) -> Result<Option<i64>, ErrorMessage> {
    match parts.get(index) {
        None | Some(&"") => Ok(None),
        Some(part) => {
            part.parse().map(Some).map_err(|_| format!("array index {part} is not a number"))
        }
    }
}

fn is_terminator(ch: char) -> bool {
    matches!(ch, ' ' | '\t' | '\r' | '\n' | '.' | ',' | '[' | ']' | '$' | '@' | '{' | '}')
}

/// The escapes of Go's `strconv.UnquoteChar`.
fn unquote(text: &str) -> Option<String> {
    let mut plain = String::with_capacity(text.len());
    let mut chars = text.chars();
    while let Some(ch) = chars.next() {
        if ch != '\\' {
            plain.push(ch);
            continue;
        }

        let ch = chars.next()?;
        let (digits, radix) = match ch {
            'x' => (2, 16),
            'u' => (4, 16),
            'U' => (8, 16),
            _ => {
                plain.push(simple_escape(ch)?);
                continue;
            }
        };
        let code: String = chars.by_ref().take(digits).collect();
        plain.push(char::from_u32(u32::from_str_radix(&code, radix).ok()?)?);
    }
    Some(plain)
}

const fn simple_escape(ch: char) -> Option<char> {
    Some(match ch {
        'a' => '\u{7}',
        'b' => '\u{8}',
        'f' => '\u{c}',
        'n' => '\n',
        'r' => '\r',
        't' => '\t',
        'v' => '\u{b}',
        '\\' | '\'' | '"' => ch,
        _ => return None,
    })
}
