//! A run passes only if the whole file ran, and if its expectations were really measured.

use std::fs;

use serde_json::Value;

use super::command::folder_with;
use super::experiments::{deployment, experiment, experiment_with, report, run, service};
use crate::harness::{podlab, slow};

const SITE: &str = "image: 'corp/site:2', ports: [{containerPort: 9000}]";

/// The exit code, on which `run`, its JUnit report and `test` must agree.
fn verdict(text: &str) -> i32 {
    let folder = folder_with("day.yaml", text);
    let (code, output) = podlab(folder.path(), "run day.yaml --report day.xml");
    let junit = fs::read_to_string(folder.path().join("day.xml")).expect(&output);
    assert_eq!(junit.contains("<failure"), code == 1, "{junit}");

    let (tested, checks) = podlab(folder.path(), "test day.yaml");
    assert_eq!(tested, code, "{output}\n{checks}");
    code
}

fn for_15_seconds(entries: &str) -> String {
    experiment(&format!("duration: 15s\n  timeline: [{entries}]"))
}

/// What the first expectation of each entry has measured.
fn measured(text: &str) -> Vec<Value> {
    let (_, report) = report(text, "");
    let entries = report["failures"].as_array().unwrap().iter();
    entries.map(|entry| entry["expectations"][0]["measured"].clone()).collect()
}

#[test]
fn a_failed_command_fails_the_run_unless_its_entry_expects_that() {
    let typo = "at: 1s, run: [kubectl scale deploy/wbe --replicas=3]";
    assert_eq!(verdict(&for_15_seconds(&format!("{{{typo}}}"))), 1);

    let marked = for_15_seconds(&format!("{{{typo}, expect: {{checkFailed: true}}}}"));
    assert_eq!(run(&marked, "--strict").0, 0);
}

#[slow]
#[test]
fn every_part_of_an_entry_must_run() {
    let limits = "{apiVersion: v1, kind: LimitRange, metadata: {name: d}, spec: {limits: [{type: Contaner}]}}";
    for (entry, expected) in [
        (format!("apply: [{limits}]"), 1),
        ("run: [kubectl get deployment wbe]".to_owned(), 1),
        ("run: ['false', echo done]".to_owned(), 1),
        ("run: [sleep 3600, kubectl delete deployment web]".to_owned(), 1),
        ("run: [kubectl get deployment wbe || true]".to_owned(), 0),
        ("run: [kubectl get pods -w]".to_owned(), 0),
    ] {
        assert_eq!(verdict(&for_15_seconds(&format!("{{at: 1s, {entry}}}"))), expected, "{entry}");
    }
}

#[slow]
#[test]
fn a_run_that_is_stopped_before_an_entry_fails() {
    let text = experiment("timeline: [{at: 20s, break: sigterm}]");
    assert_eq!([run(&text, "--until 5s").0, run(&text, "--until 25s").0], [1, 0]);
}

#[slow]
#[test]
fn a_refused_repair_fails_the_run_unless_its_entry_expects_that() {
    let file = |expect: &str| {
        experiment(&format!(
            "duration: 30s\n  timeline:\n  - {{at: 1s, break: wrong-port, for: 10s{expect}}}\n  \
             - {{at: 5s, run: [kubectl delete service web]}}"
        ))
    };
    assert_eq!(verdict(&file("")), 1);
    assert_eq!(verdict(&file(", expect: {checkFailed: true}")), 0);
}

#[slow]
#[test]
fn a_variant_in_which_a_marked_command_succeeds_is_no_worse() {
    let folder = tempfile::tempdir().unwrap();
    let (code, output) = podlab(folder.path(), "run two-masters -o json");

    let report: Value = output.lines().last().unwrap().parse().unwrap();
    assert_eq!((code, report["variants"][2]["effect"].as_str()), (0, Some("better")));
}

#[slow]
#[test]
fn a_rollout_that_changes_nothing_is_not_measured() {
    let unchanged = [
        "kubectl set image deploy/web web=podlab/web",
        "kubectl set image deploy/web web=podlab/web && kubectl rollout status deploy/web",
        "kubectl scale deploy/web --replicas=1",
        "kubectl rollout undo deploy/web --to-revision=1",
    ];
    let mut spec = "duration: 100s\n  timeline:".to_owned();
    for (turn, line) in unchanged.iter().chain(&["kubectl rollout restart deploy/web"]).enumerate()
    {
        let at = 1 + 15 * turn;
        spec += &format!("\n  - {{at: {at}s, run: ['{line}'], expect: {{requestsLost: 1000}}}}");
    }

    let is_measured = Vec::from_iter(measured(&experiment(&spec)).iter().map(Value::is_u64));
    assert_eq!(is_measured, [false, false, false, false, true]);

    let whole =
        format!("expect: {{requestsLost: 0}}\n  timeline: [{{at: 1s, run: ['{}']}}]", unchanged[0]);
    assert_eq!(run(&experiment(&format!("duration: 15s\n  {whole}")), "").0, 1);
}

#[slow]
#[test]
fn a_second_command_does_not_hide_that_the_first_matched_nothing() {
    let restart = "kubectl rollout restart deploy/web";
    let cases = [
        (format!("kubectl delete pod -l app=wbe, {restart}"), false),
        (format!("kubectl delete pod -l app=wbe && {restart}"), false),
        (format!("kubectl delete pod wbe; {restart}"), false),
        (format!("kubectl delete pod -l app=old --ignore-not-found && {restart}"), true),
        (format!("kubectl get pods -l app=old && {restart}"), true),
        ("kubectl delete pod -l app=web".to_owned(), true),
    ];
    let mut spec = "duration: 130s\n  timeline:".to_owned();
    for (turn, (lines, _)) in cases.iter().enumerate() {
        let at = 1 + 20 * turn;
        spec += &format!("\n  - {{at: {at}s, run: [{lines}], expect: {{requestsLost: 1000}}}}");
    }

    let is_measured = Vec::from_iter(measured(&experiment(&spec)).iter().map(Value::is_u64));
    assert_eq!(is_measured, cases.map(|(_, expected)| expected));
}

#[slow]
#[test]
fn another_entry_does_not_hide_that_a_rollout_changed_nothing() {
    let text = for_15_seconds(
        "{at: 1s, run: [kubectl set image deploy/web web=podlab/web], expect: {requestsLost: 0}}, \
         {at: 1s, run: [kubectl create configmap settings], expect: {requestsLost: 0}}",
    );
    assert_eq!(measured(&text), [Value::Null, 0.into()]);
}

#[slow]
#[test]
fn a_stuck_rollout_is_measured_only_if_that_is_intended() {
    let bad_image = "run: ['kubectl set image deploy/web *=nginx:nope']";
    for (entry, expected) in [
        (format!("{bad_image}, expect: {{requestsLost: 0}}"), 1),
        (format!("{bad_image}, expect: {{requestsLost: 0, recovered: false}}"), 0),
        ("break: pending, expect: {requestsLost: 0}".to_owned(), 0),
    ] {
        let text = experiment(&format!("timeline: [{{at: 1s, {entry}}}]"));
        assert_eq!(run(&text, "").0, expected, "{entry}");
    }
}

#[slow]
#[test]
fn a_run_that_ends_while_kubernetes_waits_measures_nothing() {
    let failure = "{at: 1s, break: node-down, target: web";
    for spec in [
        format!("timeline: [{failure}, expect: {{recovered: false}}}}]"),
        format!("expect: {{secondsWithoutChanges: 0}}\n  timeline: [{failure}}}]"),
    ] {
        assert_eq!(run(&experiment(&format!("duration: 70s\n  {spec}")), "").0, 1, "{spec}");
    }
}

#[slow]
#[test]
fn requests_without_a_call_that_fails_are_not_measured() {
    let exit_code = |spec: &str| {
        let manifests = [
            deployment(
                "front",
                &format!("{SITE}, env: [{{name: API, value: 'http://api:1'}}]"),
                "",
            ),
            service("front", "NodePort", 9000),
            deployment("api", SITE, ""),
            service("api", "ClusterIP", 9000),
        ];
        run(&experiment_with(&format!("duration: 20s\n  {spec}"), &manifests), "").0
    };
    let scaling = "timeline: [{at: 1s, run: [kubectl scale deploy/front --replicas=2]";

    assert_eq!(exit_code(&format!("{scaling}, expect: {{requestsLost: 0}}}}]")), 1);
    assert_eq!(exit_code("expect: {requestsLost: 0}"), 1);
    assert_eq!(exit_code(&format!("{scaling}, expect: {{recovered: true}}}}]")), 0);
    assert_eq!(exit_code("expect: {requestsLost: 0}\n  workloads: {front: {calls: []}}"), 0);
}

#[slow]
#[test]
fn plain_manifests_pass_only_if_their_pods_become_ready() {
    let job = |command: &str| {
        format!(
            "{{apiVersion: batch/v1, kind: Job, metadata: {{name: once}}, spec: {{backoffLimit: 0, \
             template: {{spec: {{restartPolicy: Never, containers: [{{name: main, image: busybox, \
             command: ['{command}']}}]}}}}}}}}"
        )
    };
    let finished_pod = "{apiVersion: v1, kind: Pod, metadata: {name: once}, spec: {restartPolicy: \
                        Never, containers: [{name: main, image: busybox, command: ['true']}]}}";
    let slow_start =
        "image: nginx, readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: 240}";

    for (manifest, expected) in [
        (deployment("web", "image: nginx, resources: {requests: {cpu: '64'}}", ""), 1),
        (deployment("web", "image: busybox, command: ['false']", ""), 1),
        (deployment("web", "image: nginx, readinessProbe: {httpGet: {port: 81}}", ""), 1),
        (job("false"), 1),
        (job("true"), 0),
        (finished_pod.to_owned(), 0),
        (deployment("web", slow_start, ""), 0),
    ] {
        let folder = folder_with("app.yaml", &manifest);
        let (code, output) = podlab(folder.path(), "run app.yaml --report app.xml");
        let junit = fs::read_to_string(folder.path().join("app.xml")).expect(&output);
        assert_eq!((code, junit.contains("<failure")), (expected, expected == 1), "{output}");
    }
}

#[slow]
#[test]
fn break_refuses_an_application_that_it_cannot_apply() {
    let beside_web = |other: &str| {
        let manifests = format!("{}---\n{other}", deployment("web", "image: nginx", ""));
        podlab(folder_with("app.yaml", &manifests).path(), "break sigterm --from app.yaml")
    };

    let (code, output) = beside_web(&service("Not_A_Name", "ClusterIP", 80));
    assert!(code == 2 && output.contains("Not_A_Name"), "{output}");

    let (code, output) =
        beside_web("{apiVersion: example.com/v1, kind: Widget, metadata: {name: w}}");
    assert!(code == 0 && output.contains("Widget"), "{output}");
}

#[test]
fn lint_and_test_without_a_path_use_the_current_folder() {
    let folder = folder_with("day.yaml", &experiment("timeline: [{at: 1s, brake: sigterm}]"));
    for command in ["lint", "test"] {
        let (code, output) = podlab(folder.path(), command);
        assert!(code == 2 && output.contains("day.yaml"), "{command}: {output}");
    }
}
