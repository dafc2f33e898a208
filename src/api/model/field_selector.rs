//! Field selectors, such as `status.phase!=Running,spec.nodeName=node-1`.
//!
//! Models `pkg/fields` of apimachinery. The registry decides which fields each kind supports.

use std::borrow::Cow;
use std::fmt;

use podlab_engine::Sort;

/// A syntax error in a field selector, or an unsupported field.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FieldSelectorError {
    /// A term without `=`, `==` or `!=`.
    #[error("invalid selector: '{selector}'; can't understand '{term}'")]
    Term { selector: String, term: String },
    /// An invalid escape sequence.
    #[error("invalid field selector: invalid escape sequence: {0}")]
    Escape(String),
    /// An unescaped `=` in a value; upstream prints the character's code.
    #[error("invalid field selector: unescaped character in value: {}", u32::from(*.0))]
    Unescaped(char),
    /// Unsupported field, for a kind with selectable fields of its own.
    #[error("field label not supported: {0}")]
    NotSupported(String),
    /// Unsupported field, for a kind that supports only name and namespace.
    #[error(
        "\"{0}\" is not a known field selector: only \"metadata.name\", \"metadata.namespace\""
    )]
    NotKnown(String),
}

/// One condition on one field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldTerm {
    /// Path of the field, as in `spec.nodeName`.
    pub field: String,
    pub value: String,
    /// Whether the field must differ from the value.
    pub is_negated: bool,
}

/// A conjunction of terms; an empty selector matches everything.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FieldSelector {
    terms: Vec<FieldTerm>,
}

impl FieldSelector {
    /// Parses the value of `--field-selector`, with the error messages of `fields.ParseSelector`.
    pub fn parse(selector: &str) -> Result<Self, FieldSelectorError> {
        let mut parts = split_terms(selector);
        // Upstream sorts the terms too, which decides the error that is reported first.
        parts.stable_sort();
        let terms = parts.into_iter().filter(|part| !part.is_empty()).map(|part| {
            let (field, is_negated, value) = split_term(part).ok_or_else(|| {
                FieldSelectorError::Term { selector: selector.to_owned(), term: part.to_owned() }
            })?;
            Ok(FieldTerm { field: field.to_owned(), value: unescape(value)?, is_negated })
        });
        Ok(Self { terms: terms.collect::<Result<_, _>>()? })
    }

    /// Adds the condition that `field` equals `value`.
    pub fn require(&mut self, field: &str, value: &str) {
        self.terms.push(FieldTerm {
            field: field.to_owned(),
            value: value.to_owned(),
            is_negated: false,
        });
    }

    /// The parsed terms, sorted by their source text, then the added ones.
    #[must_use]
    pub fn terms(&self) -> &[FieldTerm] {
        &self.terms
    }

    /// Whether it selects everything.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.terms.is_empty()
    }

    /// Rejects fields that are not in `supported`, which must include the common metadata fields.
    pub fn check(&self, supported: &[&str]) -> Result<(), FieldSelectorError> {
        let only_metadata =
            supported.iter().all(|field| matches!(*field, "metadata.name" | "metadata.namespace"));
        match self.terms.iter().find(|term| !supported.contains(&term.field.as_str())) {
            None => Ok(()),
            Some(term) if only_metadata => Err(FieldSelectorError::NotKnown(term.field.clone())),
            Some(term) => Err(FieldSelectorError::NotSupported(term.field.clone())),
        }
    }

    /// Whether the object whose fields `lookup` returns matches; an absent field counts as the
    /// empty string.
    pub fn matches<'o>(&self, mut lookup: impl FnMut(&str) -> Option<Cow<'o, str>>) -> bool {
        self.terms
            .iter()
            .all(|term| (lookup(&term.field).unwrap_or_default() == term.value) != term.is_negated)
    }

    /// The value that `field` must equal, if any. Enables the fast path for lists by node name.
    #[must_use]
    pub fn required_value(&self, field: &str) -> Option<&str> {
        self.terms
            .iter()
            .find(|term| term.field == field && !term.is_negated)
            .map(|term| term.value.as_str())
    }
}

impl fmt::Display for FieldSelector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, term) in self.terms.iter().enumerate() {
            let comma = if index > 0 { "," } else { "" };
            let operator = if term.is_negated { "!=" } else { "=" };
            write!(f, "{comma}{}{operator}{}", term.field, escape(&term.value))?;
        }
        Ok(())
    }
}

/// Splits at unescaped commas.
fn split_terms(selector: &str) -> Vec<&str> {
    let mut is_escaped = false;
    selector
        .split(|ch| {
            let cut = ch == ',' && !is_escaped;
            is_escaped = ch == '\\' && !is_escaped;
            cut
        })
        .collect()
}

/// The field, whether the term is negated, and the value.
fn split_term(term: &str) -> Option<(&str, bool, &str)> {
    let (field, rest) = term.split_at(operator_at(term)?);
    match rest.strip_prefix("!=") {
        Some(value) => Some((field, true, value)),
        None => Some((field, false, rest.strip_prefix("==").or(rest.strip_prefix('='))?)),
    }
}

/// Where the first `=`, `==` or `!=` begins.
fn operator_at(term: &str) -> Option<usize> {
    let equals = term.find('=')?;
    Some(if term[..equals].ends_with('!') { equals - 1 } else { equals })
}

fn escape(value: &str) -> String {
    value.replace('\\', r"\\").replace(',', r"\,").replace('=', r"\=")
}

fn unescape(value: &str) -> Result<String, FieldSelectorError> {
    let mut chars = value.chars();
    let mut unescaped = String::with_capacity(value.len());
    while let Some(ch) = chars.next() {
        match ch {
            '\\' => match chars.next() {
                Some(escaped @ ('\\' | ',' | '=')) => unescaped.push(escaped),
                Some(other) => return Err(FieldSelectorError::Escape(format!("\\{other}"))),
                None => return Err(FieldSelectorError::Escape("\\".into())),
            },
            ',' | '=' => return Err(FieldSelectorError::Unescaped(ch)),
            _ => unescaped.push(ch),
        }
    }
    Ok(unescaped)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn selects(selector: &str, phase: &'static str) -> bool {
        let selector = FieldSelector::parse(selector).unwrap();
        selector.matches(|field| (field == "status.phase").then_some(Cow::Borrowed(phase)))
    }

    #[test]
    fn all_terms_must_hold() {
        assert!(selects("status.phase!=Running", "Pending"));
        assert!(!selects("status.phase==Running,spec.nodeName=a", "Running"));
        assert!(selects("spec.nodeName=,status.phase=Running", "Running"));
        assert!(selects("", "Running"));
    }

    #[test]
    fn errors_and_printing_are_those_of_apimachinery() {
        let parse_error = |text| FieldSelector::parse(text).unwrap_err().to_string();
        assert_eq!(parse_error("a=b,c"), "invalid selector: 'a=b,c'; can't understand 'c'");
        assert_eq!(
            parse_error("a=b=c"),
            "invalid field selector: unescaped character in value: 61"
        );
        assert_eq!(parse_error(r"a=b\c"), r"invalid field selector: invalid escape sequence: \c");
        let selector = FieldSelector::parse(r"spec.x!=a\,b,metadata.name=n").unwrap();
        assert_eq!(selector.to_string(), r"metadata.name=n,spec.x!=a\,b");
        assert_eq!(selector.required_value("metadata.name"), Some("n"));
        let supported = ["metadata.name", "metadata.namespace", "spec.nodeName"];
        assert_eq!(
            selector.check(&supported).unwrap_err().to_string(),
            "field label not supported: spec.x"
        );
        assert!(
            selector
                .check(&supported[..2])
                .unwrap_err()
                .to_string()
                .starts_with("\"spec.x\" is not a known")
        );
    }
}
