//! Go's zero values: what `null` or an absent field becomes when the API server decodes an object.
//! Decoding never fails for something that is missing; validation decides.
//!
//! Source: `Unmarshal` in `encoding/json`, and the declarations of the API's types.

use serde_json::{Map, Value, json};

use super::Kind;
use super::api_types::{Cardinality, Field, Fields, META, MessageId, Type};

/// Go's zero time, which JSON writes as `null`.
pub const TIME: &str = "0001-01-01T00:00:00Z";

/// Types with a JSON encoding of their own, which is not that of a struct.
pub(crate) const SCALAR_MESSAGES: [&str; 7] =
    ["Quantity", "IntOrString", "Time", "MicroTime", "FieldsV1", "RawExtension", "JSON"];

type Visit<'a> = &'a dyn Fn(MessageId, &Field, &mut Map<String, Value>);

/// Puts zero values where the wire types need a value: for `null` in a list or a map, and for the
/// time of a condition.
pub fn fill(kind: Kind, object: &mut Value) {
    visit_fields(kind, object, &|message, field, fields| {
        let Some(name) = field.json else { return };
        if message == (META, "Condition") && name == "lastTransitionTime" {
            fill_null(fields.entry(name).or_insert(Value::Null), &TIME.into());
        }

        let items: Vec<&mut Value> = match (field.cardinality, fields.get_mut(name)) {
            (Cardinality::List, Some(Value::Array(items))) => items.iter_mut().collect(),
            (Cardinality::Map, Some(Value::Object(entries))) => entries.values_mut().collect(),
            _ => return,
        };
        for item in items {
            fill_null(item, &zero(field.type_));
        }
    });
}

/// Adds the structs that are no pointers: Go writes them even when they are empty.
pub fn add_empty_structs(kind: Kind, object: &mut Value) {
    visit_fields(kind, object, &|_, field, fields| {
        if let Some(name) = field.json
            && field.cardinality == Cardinality::Single
            && !field.is_pointer
            && zero(field.type_).is_object()
        {
            fields.entry(name).or_insert_with(|| json!({}));
        }
    });
}

fn fill_null(value: &mut Value, zero: &Value) {
    if value.is_null() {
        value.clone_from(zero);
    }
}

fn zero(type_: Type) -> Value {
    match type_ {
        Type::Text | Type::Bytes => json!(""),
        Type::Bool => json!(false),
        Type::Int | Type::Long | Type::Double => json!(0),
        Type::Message((_, "Quantity")) => json!("0"),
        Type::Message((_, name)) if SCALAR_MESSAGES.contains(&name) => Value::Null,
        Type::Message(id) => match Fields::get().message(id) {
            Some(message) if message.is_string_list => json!([]),
            _ => json!({}),
        },
    }
}

/// Calls `visit` for every declared field of every struct, before it descends into that field.
/// Custom resources have no Go type.
fn visit_fields(kind: Kind, object: &mut Value, visit: Visit<'_>) {
    if !matches!(kind, Kind::Custom(_))
        && let Some(id) = Fields::get().message_for_kind(&kind.api_version(), kind.name())
    {
        visit_struct(object, id, visit);
    }
}

fn visit_struct(value: &mut Value, id: MessageId, visit: Visit<'_>) {
    let Some(message) = Fields::get().message(id) else { return };
    if SCALAR_MESSAGES.contains(&id.1) {
        return;
    }

    for field in &message.fields {
        let Value::Object(fields) = value else { return };
        visit(id, field, fields);

        let Type::Message(inner) = field.type_ else { continue };
        let Some(name) = field.json else {
            // An inlined struct.
            visit_struct(value, inner, visit);
            continue;
        };
        match (field.cardinality, fields.get_mut(name)) {
            (Cardinality::Single, Some(child)) => visit_struct(child, inner, visit),
            (Cardinality::List, Some(Value::Array(items))) => {
                for item in items {
                    visit_struct(item, inner, visit);
                }
            }
            (Cardinality::Map, Some(Value::Object(entries))) => {
                for entry in entries.values_mut() {
                    visit_struct(entry, inner, visit);
                }
            }
            _ => {}
        }
    }
}
