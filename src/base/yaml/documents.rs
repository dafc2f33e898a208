//! Splitting of a multi-document YAML stream.
//!
//! kubectl splits the text at `---` lines before parsing any YAML, and reads the first document of
//! each part.

use super::budget::{Budget, Size};
use super::builder::Builder;
use super::error::ReadError;
use super::span::Place;
use super::{Document, Reader};

const SEPARATOR: &str = "---";

/// A part of the text between separators, and where it begins.
struct Part<'t> {
    text: &'t str,
    start: Place,
}

/// Reads what follows `start`.
pub(super) fn read(
    text: &str,
    start: Place,
    reader: &mut Reader,
) -> Result<Vec<Document>, ReadError> {
    let parts = split_parts(text, start, &mut reader.budget)?;
    let documents = parts.into_iter().map(|part| Builder::read(part.text, part.start, reader));
    documents.filter_map(Result::transpose).collect()
}

fn split_parts<'t>(
    text: &'t str,
    mut start: Place,
    budget: &mut Budget,
) -> Result<Vec<Part<'t>>, ReadError> {
    let mut parts = Vec::new();
    let mut here = start;
    for line in text[start.offset..].split_inclusive('\n') {
        let next = Place { line: here.line + 1, column: 1, offset: here.offset + line.len() };
        if let Some(after) = line.strip_prefix(SEPARATOR).map(str::trim) {
            if !after.is_empty() && !after.starts_with('#') {
                return Err(ReadError::plain(
                    here,
                    format!("invalid Yaml document separator: {after}"),
                ));
            }

            // Each part counts as a value, which bounds a text that holds nothing but separators.
            budget.spend(Size::of_one_value(0), here)?;
            parts.push(Part { text: &text[start.offset..here.offset], start });
            start = next;
        }
        here = next;
    }

    parts.push(Part { text: &text[start.offset..], start });
    Ok(parts)
}
