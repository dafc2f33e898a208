//! The end of a chain: what somebody wrote or caused, and the entry of the trace that says who.

use std::sync::Arc;

use podlab_apiserver::{Stored, storage_key};
use podlab_cluster::{Cluster, Fault};
use podlab_engine::{Cause, CauseId};
use podlab_etcd::{KeyRange, KeyValue};
use podlab_model::ObjectKey;
use serde_json::Value;

use super::field::Field;
use super::origin;
use crate::{CauseDetail, CauseVerb};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Root {
    pub culprit: Culprit,
    /// The write or the fault in the trace, if that is known. Its chain leads to who did it.
    pub cause: Option<CauseId>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Culprit {
    /// A field has this value, or is absent.
    Field(Field),
    /// This object was deleted.
    Deletion(ObjectKey),
    File {
        machine: Arc<str>,
        path: String,
    },
    /// An entry of the trace: a fault, a command on a machine, a part that has worn out.
    Action(CauseId),
}

pub(super) type FaultKind = fn(&Fault) -> bool;

/// The [`FaultKind`] of some variants of [`Fault`]: `fault_kind!(NodeDown | NodeShutdown)`.
macro_rules! fault_kind {
    ($($variant:ident)|+) => {
        (|fault| matches!(fault, $(podlab_cluster::Fault::$variant { .. })|+)) as $crate::diagnosis::root::FaultKind
    };
}

pub(super) use fault_kind;

impl Culprit {
    /// The latest fault of a kind whose [target](Fault::target) names `target`, or names nothing in
    /// particular. [`fault_kind!`] gives `is_of_kind`.
    pub(super) fn fault(cluster: &Cluster, is_of_kind: FaultKind, target: &str) -> Option<Self> {
        Self::injection(cluster, &|fault, cause| {
            let is_everywhere = cause.object.is_empty() || cause.object.ends_with("every machine");
            let is_named = cause.object.split([' ', ',']).any(|word| word == target);
            is_of_kind(fault) && (target.is_empty() || is_everywhere || is_named)
        })
    }

    /// The latest fault that is wanted. One that the cluster has refused does not count.
    pub(super) fn injection(
        cluster: &Cluster,
        is_wanted: &dyn Fn(&Fault, &Cause) -> bool,
    ) -> Option<Self> {
        let trace = cluster.trace();
        let mut causes = trace.iter().rev();
        let found = causes
            .find(|(id, cause)| trace.detail(*id).is_some_and(|fault| is_wanted(fault, cause)));
        found.map(|(id, _)| Self::Action(id))
    }

    /// The latest command that has all these words, with the name of its program among them.
    pub(super) fn command(cluster: &Cluster, words: &[&str]) -> Option<Self> {
        Self::action(cluster, &|cause| {
            let typed = cause.text.split([' ', '\n', '\'', '"']).chain([&*cause.actor]);
            CauseVerb::Run.is_of(cause)
                && words.iter().all(|word| typed.clone().any(|own| own == *word))
        })
    }

    /// The latest entry of the trace that is wanted.
    pub(super) fn action(cluster: &Cluster, is_wanted: &dyn Fn(&Cause) -> bool) -> Option<Self> {
        let mut causes = cluster.trace().iter().rev();
        causes.find(|(_, cause)| is_wanted(cause)).map(|(id, _)| Self::Action(id))
    }

    /// The deletion of an object; `None` if it has never existed.
    pub(super) fn deletion(cluster: &Cluster, key: &ObjectKey) -> Option<Self> {
        deletion_of(cluster, key).map(|_| Self::Deletion(key.clone()))
    }
}

impl Root {
    pub(super) fn find(cluster: &Cluster, culprit: Culprit) -> Self {
        match culprit {
            Culprit::Field(field) => {
                // A value that the template has too was written there, whatever the defaults are.
                let source = field.source(cluster);
                let source = origin::admitted_from(cluster, &source).unwrap_or(source);
                let cause = write_of(cluster, &source);
                Self { culprit: Culprit::Field(source), cause }
            }
            Culprit::Deletion(ref key) => Self { cause: deletion_of(cluster, key), culprit },
            Culprit::File { .. } => Self { culprit, cause: None },
            Culprit::Action(cause) => Self { culprit, cause: Some(cause) },
        }
    }
}

/// The first of the requests that have deleted the last object of this name. Later ones come from
/// the kubelet or a controller, which only complete it.
fn deletion_of(cluster: &Cluster, key: &ObjectKey) -> Option<CauseId> {
    let trace = cluster.trace();
    let path = key.path();
    let own = trace.iter().rev().filter(|(_, cause)| *cause.object == *path);
    let since_creation = own.take_while(|(_, cause)| !CauseVerb::Create.is_of(cause));
    let is_deletion =
        |id| matches!(trace.detail(id), Some(CauseDetail::Deleted | CauseDetail::Evicted));
    since_creation.map(|(id, _)| id).filter(|id| is_deletion(*id)).last()
}

/// The write that has given a field its present value.
fn write_of(cluster: &Cluster, field: &Field) -> Option<CauseId> {
    let store = cluster.store()?;
    let ObjectKey { kind, namespace, name } = &field.object;
    let range = KeyRange::key(storage_key::for_object(*kind, namespace, name));

    let present = field.value(cluster);
    for change in store.events(&range, store.compacted()).ok()?.rev() {
        let cause = change.current.as_ref()?.value.cause();
        let before = change.previous.as_ref().map(|entry| value_in(entry, field));
        if before.is_none_or(|before| before != present) {
            return cause.is_some().then_some(cause);
        }
    }
    only_old_write(cluster, &field.object)
}

fn value_in(entry: &KeyValue<Stored>, field: &Field) -> Option<Value> {
    Stored::read(entry)?.to_value().pointer(&field.pointer).cloned()
}

/// etcd keeps only minutes of history. An older value is known to come from the creation of the
/// object if its spec has never changed.
fn only_old_write(cluster: &Cluster, key: &ObjectKey) -> Option<CauseId> {
    let is_unchanged = cluster.object(key)?.meta().generation == Some(1);
    let path = key.path();
    let mut causes = cluster.trace().iter().rev();
    let (id, _) =
        causes.find(|(_, cause)| CauseVerb::Create.is_of(cause) && *cause.object == *path)?;
    is_unchanged.then_some(id)
}
