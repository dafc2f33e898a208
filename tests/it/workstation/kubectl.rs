//! What kubectl can do as a process: ports, streams, the editor, pipes as files, and completion.

use super::{cluster, sh};

#[test]
fn a_forwarded_port_serves_until_its_pod_is_gone() {
    let script = r#"
        kubectl run site --image=nginx --port=80 --expose > /dev/null
        kubectl wait --for=condition=Ready pod/site > /dev/null
        kubectl port-forward service/site 8080:81
        kubectl port-forward service/site 8080:80 2> errors & sleep 1
        curl -s localhost:8080 | grep title
        kubectl delete pod site
        curl -s localhost:8080; wait $!; echo "exit $?"
        tail -1 errors"#;
    insta::assert_snapshot!(sh(&mut cluster(), script), @r#"
    error: Service site does not have a service port 81
    Forwarding from 127.0.0.1:8080 -> 80
    Forwarding from [::1]:8080 -> 80
    Handling connection for 8080
    <title>Welcome to nginx!</title>
    pod "site" deleted from default namespace
    Handling connection for 8080
    exit 1
    error: lost connection to pod
    "#);
}

#[test]
fn the_controllers_have_answered_one_command_when_the_next_starts() {
    let script = "
        kubectl create quota few --hard=pods=2
        kubectl create deployment web --image=nginx
        kubectl wait pod --all --for=condition=Ready | grep -c met
        kubectl create quota more --hard=pods=3
        kubectl run site --image=nginx";
    insta::assert_snapshot!(sh(&mut cluster(), script), @"
    resourcequota/few created
    deployment.apps/web created
    1
    resourcequota/more created
    pod/site created
    ");
}

#[test]
fn the_proxy_serves_the_api_as_the_user() {
    let script = r#"
        kubectl run site --image=nginx --port=80 --expose > /dev/null
        kubectl wait --for=condition=Ready pod/site > /dev/null
        kubectl proxy & first=$!; sleep 1
        kubectl proxy --port=8002 --as=nobody & sleep 1
        curl -s localhost:8001/api/v1/namespaces/default/pods/site | jq -r .status.phase
        curl -s localhost:8001/api/v1/namespaces/default/services/site/proxy/ | grep title
        curl -s localhost:8002/api/v1/namespaces/default/services/site/proxy/ | jq .code
        curl -s -H 'Host: elsewhere' localhost:8001/version
        kill $first $!"#;
    insta::assert_snapshot!(sh(&mut cluster(), script), @r#"
    Starting to serve on 127.0.0.1:8001
    Starting to serve on 127.0.0.1:8002
    Running
    <title>Welcome to nginx!</title>
    403
    Forbidden
    "#);
}

#[test]
fn bytes_pass_through_exec_and_cp_unchanged() {
    let script = r#"
        kubectl run site --image=nginx --port=80 --expose > /dev/null
        kubectl wait --for=condition=Ready pod/site > /dev/null
        mkdir -p data/empty; head -c 100000 /dev/urandom > data/random
        kubectl exec -i site -- cat < data/random | cmp - data/random && echo same
        kubectl cp data site:/tmp && kubectl cp site:/tmp/data back > /dev/null
        cmp data/random back/random && ls back
        echo 'exit 3' | kubectl exec -i site -- sh; echo "exit $?""#;
    insta::assert_snapshot!(sh(&mut cluster(), script), @r#"
    same
    empty
    random
    command terminated with exit code 3
    exit 3
    "#);
}

#[test]
fn signals_end_a_command_as_they_end_the_real_one() {
    let script = r#"
        kubectl run site --image=nginx --port=80 --expose > /dev/null
        kubectl wait --for=condition=Ready pod/site > /dev/null
        timeout --preserve-status 1 kubectl get pod site --watch -o name; echo "exit $?"
        timeout --preserve-status 1 kubectl exec site -- sleep 5; echo "exit $?"
        kubectl exec site -- sh -c 'while true; do echo tick; sleep 1; done' | head -1
        echo "exit ${PIPESTATUS[0]}""#;
    insta::assert_snapshot!(sh(&mut cluster(), script), @r#"
    pod/site
    exit 1
    exit 143
    tick
    exit 141
    "#);
}

#[test]
fn a_refused_edit_is_kept_for_replace_with_force() {
    let script = r#"
        kubectl run site --image=nginx --port=80 --expose > /dev/null
        kubectl wait --for=condition=Ready pod/site > /dev/null
        KUBE_EDITOR='sed -i /containerPort:/s/80/81/' kubectl edit pod site 2> errors
        sed 's/[0-9][0-9]*/N/' errors
        kubectl replace --force -f $(grep -o '/tmp/.*yaml' errors)
        kubectl get pod site -o jsonpath='{.spec.containers[0].ports[0].containerPort}{"\n"}'"#;
    insta::assert_snapshot!(sh(&mut cluster(), script), @r#"
    error: pods "site" is invalid
    A copy of your changes has been stored to "/tmp/kubectl-edit-N.yaml"
    error: Edit cancelled, no valid changes were saved.
    pod "site" deleted from default namespace
    pod/site replaced
    81
    "#);
}

#[test]
fn several_objects_are_edited_in_one_list() {
    let script = r#"
        for name in a b; do kubectl create configmap $name --from-literal=key=old; done
        EDITOR="sed -i 's/key: old/key: new/'" kubectl edit configmap a b --output-patch
        EDITOR=true kubectl edit configmap a b"#;
    insta::assert_snapshot!(sh(&mut cluster(), script), @r#"
    configmap/a created
    configmap/b created
    Patch: {"data":{"key":"new"}}
    configmap/a edited
    Patch: {"data":{"key":"new"}}
    configmap/b edited
    Edit cancelled, no changes made.
    "#);
}

#[test]
fn manifests_come_from_pipes_and_only_when_they_are_named() {
    let script = r#"
        make() { kubectl create configmap $1 --dry-run=client -o yaml; }
        kubectl apply -f <(make a)
        make b | kubectl create -f /dev/stdin
        kubectl get configmap a -o yaml > saved.yaml
        printf 'a\nb\n' | while read name; do kubectl delete configmap $name; done
        kubectl create -f saved.yaml
        kubectl diff -f missing.yaml; echo "exit $?""#;
    insta::assert_snapshot!(sh(&mut cluster(), script), @r#"
    configmap/a created
    configmap/b created
    configmap "a" deleted from default namespace
    configmap "b" deleted from default namespace
    configmap/a created
    error: the path "missing.yaml" does not exist
    exit 2
    "#);
}

#[test]
fn completions_follow_the_namespace_of_the_line() {
    let script = r#"
        kubectl create namespace shop; kubectl create secret generic cart -n shop
        kubectl __complete get secret -n shop c
        kubectl __complete get pods --namespace=sh 2> /dev/null"#;
    insta::assert_snapshot!(sh(&mut cluster(), script), @r#"
    namespace/shop created
    secret/cart created
    cart
    :4
    Completion ended with directive: ShellCompDirectiveNoFileComp
    shop
    :4
    "#);
}

#[test]
fn diff_finds_nothing_after_apply() {
    let script = r#"
        kubectl create configmap a --dry-run=client -o yaml > a.yaml
        kubectl apply -f a.yaml && kubectl diff -f a.yaml; echo "exit $?"
        echo 'data: {key: value}' >> a.yaml
        kubectl diff -f a.yaml > /dev/null; echo "exit $?""#;
    insta::assert_snapshot!(sh(&mut cluster(), script), @r#"
    configmap/a created
    exit 0
    exit 1
    "#);
}

#[test]
fn a_stateful_set_that_is_replaced_gets_its_pod_once_the_old_one_is_gone() {
    let mut cluster = cluster();
    let script = "kubectl create deployment db --image=nginx --dry-run=client -o json |
            jq '.kind = \"StatefulSet\" | del(.spec.strategy, .status)' > set.json
        kubectl create -f set.json > /dev/null; sleep 8
        kubectl replace --force -f set.json > /dev/null; sleep 10
        kubectl get statefulset db -o jsonpath='{.status.readyReplicas}'";
    assert_eq!(sh(&mut cluster, script), "1");
}

#[test]
fn raw_sends_a_file_to_a_path() {
    let script = r#"finalize() {
            k get ns a -o json | jq ".spec.finalizers = $1" | k replace --raw /api/v1/namespaces/a/finalize -f -
        }
        k create ns a; finalize '["example.com/stuck"]' | jq -c .spec; k delete ns a --wait=false
        sleep 10; k get ns a -o name; finalize '[]' >/dev/null; k get ns a -o name
        maps=/api/v1/namespaces/default/configmaps; echo '{"metadata": {"name": "c"}}' > c.json
        k create --raw $maps -f c.json | jq .kind; k delete --raw $maps/c | jq .status
        k create --raw $maps -f c.json -o yaml; k create --raw $maps -f none"#;
    insta::assert_snapshot!(sh(&mut cluster(), script), @r#"
    namespace/a created
    {"finalizers":["example.com/stuck"]}
    namespace "a" deleted
    namespace/a
    Error from server (NotFound): namespaces "a" not found
    "ConfigMap"
    "Success"
    error: --raw and --output are mutually exclusive
    error: open none: no such file or directory
    [exit 1]
    "#);
}
