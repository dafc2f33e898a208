//! An image with `from:`, which is described as a known one but for what it says itself.

use serde_json::{Map, Value, json};

use podlab_model::from_value;

use super::ImageSpec;

/// A description without what only its own repository has.
#[must_use]
pub fn base(name: &str, spec: &ImageSpec) -> ImageSpec {
    ImageSpec {
        name: String::new(),
        about: format!("Behaves like {name}."),
        aliases: Vec::new(),
        tags: Vec::new(),
        versions: Vec::new(),
        variants: Vec::new(),
        credentials: None,
        ..spec.clone()
    }
}

/// Mappings such as `env` are added to, and so is a program of the same path. The rest is replaced.
///
/// # Errors
/// If `own` is no image.
pub fn merge(base: &ImageSpec, own: &Value) -> Result<ImageSpec, String> {
    let mut merged = json!(base);
    for (field, value) in fields(own).filter(|(field, _)| *field != "from") {
        match (&mut merged[field], value) {
            (Value::Object(known), Value::Object(more)) => known.extend(more.clone()),
            (Value::Array(known), Value::Array(programs)) if field == "programs" => {
                for program in programs {
                    merge_program(known, program);
                }
            }
            (known, _) => known.clone_from(value),
        }
    }
    from_value(merged).map_err(|error| error.to_string())
}

fn merge_program(known: &mut Vec<Value>, own: &Value) {
    let Some(program) = known.iter_mut().find(|program| program["path"] == own["path"]) else {
        return known.push(own.clone());
    };
    for (field, value) in fields(own) {
        program[field] = value.clone();
    }
}

fn fields(mapping: &Value) -> impl Iterator<Item = (&String, &Value)> {
    mapping.as_object().into_iter().flat_map(Map::iter).filter(|(_, value)| !value.is_null())
}
