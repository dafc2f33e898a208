//! A single label requirement, used by label selectors and node affinity.

use std::fmt;

use podlab_engine::Sort;

use super::{Labels, SelectorError};
use crate::names;

/// How a label is compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Operator {
    /// `=`
    Equals,
    /// `==`, the same as `=` but printed as written.
    DoubleEquals,
    /// `!=`; holds too when the label is absent.
    NotEquals,
    /// `in (…)`
    In,
    /// `notin (…)`; holds too when the label is absent.
    NotIn,
    /// The bare key.
    Exists,
    /// `!key`
    DoesNotExist,
    /// `>`, of integers.
    GreaterThan,
    /// `<`, of integers.
    LessThan,
}

/// One condition on one label.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Requirement {
    key: String,
    operator: Operator,
    values: Vec<String>,
}

impl Requirement {
    /// Validates the key and values, with the messages of `labels.NewRequirement`; several errors
    /// are joined in brackets.
    pub fn new(key: &str, operator: Operator, values: Vec<String>) -> Result<Self, SelectorError> {
        let mut errors: Vec<String> =
            invalid_value_error("key", key, &names::label_key(key)).into_iter().collect();
        errors.extend(value_count_error(operator, &values));
        if matches!(operator, Operator::GreaterThan | Operator::LessThan) {
            let non_integers =
                values.iter().enumerate().filter(|(_, value)| value.parse::<i64>().is_err());
            let message = "for 'Gt', 'Lt' operators, the value must be an integer";
            errors.extend(non_integers.map(|(index, value)| {
                format!("values[{index}]: Invalid value: {value:?}: {message}")
            }));
        }

        for (index, value) in values.iter().enumerate() {
            errors.extend(invalid_value_error(
                &format!("values[{index}][{key}]"),
                value,
                &names::label_value(value),
            ));
        }

        match &errors[..] {
            [] => Ok(Self { key: key.to_owned(), operator, values }),
            [only] => Err(SelectorError(only.clone())),
            _ => Err(SelectorError(format!("[{}]", errors.join(", ")))),
        }
    }

    /// Skips validation: map selectors were validated when they were stored.
    pub(super) fn equals(key: &str, value: &str) -> Self {
        Self { key: key.to_owned(), operator: Operator::Equals, values: vec![value.to_owned()] }
    }

    #[must_use]
    pub fn key(&self) -> &str {
        &self.key
    }

    #[must_use]
    pub const fn operator(&self) -> Operator {
        self.operator
    }

    #[must_use]
    pub fn values(&self) -> &[String] {
        &self.values
    }

    #[must_use]
    pub fn matches(&self, labels: &Labels) -> bool {
        let label = labels.get(&self.key);
        match self.operator {
            Operator::In | Operator::Equals | Operator::DoubleEquals => self.lists(label),
            Operator::NotIn | Operator::NotEquals => !self.lists(label),
            Operator::Exists => label.is_some(),
            Operator::DoesNotExist => label.is_none(),
            Operator::GreaterThan => {
                self.integers(label).is_some_and(|(actual, bound)| actual > bound)
            }
            Operator::LessThan => {
                self.integers(label).is_some_and(|(actual, bound)| actual < bound)
            }
        }
    }

    fn lists(&self, label: Option<&String>) -> bool {
        label.is_some_and(|value| self.values.contains(value))
    }

    fn integers(&self, label: Option<&String>) -> Option<(i64, i64)> {
        Some((label?.parse().ok()?, self.values.first()?.parse().ok()?))
    }
}

fn value_count_error(operator: Operator, values: &[String]) -> Option<String> {
    let (fits, message) = match operator {
        Operator::In | Operator::NotIn => {
            (!values.is_empty(), "for 'in', 'notin' operators, values set can't be empty")
        }
        Operator::Equals | Operator::DoubleEquals | Operator::NotEquals => {
            (values.len() == 1, "exact-match compatibility requires one single value")
        }
        Operator::Exists | Operator::DoesNotExist => {
            (values.is_empty(), "values set must be empty for exists and does not exist")
        }
        Operator::GreaterThan | Operator::LessThan => {
            (values.len() == 1, "for 'Gt', 'Lt' operators, exactly one value is required")
        }
    };

    (!fits).then(|| {
        let printed =
            if values.is_empty() { "null".into() } else { serde_json::json!(values).to_string() };
        format!("values: Invalid value: {printed}: {message}")
    })
}

pub(super) fn invalid_value_error(field: &str, value: &str, errors: &[String]) -> Option<String> {
    (!errors.is_empty())
        .then(|| format!("{field}: Invalid value: {value:?}: {}", errors.join("; ")))
}

impl fmt::Display for Requirement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let key = &self.key;
        let mut values = self.values.clone();
        values.stable_sort();
        let values = values.join(",");

        match self.operator {
            Operator::Equals => write!(f, "{key}={values}"),
            Operator::DoubleEquals => write!(f, "{key}=={values}"),
            Operator::NotEquals => write!(f, "{key}!={values}"),
            Operator::In => write!(f, "{key} in ({values})"),
            Operator::NotIn => write!(f, "{key} notin ({values})"),
            Operator::Exists => write!(f, "{key}"),
            Operator::DoesNotExist => write!(f, "!{key}"),
            Operator::GreaterThan => write!(f, "{key}>{values}"),
            Operator::LessThan => write!(f, "{key}<{values}"),
        }
    }
}
