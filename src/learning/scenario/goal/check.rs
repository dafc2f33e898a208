//! Evaluates a check once, and reports what the cluster has where it fails.

use podlab_cluster::Cluster;
use podlab_model::{Kind, ObjectKey};

use super::breakdown::{Breakdown, PartValue, conditions, last_call};
use super::doubt::{self, Doubt};
use super::expression::Expression;
use super::field::Reading;
use super::resolver::Resolver;
use crate::format::{Check, Condition};
use crate::{Lesson, Unmet};

#[derive(Clone, Debug)]
pub struct Checked {
    pub holds: bool,
    /// Whether it asks something of all elements of a list that is empty, as after a typo in a label.
    pub is_vacuous: bool,
    /// A namespace that it names, and that does not exist.
    pub unknown_namespace: Option<String>,
    /// Why it may prove nothing, if it holds.
    pub doubts: Vec<Doubt>,
    /// Its parts, each as `SOURCE: VALUE`.
    pub values: Vec<String>,
    /// The conditions of a plain check that do not hold.
    pub violations: Vec<Violation>,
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
    if checked.holds && !checked.is_vacuous {
        checked.doubts = doubt::about(&expression, resolver, lesson.scenario());
    }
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
    let mut namespaces =
        conditions.iter().filter_map(|condition| condition.target.namespace.clone());
    Checked {
        holds: violations.is_empty(),
        is_vacuous: false,
        unknown_namespace: namespaces.find(|name| !has_namespace(resolver.cluster, name)),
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

fn has_namespace(cluster: &Cluster, name: &str) -> bool {
    cluster.object(&ObjectKey::new(Kind::Namespace, "", name)).is_some()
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
    let is_vacuous = conditions.iter().any(|condition| {
        let Some((list, "all", _)) = last_call(condition) else { return false };
        Expression::compile(&format!("{list}.size()"))
            .is_ok_and(|it| it.value(resolver) == PartValue::Number(0))
    });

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
    let unknown_namespace =
        namespaces_in(source).find(|name| !has_namespace(resolver.cluster, name)).map(hide);
    Ok(Checked {
        holds,
        is_vacuous,
        unknown_namespace,
        doubts: Vec::new(),
        values: values.collect(),
        violations: Vec::new(),
    })
}

/// The namespaces that the expression passes as literals to functions that read objects.
fn namespaces_in(source: &str) -> impl Iterator<Item = &str> {
    source.match_indices('(').filter_map(|(place, _)| {
        let function = source[..place].rsplit(|letter: char| !letter.is_alphanumeric()).next()?;
        let mut literals =
            source[place + 1..].split(')').next()?.split(',').map(|argument| {
                argument.trim().strip_prefix(['\'', '"'])?.strip_suffix(['\'', '"'])
            });

        let kind = match function {
            "get" | "list" | "exists" => Kind::from_word(literals.next()??)?,
            "exits" => Kind::Pod,
            plural => Kind::from_word(plural)?,
        };
        literals.next()?.filter(|name| kind.is_namespaced() && !name.is_empty())
    })
}
