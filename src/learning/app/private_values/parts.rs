//! Finds the parts of a scenario's documents that can hold private values.

use podlab_model::yaml;
use serde_json::Value;

/// The fields whose texts are commands, or addresses that are called.
const COMMAND_FIELDS: [&str; 5] = ["run", "prepare", "undo", "setup", "url"];

pub(crate) enum Part<'v> {
    Object(&'v mut Value),
    File { name: &'v str, text: &'v mut String },
    Command(&'v str),
}

/// `None` if the text is not valid YAML.
pub(crate) fn documents_in(text: &str) -> Option<Vec<Value>> {
    Some(yaml::read("", text).ok()?.into_iter().map(|document| document.value).collect())
}

pub(crate) fn visit(documents: &mut [Value], visitor: &mut dyn FnMut(Part<'_>)) {
    documents.iter_mut().for_each(|document| visit_field("", document, visitor));
}

fn visit_field(field: &str, value: &mut Value, visitor: &mut dyn FnMut(Part<'_>)) {
    let has_kind = value["kind"].as_str().is_some_and(|kind| kind != "Scenario");
    if has_kind && value["metadata"].is_object() {
        return visitor(Part::Object(value));
    }

    match value {
        Value::Object(fields) => {
            for (name, value) in fields {
                match value {
                    Value::String(text) if field == "files" => visitor(Part::File { name, text }),
                    _ => visit_field(name, value, visitor),
                }
            }
        }
        Value::Array(items) => items.iter_mut().for_each(|item| visit_field(field, item, visitor)),
        Value::String(line) if COMMAND_FIELDS.contains(&field) => visitor(Part::Command(line)),
        _ => {}
    }
}

pub(crate) fn visit_texts(value: &mut Value, visitor: &mut dyn FnMut(&mut String)) {
    match value {
        Value::String(text) => visitor(text),
        Value::Array(items) => items.iter_mut().for_each(|item| visit_texts(item, visitor)),
        Value::Object(fields) => fields.values_mut().for_each(|value| visit_texts(value, visitor)),
        _ => {}
    }
}
