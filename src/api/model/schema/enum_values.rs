//! The allowed values of enumerated fields, with their meanings.
//!
//! **Simplified:** the values are described in podlab's words.

use std::sync::LazyLock;

use podlab_engine::SortedMap;
use serde_json::{Map, Value};

use crate::api_types::{Cardinality, Field, Fields, MessageId, Type};

static ENUM_MEANINGS: LazyLock<Vec<SortedMap<&str, &str>>> = LazyLock::new(|| {
    let lines: Vec<_> = include_str!("../../../../assets/api/enum-values.txt")
        .lines()
        .filter(|it| !it.starts_with('#'))
        .collect();

    lines
        .split(|line| line.is_empty())
        .map(|paragraph| paragraph.iter().copied().filter_map(parse_meaning).collect())
        .collect()
});

/// Reads a value, which may be quoted, and its meaning.
fn parse_meaning(line: &str) -> Option<(&str, &str)> {
    let (value, meaning) = line.split_once(' ')?;
    Some((value.trim_matches('"'), meaning))
}

/// Adds the enum values of a type's fields, which the `k8s_openapi` schemas lack.
pub(super) fn add_values(name: &str, schema: &mut Value) {
    let fields = Fields::get();
    let properties = schema.get_mut("properties").and_then(Value::as_object_mut);
    if let (Some(id), Some(properties)) = (fields.message_for_definition(name), properties) {
        add_message_enums(fields, id, properties);
    }
}

fn add_message_enums(fields: &Fields, id: MessageId, properties: &mut Map<String, Value>) {
    for field in fields.message(id).into_iter().flat_map(|message| &message.fields) {
        match (field.json, field.type_) {
            (None, Type::Message(inner)) => add_message_enums(fields, inner, properties),
            (Some(name), _) if !field.enum_values.is_empty() => {
                if let Some(property) = properties.get_mut(name).and_then(Value::as_object_mut) {
                    add_field_enum(field, property);
                }
            }
            _ => {}
        }
    }
}

fn add_field_enum(field: &Field, property: &mut Map<String, Value>) {
    // The file does not name the types, so the paragraph that has all values is the field's.
    let meanings = ENUM_MEANINGS
        .iter()
        .find(|all| field.enum_values.iter().all(|value| all.contains_key(value)));
    let values = field.enum_values.iter().map(|value| match meanings {
        Some(meanings) => format!(" - `{value:?}` {}", meanings[value]),
        None => format!(" - `{value:?}`"),
    });
    let values: Vec<_> = values.collect();

    let description = property.get("description").and_then(Value::as_str).unwrap_or_default();
    let description = format!("{description}\n\nPossible enum values:\n{}", values.join("\n"));
    property.insert("description".into(), description.into());

    let target = match (field.cardinality, property.get_mut("items")) {
        (Cardinality::List, Some(Value::Object(items))) => items,
        _ => property,
    };
    target.insert("enum".into(), field.enum_values.clone().into());
}
