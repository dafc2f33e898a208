//! Tests of API behaviour in a whole cluster, written as transcripts.

mod access;
mod admission;
mod agnhost_tools;
mod claims;
mod custom_resources;
mod daemon_ports;
mod deletion;
mod drain;
mod flow_schemas;
mod host_access;
mod image_groups;
mod image_volumes;
mod in_cluster;
mod interleaving;
mod kubectl_verbs;
mod nodes;
mod ownership_by_others;
mod pod_resources;
mod probes;
mod quota_scopes;
mod recorded;
mod requests;
mod revisions;
mod schedules;
mod server_flags;
mod server_paths;
mod service_ranges;
mod transition_rules;
mod volumes;
mod webhook_certificates;

use podlab_cluster::Cluster;

use crate::harness::{booted, kubectl, kubectl_with_stdin, wait};

/// A cluster of one node, 20 s after `manifests` were applied.
fn cluster_with(manifests: &str) -> Cluster {
    let mut cluster = booted(1, 1, 25);
    apply(&mut cluster, manifests);
    cluster
}

#[track_caller]
fn apply(cluster: &mut Cluster, manifests: &str) {
    let output = kubectl_with_stdin(cluster, "apply -f -", Some(manifests));
    assert!(
        output.lines().all(|line| line.ends_with(" created") || line.ends_with(" configured")),
        "{output}"
    );
    wait(cluster, 20);
}

/// Runs the lines that begin with `$` (kubectl's arguments, or `sleep SECONDS`); the others are the
/// expected output.
#[track_caller]
fn assert_transcript(cluster: &mut Cluster, expected: &str) {
    let expected: Vec<&str> = expected.trim().lines().map(str::trim).collect();
    let mut actual = Vec::new();
    for command in expected.iter().filter_map(|line| line.strip_prefix("$ ")) {
        actual.push(format!("$ {command}"));
        match command.strip_prefix("sleep ") {
            Some(seconds) => wait(cluster, seconds.parse().unwrap()),
            None => {
                actual.extend(kubectl(cluster, command).lines().map(|line| line.trim().to_owned()))
            }
        }
    }
    assert!(actual == expected, "the transcript was:\n{}", actual.join("\n"));
}

const AGNHOST: &str = "image: 'registry.k8s.io/e2e-test-images/agnhost:2.63.0'";

/// A Pod of agnhost; `container` and `spec` are fields in YAML's flow style.
fn agnhost(name: &str, container: &str, spec: &str) -> String {
    format!(
        "---\napiVersion: v1\nkind: Pod\nmetadata: {{name: {name}}}\n\
         spec: {{containers: [{{name: main, {AGNHOST}, {container}}}], {spec}}}\n"
    )
}

const CONFIG_MAPS: &str = "apiVersion: v1
kind: ConfigMap
metadata: {name: a, labels: {tier: web}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: b, labels: {tier: db}, finalizers: [example.com/keep]}
";

/// A workload named `name` whose Pods print that name. `spec` goes before the template.
fn workload(api_version: &str, kind: &str, name: &str, spec: &str) -> String {
    let restart = if kind == "Job" { "Never" } else { "Always" };
    format!(
        "---
apiVersion: {api_version}
kind: {kind}
metadata: {{name: {name}}}
spec:
  {spec}
  template:
    metadata: {{labels: {{app: {name}}}}}
    spec:
      restartPolicy: {restart}
      containers: [{{name: main, image: 'busybox:1.36', command: [sh, -c, 'echo {name}; sleep 9999']}}]
"
    )
}
