//! What the commands of an action have changed, and whether that is still so.
//!
//! It is read from the writes to etcd and from the trace, so it works for any failure or command.

use podlab_apiserver::{Stored, storage_key};
use podlab_cluster::fault::opposite;
use podlab_cluster::{Cluster, ControlPlaneProblem, Fault};
use podlab_engine::SortedSet;
use podlab_etcd::Revision;
use podlab_explain::CauseDetail;
use podlab_model::{Kind, Meta, Object, ObjectKey};
use serde_json::{Value, json};

use crate::recorder::is_by_command;
use crate::recording::{Ailment, Recording, State, Subject};

/// Something that a command on the workstation has done.
pub(super) enum Change {
    /// `old` is `None` for a creation, and `new` for a deletion.
    Write {
        key: ObjectKey,
        old: Option<Object>,
        new: Option<Object>,
    },
    Fault(Fault),
}

/// How far the store and the trace have been read.
#[derive(Clone, Copy)]
pub(super) struct Changes {
    revision: u64,
    causes: usize,
}

#[derive(Clone, Default)]
pub(super) struct Footprint {
    marks: Vec<Mark>,
    has_changes: bool,
}

#[derive(Clone, PartialEq)]
enum Mark {
    Field { object: ObjectKey, pointer: String, before: Value, after: Value },
    Created(ObjectKey),
    Deleted(ObjectKey),
    Disconnected(String),
    Fault(Fault),
    FullClaim { claim: ObjectKey, user: ObjectKey },
}

/// How much of a footprint is left, in ascending order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Presence {
    /// No change was seen.
    Unknown,
    Gone,
    /// A field has neither its old value nor the one that the action has set.
    Altered,
    Intact,
}

impl Changes {
    pub(super) fn from_now(cluster: &Cluster) -> Self {
        Self { revision: cluster.revision(), causes: cluster.trace().len() }
    }

    /// The changes since the last call.
    pub(super) fn advance(&mut self, cluster: &Cluster) -> Vec<Change> {
        let last = std::mem::replace(self, Self::from_now(cluster));
        let (trace, mut changes) = (cluster.trace(), Vec::new());

        let from = Revision(last.revision + 1);
        let store =
            cluster.store().filter(|store| (store.compacted()..=store.revision()).contains(&from));
        for (store, kind) in
            store.into_iter().flat_map(|store| Kind::all().map(move |kind| (store, kind)))
        {
            let range = storage_key::range(kind, "");
            for event in store.events(&range, from).expect("not compacted") {
                let Some(current) =
                    event.current.as_ref().filter(|it| is_by_command(cluster, it.value.cause()))
                else {
                    continue;
                };
                let Some(new) = Stored::read(current) else { continue };
                let old = event.previous.as_ref().and_then(|previous| Stored::read(previous));
                changes.push(Change::Write { key: new.key(), old, new: Some(new) });
            }
        }

        // etcd keeps no cause with a deletion.
        for (id, cause) in trace.iter_from(last.causes) {
            if let Some(fault) = trace.detail::<Fault>(id) {
                changes.push(Change::Fault(fault.clone()));
            } else if trace.detail(id) == Some(&CauseDetail::Deleted)
                && is_by_command(cluster, id)
                && let Some(key) = ObjectKey::from_path(&cause.object)
            {
                changes.push(Change::Write { key, old: None, new: None });
            }
        }
        changes
    }
}

impl Footprint {
    pub(super) fn is_empty(&self) -> bool {
        !self.has_changes
    }

    /// Whether it has left anything that could be taken back.
    pub(super) fn has_marks(&self) -> bool {
        !self.marks.is_empty()
    }

    pub(super) fn add_full_claim(&mut self, claim: ObjectKey, user: ObjectKey) {
        self.marks.push(Mark::FullClaim { claim, user });
    }

    pub(super) fn add(&mut self, change: Change, cluster: &Cluster) {
        self.has_changes = true;
        match change {
            Change::Fault(Fault::Partition { .. }) => {
                let names = cluster.nodes().iter().map(|node| &*node.name);
                let cut_off =
                    names.chain(cluster.control_plane_nodes().iter().map(|master| &*master.name));
                let cut_off = Vec::from_iter(
                    cut_off.filter(|name| cluster.is_partitioned(name)).map(str::to_owned),
                );
                self.marks.extend(cut_off.into_iter().map(Mark::Disconnected));
            }
            Change::Fault(fault) => self.marks.push(Mark::Fault(fault)),
            // A deleted Pod leaves nothing behind that could be repaired.
            Change::Write { key, new: None, .. } if key.kind == Kind::Pod => {}
            Change::Write { key, new: None, .. } => self.marks.push(Mark::Deleted(key)),
            Change::Write { key, old: None, .. } => self.marks.push(Mark::Created(key)),
            Change::Write { key, old: Some(old), new: Some(new) } => {
                self.add_fields(&key, String::new(), &settings(&old), &settings(&new));
            }
        }
    }

    fn add_fields(&mut self, key: &ObjectKey, path: String, old: &Value, new: &Value) {
        match (old, new) {
            _ if old == new => {}
            (Value::Object(_) | Value::Null, Value::Object(_))
            | (Value::Object(_), Value::Null) => {
                let maps = [old, new].into_iter().filter_map(Value::as_object);
                for name in SortedSet::from_iter(maps.flat_map(|fields| fields.keys())) {
                    let token = name.replace('~', "~0").replace('/', "~1");
                    self.add_fields(key, format!("{path}/{token}"), &old[name], &new[name]);
                }
            }
            (Value::Array(old), Value::Array(new)) if old.len() == new.len() => {
                for (index, (old, new)) in old.iter().zip(new).enumerate() {
                    self.add_fields(key, format!("{path}/{index}"), old, new);
                }
            }
            // A script may set a field twice, and even set it back.
            _ => match self.marks.iter_mut().find(|mark| mark.field() == Some((key, &path))) {
                Some(Mark::Field { after, .. }) => after.clone_from(new),
                _ => self.marks.push(Mark::Field {
                    object: key.clone(),
                    pointer: path,
                    before: old.clone(),
                    after: new.clone(),
                }),
            },
        }
    }

    /// A slow disk or a lossy link shows only in the fault that ends it.
    pub(super) fn note_later(&mut self, later: &Fault) {
        let is_ended = |mark: &Mark| match mark {
            Mark::Fault(Fault::StopComponent { .. }) => false,
            Mark::Fault(own) => opposite::of(own)
                .is_some_and(|end| end.name() == later.name() && end.target() == later.target()),
            _ => false,
        };
        self.marks.retain(|mark| !is_ended(mark));
    }

    /// Whether it has changed this object or this machine.
    pub(super) fn includes(&self, key: &ObjectKey) -> bool {
        let is_machine = |name: &str| key.kind == Kind::Node && *key.name == *name;
        self.marks.iter().any(|mark| match mark {
            Mark::Field { object, .. }
            | Mark::Created(object)
            | Mark::Deleted(object)
            | Mark::FullClaim { claim: object, .. } => object == key,
            Mark::Disconnected(machine) => is_machine(machine),
            Mark::Fault(Fault::StopComponent { node, .. }) => {
                node.as_deref().map_or(key.kind == Kind::Node, is_machine)
            }
            Mark::Fault(fault) => fault.machines().iter().any(|name| is_machine(name)),
        })
    }

    /// Whether an object that it has deleted is still Terminating. It cannot be created again yet.
    pub(super) fn awaits_deletion(&self, cluster: &Cluster) -> bool {
        self.marks.iter().any(|mark| {
            let Mark::Deleted(key) = mark else { return false };
            cluster.object(key).is_some_and(|object| object.meta().is_terminating())
        })
    }

    /// Whether both have set the same field.
    pub(super) fn overlaps(&self, other: &Self) -> bool {
        let mut own = self.marks.iter().filter_map(Mark::field);
        own.any(|field| other.marks.iter().any(|mark| mark.field() == Some(field)))
    }

    pub(super) fn presence(&self, cluster: &Cluster, recording: &Recording) -> Presence {
        let least = if self.has_changes { Presence::Gone } else { Presence::Unknown };
        let mut presence = least;
        for mark in &self.marks {
            presence = presence.max(mark.presence(cluster, recording));
            if presence == Presence::Intact {
                break;
            }
        }
        presence
    }

    /// Whether commands can get at everything that a repair has to change.
    pub(super) fn is_reachable(&self, recording: &Recording, is_read_only: bool) -> bool {
        self.marks.iter().all(|mark| match mark {
            Mark::Disconnected(_) | Mark::Fault(_) => true,
            Mark::FullClaim { user, .. } => {
                let replicas =
                    state_of(recording, Subject::Workload(user.clone())).and_then(State::replicas);
                !is_read_only && replicas.is_none_or(|replicas| replicas.ready > 0)
            }
            _ => !is_read_only,
        })
    }
}

impl Mark {
    fn field(&self) -> Option<(&ObjectKey, &String)> {
        let Self::Field { object, pointer, .. } = self else { return None };
        Some((object, pointer))
    }

    fn presence(&self, cluster: &Cluster, recording: &Recording) -> Presence {
        let is_intact = match self {
            Self::Field { object, pointer, before, after } => {
                let Some(mut settings) = cluster.object(object).as_ref().map(settings) else {
                    return Presence::Gone;
                };
                let value = settings.pointer_mut(pointer).map(Value::take).unwrap_or_default();
                if value != *before && value != *after {
                    return Presence::Altered;
                }
                value != *before
            }
            Self::Created(key) => {
                cluster.object(key).is_some_and(|object| !object.meta().is_terminating())
            }
            Self::Deleted(key) => cluster.object(key).is_none(),
            Self::Disconnected(machine) => cluster.is_partitioned(machine),
            Self::Fault(fault) => is_in_effect(fault, cluster),
            Self::FullClaim { claim, .. } => state_of(recording, Subject::Claim(claim.clone()))
                .is_some_and(|state| state.has(Ailment::Full)),
        };
        if is_intact { Presence::Intact } else { Presence::Gone }
    }
}

fn is_in_effect(fault: &Fault, cluster: &Cluster) -> bool {
    let has_problem = |is_it: fn(&ControlPlaneProblem) -> bool| {
        cluster.control_plane_problems().iter().any(is_it)
    };
    match fault {
        Fault::NodeDown { .. } | Fault::NodeShutdown { .. } => {
            fault.machines().iter().any(|name| !cluster.is_on(name))
        }
        Fault::StopComponent { component, node } => cluster.components().iter().any(|process| {
            process.component == *component
                && !process.is_up
                && node.as_deref().is_none_or(|name| *name == *process.node)
        }),
        Fault::FillEtcd => {
            has_problem(|problem| matches!(problem, ControlPlaneProblem::NoSpace { .. }))
        }
        Fault::AgeCertificates { .. } => {
            has_problem(|problem| matches!(problem, ControlPlaneProblem::ExpiredCertificate { .. }))
        }
        _ => opposite::of(fault).is_some(),
    }
}

fn state_of(recording: &Recording, subject: Subject) -> Option<&State> {
    Some(&recording[recording.find(&subject)?].last().state)
}

/// The parts of an object that people set.
fn settings(object: &Object) -> Value {
    let mut value = object.to_value();
    let mut metadata = value["metadata"].take();
    // kubectl and the controllers keep their own notes in the annotations of other objects.
    let annotations =
        if object.kind() == Kind::Pod { metadata["annotations"].take() } else { Value::Null };
    json!({"spec": value["spec"].take(), "labels": metadata["labels"].take(), "annotations": annotations})
}
