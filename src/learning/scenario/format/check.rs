//! A check: a map of objects and what they should be like, or else an expression.

use std::borrow::Cow;
use std::fmt;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Deserializer, de};
use serde_json::Value;

use super::condition::Condition;
use crate::goal::target::Target;
use crate::lint::finding::path_of;
use crate::load_failure::{Complaint, Flaw, LoadFailure};
use crate::origins::{Origins, items, pointer_step, set_ups, steps};

pub(crate) const EXAMPLE: &str = "for example: {deployment/web: {ready: 2}, pvc/data: Bound}";
/// podlab's own limit. The conditions are joined into one expression, whose depth is limited.
const CONDITIONS_MAX: usize = 50;
/// Keys with which authors try to say that the API server is down, as in `{kubectl: fails}`.
const PROGRAMS: [&str; 4] = ["kubectl", "apiserver", "api-server", "kube-apiserver"];

/// Something that has to be true of the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Check {
    /// In CEL.
    Expression(String),
    /// In the alphabetical order of their objects and fields, since a stored scenario keeps no other.
    Conditions(Vec<Condition>),
}

impl Check {
    /// The pointer of an error begins at the check.
    fn read(written: &Value) -> Result<Self, Flaw> {
        let objects = match written {
            Value::String(expression) => return Ok(Self::Expression(expression.clone())),
            Value::Object(objects) if !objects.is_empty() => objects,
            _ => return Err(flaw("", "a check is a map of objects, or an expression".to_owned())),
        };

        let mut conditions = Vec::new();
        for (object, value) in objects {
            let pointer = format!("/{}", pointer_step(object));
            let target = Target::parse(object).map_err(|message| flaw(&pointer, message))?;
            let mut reader = ConditionReader { object, target, conditions: &mut conditions };
            reader.add(&pointer, None, value)?;
        }
        Ok(Self::Conditions(conditions))
    }

    /// The same in CEL.
    #[must_use]
    pub(crate) fn expression(&self) -> String {
        match self {
            Self::Expression(expression) => expression.clone(),
            Self::Conditions(all) => {
                Vec::from_iter(all.iter().map(|condition| &*condition.expression)).join(" && ")
            }
        }
    }
}

/// Collects the conditions on one object.
struct ConditionReader<'r> {
    object: &'r str,
    target: Target,
    conditions: &'r mut Vec<Condition>,
}

impl ConditionReader<'_> {
    /// `field` is `None` for the value that stands behind the object's own key.
    fn add(&mut self, pointer: &str, field: Option<&str>, value: &Value) -> Result<(), Flaw> {
        let is_empty = value.is_null() || value.as_object().is_some_and(|fields| fields.is_empty());
        if is_empty {
            return Err(flaw(pointer, format!("`{}` has no value", field.unwrap_or(self.object))));
        }

        // A nested map is another way to write a path.
        if let Value::Object(fields) = value {
            for (name, inner) in fields {
                let path = field.map_or_else(|| name.clone(), |outer| format!("{outer}.{name}"));
                self.add(&format!("{pointer}/{}", pointer_step(name)), Some(&path), inner)?;
            }
            return Ok(());
        }

        if self.conditions.len() == CONDITIONS_MAX {
            return Err(flaw(pointer, format!("a check has at most {CONDITIONS_MAX} conditions")));
        }
        let condition = Condition::new(self.object, &self.target, field.unwrap_or("status"), value);
        self.conditions.push(condition.map_err(|message| flaw(pointer, self.explain(message)))?);
        Ok(())
    }

    /// An object may have one of these names, so only a condition that is invalid anyway is refused.
    fn explain(&self, error: String) -> String {
        if !PROGRAMS.contains(&self.object) {
            return error;
        }
        format!(
            "a check reads objects, and cannot test `{}` itself; to expect that a command fails, write \
             the entry {{at: 10s, run: [kubectl get nodes], expect: {{checkFailed: true}}}}",
            self.object
        )
    }
}

/// A message without advice of its own gets the example.
fn flaw(pointer: &str, message: String) -> Flaw {
    let hint = (!message.contains("; ")).then(|| EXAMPLE.to_owned());
    Flaw { pointer: pointer.to_owned(), message, hint }
}

/// Reports the first mistake in a plain check at its own line. The decoder knows only where the
/// check begins.
pub(crate) fn refuse_mistakes(document: &Value, origins: &Origins) -> Result<(), LoadFailure> {
    let within = |list: String, field: &'static str| {
        items(document, &list).into_iter().map(move |item| format!("{item}/{field}"))
    };
    let mut checks = Vec::from_iter(within("/spec/wrong".to_owned(), "detect"));
    for set_up in set_ups(document) {
        checks.extend(within(format!("{set_up}/timeline"), "check"));
    }
    for step in steps(document) {
        checks.extend([format!("{step}/goal/check"), format!("{step}/goal/always")]);
        checks.extend(within(format!("{step}/goal/parts"), "check"));
        checks.extend(within(format!("{step}/hints"), "when"));
    }

    for check in checks {
        let written =
            document.pointer(&check).filter(|value| value.is_object() || value.is_array());
        let Some(Err(Flaw { pointer, message, hint })) = written.map(Check::read) else { continue };

        let mistake = origins.written(&format!("{check}{pointer}"));
        let span = mistake.nearest();
        let place = span.key.map_or(span.value.start, |key| key.start);
        let error = LoadFailure::at(&mistake.source.file, place, &path_of(&check), message, hint);
        return Err(LoadFailure { complaint: Box::new(Complaint::BadCheck), ..error });
    }
    Ok(())
}

/// Decodes a check for a field that holds an expression.
pub(super) fn as_expression<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<String, D::Error> {
    Check::deserialize(deserializer).map(|check| check.expression())
}

impl<'de> Deserialize<'de> for Check {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        match Value::deserialize(deserializer)? {
            // serde's own message for a wrong type leads to the advice to add quotes.
            flag @ (Value::Bool(_) | Value::Number(_)) => {
                String::deserialize(flag).map(Self::Expression).map_err(de::Error::custom)
            }
            written => Self::read(&written).map_err(|flaw| de::Error::custom(flaw.message)),
        }
    }
}

/// `deployment/web (pending: 1, ready: 2), pvc/data (Bound)`
impl fmt::Display for Check {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let conditions = match self {
            Self::Expression(expression) => return formatter.write_str(expression),
            Self::Conditions(conditions) => conditions,
        };
        let objects = conditions.chunk_by(|one, other| one.object == other.object).map(|own| {
            let demands = Vec::from_iter(own.iter().map(Condition::demand));
            format!("{} ({})", own[0].object, demands.join(", "))
        });
        formatter.write_str(&Vec::from_iter(objects).join(", "))
    }
}

impl JsonSchema for Check {
    fn schema_name() -> Cow<'static, str> {
        "Check".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        let number = |description: &str| json_schema!({"type": ["integer", "string", "boolean"], "description": description});
        json_schema!({
            "description": "Objects such as deployment/web, each with what it should be like; or a CEL expression.",
            "type": ["object", "string"],
            "minProperties": 1,
            "additionalProperties": {
                "description": "The STATUS that kubectl prints, `present` or `absent`; or a map of fields and field paths.",
                "type": ["string", "object"],
                "examples": ["Running", "Pending", "Bound", "present", "absent"],
                "properties": {
                    "ready": number("The number of ready Pods of a workload, or whether a Pod or a node is ready."),
                    "pending": number("The number of Pods in the phase Pending."),
                    "restarts": number("The number of container restarts in all Pods."),
                    "exitCode": number("The exit code of the container that exited last."),
                    "exitReason": {"type": "string", "description": "The reason of that exit, such as OOMKilled, Error or Completed."},
                    "event": {"type": "string", "description": "The reason of an Event about the object, its ReplicaSets or its Pods, such as FailedScheduling."},
                    "endpoints": number("The number of ready endpoints of a Service."),
                },
            },
        })
    }
}
