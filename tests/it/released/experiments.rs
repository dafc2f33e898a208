//! The experiments of a release still run, and its attempts at them and in the lab go on.

use std::fs;

use serde_json::Value;

use super::{Release, V0_6, V0_7, V0_8, V0_9};
use crate::harness::{Terminal, podlab, slow};

/// Runs a sample that has to exit with 0, and returns its failures.
fn failures_of(release: Release, name: &str) -> Vec<Value> {
    let folder = tempfile::tempdir().unwrap();
    fs::copy(release.sample(name), folder.path().join("sample.yaml")).unwrap();

    let (code, printed) = podlab(folder.path(), "run sample.yaml -o json");
    assert_eq!(code, 0, "{name}: {printed}");

    let summary: Value = serde_json::from_str(printed.lines().last().unwrap()).unwrap();
    summary["failures"].as_array().unwrap().clone()
}

#[slow]
#[test]
fn the_shipped_experiments_still_meet_their_expectations() {
    for name in [
        "bad-day",
        "broken-service",
        "full-quota",
        "lost-volume",
        "master-failover",
        "pending-pod",
        "pod-shutdown",
    ] {
        for release in [V0_6, V0_7, V0_8, V0_9] {
            assert!(
                !failures_of(release, &format!("experiments/{name}.yaml")).is_empty(),
                "{name}"
            );
        }
    }
}

#[slow]
#[test]
fn a_saved_run_has_its_failure_and_its_protection() {
    // The protection is a preStop sleep of this length.
    for (release, seconds) in [(V0_6, 7), (V0_7, 10), (V0_8, 10)] {
        let failures = failures_of(release, "sigterm-1.yaml");

        assert_eq!(failures.len(), 1);
        assert_eq!(failures[0]["failure"], "sigterm");
        assert_eq!(failures[0]["target"], "deployment/web");
        assert_eq!(failures[0]["secondsToStop"], seconds);
    }
}

#[slow]
#[test]
fn an_experiment_goes_on_with_what_was_typed_during_it() {
    let data = V0_6.data_folder("pod-shutdown-1");

    Terminal::start(data.path(), "play pod-shutdown")
        .sees("You are back at 1:04")
        .types("kubectl get deployment web -o jsonpath='replicas={.spec.replicas}'\r")
        .sees("replicas=2");
}

#[slow]
#[test]
fn the_lab_goes_on_with_its_protection_and_its_second_run() {
    let data = V0_6.data_folder("lab-1");

    // The attempt has saved the second run once. Only that run has the sleep.
    Terminal::start(data.path(), "play lab")
        .sees("You are back at 0:45")
        .types("save\r")
        .sees("sigterm-2.yaml")
        .types("echo in $(grep -l 'seconds: 7' *.yaml); ")
        .types("kubectl get deployment web -o jsonpath='sleep={..sleep.seconds}'\r")
        .sees("in sigterm-1.yaml sigterm-2.yaml")
        .sees("sleep=7");
}

#[slow]
#[test]
fn an_experiment_continues_with_the_text_that_was_edited_in_the_app() {
    let data = V0_7.data_folder("pod-shutdown-2");

    Terminal::start(data.path(), "play pod-shutdown")
        .sees("You are back at 2:09")
        .types("kubectl get deployment web -o jsonpath='replicas={.spec.replicas}'\r")
        .sees("replicas=3");
}

#[slow]
#[test]
fn a_saved_dashboard_session_repeats_its_failures() {
    let of_0_8 = ["sigterm", "sigterm", "crash", "node-down", "master-down", "wrong-port"];
    for (release, file, expected) in
        [(V0_8, "lab-1.yaml", &of_0_8[..]), (V0_9, "lab-2.yaml", &["sigterm", "sigterm", "crash"])]
    {
        let failures = failures_of(release, file);

        let names = failures.iter().map(|failure| failure["failure"].as_str().unwrap());
        assert_eq!(Vec::from_iter(names.filter(|name| !name.starts_with("kubectl"))), expected);
    }
}

#[slow]
#[test]
fn a_narrated_scenario_that_was_watched_to_its_end_opens_there() {
    let data = V0_9.data_folder("pod-shutdown-1");

    // The built-in file has changed since, so `play` would begin that one.
    Terminal::start(data.path(), "replay attempts/pod-shutdown-1.jsonl")
        .sees("paused 1:00")
        .sees("The timeline has ended");
}

#[slow]
#[test]
fn the_dashboard_continues_with_its_changes_and_its_unrepaired_failures() {
    // The keys were: `1` and `9` on a Pod, a crash, then node-2 and master-2 off and a wrong port,
    // `0` for the port, `+`, and a typed command.
    let data = V0_8.data_folder("lab-1");
    let mut terminal = Terminal::start(data.path(), "play lab");
    terminal.sees("You are back at 3:28").types("0").sees("NodeUp master-2");

    for (arguments, expected) in [
        ("deployment web -o jsonpath='sleep={..sleep.seconds}'", "sleep=10"),
        ("deployment web -o jsonpath='wanted={.spec.replicas}'", "wanted=3"),
        ("service web -o jsonpath='target={..targetPort}'", "target=8080"),
        ("configmap typed -o name", "configmap/typed"),
        ("node node-2 -o jsonpath='taints={..taints[0].key}'", "taints=node.kubernetes.io/unreach"),
    ] {
        terminal.types(&format!("kubectl get {arguments}\r")).sees(expected);
    }
}
