//! Splits a template into text and the tokens of its actions.

use std::ops::Range;

use serde_json::Value;

use super::Error;

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Token<'s> {
    Text(&'s str),
    /// A keyword, a function, `.a.b` or `$x.a`.
    Word(&'s str),
    Literal(Value),
    Sign(&'static str),
}

pub(super) type Tokens<'s> = Vec<(Token<'s>, Range<usize>)>;

/// An action has no opening token, and ends with the sign `}}`.
pub(super) fn tokens(source: &str) -> Result<Tokens<'_>, Error> {
    let mut tokens = Vec::new();
    let mut rest = source;
    let offset = |rest: &str| source.len() - rest.len();
    while let Some((text, action)) = rest.split_once("{{") {
        // `{{- ` trims the space before it; `{{-3}}` is a number.
        let trimmed =
            action.strip_prefix('-').filter(|after| after.starts_with(char::is_whitespace));
        let start = offset(action)..offset(action);
        tokens.push((
            Token::Text(if trimmed.is_some() { text.trim_end() } else { text }),
            start.clone(),
        ));
        rest = trimmed.unwrap_or(action).trim_start();

        if rest.starts_with("/*") {
            let after =
                rest.split_once("*/").and_then(|(_, after)| after_action(after.trim_start()));
            rest = after.ok_or_else(|| Error::new(&start, "unclosed comment"))?;
            continue;
        }

        rest = loop {
            if let Some(after) = after_action(rest) {
                break after;
            }
            let (token, length) = token(rest).map_err(|message| Error::new(&start, message))?;
            tokens.push((token, offset(rest)..offset(rest) + length));
            rest = rest[length..].trim_start();
        };
        tokens.push((Token::Sign("}}"), start));
    }

    tokens.push((Token::Text(rest), source.len()..source.len()));
    Ok(tokens)
}

fn after_action(rest: &str) -> Option<&str> {
    rest.strip_prefix("}}").or_else(|| rest.strip_prefix("-}}").map(str::trim_start))
}

/// The first token and its length.
fn token(rest: &str) -> Result<(Token<'_>, usize), String> {
    if let Some(sign) =
        [":=", "=", "|", "(", ")", ","].into_iter().find(|sign| rest.starts_with(sign))
    {
        return Ok((Token::Sign(sign), sign.len()));
    }

    let first = rest.chars().next().ok_or("unclosed action")?;
    if first == '`' {
        let (text, _) = rest[1..].split_once('`').ok_or("unterminated raw quoted string")?;
        return Ok((Token::Literal(text.into()), text.len() + 2));
    }
    if first == '"' {
        let mut strings = serde_json::Deserializer::from_str(rest).into_iter::<Value>();
        let text = strings.next().and_then(Result::ok).ok_or("unterminated quoted string")?;
        return Ok((Token::Literal(text), strings.byte_offset()));
    }

    let length = rest
        .find(|letter: char| letter.is_whitespace() || "|(),:=}".contains(letter))
        .unwrap_or(rest.len());
    let word = &rest[..length];
    if let Ok(literal @ (Value::Bool(_) | Value::Number(_))) = serde_json::from_str(word) {
        return Ok((Token::Literal(literal), length));
    }

    match word
        .trim_start_matches('$')
        .chars()
        .find(|letter| !letter.is_alphanumeric() && !"._".contains(*letter))
    {
        None if !word.is_empty() => Ok((Token::Word(word), length)),
        bad => Err(format!(
            "bad character U+{:04X} '{}'",
            u32::from(bad.unwrap_or(first)),
            bad.unwrap_or(first)
        )),
    }
}
