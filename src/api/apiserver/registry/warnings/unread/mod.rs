//! podlab's own warnings, about valid fields and kinds that none of its components acts on.
//!
//! The `table` lists them by Go type, so one row covers a Pod and every template.

mod table;
#[cfg(test)]
mod tests;

use std::fmt;
use std::sync::{Arc, LazyLock};

use podlab_engine::SortedSet;
use podlab_model::api_types::{Cardinality, Field, Fields, META, MessageId, Type};
use podlab_model::{Kind, Meta, Object};
use serde_json::Value;

use crate::registry::service::validation::{TOPOLOGY_HINTS_ANNOTATION, TOPOLOGY_MODE_ANNOTATION};
use crate::request::{Body, Request};
use table::Row;

/// The kinds that can give a warning. Objects of the others are not even looked at.
static KINDS: LazyLock<SortedSet<Kind>> = LazyLock::new(|| {
    let may_warn = |kind: &Kind| match Row::of_kind(kind.name()) {
        Some(row) => !row.is_silent,
        None => type_of(*kind).is_some_and(has_warning),
    };
    Kind::all().filter(may_warn).collect()
});

/// A field, or a whole object, that has no effect in podlab. It displays as a sentence.
#[derive(Debug)]
pub struct UnreadField {
    path: String,
    value: Value,
    row: &'static Row,
}

impl UnreadField {
    /// Those of an object, at most one for each thing that does not happen.
    #[must_use]
    pub fn all_in(object: &Object) -> Vec<Self> {
        first_of_each_row(find(object))
    }

    /// Such as `spec.containers[0].volumeDevices`; empty for a whole object.
    #[must_use]
    pub fn path(&self) -> &str {
        &self.path
    }

    fn has_row_of(&self, other: &Self) -> bool {
        std::ptr::eq(self.row, other.row)
    }
}

impl fmt::Display for UnreadField {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let subject = if self.path.is_empty() { self.value.as_str() } else { None };
        write!(f, "{} is not modelled: {}", subject.unwrap_or(&self.path), self.row.text)
    }
}

/// The warnings about what a client has just set.
pub(crate) fn for_request(
    request: &Request,
    object: &Object,
    old: Option<&Object>,
) -> Vec<Arc<str>> {
    // Components send typed objects, and only pass on what a client has been warned about.
    if !matches!(request.body, Body::Manifest(_) | Body::Patch(..)) {
        return Vec::new();
    }
    // Controllers patch the owners and finalizers of many Pods.
    if let (Object::Pod(pod), Some(Object::Pod(old))) = (object, old)
        && pod.spec == old.spec
    {
        return Vec::new();
    }

    let mut found = find(object);
    if let Some(old) = old.filter(|_| !found.is_empty()) {
        // Paths are not compared, because they shift when an element is added to a list.
        for known in find(old) {
            let is_same = |new: &UnreadField| new.has_row_of(&known) && new.value == known.value;
            if let Some(index) = found.iter().position(is_same) {
                found.remove(index);
            }
        }
    }

    let mut warnings = Vec::from_iter(first_of_each_row(found).iter().map(ToString::to_string));
    if let Some(key) = asks_for_hints(object).filter(|_| old.and_then(asks_for_hints).is_none()) {
        warnings.push(format!(
            "metadata.annotations[{key}] is not modelled: it gives the endpoints no hints; \
             spec.trafficDistribution does"
        ));
    }
    warnings.iter().map(|warning| format!("podlab: {warning}").into()).collect()
}

/// The annotation with which a Service turns on topology aware routing. Source: `hintsEnabled`.
fn asks_for_hints(object: &Object) -> Option<&'static str> {
    let Object::Service(service) = object else { return None };
    let mut keys = [TOPOLOGY_HINTS_ANNOTATION, TOPOLOGY_MODE_ANNOTATION].into_iter();
    let key = keys.find(|key| service.metadata.annotation(key).is_some())?;
    matches!(service.metadata.annotation(key), Some("Auto" | "auto")).then_some(key)
}

/// The warning about a resize of the Pod as a whole, which the server drops.
pub(crate) fn for_resize(sent: &Object, old: &Object) -> Option<Arc<str>> {
    let (Object::Pod(sent), Object::Pod(old)) = (sent, old) else { return None };
    let text = "podlab: resizing spec.resources is not modelled: the Pod keeps its amounts";
    (sent.spec.resources != old.spec.resources).then(|| text.into())
}

fn first_of_each_row(found: Vec<UnreadField>) -> Vec<UnreadField> {
    let mut first: Vec<UnreadField> = Vec::new();
    for field in found {
        if !first.iter().any(|earlier| earlier.has_row_of(&field)) {
            first.push(field);
        }
    }
    first
}

fn find(object: &Object) -> Vec<UnreadField> {
    let kind = object.kind();
    if matches!(kind, Kind::Custom(_)) || !KINDS.contains(&kind) {
        return Vec::new();
    }
    if let Some(row) = Row::of_kind(kind.name()) {
        return vec![UnreadField { path: String::new(), value: kind.name().into(), row }];
    }

    let mut found = Vec::new();
    let id = type_of(kind).expect("a kind with warnings has a type");
    collect(id, &object.to_value(), "", &mut found);
    found
}

/// `prefix` is the path of `value`, with a dot at its end unless it is empty.
fn collect(id: MessageId, value: &Value, prefix: &str, found: &mut Vec<UnreadField>) {
    for field in input_fields(id) {
        let Some(name) = field.json else {
            if let Type::Message(inlined) = field.type_ {
                collect(inlined, value, prefix, found);
            }
            continue;
        };
        let Some(value) = value.get(name) else { continue };

        match (Row::of_field(id.1, name), field.type_, field.cardinality) {
            (Some(row), ..) => {
                if !row.is_silent && row.condition.holds_for(value) {
                    let path = format!("{prefix}{name}");
                    found.push(UnreadField { path, value: value.clone(), row });
                }
            }
            (None, Type::Message(inner), Cardinality::Single) => {
                collect(inner, value, &format!("{prefix}{name}."), found);
            }
            (None, Type::Message(inner), Cardinality::List) => {
                for (index, item) in value.as_array().into_iter().flatten().enumerate() {
                    collect(inner, item, &format!("{prefix}{name}[{index}]."), found);
                }
            }
            (None, ..) => {}
        }
    }
}

fn has_warning(id: MessageId) -> bool {
    input_fields(id).any(|field| match field.json.and_then(|name| Row::of_field(id.1, name)) {
        Some(row) => !row.is_silent,
        None => matches!(field.type_, Type::Message(inner) if has_warning(inner)),
    })
}

fn type_of(kind: Kind) -> Option<MessageId> {
    Fields::get().message_for_kind(&kind.api_version(), kind.name())
}

/// The fields of a type, without the status and without what all kinds share.
fn input_fields(id: MessageId) -> impl Iterator<Item = &'static Field> {
    let message = Fields::get().message(id).filter(|_| id.0 != META);
    let fields = message.into_iter().flat_map(|message| &message.fields);
    fields.filter(|field| !matches!(field.json, Some("metadata" | "status")))
}
