//! `check` as a map of objects, in a timeline and in a lesson's goal.

use serde_json::Value;

use super::command::folder_with;
use super::experiments::{deployment, experiment_with, failures, run, service};
use crate::harness::{podlab, slow};

const OTHERS: &str = "\
apiVersion: v1
kind: Namespace
metadata: {name: team}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: q, namespace: team}
spec: {hard: {pods: '4', requests.cpu: '2'}}
---
apiVersion: v1
kind: Pod
metadata: {name: worker, namespace: team}
spec:
  terminationGracePeriodSeconds: 2
  containers: [{name: main, image: busybox, command: [sleep, '999'], resources: {requests: {cpu: 500m}}}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
";

/// One ready web Pod, one Pending Pod of `big`, and [`OTHERS`].
fn with_spec(spec: &str) -> String {
    experiment_with(
        spec,
        &[
            deployment("web", "image: nginx", ""),
            service("web", "ClusterIP", 80),
            deployment("big", "image: nginx, resources: {requests: {cpu: '64'}}", ""),
            OTHERS.to_owned(),
        ],
    )
}

fn with_checks(checks: &[&str]) -> String {
    let entries =
        Vec::from_iter(checks.iter().map(|check| format!("\n  - {{at: 1s, check: {{{check}}}}}")));
    with_spec(&format!("duration: 6s\n  timeline:{}", entries.concat()))
}

fn is_met(entry: &Value) -> bool {
    entry["expectations"][0]["met"].as_bool().unwrap()
}

#[test]
fn a_check_holds_only_if_the_cluster_agrees() {
    let cases = [
        ("deployment/web: {ready: 1, pending: 0, restarts: 0}", true),
        ("deploy/web: {ready: 2}", false),
        ("deployment/big: {ready: 0, pending: 1, status.readyReplicas: 0}", true),
        ("service/web: {endpoints: '>= 1'}", true),
        ("svc/web: {endpoints: '> 1'}", false),
        ("pvc/data: Pending", true),
        ("pvc/data: Bound", false),
        ("pvc/data: {spec.resources.requests.storage: 1024Mi}", true),
        ("pvc/data: {spec: {resources: {requests: {storage: '< 900Mi'}}}}", false),
        ("team/resourcequota/q: {status.used.pods: 1, status.used.requests.cpu: 0.5}", true),
        ("pod/worker: Running", true),
        ("default/pod/worker: Running", false),
        ("pod/worker: {ready: true, 'spec.containers[0].image': busybox}", true),
        ("pod/worker: {exitCode: 0}", false),
        ("pod/nobody: absent, node/node-1: Ready", true),
        ("pod/worker: absent", false),
        ("deployment/nobody: {ready: 0}", false),
        ("pod/nobody: '!= Running'", false),
    ];

    let (code, entries) = failures(&with_checks(&cases.map(|(check, _)| check)));
    assert_eq!((code, entries.len()), (1, cases.len()));
    for ((check, expected), entry) in cases.iter().zip(&entries) {
        assert_eq!(is_met(entry), *expected, "{check}: {entry}");
    }
}

#[test]
fn the_exit_code_of_a_deleted_pod_is_kept() {
    let timeline = "duration: 16s
  timeline:
  - {at: 1s, run: [kubectl -n team delete pod worker]}
  - {at: 10s, check: {pod/worker: {exitCode: 137}}}
  - {at: 11s, check: {pod/worker: absent}}";

    let (code, output) = run(&with_spec(timeline), "");
    assert_eq!(code, 0, "{output}");
}

#[test]
fn a_failed_check_shows_both_values() {
    let (code, output) =
        run(&with_checks(&["deployment/web: {ready: 3}, pod/nobody: Running"]), "");

    assert_eq!(code, 1);
    assert!(output.contains("ready is 1, expected 3"), "{output}");
    assert!(output.contains("pod/nobody does not exist"), "{output}");
}

#[test]
fn a_mistake_is_an_error_at_its_line() {
    for (line, named) in [
        ("deploymnet/web: {ready: 1}", "deployment"),
        ("deployment/web: {raedy: 1}", "ready"),
        ("deployment/web: {spec.replica: 1}", "replicas"),
        ("deployment/web: {ready: many}", "number"),
        ("deployment/web: Running", "ready"),
        ("service/web: {ready: 1}", "endpoints"),
        ("pvc/data: Bonud", "Bound"),
        ("pvc/data:", "value"),
    ] {
        let timeline =
            format!("timeline:\n  - at: 1s\n    check:\n      pod/worker: Running\n      {line}");
        let (code, output) = run(&with_spec(&timeline), "");
        assert!(
            code == 2 && output.contains("day.yaml:9:") && output.contains(named),
            "{line}: {output}"
        );
    }
}

#[test]
fn a_goal_is_a_check_too() {
    let lesson = |replicas: u32| {
        with_spec(&format!(
            "title: Scale
  minutes: 0
  steps:
  - say: Scale `web` to 2 replicas.
    goal: {{title: Two Pods, check: {{deployment/web: {{ready: 2}}}}, always: {{service/web: present}}}}
    hints: [a, b, c]
    solution: [kubectl scale deployment web --replicas={replicas}]
  wrong:
  - {{name: bare, run: [kubectl run extra --image=nginx], detect: {{pod/extra: present}}, because: No.}}
  debrief: Done."
        ))
    };
    let test =
        |replicas| podlab(folder_with("day.yaml", &lesson(replicas)).path(), "test day.yaml");

    let (code, output) = test(2);
    assert_eq!(code, 0, "{output}");
    let (code, output) = test(3);
    assert!(code == 1 && output.contains("ready: 2"), "{output}");
}

#[slow]
#[test]
fn a_file_is_read_however_it_was_saved_or_the_cause_is_named() {
    let text = with_checks(&["deployment/web: {ready: 1}"]);
    for line_end in ["\r", "\r\n"] {
        let (code, output) = run(&text.replace('\n', line_end), "");
        assert_eq!(code, 0, "{output}");
    }

    for text in [text, deployment("web", "image: nginx", "")] {
        let (code, output) = run(&text.replacen("apiVersion:", "apiVersion:\u{a0}", 1), "");
        assert!(code == 2 && output.contains("U+00A0"), "{output}");
    }
}

#[test]
fn a_chart_stands_below_its_failure_or_command_and_not_below_a_check() {
    let timeline = "duration: 70s
  timeline:
  - {at: 1s, break: no-endpoints, target: web, for: 5s}
  - {at: 3s, check: {service/web: {endpoints: 0}}}
  - {at: 50s, check: {service/web: {endpoints: 1}}}
  - {at: 1m, run: [kubectl scale deployment web --replicas=2]}";
    let output = run(&super::experiments::experiment(timeline), "").1;

    let mut heading = "";
    for line in output.lines() {
        if line.starts_with(|first: char| first.is_ascii_digit() || first == '$') {
            heading = line;
        }
        assert!(!(line.starts_with("  requests ") && heading.contains("check")), "{output}");
    }
    assert!(output.contains("\n$  kubectl scale"), "{output}");
}

#[test]
fn the_ending_does_not_count_the_replicas_of_a_deleted_pod() {
    let timeline =
        "duration: 15s\n  timeline: [{at: 1s, run: [kubectl -n team delete pod worker]}]";
    let ending = super::experiments::report(&with_spec(timeline), "").1["ending"].to_string();
    assert!(ending.contains("worker no longer exists"), "{ending}");
}
