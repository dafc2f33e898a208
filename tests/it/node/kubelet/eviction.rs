//! Which Pod the kubelet evicts, and what is left of it.

use insta::assert_snapshot;

use super::resources::with_pods;
use crate::workstation::run;

/// A Pod `hog` that uses 2 GiB of the node's 8.
const HOG: &str =
    "pod hog 'containers: [{name: c, image: podlab/web:1, env: [{name: MEMORY, value: 2Gi}]}]'\n";

fn with_hog(script: &str) -> String {
    with_pods(&format!("{HOG}{script}"))
}

#[test]
fn an_evicted_pod_loses_its_containers_and_keeps_its_status() {
    let script = r#"pod p 'containers: [{name: c, image: busybox, command: [sh, -c, "echo hello; dd if=/dev/zero of=/big bs=1M count=20; sleep 600"], resources: {limits: {ephemeral-storage: 10Mi}}}]'; sleep 40
kubectl logs p 2>&1 | grep -c hello
ssh node-1 systemctl restart kubelet; sleep 15; field p '{.status.reason} {..state.terminated.exitCode}'"#;
    assert_snapshot!(with_pods(script), @r#"
    0
    Evicted 137
    "#);
}

#[test]
fn a_pod_without_statistics_is_evicted_first() {
    let script = r#"pod waiting 'volumes: [{name: v, configMap: {name: none}}], containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]'; sleep 20
configure 'evictionHard: {memory.available: 7Gi}'; sleep 60
events Evicted | cut -d: -f1 | sort"#;
    assert_snapshot!(with_hog(script), @r#"
    hog
    waiting
    "#);
}

#[test]
fn pods_may_not_use_the_memory_that_is_reserved() {
    let script = r#"sleep 20; configure 'systemReserved: {memory: 7Gi}'; sleep 60; field hog '{.status.reason}'"#;
    assert_snapshot!(with_hog(script), @r#"
    Evicted
    "#);
}

#[test]
fn the_condition_of_a_disruption_comes_with_the_final_phase() {
    let script = r#"pod slow 'containers: [{name: c, image: busybox, command: [sleep, "600"], resources: {requests: {cpu: 3}}}]'; sleep 20
pod urgent "priorityClassName: system-node-critical, $(asks 'cpu: 1')"
for wait in 10 40; do sleep $wait; field slow '{.status.phase} [{.status.conditions[?(@.type=="DisruptionTarget")].reason}]'; done"#;
    assert_snapshot!(with_pods(script), @r#"
    Running []
    Failed [TerminationByKubelet]
    "#);
}

#[test]
fn disk_pressure_removes_the_containers_of_pods_that_have_ended() {
    let script = r#"pod done 'restartPolicy: Never, containers: [{name: c, image: busybox, command: [echo, hello]}]'; sleep 20
configure 'evictionHard: {nodefs.available: 99.9%%}'; sleep 30
kubectl logs done 2>&1 | grep -c hello; field done '{.status.phase} {..state.terminated.reason}'"#;
    assert_snapshot!(with_pods(script), @r#"
    0
    Succeeded Completed
    "#);
}

#[test]
fn disk_pressure_spares_an_unused_image_for_two_minutes() {
    let script = r#"ssh node-1 'crictl pull redis:7 >/dev/null; fallocate -l 45G /big'
for pause in 60 120; do sleep $pause; ssh node-1 crictl images | grep redis | wc -l; done"#;
    assert_snapshot!(with_pods(script), @r"
    1
    0
    ");
}

#[test]
fn a_critical_pod_is_not_evicted_for_its_storage_limit() {
    assert_snapshot!(run(r#"
pod() { printf 'apiVersion: v1\nkind: Pod\nmetadata: {name: %s}\nspec: {%s}\n' "$1" "$2" | kubectl create -f - >/dev/null; }
writes='volumes: [{name: v, emptyDir: {sizeLimit: 1Ki}}], containers: [{name: c, image: busybox, command: [sh, -c, "seq 9999 > /v/x; sleep 999"], volumeMounts: [{name: v, mountPath: /v}]}]'
pod critical "priorityClassName: system-cluster-critical, $writes"
pod plain "$writes"
sleep 90
kubectl get pods -o jsonpath='{.items[*].status.phase}{"\n"}'
"#), @r#"
    Running Failed
    "#);
}
