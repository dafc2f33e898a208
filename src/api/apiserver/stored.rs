//! The values that the API server stores in etcd: an object and the cause of its last change.
//!
//! The revision of a value is known only once etcd has applied it; as in Kubernetes it is put into
//! `metadata.resourceVersion` when the value is first read. After that every server and every watch
//! shares that copy.

use std::sync::Arc;

use podlab_engine::CauseId;
use podlab_etcd::{KeyValue, Revision, Value};
use podlab_model::pod_event::StoredPodEvent;
use podlab_model::{Kind, Meta, Object, ObjectKey, Resource};

use super::encryption::Key;
use super::held_bytes;
use super::managed_fields::Ownership;
use super::object_cell::ObjectCell;

/// The estimated size of an allocation or deletion record, in bytes.
const RECORD_SIZE: u64 = 64;
/// The estimated size of an Event, in bytes.
const EVENT_SIZE: u64 = 500;

/// A value in etcd. Cloning it copies a pointer.
#[derive(Clone, Debug)]
pub struct Stored(Arc<Inner>);

/// What a new value holds.
#[derive(Clone, Debug, PartialEq)]
pub enum Record {
    Object(Object),
    /// An allocated node port.
    Allocation,
    /// The most recently deleted object. An etcd delete has no value to carry its cause, so podlab
    /// writes this record in the same transaction.
    Deletion(ObjectKey),
}

#[derive(Debug)]
struct Inner {
    content: Content,
    cause: CauseId,
    ownership: Ownership,
    size: u64,
    held_bytes: u32,
    encryption_key: Option<Arc<Key>>,
}

#[derive(Debug)]
enum Content {
    Object(ObjectCell),
    Allocation,
    Deletion(Box<ObjectKey>),
    /// Written by another client of etcd; only its size is known.
    Opaque,
}

impl Stored {
    /// A value without managed fields.
    #[must_use]
    pub fn new(record: Record, cause: CauseId) -> Self {
        Self::with_ownership(record, cause, Ownership::default())
    }

    #[must_use]
    pub(crate) fn with_ownership(record: Record, cause: CauseId, ownership: Ownership) -> Self {
        let (size, held_bytes) = match &record {
            Record::Object(object) => {
                let data = data_size(object);
                (estimate_size(object, data), held_bytes::of(object, data))
            }
            _ => (RECORD_SIZE, 0),
        };

        let content = match record {
            Record::Object(object) => Content::Object(ObjectCell::new(object)),
            Record::Allocation => Content::Allocation,
            Record::Deletion(key) => Content::Deletion(Box::new(key)),
        };
        Self(Arc::new(Inner { content, cause, ownership, size, held_bytes, encryption_key: None }))
    }

    /// An Event about a Pod, which is stored in a compact form.
    pub(crate) fn of_event(event: StoredPodEvent, cause: CauseId, ownership: Ownership) -> Self {
        Self(Arc::new(Inner {
            content: Content::Object(ObjectCell::of_event(event)),
            cause,
            ownership,
            size: EVENT_SIZE,
            held_bytes: 0,
            encryption_key: None,
        }))
    }

    /// A value of `size` bytes that another client of etcd wrote.
    #[must_use]
    pub fn opaque(size: u64, cause: CauseId) -> Self {
        Self(Arc::new(Inner {
            content: Content::Opaque,
            cause,
            ownership: Ownership::default(),
            size,
            held_bytes: 0,
            encryption_key: None,
        }))
    }

    /// The same object, which only a server with this key can read.
    pub(crate) fn encrypted_with(&self, key: &Arc<Key>) -> Self {
        let object = self.copy().expect("only objects are encrypted");
        Self(Arc::new(Inner {
            content: Content::Object(ObjectCell::new(object)),
            ownership: self.0.ownership.clone(),
            encryption_key: Some(Arc::clone(key)),
            ..*self.0
        }))
    }

    pub(crate) fn encryption_key(&self) -> Option<&Arc<Key>> {
        self.0.encryption_key.as_ref()
    }

    #[must_use]
    pub fn cause(&self) -> CauseId {
        self.0.cause
    }

    #[must_use]
    pub(crate) fn ownership(&self) -> &Ownership {
        &self.0.ownership
    }

    /// The deleted object, if this is a deletion record.
    #[must_use]
    pub(crate) fn deleted(&self) -> Option<&ObjectKey> {
        match &self.0.content {
            Content::Deletion(key) => Some(key),
            _ => None,
        }
    }

    /// The object, whose resourceVersion means nothing.
    pub(crate) fn copy(&self) -> Option<Object> {
        self.cell().map(ObjectCell::copy)
    }

    /// The object with `revision` as its resourceVersion; `None` when it holds something else.
    #[must_use]
    pub(crate) fn object_at(&self, revision: Revision) -> Option<Object> {
        Some(self.cell()?.at(revision))
    }

    /// The object of an entry, with the revision of its last change.
    #[must_use]
    pub fn read(entry: &KeyValue<Self>) -> Option<Object> {
        entry.value.object_at(entry.mod_revision)
    }

    /// Like `read`, optionally with `metadata.managedFields`.
    #[must_use]
    pub(crate) fn read_for_response(
        entry: &KeyValue<Self>,
        managed_fields: bool,
    ) -> Option<Object> {
        let object = Self::read(entry)?;
        Some(if managed_fields {
            entry.value.ownership().with_managed_fields(object)
        } else {
            object
        })
    }

    /// Like `read`, for a kind known at compile time.
    #[must_use]
    pub fn read_as<R: Resource>(entry: &KeyValue<Self>) -> Option<Arc<R>> {
        R::of(&Self::read(entry)?).cloned()
    }

    /// The kind of the object, without unpacking it.
    #[must_use]
    pub fn kind(&self) -> Option<Kind> {
        self.cell().map(|cell| cell.kind())
    }

    /// False if this is certainly not an Event about an object of that name. Does not unpack it.
    #[must_use]
    pub fn may_involve(&self, name: &str) -> bool {
        self.cell().is_some_and(|cell| cell.may_involve(name))
    }

    /// The node of a Pod, without unpacking it; empty for everything else.
    pub(crate) fn node(&self) -> Arc<str> {
        self.cell().and_then(|cell| cell.node()).unwrap_or_default()
    }

    pub(crate) fn cell(&self) -> Option<&ObjectCell> {
        let Content::Object(cell) = &self.0.content else { return None };
        Some(cell)
    }
}

/// Pointer equality: a value is written once and then shared.
impl PartialEq for Stored {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

impl Value for Stored {
    fn size(&self) -> u64 {
        self.0.size
    }

    fn held_bytes(&self) -> u64 {
        self.0.held_bytes.into()
    }
}

/// A copy of the object with this resourceVersion.
pub(super) fn with_revision(object: &Object, revision: Revision) -> Object {
    let mut object = object.clone();
    object.set_revision(revision.0);
    object
}

/// The approximate protobuf size in bytes: a typical size for the kind, plus its [`data_size`].
fn estimate_size(object: &Object, data_size: usize) -> u64 {
    let typical = match object.kind() {
        Kind::IPAddress | Kind::ServiceCIDR => return RECORD_SIZE,
        Kind::Pod => 2_600,
        Kind::Node => 3_500,
        Kind::Deployment | Kind::ReplicaSet => 1_400,
        Kind::EndpointSlice => 900,
        Kind::Event => EVENT_SIZE,
        _ => 300,
    };
    typical + data_size as u64
}

/// The bytes of data, labels and annotations.
fn data_size(object: &Object) -> usize {
    let data = match object {
        // The same in every namespace; it counts as part of the typical size.
        Object::ConfigMap(_) if object.name() == "kube-root-ca.crt" => 0,
        Object::ConfigMap(map) => map.data.as_ref().map_or(0, map_size),
        Object::Secret(secret) => {
            secret.data.iter().flatten().map(|(key, value)| key.len() + value.0.len()).sum()
        }
        _ => 0,
    };
    data + map_size(object.label_map()) + object.common().annotations.as_ref().map_or(0, map_size)
}

fn map_size(map: &std::collections::BTreeMap<String, String>) -> usize {
    map.iter().map(|(key, value)| key.len() + value.len()).sum()
}
