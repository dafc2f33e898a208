//! Reads the facts about each object from what `kubectl get` would show.

use podlab_cluster::Cluster;
use podlab_engine::{SimTime, SortedMap};
use podlab_model::{Kind, Object, ObjectKey};
use serde_json::{Value, json};

use super::{list, text};

const KINDS: [Kind; 10] = [
    Kind::Pod,
    Kind::Deployment,
    Kind::StatefulSet,
    Kind::DaemonSet,
    Kind::Job,
    Kind::Service,
    Kind::EndpointSlice,
    Kind::PersistentVolumeClaim,
    Kind::ResourceQuota,
    Kind::Node,
];

/// What the API cannot know about the machines.
#[derive(Default, PartialEq)]
pub(super) struct Machines {
    pub(super) powered: Vec<String>,
    pub(super) cut_off: Vec<String>,
}

/// The machines and the application. Each object is converted only when it has changed.
#[derive(Default)]
pub(super) struct Objects {
    known: Vec<(Object, Value)>,
    leases: SortedMap<&'static str, Object>,
}

impl Objects {
    /// Returns whether anything has changed.
    pub(super) fn refresh(&mut self, cluster: &Cluster) -> bool {
        let mut old = std::mem::take(&mut self.known);
        let mut has_news = false;
        for object in KINDS.into_iter().flat_map(|it| cluster.objects(it)) {
            if let Some(index) = old.iter().position(|(it, _)| it.same(&object)) {
                self.known.push(old.remove(index));
            } else if matches!(object.namespace(), "" | "default") && object.name() != "kubernetes"
            {
                self.known.push((object.clone(), shown(&object)));
                has_news = true;
            }
        }
        has_news || !old.is_empty()
    }

    /// The components that have renewed their lease since the last call, and on which machine.
    pub(super) fn renewed_leases(&mut self, cluster: &Cluster) -> Vec<(&'static str, String)> {
        let mut renewed = Vec::new();
        for name in ["kube-scheduler", "kube-controller-manager"] {
            let lease = cluster.object(&ObjectKey::new(Kind::Lease, "kube-system", name)).unwrap();
            let old = self.leases.insert(name, lease.clone());
            if old.is_none_or(|it| it.meta().resource_version != lease.meta().resource_version) {
                let holder = &lease.to_value()["spec"]["holderIdentity"];
                renewed
                    .extend(text(holder).split_once('_').map(|(node, _)| (name, node.to_owned())));
            }
        }
        renewed
    }

    fn all(&self, kind: Kind) -> impl Iterator<Item = &Value> {
        self.known.iter().filter(move |(it, _)| it.kind() == kind).map(|(_, value)| value)
    }

    pub(super) fn facts(&self, machines: &Machines) -> SortedMap<String, Value> {
        let pods = Vec::from_iter(self.all(Kind::Pod).map(|it| pod(it, machines)));
        let mut all = SortedMap::new();
        for (object, value) in &self.known {
            let (name, status) = (object.name(), &value["status"]);
            let mut add = |kind, facts| all.insert(format!("{kind}/{name}"), facts);
            if object.kind() == Kind::Pod && value["metadata"]["ownerReferences"].is_null() {
                add("workload", workload(value, &pods));
            }
            match object.kind() {
                Kind::EndpointSlice => continue,
                Kind::Pod => add("pod", pod(value, machines)),
                Kind::Job => add("workload", json!({"failed": has(value, "Failed")})),
                Kind::Service => add("service", json!({"ready": self.endpoints(name)})),
                Kind::PersistentVolumeClaim => add(
                    "claim",
                    json!({"status": value["cells"][1], "volume": value["spec"]["volumeName"]}),
                ),
                Kind::ResourceQuota => add(
                    "quota",
                    json!({"used": status["used"]["pods"], "hard": status["hard"]["pods"]}),
                ),
                Kind::Node => add(
                    "node",
                    json!({
                        "off": !machines.powered.iter().any(|it| it == name),
                        "ready": has(value, "Ready"),
                        "cordoned": value["spec"]["unschedulable"] == true,
                    }),
                ),
                _ => add("workload", workload(value, &pods)),
            };
        }
        all
    }

    fn endpoints(&self, service: &str) -> usize {
        let slices = self
            .all(Kind::EndpointSlice)
            .filter(|it| it["metadata"]["labels"]["kubernetes.io/service-name"] == service);
        slices
            .flat_map(|it| list(&it["endpoints"]))
            .filter(|it| it["conditions"]["ready"] == true)
            .count()
    }
}

/// As with `-o json`, and with the `cells` of its row in kubectl's table.
pub(super) fn shown(object: &Object) -> Value {
    let mut object = object.clone();
    object.meta_mut().managed_fields = Default::default();
    let mut value = object.to_value();
    value["cells"] = podlab_printers::table::cells(&object, SimTime::ZERO).into();
    value
}

fn has(object: &Value, condition: &str) -> bool {
    list(&object["status"]["conditions"])
        .iter()
        .any(|it| it["type"] == condition && it["status"] == "True")
}

pub(super) fn pod(pod: &Value, machines: &Machines) -> Value {
    let containers = list(&pod["status"]["containerStatuses"]);
    let codes = |state| {
        Vec::from_iter(
            containers.iter().filter_map(|it| it[state]["terminated"]["exitCode"].as_i64()),
        )
    };
    let node = &pod["spec"]["nodeName"];
    json!({
        "app": pod["metadata"]["labels"]["app"],
        "status": pod["cells"][2],
        "ready": has(pod, "Ready"),
        "deleted": pod["metadata"]["deletionTimestamp"].is_string(),
        "restarts": containers.iter().filter_map(|it| it["restartCount"].as_u64()).sum::<u64>(),
        "node": node,
        "unpowered": node.is_string() && !machines.powered.iter().any(|it| node == it),
        "cutOff": machines.cut_off.iter().any(|it| node == it),
        "codes": codes("state"),
        "lastCodes": codes("lastState"),
    })
}

fn workload(object: &Value, pods: &[Value]) -> Value {
    let own = Vec::from_iter(pods.iter().filter(|it| {
        it["app"] == object["metadata"]["name"]
            && it["ready"] == true
            && it["unpowered"] == false
            && it["cutOff"] == false
    }));
    let status = &object["status"];
    let (wanted, present, updated) = match text(&object["kind"]) {
        "Pod" => (&json!(1), &Value::Null, &Value::Null),
        // It does not count a terminating Pod as updated.
        "StatefulSet" if status["currentRevision"] == status["updateRevision"] => {
            (&object["spec"]["replicas"], &Value::Null, &Value::Null)
        }
        "DaemonSet" => (
            &status["desiredNumberScheduled"],
            &status["currentNumberScheduled"],
            &status["updatedNumberScheduled"],
        ),
        _ => (&object["spec"]["replicas"], &status["replicas"], &status["updatedReplicas"]),
    };
    json!({
        "ready": own.iter().filter(|it| it["deleted"] == false).count(),
        "serving": own.len(),
        "wanted": wanted,
        // The API leaves out a count of zero.
        "outdated": updated.as_u64().unwrap_or(0) < present.as_u64().unwrap_or(0),
    })
}
