//! An author's first guesses get advice that works.

use super::experiments::{deployment, experiment, experiment_with, run};
use crate::harness::slow;

fn with_entry(entry: &str) -> (i32, String) {
    let (code, output) = run(&experiment(&format!("duration: 20s\n  timeline: [{entry}]")), "");
    (code, in_one_line(&output))
}

fn in_one_line(text: &str) -> String {
    Vec::from_iter(text.split_whitespace()).join(" ")
}

/// The timeline entry that an error suggests.
fn suggested_entry(output: &str) -> &str {
    let rest = output.split_once("write the entry ").expect(output).1;
    &rest[..rest.find("}}").unwrap() + 2]
}

#[test]
fn an_exit_code_for_a_command_leads_to_check_failed() {
    let entry =
        |expected| format!("{{at: 1s, run: [kubectl get pod none], expect: {{{expected}}}}}");

    let (code, output) = with_entry(&entry("exitCode: 1"));
    assert!(code == 1 && output.contains("write `error: TEXT`"), "{output}");
    assert_eq!(with_entry(&entry("checkFailed: true")).0, 0);
}

#[slow]
#[test]
fn a_check_of_kubectl_leads_to_an_entry_that_detects_an_outage() {
    for check in ["kubectl: fails", "apiserver: down"] {
        let (code, output) = with_entry(&format!("{{at: 1s, check: {{{check}}}}}"));
        assert!(code == 2 && !output.contains("STATUS"), "{output}");

        let entry = suggested_entry(&output);
        assert_eq!(with_entry(entry).0, 1);
        let (code, output) = with_entry(&format!("{{at: 1s, break: api-server-down}}, {entry}"));
        assert_eq!(code, 0, "{output}");
    }
}

#[test]
fn a_check_of_updated_pods_leads_to_the_field() {
    let entry = |field| format!("{{at: 1s, check: {{deployment/web: {{{field}: 1}}}}}}");

    let (code, output) = with_entry(&entry("updated"));
    assert!(code == 2 && output.contains("`status.updatedReplicas`"), "{output}");
    assert_eq!(with_entry(&entry("status.updatedReplicas")).0, 0);
}

#[slow]
#[test]
fn a_check_of_logs_leads_to_an_entry_that_searches_them() {
    let (code, output) = with_entry("{at: 1s, check: {deployment/web: {logs: bye}}}");
    assert_eq!(code, 2, "{output}");

    let web = deployment("web", "image: busybox, command: [sh, -c, 'echo hello; sleep 999']", "");
    for (text, expected) in [("hello", 0), ("bye", 1)] {
        let timeline = format!("timeline: [{}]", suggested_entry(&output).replace("TEXT", text));
        let (code, output) = run(&experiment_with(&timeline, std::slice::from_ref(&web)), "");
        assert_eq!(code, expected, "{output}");
    }
}

#[test]
fn postgres_on_the_root_of_a_disk_is_told_about_pgdata_and_has_no_node_to_hit() {
    let container = "image: 'postgres:17', env: [{name: POSTGRES_PASSWORD, value: secret}], \
        volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]";
    let volumes = "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]";
    let claim = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, \
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}\n";
    let manifests = [claim.to_owned(), deployment("db", container, volumes)];

    let timeline = "timeline: [{at: 1s, break: node-down, target: db}]";
    let output = in_one_line(&run(&experiment_with(timeline, &manifests), "").1);

    assert!(output.contains("PGDATA must name a subfolder"), "{output}");
    assert!(output.contains("db has no ready Pod") && !output.contains("has power"), "{output}");
}
