//! `-o custom-columns=NAME:.metadata.name,NODE:.spec.nodeName`.
//!
//! Source: `kubectl/pkg/cmd/get/customcolumn.go`.

use serde_json::Value;

use super::{JsonPathError, Template};
use crate::patch::go_print;

/// A custom-columns error with kubectl's message, without the `error: ` prefix.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ColumnsError {
    #[error("custom-columns format specified but no custom columns given")]
    Empty,
    /// A column without a colon.
    #[error("unexpected custom-columns spec: {0}, expected <header>:<json-path-expr>")]
    Column(String),
    /// A path with braces in the wrong places.
    #[error(
        "unexpected path string, expected a 'name1.name2' or '.name1.name2' or \
             '{{name1.name2}}' or '{{.name1.name2}}'"
    )]
    Path,
    /// A path that fails to parse or to evaluate.
    #[error(transparent)]
    JsonPath(#[from] JsonPathError),
}

/// The header and JSONPath of each column.
#[derive(Clone, Debug, PartialEq)]
pub struct CustomColumns {
    columns: Vec<(String, Template)>,
}

impl CustomColumns {
    /// Reads `HEADER:path,…`.
    pub fn parse(spec: &str) -> Result<Self, ColumnsError> {
        if spec.is_empty() {
            return Err(ColumnsError::Empty);
        }

        let mut columns = Vec::new();
        for part in spec.split(',') {
            let (header, path) =
                part.split_once(':').ok_or_else(|| ColumnsError::Column(part.to_owned()))?;
            columns.push((header.to_owned(), Template::parse(&relaxed_jsonpath(path)?)?));
        }
        Ok(Self { columns })
    }

    /// The headers, left to right.
    pub fn headers(&self) -> impl Iterator<Item = &str> {
        self.columns.iter().map(|(header, _)| header.as_str())
    }

    /// The cells of `object`: several values are joined by commas, none is `<none>`.
    pub fn cells(&self, object: &Value) -> Result<Vec<String>, ColumnsError> {
        let cells = self.columns.iter().map(|(_, path)| {
            let found = path.find(object)?;
            if found.first().is_none_or(Vec::is_empty) {
                return Ok("<none>".into());
            }
            Ok(found.iter().flatten().map(go_print).collect::<Vec<_>>().join(","))
        });
        cells.collect()
    }
}

/// The columns of `-o custom-columns-file`, in which a comma or a colon has no special meaning.
///
/// # Errors
/// For a path that cannot be parsed.
pub fn from_lists(headers: &[&str], paths: &[&str]) -> Result<CustomColumns, ColumnsError> {
    let mut columns = Vec::new();
    for (header, path) in headers.iter().zip(paths) {
        columns.push(((*header).to_owned(), Template::parse(&relaxed_jsonpath(path)?)?));
    }
    Ok(CustomColumns { columns })
}

/// The template of a path with or without braces and leading dot:
/// `^\{\.?([^{}]+)\}$|^\.?([^{}]+)$`.
fn relaxed_jsonpath(path: &str) -> Result<String, ColumnsError> {
    if path.is_empty() {
        return Ok(String::new());
    }

    let inside = path.strip_circumfix('{', '}').unwrap_or(path);
    let dotless = inside.strip_prefix('.').filter(|rest| !rest.is_empty()).unwrap_or(inside);
    if dotless.is_empty() || dotless.contains(['{', '}']) {
        Err(ColumnsError::Path)
    } else {
        Ok(format!("{{.{dotless}}}"))
    }
}
