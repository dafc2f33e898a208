//! *Why* names a CPU limit where it costs time, and nowhere else.

use insta::assert_snapshot;
use podlab_scenario::Run;

use super::{ask, sandbox, sh};
use crate::harness::slow;

fn told(run: &mut Run, script: &str, question: &str) -> String {
    assert_eq!(sh(run, script), 0, "{script}");
    let found = ask(run, question);
    format!("{}\n{}", found.problem, found.root)
}

/// The script that starts the Pod `shop`.
fn start(image: &str, limit: &str, fields: &str) -> String {
    format!(
        "echo '{{apiVersion: v1, kind: Pod, metadata: {{name: shop}}, spec: {{containers: [
            {{name: app, image: {image}, resources: {{limits: {{cpu: {limit}}}}}, {fields}}}]}}}}' | k apply -f -"
    )
}

/// The script with which `shop` gets ten requests a second from now on.
const CROWD: &str = r#"ip=$(k get pod shop -o 'jsonpath={.status.podIP}')
    k run crowd --image=busybox -- sh -c "while :; do wget -qO- -T 2 $ip:8080 & sleep 0.1; done > /dev/null 2>&1""#;

#[slow]
#[test]
fn in_the_lab_a_limit_is_the_cause_of_refused_and_of_lost_requests() {
    let mut lab = crate::lab::naive_shop();
    let mut visitors = |limit: &str, seconds: u32| {
        let script = format!(
            "k set resources deploy web --requests=cpu=10m --limits=cpu={limit}; sleep {seconds}"
        );
        told(&mut lab, &script, "load/visitors")
    };
    assert_snapshot!(visitors("10m", 28), @r#"
    pod/web-589d9dc88-28xbn: The container web is slow to start, because it is throttled by its CPU limit of 10m.
    121 of the last 121 requests from the client "visitors" to http://192.168.10.240 failed: connection refused.
    The Pod has no readiness probe, so it counts as ready as soon as its containers run.
    deployment/web has spec.template.spec.containers[0].resources.limits.cpu: "10m"
    "#);
    assert_snapshot!(visitors("10m", 50), @r#"
    pod/web-589d9dc88-28xbn: The container web is throttled by its CPU limit of 10m: its requests wait about 2s for CPU.
    118 of the last 118 requests from the client "visitors" to http://192.168.10.240 failed: the response is an HTTP error.
    Its answer: the queue is full
    It is handling 6 requests.
    deployment/web has spec.template.spec.containers[0].resources.limits.cpu: "10m"
    "#);
    assert_snapshot!(visitors("30m", 40), @r#"
    pod/web-7c5456875b-wfstm: The container web is throttled by its CPU limit of 30m: its requests wait about 777ms for CPU.
    50 of the last 118 requests from the client "visitors" to http://192.168.10.240 failed: the response is an HTTP error.
    deployment/web has spec.template.spec.containers[0].resources.limits.cpu: "30m"
    "#);
}

#[slow]
#[test]
fn a_limit_that_suffices_is_not_mentioned_at_any_instant() {
    let mut run = sandbox();
    assert_eq!(
        sh(&mut run, &format!("{}; sleep 10; {CROWD}; sleep 10", start("podlab/web", "30m", ""))),
        0
    );
    for _ in 0..20 {
        let answer = told(&mut run, "sleep 0.007", "pod/shop");
        assert!(!answer.contains("throttled"), "{answer}");
    }
}

#[slow]
#[test]
fn a_request_that_is_answered_late_has_a_note() {
    let script =
        format!("{}; sleep 20; k exec shop -- wget -qO- shop:8080", start("podlab/web", "10m", ""));
    assert_snapshot!(told(&mut sandbox(), &script, "http://shop:8080 --from pod/shop"), @"
    http://shop:8080 answers pod/shop with 200, from pod/shop.
    The container app is throttled by its CPU limit of 10m: its requests wait about 189ms for CPU.
    ");
}

#[slow]
#[test]
fn a_start_that_a_probe_cuts_short_is_blamed_on_the_limit_only_if_that_is_what_slows_it() {
    let probe = "livenessProbe: {tcpSocket: {port: 8080}, periodSeconds: 6}";
    let after_a_while = |image: &str| {
        told(&mut sandbox(), &format!("{}; sleep 70", start(image, "100m", probe)), "pod/shop")
    };
    assert_snapshot!(after_a_while("podlab/spring"), @r#"
    The container app is slow to start, because it is throttled by its CPU limit of 100m.
    The container app is killed before it has finished starting: it needs about 22s, and its liveness probe allows only 12s.
    The kubelet kills a container that keeps failing this probe. It has been restarted 3 times.
    pod/shop has spec.containers[0].resources.limits.cpu: "100m"
    "#);
    assert_snapshot!(after_a_while("podlab/slow-starter"), @r#"
    The container app is killed before it has finished starting: it needs about 2m30s, and its liveness probe allows only 12s.
    If that is intended, the mistake is in pod/shop, which does not set spec.containers[0].startupProbe.
    The kubelet kills a container that keeps failing this probe. It has been restarted 3 times.
    pod/shop has spec.containers[0].livenessProbe: {"failureThreshold":3,"periodSeconds":6,"successThreshold":1,"tcpSocket":{"port":8080},"timeoutSe...
    "#);
}

#[slow]
#[test]
fn a_probe_that_waits_behind_requests_fails_because_of_the_limit() {
    let under_load = |image: &str, kind: &str, wait: &str| {
        let probe = format!("{kind}Probe: {{httpGet: {{path: /healthz, port: 8080}}}}");
        let script = format!("{}; sleep 23; {CROWD}; {wait}", start(image, "10m", &probe));
        told(&mut sandbox(), &script, "pod/shop")
    };
    let until_it_backs_off = "k wait pod/shop --timeout=7m \
        --for='jsonpath={.status.containerStatuses[0].state.waiting.reason}=CrashLoopBackOff'";
    assert_snapshot!(under_load("podlab/web", "liveness", "sleep 12"), @r#"
    The container app is throttled by its CPU limit of 10m: its requests wait about 16s for CPU.
    The liveness probe of app fails.
    The kubelet kills a container that keeps failing this probe.
    pod/shop has spec.containers[0].resources.limits.cpu: "10m"
    "#);
    assert_snapshot!(under_load("podlab/web", "liveness", until_it_backs_off), @r#"
    The container app is throttled by its CPU limit of 10m: its requests wait about 28s for CPU.
    The kubelet killed app after 46s, because its liveness probe failed. After a fresh start the probe passes.
    The latest Unhealthy Event says: Liveness probe failed: Get "http://10.244.5.3:8080/healthz": context deadline exceeded (Client.Timeout exceeded while awaiting headers)
    pod/shop has spec.containers[0].resources.limits.cpu: "10m"
    "#);
    assert_snapshot!(under_load("acme/shop", "readiness", "sleep 40"), @r#"
    The container app is throttled by its CPU limit of 10m: its requests wait about 30s for CPU.
    The readiness probe of app fails.
    A placeholder's CPU usage is a guess. The real program may need more or less.
    podlab cannot run the program in the image acme/shop, so it runs a placeholder instead. The placeholder passes every probe, which says nothing about the real program.
    pod/shop has spec.containers[0].resources.limits.cpu: "10m"
    "#);
}

#[slow]
#[test]
fn a_saturated_node_is_named_in_place_of_a_limit_that_is_not_reached() {
    let mut run = sandbox();
    let script = format!(
        r#"{}; sleep 20; {CROWD}
        node=$(k get pod shop -o 'jsonpath={{.spec.nodeName}}')
        echo "{{apiVersion: v1, kind: Pod, metadata: {{name: hog}}, spec: {{nodeName: $node, containers: [
            {{name: app, image: podlab/cpu-hog, resources: {{requests: {{cpu: 1}}}}}}]}}}}" | k apply -f -
        sleep 30"#,
        start("podlab/web", "500m}, requests: {cpu: 2m", "")
    );

    let answer = told(&mut run, &script, "pod/shop");
    assert!(answer.contains("is out of CPU") && !answer.contains("limit"), "{answer}");
}
