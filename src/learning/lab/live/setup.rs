//! How an application is set up at one instant, and what has been changed between two instants.

use serde_json::{Value, json};

use podlab_cluster::Cluster;
use podlab_engine::{SortedMap, SortedSet};
use podlab_kubectl::words::quoted;
use podlab_model::patch::{Schema, go_print, two_way};
use podlab_model::{Kind, Meta, Object, ObjectKey};
use podlab_scenario::failure::is_of_application;

/// What people change to protect an application.
const KINDS: [Kind; 14] = [
    Kind::Deployment,
    Kind::StatefulSet,
    Kind::DaemonSet,
    Kind::Service,
    Kind::PodDisruptionBudget,
    Kind::HorizontalPodAutoscaler,
    Kind::NetworkPolicy,
    Kind::ResourceQuota,
    Kind::LimitRange,
    Kind::RoleBinding,
    Kind::PersistentVolumeClaim,
    Kind::PersistentVolume,
    Kind::StorageClass,
    Kind::Node,
];
/// These only lead to the fields that say something.
const FRAMES: [&str; 7] =
    ["spec", "template", "containers", "lifecycle", "resources", "hard", "metadata"];

#[derive(Clone, Debug)]
pub(super) struct Setup {
    objects: SortedMap<ObjectKey, Object>,
    masters: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Difference {
    Masters(usize),
    Added(ObjectKey),
    Removed(ObjectKey),
    /// `path` is like `preStop.sleep.seconds`. A field with several values has no `value`.
    Set {
        object: ObjectKey,
        path: String,
        value: Option<String>,
    },
    Unset {
        object: ObjectKey,
        path: String,
    },
}

impl Setup {
    pub(super) fn of(cluster: &Cluster) -> Self {
        let objects = KINDS.into_iter().flat_map(|kind| cluster.objects(kind));
        Self {
            objects: objects.filter(is_of_application).map(|it| (identity(&it), it)).collect(),
            masters: cluster.control_plane_nodes().len(),
        }
    }

    pub(super) fn differences(&self, later: &Self) -> Vec<Difference> {
        let masters = (self.masters != later.masters).then_some(Difference::Masters(later.masters));
        let mut found = Vec::from_iter(masters);

        // Nodes come with masters, and volumes with claims.
        let is_own = |key: &&ObjectKey| !matches!(key.kind, Kind::Node | Kind::PersistentVolume);
        let only_in = |one: &Self, other: &Self| {
            Vec::from_iter(
                one.objects
                    .keys()
                    .filter(|it| !other.objects.contains_key(*it))
                    .filter(is_own)
                    .cloned(),
            )
        };
        found.extend(only_in(later, self).into_iter().map(Difference::Added));
        found.extend(only_in(self, later).into_iter().map(Difference::Removed));

        for (key, old, new) in self.rewritten(later) {
            compare(key, &[], &settings(old), &settings(new), &mut found);
        }
        found
    }

    /// The commands that make the same changes to the objects that both have.
    pub(super) fn patches_to(&self, later: &Self) -> Vec<String> {
        let patches = self.rewritten(later).filter(|(key, ..)| !key.namespace.is_empty());
        patches.filter_map(|(key, old, new)| patch(key, &settings(old), &settings(new))).collect()
    }

    /// The command that takes back the failure which left a workload like this, if a rollback would not.
    ///
    /// A rollback would also take back later edits. It needs revisions, which only a running controller
    /// writes, and which an earlier rollback has reordered.
    pub(super) fn repair_beside_edit(
        &self,
        workload: &ObjectKey,
        before: &Self,
        now: &Cluster,
    ) -> Option<String> {
        let template =
            |it: &Object| json!({"spec": {"template": settings(it)["spec"]["template"]}});
        let (left, present) = (self.objects.get(workload)?, now.object(workload)?);
        let generation = |object: &Object| object.meta().common().generation;
        if generation(left) == generation(&present) && is_observed(&present) {
            return None;
        }
        let before = template(before.objects.get(workload)?);
        Some(patch(workload, &template(left), &before).unwrap_or_else(|| "true".to_owned()))
    }

    fn rewritten<'s>(
        &'s self,
        later: &'s Self,
    ) -> impl Iterator<Item = (&'s ObjectKey, &'s Object, &'s Object)> {
        let pairs =
            self.objects.iter().filter_map(|(key, old)| Some((key, old, later.objects.get(key)?)));
        // Two clusters count their versions apart.
        let is_same_cluster = self.masters == later.masters;
        pairs.filter(move |(_, old, new)| {
            !is_same_cluster
                || old.meta().common().resource_version != new.meta().common().resource_version
        })
    }
}

/// Whether the controller of a workload has seen its latest change.
#[must_use]
pub fn is_observed(workload: &Object) -> bool {
    let value = workload.to_value();
    value["status"]["observedGeneration"] == value["metadata"]["generation"]
}

/// A volume is known by its claim, since a new one has another name.
fn identity(object: &Object) -> ObjectKey {
    let claim = (object.kind() == Kind::PersistentVolume)
        .then(|| object.to_value()["spec"]["claimRef"]["name"].take());
    match claim {
        Some(Value::String(claim)) => ObjectKey::new(Kind::PersistentVolume, "", claim),
        _ => object.key(),
    }
}

/// What somebody has decided about an object, as opposed to what the cluster fills in.
fn settings(object: &Object) -> Value {
    let mut value = object.to_value();
    let mut spec = value["spec"].take();
    match object.kind() {
        Kind::Node => json!({"metadata": {"labels": value["metadata"]["labels"]}}),
        Kind::PersistentVolume => {
            json!({"persistentVolumeReclaimPolicy": spec["persistentVolumeReclaimPolicy"]})
        }
        Kind::PersistentVolumeClaim => json!({"spec": {"resources": spec["resources"]}}),
        Kind::Service => json!({"spec": {"selector": spec["selector"]}}),
        _ => {
            // `kubectl rollout restart` writes its time there.
            if let Some(Value::Object(metadata)) = spec.pointer_mut("/template/metadata") {
                metadata.remove("annotations");
            }
            json!({"spec": spec})
        }
    }
}

/// `None` if nothing differs. The API server has made sure that each element has its merge key.
fn patch(key: &ObjectKey, old: &Value, new: &Value) -> Option<String> {
    let patch = two_way(old, new, Schema::for_kind(key.kind.name())).ok().filter(|_| old != new)?;
    Some(format!("kubectl -n {} patch {key} -p {}", key.namespace, quoted(&patch.to_string())))
}

fn compare(
    object: &ObjectKey,
    path: &[&str],
    old: &Value,
    new: &Value,
    found: &mut Vec<Difference>,
) {
    match (old, new) {
        _ if old == new => {}
        (Value::Array(old), Value::Array(new))
            if old.len() == new.len() && new.iter().all(Value::is_object) =>
        {
            old.iter().zip(new).for_each(|(old, new)| compare(object, path, old, new, found));
        }
        (Value::Object(_), Value::Object(_))
        | (Value::Null, Value::Object(_))
        | (Value::Object(_), Value::Null)
            if !old.is_null() && !new.is_null() || path.is_empty() =>
        {
            let fields =
                [old, new].into_iter().filter_map(Value::as_object).flat_map(|it| it.keys());
            for name in SortedSet::from_iter(fields) {
                let frame = [name.as_str()].into_iter().filter(|it| !FRAMES.contains(it));
                let path = Vec::from_iter(path.iter().copied().chain(frame));
                compare(object, &path, &old[name], &new[name], found);
            }
        }
        (_, Value::Null) => {
            found.push(Difference::Unset { object: object.clone(), path: path.join(".") })
        }
        _ => {
            let (mut path, mut value) = (path.to_vec(), new);
            while let Some((name, only)) =
                value.as_object().filter(|it| it.len() == 1).and_then(|it| it.iter().next())
            {
                path.push(name);
                value = only;
            }
            let value = (!value.is_object() && !value.is_array()).then(|| go_print(value));
            found.push(Difference::Set { object: object.clone(), path: path.join("."), value });
        }
    }
}
