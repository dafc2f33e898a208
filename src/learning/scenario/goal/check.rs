//! Evaluates a check once, and reports what the cluster has where it fails.

use podlab_cluster::Cluster;

use super::breakdown::{Breakdown, PartValue, conditions};
use super::doubt::{self, Doubt};
use super::expression::Expression;
use super::field::Reading;
use super::resolver::Resolver;
use crate::format::{Check, Condition};
use crate::{Lesson, Unmet};

#[derive(Clone, Debug)]
pub struct Checked {
    pub holds: bool,
    /// Why it proves nothing if it holds, or else its typos.
    pub doubts: Vec<Doubt>,
    /// Its parts, each as `SOURCE: VALUE`.
    pub values: Vec<String>,
    /// The conditions of a plain check that do not hold.
    pub violations: Vec<Violation>,
}

impl Checked {
    /// Whether it holds, and could have failed.
    #[must_use]
    pub fn has_passed(&self) -> bool {
        self.holds && self.doubts.is_empty()
    }
}

/// A condition that does not hold, with what was found instead.
#[derive(Clone, Debug)]
pub struct Violation {
    pub object: String,
    /// `None` if the condition is about the object's STATUS or its existence.
    pub field: Option<String>,
    pub expected: String,
    pub found: Reading,
}

/// Texts go through `hide` before they are shortened.
///
/// # Errors
/// When the expression is no condition, or cannot be evaluated.
pub fn evaluate(
    check: &Check,
    lesson: &Lesson,
    cluster: &Cluster,
    hide: &dyn Fn(&str) -> String,
) -> Result<Checked, String> {
    let expression = Expression::compile(&check.expression()).map_err(|error| error.message)?;
    let observed = &lesson.observed().widened_for(&expression, cluster);
    let resolver = &Resolver { cluster, observed, arrived_at: lesson.arrived_at() };

    let mut checked = match check {
        Check::Expression(source) => evaluate_expression(source, &expression, resolver, hide)?,
        Check::Conditions(conditions) => evaluate_conditions(conditions, resolver, hide),
    };
    checked.doubts = doubt::about(&expression, checked.holds, resolver, lesson.scenario());
    Ok(checked)
}

/// The first condition that keeps a step's goal from being reached, if its author has left the
/// wording to podlab.
#[must_use]
pub fn first_violation(lesson: &Lesson, step: usize, cluster: &Cluster) -> Option<Violation> {
    let Unmet::Part(index) = lesson.unmet(step)? else { return None };
    let part = lesson.scenario().goal_parts(step).get(index)?;

    let resolver =
        Resolver { cluster, observed: lesson.observed(), arrived_at: lesson.arrived_at() };
    // The goal has just found that a part with one condition does not hold.
    let is_known = part.unworded.len() == 1;
    let condition =
        part.unworded.iter().find(|condition| is_known || !holds(condition, &resolver))?;
    Some(violation(condition, &resolver))
}

fn evaluate_conditions(
    conditions: &[Condition],
    resolver: &Resolver<'_>,
    hide: &dyn Fn(&str) -> String,
) -> Checked {
    let mut violations = Vec::new();
    for condition in conditions.iter().filter(|condition| !holds(condition, resolver)) {
        let mut violation = violation(condition, resolver);
        violation.expected = hide(&violation.expected);
        if let Reading::Text(text) = &mut violation.found {
            *text = hide(text);
        }
        violations.push(violation);
    }

    let values = violations.iter().map(|Violation { object, field, found, .. }| {
        let value = match found {
            Reading::Number(number) => PartValue::Number(*number),
            Reading::Text(text) => PartValue::Text(text.clone()),
            Reading::Unset | Reading::NoObject | Reading::Ambiguous => PartValue::Missing,
        };
        format!("`{object} {}`: {value}", field.as_deref().unwrap_or("status"))
    });
    Checked {
        holds: violations.is_empty(),
        doubts: Vec::new(),
        values: values.collect(),
        violations,
    }
}

fn holds(condition: &Condition, resolver: &Resolver<'_>) -> bool {
    Expression::compile(&condition.expression)
        .is_ok_and(|expression| expression.value(resolver) == PartValue::Flag(true))
}

fn violation(condition: &Condition, resolver: &Resolver<'_>) -> Violation {
    Violation {
        object: condition.object.clone(),
        field: condition.label.clone(),
        expected: condition.expected.clone(),
        found: condition.read(resolver.observed),
    }
}

fn evaluate_expression(
    source: &str,
    expression: &Expression,
    resolver: &Resolver<'_>,
    hide: &dyn Fn(&str) -> String,
) -> Result<Checked, String> {
    let holds = match expression.value(resolver) {
        PartValue::Flag(flag) => flag,
        PartValue::Missing => false,
        PartValue::Broken(error) => return Err(error),
        _ => {
            return Err(
                "a check has to be true or false; compare its value, as in `… == 3`".to_owned()
            );
        }
    };

    let conditions = conditions(source);
    let breakdown = Breakdown::of_expressions(&conditions);
    let parts = breakdown.parts(resolver).into_iter();
    let telling =
        parts.filter(|it| it.depth > 0 || conditions.len() > 1 || it.value == PartValue::Missing);
    let values = telling.map(|mut part| {
        if let PartValue::Text(text) = &mut part.value {
            *text = hide(text);
        }
        format!("`{}`: {}", hide(part.source), part.value)
    });
    Ok(Checked { holds, doubts: Vec::new(), values: values.collect(), violations: Vec::new() })
}
