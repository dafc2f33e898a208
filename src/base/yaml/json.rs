//! Parsing of manifests that start with `{` as a stream of JSON values.

use serde_json::{Deserializer, Value};

use crate::json_error;

use super::budget::{Budget, Size};
use super::builder::Builder;
use super::error::ReadError;
use super::span::{Children, Place, Span, Spans};
use super::{Document, Reader};

/// What happens when the text turns out not to be JSON.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fallback {
    None,
    Yaml,
}

pub(super) fn read(
    text: &str,
    fallback: Fallback,
    reader: &mut Reader,
) -> Result<Vec<Document>, ReadError> {
    count_values(text, &mut reader.budget)?;

    let mut stream = Deserializer::from_str(text).into_iter::<Value>();
    let mut documents = Vec::new();
    let mut end = Place::START;
    while let Some(next) = stream.next() {
        let value = match next {
            Ok(value) => value,
            // After two values the text counts as JSON for good.
            Err(error) if fallback == Fallback::Yaml && documents.len() < 2 => {
                // If it is not YAML either, kubectl reports what is wrong with it as JSON.
                let rest = rest_as_yaml(text, end, reader).map_err(|yaml_error| {
                    if yaml_error.is_too_large() { yaml_error } else { syntax_error(text, &error) }
                })?;
                documents.extend(rest);
                break;
            }
            Err(error) => return Err(syntax_error(text, &error)),
        };

        let consumed = &text[end.offset..stream.byte_offset()];
        let source = consumed.trim_start();

        let start = end.after(&consumed[..consumed.len() - source.len()]);
        end = start.after(source);
        documents.push(document(value, source, start, end));
    }
    Ok(documents)
}

/// Reads what follows `end`, from the next line on if the rest of this one is blank.
fn rest_as_yaml(text: &str, end: Place, reader: &mut Reader) -> Result<Vec<Document>, ReadError> {
    let line = text[end.offset..].split_inclusive('\n').next().unwrap_or_default();
    let blank = &line[..line.len() - line.trim_start().len()];
    super::documents::read(text, end.after(blank), reader)
}

/// Spends the budget before anything is built: about one value follows each bracket, comma and
/// colon.
fn count_values(text: &str, budget: &mut Budget) -> Result<(), ReadError> {
    let mut place = Place::START;
    let mut is_in_string = false;
    let mut depth = 0_usize;
    let mut bytes = text.bytes();

    while let Some(byte) = bytes.next() {
        let counts = match byte {
            b'\n' => {
                place.line += 1;
                false
            }
            b'"' => {
                is_in_string.toggle();
                depth == 0
            }
            b'\\' if is_in_string => {
                bytes.next();
                false
            }
            _ if is_in_string => false,
            b'{' | b'[' => {
                depth += 1;
                true
            }
            b'}' | b']' => {
                depth = depth.saturating_sub(1);
                false
            }
            b',' | b':' => true,
            // Nothing has to stand between the scalars of a stream.
            _ => depth == 0 && !byte.is_ascii_whitespace(),
        };
        if counts {
            budget.spend(Size::of_one_value(0), place)?;
        }
    }
    Ok(())
}

/// JSON is valid YAML, so the YAML parser supplies the spans.
fn document(value: Value, source: &str, start: Place, end: Place) -> Document {
    match Builder::read(source, start, &mut Reader::default()) {
        Ok(Some(read)) => Document { value, ..read },
        _ => {
            let spans = Spans::new(Span { start, end }, Children::None);
            Document { value, spans, duplicates: Vec::new() }
        }
    }
}

/// Translates the error to that of Go's decoder.
fn syntax_error(text: &str, error: &serde_json::Error) -> ReadError {
    let (offset, message) = json_error::describe(text, error);
    let place = Place::at(text, offset);
    if error.is_eof() {
        // Go's stream decoder has its own message for truncated input.
        return ReadError::plain(place, "unexpected EOF".into());
    }
    ReadError::plain(place, format!("json: offset {}: {message}", offset + 1))
}
