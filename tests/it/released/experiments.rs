//! The experiments of a release still run, and its attempts at them and in the lab go on.

use std::fs;

use serde_json::Value;

use super::{Release, V0_6, V0_7};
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
        for release in [V0_6, V0_7] {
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
    for (release, seconds) in [(V0_6, 7), (V0_7, 10)] {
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
