//! Fixes follow from the diagnosed cause, and a failure breaks what the application already has.

use serde_json::Value;

use super::command::folder_with;
use super::experiments::deployment;
use super::own_lab::assert_prints;
use super::problems::SHOP;
use crate::harness::{podlab, slow};

fn printed(text: &str, failure: &str) -> String {
    let (code, printed) =
        podlab(folder_with("app.yaml", text).path(), &format!("break {failure} --from app.yaml"));
    assert_eq!(code, 0, "{printed}");
    Vec::from_iter(printed.split_whitespace()).join(" ")
}

/// The commands of the fixes that did better than the baseline.
fn helpful(text: &str, failure: &str) -> Vec<String> {
    let (_, printed) = podlab(
        folder_with("app.yaml", text).path(),
        &format!("break {failure} --from app.yaml -o json"),
    );
    let report: Value = serde_json::from_str(printed.lines().last().unwrap()).unwrap();
    let fixes = report["alternatives"].as_array().unwrap().iter();
    fixes.filter(|fix| fix["effect"] == "better").map(|fix| fix["commands"].to_string()).collect()
}

#[slow]
#[test]
fn a_container_that_has_to_be_killed_gets_the_fix_for_its_command() {
    for (command, failure, fix) in [
        (r#"[sh, -c, "trap 'exit 0' TERM; sleep 86400"]"#, "sigterm", "sleep 86400 & wait"),
        (
            r#"[sh, -c, "trap 'exit 0' TERM; while true; do sleep 99; done"]"#,
            "rollout",
            "sleep 99 & wait",
        ),
        ("[sleep, '86400']", "sigterm", "trap"),
    ] {
        let fixes = helpful(
            &deployment("box", &format!("image: 'alpine:3.20', command: {command}"), ""),
            failure,
        );
        assert!(fixes.iter().any(|own| own.contains(fix)), "{command}: {fixes:?}");
    }
}

#[slow]
#[test]
fn a_failed_hook_has_its_error_and_its_fix() {
    let container = "image: 'nginx:1.27', env: [{name: LINGER, value: '8'}], lifecycle: {preStop: {exec: {command: [sleep, '$(LINGER)']}}}";
    assert_prints(
        &printed(&deployment("web", container, ""), "sigterm"),
        &["invalid time interval", "does not expand", "preStop: sleep 8"],
    );
}

#[slow]
#[test]
fn the_taint_is_tested_for_a_stateful_set_on_a_silent_node() {
    let set = "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: 'redis:8'}]}}}}";
    let fixes = helpful(set, "kubelet-stopped statefulset/db");
    assert!(matches!(&fixes[..], [only] if only.contains("out-of-service")), "{fixes:?}");
}

#[slow]
#[test]
fn a_failure_breaks_the_own_secret_and_the_own_limit() {
    let output = printed(SHOP, "secret-missing deployment/api");
    assert_prints(&output, &["kubectl delete secret login", "restoring the Secret"]);
    assert!(!output.contains("lab-password") && !output.contains("swordfish"), "{output}");

    assert_prints(&printed(SHOP, "out-of-memory deployment/api"), &["256Mi", "OOMKilled"]);
}

#[slow]
#[test]
fn only_the_leader_is_called_the_leader() {
    let text = deployment("web", "image: 'nginx:1.27'", "");
    let titles = ["1", "2", "3"]
        .map(|master| printed(&text, &format!("leader-cut-off node/master-{master}")));

    assert_eq!(
        titles.iter().filter(|output| output.contains("etcd's leader is cut off")).count(),
        1
    );
    assert_eq!(titles.iter().filter(|output| output.contains("follower is cut off")).count(), 2);
}
