//! Conversions between objects, their keys and references to them.

use podlab_model::core::ObjectReference;
use podlab_model::{Kind, Meta, ObjectKey};

pub(crate) fn key_of(kind: Kind, meta: &impl Meta) -> ObjectKey {
    ObjectKey::new(kind, meta.namespace(), meta.name())
}

/// The subject of an Event about an object of the core group. It has no UID, as the object may be
/// gone.
pub(crate) fn core_reference(key: &ObjectKey) -> ObjectReference {
    ObjectReference {
        api_version: Some("v1".to_owned()),
        kind: Some(key.kind.name().to_owned()),
        namespace: Some(key.namespace.to_string()),
        name: Some(key.name.to_string()),
        ..ObjectReference::default()
    }
}
