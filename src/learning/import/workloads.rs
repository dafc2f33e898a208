//! Sorts the Pods of a dump by workload and revision.

use serde_json::Value;

use podlab_engine::{Sort, SortedMap};
use podlab_model::well_known::{POD_TEMPLATE_HASH_LABEL, REVISION_ANNOTATION};
use podlab_scenario::snapshot::template_of;

use crate::dump::{Dump, Key};
use crate::json::{self, text};
use crate::{inference, tidy};

pub(crate) const KINDS: [&str; 8] = [
    "Deployment",
    "StatefulSet",
    "DaemonSet",
    "ReplicaSet",
    "ReplicationController",
    "CronJob",
    "Job",
    "Pod",
];

/// What has Pods and is no revision of something else. A Pod without such an owner is one too.
pub(crate) struct Workload<'d> {
    pub(crate) key: Key,
    /// As in the dump, or inferred from its Pods.
    pub(crate) object: Value,
    pub(crate) is_inferred: bool,
    /// The oldest first. A kind without a history has one, whose hash is empty.
    pub(crate) revisions: Vec<Revision<'d>>,
}

#[derive(Default)]
pub(crate) struct Revision<'d> {
    pub(crate) hash: String,
    /// Its ReplicaSet or ControllerRevision, if the dump has that.
    pub(crate) record: Option<&'d Value>,
    /// Tidied.
    pub(crate) template: Value,
    pub(crate) pods: Vec<&'d Value>,
}

impl<'d> Workload<'d> {
    pub(crate) fn pods(&self) -> impl Iterator<Item = &'d Value> {
        self.revisions.iter().flat_map(|revision| revision.pods.iter().copied())
    }

    /// How many Pods it will have.
    pub(crate) fn size(&self) -> u64 {
        self.object["spec"]["replicas"].as_u64().unwrap_or(0).max(self.pods().count() as u64)
    }

    pub(crate) fn has_history(&self) -> bool {
        matches!(self.key.kind.as_str(), "Deployment" | "StatefulSet" | "DaemonSet")
    }

    /// Tidied.
    pub(crate) fn template(&self) -> Value {
        match self.key.kind.as_str() {
            "Pod" if self.object["status"]["phase"].is_string() => {
                tidy::template_of_pod(&self.object)
            }
            _ => tidy::template(template_of(&self.object)),
        }
    }
}

impl Revision<'_> {
    pub(crate) fn number(&self) -> Option<u64> {
        let record = self.record?;
        record["revision"]
            .as_u64()
            .or_else(|| json::annotation(record, REVISION_ANNOTATION)?.parse().ok())
    }

    /// In RFC 3339, which sorts by time.
    pub(crate) fn began(&self) -> &str {
        let objects = self.record.into_iter().chain(self.pods.iter().copied());
        objects
            .map(|object| text(&object["metadata"]["creationTimestamp"]))
            .min()
            .unwrap_or_default()
    }
}

pub(crate) fn is_mirror(pod: &Value) -> bool {
    json::annotation(pod, "kubernetes.io/config.mirror").is_some()
        || Key::of_owner(pod).is_some_and(|owner| owner.kind == "Node")
}

pub(crate) fn gather(dump: &Dump) -> Vec<Workload<'_>> {
    let mut found: SortedMap<Key, SortedMap<String, Revision<'_>>> = SortedMap::new();

    for object in KINDS.iter().chain(&["ControllerRevision"]).flat_map(|kind| dump.all(kind)) {
        let is_pod = object["kind"] == "Pod";
        let Some((key, hash)) = place_of(dump, object).filter(|_| !is_mirror(object)) else {
            continue;
        };
        let is_record = !is_pod && !hash.is_empty();
        let revisions = found.entry(key).or_default();

        if is_pod || is_record {
            let revision = revisions
                .entry(hash.clone())
                .or_insert_with(|| Revision { hash, ..Revision::default() });
            if is_pod { revision.pods.push(object) } else { revision.record = Some(object) }
        }
    }

    let workloads = found.into_iter().filter_map(|(key, revisions)| {
        let mut revisions: Vec<_> = revisions.into_values().collect();
        revisions.stable_sort_by_key(|it| (it.number(), it.began().to_owned()));
        inference::complete(dump, key, revisions)
    });
    workloads.collect()
}

/// The workload and the hash of the revision to which an object belongs.
fn place_of(dump: &Dump, object: &Value) -> Option<(Key, String)> {
    let own = Key::of(object);
    let Some(owner) = Key::of_owner(object) else {
        return (own.kind != "ControllerRevision").then(|| (own, String::new()));
    };
    let hash_in = |name: &str| name.trim_prefix(&format!("{}-", owner.name)).to_owned();

    match (own.kind.as_str(), owner.kind.as_str()) {
        ("ReplicaSet", "Deployment") | ("ControllerRevision", "StatefulSet" | "DaemonSet") => {
            let hash = json::label(object, POD_TEMPLATE_HASH_LABEL)
                .map_or_else(|| hash_in(&own.name), str::to_owned);
            Some((owner, hash))
        }
        ("ControllerRevision", _) => None,
        ("Pod", "ReplicaSet") => match dump.objects.get(&owner) {
            Some(replica_set) => place_of(dump, replica_set),
            None => Some(deployment_of(object, &owner).unwrap_or((owner, String::new()))),
        },
        ("Pod", "StatefulSet" | "DaemonSet") => {
            let hash = hash_in(json::label(object, "controller-revision-hash").unwrap_or("0"));
            Some((owner, hash))
        }
        ("Pod", "Job" | "ReplicationController") => Some((owner, String::new())),
        _ => Some((own, String::new())),
    }
}

/// A Deployment names its ReplicaSets after itself and the hash.
fn deployment_of(pod: &Value, replica_set: &Key) -> Option<(Key, String)> {
    let hash = json::label(pod, POD_TEMPLATE_HASH_LABEL)?;
    let name = replica_set.name.strip_suffix(hash)?.strip_suffix('-')?;
    Some((Key::new("Deployment", &replica_set.namespace, name), hash.to_owned()))
}
