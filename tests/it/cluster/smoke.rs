//! Smoke tests: a cluster boots and runs workloads.

use podlab_engine::SimTime;

use crate::harness::{booted, kubectl, kubectl_ok, slow};

#[test]
fn a_cluster_boots_and_runs_a_deployment() {
    let mut cluster = booted(1, 3, 25);
    let nodes = kubectl(&mut cluster, "get nodes");
    assert_eq!(nodes.matches(" Ready ").count(), 3, "{nodes}");
    let created = kubectl(&mut cluster, "create deployment web --image=nginx --replicas=3");
    assert_eq!(created, "deployment.apps/web created\n");
    cluster.run_until(SimTime::from_secs(60));
    let pods = kubectl(&mut cluster, "get pods");
    assert_eq!(pods.matches("Running").count(), 3, "{pods}");
    let events = kubectl(&mut cluster, "get events");
    for reason in
        ["ScalingReplicaSet", "SuccessfulCreate", "Scheduled", "Pulled", "Created", "Started"]
    {
        assert!(events.contains(reason), "{reason} is missing:\n{events}");
    }
}

#[slow]
#[test]
fn a_script_that_never_waits_costs_simulated_time_and_not_ours() {
    let mut cluster = booted(1, 1, 25);
    let mut idle = cluster.clone();
    let script = "trap 'echo bye; exit 3' TERM; while :; do /bin/true; done";
    for (name, script) in [("deaf", "while :; do :; done"), ("polite", script)] {
        let line = format!("run {name} --image=busybox:1.36 --restart=Never -- sh -c \"{script}\"");
        assert_eq!(kubectl(&mut cluster, &line), format!("pod/{name} created\n"));
    }
    cluster.run_until(SimTime::from_secs(90));
    let pods = kubectl(&mut cluster, "get pods");
    assert_eq!(pods.matches("1/1").count(), 2, "{pods}");
    assert_eq!(kubectl(&mut cluster, "exec polite -- echo hello"), "hello\n");
    assert_eq!(kubectl(&mut cluster, "exec deaf -- echo hello"), "hello\n");
    let deleted_at = cluster.now();
    kubectl_ok(&mut cluster, "delete pod polite");
    assert!(cluster.now().since(deleted_at).as_secs() < 5, "its trap was not heard");
    let deleted_at = cluster.now();
    kubectl_ok(&mut cluster, "delete pod deaf");
    let took = cluster.now().since(deleted_at).as_secs();
    assert!((29..40).contains(&took), "SIGKILL came after {took} s");

    // Each time slice of a loop is one step. At 10 ms each, the two loops would take over 10,000.
    idle.run_until(cluster.now());
    let steps = cluster.steps() - idle.steps();
    assert!(steps < 2_500, "the loops took {steps} steps");
}
