//! Where and when the kubelet probes a container.

use insta::assert_snapshot;

use super::resources::with_pods;
use crate::workstation::run;

#[test]
fn the_path_of_a_probe_is_read_as_a_url() {
    let script = r#"asks_for() { pod $1 "containers: [{name: c, image: nginx, readinessProbe: {httpGet: {port: 80, path: '$2'}}}]"; }
asks_for a http://localhost:8080/index.html; asks_for b '/index.html#top'; asks_for c //healthz; sleep 40
kubectl get pods -o jsonpath='{..ready}'"#;
    assert_snapshot!(with_pods(script), @r#"
    true true true
    "#);
}

#[test]
fn a_redirect_is_resolved_against_the_request_before_it() {
    let script = r#"kubectl create configmap site --from-literal=default.conf='server { listen 80; absolute_redirect off;
  location = /start { return 302 /a/b/one; } location = /a/b/one { return 302 ../two; } location = /a/two { return 200; } }' >/dev/null
pod p 'volumes: [{name: v, configMap: {name: site}}], containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /etc/nginx/conf.d}], readinessProbe: {httpGet: {port: 80, path: /start}}}]'
sleep 40; field p '{..ready}'"#;
    assert_snapshot!(with_pods(script), @r#"
    true
    "#);
}

#[test]
fn a_container_becomes_unready_while_it_is_stopped_for_its_liveness() {
    let script = r#"check() { echo "{exec: {command: [test, '!', -e, /tmp/ill]}, periodSeconds: 2, failureThreshold: $1}"; }
pod p "containers: [{name: c, image: busybox, command: [sleep, '600'], livenessProbe: $(check 1), readinessProbe: $(check 3)}]"; sleep 20
kubectl exec p -- touch /tmp/ill; sleep 15; field p '{..ready} {..restartCount}'"#;
    assert_snapshot!(with_pods(script), @r#"
    false 0
    "#);
}

#[test]
fn a_slow_probe_runs_again_as_soon_as_it_has_ended() {
    let script = r#"pod p 'containers: [{name: c, image: nginx, livenessProbe: {exec: {command: [sh, -c, "date +%s >> /tmp/runs; sleep 15"]}, timeoutSeconds: 20}}]'; sleep 80
kubectl exec p -- cat /tmp/runs | awk 'NR == 3 { print $1 - before } { before = $1 }'"#;
    assert_snapshot!(with_pods(script), @r#"
    15
    "#);
}

#[test]
fn a_container_stays_started_and_ready_when_the_kubelet_restarts() {
    let script = r#"pod p 'containers: [{name: c, image: busybox, command: [sh, -c, "touch /tmp/up; sleep 600"], startupProbe: {exec: {command: [rm, /tmp/up]}, initialDelaySeconds: 2, periodSeconds: 1}, readinessProbe: {exec: {command: ["true"]}, successThreshold: 3}}]'; sleep 60
ssh node-1 systemctl restart kubelet; sleep 8; field p '{..started} {..ready}'; events Killing"#;
    assert_snapshot!(with_pods(script), @r#"
    true true
    "#);
}

#[test]
fn a_component_answers_only_at_the_address_that_it_binds() {
    let script = r#"ssh master-1 "sed -i '/host: 127.0.0.1/d' /etc/kubernetes/manifests/kube-scheduler.yaml"; sleep 80
kubectl get events -n kube-system --field-selector involvedObject.name=kube-scheduler-master-1 | grep -o 'Startup probe failed.*' | grep -o 'connection refused' | sort -u"#;
    assert_snapshot!(with_pods(script), @r#"
    connection refused
    "#);
}

#[test]
fn a_probe_sends_the_address_of_the_pod_as_its_host() {
    let script = r#"kubectl create configmap site --from-literal=default.conf='server { listen 80;
  location = /start { return 302 http://$host/broken; } location = /broken { return 500; } }' >/dev/null
pod p 'volumes: [{name: v, configMap: {name: site}}], containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /etc/nginx/conf.d}], readinessProbe: {httpGet: {port: 80, path: /start}}}]'
sleep 40; field p '{..ready}'; events Unhealthy | grep -o 'statuscode: 500'"#;
    assert_snapshot!(with_pods(script), @r#"
    false
    statuscode: 500
    "#);
}

#[test]
fn a_failed_exec_probe_reports_standard_output_before_standard_error() {
    assert_snapshot!(run(r#"
kubectl run p --image nginx >/dev/null --override-type strategic --overrides '{"spec": {"containers":
  [{"name": "p", "readinessProbe": {"exec": {"command": ["sh", "-c", "echo error >&2; echo output; false"]}}}]}}'
sleep 30; kubectl get events --field-selector reason=Unhealthy -o jsonpath='{.items[0].message}'
"#), @r"
    Readiness probe failed: output
    error
    ");
}

#[test]
fn a_probe_needs_the_scheme_of_its_server_but_no_leading_slash() {
    assert_snapshot!(run(r#"
probe() {
  kubectl run $1 --image=$2 --override-type=strategic --overrides='{"spec":{"containers":[{"name":"'$1'","readinessProbe":{"httpGet":{"port":80,'$3'}}}]}}'
}
probe plain nginx '"scheme":"HTTPS"'
probe relative nginx '"path":"index.html"'
sleep 40
kubectl get pods --no-headers | awk '{print $1, $2}'
kubectl get events | grep -o 'http: server.*' | sort -u
"#), @r#"
    pod/plain created
    pod/relative created
    plain 0/1
    relative 1/1
    http: server gave HTTP response to HTTPS client
    "#);
}
