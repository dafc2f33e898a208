//! The `check` of a timeline: an expression that is evaluated once.

use podlab_cluster::Cluster;
use podlab_model::{Kind, ObjectKey};

use super::breakdown::{Breakdown, PartValue, conditions, last_call};
use super::expression::Expression;
use super::resolver::Resolver;
use crate::lesson::Lesson;

#[derive(Clone, Debug)]
pub struct Checked {
    pub holds: bool,
    /// Whether it asks something of all elements of a list that is empty, as after a typo in a label.
    pub is_vacuous: bool,
    /// A namespace that it names, and that does not exist.
    pub unknown_namespace: Option<String>,
    /// Its parts, each as `SOURCE: VALUE`.
    pub values: Vec<String>,
}

/// Texts go through `hide` before they are shortened.
///
/// # Errors
/// When the expression is no condition, or cannot be evaluated.
pub fn evaluate(
    source: &str,
    lesson: &Lesson,
    cluster: &Cluster,
    hide: &dyn Fn(&str) -> String,
) -> Result<Checked, String> {
    let expression = Expression::compile(source).map_err(|error| error.message)?;
    let observed = &lesson.observed().widened_for(&expression, cluster);
    let resolver = &Resolver { cluster, observed, arrived_at: lesson.arrived_at() };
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
    let unknown_namespace = namespaces_in(source)
        .find(|name| cluster.object(&ObjectKey::new(Kind::Namespace, "", *name)).is_none())
        .map(hide);
    Ok(Checked { holds, is_vacuous, unknown_namespace, values: values.collect() })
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
