//! Short constructors of nodes and Pods for tests.

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_engine::{Seed, Stream};
use podlab_model::core::Node;
use podlab_model::{Kind, Object, Pod};

use super::cycle::{Algorithm, Placement, Unplaced};
use super::framework::{PostFilterOutcome, Profile};
use super::node_info::NodeInfo;
use super::pod_info::PodInfo;
use super::preemption::Candidate;
use super::snapshot::Snapshot;

#[derive(Clone, Debug)]
pub struct NodeFixture(pub Value);

#[derive(Clone, Debug)]
pub struct PodFixture(pub Value);

/// A node for 110 Pods.
pub fn node(name: &str, cpu: &str, memory: &str) -> NodeFixture {
    NodeFixture(json!({
        "metadata": {"name": name, "labels": {"kubernetes.io/hostname": name}}, "spec": {},
        "status": {"allocatable": {"cpu": cpu, "memory": memory, "pods": "110", "ephemeral-storage": "100Gi"}},
    }))
}

impl NodeFixture {
    pub(crate) fn label(mut self, key: &str, value: &str) -> Self {
        self.0["metadata"]["labels"][key] = json!(value);
        self
    }

    pub(crate) fn taint(mut self, key: &str, value: &str, effect: &str) -> Self {
        let taint = json!({"key": key, "value": value, "effect": effect});
        match self.0["spec"]["taints"].as_array_mut() {
            Some(taints) => taints.push(taint),
            None => self.0["spec"]["taints"] = json!([taint]),
        }
        self
    }

    pub(crate) fn cordoned(mut self) -> Self {
        self.0["spec"]["unschedulable"] = json!(true);
        self.taint("node.kubernetes.io/unschedulable", "", "NoSchedule")
    }

    pub(crate) fn pods(mut self, pods: u32) -> Self {
        self.0["status"]["allocatable"]["pods"] = json!(pods.to_string());
        self
    }

    pub fn object(&self) -> Arc<Node> {
        Arc::new(podlab_model::from_value(self.0.clone()).unwrap())
    }

    pub(crate) fn info(&self) -> NodeInfo {
        let object = self.object();
        let mut info = NodeInfo::new(object.metadata.name.clone().unwrap().into());
        info.set_node(object);
        info
    }
}

/// A Pod with one container in the namespace `default`. Its UID is its name.
pub fn pod(name: &str) -> PodFixture {
    PodFixture(json!({
        "metadata": {"name": name, "namespace": "default", "uid": name},
        "spec": {"containers": [{"name": "app", "image": "nginx:1.27"}], "schedulerName": "default-scheduler"},
        "status": {"phase": "Pending"},
    }))
}

impl PodFixture {
    /// `0` means no request.
    pub fn requests(mut self, cpu: &str, memory: &str) -> Self {
        let named =
            [("cpu", cpu), ("memory", memory)].into_iter().filter(|(_, amount)| *amount != "0");
        let list: serde_json::Map<_, _> =
            named.map(|(name, amount)| (name.to_owned(), json!(amount))).collect();
        self.0["spec"]["containers"][0]["resources"] = json!({"requests": list});
        self
    }

    pub fn spec(mut self, field: &str, value: Value) -> Self {
        self.0["spec"][field] = value;
        self
    }

    pub fn status(mut self, field: &str, value: Value) -> Self {
        self.0["status"][field] = value;
        self
    }

    pub(crate) fn meta(mut self, field: &str, value: Value) -> Self {
        self.0["metadata"][field] = value;
        self
    }

    pub(crate) fn priority(self, priority: i32) -> Self {
        self.spec("priority", json!(priority))
    }

    pub fn on(self, node: &str) -> Self {
        self.spec("nodeName", json!(node))
    }

    pub(crate) fn host_port(mut self, port: u16) -> Self {
        self.0["spec"]["containers"][0]["ports"] =
            json!([{"containerPort": 80, "hostPort": port, "protocol": "TCP"}]);
        self
    }

    pub fn claim(self, name: &str) -> Self {
        self.spec(
            "volumes",
            json!([{"name": "data", "persistentVolumeClaim": {"claimName": name}}]),
        )
    }

    pub fn object(&self) -> Object {
        Object::from_value(Kind::Pod, self.0.clone(), &mut Vec::new()).unwrap()
    }

    pub(crate) fn info(&self) -> Arc<PodInfo> {
        let object = self.object();
        Arc::new(PodInfo::new(Arc::clone(object.get::<Pod>().unwrap())))
    }
}

pub(crate) fn snapshot(nodes: &[NodeFixture], pods: &[PodFixture]) -> Snapshot {
    let mut snapshot = Snapshot::default();
    for node in nodes {
        snapshot.set_node(node.object());
    }
    for pod in pods {
        let info = pod.info();
        snapshot.add_pod(info.pod.node_name(), Arc::clone(&info));
    }
    snapshot.refresh();
    snapshot
}

pub fn object(kind: Kind, value: Value) -> Object {
    Object::from_value(kind, value, &mut Vec::new()).unwrap()
}

pub(crate) fn stream() -> Stream {
    Seed(1).stream("test")
}

/// Schedules a Pod with the default profile.
pub(crate) fn place(snapshot: &Snapshot, pod: &PodFixture) -> Result<Placement, String> {
    let outcome = attempt(snapshot, pod);
    outcome.map_err(|(message, _)| message)
}

/// The message of an unschedulable Pod, or the node.
pub(crate) fn message(snapshot: &Snapshot, pod: &PodFixture) -> String {
    place(snapshot, pod)
        .map_or_else(|message| message, |placement| format!("placed on {}", placement.node))
}

/// The placement, or the message and the result of preemption.
pub fn attempt(
    snapshot: &Snapshot,
    pod: &PodFixture,
) -> Result<Placement, (String, Option<Candidate>)> {
    let mut algorithm = Algorithm::new(Profile::default_scheduler());
    let pod = pod.info();
    match algorithm.schedule_pod(&pod, snapshot, &mut stream()) {
        Ok(placement) => Ok(placement),
        Err(Unplaced::NoNodes) => Err(("no nodes".to_owned(), None)),
        Err(Unplaced::Unfit(mut error, state)) => {
            let outcome = algorithm.post_filter(&pod, snapshot, &error, &state, 0);
            let room = match outcome {
                PostFilterOutcome::Room(candidate) => Some(candidate),
                PostFilterOutcome::Unschedulable(failure) => {
                    error.diagnosis.post_filter = failure.text;
                    None
                }
                PostFilterOutcome::Error(text) => {
                    error.diagnosis.post_filter = text;
                    None
                }
            };
            Err((error.message(), room))
        }
    }
}
