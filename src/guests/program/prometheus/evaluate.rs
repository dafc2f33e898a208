//! Evaluates PromQL instant queries.
//!
//! Models `promql/engine.go`.

use podlab_engine::{SimDuration, SimTime, Sort, SortedMap, SortedSet};

use super::function;
use super::query::{Aggregate, Binary, Group, Matcher, Operator, Query};
use super::series::{Labels, NAME, Store, labels};

/// A query result.
#[derive(Clone, Debug, PartialEq)]
pub enum Value {
    Scalar(f64),
    /// An instant vector.
    Vector(Vec<(Labels, f64)>),
}

impl Value {
    /// A scalar becomes one series without labels.
    #[must_use]
    pub(crate) fn into_vector(self) -> Vec<(Labels, f64)> {
        match self {
            Self::Scalar(value) => vec![(Labels::new(), value)],
            Self::Vector(all) => all,
        }
    }
}

/// Evaluates the query at `now`. Fails on type, argument and vector matching errors.
pub fn evaluate(query: &Query, store: &Store, now: SimTime) -> Result<Value, String> {
    match query {
        Query::Number(number) => Ok(Value::Scalar(*number)),
        Query::Select(matchers) => Ok(Value::Vector(store.instant_vector(matchers, now))),
        Query::Range(..) => {
            Err("invalid expression type \"range vector\" for range query, must be Scalar or instant Vector".into())
        }
        Query::Call(name, arguments) => eval_call(name, arguments, store, now),
        Query::Aggregate(aggregate) => eval_aggregate(aggregate, store, now),
        Query::Binary(binary) => eval_binary(binary, store, now),
    }
}

fn eval_vector(query: &Query, store: &Store, now: SimTime) -> Result<Vec<(Labels, f64)>, String> {
    evaluate(query, store, now).map(Value::into_vector)
}

fn eval_scalar(query: &Query, store: &Store, now: SimTime) -> Result<f64, String> {
    match evaluate(query, store, now)? {
        Value::Scalar(value) => Ok(value),
        Value::Vector(_) => Err("expected type scalar, got instant vector".into()),
    }
}

fn drop_name(mut labels: Labels) -> Labels {
    labels.remove(NAME);
    labels
}

fn eval_call(
    name: &str,
    arguments: &[Query],
    store: &Store,
    now: SimTime,
) -> Result<Value, String> {
    let wanted = match name {
        "time" => 0,
        "histogram_quantile" => 2,
        _ => 1,
    };
    if arguments.len() != wanted {
        return Err(format!(
            "expected {wanted} argument(s) in call to \"{name}\", got {}",
            arguments.len()
        ));
    }

    if function::takes_range(name) {
        let Query::Range(matchers, range) = &arguments[0] else {
            return Err(format!(
                "expected type range vector in call to function \"{name}\", got instant vector"
            ));
        };
        return Ok(Value::Vector(over_time(name, matchers, *range, store, now)));
    }

    Ok(match name {
        "time" => Value::Scalar(podlab_model::time::timestamp(now).as_millisecond() as f64 / 1e3),
        "vector" => Value::Vector(vec![(Labels::new(), eval_scalar(&arguments[0], store, now)?)]),
        "scalar" => {
            // `scalar` is NaN unless there is exactly one series.
            let all = eval_vector(&arguments[0], store, now)?;
            Value::Scalar(if all.len() == 1 { all[0].1 } else { f64::NAN })
        }
        "absent" => {
            let is_present = !eval_vector(&arguments[0], store, now)?.is_empty();
            Value::Vector(if is_present {
                Vec::new()
            } else {
                vec![(absent_labels(&arguments[0]), 1.0)]
            })
        }
        "round" => {
            let all = eval_vector(&arguments[0], store, now)?;
            Value::Vector(
                all.into_iter().map(|(labels, value)| (drop_name(labels), value.round())).collect(),
            )
        }
        // Of the functions that the parser knows, only `histogram_quantile` is left.
        _ => Value::Vector(quantiles(
            eval_scalar(&arguments[0], store, now)?,
            eval_vector(&arguments[1], store, now)?,
        )),
    })
}

/// Applies a function such as `rate` to the samples of each series within `range`.
fn over_time(
    name: &str,
    matchers: &[Matcher],
    range: SimDuration,
    store: &Store,
    now: SimTime,
) -> Vec<(Labels, f64)> {
    let from = SimTime::from_micros(now.as_micros().saturating_sub(range.as_micros()));
    let all = store.range_vector(matchers, from, now).into_iter();
    all.filter_map(|(labels, values)| {
        Some((drop_name(labels), function::over_time(name, &values, range, now)?))
    })
    .collect()
}

/// The result of `absent` has the labels of the equality matchers. Source:
/// `createLabelsForAbsentFunction`.
fn absent_labels(query: &Query) -> Labels {
    let Query::Select(matchers) = query else { return Labels::new() };
    let exact = matchers.iter().filter(|matcher| {
        matcher.pattern.is_none() && !matcher.is_negated && &*matcher.name != NAME
    });
    labels(exact.map(|matcher| (&*matcher.name, &*matcher.value)))
}

/// `histogram_quantile`: the series that differ only in `le` are the buckets of one histogram.
fn quantiles(share: f64, buckets: Vec<(Labels, f64)>) -> Vec<(Labels, f64)> {
    let mut groups: SortedMap<Labels, Vec<(f64, f64)>> = SortedMap::new();
    for (labels, value) in buckets {
        let mut labels = drop_name(labels);
        // A series without `le` is no bucket, and is ignored.
        let Some(bound) = labels.remove("le") else { continue };
        let bound =
            if &*bound == "+Inf" { f64::INFINITY } else { bound.parse().unwrap_or(f64::NAN) };
        groups.entry(labels).or_default().push((bound, value));
    }

    groups
        .into_iter()
        .filter_map(|(labels, buckets)| Some((labels, function::quantile(share, buckets)?)))
        .collect()
}

/// The labels by which `by`, `without`, `on` and `ignoring` put series together.
fn group_key(labels: &Labels, group: &Group) -> Labels {
    let mut key = labels.clone();
    key.retain(|name, _| match group {
        Group::All => false,
        Group::By(names) => names.contains(name),
        Group::Without(names) => !names.contains(name) && &**name != NAME,
    });
    key
}

fn eval_aggregate(aggregate: &Aggregate, store: &Store, now: SimTime) -> Result<Value, String> {
    let all = eval_vector(&aggregate.expr, store, now)?;
    let mut groups: SortedMap<Labels, Vec<(Labels, f64)>> = SortedMap::new();
    for (labels, value) in all {
        groups.entry(group_key(&labels, &aggregate.group)).or_default().push((labels, value));
    }

    // Only `topk` has a parameter. It keeps the series with all their labels.
    if let Some(first) = &aggregate.param {
        let count = eval_scalar(first, store, now)?.max(0.0) as usize;
        let largest = groups.into_values().flat_map(|mut members| {
            members.stable_sort_by(|one, two| two.1.total_cmp(&one.1));
            members.truncate(count);
            members
        });
        return Ok(Value::Vector(largest.collect()));
    }

    let reduced =
        groups.into_iter().map(|(labels, members)| (labels, reduce(&aggregate.operator, &members)));
    Ok(Value::Vector(reduced.collect()))
}

/// The members are in the order of their labels, so a sum always rounds in the same way.
fn reduce(operator: &str, members: &[(Labels, f64)]) -> f64 {
    let values = members.iter().map(|(_, value)| *value);
    match operator {
        "sum" => values.sum(),
        "avg" => values.sum::<f64>() / members.len() as f64,
        "min" => values.fold(f64::INFINITY, f64::min),
        "max" => values.fold(f64::NEG_INFINITY, f64::max),
        _ => members.len() as f64,
    }
}

/// `None` if a comparison filters the sample out.
fn apply_operator(binary: &Binary, left: f64, right: f64) -> Option<f64> {
    let holds = match binary.operator {
        Operator::Equal => left == right,
        Operator::NotEqual => left != right,
        Operator::Greater => left > right,
        Operator::Less => left < right,
        Operator::GreaterOrEqual => left >= right,
        Operator::LessOrEqual => left <= right,
        Operator::Add => return Some(left + right),
        Operator::Subtract => return Some(left - right),
        Operator::Multiply => return Some(left * right),
        Operator::Divide => return Some(left / right),
        Operator::Modulo => return Some(left % right),
        Operator::Or | Operator::And | Operator::Unless => return None,
    };
    if binary.is_bool { Some(f64::from(u8::from(holds))) } else { holds.then_some(left) }
}

/// Whether the operator only selects samples: a comparison without `bool`.
fn is_filter(binary: &Binary) -> bool {
    binary.operator.is_comparison() && !binary.is_bool
}

/// Only a filter keeps the metric name; any other result is a new quantity.
fn result_labels(binary: &Binary, labels: Labels) -> Labels {
    if is_filter(binary) { labels } else { drop_name(labels) }
}

fn eval_binary(binary: &Binary, store: &Store, now: SimTime) -> Result<Value, String> {
    let left = evaluate(&binary.left, store, now)?;
    let right = evaluate(&binary.right, store, now)?;

    match (left, right) {
        (Value::Scalar(left), Value::Scalar(right)) => {
            if is_filter(binary) {
                return Err("comparisons between scalars must use BOOL modifier".into());
            }
            Ok(Value::Scalar(apply_operator(binary, left, right).unwrap_or(f64::NAN)))
        }
        (Value::Vector(all), Value::Scalar(right)) => {
            let kept = all.into_iter().filter_map(|(labels, left)| {
                Some((result_labels(binary, labels), apply_operator(binary, left, right)?))
            });
            Ok(Value::Vector(kept.collect()))
        }
        (Value::Scalar(left), Value::Vector(all)) => {
            let kept = all.into_iter().filter_map(|(labels, right)| {
                let value = apply_operator(binary, left, right)?;
                // A comparison keeps the vector's value, whichever side it is on.
                Some((result_labels(binary, labels), if is_filter(binary) { right } else { value }))
            });
            Ok(Value::Vector(kept.collect()))
        }
        (Value::Vector(left), Value::Vector(right)) => match_vectors(binary, left, right),
    }
}

/// Vector matching: pairs series with equal labels.
fn match_vectors(
    binary: &Binary,
    left: Vec<(Labels, f64)>,
    right: Vec<(Labels, f64)>,
) -> Result<Value, String> {
    // Without `on` or `ignoring`, all labels but the metric name have to be equal.
    let group = binary.matching.clone().unwrap_or_else(|| Group::Without(Vec::new()));
    if matches!(binary.operator, Operator::Or | Operator::And | Operator::Unless) {
        return Ok(Value::Vector(combine_sets(binary.operator, &group, left, right)));
    }

    // Matching is one to one, so a key may occur only once on each side.
    let mut others: SortedMap<Labels, f64> = SortedMap::new();
    for (labels, value) in &right {
        if others.insert(group_key(labels, &group), *value).is_some() {
            return Err("found duplicate series for the match group on the right hand-side of the operation".into());
        }
    }

    let mut seen = SortedSet::new();
    let mut results = Vec::new();
    for (labels, value) in left {
        let key = group_key(&labels, &group);
        // A series without a partner is left out of the result.
        let Some(other) = others.get(&key) else { continue };
        if !seen.insert(key.clone()) {
            return Err(
                "multiple matches for labels: many-to-one matching must be explicit (group_left/group_right)".into()
            );
        }

        let Some(result) = apply_operator(binary, value, *other) else { continue };
        let labels =
            if binary.operator.is_comparison() { result_labels(binary, labels) } else { key };
        results.push((labels, result));
    }
    Ok(Value::Vector(results))
}

/// `or`, `and` and `unless`, which look only at labels.
fn combine_sets(
    operator: Operator,
    group: &Group,
    mut left: Vec<(Labels, f64)>,
    mut right: Vec<(Labels, f64)>,
) -> Vec<(Labels, f64)> {
    if operator == Operator::Or {
        let present = group_keys(&left, group);
        right.retain(|(labels, _)| !present.contains(&group_key(labels, group)));
        left.extend(right);
    } else {
        let present = group_keys(&right, group);
        let wants_match = operator == Operator::And;
        left.retain(|(labels, _)| present.contains(&group_key(labels, group)) == wants_match);
    }
    left
}

fn group_keys(vector: &[(Labels, f64)], group: &Group) -> SortedSet<Labels> {
    vector.iter().map(|(labels, _)| group_key(labels, group)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::prometheus::parse::parse;
    use crate::prometheus::series::labels;

    /// Two services, of which `shop` fails every tenth time; `gone` was there only at first.
    fn store() -> Store {
        let mut store = Store::default();
        for round in 0..=8_u64 {
            let count = |service: &str, code: &str, each: f64| {
                let all = [(NAME, "http_requests_total"), ("service", service), ("code", code)];
                (labels(all), round as f64 * each)
            };
            let mut samples = vec![
                count("shop", "200", 135.0),
                count("shop", "500", 15.0),
                count("blog", "200", 30.0),
            ];
            if round < 3 {
                samples.push((labels([(NAME, "up"), ("job", "gone")]), 1.0));
            }
            store.append(SimTime::from_secs(1_000 + 15 * round), samples);
        }
        store
    }

    #[test]
    fn queries_evaluate_as_in_prometheus() {
        let queries = [
            "http_requests_total{service=\"shop\"}",
            "sum by (service) (rate(http_requests_total[1m]))",
            "sum(rate(http_requests_total{code=~\"5..\"}[1m])) / sum(rate(http_requests_total[1m]))",
            "sum by (service) (rate(http_requests_total{code=\"500\"}[1m])) / sum by (service) (rate(http_requests_total[1m])) > 0.05",
            "count(http_requests_total) by (code)",
            "topk(1, http_requests_total)",
            "absent(up{job=\"gone\"})",
            "absent(http_requests_total)",
            "http_requests_total == bool 240",
            "1 + 2 * 3 - 4 / 2",
            "http_requests_total{code=\"500\"} or up",
            "http_requests_total unless on (service) http_requests_total{code=\"500\"}",
            "nothing > 5",
            "rate(http_requests_total)",
        ];
        let store = store();
        let now = SimTime::from_secs(1_120);
        let format_value = |value: Value| match value {
            Value::Scalar(value) => format!("  {value}"),
            Value::Vector(all) => {
                let line = |(labels, value): &(Labels, f64)| format!("  {labels:?} {value:.4}");
                all.iter().map(line).collect::<Vec<_>>().join("\n")
            }
        };
        let results = queries.iter().map(|text| {
            let result = parse(text).and_then(|query| evaluate(&query, &store, now));
            format!(
                "{text}\n{}",
                result.map_or_else(|error| format!("  error: {error}"), format_value)
            )
        });
        insta::assert_snapshot!(results.collect::<Vec<_>>().join("\n"), @r#"
        http_requests_total{service="shop"}
          {"__name__": "http_requests_total", "code": "200", "service": "shop"} 1080.0000
          {"__name__": "http_requests_total", "code": "500", "service": "shop"} 120.0000
        sum by (service) (rate(http_requests_total[1m]))
          {"service": "blog"} 2.0000
          {"service": "shop"} 10.0000
        sum(rate(http_requests_total{code=~"5.."}[1m])) / sum(rate(http_requests_total[1m]))
          {} 0.0833
        sum by (service) (rate(http_requests_total{code="500"}[1m])) / sum by (service) (rate(http_requests_total[1m])) > 0.05
          {"service": "shop"} 0.1000
        count(http_requests_total) by (code)
          {"code": "200"} 2.0000
          {"code": "500"} 1.0000
        topk(1, http_requests_total)
          {"__name__": "http_requests_total", "code": "200", "service": "shop"} 1080.0000
        absent(up{job="gone"})
          {"job": "gone"} 1.0000
        absent(http_requests_total)

        http_requests_total == bool 240
          {"code": "200", "service": "blog"} 1.0000
          {"code": "200", "service": "shop"} 0.0000
          {"code": "500", "service": "shop"} 0.0000
        1 + 2 * 3 - 4 / 2
          5
        http_requests_total{code="500"} or up
          {"__name__": "http_requests_total", "code": "500", "service": "shop"} 120.0000
        http_requests_total unless on (service) http_requests_total{code="500"}
          {"__name__": "http_requests_total", "code": "200", "service": "blog"} 240.0000
        nothing > 5

        rate(http_requests_total)
          error: expected type range vector in call to function "rate", got instant vector
        "#);
    }
}
