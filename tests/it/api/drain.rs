//! `kubectl drain` as a dry run, and with Pods that do not go.

use podlab_cluster::Cluster;

use crate::harness::{assert_output, booted, kubectl, kubectl_ok, wait};
use crate::workstation::sh;

fn with_web() -> Cluster {
    let mut cluster = booted(1, 1, 30);
    kubectl_ok(&mut cluster, "run web --image=nginx --labels=app=web");
    wait(&mut cluster, 20);
    cluster
}

#[test]
fn a_dry_run_on_the_server_meets_the_budget() {
    let mut cluster = with_web();
    let drain = "drain node-1 --force --ignore-daemonsets --dry-run=server --timeout=7s";
    assert_output(&mut cluster, drain, &["node/node-1 drained (server dry run)"]);
    assert_output(&mut cluster, "get pod web", &["Running"]);

    kubectl_ok(&mut cluster, "create pdb web --selector=app=web --min-available=1");
    wait(&mut cluster, 5);
    let output = kubectl(&mut cluster, drain);
    assert!(output.contains("would violate the pod's disruption budget"), "{output}");
    assert!(!output.contains("node/node-1 drained"), "{output}");
}

#[test]
fn the_wait_for_a_pod_ends_when_it_is_overdue() {
    let mut cluster = with_web();
    kubectl_ok(&mut cluster, r#"patch pod web -p '{"metadata":{"finalizers":["a.b/c"]}}'"#);

    let drain = "drain node-1 --force --ignore-daemonsets --timeout=50s --grace-period=1";
    assert_output(&mut cluster.clone(), drain, &["context deadline exceeded"]);
    let line = format!("{drain} --skip-wait-for-delete-timeout=10");
    assert_output(&mut cluster, &line, &["node/node-1 drained"]);
}

#[test]
fn a_budget_without_a_number_allows_no_disruption() {
    let script = r#"
        kubectl create deployment web --image=nginx --replicas=2 >/dev/null
        echo '{"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "web"},
          "spec": {"selector": {"matchLabels": {"app": "web"}}}}' | kubectl create -f - >/dev/null
        sleep 30
        kubectl get pdb web -o 'jsonpath={.status.currentHealthy} {.status.disruptionsAllowed}'"#;

    assert_eq!(sh(&mut booted(1, 1, 25), script), "2 0");
}
