//! Parsing of manifests that start with `{` as a stream of JSON values.

use serde_json::{Deserializer, Value};

use crate::json_error;

use super::Document;
use super::builder::Builder;
use super::error::ReadError;
use super::span::{Children, Place, Span, Spans};

pub(super) fn read(text: &str) -> Result<Vec<Document>, ReadError> {
    let mut stream = Deserializer::from_str(text).into_iter::<Value>();
    let mut documents = Vec::new();
    let mut from = 0;
    while let Some(next) = stream.next() {
        let value = next.map_err(|error| syntax_error(text, &error))?;
        let from_here = from + text[from..].len() - text[from..].trim_start().len();
        from = stream.byte_offset();
        documents.push(document(value, &text[from_here..from], Place::at(text, from_here), Place::at(text, from)));
    }
    Ok(documents)
}

/// JSON is valid YAML, so the YAML parser supplies the spans.
fn document(value: Value, source: &str, start: Place, end: Place) -> Document {
    // Columns are wrong if the value starts mid-line, so it then gets one span for the whole.
    let whole = || Spans::new(Span { start, end }, Children::None);
    match Builder::read(source, start) {
        Ok(Some(read)) if start.column == 1 => Document { value, ..read },
        Ok(Some(read)) => Document { value, spans: whole(), duplicates: read.duplicates },
        _ => Document { value, spans: whole(), duplicates: Vec::new() },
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
