//! Pods that get no node.

use insta::assert_snapshot;
use podlab_cluster::{ComponentName, Fault};

use super::deployment;
use crate::diagnosis::lab::Lab;

#[test]
fn a_pod_is_larger_than_every_node() {
    let mut lab = Lab::new();
    let spec = "containers: [{name: app, image: podlab/idle, resources: {requests: {cpu: '64'}}}]";
    assert_snapshot!(lab.why_pod(spec, 2), @"");
}

#[test]
fn others_have_requested_the_room() {
    let mut lab = Lab::new();
    let spec = "containers: [{name: app, image: podlab/idle, resources: {requests: {cpu: '3'}}}]";
    lab.apply(&deployment("batch", 2, spec));
    lab.wait(2);
    let spec = "containers: [{name: app, image: podlab/idle, resources: {requests: {cpu: '2'}}}]";
    lab.apply(&deployment("web", 3, spec));
    lab.wait(2);
    assert_snapshot!(lab.why_pending(), @"");
}

#[test]
fn no_node_has_a_resource() {
    let mut lab = Lab::new();
    let spec = "containers: [{name: app, image: podlab/idle, resources: {limits: {x.io/gpu: 1}}}]";
    assert_snapshot!(lab.why_pod(spec, 2), @"");
}

#[test]
fn a_selector_nearly_matches() {
    let mut lab = Lab::new();
    lab.sh("kubectl label node node-2 disk=ssd");
    let spec = "nodeSelector: {disk: sdd}, containers: [{name: app, image: podlab/idle}]";
    assert_snapshot!(lab.why_pod(spec, 2), @"");
}

#[test]
fn all_nodes_have_a_taint() {
    let mut lab = Lab::new();
    lab.sh("kubectl taint node --all team=a:NoSchedule");
    let spec = "containers: [{name: app, image: podlab/idle}]";
    assert_snapshot!(lab.why_pod(spec, 2), @"");
}

#[test]
fn the_only_fitting_node_is_cordoned() {
    let mut lab = Lab::new();
    lab.sh("kubectl cordon node-2");
    let spec = "nodeSelector: {kubernetes.io/hostname: node-2}, containers: [{name: app, image: podlab/idle}]";
    assert_snapshot!(lab.why_pod(spec, 2), @"");
}

#[test]
fn a_host_port_is_taken_everywhere() {
    let mut lab = Lab::new();
    let spec = "containers: [{name: app, image: podlab/idle,
        ports: [{containerPort: 9100, hostPort: 9100}]}]";
    lab.apply(&deployment("exporter", 2, spec));
    lab.wait(2);
    assert_snapshot!(lab.why_pod(spec, 2), @"");
}

#[test]
fn anti_affinity_wants_more_nodes_than_there_are() {
    let mut lab = Lab::new();
    let spec = "containers: [{name: app, image: podlab/idle}],
        affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
            {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}";
    lab.apply(&deployment("web", 3, spec));
    lab.wait(5);
    assert_snapshot!(lab.why_pending(), @"");
}

#[test]
fn the_nodes_lack_the_key_of_a_spread() {
    let mut lab = Lab::new();
    let spec = "containers: [{name: app, image: podlab/idle}],
        topologySpreadConstraints: [{topologyKey: rack, maxSkew: 1,
            whenUnsatisfiable: DoNotSchedule, labelSelector: {}}]";
    assert_snapshot!(lab.why_pod(spec, 2), @"");
}

#[test]
fn a_claim_does_not_exist() {
    let mut lab = Lab::new();
    let spec = "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}],
        containers: [{name: app, image: podlab/idle}]";
    assert_snapshot!(lab.why_pod(spec, 2), @"");
}

#[test]
fn a_gate_holds_a_pod_back() {
    let mut lab = Lab::new();
    let spec =
        "schedulingGates: [{name: x.io/quota}], containers: [{name: app, image: podlab/idle}]";
    assert_snapshot!(lab.why_pod(spec, 2), @"");
}

#[test]
fn the_scheduler_is_misspelt() {
    let mut lab = Lab::new();
    let spec = "schedulerName: default-schedular, containers: [{name: app, image: podlab/idle}]";
    assert_snapshot!(lab.why_pod(spec, 2), @"");
}

#[test]
fn the_scheduler_is_stopped() {
    let mut lab = Lab::new();
    lab.fault(Fault::StopComponent { component: ComponentName::KubeScheduler, node: None });
    let spec = "containers: [{name: app, image: podlab/idle}]";
    assert_snapshot!(lab.why_pod(spec, 2), @"");
}

#[test]
fn the_named_node_does_not_exist() {
    let mut lab = Lab::new();
    let spec = "nodeName: node1, containers: [{name: app, image: podlab/idle}]";
    assert_snapshot!(lab.why_pod(spec, 2), @"");
}
