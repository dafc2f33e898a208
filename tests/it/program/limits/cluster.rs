//! A cluster at its limits refuses what is too much, goes on, and recovers.

use std::sync::Arc;

use podlab_apiserver::{Body, Request, User, Verb};
use podlab_cluster::{Addon, Cluster, Input};
use podlab_engine::SimDuration;
use podlab_model::limits::Limit;
use podlab_model::{Kind, Object};

use super::FILL_FILES;
use crate::harness::{
    booted, booted_with, kubectl, kubectl_ok, kubectl_with_stdin, slow, wait, wait_until,
};

fn one_node() -> Cluster {
    booted(1, 1, 20)
}

/// With a Pod `box` that runs `script`.
fn running(script: &str) -> Cluster {
    let mut cluster = one_node();
    let created =
        kubectl(&mut cluster, &format!("run box --image=busybox:1.36 -- sh -c '{script}'"));
    assert_eq!(created, "pod/box created\n");
    kubectl_ok(&mut cluster, "wait --for=condition=Ready pod/box");
    cluster
}

fn exceeded(cluster: &Cluster) -> Option<Limit> {
    cluster.exceeded_limit().map(|exceeded| exceeded.limit)
}

#[slow]
#[test]
fn a_million_replicas_stop_at_the_limit_and_can_be_scaled_down() {
    let mut cluster = one_node();
    // Without a scheduler each Pod is one write.
    let manifest = "---\n{apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: web}, spec: {replicas: 1000000,
        selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}},
        spec: {schedulerName: none, containers: [{name: web, image: nginx}]}}}}";
    assert_eq!(
        kubectl_with_stdin(&mut cluster, "apply -f -", Some(manifest)),
        "replicaset.apps/web created\n"
    );

    let max = Limit::Pods.for_nodes(1) as usize;
    wait_until(&mut cluster, |cluster| {
        exceeded(cluster).is_some() || cluster.count_of(Kind::Pod) > max + 500
    });
    assert_eq!(exceeded(&cluster), Some(Limit::Pods));

    let refusal = kubectl(&mut cluster, "run one-more --image=nginx");
    assert!(refusal.contains("is forbidden: podlab holds at most 10110 Pods here"), "{refusal}");
    assert_eq!(kubectl(&mut cluster, "create configmap other"), "configmap/other created\n");

    kubectl_ok(&mut cluster, &format!("scale replicaset web --replicas={}", max - 100));
    wait_until(&mut cluster, |cluster| cluster.count_of(Kind::Pod) <= max - 100);
    assert_eq!(kubectl(&mut cluster, "run one-more --image=nginx"), "pod/one-more created\n");
    assert_eq!(cluster.exceeded_limits().len(), 1);
}

#[test]
fn no_step_of_a_controller_grows_with_a_number_in_the_spec() {
    let mut cluster = one_node();
    let template = "metadata: {labels: {app: a}}, spec: {schedulerName: none, containers: [{name: a, image: nginx}]";
    let job = format!(
        "---\n{{apiVersion: batch/v1, kind: Job, metadata: {{name: a}}, spec: {{completionMode: Indexed, completions: 2000000000,
          successPolicy: {{rules: [{{succeededIndexes: 0-1999999999}}]}}, template: {{{template}, restartPolicy: Never}}}}}}}}"
    );
    assert_eq!(kubectl_with_stdin(&mut cluster, "apply -f -", Some(&job)), "job.batch/a created\n");
    wait(&mut cluster, 2);
    assert_eq!(cluster.count_of(Kind::Pod), 1);

    let set = format!(
        "---\n{{apiVersion: apps/v1, kind: StatefulSet, metadata: {{name: a}}, spec: {{replicas: 2000000000,
          podManagementPolicy: Parallel, selector: {{matchLabels: {{app: a}}}}, template: {{{template}}}}}}}}}"
    );
    assert_eq!(
        kubectl_with_stdin(&mut cluster, "apply -f -", Some(&set)),
        "statefulset.apps/a created\n"
    );
    wait_until(&mut cluster, |cluster| cluster.count_of(Kind::Pod) > 600);
}

#[slow]
#[test]
fn large_objects_are_refused_until_etcd_has_forgotten_the_deleted_ones() {
    let mut cluster = one_node();
    let data = "x".repeat(1_000_000);
    let create = |cluster: &mut Cluster, name: &str| {
        let object = serde_json::json!({"apiVersion": "v1", "kind": "ConfigMap",
            "metadata": {"name": name, "namespace": "default"}, "data": {"a": data}});
        let body = Body::Object(Object::ConfigMap(serde_json::from_value(object).unwrap()));
        let user = Arc::new(User::new("admin", &["system:masters"]));
        let request = Request::new(&user, &"test".into(), Verb::Create, Kind::ConfigMap, "default")
            .body(body);
        cluster.submit(Input::Api { call: cluster.steps(), request: Box::new(request) });
        cluster.run_until(cluster.now() + SimDuration::from_millis(100));
        cluster.take_external_messages();
    };

    let before = cluster.count_of(Kind::ConfigMap);
    (0..280).for_each(|number| create(&mut cluster, &format!("large-{number}")));
    assert_eq!(exceeded(&cluster), Some(Limit::ObjectBytes));
    assert_eq!(cluster.count_of(Kind::ConfigMap) - before, 268);
    assert_eq!(kubectl(&mut cluster, "create configmap small"), "configmap/small created\n");

    kubectl_ok(&mut cluster, "delete configmap large-0 large-1");
    wait(&mut cluster, 600);
    create(&mut cluster, "again");
    assert_eq!(kubectl(&mut cluster, "get configmap again -o name"), "configmap/again\n");
}

#[slow]
#[test]
fn files_can_be_written_again_once_the_others_are_deleted() {
    let mut cluster = running(&format!("{FILL_FILES}; sleep 1d"));
    wait(&mut cluster, 5);
    assert_eq!(exceeded(&cluster), Some(Limit::FileBytes));

    let write = "exec box -- sh -c 'echo hello > /note && cat /note'";
    let refusal = kubectl(&mut cluster, write);
    assert!(refusal.contains("podlab: its own limit on files and logs is reached"), "{refusal}");

    kubectl_ok(&mut cluster, "exec box -- sh -c 'rm /f*'");
    wait(&mut cluster, 12);
    assert_eq!(kubectl(&mut cluster, write), "hello\n");
}

#[slow]
#[test]
fn fork_bombs_in_many_pods_stop_at_the_limit() {
    let mut cluster = one_node();
    let script = "i=0; while [ $i -lt 120 ]; do sleep 1d & i=$((i+1)); done; wait";
    kubectl_ok(
        &mut cluster,
        &format!("create deployment forks --image=busybox:1.36 --replicas=100 -- sh -c '{script}'"),
    );
    wait_until(&mut cluster, |cluster| exceeded(cluster).is_some());
    assert_eq!(exceeded(&cluster), Some(Limit::Processes));
}

#[slow]
#[test]
fn endless_output_of_a_command_ends_with_a_message() {
    let mut cluster = running("sleep 1d");
    let output = kubectl(&mut cluster, "exec box -- cat /dev/zero");
    assert!(output.len() < 17 << 20);
    assert!(
        output.trim_start_matches('\0').contains("after 16 MiB"),
        "{}",
        output.trim_matches('\0')
    );
}

#[test]
fn a_log_of_100000_lines_keeps_them_all() {
    let mut cluster = running("seq 100000; sleep 1d");
    wait(&mut cluster, 30);
    let log = kubectl(&mut cluster, "logs box");
    assert!(log.starts_with("1\n2\n") && log.lines().count() == 100_000, "{}", log.lines().count());
}

#[slow]
#[test]
fn after_a_rotation_logs_shows_the_new_file_and_a_follower_reads_on() {
    let mut cluster =
        running("sleep 5; yes $(printf %010000d 0) | head -n 1100; sleep 60; echo after; sleep 1d");
    let invocation = 1;
    let line = "logs -f box".to_owned();
    cluster.submit(Input::Kubectl { invocation, line, files: Arc::default(), stdin: None });

    wait(&mut cluster, 50);
    assert_eq!(kubectl(&mut cluster, "logs box").len(), 0);

    wait(&mut cluster, 40);
    assert_eq!(kubectl(&mut cluster, "logs box"), "after\n");
    assert_eq!(cluster.invocation(invocation).unwrap().output().lines().count(), 1_101);
}

#[test]
fn a_burner_uses_a_core_in_top() {
    let mut cluster = booted_with(1, 2, 60, |spec| spec.addons = vec![Addon::MetricsServer]);
    kubectl_ok(&mut cluster, "run dd --image=busybox:1.36 -- dd if=/dev/zero of=/dev/null");
    kubectl_ok(&mut cluster, "run sha --image=busybox:1.36 -- sha1sum /dev/zero");
    wait(&mut cluster, 120);

    let top = kubectl(&mut cluster, "top pods --no-headers");
    let cores: Vec<_> = top.lines().filter_map(|line| line.split_whitespace().nth(1)).collect();
    assert_eq!(cores, ["1000m", "1000m"], "{top}");
}
