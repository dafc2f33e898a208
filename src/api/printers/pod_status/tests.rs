//! Tests of the precedence rules of the STATUS column.

use serde_json::{Value, json};

use podlab_model::Pod;

use super::PodSummary;

fn summary(spec: Value, status: Value, meta: Value) -> (String, String, i32) {
    let pod: Pod =
        podlab_model::from_value(json!({"metadata": meta, "spec": spec, "status": status}))
            .unwrap();
    let summary = PodSummary::of(&pod);
    (summary.status, format!("{}/{}", summary.ready, summary.containers), summary.restarts)
}

fn status_of(containers: Value, phase: &str) -> String {
    let names: Vec<Value> = containers
        .as_array()
        .unwrap()
        .iter()
        .map(|status| json!({"name": status["name"]}))
        .collect();
    summary(
        json!({"containers": names}),
        json!({"phase": phase, "containerStatuses": containers}),
        json!({}),
    )
    .0
}

fn container(name: &str, ready: bool, state: Value) -> Value {
    json!({"name": name, "ready": ready, "restartCount": 0, "image": "", "imageID": "", "state": state})
}

#[test]
fn the_first_failing_container_sets_the_status() {
    let running = json!({"running": {}});
    let waiting = |reason: &str| json!({"waiting": {"reason": reason}});
    let ended =
        |reason: &str, code: i32| json!({"terminated": {"reason": reason, "exitCode": code}});
    let two =
        |one: Value, other: Value| json!([container("a", true, one), container("b", true, other)]);
    assert_eq!(
        status_of(two(waiting("ErrImagePull"), waiting("CrashLoopBackOff")), "Pending"),
        "ErrImagePull"
    );
    assert_eq!(status_of(two(running.clone(), ended("Error", 1)), "Running"), "Error");
    assert_eq!(status_of(two(ended("Completed", 0), running.clone()), "Running"), "NotReady");
    assert_eq!(status_of(two(ended("Completed", 0), ended("Error", 2)), "Failed"), "Error");
    assert_eq!(status_of(two(ended("", 3), running), "Running"), "ExitCode:3");
}

#[test]
fn init_containers_come_first() {
    let spec = json!({"containers": [{"name": "a"}], "initContainers": [{"name": "i"}, {"name": "s", "restartPolicy": "Always"}]});
    let status = |init: Value| {
        json!({"phase": "Pending", "initContainerStatuses": init,
        "containerStatuses": [container("a", false, json!({"waiting": {"reason": "PodInitializing"}}))]})
    };
    let summarize = |init: Value| summary(spec.clone(), status(init), json!({}));
    let running = json!([container("i", false, json!({"running": {}}))]);
    assert_eq!(summarize(running), ("Init:0/2".into(), "0/2".into(), 0));
    let failed =
        json!([container("i", false, json!({"terminated": {"exitCode": 1, "reason": "Error"}}))]);
    assert_eq!(summarize(failed).0, "Init:Error");
    let mut sidecar = container("s", true, json!({"running": {}}));
    sidecar["started"] = json!(true);
    let done = json!([container("i", true, json!({"terminated": {"exitCode": 0}})), sidecar]);
    assert_eq!(summarize(done), ("PodInitializing".into(), "1/2".into(), 0));
}

#[test]
fn deletion_and_scheduling_gates_set_the_status() {
    let terminating = json!({"deletionTimestamp": "2026-01-05T08:00:10Z"});
    let spec = json!({"containers": [{"name": "a"}]});
    let summarize = |status: Value, meta: Value| summary(spec.clone(), status, meta).0;
    assert_eq!(summarize(json!({"phase": "Running"}), terminating.clone()), "Terminating");
    assert_eq!(
        summarize(json!({"phase": "Running", "reason": "NodeLost"}), terminating.clone()),
        "Unknown"
    );
    assert_eq!(summarize(json!({"phase": "Succeeded"}), terminating), "Succeeded");
    assert_eq!(summarize(json!({"phase": "Failed", "reason": "Evicted"}), json!({})), "Evicted");
    let gated = json!([{"type": "PodScheduled", "status": "False", "reason": "SchedulingGated"}]);
    assert_eq!(
        summarize(json!({"phase": "Pending", "conditions": gated}), json!({})),
        "SchedulingGated"
    );
}
