//! Scheduling by requests versus by measured usage (the `RealUse` plugin), with one node reserved
//! but idle and one busy without requests.

use podlab_cluster::{Addon, Cluster};
use serde_json::json;

use crate::harness::{booted_with, kubectl, kubectl_with_stdin, wait};

fn two_schedulers() -> Cluster {
    let by_use = json!({"schedulerName": "by-use", "plugins": {"score": {"enabled": [{"name": "RealUse", "weight": 5}]}}});
    let configuration = json!({"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration",
        "profiles": [{"schedulerName": "default-scheduler"}, by_use]});
    let mut cluster = booted_with(1, 2, 60, |spec| {
        spec.addons = vec![Addon::MetricsServer];
        spec.scheduler = Some(podlab_model::from_value(configuration).unwrap());
    });
    let idle = "{name: asks, image: podlab/idle, resources: {requests: {cpu: '3'}}}";
    let busy = "{name: works, image: podlab/cpu-hog, env: [{name: CPU, value: 3500m}]}";
    create_pod(
        &mut cluster,
        "reserved",
        &format!("nodeSelector: {{kubernetes.io/hostname: node-1}}, containers: [{idle}]"),
    );
    create_pod(
        &mut cluster,
        "greedy",
        &format!("nodeSelector: {{kubernetes.io/hostname: node-2}}, containers: [{busy}]"),
    );
    wait(&mut cluster, 120);
    cluster
}

fn create_pod(cluster: &mut Cluster, name: &str, spec: &str) {
    let text = format!("apiVersion: v1\nkind: Pod\nmetadata: {{name: {name}}}\nspec: {{{spec}}}\n");
    assert_eq!(
        kubectl_with_stdin(cluster, "apply -f -", Some(&text)),
        format!("pod/{name} created\n")
    );
}

/// Creates a small Pod for `scheduler` and returns its node.
fn schedule_pod(cluster: &mut Cluster, name: &str, scheduler: &str) -> String {
    let container =
        "{name: app, image: podlab/idle, resources: {requests: {cpu: 100m, memory: 64Mi}}}";
    create_pod(cluster, name, &format!("schedulerName: {scheduler}, containers: [{container}]"));
    wait(cluster, 5);
    kubectl(cluster, &format!("get pod {name} -o jsonpath={{.spec.nodeName}}"))
}

#[test]
fn by_requests_the_busy_node_is_chosen_and_by_use_the_idle_one() {
    let mut cluster = two_schedulers();
    let top = kubectl(&mut cluster, "top nodes --no-headers");
    assert!(top.lines().any(|line| line.starts_with("node-2") && line.contains("35")), "{top}");
    assert_eq!(schedule_pod(&mut cluster, "by-requests", "default-scheduler"), "node-2");
    // The scheduler has no permission to read node metrics yet.
    assert_eq!(schedule_pod(&mut cluster, "blind", "by-use"), "node-2");
    for line in [
        "create clusterrole node-metrics --verb=get,list --resource=nodes.metrics.k8s.io",
        "create clusterrolebinding node-metrics --clusterrole=node-metrics --user=system:kube-scheduler",
    ] {
        let output = kubectl(&mut cluster, line);
        assert!(output.ends_with(" created\n"), "{output}");
    }
    wait(&mut cluster, 45);
    assert_eq!(schedule_pod(&mut cluster, "by-use", "by-use"), "node-1");
    assert_eq!(schedule_pod(&mut cluster, "by-requests-again", "default-scheduler"), "node-2");
}
