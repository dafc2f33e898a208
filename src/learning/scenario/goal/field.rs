//! The function `field()`, to which plain checks are compiled: one value of one object.

use serde_json::Value;

use podlab_engine::{SimTime, SortedSet};
use podlab_model::node::NodeExt;
use podlab_model::yaml::span::pointer_of_field;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, well_known};
use podlab_printers::table;

use super::container_exit::ContainerExit;
use super::observed_objects::ObservedObjects;
use super::target::{Lookup, Target};
use crate::failure::workload_of;

pub(super) const WORKLOADS: [Kind; 6] = [
    Kind::Deployment,
    Kind::StatefulSet,
    Kind::DaemonSet,
    Kind::ReplicaSet,
    Kind::ReplicationController,
    Kind::Job,
];

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Field {
    /// The column STATUS of `kubectl get`.
    Status,
    /// Whether a Pod or a node is ready, or how many Pods of a workload are.
    Ready,
    /// The number of Pods in the phase Pending.
    Pending,
    Restarts,
    ExitCode,
    /// Of the same exit, such as `OOMKilled`.
    ExitReason,
    /// The reasons of the Events about an object, its ReplicaSets and its Pods, joined by `, `.
    Event,
    /// The number of ready endpoints of a Service.
    Endpoints,
    /// A path into the object, such as `status.used[requests.cpu]`.
    Path(String),
}

/// What the cluster has where a check looks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reading {
    Number(i64),
    /// Booleans, lists and mappings are given as JSON.
    Text(String),
    /// The object exists, but the field has no value.
    Unset,
    NoObject,
    /// Several namespaces have an object of that name.
    Ambiguous,
}

impl Field {
    /// The fields that podlab computes, by their names.
    pub(crate) const COMPUTED: [(&str, Self); 8] = [
        ("status", Self::Status),
        ("ready", Self::Ready),
        ("pending", Self::Pending),
        ("restarts", Self::Restarts),
        ("exitCode", Self::ExitCode),
        ("exitReason", Self::ExitReason),
        ("endpoints", Self::Endpoints),
        ("event", Self::Event),
    ];

    pub(crate) fn named(name: &str) -> Self {
        let computed = Self::COMPUTED.into_iter().find(|(own, _)| *own == name);
        computed.map_or_else(|| Self::Path(name.to_owned()), |(_, field)| field)
    }

    pub(crate) fn applies_to(&self, kind: Kind) -> bool {
        let has_pods = kind == Kind::Pod || WORKLOADS.contains(&kind);
        match self {
            Self::Status => status_column(kind).is_some(),
            Self::Ready => has_pods || kind == Kind::Node,
            Self::Pending | Self::Restarts | Self::ExitCode | Self::ExitReason => has_pods,
            Self::Endpoints => kind == Kind::Service,
            Self::Event | Self::Path(_) => true,
        }
    }

    /// The kinds of the target that have this field.
    pub(crate) fn kinds_of(&self, target: &Target) -> Vec<Kind> {
        target.kinds().into_iter().filter(|kind| self.applies_to(*kind)).collect()
    }

    /// The JSON pointer of a path. A computed field has none.
    pub(super) fn pointer(&self) -> Option<String> {
        let Self::Path(path) = self else { return None };
        Some(pointer_of_field(path))
    }

    /// The kinds of the other objects from which it is computed.
    pub(super) fn source_kinds(&self) -> &'static [Kind] {
        match self {
            Self::Ready | Self::Pending | Self::Restarts => &[Kind::Pod],
            Self::Endpoints => &[Kind::EndpointSlice],
            Self::Event => &[Kind::Event, Kind::ReplicaSet],
            Self::Status | Self::ExitCode | Self::ExitReason | Self::Path(_) => &[],
        }
    }

    pub(super) fn is_of_exit(&self) -> bool {
        matches!(self, Self::ExitCode | Self::ExitReason)
    }

    fn read_exit(&self, exit: &ContainerExit) -> Reading {
        match self {
            Self::ExitReason => Reading::Text(exit.reason.to_string()),
            _ => Reading::Number(exit.code.into()),
        }
    }

    pub(crate) fn read(&self, target: &Target, observed: &ObservedObjects) -> Reading {
        let kinds = self.kinds_of(target);
        let object = match target.find(&kinds, observed) {
            Lookup::Found(object) => object,
            Lookup::Ambiguous => return Reading::Ambiguous,
            // A deleted Pod is gone within a second of its exit.
            Lookup::Missing if self.is_of_exit() && kinds.contains(&Kind::Pod) => {
                let is_own = |exit: &ContainerExit, _: &ObjectKey| {
                    *exit.pod == target.name
                        && target.namespace.as_ref().is_none_or(|own| **own == *exit.namespace)
                };
                return last_exit(observed, &is_own)
                    .map_or(Reading::NoObject, |exit| self.read_exit(exit));
            }
            Lookup::Missing => return Reading::NoObject,
        };

        let pods = || pods_of(object, observed);
        match (self, object) {
            (Self::Status, _) => {
                let column = status_column(object.kind()).expect("the kind was chosen for it");
                Reading::Text(table::cells(object, SimTime::ZERO).swap_remove(column))
            }
            (Self::Ready, Object::Node(node)) => {
                let is_ready = node.condition("Ready").is_some_and(|ready| ready.status == "True");
                Reading::Text(is_ready.to_string())
            }
            (Self::Ready, Object::Pod(pod)) => Reading::Text(pod.is_ready().to_string()),
            (Self::Ready, _) => count(pods().filter(|pod| pod.is_ready()).count()),
            (Self::Pending, _) => count(pods().filter(|pod| pod.phase() == "Pending").count()),
            (Self::Restarts, _) => Reading::Number(pods().map(restarts).sum()),
            (Self::ExitCode | Self::ExitReason, _) => {
                let key = object.key();
                let is_own = |exit: &ContainerExit, workload: &ObjectKey| {
                    *exit.namespace == *key.namespace
                        && (*workload == key || key.kind == Kind::Pod && *exit.pod == *key.name)
                };
                last_exit(observed, &is_own).map_or(Reading::Unset, |exit| self.read_exit(exit))
            }
            (Self::Event, _) => Reading::Text(event_reasons(object, observed)),
            (Self::Endpoints, _) => count(ready_endpoints(object, observed)),
            (Self::Path(path), _) => match object.to_value().pointer(&pointer_of_field(path)) {
                None | Some(Value::Null) => Reading::Unset,
                Some(Value::String(text)) => Reading::Text(text.clone()),
                Some(value) => {
                    value.as_i64().map_or_else(|| Reading::Text(value.to_string()), Reading::Number)
                }
            },
        }
    }
}

fn status_column(kind: Kind) -> Option<usize> {
    table::columns(kind).iter().position(|column| column.name == "Status")
}

fn count(number: usize) -> Reading {
    Reading::Number(number as i64)
}

/// The Pod itself, or those Pods of a workload that are not being deleted.
pub(super) fn pods_of<'o>(
    object: &Object,
    observed: &'o ObservedObjects,
) -> impl Iterator<Item = &'o Pod> {
    let key = object.key();
    let uid = object.uid().to_owned();
    let all = observed.list(Kind::Pod, "").filter_map(|found| found.object.get::<Pod>());

    all.map(|pod| &**pod).filter(move |pod| {
        let meta = &pod.metadata;
        if key.kind == Kind::Pod {
            return meta.uid() == uid;
        }
        let is_owned = meta.controller().is_some_and(|owner| owner.uid == uid);
        !meta.is_terminating() && (is_owned || workload_of(pod) == key)
    })
}

fn restarts(pod: &Pod) -> i64 {
    let status = pod.status.expanded();
    let all = status.init_container_statuses.iter().flatten().chain(pod.container_statuses());
    all.map(|container| i64::from(container.restart_count)).sum()
}

/// The exit in the Pod in which a container exited last. If its containers disagree, a code other
/// than 0 wins, so that a clean sidecar does not hide a killed program.
fn last_exit<'o>(
    observed: &'o ObservedObjects,
    is_own: &dyn Fn(&ContainerExit, &ObjectKey) -> bool,
) -> Option<&'o ContainerExit> {
    let newest_first = || {
        let all = observed.exits().with_workloads().rev();
        all.filter(|(exit, workload)| is_own(exit, workload)).map(|(exit, _)| &**exit)
    };
    let last = newest_first().next()?;

    let mut seen = SortedSet::new();
    let mut latest =
        newest_first().filter(|exit| exit.pod == last.pod && seen.insert(&exit.container));
    Some(latest.find(|exit| exit.code != 0).unwrap_or(last))
}

fn event_reasons(object: &Object, observed: &ObservedObjects) -> String {
    let key = object.key();
    let mut owners = vec![key.clone()];
    for found in observed.list(Kind::ReplicaSet, &key.namespace) {
        let owner = found.object.meta().controller();
        if owner.is_some_and(|owner| owner.uid == object.uid()) {
            owners.push(found.object.key());
        }
    }
    // A Pod may be gone, so it is known by its name: that of its controller, and a suffix.
    let has_pods =
        |owner: &&ObjectKey| WORKLOADS.contains(&owner.kind) && owner.kind != Kind::Deployment;
    let is_own = |kind: &str, name: &str| {
        let stem = name.rsplit_once('-').filter(|_| kind == "Pod").map(|(stem, _)| stem);
        owners.iter().any(|owner| owner.kind.name() == kind && *owner.name == *name)
            || owners.iter().filter(has_pods).any(|owner| Some(&*owner.name) == stem)
    };

    let mut reasons = SortedSet::new();
    for found in observed.list(Kind::Event, &key.namespace) {
        let Object::Event(event) = &found.object else { continue };
        let about = &event.involved_object;
        if about
            .kind
            .as_deref()
            .zip(about.name.as_deref())
            .is_some_and(|(kind, name)| is_own(kind, name))
        {
            reasons.extend(event.reason.as_deref());
        }
    }
    if reasons.is_empty() { "none".to_owned() } else { Vec::from_iter(reasons).join(", ") }
}

fn ready_endpoints(service: &Object, observed: &ObservedObjects) -> usize {
    let slices = observed.list(Kind::EndpointSlice, service.namespace());
    let own = slices
        .filter(|slice| slice.object.label(well_known::SERVICE_NAME_LABEL) == Some(service.name()));

    // A Pod is in one slice for each address family.
    let mut ready = SortedSet::new();
    for slice in own.map(|slice| slice.object.to_value()) {
        for endpoint in slice["endpoints"].as_array().into_iter().flatten() {
            let name = endpoint["targetRef"]["name"].as_str().or(endpoint["addresses"][0].as_str());
            if endpoint["conditions"]["ready"] != false {
                ready.extend(name.map(str::to_owned));
            }
        }
    }
    ready.len()
}
