//! Tests of graceful node shutdown.

use podlab_model::Kind;
use serde_json::{Value, json};

use super::harness::World;

fn pod(name: &str, priority: i32, script: &str) -> Value {
    json!({"metadata": {"name": name}, "spec": {"priority": priority, "terminationGracePeriodSeconds": 60, "containers": [
        {"name": "app", "image": "busybox:1.36", "command": ["sh", "-c", script]}]}})
}

#[test]
fn ordinary_pods_end_first_and_critical_ones_get_what_is_kept_for_them() {
    let mut world =
        World::with_config("shutdownGracePeriod: 15s\nshutdownGracePeriodCriticalPods: 5s\n");
    let polite = "trap 'echo bye; exit 0' TERM; while :; do sleep 1; done";
    world.apply(Kind::Pod, pod("polite", 0, polite));
    world.apply(Kind::Pod, pod("deaf", 0, "sleep 3600; true"));
    world.apply(Kind::Pod, pod("dns", 2_000_000_000, polite));
    world.run_for(6);
    world.take_timeline();
    assert!(world.shut_down());
    world.run_for(1);
    world.apply(Kind::Pod, pod("late", 0, polite));
    world.run_for(20);
    insta::assert_snapshot!(world.take_timeline(), @r"
    12.000 Normal Shutdown Shutdown manager detected shutdown event
    12.000 Normal NodeNotReady Node node-1 status is now: NodeNotReady
    12.000 Normal Killing Stopping container app
    12.000 Normal Killing Stopping container app
    12.925 status Failed app-Completed(0)#0
    13.005 Warning NodeShutdown Pod was rejected as the node is shutting down.
    13.005 status Failed 
    22.000 Normal Killing Stopping container app
    22.250 status Failed app-Error(137)#0
    22.925 status Failed app-Completed(0)#0
    ");
    assert!(world.kubelet.take_shutdown_done(), "nobody is left to wait for");
    let ready =
        world.node().status.as_ref().unwrap().conditions.as_ref().unwrap().last().unwrap().clone();
    assert_eq!(
        (ready.status.as_str(), ready.message.as_deref()),
        ("False", Some("node is shutting down"))
    );
    let late = &world.pod("late").status;
    assert_eq!(late.expanded().reason.as_deref(), Some("NodeShutdown"));
}

#[test]
fn without_a_grace_period_nobody_is_waited_for() {
    let mut world = World::new();
    assert!(!world.shut_down());
}
