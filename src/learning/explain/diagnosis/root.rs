//! The end of a chain: what somebody wrote or caused, and the entry of the trace that says who.

use std::sync::Arc;

use podlab_apiserver::{Stored, storage_key};
use podlab_cluster::Cluster;
use podlab_engine::{Cause, CauseId};
use podlab_etcd::{KeyRange, KeyValue};
use podlab_model::ObjectKey;
use serde_json::Value;

use super::field::Field;
use crate::{Actor, CauseDetail};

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

impl Culprit {
    /// The latest fault with one of these [names](podlab_cluster::Fault::name) whose
    /// [target](podlab_cluster::Fault::target) names `target`, or names nothing in particular.
    pub(super) fn fault(cluster: &Cluster, names: &[&str], target: &str) -> Option<Self> {
        Self::action(cluster, &|cause| {
            let is_everywhere = cause.object.is_empty() || cause.object.ends_with("every machine");
            let is_named = cause.object.split([' ', ',']).any(|word| word == target);
            Actor::named(&cause.actor) == Actor::Fault
                && names.contains(&cause.verb)
                && (target.is_empty() || is_everywhere || is_named)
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
                let source = field.source(cluster);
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
    let since_creation = own.take_while(|(_, cause)| cause.verb != "create");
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
    let (id, _) = causes.find(|(_, cause)| cause.verb == "create" && *cause.object == *path)?;
    is_unchanged.then_some(id)
}
