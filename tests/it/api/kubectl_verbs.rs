//! Verbs of the in-process kubectl with several objects, selectors and less common kinds.

use super::{CONFIG_MAPS, assert_transcript, cluster_with, workload};
use crate::harness::{kubectl, kubectl_ok, kubectl_with_stdin};

#[test]
fn rollout_names_the_kind_that_has_no_history() {
    assert_transcript(
        &mut cluster_with(CONFIG_MAPS),
        r#"$ rollout history cm/a
        error: error retrieving history for "ConfigMap", no visitor method exists for { ConfigMap}
        $ rollout undo cm/kube-root-ca.crt
        error: error retrieving rollbacker for "ConfigMap", no visitor method exists for { ConfigMap}"#,
    );
}

#[test]
fn one_timeout_ends_the_wait_for_every_object() {
    let mut cluster = cluster_with(CONFIG_MAPS);
    let first = "timed out waiting for the condition on configmaps/a";
    for (condition, second) in [
        ("condition=Ready", "timed out waiting for the condition on configmaps/b"),
        ("delete", "client rate limiter Wait returned an error: context deadline exceeded"),
    ] {
        let output =
            kubectl(&mut cluster, &format!("wait cm/a cm/b --for={condition} --timeout=2s"));
        assert!(output.starts_with(&format!("{first}\n{second}\n")), "{output}");
    }
}

#[test]
fn a_client_dry_run_prints_the_patched_object() {
    assert_transcript(
        &mut cluster_with(CONFIG_MAPS),
        r#"$ patch cm a --dry-run=client -p '{"data":{"k":"1"}}' -o jsonpath={.data.k}
        1
        $ patch cm a --dry-run=client --type=json -p '[{"op":"add","path":"/data","value":{"k":"2"}}]' -o jsonpath={.data.k}
        2
        $ get cm a -o jsonpath={.data}"#,
    );
}

#[test]
fn a_selector_chooses_among_the_objects_of_a_file() {
    let mut cluster = cluster_with(CONFIG_MAPS);
    let mut run = |line| kubectl_with_stdin(&mut cluster, line, Some(CONFIG_MAPS));
    assert_eq!(run("apply -f - -l tier=db"), "configmap/b unchanged\n");
    assert_eq!(run("delete -f - -l tier=web -o name"), "configmap/a\n");
    assert_eq!(run("create -f - -l tier=web"), "configmap/a created\n");
    assert_eq!(run("apply -f - -l tier=none"), "error: no objects passed to apply\n");
}

#[test]
fn every_workload_leads_to_its_pods() {
    let manifests = [
        workload("batch/v1", "Job", "once", ""),
        workload("apps/v1", "DaemonSet", "agent", "selector: {matchLabels: {app: agent}}"),
        workload("apps/v1", "StatefulSet", "db", "selector: {matchLabels: {app: db}}"),
        workload("v1", "ReplicationController", "old", ""),
    ];
    assert_transcript(
        &mut cluster_with(&manifests.concat()),
        "$ logs job/once
        once
        $ logs ds/agent
        agent
        $ logs rc/old
        old
        $ exec sts/db -- hostname
        db-0
        $ expose rc old --port=80 -o jsonpath={.spec.selector.app}
        old",
    );
}

#[test]
fn load_balancer_addresses_are_printed_whole() {
    let mut cluster = cluster_with(
        "apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {type: LoadBalancer, ports: [{port: 80}]}",
    );
    let status =
        r#"{"status":{"loadBalancer":{"ingress":[{"hostname":"a-long-name.lb.example.com"}]}}}"#;
    kubectl_ok(&mut cluster, &format!("patch svc web --subresource=status -p '{status}'"));
    let output = kubectl(&mut cluster, "get svc web -o wide");
    assert!(output.contains(" a-long-name.lb.example.com "), "{output}");
}

#[test]
fn describe_shows_a_range_of_ports() {
    let mut cluster = cluster_with(
        "apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: range}
spec: {podSelector: {}, ingress: [{ports: [{port: 80, endPort: 90}]}]}",
    );
    let output = kubectl(&mut cluster, "describe netpol range");
    assert!(output.contains("To Port Range: 80-90/TCP\n"), "{output}");
}

#[test]
fn open_ranges_print_as_in_kubectl_unless_the_output_keeps_doubling() {
    let cluster = &mut cluster_with(CONFIG_MAPS);
    let line = |range: &str, count| format!("get cm a b -o 'jsonpath={}x'", range.repeat(count));
    assert_eq!(kubectl(cluster, &line("{range .items[*]}", 100)).trim(), "x".repeat(201));
    for count in [40, 1000] {
        let output = kubectl(cluster, &line("{range @}", count));
        assert!(output.contains("too many ranges are open"), "{output}");
    }
}

#[test]
fn get_shows_the_scale_of_a_workload() {
    let manifest = workload("v1", "ReplicationController", "old", "replicas: 2");
    assert_transcript(
        &mut cluster_with(&manifest),
        "$ get rc old --subresource=scale
        NAME   DESIRED   AVAILABLE   AGE
        old    2         2           20s
        $ get rc old --subresource=scale -o jsonpath={.status.selector}
        app=old",
    );
}

#[test]
fn explain_describes_the_possible_values() {
    let output = kubectl(&mut cluster_with(CONFIG_MAPS), "explain service.spec.type");
    assert!(output.contains(r#" - `"ExternalName"` is a DNS alias"#), "{output}");
}

#[test]
fn another_version_of_a_resource_is_named_as_not_modelled() {
    assert_transcript(
        &mut cluster_with(CONFIG_MAPS),
        "$ get hpa.v1.autoscaling
        Warning: podlab's kubectl reads and changes hpa.v1.autoscaling only as autoscaling/v2
        No resources found in default namespace.",
    );
}
