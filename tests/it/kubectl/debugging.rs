//! `debug`, `port-forward`, `drain` and `rolling-update`.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn an_ephemeral_container_comes_last_and_cannot_be_added_twice() {
    let script = r#"
        k run p --image=nginx >/dev/null; k wait --for=condition=Ready pod/p >/dev/null
        k debug p --image=busybox -c one --env=a=1,2
        k debug p --image=busybox -c two --env=a=1,a=2 --env='"b=3,4",c=5'
        k get pod p -o jsonpath='{range .spec.ephemeralContainers[*]}{.name} {.env[*].value}{"\n"}{end}'
        k debug p --image=busybox -c two --env=a=2 --env=b=3,4 --env=c=5 2>&1 | grep -o 'Forbidden.*'"#;
    assert_snapshot!(run(script), @r#"
    one 1,2
    two 2 3,4 5
    Forbidden: existing ephemeral containers "two" may not be changed
    "#);
}

#[test]
fn debug_checks_all_of_its_line_before_it_changes_a_pod() {
    let script = r#"
        k run p --image=nginx >/dev/null; k wait --for=condition=Ready pod/p >/dev/null
        k debug p --image=busybox --env=a
        k debug p none/x --image=busybox
        k get pod p -o jsonpath='{.spec.ephemeralContainers}'"#;
    assert_snapshot!(run(script), @r#"
    error: invalid argument "a" for "--env" flag: a must be formatted as key=value
    See 'kubectl debug --help' for usage.
    error: the server doesn't have a resource type "none"
    "#);
}

#[test]
fn port_forward_checks_the_ports_before_the_phase() {
    let script = r#"
        k run p --image=nginx --overrides='{"spec":{"nodeSelector":{"a":"b"}}}' >/dev/null
        k port-forward p http
        k port-forward none 80 --pod-running-timeout=0"#;
    assert_snapshot!(run(script), @r#"
    error: Pod 'p' does not have a named port 'http'
    error: --pod-running-timeout must be higher than zero
    See 'kubectl port-forward -h' for help and examples
    [exit 1]
    "#);
}

#[test]
fn drain_waits_for_pods_that_it_has_deleted_only_in_a_dry_run() {
    let script = r#"
        k run p --image=nginx --overrides='{"spec":{"nodeName":"node-1"}}' >/dev/null
        k drain node-1 --force --pod-selector=run=p --disable-eviction --dry-run=server --timeout=2s 2>&1 |
          tail -1"#;
    assert_snapshot!(run(script), @r#"
    error: context deadline exceeded
    "#);
}

#[test]
fn drain_waits_for_a_pod_whose_namespace_is_terminating() {
    let script = r#"
        k create ns old >/dev/null; sleep 1
        k run p -n old --image=busybox --overrides='{"spec":{"nodeName":"node-1"}}' -- sleep 1d >/dev/null
        k wait -n old --for=condition=Ready pod/p >/dev/null; k delete ns old --wait=false >/dev/null; sleep 10
        echo '{"kind":"Eviction","metadata":{"name":"p"}}' |
          k create --raw /api/v1/namespaces/old/pods/p/eviction -f -
        k drain node-1 --force --pod-selector=run=p 2>&1 | tail -n +3"#;
    assert_snapshot!(run(script), @r#"
    Error from server (Forbidden): pods "p" is forbidden: unable to create new content in namespace old because it is being terminated
    evicting pod old/p
    pod/p evicted
    node/node-1 drained
    "#);
}

#[test]
fn the_file_of_a_rolling_update_needs_a_selector_but_no_name() {
    let script = r#"
        controller() {
          echo "apiVersion: v1"; echo "kind: ReplicationController"; echo "metadata: {$1}"
          echo "spec: {$3 template: {metadata: {labels: {v: $2}}, spec: {containers: [{name: a, image: nginx}]}}}"
        }
        controller 'name: old' a | k create -f - >/dev/null
        controller 'name: new' b > new.yaml
        k rolling-update old -f new.yaml 2>&1 | tail -1
        controller 'generateName: new-' b 'selector: {v: b},' > new.yaml
        k rolling-update old -f new.yaml --update-period=1s 2>&1 | grep -o 'Update succeeded.*'"#;
    assert_snapshot!(run(script), @r#"
    error: new.yaml must specify a matching key with non-equal value in Selector for old
    Update succeeded. Deleting old controller: old
    "#);
}
