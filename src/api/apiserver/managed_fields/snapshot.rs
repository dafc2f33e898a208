//! Compact snapshots of object states, for the write records of `Ownership`.

use std::sync::Arc;

use podlab_engine::CauseId;
use podlab_model::core::PodSpec;
use podlab_model::per_pod_spec::PerPodSpec;
use podlab_model::{LazyMeta, LazyPodStatus, Meta, Object, Pod};

use crate::pod_interner::PodInterner;
use crate::stored::{Record, Stored};

#[derive(Clone, Debug)]
pub(crate) enum Snapshot {
    /// Pods are very numerous, so their specs and statuses are interned.
    Pod(Arc<PodSnapshot>),
    /// Any other object, shared.
    Object(Stored),
    /// Equal to the state that followed it.
    Next,
}

#[derive(Debug)]
pub(crate) struct PodSnapshot {
    /// `None` where labels, annotations, owners and finalizers are those of the next state.
    meta: Option<Box<LazyMeta>>,
    spec: Arc<PodSpec>,
    status: Arc<LazyPodStatus>,
    own: PerPodSpec,
}

impl Snapshot {
    /// `object` is that of `stored`. A snapshot that shares it is packed with the history.
    pub(super) fn of_stored(
        stored: &Stored,
        object: &Object,
        next: &Object,
        interner: &mut PodInterner,
    ) -> Self {
        match object {
            Object::Node(_) => Self::Object(stored.clone()),
            _ => Self::capture(object, Some(next), interner),
        }
    }

    /// `next` is the following state, if it is already known.
    pub(crate) fn capture(
        object: &Object,
        next: Option<&Object>,
        interner: &mut PodInterner,
    ) -> Self {
        let Object::Pod(pod) = object else {
            return Self::Object(Stored::new(Record::Object(object.clone()), CauseId::NONE));
        };

        let meta =
            next.filter(|next| !same_meta(object, *next)).map(|_| Box::new(pod.metadata.clone()));
        let spec = match next {
            Some(Object::Pod(next)) if Arc::ptr_eq(&next.spec, &pod.spec) => Arc::clone(&pod.spec),
            _ => interner.intern_submitted_spec(pod),
        };
        let status = interner.intern_status(&pod.status);
        let own = pod.per_pod_spec().clone();

        Self::Pod(Arc::new(PodSnapshot { meta, spec, status, own }))
    }

    /// Rebuilds the object; `next` is the state that followed it.
    pub(super) fn restore(&self, next: &Object) -> Object {
        match self {
            Self::Object(value) => value.copy().expect("a snapshot is of an object"),
            Self::Next => next.clone(),
            Self::Pod(snapshot) => {
                let PodSnapshot { meta, spec, status, own } = &**snapshot;
                let next = next.get::<Pod>().expect("a Pod stays a Pod");
                let meta = meta.as_deref().unwrap_or(&next.metadata).clone();
                let mut pod = Pod::from_parts(meta, Arc::clone(spec), own.clone());
                pod.status = Arc::clone(status);
                pod.into()
            }
        }
    }
}

/// Whether the client-writable metadata is equal.
pub(crate) fn same_meta(one: &impl Meta, other: &impl Meta) -> bool {
    let one = one.common();
    let other = other.common();
    one.shares_common(other)
        || one.labels == other.labels
            && one.annotations == other.annotations
            && one.owner_references == other.owner_references
            && one.finalizers == other.finalizers
}
