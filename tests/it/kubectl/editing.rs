//! `edit` and `create --edit`, and the rights and rare arguments of `delete`, `describe`, `exec`
//! and their neighbours.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn create_edit_creates_what_was_saved_and_nothing_that_is_unchanged() {
    let script = r#"
        k create configmap a --dry-run=client -o yaml > a.yaml
        KUBE_EDITOR=true k create --edit -f a.yaml
        KUBE_EDITOR='sed -i s/ConfigMap/Secret/' k create --edit -f a.yaml
        KUBE_EDITOR='sed -i s/default/other/' k create --edit -f a.yaml 2>&1 | cut -d'"' -f1"#;
    assert_snapshot!(run(script), @r#"
    Edit cancelled, no changes made.
    secret/a created
    A copy of your changes has been stored to 
    error: the namespace from the provided object
    "#);
}

#[test]
fn edit_reopens_a_file_that_kubectl_cannot_decode() {
    let script = r#"
        k create configmap a
        printf '#!/bin/sh\ngrep "^# The" $1; sed -i "s/^kind: .*/kind: Map/" $1\n' > editor; chmod +x editor
        KUBE_EDITOR=./editor k edit configmap a 2>/dev/null
        printf '#!/bin/sh\n: > $1\n' > editor
        KUBE_EDITOR=./editor k edit configmap a --validate=false
        KUBE_EDITOR='sed -i /namespace:/d' k edit configmap a"#;
    assert_snapshot!(run(script), @r#"
    configmap/a created
    # The edited file had a syntax error: resource mapping not found for name: "a" namespace: "default" from "edited-file": no matches for kind "Map" in version "v1"
    Edit cancelled, saved file was empty.
    configmap/a skipped
    "#);
}

#[test]
fn edit_checks_its_format_and_subresource_before_it_opens_the_editor() {
    let script = r#"
        k create configmap a; export KUBE_EDITOR=cat
        k edit configmap a -o name
        k edit configmap a --subresource=status
        k edit nodes --subresource=status"#;
    assert_snapshot!(run(script), @r#"
    configmap/a created
    error: unable to match a printer suitable for the output format "name", allowed formats are: json,kyaml,yaml
    Error from server (NotFound): the server could not find the requested resource
    error: subresource cannot be used when bulk resources are specified
    [exit 1]
    "#);
}

#[test]
fn delete_ignores_a_missing_object_with_any_selector() {
    let script = r#"
        echo '{apiVersion: v1, kind: Secret, metadata: {name: a, labels: {a: b}}}' > a.yaml; echo 'a: b' > bad.yaml
        k delete -f a.yaml -l a=b
        echo y | k delete -i -f a.yaml -f bad.yaml
        k delete secret a --force -o yaml"#;
    assert_snapshot!(run(script), @r#"
    error: unable to decode "bad.yaml": Object 'Kind' is missing in '{"a":"b"}'
    error: unexpected -o output mode: yaml. We only support '-o name'
    [exit 1]
    "#);
}

#[test]
fn delete_waits_for_a_user_who_may_not_watch() {
    let script = r#"
        echo '{apiVersion: v1, kind: Secret, metadata: {name: a, finalizers: [a/b]}}' | k create -f -
        k create role cleaner --verb=get,list,delete --resource=secrets
        k create rolebinding ann --role=cleaner --user=ann
        k delete secret a --as=ann --timeout=2s 2>&1 | tail -1
        k delete secret a --timeout=-1s 2>&1 | tail -1
        (sleep 3; k patch secret a -p '{"metadata": {"finalizers": null}}' > /dev/null) &
        k delete secret a --as=ann 2>/dev/null; k get secrets"#;
    assert_snapshot!(run(script), @r#"
    secret/a created
    role.rbac.authorization.k8s.io/cleaner created
    rolebinding.rbac.authorization.k8s.io/ann created
    error: timed out waiting for the condition on secrets/a
    error: timed out waiting for the condition on secrets/a
    secret "a" deleted from default namespace
    No resources found in default namespace.
    "#);
}

#[test]
fn describe_reads_each_object_that_it_has_listed() {
    let script = r#"
        k create secret generic a
        k create role lister --verb=list --resource=secrets; k create rolebinding ann --role=lister --user=ann
        k describe secrets --as=ann 2>&1 | cut -d: -f1-2
        k describe secret/a secret/b
        k describe secret,configmap a"#;
    assert_snapshot!(run(script), @r#"
    secret/a created
    role.rbac.authorization.k8s.io/lister created
    rolebinding.rbac.authorization.k8s.io/ann created
    Error from server (Forbidden): secrets "a" is forbidden
    Error from server (NotFound): secrets "b" not found
    error: you may only specify a single resource type
    [exit 1]
    "#);
}

#[test]
fn commands_that_only_discover_still_need_the_server() {
    let script = r#"
        k config set-credentials nobody --token=wrong
        for command in api-resources api-versions 'explain pod'; do k $command --user=nobody 2>/dev/null | wc -l; done
        k explain 'pod.spec.containers[0].image'"#;
    assert_snapshot!(run(script), @r#"
    User "nobody" set.
    0
    0
    0
    error: invalid jsonpath syntax, first node must be field node
    [exit 1]
    "#);
}

#[test]
fn events_shows_all_lines_of_a_message() {
    let script = r#"
        echo '{apiVersion: v1, kind: Event, metadata: {name: e}, involvedObject: {apiVersion: v1, kind: Pod, name: a, namespace: default}, type: Normal, reason: Said, message: "one\ntwo"}' | k create -f -
        k events --for=PO/a
        k events --for=pod/a -o name
        k events --for=pod/a -o jsonpath='{.metadata}{"\n"}'"#;
    assert_snapshot!(run(script), @r#"
    event/e created
    LAST SEEN   TYPE     REASON   OBJECT   MESSAGE
    <unknown>   Normal   Said     Pod/a    one
    two
    {}
    "#);
}

#[test]
fn exec_takes_the_object_of_a_file_as_it_is_written() {
    let script = r#"
        k run a --image=busybox --labels=app=web -- sleep 600; k wait --for=condition=Ready pod/a
        k create deployment web --image=nginx --dry-run=client -o yaml > web.yaml
        k exec -f web.yaml -- echo reached
        k exec -f - -- true < web.yaml
        k exec a -f web.yaml -- true
        k attach nope --pod-running-timeout=0s"#;
    assert_snapshot!(run(script), @r#"
    pod/a created
    pod/a condition met
    reached
    error: cannot exec into multiple objects at a time
    error: resource/name arguments cannot be provided when a path is specified
    error: --pod-running-timeout must be higher than zero
    See 'kubectl attach -h' for help and examples
    [exit 1]
    "#);
}

#[test]
fn cp_cleans_its_paths() {
    let script = r#"
        k run a --image=busybox -- sleep 600; k wait --for=condition=Ready pod/a
        mkdir site; touch site/index.html 'b[1]'
        k cp site// 'a:\tmp'; k exec a -- find /tmp -type f
        k cp 'b[1]' a:/tmp"#;
    assert_snapshot!(run(script), @r#"
    pod/a created
    pod/a condition met
    /tmp/site/index.html
    Warning: podlab: the real kubectl takes "b[1]" for a pattern, and would not copy this file
    "#);
}

#[test]
fn a_dump_has_the_order_of_gos_structs() {
    let script = r#"
        k cluster-info dump --namespaces=default | sed -n 1,4p
        k cluster-info dump --pod-running-timeout=0s"#;
    assert_snapshot!(run(script), @r#"
    {
        "kind": "NodeList",
        "apiVersion": "v1",
        "metadata": {
    error: --pod-running-timeout must be higher than zero
    [exit 1]
    "#);
}

#[test]
fn cordon_and_certificate_say_what_they_have_not_found() {
    let script = r#"
        k cordon one two
        k cordon -l ' '
        : | k certificate approve -f -"#;
    assert_snapshot!(run(script), @r#"
    Error from server (NotFound): nodes "one" not found
    error: resource(s) were provided, but no name was specified
    No resources found
    "#);
}

#[test]
fn all_namespaces_leaves_a_manifest_without_a_namespace() {
    let script = r#"
        k create secret generic a; k create secret generic a --dry-run=client -o yaml > a.yaml
        k delete -f a.yaml -A 2>/dev/null; k get secret a -o yaml | k describe -A -n other -f - | head -2"#;
    assert_snapshot!(run(script), @r#"
    secret/a created
    Name:         a
    Namespace:    default
    "#);
}

#[test]
fn white_space_is_a_change_only_in_json() {
    let script = r#"k create cm a >/dev/null
for format in yaml json; do KUBE_EDITOR="sed -i 's/: /:  /'" k edit cm a -o $format 2>&1 | head -1; done"#;
    assert_snapshot!(run(script), @r#"
    Edit cancelled, no changes made.
    {
    "#);
}
