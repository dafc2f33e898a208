//! Go's `omitempty`: drops empty lists, empty strings, zeros and `false` from fields that are
//! neither pointers nor always serialized. Manifests and charts contain such fields, but they do
//! not survive decoding in the API server.
//!
//! Source: `omitempty` in `encoding/json`, and the declarations of the API's types.

use serde_json::{Map, Value};

use super::Kind;
use super::api_types::{Cardinality, Field, Fields, MessageId, Type};

/// The only list where empty differs from absent: HPA scaling rules with empty `policies` are
/// rejected, while absent ones get the defaults. Source: `copyHPAScalingRules`.
const KEEP_WHEN_EMPTY: &str = "policies";

/// Drops the zero values that the Go type of `kind` omits. Custom resources are untyped and keep
/// everything.
pub fn strip(kind: Kind, object: &mut Value) {
    if matches!(kind, Kind::Custom(_)) {
        return;
    }
    if let (Some(message), Value::Object(fields)) =
        (Fields::get().message_for_kind(&kind.api_version(), kind.name()), object)
    {
        strip_message(fields, message);
    }
}

fn strip_message(fields: &mut Map<String, Value>, message: MessageId) {
    let Some(message) = Fields::get().message(message) else { return };
    for field in &message.fields {
        let inner = if let Type::Message(id) = field.type_ { Some(id) } else { None };
        let Some(name) = field.json else {
            // An inlined struct.
            if let Some(inner) = inner {
                strip_message(fields, inner);
            }
            continue;
        };

        let Some(value) = fields.get_mut(name) else { continue };
        if let Some(inner) = inner {
            match (field.cardinality, &mut *value) {
                (Cardinality::Single, Value::Object(fields)) => strip_message(fields, inner),
                (Cardinality::List, Value::Array(items)) => strip_each(items.iter_mut(), inner),
                (Cardinality::Map, Value::Object(entries)) => {
                    strip_each(entries.values_mut(), inner)
                }
                _ => {}
            }
        }

        // An empty list is nil once stored; those that are always serialized become `null`.
        let is_written = field.is_always_serialized && field.cardinality == Cardinality::Single;
        if !is_written && !field.is_pointer && name != KEEP_WHEN_EMPTY && is_zero(field, value) {
            fields.remove(name);
        }
    }
}

fn strip_each<'a>(values: impl Iterator<Item = &'a mut Value>, message: MessageId) {
    for value in values {
        if let Value::Object(fields) = value {
            strip_message(fields, message);
        }
    }
}

/// Whether `value` is Go's zero value for the field. Structs never count as empty.
fn is_zero(field: &Field, value: &Value) -> bool {
    match (field.cardinality, value) {
        (Cardinality::List, Value::Array(items)) => items.is_empty(),
        (Cardinality::Map, Value::Object(entries)) => entries.is_empty(),
        (Cardinality::Single, Value::String(text)) => {
            matches!(field.type_, Type::Text | Type::Bytes) && text.is_empty()
        }
        (Cardinality::Single, Value::Bool(flag)) => !flag,
        (Cardinality::Single, Value::Number(number)) => {
            matches!(field.type_, Type::Int | Type::Long | Type::Double)
                && number.as_f64() == Some(0.0)
        }
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn zero_values_are_stripped_except_behind_pointers() {
        let mut pod = json!({"metadata": {"name": "a", "labels": {}}, "spec": {
            "hostNetwork": false, "enableServiceLinks": false, "tolerations": [], "nodeSelector": {}, "nodeName": "",
            "containers": [{"name": "c", "image": "nginx", "env": [{"name": "E", "value": ""}], "args": [], "tty": false,
                "ports": [{"containerPort": 0, "hostPort": 0}], "resources": {"limits": {}},
                "livenessProbe": {"tcpSocket": {"port": 80}, "initialDelaySeconds": 0}}],
            "volumes": [{"name": "v", "emptyDir": {"medium": ""}}]}});
        strip(Kind::Pod, &mut pod);
        assert_eq!(
            pod,
            json!({"metadata": {"name": "a"}, "spec": {
                "enableServiceLinks": false,
                "containers": [{"name": "c", "image": "nginx", "env": [{"name": "E"}],
                    "ports": [{"containerPort": 0}], "resources": {},
                    "livenessProbe": {"tcpSocket": {"port": 80}}}],
                "volumes": [{"name": "v", "emptyDir": {}}]}})
        );
        let mut scaled = json!({"spec": {"replicas": 0, "paused": false}});
        strip(Kind::Deployment, &mut scaled);
        assert_eq!(scaled, json!({"spec": {"replicas": 0}}));
    }
}
