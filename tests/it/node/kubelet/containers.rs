//! When the kubelet starts and stops a container, and what its hooks do.

use insta::assert_snapshot;

use super::resources::with_pods;
use crate::workstation::run;

#[test]
fn two_containers_with_one_image_share_its_back_off() {
    let script = r#"pod p 'containers: [{name: a, image: "nginx:0.0"}, {name: b, image: "nginx:0.0"}]'; sleep 8
kubectl get events --field-selector reason=Pulling -o jsonpath='{..fieldPath}'; echo
field p '{.status.containerStatuses[1].state.waiting}' | grep -o 'ErrImagePull\|ImagePullBackOff'"#;
    assert_snapshot!(with_pods(script), @r#"
    spec.containers{a}
    ErrImagePull
    ImagePullBackOff
    "#);
}

#[test]
fn a_running_init_container_keeps_its_old_image() {
    let script = r#"pod p 'initContainers: [{name: i, image: "busybox:1.36", command: [sleep, "600"]}], containers: [{name: c, image: nginx}]'; sleep 15
kubectl set image pod/p i=alpine; sleep 45
field p '{.status.initContainerStatuses[0].image} {.status.initContainerStatuses[0].restartCount}'"#;
    assert_snapshot!(with_pods(script), @r#"
    pod/p image updated
    docker.io/library/busybox:1.36 0
    "#);
}

#[test]
fn a_deletion_waits_for_a_post_start_hook() {
    let script = r#"pod p 'containers: [{name: c, image: nginx, lifecycle: {postStart: {exec: {command: [sleep, "90"]}}}}]'; sleep 20
kubectl delete pod p --wait=false >/dev/null
for wait in 45 45; do sleep $wait; kubectl get pods -o name | wc -l; done"#;
    assert_snapshot!(with_pods(script), @r#"
    1
    0
    "#);
}

#[test]
fn a_pre_stop_hook_that_is_killed_with_its_container_has_failed() {
    let script = r#"pod p 'terminationGracePeriodSeconds: 3, containers: [{name: c, image: nginx, lifecycle: {preStop: {exec: {command: [sleep, "90"]}}}}]'; sleep 20
kubectl delete pod p >/dev/null; events FailedPreStopHook"#;
    assert_snapshot!(with_pods(script), @r#"
    p: PreStopHook failed
    "#);
}

#[test]
fn an_https_hook_falls_back_to_http_and_a_redirect_is_named() {
    let script = r#"pod p 'containers: [{name: c, image: nginx, lifecycle: {preStop: {httpGet: {port: 80, path: /folder, scheme: HTTPS}}}}]'; sleep 20
kubectl exec p -- mkdir /usr/share/nginx/html/folder
kubectl delete pod p >/dev/null
events LifecycleHTTPFallback | grep -o 'got HTTP.*'; events NotModelled"#;
    assert_snapshot!(with_pods(script), @r#"
    got HTTP response, retry with HTTP succeeded
    p: podlab: a lifecycle hook does not follow a redirect
    "#);
}

#[test]
fn a_sidecar_does_not_wait_for_an_ephemeral_container() {
    let script = r#"pod p 'initContainers: [{name: s, image: nginx, restartPolicy: Always}], containers: [{name: c, image: nginx}]'; sleep 20
kubectl debug p --image=busybox -c d -- sleep 600 &>/dev/null; sleep 10
kubectl delete pod p --wait=false >/dev/null; sleep 10
for name in s d; do kubectl exec p -c $name -- true &>/dev/null && echo "$name runs"; done"#;
    assert_snapshot!(with_pods(script), @r#"
    d runs
    "#);
}

#[test]
fn an_ephemeral_container_needs_its_target() {
    let script = r#"pod p 'containers: [{name: c, image: "nginx:0.0"}]'; sleep 5
kubectl debug p --image=busybox --target=c -c d -- sleep 600 &>/dev/null; sleep 30
field p '{.status.ephemeralContainerStatuses[0].state.waiting.message}'"#;
    assert_snapshot!(with_pods(script), @r#"
    unable to find target container c
    "#);
}

#[test]
fn no_container_restarts_while_its_runtime_class_is_missing() {
    let script = r#"class() { echo '{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: r}, handler: runc}' | kubectl $1 -f - >/dev/null; }
class create; pod p 'runtimeClassName: r, containers: [{name: c, image: nginx}]'; sleep 20
class delete; kubectl exec p -- sh -c 'kill 1' &>/dev/null; sleep 30; field p '{..restartCount}'
class create; sleep 30; field p '{..restartCount}'"#;
    assert_snapshot!(with_pods(script), @r#"
    0
    1
    "#);
}

#[test]
fn a_deadline_ends_a_pod_that_waits_for_a_volume_or_a_restart() {
    let script = r#"pod mount 'activeDeadlineSeconds: 200, volumes: [{name: v, configMap: {name: none}}], containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]'
pod crash 'activeDeadlineSeconds: 200, containers: [{name: c, image: busybox, command: ["false"]}]'; sleep 270
for name in mount crash; do field $name '{.status.reason} {..state.terminated.reason}'; done"#;
    assert_snapshot!(with_pods(script), @r#"
    DeadlineExceeded ContainerStatusUnknown
    DeadlineExceeded ContainerStatusUnknown
    "#);
}

#[test]
fn a_mount_fails_before_the_user_is_checked() {
    let script = r#"pod p 'securityContext: {runAsNonRoot: true}, volumes: [{name: v}], containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v, subPathExpr: "$(NONE)"}]}]'; sleep 20
field p '{..waiting.message}'"#;
    assert_snapshot!(with_pods(script), @r#"
    missing value for NONE
    "#);
}

#[test]
fn bytes_that_a_variable_cannot_hold_are_named() {
    let script = r#"echo '{apiVersion: v1, kind: Secret, metadata: {name: s}, data: {KEY: /w==}}' | kubectl create -f - >/dev/null
pod p 'containers: [{name: c, image: nginx, envFrom: [{secretRef: {name: s}}]}]'; sleep 20; events NotModelled"#;
    assert_snapshot!(with_pods(script), @r#"
    p: podlab: the key KEY of a Secret has bytes that are not UTF-8, which are replaced in the environment of c
    "#);
}

#[test]
fn a_second_deletion_does_not_hurry_a_container_that_is_being_stopped() {
    let script = r#"pod p 'terminationGracePeriodSeconds: 100, containers: [{name: c, image: busybox, command: [sleep, "999"]}]'; sleep 20
kubectl delete pod p --wait=false >/dev/null; sleep 5
kubectl delete pod p --wait=false --grace-period=1 >/dev/null; sleep 60
kubectl get pods -o name; sleep 45; kubectl get pods"#;
    assert_snapshot!(with_pods(script), @r#"
    pod/p
    No resources found in default namespace.
    "#);
}

#[test]
fn a_debug_container_cannot_join_a_target_that_has_crashed() {
    let script = r#"pod p 'containers: [{name: c, image: busybox, command: ["false"]}]'; sleep 120
kubectl debug p --image=busybox --target=c -c d -- sleep 600 &>/dev/null; sleep 10
field p '{.status.ephemeralContainerStatuses[0].state.waiting}' | grep -oE 'CreateContainerError|is not running'"#;
    assert_snapshot!(with_pods(script), @r#"
    is not running
    CreateContainerError
    "#);
}

#[test]
fn a_debug_container_dies_with_its_target() {
    let script = r#"pod p 'containers: [{name: c, image: nginx}]'; sleep 30
kubectl debug p --image=busybox --target=c -c d -- sleep 600 &>/dev/null; sleep 10
kubectl exec p -c c -- sh -c 'kill 1' &>/dev/null; sleep 20
field p '{.status.ephemeralContainerStatuses[0].state.terminated.exitCode}'"#;
    assert_snapshot!(with_pods(script), @r#"
    137
    "#);
}

#[test]
fn the_image_of_a_distribution_has_its_usual_empty_folders() {
    let script = r#"pod p 'containers: [{name: c, image: nginx}]'; sleep 30
echo copied > note; for folder in /opt /mnt /usr/local/bin /var/tmp; do kubectl cp note p:$folder/; done
kubectl exec p -- cat /opt/note /mnt/note /usr/local/bin/note /var/tmp/note | grep -c copied"#;
    assert_snapshot!(with_pods(script), @"4");
}

#[test]
fn a_carriage_return_belongs_to_the_name_of_the_interpreter() {
    assert_snapshot!(run(r##"
kubectl run p --image=nginx
sleep 30
kubectl exec p -- sh -c 'printf "#!/bin/sh\r\necho hi\r\n" > /dos; printf "#!/bin/sh\t-e\necho hi\n" > /tab; chmod +x /dos /tab'
kubectl exec p -- /tab
kubectl exec p -- /dos 2>&1 | head -1
"##), @r#"
    pod/p created
    hi
    exec /dos: no such file or directory
    "#);
}

#[test]
fn a_sandbox_needs_the_handler_of_its_runtime_class() {
    assert_snapshot!(run(r#"
for handler in runc runsc; do
  printf 'apiVersion: node.k8s.io/v1\nkind: RuntimeClass\nmetadata: {name: %s}\nhandler: %s\n' $handler $handler | kubectl create -f -
  kubectl run $handler --image=nginx --overrides='{"spec":{"runtimeClassName":"'$handler'"}}'
done
sleep 30
kubectl get pods --no-headers | awk '{print $1, $3}'
kubectl get events | grep -o 'no runtime for.*' | sort -u
node=$(kubectl get pod runsc -o jsonpath='{.spec.nodeName}')
echo '[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runsc]' |
  ssh $node 'mkdir -p /etc/containerd; cat >> /etc/containerd/config.toml'
sleep 40
kubectl get pods --no-headers | awk '{print $1, $3}'
"#), @r#"
    runtimeclass.node.k8s.io/runc created
    pod/runc created
    runtimeclass.node.k8s.io/runsc created
    pod/runsc created
    runc Running
    runsc ContainerCreating
    no runtime for "runsc" is configured
    runc Running
    runsc Running
    "#);
}

#[test]
fn a_container_that_never_started_has_an_unknown_status_when_its_pod_ends() {
    assert_snapshot!(run(r#"
pod() { printf 'apiVersion: v1\nkind: Pod\nmetadata: {name: %s}\nspec: {%s}\n' "$1" "$2" | kubectl create -f - >/dev/null; }
pod plain 'activeDeadlineSeconds: 20, containers: [{name: c, image: ngnix}]'
pod init 'activeDeadlineSeconds: 20, initContainers: [{name: i, image: ngnix}], containers: [{name: c, image: nginx}]'
sleep 90
kubectl get pods -o jsonpath='{range .items[*]}{.status.reason} {..state..reason}{"\n"}{end}'
kubectl logs plain 2>&1 | sed 's/.*: //'
"#), @r#"
    DeadlineExceeded PodInitializing ContainerStatusUnknown
    DeadlineExceeded ContainerStatusUnknown
    container "c" in pod "plain" is terminated
    "#);
}

#[test]
fn a_followed_log_ends_at_its_limit() {
    assert_snapshot!(run(r#"
kubectl run p --image=busybox --restart=Never -- sh -c 'echo one; sleep 30; echo two; sleep 30; echo three' >/dev/null
sleep 15; kubectl logs p -f --limit-bytes=6
"#), @r#"
    one
    tw
    "#);
}
