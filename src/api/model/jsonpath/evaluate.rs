//! Evaluation of a JSONPath template against an object.

use std::borrow::Cow;
use std::cmp::Ordering;
use std::ops::Range;

use serde_json::Value;

use super::{Part, Slice, Step};
use crate::patch::go_print;

/// A podlab limit, above the depth to which API objects nest lists.
const DEPTH_MAX: usize = 64;
/// What follows a range without `{end}` is evaluated inside it and again after it, so each can
/// double the output. kubectl has no limit; this one allows an unclosed range of ten parts over
/// 20,000 Pods.
const UNCLOSED_PARTS_MAX: usize = 200_000;

type ErrorMessage = String;
type Values<'v> = Vec<Cow<'v, Value>>;

/// The control flow effect of an action.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Control {
    #[default]
    None,
    Range,
    End,
}

/// Returns the values of each part.
pub(super) fn template(parts: &[Part], object: &Value) -> Result<Vec<Vec<Value>>, ErrorMessage> {
    let mut evaluator =
        Evaluator { parts, ends: range_ends(parts), found: Vec::new(), unclosed_parts: 0 };
    evaluator.block(0..parts.len(), object, 0)?;
    Ok(evaluator.found)
}

/// For each part that begins a range, the index of its `{end}`.
fn range_ends(parts: &[Part]) -> Vec<Option<usize>> {
    let mut ends = vec![None; parts.len()];
    let mut open = Vec::new();
    for (at, part) in parts.iter().enumerate() {
        let Part::Action(steps) = part else { continue };
        match steps.iter().rfind(|step| matches!(step, Step::Identifier(_))) {
            Some(Step::Identifier(word)) if word == "range" => open.push(at),
            Some(Step::Identifier(word)) if word == "end" => {
                if let Some(start) = open.pop() {
                    ends[start] = Some(at);
                }
            }
            _ => {}
        }
    }
    ends
}

struct Evaluator<'p> {
    parts: &'p [Part],
    ends: Vec<Option<usize>>,
    found: Vec<Vec<Value>>,
    unclosed_parts: usize,
}

impl Evaluator<'_> {
    fn block(
        &mut self,
        mut block: Range<usize>,
        current: &Value,
        depth: usize,
    ) -> Result<(), ErrorMessage> {
        if depth > DEPTH_MAX || self.unclosed_parts > UNCLOSED_PARTS_MAX {
            return Err("podlab: too many ranges are open; close each with {end}".to_owned());
        }

        let parts = self.parts;
        while let Some(at) = block.next() {
            let (values, control) = match &parts[at] {
                Part::Text(text) => (vec![Cow::Owned(text.as_str().into())], Control::None),
                Part::Action(steps) => eval_action(steps, vec![Cow::Borrowed(current)], depth)?,
            };
            if control != Control::Range {
                self.found.push(values.into_iter().map(Cow::into_owned).collect());
                continue;
            }

            // A range without `{end}` reaches to the end of the enclosing block.
            let body = at + 1..self.ends[at].unwrap_or(block.end);
            match self.ends[at] {
                Some(end) => block.start = end + 1,
                None => {
                    self.unclosed_parts =
                        body.len().saturating_mul(values.len()).saturating_add(self.unclosed_parts)
                }
            }

            for value in &values {
                self.block(body.clone(), value, depth + 1)?;
            }
        }
        Ok(())
    }
}

fn eval_action<'v>(
    steps: &'v [Step],
    from: Values<'v>,
    depth: usize,
) -> Result<(Values<'v>, Control), ErrorMessage> {
    let mut values = from;
    let mut control = Control::None;
    for step in steps {
        match step {
            Step::Identifier(word) if word == "range" => control = Control::Range,
            Step::Identifier(word) if word == "end" && depth > 0 => control = Control::End,
            Step::Identifier(word) if word == "end" => {
                return Err("not in range, nothing to end".into());
            }
            Step::Identifier(word) => return Err(format!("unrecognized identifier {word}")),
            _ => values = eval_step(step, values)?,
        }
    }
    Ok((values, control))
}

fn walk<'v>(steps: &'v [Step], from: Values<'v>) -> Result<Values<'v>, ErrorMessage> {
    Ok(eval_action(steps, from, 0)?.0)
}

fn eval_step<'v>(step: &'v Step, from: Values<'v>) -> Result<Values<'v>, ErrorMessage> {
    match step {
        Step::Text(text) => Ok(vec![Cow::Owned(text.as_str().into())]),
        Step::Literal(value) => Ok(from.iter().map(|_| Cow::Borrowed(value)).collect()),
        Step::Field(name) => Ok(from.into_iter().filter_map(|value| field(value, name)).collect()),
        Step::Wildcard => Ok(from.into_iter().flat_map(children).collect()),
        Step::Recursive => Ok(from.into_iter().flat_map(descendants).collect()),
        Step::Slice(slice) => try_flat_map(from, |value| slice_array(value, *slice)),
        Step::Union(parts) => {
            let found: Result<Vec<_>, _> =
                parts.iter().map(|steps| walk(steps, from.clone())).collect();
            Ok(found?.into_iter().flatten().collect())
        }
        Step::Filter(left, operator, right) => try_flat_map(from, |list| {
            filter_array(list, |value| eval_comparison(value, left, operator, right))
        }),
        Step::Exists(steps) => try_flat_map(from, |list| {
            filter_array(list, |value| {
                Ok(walk(steps, vec![Cow::Borrowed(value)]).is_ok_and(|found| !found.is_empty()))
            })
        }),
        Step::Identifier(word) => Err(format!("unrecognized identifier {word}")),
    }
}

fn try_flat_map<'v>(
    from: Values<'v>,
    mut find: impl FnMut(Cow<'v, Value>) -> Result<Values<'v>, ErrorMessage>,
) -> Result<Values<'v>, ErrorMessage> {
    let mut found = Vec::new();
    for value in from {
        found.extend(find(value)?);
    }
    Ok(found)
}

fn field<'v>(value: Cow<'v, Value>, name: &str) -> Option<Cow<'v, Value>> {
    match value {
        Cow::Borrowed(value) => value.as_object()?.get(name).map(Cow::Borrowed),
        Cow::Owned(mut value) => value.as_object_mut()?.remove(name).map(Cow::Owned),
    }
}

/// The children of a string are its bytes.
fn children(value: Cow<'_, Value>) -> Values<'_> {
    match value {
        Cow::Borrowed(Value::Array(items)) => items.iter().map(Cow::Borrowed).collect(),
        Cow::Borrowed(Value::Object(pairs)) => pairs.values().map(Cow::Borrowed).collect(),
        Cow::Owned(Value::Array(items)) => items.into_iter().map(Cow::Owned).collect(),
        Cow::Owned(Value::Object(pairs)) => {
            pairs.into_iter().map(|(_, value)| Cow::Owned(value)).collect()
        }
        Cow::Borrowed(Value::String(text)) => bytes(text),
        Cow::Owned(Value::String(text)) => bytes(&text),
        _ => Vec::new(),
    }
}

fn bytes<'v>(text: &str) -> Values<'v> {
    text.bytes().map(|byte| Cow::Owned(byte.into())).collect()
}

/// The value and its descendants, except those without children.
fn descendants(value: Cow<'_, Value>) -> Values<'_> {
    let inside = children(value.clone());
    if inside.is_empty() {
        return Vec::new();
    }
    let below = inside.into_iter().flat_map(descendants).collect::<Vec<_>>();
    std::iter::once(value).chain(below).collect()
}

fn slice_array(value: Cow<'_, Value>, slice: Slice) -> Result<Values<'_>, ErrorMessage> {
    let length = match value.as_ref() {
        Value::Null => return Ok(Vec::new()),
        Value::Array(items) => i64::try_from(items.len()).unwrap_or(i64::MAX),
        other => return Err(format!("{} is not array or slice", go_type(other))),
    };

    // Negative bounds count from the end. For `[-1]` the upper bound is 0, which means the end too.
    let from = slice.from.unwrap_or(0);
    let from = if from < 0 { from + length } else { from };
    let to = slice.to.unwrap_or(length);
    let to = if to < 0 || to == 0 && slice.is_index { to + length } else { to };
    let step = slice.step.unwrap_or(1);

    let out_of_bounds =
        |index: i64| Err(format!("array index out of bounds: index {index}, length {length}"));
    if from == to {
        return Ok(Vec::new());
    }
    if !(0..length).contains(&from) {
        return out_of_bounds(from);
    }
    if !(0..=length).contains(&to) {
        return out_of_bounds(to - 1);
    }
    if from > to {
        return Err(format!("starting index {from} is greater than ending index {to}"));
    }
    if step <= 0 {
        return Err("step must be > 0".into());
    }

    // Both bounds are within the array by now.
    let selected = children(value).into_iter().take(to as usize).skip(from as usize);
    Ok(selected.step_by(usize::try_from(step).unwrap_or(usize::MAX)).collect())
}

fn filter_array(
    list: Cow<'_, Value>,
    mut passes: impl FnMut(&Value) -> Result<bool, ErrorMessage>,
) -> Result<Values<'_>, ErrorMessage> {
    if !list.is_array() {
        return Err(format!("{} is not array or slice and cannot be filtered", go_print(&list)));
    }

    let mut kept = Vec::new();
    for value in children(list) {
        if passes(&value)? {
            kept.push(value);
        }
    }
    Ok(kept)
}

fn eval_comparison(
    value: &Value,
    left: &[Step],
    operator: &str,
    right: &[Step],
) -> Result<bool, ErrorMessage> {
    // A side that finds nothing fails the filter, and is no error.
    let Some(left) = operand(left, value)? else { return Ok(false) };
    let Some(right) = operand(right, value)? else { return Ok(false) };

    let is_ordered = matches!(operator, "<" | ">" | "<=" | ">=");
    if !is_ordered && !matches!(operator, "==" | "!=") {
        return Err(format!("unrecognized filter operator {operator}"));
    }

    let order = compare(&left, &right, is_ordered)?;
    Ok(match operator {
        "==" => order.is_eq(),
        "!=" => order.is_ne(),
        "<" => order.is_lt(),
        ">" => order.is_gt(),
        "<=" => order.is_le(),
        _ => order.is_ge(),
    })
}

/// The one value that a side of a comparison finds in `value`.
fn operand(steps: &[Step], value: &Value) -> Result<Option<Value>, ErrorMessage> {
    let mut found = walk(steps, vec![Cow::Borrowed(value)])?;
    if found.len() > 1 {
        return Err("can only compare one element at a time".into());
    }
    Ok(found.pop().map(Cow::into_owned))
}

/// Go's template comparison: both sides must have the same basic type, and booleans are unordered.
fn compare(left: &Value, right: &Value, is_ordered: bool) -> Result<Ordering, ErrorMessage> {
    match (left, right) {
        (Value::String(left), Value::String(right)) => Ok(left.cmp(right)),
        (Value::Number(left), Value::Number(right)) if left.is_f64() == right.is_f64() => {
            match (left.as_i64(), right.as_i64()) {
                (Some(left), Some(right)) => Ok(left.cmp(&right)),
                _ => Ok(left.as_f64().partial_cmp(&right.as_f64()).unwrap_or(Ordering::Less)),
            }
        }
        (Value::Bool(left), Value::Bool(right)) if !is_ordered => Ok(left.cmp(right)),
        (Value::Bool(_), Value::Bool(_)) => Err("invalid type for comparison".into()),
        (Value::Null | Value::Array(_) | Value::Object(_), _)
        | (_, Value::Null | Value::Array(_) | Value::Object(_)) => {
            Err("invalid type for comparison".into())
        }
        _ => Err("incompatible types for comparison".into()),
    }
}

fn go_type(value: &Value) -> &'static str {
    match value {
        Value::Bool(_) => "bool",
        Value::Number(number) if number.is_f64() => "float64",
        Value::Number(_) => "int64",
        Value::String(_) => "string",
        Value::Object(_) => "map[string]interface {}",
        Value::Array(_) | Value::Null => "[]interface {}",
    }
}
