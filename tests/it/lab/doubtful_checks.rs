//! A check does not pass because there was nothing to check, it has a typo, or its value cannot occur.

use serde_json::Value;

use super::command::folder_with;
use super::experiments::{deployment, experiment_with, failures, report, run, service};
use crate::harness::{podlab, slow};

const OTHERS: &str = "\
{apiVersion: v1, kind: Namespace, metadata: {name: full}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: none, namespace: full}, spec: {hard: {pods: '0'}}}
---
apiVersion: v1
kind: Secret
metadata: {name: s}
stringData: {pw: changeme, long: correcthorsebatterystaple123}
---
apiVersion: v1
kind: Pod
metadata: {name: crash}
spec: {restartPolicy: Never, containers: [{name: main, image: busybox, command: ['false']}]}
---
apiVersion: v1
kind: Pod
metadata: {name: huge}
spec: {containers: [{name: main, image: nginx, resources: {requests: {cpu: '64'}}}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: busybox, command: ['true']}]}}}
";

/// `web` and `old` run, and a quota rejects the Pod of `blocked`.
fn with_spec(spec: &str) -> String {
    let blocked = deployment("blocked", "image: nginx", "");
    let manifests = [
        OTHERS.to_owned(),
        deployment("web", "image: nginx", ""),
        service("web", "ClusterIP", 80),
        deployment("old", "image: nginx", ""),
        blocked.replacen("name: blocked", "name: blocked, namespace: full", 1),
    ];
    experiment_with(spec, &manifests)
}

/// Runs the checks one second apart, from 0:10, after `old` has been scaled to zero.
fn with_checks(checks: &[&str]) -> String {
    let mut spec = format!("duration: {}s\n  timeline:", 15 + checks.len());
    spec += "\n  - {at: 1s, run: [kubectl scale deployment old --replicas=0]}";
    for (second, check) in (10..).zip(checks) {
        spec += &format!("\n  - at: {second}s\n    check: {check}");
    }
    with_spec(&spec)
}

#[slow]
#[test]
fn a_check_that_proves_nothing_fails() {
    let checks = [
        "{pod/crash: '!= CrashLoopBackoff'}",
        "{crash: '!= Bound'}",
        "{pod/crash: '!= Failed'}",
        "{pod/crash: '!= Succeeded'}",
        "{pod/crash: {status.phase: '!= Error'}}",
        "{service/web: {spec.type: '!= Nodeport'}}",
        "{deployment/web: {ready: '!= -1'}}",
        "{deployment/blocked: {restarts: 0, pending: 0}}",
        "{blocked: {spec.replicas: 1, restarts: '< 3'}}",
        "{pod/huge: {restarts: 0}}",
        "{pod/huge: {spec.nodeName: '!= node-1'}}",
        "{pod/web: absent}",
        "{statefulset/web: absent}",
        "{migrate: absent}",
        "{secret/s: {data.pw: '!= changeme'}}",
        "{secret/s: {data.pw: '!= hunter2'}}",
        "{secret/s: {data.long: '!= correcthorsebatterystaple123'}}",
        "{secret/s: {stringData.pw: absent}}",
        r#""(pods('default', 'app=wbe').all(p, p.ready))""#,
        r#""false || pods('default', 'app=none').all(p, p.ready) == true""#,
        r#""cel.bind(own, pods('default', 'app=none'), own.all(p, p.ready))""#,
        r#""(['web', 'none'].all(app, pods('default', 'app=' + app).all(p, p.ready)))""#,
        r#""!pods('default', 'app=none').exists(p, !p.ready)""#,
        r#""pods('default', 'app=none').filter(p, !p.ready).size() == 0""#,
        r#""pods('default').all(p, p.reason != 'CrashLoopBackoff')""#,
        r#""get('Secret', 'default', 's').data['pw'] != 'changeme'""#,
        r#""!exists('Pod', 'default', 'web')""#,
    ];

    let (code, report) = report(&with_checks(&checks), "");
    assert_eq!(code, 1, "{report}");
    let entries = report["failures"].as_array().unwrap();
    for (check, entry) in checks.iter().rev().zip(entries.iter().rev()) {
        assert_eq!(entry["expectations"][0]["measured"], Value::Null, "{check}: {entry}");
    }

    let errors = report["errors"].as_array().unwrap();
    assert_eq!(errors.len(), checks.len());
    assert!(errors.iter().all(|error| !error["message"].to_string().contains("changeme")));
}

#[test]
fn a_misspelt_name_fails_with_its_correction() {
    let cases = [
        ("{ful/pod/web: absent}", "full"),
        (r#""pods('defualt').size() == 0""#, "default"),
        (r#""exits('defualt').size() == 0""#, "default"),
        (r#""events('full', 'FailedCraete').size() == 0""#, "FailedCreate"),
        (r#""events('full', 'FailedCraete').size() > 0""#, "FailedCreate"),
        (r#""events('full', 'CreateFailed').size() == 0""#, "FailedCreate"),
        (r#""events('default', 'CrashLoopBackOff').size() == 0""#, "BackOff"),
        (r#""!events('default').exists(e, e.reason == 'Unhelthy')""#, "Unhealthy"),
        (r#""events('default').all(e, e.type != 'warning')""#, "Warning"),
        (r#""exits('default').all(e, e.reason != 'OomKilled')""#, "OOMKilled"),
        (
            "{pod/crash: {'status.containerStatuses[0].state.terminated.reason': '!= Eror'}}",
            "Error",
        ),
        ("{full/resourcequota/none: {status.used.request.cpu: absent}}", "requests.cpu"),
        ("{secret/s: {data.lnog: absent}}", "long"),
        (r#""pods('default').all(p, !('ap' in p.labels))""#, "app"),
        (r#""!has(get('Secret', 'default', 's').data.Long)""#, "long"),
        (r#""pods('default', 'app=wbe').size() == 0""#, "web"),
        ("{deployment/wbe: absent}", "web"),
    ];

    let (code, report) = report(&with_checks(&cases.map(|(check, _)| check)), "");
    let errors = report["errors"].as_array().unwrap();
    assert_eq!(code, 1);
    for (second, (check, meant)) in (10..).zip(cases) {
        let is_own =
            |error: &&Value| error["name"].as_str().unwrap().starts_with(&format!("0:{second}"));
        let message = &errors.iter().find(is_own).expect(check)["message"];
        assert!(message.as_str().unwrap().contains(&format!("`{meant}`")), "{check}: {message}");
    }
}

#[test]
fn a_correct_check_passes_even_when_strict() {
    let checks = [
        "{pod/crash: '!= CrashLoopBackOff'}",
        "{pod/crash: '!= Init:0/1', pod/huge: '!= OutOfcpu', node-1: '!= NotReady'}",
        "{deployment/web: {restarts: 0, pending: 0}, job/migrate: {restarts: 0}}",
        "{deployment/blocked: {ready: 0, pending: 0}}",
        "{deployment/old: {pending: 0}}",
        "{pod/huge: {status: Pending, restarts: 0}}",
        "{pod/nobody: absent, nobody: absent, admin: absent}",
        "{service/old: absent, configmap/s: absent, full/pod/web: absent}",
        "{secret/s: {data.pw: Y2hhbmdlbWU=, data.long: '!= YWRtaW4x', data.other: absent}}",
        r#""(pods('default', 'app=web').all(p, p.ready))""#,
        r#""pods('full').size() == 0 || pods('full').all(p, p.ready)""#,
        r#""pods('default', 'app=none').size() == 0""#,
        r#""!pods('default', 'app=old').exists(p, p.ready)""#,
        r#""nodes().all(n, pods('default', 'app=web').filter(p, p.node == n.name).all(p, p.ready))""#,
        r#""!events('default', 'Killing').exists(e, e.reason == 'Other')""#,
        r#""events('default', 'FailedKillPod').size() + events('default', 'BackupFailed').size() == 0""#,
        r#""exits('default').all(e, e.reason != 'OOMKilled')""#,
        "{full/resourcequota/none: {status.used.requests.cpu: absent}, node/node-4: absent}",
        "{deployment/web: {status.unavailableReplicas: absent, metadata.labels.tier: absent}}",
    ];

    let (code, output) = run(&with_checks(&checks), "--strict");
    assert_eq!(code, 0, "{output}");
}

#[slow]
#[test]
fn a_deleted_namespace_is_no_typo() {
    let spec = "duration: 35s
  timeline:
  - {at: 1s, run: [kubectl delete namespace full]}
  - {at: 30s, check: {namespace/full: absent, full/deployment/blocked: absent}}";

    let (code, output) = run(&with_spec(spec), "--strict");
    assert_eq!(code, 0, "{output}");
}

#[slow]
#[test]
fn a_deleted_pod_is_absent_although_a_deployment_has_its_name() {
    let spec = "duration: 23s
  timeline:
  - {at: 1s, run: [kubectl run web --image=nginx]}
  - {at: 8s, run: [kubectl delete pod web]}
  - {at: 18s, check: {pod/web: absent}}";

    let (code, output) = run(&with_spec(spec), "--strict");
    assert_eq!(code, 0, "{output}");
}

#[test]
fn a_cordon_does_not_hide_that_a_node_is_not_ready() {
    let cases = [
        ("node/node-1: '!= NotReady'", false),
        ("node-1: '!= NotReady'", false),
        ("node/node-1: NotReady", true),
        ("node/node-1: 'NotReady,SchedulingDisabled'", true),
        ("node/node-1: '!= Ready'", true),
        ("node/node-2: '!= Ready'", true),
        ("node/node-2: Ready", false),
        ("node/node-2: '!= NotReady'", true),
        ("node/nobody: '!= NotReady'", false),
    ];
    let mut spec = "duration: 75s
  timeline:
  - {at: 1s, run: [kubectl cordon node-1 node-2]}
  - {at: 3s, break: node-down, target: node-1}"
        .to_owned();
    for (check, _) in cases {
        spec += &format!("\n  - {{at: 70s, check: {{{check}}}}}");
    }

    let (_, entries) = failures(&experiment_with(&spec, &[deployment("web", "image: nginx", "")]));
    for ((check, expected), entry) in cases.iter().rev().zip(entries.iter().rev()) {
        assert_eq!(entry["expectations"][0]["met"], *expected, "{check}: {entry}");
    }
}

#[test]
fn lint_applies_the_rule_to_goals() {
    let warnings = |goal: &str| {
        let lesson = with_spec(&format!(
            "title: Repair
  steps:
  - say: Repair it.
    goal: {{title: Repaired, check: {goal}}}
    hints: [a, b, c]
    solution: [kubectl get pods]"
        ));
        let (code, output) = podlab(folder_with("day.yaml", &lesson).path(), "lint day.yaml");
        assert_eq!(code, 0, "{output}");
        output.lines().filter(|line| line.starts_with("day.yaml:8:")).count()
    };

    for (goal, expected) in [
        ("{pod/crash: '!= CrashLoopBackoff'}", 1),
        ("{pod/crash: '!= CrashLoopBackOff'}", 0),
        ("{deployment/web: {restarts: 0, pending: 0}}", 1),
        ("{deployment/web: {restarts: 0, ready: 1}}", 0),
        ("{pod/web: absent}", 1),
        ("{migrate: absent}", 1),
        ("{job/migrate: absent, pod/crash: absent}", 0),
        ("{secret/s: {data.pw: '!= changeme'}}", 1),
        ("{secret/s: {data.pw: '!= Y2hhbmdlbWU='}}", 0),
        (r#""(pods('default', 'app=web').all(p, p.ready))""#, 1),
        (r#""pods('default', 'app=web').exists(p, p.phase == 'Runing')""#, 1),
        (r#""events('default', 'FailedCraete').size() == 0""#, 1),
    ] {
        assert_eq!(warnings(goal), expected, "{goal}");
    }
}
