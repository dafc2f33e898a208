//! Tests of unreachable and deleted nodes, and of Pod CIDR allocation.

use podlab_engine::Sort;
use podlab_model::{Kind, Meta};
use serde_json::{Value, json};

use super::harness::Harness;

fn pod(name: &str, node: &str, seconds: Option<i64>) -> Value {
    let toleration = json!({"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute",
        "tolerationSeconds": seconds});
    let tolerations = if seconds.is_some() { json!([toleration]) } else { json!([]) };
    json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "namespace": "default", "labels": {"app": "x"}},
        "spec": {"nodeName": node, "tolerations": tolerations, "containers": [{"name": "app", "image": "nginx"}]}})
}

#[test]
fn a_silent_node_is_told_tainted_and_emptied() {
    let mut harness = Harness::new(2);
    harness.apply(pod("there", "node-2", Some(5)));
    harness.apply(pod("patient", "node-2", None));
    harness.run(10);
    harness.dead_nodes = vec!["node-2"];
    harness.run(48);
    assert_eq!(harness.get(Kind::Node, "", "node-2")["status"]["conditions"][3]["status"], "True");
    harness.run(12);
    let node = harness.get(Kind::Node, "", "node-2");
    let conditions: Vec<_> = node["status"]["conditions"]
        .as_array()
        .unwrap()
        .iter()
        .map(|one| {
            format!(
                "{} {} {}",
                one["type"].as_str().unwrap(),
                one["status"].as_str().unwrap(),
                one["message"].as_str().unwrap()
            )
        })
        .collect();
    assert_eq!(
        conditions,
        ["MemoryPressure", "DiskPressure", "PIDPressure", "Ready"]
            .map(|kind| format!("{kind} Unknown Kubelet stopped posting node status."))
    );
    let taints: Vec<_> = node["spec"]["taints"]
        .as_array()
        .unwrap()
        .iter()
        .map(|taint| {
            format!("{} {}", taint["key"].as_str().unwrap(), taint["effect"].as_str().unwrap())
        })
        .collect();
    assert_eq!(
        taints,
        ["node.kubernetes.io/unreachable NoSchedule", "node.kubernetes.io/unreachable NoExecute"]
    );
    harness.run(8);
    let there = harness.get(Kind::Pod, "default", "there");
    assert!(there["metadata"]["deletionTimestamp"].is_string());
    let patient = harness.get(Kind::Pod, "default", "patient");
    assert!(patient["metadata"]["deletionTimestamp"].is_null());
    let ready = patient["status"]["conditions"]
        .as_array()
        .unwrap()
        .iter()
        .find(|one| one["type"] == "Ready")
        .unwrap();
    assert_eq!(ready["status"], "False");
    let mut events = harness.events(Kind::Pod);
    events.stable_sort();
    assert_eq!(
        events,
        [
            "NodeNotReady: Node is not ready",
            "NodeNotReady: Node is not ready",
            "TaintManagerEviction: Marking for deletion Pod default/there"
        ]
    );
    let mut events = harness.events(Kind::Node);
    events.stable_sort();
    assert_eq!(
        events[..2],
        [
            "NodeNotReady: Node node-2 status is now: NodeNotReady",
            "RegisteredNode: Node node-1 event: Registered Node node-1 in Controller",
        ]
    );
}

#[test]
fn the_pods_of_a_node_that_was_removed_are_collected() {
    let mut harness = Harness::new(2);
    harness.apply(pod("there", "node-2", None));
    harness.run(5);
    harness.dead_nodes = vec!["node-2"];
    harness.delete(Kind::Node, "", "node-2", Default::default()).unwrap();
    harness.run(30);
    assert!(!harness.get(Kind::Pod, "default", "there").is_null());
    harness.run(40);
    assert!(harness.get(Kind::Pod, "default", "there").is_null());
    assert!(harness.events(Kind::Node).contains(
        &"RemovingNode: Node node-2 event: Removing Node node-2 from Controller".to_owned()
    ));
}

#[test]
fn a_node_that_is_alone_and_lost_keeps_its_pods() {
    let mut harness = Harness::new(1);
    harness.apply(pod("there", "node-1", Some(1)));
    harness.run(5);
    harness.dead_nodes = vec!["node-1"];
    harness.run(120);
    let there = harness.get(Kind::Pod, "default", "there");
    assert!(there["metadata"]["deletionTimestamp"].is_null());
    let taints = harness.get(Kind::Node, "", "node-1")["spec"]["taints"].clone();
    assert_eq!(taints.as_array().unwrap().len(), 1);
    assert!(harness.list(Kind::Pod, "default")[0].meta().owners().is_empty());
}

#[test]
fn every_node_gets_a_range_of_addresses_of_its_own() {
    let harness = Harness::new(2);
    let range = |name: &str| harness.get(Kind::Node, "", name)["spec"].clone();
    assert_eq!(range("node-1"), json!({"podCIDR": "10.244.0.0/24", "podCIDRs": ["10.244.0.0/24"]}));
    assert_eq!(range("node-2"), json!({"podCIDR": "10.244.1.0/24", "podCIDRs": ["10.244.1.0/24"]}));
}
