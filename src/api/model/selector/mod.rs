//! Label selectors: `app=web,tier in (a,b),!old` and the typed form of `spec.selector`.
//!
//! Models `pkg/labels` of apimachinery, including its error messages.

use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;

use k8s_openapi::apimachinery::pkg::apis::meta::v1::LabelSelector;
use podlab_engine::Sort;

mod parse;
mod requirement;

pub use requirement::{Operator, Requirement};

pub type Labels = BTreeMap<String, String>;

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct SelectorError(pub(super) String);

/// A label selector: a conjunction of requirements.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Selector {
    requirements: Vec<Requirement>,
    selects_nothing: bool,
}

impl Selector {
    #[must_use]
    pub const fn everything() -> Self {
        Self { requirements: Vec::new(), selects_nothing: false }
    }

    /// Selects no object: what an absent typed selector means.
    #[must_use]
    pub const fn nothing() -> Self {
        Self { requirements: Vec::new(), selects_nothing: true }
    }

    /// Parses the argument of `-l`, with the error messages of `labels.Parse`.
    pub fn parse(text: &str) -> Result<Self, SelectorError> {
        parse::selector(text).map(Self::from_requirements)
    }

    /// Selects objects that carry all of `labels`: selectors of Services and
    /// ReplicationControllers.
    #[must_use]
    pub fn from_labels(labels: &Labels) -> Self {
        let requirements = labels.iter().map(|(key, value)| Requirement::equals(key, value));
        Self::from_requirements(requirements.collect())
    }

    /// Converts a `LabelSelector`: an absent one selects nothing, an empty one everything.
    ///
    /// # Errors
    /// For unknown operators, forbidden keys and values.
    pub fn from_typed(typed: Option<&LabelSelector>) -> Result<Self, SelectorError> {
        let Some(typed) = typed else { return Ok(Self::nothing()) };

        let mut requirements = Vec::new();
        for (key, value) in typed.match_labels.iter().flatten() {
            requirements.push(Requirement::new(key, Operator::Equals, vec![value.clone()])?);
        }

        for expression in typed.match_expressions.iter().flatten() {
            let operator = match expression.operator.as_str() {
                "In" => Operator::In,
                "NotIn" => Operator::NotIn,
                "Exists" => Operator::Exists,
                "DoesNotExist" => Operator::DoesNotExist,
                other => {
                    return Err(SelectorError(format!(
                        "{other:?} is not a valid label selector operator"
                    )));
                }
            };
            let values = expression.values.clone().unwrap_or_default();
            requirements.push(Requirement::new(&expression.key, operator, values)?);
        }

        Ok(Self::from_requirements(requirements))
    }

    #[must_use]
    pub fn from_requirements(mut requirements: Vec<Requirement>) -> Self {
        requirements.stable_sort_by(|one, other| one.key().cmp(other.key()));
        Self { requirements, selects_nothing: false }
    }

    #[must_use]
    pub fn matches(&self, labels: &Labels) -> bool {
        !self.selects_nothing
            && self.requirements.iter().all(|requirement| requirement.matches(labels))
    }

    /// Whether it selects everything.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.requirements.is_empty() && !self.selects_nothing
    }

    /// Sorted by key.
    #[must_use]
    pub fn requirements(&self) -> &[Requirement] {
        &self.requirements
    }
}

impl FromStr for Selector {
    type Err = SelectorError;
    fn from_str(text: &str) -> Result<Self, SelectorError> {
        Self::parse(text)
    }
}

/// The text form, which parses back.
impl fmt::Display for Selector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, requirement) in self.requirements.iter().enumerate() {
            write!(f, "{}{requirement}", if index > 0 { "," } else { "" })?;
        }
        Ok(())
    }
}

/// A typed selector in a column or a description: `<none>` when empty, `<error>` when wrong
/// (`metav1.FormatLabelSelector`).
#[must_use]
pub fn format_typed(typed: Option<&LabelSelector>) -> String {
    match Selector::from_typed(typed).map(|selector| selector.to_string()) {
        Ok(text) if text.is_empty() => "<none>".into(),
        Ok(text) => text,
        Err(_) => "<error>".into(),
    }
}

/// Labels in a column or a description: `a=b,c=d`, or `<none>` (`labels.FormatLabels`).
#[must_use]
pub fn format_labels(labels: &Labels) -> String {
    let pairs: Vec<_> = labels.iter().map(|(key, value)| format!("{key}={value}")).collect();
    if pairs.is_empty() { "<none>".into() } else { pairs.join(",") }
}

#[cfg(test)]
mod tests;
