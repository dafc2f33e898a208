//! Struct literals in CEL mutations: `Object.spec{replicas: 2}` and `JSONPatch{op: "add", path:
//! "/metadata/labels", value: {}}`.
//!
//! These types are not predeclared; each expression gets an environment with those that it names.
//! Each value is tagged with its type name, which must match its path in the object.
//!
//! Source: `apiserver/pkg/cel/mutation`.

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};

use ::cel::common::types::Type;
use ::cel::common::value::{CowVal, Val};
use ::cel::{Env, ExecutionError, StructType};
use podlab_engine::SortedSet;
use regex::Regex;
use serde_json::Value;

use super::value;

/// The key of a value's type tag; it cannot collide with a field name.
const TYPE_KEY: &str = "\0type";
const JSON_PATCH: &str = "JSONPatch";

/// `Object{`, `Object.spec.template{`, `JSONPatch{`.
static LITERALS: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r"\b(Object(?:\.[A-Za-z_]\w*)*|JSONPatch)\s*\{").expect("the pattern is valid")
});

struct LiteralType(Type);

impl StructType for LiteralType {
    fn get_type(&self) -> &Type {
        &self.0
    }

    fn new_value<'b, 'v>(
        &self,
        fields: BTreeMap<String, CowVal<'b, 'v>>,
    ) -> Result<Box<dyn Val + 'v>, ExecutionError> {
        let name = self.0.name();
        let mut entries = vec![(TYPE_KEY.to_owned(), value::text(name))];
        for (field, field_value) in fields {
            let json = value::to_json(&*field_value).ok_or_else(|| {
                ExecutionError::function_error(name, format!("unsupported value of field {field}"))
            })?;
            entries.push((field, value::from_json(&json)));
        }
        Ok(Box::new(value::Map::new(entries)))
    }
}

/// Builds an environment with the struct types that `source` uses; `None` if it uses none.
pub(super) fn declare(source: &str, env: impl FnOnce() -> Env) -> Option<Arc<Env>> {
    let found = LITERALS.captures_iter(source);
    let names: SortedSet<String> = found.map(|one| one[1].to_owned()).collect();
    if names.is_empty() {
        return None;
    }

    let mut env = env();
    for name in names {
        // Each name is declared once.
        let _ = env.add_type(LiteralType(Type::new_opaque_type(name)));
    }
    Some(Arc::new(env))
}

/// The result of a mutation expression, with type tags.
#[derive(Clone, Debug, PartialEq)]
pub struct Constructed(pub(super) Value);

impl Constructed {
    /// Returns the object after checking that it has type `type_` and that nested type names match
    /// their paths.
    pub fn object(&self, type_: &str) -> Result<Value, String> {
        if self.0.get(TYPE_KEY).is_none() {
            return Err(format!("must evaluate to {type_}"));
        }

        let mut errors = Vec::new();
        check_type_names(&self.0, type_, &mut errors);
        if errors.is_empty() { Ok(strip_type_names(&self.0)) } else { Err(errors.join("\n")) }
    }

    /// The operations of a JSON patch.
    ///
    /// # Errors
    /// If the value is not a list of `JSONPatch`, or a nested type name does not match its path.
    pub fn json_patch(&self) -> Result<Value, String> {
        let Some(operations) = self.0.as_array() else {
            return Err("JSONPatchType.expression should evaluate to array".to_owned());
        };

        let mut errors = Vec::new();
        for operation in operations {
            if operation[TYPE_KEY] != JSON_PATCH {
                return Err(
                    "JSONPatchType.expression should evaluate to array of JSONPatch".to_owned()
                );
            }
            if let Some(type_) = operation["value"].get(TYPE_KEY).and_then(Value::as_str) {
                check_type_names(&operation["value"], type_, &mut errors);
            }
        }

        if errors.is_empty() { Ok(strip_type_names(&self.0)) } else { Err(errors.join("\n")) }
    }
}

/// Plain maps and lists add no segment to the expected name. Source: `typeCheck`.
fn check_type_names(value: &Value, expected: &str, errors: &mut Vec<String>) {
    match value {
        Value::Object(fields) => {
            let Some(type_) = fields.get(TYPE_KEY).and_then(Value::as_str) else {
                for value in fields.values() {
                    check_type_names(value, expected, errors);
                }
                return;
            };

            if type_ != expected {
                errors.push(format!(
                    "unexpected type name \"{type_}\", expected \"{expected}\", which matches \
                         field name path from root Object type"
                ));
            }

            for (name, value) in fields.iter().filter(|(name, _)| *name != TYPE_KEY) {
                check_type_names(value, &format!("{expected}.{name}"), errors);
            }
        }
        Value::Array(items) => {
            for item in items {
                check_type_names(item, expected, errors);
            }
        }
        _ => {}
    }
}

fn strip_type_names(value: &Value) -> Value {
    match value {
        Value::Object(fields) => {
            let fields = fields.iter().filter(|(name, _)| *name != TYPE_KEY);
            fields.map(|(name, value)| (name.clone(), strip_type_names(value))).collect()
        }
        Value::Array(items) => Value::Array(items.iter().map(strip_type_names).collect()),
        other => other.clone(),
    }
}
