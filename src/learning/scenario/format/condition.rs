//! One condition of a plain check, such as `ready: ">= 2"`, and the expression that it compiles to.

use super::comparison::Operator;
use crate::goal::event_reasons;
use serde_json::Value;

use podlab_model::{Kind, Quantity, suggest};

use super::field_path::{FieldPath, ValueType};
use crate::goal::field::Field;
use crate::goal::possible_values::{CORDONED, STATUSES};
use crate::goal::target::{Lookup, Target};
use crate::goal::{ObservedObjects, Reading};

const ABSENT: &str = "absent";
const PRESENT: &str = "present";
/// Those of `state.terminated`. The container runtime gives the first four, and the kubelet the others.
const EXIT_REASONS: [&str; 6] =
    ["Completed", "Error", "OOMKilled", "StartError", "ContainerStatusUnknown", "Unknown"];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Condition {
    /// The object as the author has written it.
    pub(crate) object: String,
    /// The field as the author has written it. `None` for the object's STATUS or its existence.
    pub(crate) label: Option<String>,
    /// For people: `2`, `>= 1Gi`, `absent`.
    pub(crate) expected: String,
    pub(crate) expression: String,
    pub(crate) target: Target,
    /// `None` if the condition is about the existence of the object.
    field: Option<Field>,
    /// The value of the field while it is not set.
    default: Option<Reading>,
}

/// What a value is compared with.
struct Comparison {
    operator: Operator,
    operand: String,
}

impl Condition {
    /// `name` is that of a field, or `status` for a bare value.
    pub(super) fn new(
        object: &str,
        target: &Target,
        name: &str,
        value: &Value,
    ) -> Result<Self, String> {
        let field = Field::named(name);
        let mut condition = Self {
            object: object.to_owned(),
            label: (field != Field::Status).then(|| name.to_owned()),
            expected: value
                .as_str()
                .map_or_else(|| value.to_string(), |text| text.trim().to_owned()),
            expression: String::new(),
            target: target.clone(),
            field: None,
            default: None,
        };
        let existence = [ABSENT, PRESENT].into_iter().find(|word| *word == condition.expected);

        if let (Field::Status, Some(word)) = (&field, existence) {
            let negation = if word == ABSENT { "!" } else { "" };
            condition.expression = format!("{negation}exists({})", literal(object));
            return Ok(condition);
        }

        let FieldPath { path, value_type, omits_zero } = describe(target, name, &field)?;
        let mut call = format!("field({}, {}", literal(object), literal(&path));
        condition.field = Some(Field::named(&path));
        if let Some(word) = existence {
            let operator = if word == ABSENT { "==" } else { "!=" };
            condition.expression = format!("{call}, '{ABSENT}') {operator} '{ABSENT}'");
            return Ok(condition);
        }

        if omits_zero {
            let zero = zero_of(value_type);
            call += &match &zero {
                Reading::Text(text) => format!(", {}", literal(text)),
                _ => ", 0".to_owned(),
            };
            condition.default = Some(zero);
        }
        call.push(')');

        let mut comparison = Comparison::of(&condition.expected);
        let value_type = adapt(&field, target, value_type, &mut comparison)?;
        condition.expression = comparison.expression(&call, name, value, value_type)?;

        if field == Field::Event {
            // The field lists the reasons of all Events, and one of them has to match.
            let negation = if comparison.operator == Operator::NotEqual { "!" } else { "" };
            let listed = literal(&format!(", {},", comparison.operand));
            condition.expression = format!("{negation}(', ' + {call} + ',').contains({listed})");
        }

        // A cordon does not revive a node. `Ready` stays exact, so that it detects a cordon.
        let may_be_node = target.kinds().contains(&Kind::Node);
        let Comparison { operator, operand } = comparison;
        if field == Field::Status && may_be_node && matches!(&*operand, "NotReady" | "Unknown") {
            let negation = if operator == Operator::NotEqual { "!" } else { "" };
            condition.expression =
                format!("{negation}({call} in ['{operand}', '{operand}{CORDONED}'])");
        }
        Ok(condition)
    }

    /// What the cluster has.
    pub(crate) fn read(&self, observed: &ObservedObjects) -> Reading {
        let Some(field) = &self.field else {
            return match self.target.find(&self.target.kinds(), observed) {
                Lookup::Missing => Reading::NoObject,
                Lookup::Found(_) | Lookup::Ambiguous => Reading::Text(PRESENT.to_owned()),
            };
        };
        match (field.read(&self.target, observed), &self.default) {
            (Reading::Unset, Some(zero)) => zero.clone(),
            (reading, _) => reading,
        }
    }

    /// `ready: 2`, or a bare `Bound`.
    pub(crate) fn demand(&self) -> String {
        match &self.label {
            Some(label) => format!("{label}: {}", self.expected),
            None => self.expected.clone(),
        }
    }
}

/// The path and the type of a field, in the first kind of the target that has it.
fn describe(target: &Target, name: &str, field: &Field) -> Result<FieldPath, String> {
    let kinds = field.kinds_of(target);
    let value_type = match field {
        Field::Path(_) if matches!(name, "log" | "logs") && has_logs(target) => {
            return Err(advice_on_logs(target));
        }
        Field::Path(path) => {
            let mut tried = kinds.iter().map(|kind| FieldPath::resolve(*kind, path));
            return match target.kind {
                Some(kind) => {
                    FieldPath::resolve(kind, path).map_err(|error| with_guess(kind, name, error))
                }
                None => tried.find_map(Result::ok).ok_or_else(|| {
                    format!(
                        "there is no field `{name}` here; name the kind too, as in deployment/{}",
                        target.name
                    )
                }),
            };
        }
        Field::Status | Field::ExitReason | Field::Event => ValueType::Text,
        _ => ValueType::Integer,
    };

    match target.kind {
        Some(kind) if kinds.is_empty() && *field == Field::Status => {
            Err(format!("kubectl prints no STATUS for a {}; {}", kind.name(), offer(kind)))
        }
        Some(kind) if kinds.is_empty() => {
            Err(format!("a {} has no `{name}`; {}", kind.name(), offer(kind)))
        }
        _ => Ok(FieldPath { path: name.to_owned(), value_type, omits_zero: false }),
    }
}

fn has_logs(target: &Target) -> bool {
    target.kind.is_none_or(|kind| Field::Pending.applies_to(kind))
}

fn advice_on_logs(target: &Target) -> String {
    let namespace = String::from_iter(target.namespace.iter().map(|name| format!("-n {name} ")));
    let kind = target.kind.map_or("deployment", |kind| kind.info().singular);
    format!(
        "a check cannot read logs; write the entry {{at: 10s, run: [\"kubectl {namespace}logs \
         {kind}/{} | grep TEXT\"], expect: {{checkFailed: false}}}}",
        target.name
    )
}

fn computed_names(kind: Kind) -> Vec<&'static str> {
    let own = Field::COMPUTED.into_iter().filter(|(_, field)| field.applies_to(kind));
    own.map(|(name, _)| name).collect()
}

/// What can be checked of a kind.
fn offer(kind: Kind) -> String {
    let names = String::from_iter(computed_names(kind).iter().map(|name| format!("`{name}`, ")));
    let example = match kind {
        Kind::Service => "{endpoints: 2}",
        Kind::ResourceQuota => "{status.used.pods: 4}",
        Kind::Pod | Kind::Node => "{ready: true}",
        _ if Field::Ready.applies_to(kind) => "{ready: 2}",
        _ => "{metadata.labels.app: web}",
    };
    format!("check {names}a field path, `{PRESENT}` or `{ABSENT}`, as in {example}")
}

/// Improves the error about a path that may be a computed field, or may lack its beginning.
fn with_guess(kind: Kind, name: &str, error: String) -> String {
    let mut longer =
        Vec::from(["spec", "status", "metadata"].map(|start| format!("{start}.{name}")));
    longer.push(format!("status.{name}Replicas"));
    let complete = longer.iter().find(|path| FieldPath::resolve(kind, path).is_ok());
    let guess =
        complete.map(String::as_str).or_else(|| suggest::closest(name, computed_names(kind)));

    match guess {
        Some(meant) => format!("a {} has no field `{name}`; did you mean `{meant}`?", kind.name()),
        None if !name.contains('.') => {
            format!("a {} has no field `{name}`; {}", kind.name(), offer(kind))
        }
        None => error,
    }
}

fn zero_of(value_type: ValueType) -> Reading {
    match value_type {
        ValueType::Integer => Reading::Number(0),
        ValueType::Boolean => Reading::Text(false.to_string()),
        ValueType::List => Reading::Text("[]".to_owned()),
        _ => Reading::Text(String::new()),
    }
}

/// Returns the type by which a computed field is compared, which depends on the kind of the object.
fn adapt(
    field: &Field,
    target: &Target,
    usual: ValueType,
    comparison: &mut Comparison,
) -> Result<ValueType, String> {
    let is_single = matches!(target.kind, Some(Kind::Pod | Kind::Node));
    let operand = &mut comparison.operand;

    match (field, operand.as_str()) {
        (Field::Ready, "0" | "1") if is_single => *operand = (operand == "1").to_string(),
        (Field::Ready, "true" | "false") if target.kind.is_none() => {}
        (Field::Ready, _) if is_single => {}
        (Field::Pending, "true" | "false") if is_single => {
            *operand = u8::from(operand == "true").to_string();
            return Ok(usual);
        }
        (Field::Status, status) => return check_status(target.kind, status).map(|()| usual),
        (Field::ExitReason, reason) => return check_exit_reason(reason).map(|()| usual),
        (Field::Event, reason) => return check_event_reason(reason).map(|()| usual),
        _ => return Ok(usual),
    }
    Ok(ValueType::Boolean)
}

fn check_exit_reason(reason: &str) -> Result<(), String> {
    if EXIT_REASONS.contains(&reason) {
        return Ok(());
    }
    Err(format!("no container exits with `{reason}`; the reasons are {}", EXIT_REASONS.join(", ")))
}

/// With `!=`, a misspelt reason would always pass.
fn check_event_reason(reason: &str) -> Result<(), String> {
    match event_reasons::meant_by(reason) {
        Some(meant) => Err(format!("no Event has the reason `{reason}`; did you mean `{meant}`?")),
        None if reason.is_empty() || !reason.chars().all(char::is_alphanumeric) => Err(format!(
            "`{reason}` is not a reason; write the column REASON of `kubectl events`, such as FailedScheduling"
        )),
        None => Ok(()),
    }
}

fn check_status(kind: Option<Kind>, status: &str) -> Result<(), String> {
    let listed = STATUSES.iter().find(|(own, _)| Some(*own) == kind);
    match listed {
        Some((kind, all)) if !all.contains(&status.trim_end_matches(CORDONED)) => {
            Err(format!("a {} is never `{status}`; kubectl prints {}", kind.name(), all.join(", ")))
        }
        _ if kind == Some(Kind::Pod) && status == "Ready" => {
            Err("a Pod is never `Ready` in the column STATUS; write {ready: true}".to_owned())
        }
        _ if !status.starts_with(|first: char| first.is_ascii_uppercase()) => Err(format!(
            "`{status}` is not a STATUS; write it as kubectl prints it, such as Running, or write `{ABSENT}`"
        )),
        _ => Ok(()),
    }
}

impl Comparison {
    fn of(text: &str) -> Self {
        let (operator, operand) = Operator::split(text).unwrap_or((Operator::Equal, text));
        Self { operator, operand: operand.trim().to_owned() }
    }

    /// `call` gives the value of the field `name`, and `written` is what the author has compared it with.
    fn expression(
        &self,
        call: &str,
        name: &str,
        written: &Value,
        value_type: ValueType,
    ) -> Result<String, String> {
        let Self { operator, operand } = self;
        let is_equality = operator.is_equality();
        let refusal = |wanted: &str| Err(format!("`{name}` cannot be {written}; write {wanted}"));

        match value_type {
            ValueType::Integer | ValueType::Scalar if let Ok(number) = operand.parse::<i64>() => {
                Ok(format!("{call} {operator} {number}"))
            }
            ValueType::Integer => {
                refusal("a whole number, or a comparison in quotes such as \">= 2\"")
            }
            ValueType::Quantity if Quantity::parse(operand).is_ok() => {
                Ok(format!("milli({call}) {operator} milli({})", literal(operand)))
            }
            ValueType::Quantity => refusal(
                "a quantity such as 500m or 1Gi, or a comparison in quotes such as \">= 1Gi\"",
            ),
            ValueType::Boolean if !is_equality || operand.parse::<bool>().is_err() => {
                refusal("true or false")
            }
            // Objects in a list get defaults, so only plain entries can be compared as a whole.
            ValueType::List
                if written.as_array().is_none_or(|all| all.iter().any(Value::is_object)) =>
            {
                refusal(&format!("a list of plain values, or name one entry, as in {name}[0]"))
            }
            ValueType::Mapping => refusal(&format!("the path of a field in it, as in {name}.NAME")),
            // YAML has already turned `True` into `true`, and `1.10` into `1.1`.
            ValueType::Text | ValueType::Scalar if !written.is_string() && !written.is_i64() => {
                Err(format!("`{name}` is a string; write its value in quotes"))
            }
            _ if !is_equality => {
                Err(format!("`{name}` is a string, so only `==` and `!=` compare it"))
            }
            _ => Ok(format!("{call} {operator} {}", literal(operand))),
        }
    }
}

/// A string of CEL.
fn literal(text: &str) -> String {
    if text.contains(|letter: char| letter.is_control() || "'\\".contains(letter)) {
        // A string of JSON is one of CEL too.
        return Value::from(text).to_string();
    }
    format!("'{text}'")
}
