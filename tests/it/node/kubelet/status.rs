//! What the kubelet reports about a Pod.

use insta::assert_snapshot;

use super::resources::with_pods;

#[test]
fn a_running_init_container_is_not_ready() {
    let script = r#"pod p 'initContainers: [{name: i, image: busybox, command: [sleep, "600"]}], containers: [{name: c, image: nginx}]'; sleep 15
field p '{.status.initContainerStatuses[0].started} {.status.initContainerStatuses[0].ready}'"#;
    assert_snapshot!(with_pods(script), @r#"
    true false
    "#);
}

#[test]
fn a_pod_is_pending_but_initialized_while_its_init_container_runs_again() {
    let script = r#"pod p 'initContainers: [{name: i, image: busybox, command: [sleep, "40"]}], containers: [{name: c, image: "nginx:0.0"}]'
pod q 'initContainers: [{name: i, image: busybox, command: [sleep, "40"]}], containers: [{name: c, image: nginx}]'; sleep 70
ssh node-1 reboot &>/dev/null
until [ -n "$(field q '{.status.initContainerStatuses[0].state.running}')" ]; do sleep 5; done; sleep 5
for name in p q; do field $name '{.status.phase} {.status.conditions[?(@.type=="Initialized")].status}'; done"#;
    assert_snapshot!(with_pods(script), @r#"
    Pending True
    Pending True
    "#);
}

#[test]
fn a_deleted_pod_has_failed_if_a_container_never_ran() {
    let script = r#"pod p 'restartPolicy: Never, containers: [{name: a, image: busybox, command: ["true"]}, {name: b, image: "nginx:0.0"}]'; sleep 20
kubectl patch pod p -p '{"metadata":{"finalizers":["example.com/keep"]}}' >/dev/null
kubectl delete pod p --wait=false >/dev/null; sleep 10; field p '{.status.phase}'"#;
    assert_snapshot!(with_pods(script), @r#"
    Failed
    "#);
}

#[test]
fn a_pod_that_somebody_has_declared_failed_is_stopped() {
    let script = r#"pod p "$(asks)"; sleep 20
kubectl patch pod p --subresource status -p '{"status":{"phase":"Failed","reason":"Mine"}}' >/dev/null; sleep 100
field p '{.status.phase} {.status.reason} {..state.terminated.reason}'"#;
    assert_snapshot!(with_pods(script), @r#"
    Failed Mine Completed
    "#);
}

#[test]
fn the_containers_of_a_pod_share_twelve_kibibytes_of_messages() {
    let script = r#"says() { echo "{name: $1, image: busybox, command: [sh, -c, 'seq 5000 > /dev/termination-log']}"; }
pod p "restartPolicy: Never, containers: [$(says a), $(says b), $(says c), $(says d)]"; sleep 30
kubectl get pod p -o jsonpath='{.status.containerStatuses[0].state.terminated.message}' | wc -c"#;
    assert_snapshot!(with_pods(script), @r#"
    3072
    "#);
}

#[test]
fn a_process_that_could_not_be_started_has_the_time_zero() {
    let script = r#"pod p 'restartPolicy: Never, containers: [{name: c, image: busybox, command: [nothing]}]'; sleep 20
field p '{..terminated.reason} {..terminated.startedAt}'"#;
    assert_snapshot!(with_pods(script), @r#"
    StartError 1970-01-01T00:00:00Z
    "#);
}

#[test]
fn a_pod_in_the_network_of_its_node_has_an_address_before_its_sandbox() {
    let script = r#"pod p 'hostNetwork: true, volumes: [{name: v, configMap: {name: none}}], containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]'; sleep 10
[ "$(field p '{.status.podIP}')" = "$(field p '{.status.hostIP}')" ] && echo same"#;
    assert_snapshot!(with_pods(script), @r#"
    same
    "#);
}

#[test]
fn a_pod_has_not_completed_while_its_sidecar_is_stopping() {
    let script = r#"pod p 'restartPolicy: Never, initContainers: [{name: side, restartPolicy: Always, image: busybox, command: [sleep, "999"]}], containers: [{name: c, image: busybox, command: ["true"]}]'
for pause in 20 40; do sleep $pause; field p '{.status.phase} {.status.conditions[?(@.type=="Ready")].reason}'; done"#;
    assert_snapshot!(with_pods(script), @r#"
    Running ContainersNotReady
    Succeeded PodCompleted
    "#);
}
