//! Compares a document with the schema of its kind. The server stops at the first value that it
//! cannot decode, and does not say where that is.

use podlab_model::decode::canonical_base64;
use podlab_model::{Quantity, schema};
use serde_json::Value;

use crate::diagnosis::field::{escape, unescape};

/// What the schema allows at one place.
#[derive(Clone, Copy)]
pub(super) struct Shape<'s> {
    root: &'s Value,
    schema: &'s Value,
    is_quantity: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Type {
    Fields,
    List,
    Text,
    Number,
    Truth,
}

#[derive(Clone, Copy)]
pub(super) enum Misfit {
    UnknownField,
    Wants(Type),
    Quantity,
    Base64,
}

impl Type {
    pub(super) fn of(value: &Value) -> Self {
        match value {
            Value::Object(_) => Self::Fields,
            Value::Array(_) => Self::List,
            Value::String(_) | Value::Null => Self::Text,
            Value::Number(_) => Self::Number,
            Value::Bool(_) => Self::Truth,
        }
    }

    /// For a text to choose by.
    pub(super) fn as_str(self) -> &'static str {
        match self {
            Self::Fields => "fields",
            Self::List => "list",
            Self::Text => "text",
            Self::Number => "number",
            Self::Truth => "truth",
        }
    }
}

impl<'s> Shape<'s> {
    pub(super) fn new(root: &'s Value) -> Self {
        Self { root, schema: root, is_quantity: false }
    }

    /// That of a field, of a value in a map, or of an item.
    pub(super) fn child(self, step: &str) -> Option<Self> {
        let own = self.schema;
        let places = [&own["properties"][step], &own["additionalProperties"], &own["items"]];
        let schema = places.into_iter().find(|it| it.is_object())?;

        let reference = schema["$ref"].as_str();
        let schema = reference.map_or(Some(schema), |it| schema::resolve(self.root, it))?;
        let is_quantity = reference.is_some_and(|it| it.ends_with(".Quantity"));
        Some(Self { schema, is_quantity, ..self })
    }

    /// That of a field, or of its items if it is a list.
    pub(super) fn within(self, name: &str) -> Option<Self> {
        let field = self.child(name)?;
        if field.schema["type"] == "array" { field.child("0") } else { Some(field) }
    }

    pub(super) fn at(self, pointer: &str) -> Option<Self> {
        pointer.split('/').skip(1).try_fold(self, |shape, step| shape.child(&unescape(step)))
    }

    pub(super) fn fields(self) -> impl Iterator<Item = &'s str> {
        self.schema["properties"].as_object().into_iter().flatten().map(|(name, _)| name.as_str())
    }

    pub(super) fn has_field(self, name: &str) -> bool {
        self.schema["properties"].get(name).is_some()
    }

    /// Whether its author chooses the keys, as with labels.
    pub(super) fn is_map(self) -> bool {
        self.schema["additionalProperties"].is_object()
    }

    pub(super) fn required(self) -> Vec<&'s str> {
        self.schema["required"].as_array().into_iter().flatten().filter_map(Value::as_str).collect()
    }

    /// The type that the value would have to have, if it has another.
    fn wants(self, value: &Value) -> Option<Type> {
        let wanted = match self.schema["type"].as_str() {
            Some("object") => Type::Fields,
            Some("array") => Type::List,
            Some("string") => Type::Text,
            Some("integer" | "number") => Type::Number,
            Some("boolean") => Type::Truth,
            _ if self.schema["x-kubernetes-int-or-string"] == true && !value.is_number() => {
                Type::Text
            }
            _ => return None,
        };
        let is_fraction = self.schema["type"] == "integer" && value.is_f64();
        (!value.is_null() && Type::of(value) != wanted || is_fraction).then_some(wanted)
    }

    /// Reports each place that does not fit, with its pointer.
    pub(super) fn check(self, value: &Value, pointer: &str, report: &mut dyn FnMut(&str, Misfit)) {
        if let Some(wanted) = self.wants(value) {
            return report(pointer, Misfit::Wants(wanted));
        }
        match value.as_str() {
            Some(text) if self.is_quantity && Quantity::canonical(text).is_err() => {
                report(pointer, Misfit::Quantity)
            }
            Some(text) if self.schema["format"] == "byte" && canonical_base64(text).is_err() => {
                report(pointer, Misfit::Base64)
            }
            _ => {}
        }

        let is_closed = self.fields().next().is_some()
            && self.schema["x-kubernetes-preserve-unknown-fields"] != true;
        for (step, inner) in children(value) {
            let pointer = format!("{pointer}/{}", escape(&step));
            match self.child(&step) {
                Some(shape) => shape.check(inner, &pointer, report),
                None if is_closed => report(&pointer, Misfit::UnknownField),
                None => {}
            }
        }
    }
}

/// The fields of an object by their names, or the items of a list by their indices.
pub(super) fn children(value: &Value) -> Vec<(String, &Value)> {
    match value {
        Value::Object(fields) => fields.iter().map(|(name, it)| (name.clone(), it)).collect(),
        Value::Array(items) => {
            items.iter().enumerate().map(|(at, it)| (at.to_string(), it)).collect()
        }
        _ => Vec::new(),
    }
}

/// A value and all that is inside it, with their pointers.
pub(super) fn descendants<'v>(value: &'v Value, pointer: &str) -> Vec<(String, &'v Value)> {
    let mut all = vec![(pointer.to_owned(), value)];
    for (step, inner) in children(value) {
        all.extend(descendants(inner, &format!("{pointer}/{}", escape(&step))));
    }
    all
}
