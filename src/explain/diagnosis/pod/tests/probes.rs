//! Probes that fail, and Pods that are not ready for other reasons.

use insta::assert_snapshot;

use super::{container, deployment, pod, why};
use crate::diagnosis::lab::Lab;

#[test]
fn a_readiness_probe_asks_the_wrong_port() {
    let mut lab = Lab::new();
    let spec = "containers: [{name: web, image: nginx, readinessProbe: {httpGet: {port: 8080}}}]";
    lab.apply(&deployment("web", 1, spec));
    lab.wait(20);
    assert_snapshot!(lab.why("pod/web-"), @"");
}

#[test]
fn a_probe_asks_for_a_path_that_is_not_there() {
    let fields = "image: nginx, readinessProbe: {httpGet: {port: 80, path: /healthz}}";
    assert_snapshot!(why(fields, 20), @"");
}

#[test]
fn a_probe_names_a_port_that_is_not_declared() {
    let fields = "image: podlab/web, readinessProbe: {tcpSocket: {port: http}}";
    assert_snapshot!(why(fields, 20), @"");
}

#[test]
fn a_server_listens_only_on_loopback() {
    let fields = "image: podlab/web, env: [{name: BIND, value: 127.0.0.1}],
        readinessProbe: {httpGet: {port: 8080}}";
    assert_snapshot!(why(fields, 20), @"");
}

#[test]
fn a_probe_does_not_wait_long_enough() {
    let fields = "image: podlab/web, readinessProbe: {httpGet: {port: 8080, path: '/slow?for=2s'}}";
    assert_snapshot!(why(fields, 20), @"");
}

#[test]
fn the_command_of_a_probe_is_missing() {
    let fields = "image: podlab/web, readinessProbe: {exec: {command: [curl, localhost]}}";
    assert_snapshot!(why(fields, 20), @"");
}

#[test]
fn the_command_of_a_probe_fails() {
    let fields = "image: podlab/web, readinessProbe: {exec: {command: [cat, /tmp/ready]}}";
    assert_snapshot!(why(fields, 20), @"");
}

#[test]
fn a_liveness_probe_kills_a_slow_starter() {
    let mut lab = Lab::new();
    let spec = container("image: podlab/slow-starter, livenessProbe: {httpGet: {port: 8080}}");
    assert_snapshot!(lab.why_pod(&spec, 50), @"");
}

#[test]
fn a_wrong_liveness_probe_is_found_before_it_kills() {
    let fields = "image: podlab/web, livenessProbe: {tcpSocket: {port: 80}}";
    assert_snapshot!(why(fields, 8), @"");
}

#[test]
fn a_wrong_liveness_probe_is_found_during_the_back_off() {
    let fields = "image: podlab/web, livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 1}";
    assert_snapshot!(why(fields, 45), @"");
}

#[test]
fn a_server_that_warms_up_only_needs_time() {
    let fields = "image: podlab/web, env: [{name: READY_AFTER, value: 30s}],
        readinessProbe: {httpGet: {port: 8080, path: /ready}}";
    assert_snapshot!(why(fields, 10), @"");
}

#[test]
fn a_pod_that_was_restarted_for_hanging_is_healthy_and_says_so() {
    let fields = "image: podlab/deadlocker, livenessProbe: {httpGet: {port: 8080}}";
    assert_snapshot!(why(fields, 110), @"");
}

#[test]
fn a_probe_depends_on_another_server() {
    let fields = "image: podlab/web, readinessProbe: {exec: {command: [wget, -qO-, 'db:8080']}}";
    assert_snapshot!(why(fields, 20), @"");
}

#[test]
fn a_probe_uses_a_secret_that_has_changed() {
    let mut lab = Lab::new();
    lab.sh("kubectl create secret generic db --from-literal=PASSWORD=old");
    let spec = "containers: [{name: app, image: podlab/web, envFrom: [{secretRef: {name: db}}],
        readinessProbe: {exec: {command: [sh, -c, 'test $PASSWORD = new']}}}]";
    lab.apply(&pod(spec));
    lab.wait(10);
    lab.sh(r#"kubectl patch secret db -p '{"stringData": {"PASSWORD": "new"}}'"#);
    assert_snapshot!(lab.why("pod/app"), @"");
}

#[test]
fn a_readiness_gate_is_never_opened() {
    let mut lab = Lab::new();
    let spec = "readinessGates: [{conditionType: lb.io/registered}],
        containers: [{name: app, image: podlab/idle}]";
    assert_snapshot!(lab.why_pod(spec, 10), @"");
}

#[test]
fn a_pod_with_three_good_probes_is_healthy() {
    let fields = "image: podlab/web, startupProbe: {tcpSocket: {port: 8080}},
        livenessProbe: {httpGet: {port: 8080}}, readinessProbe: {exec: {command: [ls]}}";
    assert_snapshot!(why(fields, 25), @"");
}
