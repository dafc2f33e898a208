//! Objects as CEL values: their JSON, and helper fields such as `p.ready`, `p.node`,
//! `d.availableReplicas`.

use std::collections::BTreeMap;

use podlab_engine::SortedMap;
use podlab_model::core::{Event, Node, PersistentVolumeClaim, PodSpec, ResourceQuota, Service};
use podlab_model::metav1::WireQuantity;
use podlab_model::node::NodeExt;
use podlab_model::resources::pod_requests;
use podlab_model::{Kind, Meta, Object, Pod, Quantity, apps};
use podlab_printers::pod_status::PodSummary;

use podlab_model::cel::value::{Any, Map, MapSource, count, entries_of, flag, number, text};

/// Fields that every object has in goals, in addition to its JSON.
const COMMON: &[&str] = &[
    "apiVersion",
    "kind",
    "metadata",
    "name",
    "namespace",
    "uid",
    "labels",
    "annotations",
    "deleting",
    "created",
];

/// Top-level fields of a kind in goals, in addition to [`COMMON`] and its JSON.
pub(super) fn extra_fields(kind: Kind) -> &'static [&'static str] {
    match kind {
        Kind::Pod => &["ready", "phase", "reason", "node", "ip", "restarts", "requests"],
        Kind::Deployment | Kind::ReplicaSet => {
            &["replicas", "readyReplicas", "availableReplicas", "updatedReplicas"]
        }
        Kind::Node => &["ready", "schedulable", "allocatable"],
        Kind::Service => &["ip"],
        Kind::ResourceQuota => &["used", "hard"],
        Kind::PersistentVolumeClaim => &["phase", "volume"],
        Kind::Event => &["about", "times"],
        _ => &[],
    }
}

/// [`COMMON`] and [`extra_fields`], by the name of the kind.
pub(crate) fn short_fields() -> impl Iterator<Item = (&'static str, &'static [&'static str])> {
    let kinds = Kind::all()
        .map(|kind| (kind.name(), extra_fields(kind)))
        .filter(|(_, fields)| !fields.is_empty());
    std::iter::once(("every object", COMMON)).chain(kinds)
}

/// Whether objects of a kind have this top-level field in goals, in addition to their JSON.
pub(super) fn has_field(kind: Kind, name: &str) -> bool {
    COMMON.contains(&name) || extra_fields(kind).contains(&name)
}

/// All top-level fields of a kind in goals, for suggestions.
pub(super) fn fields(kind: Kind) -> Vec<&'static str> {
    let own: &[&str] = match kind {
        Kind::ConfigMap | Kind::Secret => &["data"],
        Kind::Event => &["reason", "message", "type", "count", "involvedObject"],
        Kind::EndpointSlice => &["endpoints", "ports", "addressType"],
        Kind::StorageClass => &["provisioner", "reclaimPolicy", "volumeBindingMode"],
        Kind::PriorityClass => &["value", "globalDefault", "preemptionPolicy"],
        _ => &["spec", "status"],
    };
    COMMON.iter().chain(extra_fields(kind)).chain(own).copied().collect()
}

/// The CEL value of an object: its JSON and the helper fields.
pub(super) fn object_value(object: &Object) -> Map {
    Map::lazy(ObjectFields(object.clone()))
}

/// The JSON of an object takes some 30 KB as CEL values. A goal over thousands of objects reads
/// only helper fields.
#[derive(Debug)]
struct ObjectFields(Object);

impl MapSource for ObjectFields {
    fn entries(&self) -> Vec<(String, Any)> {
        let names = COMMON.iter().chain(extra_fields(self.0.kind()));
        let shortcuts = names.filter_map(|name| Some(((*name).to_owned(), self.shortcut(name)?)));
        other_entries(&self.0).into_iter().chain(shortcuts).collect()
    }

    /// The helper fields that are cheap to compute without the JSON.
    fn shortcut(&self, key: &str) -> Option<Any> {
        let meta = &self.0;
        Some(match (&self.0, key) {
            (_, "name") => text(meta.name()),
            (_, "namespace") => text(meta.namespace()),
            (_, "uid") => text(meta.uid()),
            (_, "labels") => Box::new(Map::lazy(ObjectLabels(self.0.clone()))),
            (_, "deleting") => flag(meta.is_terminating()),
            (_, "created") => count(meta.created_at().as_secs()),
            (Object::Pod(pod), "ready") => flag(pod.is_ready()),
            (Object::Pod(pod), "phase") => text(pod.phase()),
            (Object::Pod(pod), "reason") => text(PodSummary::of(pod).status),
            (Object::Pod(pod), "node") => text(pod.node_name()),
            (Object::Pod(pod), "ip") => text(pod.ip()),
            (Object::Pod(pod), "restarts") if pod.status.has_no_exits() => number(0),
            (Object::Pod(pod), "restarts") => number(
                pod.container_statuses().iter().map(|status| i64::from(status.restart_count)).sum(),
            ),
            (Object::Node(node), "ready") => {
                flag(node.condition("Ready").is_some_and(|ready| ready.status == "True"))
            }
            (Object::Node(node), "schedulable") => {
                flag(node.spec.as_ref().and_then(|spec| spec.unschedulable) != Some(true))
            }
            _ => return None,
        })
    }
}

#[derive(Debug)]
struct ObjectLabels(Object);

impl MapSource for ObjectLabels {
    fn entries(&self) -> Vec<(String, Any)> {
        self.0.label_map().iter().map(|(key, value)| (key.clone(), text(value))).collect()
    }

    fn shortcut(&self, key: &str) -> Option<Any> {
        self.0.label(key).map(text)
    }
}

/// The fields without a shortcut.
fn other_entries(object: &Object) -> Vec<(String, Any)> {
    let json = object.to_value();
    let mut entries = entries_of(&json);
    let mut add = |name: &str, value: Any| entries.push((name.to_owned(), value));
    add("annotations", Box::new(Map::new(entries_of(&json["metadata"]["annotations"]))));

    match object {
        Object::Pod(pod) => add_pod(pod, &mut add),
        Object::Node(node) => add_node(node, &mut add),
        Object::Deployment(deployment) => add_deployment(deployment, &mut add),
        Object::ReplicaSet(set) => add_replica_set(set, &mut add),
        Object::Service(service) => add_service(service, &mut add),
        Object::ResourceQuota(quota) => add_quota(quota, &mut add),
        Object::PersistentVolumeClaim(claim) => add_claim(claim, &mut add),
        Object::Event(event) => add_event(event, &mut add),
        _ => {}
    }
    entries
}

fn add_pod(pod: &Pod, add: &mut impl FnMut(&str, Any)) {
    let entries = requests(&pod.spec).into_iter().map(|(name, amount)| (name, number(amount)));
    add("requests", Box::new(Map::new(entries)));
}

/// What the scheduler counts for a Pod, in thousandths.
fn requests(spec: &PodSpec) -> SortedMap<String, i64> {
    // `cpu` and `memory` always exist, also in Pods without requests.
    let mut amounts = SortedMap::from([("cpu".to_owned(), 0), ("memory".to_owned(), 0)]);
    for (name, amount) in pod_requests(spec).iter() {
        // The model counts only CPU in thousandths.
        let scale = if name == "cpu" { 1 } else { 1_000 };
        amounts.insert(name.to_owned(), amount.saturating_mul(scale));
    }
    amounts
}

fn add_node(node: &Node, add: &mut impl FnMut(&str, Any)) {
    let status = node.status.as_ref();
    add("allocatable", amounts(status.and_then(|status| status.allocatable.as_ref())));
}

fn add_deployment(deployment: &apps::Deployment, add: &mut impl FnMut(&str, Any)) {
    let status = deployment.status.as_ref();
    let of = |pick: fn(&apps::DeploymentStatus) -> Option<i32>| {
        number(i64::from(status.and_then(pick).unwrap_or(0)))
    };
    // `replicas` is the wanted number, from the spec; the others come from the status.
    let wanted = deployment.spec.as_ref().and_then(|spec| spec.replicas).unwrap_or(1);
    add("replicas", number(i64::from(wanted)));
    add("readyReplicas", of(|status| status.ready_replicas));
    add("availableReplicas", of(|status| status.available_replicas));
    add("updatedReplicas", of(|status| status.updated_replicas));
}

fn add_replica_set(set: &apps::ReplicaSet, add: &mut impl FnMut(&str, Any)) {
    let status = set.status.as_ref();
    let wanted = set.spec.as_ref().and_then(|spec| spec.replicas).unwrap_or(1);
    add("replicas", number(i64::from(wanted)));
    add(
        "readyReplicas",
        number(i64::from(status.and_then(|status| status.ready_replicas).unwrap_or(0))),
    );
    add(
        "availableReplicas",
        number(i64::from(status.and_then(|status| status.available_replicas).unwrap_or(0))),
    );
    // A ReplicaSet has no such field, so all its Pods count as updated.
    add("updatedReplicas", number(i64::from(status.map_or(0, |status| status.replicas))));
}

fn add_service(service: &Service, add: &mut impl FnMut(&str, Any)) {
    add(
        "ip",
        text(service.spec.as_ref().and_then(|spec| spec.cluster_ip.as_deref()).unwrap_or_default()),
    );
}

fn add_quota(quota: &ResourceQuota, add: &mut impl FnMut(&str, Any)) {
    let status = quota.status.as_ref();
    let hard = quota.spec.as_ref().and_then(|spec| spec.hard.as_ref());
    add("used", amounts(status.and_then(|status| status.used.as_ref())));
    add("hard", amounts(hard));
}

fn add_claim(claim: &PersistentVolumeClaim, add: &mut impl FnMut(&str, Any)) {
    add(
        "phase",
        text(claim.status.as_ref().and_then(|status| status.phase.as_deref()).unwrap_or_default()),
    );
    add(
        "volume",
        text(claim.spec.as_ref().and_then(|spec| spec.volume_name.as_deref()).unwrap_or_default()),
    );
}

fn add_event(event: &Event, add: &mut impl FnMut(&str, Any)) {
    let about = &event.involved_object;
    let kind = about.kind.as_deref().unwrap_or_default().to_lowercase();
    add("about", text(format!("{kind}/{}", about.name.as_deref().unwrap_or_default())));
    // The two APIs of Events count repeats in different fields.
    let series = event.series.as_ref().and_then(|series| series.count);
    add("times", number(i64::from(series.or(event.count).unwrap_or(1))));
    // These fields are optional, but an expression that reads them must not fail.
    add("message", text(event.message.as_deref().unwrap_or_default()));
    add("reason", text(event.reason.as_deref().unwrap_or_default()));
}

fn amounts(amounts: Option<&BTreeMap<String, WireQuantity>>) -> Any {
    let entries =
        amounts.into_iter().flatten().map(|(name, amount)| (name.clone(), number(milli(amount))));
    Box::new(Map::new(entries))
}

fn milli(amount: &WireQuantity) -> i64 {
    amount.0.parse::<Quantity>().map_or(0, Quantity::milli_value)
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn requests_of(spec: Value) -> (i64, i64) {
        let requests = requests(&serde_json::from_value(spec).unwrap());
        (requests["cpu"], requests["memory"])
    }

    #[test]
    fn requests_count_init_containers_and_sidecars() {
        let app =
            json!({"name": "app", "resources": {"requests": {"cpu": "100m", "memory": "1Ki"}}});
        let init = json!({"name": "init", "resources": {"requests": {"cpu": "2"}}});
        let mut sidecar = init.clone();
        sidecar["restartPolicy"] = "Always".into();

        assert_eq!(requests_of(json!({"containers": [{"name": "app"}]})), (0, 0));
        assert_eq!(requests_of(json!({"containers": [app]})), (100, 1_024_000));
        assert_eq!(
            requests_of(json!({"containers": [app], "initContainers": [init]})),
            (2_000, 1_024_000)
        );
        assert_eq!(
            requests_of(json!({"containers": [app], "initContainers": [sidecar]})),
            (2_100, 1_024_000)
        );
    }
}
