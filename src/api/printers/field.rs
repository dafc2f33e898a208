//! Reads the optional fields of API objects as Go does, where a missing text or list is an empty
//! one.

use std::fmt::Display;

use podlab_model::selector::{Labels, format_labels};

/// What kubectl prints for an empty list or text.
pub(crate) const NONE: &str = "<none>";
/// What it prints for a field that is not set.
pub(crate) const UNSET: &str = "<unset>";
/// What Go prints for a nil pointer.
pub(crate) const NIL: &str = "<nil>";

/// An optional text or list.
pub(crate) trait OptionalField {
    type Value: ?Sized;

    fn or_empty(&self) -> &Self::Value;

    /// `None` if it is missing or empty.
    fn non_empty(&self) -> Option<&Self::Value>;
}

impl OptionalField for Option<String> {
    type Value = str;

    fn or_empty(&self) -> &str {
        self.as_deref().unwrap_or("")
    }

    fn non_empty(&self) -> Option<&str> {
        self.as_deref().filter(|text| !text.is_empty())
    }
}

impl<T> OptionalField for Option<Vec<T>> {
    type Value = [T];

    fn or_empty(&self) -> &[T] {
        self.as_deref().unwrap_or(&[])
    }

    fn non_empty(&self) -> Option<&[T]> {
        self.as_deref().filter(|list| !list.is_empty())
    }
}

/// A value as text, or `placeholder` if there is none.
pub(crate) fn shown_or(value: Option<impl Display>, placeholder: &str) -> String {
    match value {
        Some(value) => value.to_string(),
        None => placeholder.to_owned(),
    }
}

/// `app=web,tier=front`, or `<none>`.
pub(crate) fn labels_text(labels: Option<&Labels>) -> String {
    format_labels(labels.unwrap_or(&Labels::new()))
}

/// The first `max` items, and how many more there are: `a,b + 3 more...`.
pub(crate) fn join_first(items: &[String], max: usize, separator: &str) -> String {
    if items.len() <= max {
        return items.join(separator);
    }
    format!("{} + {} more...", items[..max].join(separator), items.len() - max)
}
