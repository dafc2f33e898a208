//! Tests of the explanations for unschedulable Pods.

use podlab_model::Kind;
use serde_json::json;

use super::*;
use crate::fixture::{PodFixture, node, object, pod, snapshot};

fn explanation(snapshot: &Snapshot, pod: &PodFixture) -> String {
    let found = explain(&Profile::default_scheduler(), snapshot, &pod.info());
    found.iter().map(|one| format!("{one:?}\n")).collect()
}

#[test]
fn suggestions_for_requests_and_blocking_pods() {
    let nodes = [node("node-1", "2", "4Gi"), node("node-2", "2", "4Gi")];
    let pods = [
        pod("batch-1").requests("1500m", "0").on("node-2"),
        pod("web").requests("1900m", "0").on("node-1"),
    ];
    insta::assert_snapshot!(explanation(&snapshot(&nodes, &pods), &pod("a").requests("1", "1Gi")), @r#"
    RequestAtMost { node: "node-2", amounts: [("cpu", "500m")] }
    AfterDeleting { pod: "default/batch-1", node: "node-2" }
    AfterDeleting { pod: "default/web", node: "node-1" }
    PriorityAbove { priority: 0, node: "node-1", victims: ["default/web"] }
    "#);
}

#[test]
fn a_request_that_exceeds_every_node_must_be_reduced() {
    let three =
        snapshot(&[node("node-1", "2", "4Gi")], &[pod("web").requests("500m", "0").on("node-1")]);
    insta::assert_snapshot!(explanation(&three, &pod("hungry").requests("3", "0")), @r#"RequestAtMost { node: "node-1", amounts: [("cpu", "1500m")] }"#);
}

#[test]
fn taints_cordons_and_labels() {
    let nodes = [
        node("db-1", "2", "4Gi").taint("dedicated", "db", "NoSchedule").label("disk", "ssd"),
        node("db-2", "2", "4Gi").taint("dedicated", "db", "NoSchedule").label("disk", "ssd"),
        node("node-3", "2", "4Gi").cordoned().label("disk", "ssd"),
        node("node-4", "2", "4Gi"),
    ];
    let picky = pod("a").requests("1", "0").spec("nodeSelector", json!({"disk": "ssd"}));
    insta::assert_snapshot!(explanation(&snapshot(&nodes, &[]), &picky), @r#"
    Tolerating { taints: ["dedicated=db:NoSchedule"], nodes: ["db-1", "db-2"] }
    Uncordoned { node: "node-3" }
    Labelled { node: "node-4", labels: ["disk=ssd"] }
    WithoutSelector { nodes: ["node-4"] }
    "#);
}

#[test]
fn gates_and_claims() {
    let mut one = snapshot(&[node("node-1", "2", "4Gi")], &[]);
    let gated = pod("a").spec("schedulingGates", json!([{"name": "example.com/quota"}]));
    insta::assert_snapshot!(explanation(&one, &gated), @r#"WithoutGates { gates: ["example.com/quota"] }"#);
    let claim = json!({"metadata": {"name": "data", "namespace": "default"}, "spec": {}});
    one.volumes.set(&object(Kind::PersistentVolumeClaim, claim));
    insta::assert_snapshot!(explanation(&one, &pod("a").claim("data")), @r#"WithClaimsBound { reason: "pod has unbound immediate PersistentVolumeClaims", nodes: ["node-1"] }"#);
}

#[test]
fn a_pod_that_fits_needs_nothing() {
    assert_eq!(explanation(&snapshot(&[node("node-1", "2", "4Gi")], &[]), &pod("a")), "");
}

#[test]
fn suggestions_for_affinity_between_pods() {
    let zone = "topology.kubernetes.io/zone";
    let nodes =
        [node("a-1", "2", "4Gi").label(zone, "a"), node("b-1", "1", "4Gi").label(zone, "b")];
    let web = |name: &str| pod(name).requests("500m", "0").meta("labels", json!({"app": "web"}));
    let two = snapshot(&nodes, &[web("w-1").on("a-1"), web("w-2").on("b-1"), web("w-3").on("b-1")]);
    let constraint = json!([{"maxSkew": 1, "topologyKey": "kubernetes.io/hostname", "whenUnsatisfiable": "DoNotSchedule",
        "labelSelector": {"matchLabels": {"app": "web"}}}]);
    let even =
        web("w-4").spec("topologySpreadConstraints", constraint).spec("nodeName", json!(null));
    assert_eq!(explanation(&two, &even), "");
    let full = snapshot(
        &nodes,
        &[web("w-1").on("a-1"), web("w-2").on("a-1"), pod("x").requests("800m", "0").on("b-1")],
    );
    insta::assert_snapshot!(explanation(&full, &even), @r#"
    RequestAtMost { node: "b-1", amounts: [("cpu", "200m")] }
    MaxSkewAtLeast { key: "kubernetes.io/hostname", skew: 3, nodes: ["a-1"] }
    AfterDeleting { pod: "default/x", node: "b-1" }
    PriorityAbove { priority: 0, node: "b-1", victims: ["default/x"] }
    "#);
    let term = json!({"topologyKey": zone, "labelSelector": {"matchLabels": {"app": "web"}}});
    let lonely = pod("l").spec(
        "affinity",
        json!({"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}),
    );
    insta::assert_snapshot!(explanation(&two, &lonely), @r#"
    WithoutPodAffinity { is_anti: true, key: "topology.kubernetes.io/zone", nodes: ["a-1", "b-1"] }
    AfterDeleting { pod: "default/w-1", node: "a-1" }
    PriorityAbove { priority: 0, node: "a-1", victims: ["default/w-1"] }
    "#);
}
