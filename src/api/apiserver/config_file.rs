//! Reads a configuration file of the server, and checks it against its Go type as Go's decoder does.
//!
//! Source: `apimachinery/pkg/runtime/serializer/json/json.go`, `sigs.k8s.io/json`.

use serde_json::Value;

use podlab_model::{json_error, yaml};

/// A Go struct of the package `v1`.
pub(crate) struct Struct {
    pub(crate) name: &'static str,
    pub(crate) fields: &'static [(&'static str, Type)],
}

pub(crate) enum Type {
    /// A string type, by its Go name.
    Text(&'static str),
    Bool,
    Struct(&'static Struct),
    List(&'static Type),
    /// Not looked into.
    Any,
}

pub(crate) const STRING: Type = Type::Text("string");
pub(crate) const STRINGS: Type = Type::List(&STRING);

/// The first document of a file; null if it has none.
pub(crate) fn read(text: &str) -> Result<Value, String> {
    let documents = yaml::read("", text).map_err(|error| {
        error.message.trim_start_matches("error converting YAML to JSON: ").to_owned()
    })?;
    Ok(documents.into_iter().next().map_or(Value::Null, |document| document.value))
}

/// Fails if a field has the wrong type. Returns the complaint of a strict decoder, if it has one.
pub(crate) fn check(value: &Value, root: &'static Struct) -> Result<Option<String>, String> {
    let mut checker = Checker { unknown: Vec::new() };
    checker.check_fields(value, root, "", "")?;

    let unknown = checker.unknown.join(", ");
    Ok((!unknown.is_empty()).then(|| format!("strict decoding error: {unknown}")))
}

/// The items of a list, which may be absent.
pub(crate) fn items(value: &Value) -> &[Value] {
    value.as_array().map(Vec::as_slice).unwrap_or_default()
}

/// An absent string is empty, as in Go.
pub(crate) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

pub(crate) fn texts(value: &Value) -> Vec<String> {
    items(value).iter().map(|item| text(item).to_owned()).collect()
}

struct Checker {
    unknown: Vec<String>,
}

/// Where a value stands.
struct Place<'a> {
    holder: &'static Struct,
    /// `rules[0].level`
    path: &'a str,
    /// `rules.level`
    names: &'a str,
}

impl Checker {
    /// `path` and `names` are empty or end with a dot.
    fn check_fields(
        &mut self,
        value: &Value,
        holder: &'static Struct,
        path: &str,
        names: &str,
    ) -> Result<(), String> {
        for (name, value) in value.as_object().into_iter().flatten() {
            let path = format!("{path}{name}");
            match holder.fields.iter().find(|(known, _)| known == name) {
                None => self.unknown.push(format!("unknown field \"{path}\"")),
                Some((_, type_)) => {
                    let names = format!("{names}{name}");
                    self.check_value(value, type_, &Place { holder, path: &path, names: &names })?;
                }
            }
        }
        Ok(())
    }

    fn check_value(&mut self, value: &Value, type_: &Type, at: &Place<'_>) -> Result<(), String> {
        match (type_, value) {
            (Type::Any, _)
            | (_, Value::Null)
            | (Type::Text(_), Value::String(_))
            | (Type::Bool, Value::Bool(_)) => Ok(()),
            (Type::Struct(inner), Value::Object(_)) => {
                self.check_fields(value, inner, &format!("{}.", at.path), &format!("{}.", at.names))
            }
            (Type::List(inner), Value::Array(items)) => {
                items.iter().enumerate().try_for_each(|(index, item)| {
                    let path = format!("{}[{index}]", at.path);
                    self.check_value(item, inner, &Place { path: &path, ..*at })
                })
            }
            _ => {
                let field = format!("{}.{}", at.holder.name, at.names);
                Err(json_error::field_mismatch(value, &field, &type_.go_name()))
            }
        }
    }
}

impl Type {
    fn go_name(&self) -> String {
        match self {
            Self::Text(name) => (*name).to_owned(),
            Self::Bool => "bool".to_owned(),
            Self::Struct(inner) => format!("v1.{}", inner.name),
            Self::List(inner) => format!("[]{}", inner.go_name()),
            Self::Any => "interface {}".to_owned(),
        }
    }
}
