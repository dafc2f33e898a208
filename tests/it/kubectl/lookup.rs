//! How kubectl finds the kinds, objects and plugins that a command names.

use insta::assert_snapshot;

use crate::workstation::run;

const CATS: &str = r#"
kubectl apply -f - >/dev/null <<'END'
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: cats.pets.example}
spec:
  group: pets.example
  scope: Namespaced
  names: {plural: cats, kind: Cat}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            description: A cat.
            externalDocs: {url: "https://pets.example/cats"}
            properties:
              food: {type: string, externalDocs: {description: Menus., url: "https://pets.example/food"}}
END
sleep 2
echo '{"apiVersion": "pets.example/v1", "kind": "Cat", "metadata": {"name": "tom"}}' | kubectl apply -f - >/dev/null
"#;

#[test]
fn a_group_may_be_shortened_and_a_version_needs_its_group() {
    let script = r#"
        kubectl get cats.pets,ingresses.networking -o name
        kubectl get pods.v1; kubectl get SVC
        kubectl get all web
        role() { kubectl create role r --verb=get --resource=$1 --dry-run=client -o jsonpath='{..apiGroups}{"\n"}'; }
        role deployments.v1.apps
        role events.events.k8s.io
        kubectl explain deploy.apps 2>&1 | grep error"#;
    assert_snapshot!(run(&[CATS, script].concat()), @r#"
    cat.pets.example/tom
    error: the server doesn't have a resource type "pods"
    error: the server doesn't have a resource type "SVC"
    error: you must specify only one resource
    the server doesn't have a resource type "deployments" in group "v1.apps"
    ["events.k8s.io"]
    error: field "apps" does not exist
    "#);
}

#[test]
fn a_custom_object_is_found_but_has_no_pods() {
    let script = "kubectl logs cat/tom; kubectl exec cat/felix -- true";
    assert_snapshot!(run(&[CATS, script].concat()), @r#"
    error: no kind "Cat" is registered for version "pets.example/v1" in scheme "pkg/scheme/scheme.go:28"
    Error from server (NotFound): cats.pets.example "felix" not found
    [exit 1]
    "#);
}

#[test]
fn explain_shows_links_to_external_documentation() {
    let script =
        r"kubectl explain cats.spec | sed -n '/DESCRIPTION/,$p' | tr '\t' ' ' | grep '[^ ]'";
    assert_snapshot!(run(&[CATS, script].concat()), @r#"
    DESCRIPTION:
        A cat.
    EXTERNAL DOCS:
        URL: https://pets.example/cats
    FIELDS:
      food <string>
        <no description>
        EXTERNAL DOCS:
          Menus.
          URL: https://pets.example/food
    "#);
}

#[test]
fn events_are_selected_by_api_version_and_watched_in_the_order_of_the_server() {
    let script = r#"
        kubectl create namespace e >/dev/null
        event() {
            kubectl create -n e -f - >/dev/null <<END
{"apiVersion": "v1", "kind": "Event", "metadata": {"name": "$1"}, "lastTimestamp": "$3-01-01T00:00:00Z",
 "involvedObject": {"apiVersion": "$2", "kind": "Service", "name": "web", "namespace": "e"}}
END
        }
        event a v1 2021; event b other.example/v1 2020
        names='jsonpath={range .items[*]}event/{.metadata.name}{"\n"}{end}'
        kubectl events -n e --for svc/web -o "$names"
        kubectl events -n e --for pod/ -o "$names"
        timeout 2 kubectl events -n e -w -o name
        kubectl events --for node/node-1 | grep -c 'Starting kubelet'"#;
    assert_snapshot!(run(script), @r#"
    event/a
    event/b
    event/a
    event/a
    event/b
    1
    "#);
}

#[test]
fn restarts_of_sidecars_decide_between_equal_pods() {
    let script = r#"
        kubectl create service clusterip s --tcp=80 >/dev/null
        for pod in a:0 b:3; do
            echo "{apiVersion: v1, kind: Pod, metadata: {name: ${pod%:*}, labels: {app: s}}, spec: {
              schedulerName: none, containers: [{name: c, image: nginx}],
              initContainers: [{name: side, image: nginx, restartPolicy: Always}]}}" | kubectl create -f -
            kubectl patch pod ${pod%:*} --subresource=status -p "status: {initContainerStatuses: [
              {name: side, image: nginx, imageID: '', ready: false, restartCount: ${pod#*:}}]}"
        done >/dev/null
        kubectl logs svc/s -c c"#;
    assert_snapshot!(run(script), @"Found 2 pods, using pod/b");
}

#[test]
fn get_checks_the_field_of_a_list_of_one_and_the_subresource() {
    let script = r#"
        kubectl get service --sort-by=.nope -o name
        kubectl get service kubernetes --sort-by=.nope -o name
        kubectl get service -o jsonpath='{.kind}' --template=x 2>&1 | cut -d, -f1
        kubectl get configmap kube-root-ca.crt --subresource=status
        for name in a b; do kubectl create deployment $name --image=nginx --replicas=0; done >/dev/null
        kubectl get deployment a b --subresource=scale -o jsonpath='{.kind} {.items[*].kind}{"\n"}'"#;
    assert_snapshot!(run(script), @r#"
    error: couldn't find any field with path "{.nope}" in the list of objects
    service/kubernetes
    error: unable to match a printer suitable for the output format "jsonpath={.kind}"
    Error from server (NotFound): the server could not find the requested resource
    List Scale Scale
    "#);
}

#[test]
fn an_empty_flag_is_like_none() {
    let script = r#"
        kubectl get namespace default --template= --no-headers | cut -d' ' -f1
        kubectl get --raw /healthz -l '' -o ''; echo
        kubectl label namespace default --list -o ''
        kubectl cluster-info dump --namespaces= | grep -c '"kind": "PodList"'"#;
    assert_snapshot!(run(script), @r#"
    default
    ok
    kubernetes.io/metadata.name=default
    2
    "#);
}

#[test]
fn some_verbs_take_a_file_whose_object_does_not_exist() {
    let script = r#"
        kubectl create deployment web --image=nginx --port=80 --dry-run=client -o yaml > web.yaml
        kubectl expose -f web.yaml --save-config --dry-run=client -o jsonpath='{.metadata} {..port}{"\n"}'
        kubectl scale -f web.yaml --replicas=2 --dry-run=client
        kubectl patch -f web.yaml -p 'spec: {replicas: 2}' --dry-run=client
        kubectl autoscale -f web.yaml --max=3"#;
    assert_snapshot!(run(script), @r#"
    {"labels":{"app":"web"},"name":"web"} 80
    deployment.apps/web scaled (dry run)
    deployment.apps/web patched
    horizontalpodautoscaler.autoscaling/web autoscaled
    "#);
}

#[test]
fn malformed_images_times_and_certificates_are_noticed() {
    let script = r#"
        for image in nginx:1.27:alpine nginx@sha256:abc a..b host:port/a '[::1]:5000/a__b'; do
            kubectl run p --image="$image" --dry-run=client
        done
        kubectl logs p --since-time='2020-01-01 00:00:00Z' 2>&1 | cut -c1-19
        kubectl logs p c -l a=b
        echo text > f; kubectl create secret tls s --cert=f --key=f"#;
    assert_snapshot!(run(script), @r#"
    error: Invalid image name "nginx:1.27:alpine": invalid reference format
    error: Invalid image name "nginx@sha256:abc": invalid reference format
    error: Invalid image name "a..b": invalid reference format
    error: Invalid image name "host:port/a": invalid reference format
    pod/p created (dry run)
    error: parsing time
    error: selectors and the all flag cannot be used when passing resource/name arguments
    Warning: podlab: neither file has PEM data; podlab takes them as placeholders, but the real kubectl refuses them
    secret/s created
    "#);
}

#[test]
fn rolling_update_says_that_it_prints_no_objects_in_a_dry_run() {
    let script = r#"
        echo '{apiVersion: v1, kind: ReplicationController, metadata: {name: r}, spec: {template: {
          metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: nginx}]}}}}' | kubectl create -f -
        kubectl rolling-update r --image=nginx:1.27 --dry-run -o yaml 2>&1 | tail -1"#;
    assert_snapshot!(run(script), @r#"
    replicationcontroller/r created
    error: rolling-update --dry-run with -o is not modelled by podlab
    "#);
}

#[test]
fn the_proxy_redirects_to_its_prefix_and_has_an_index() {
    let script = r#"
        kubectl proxy --api-prefix=/k/ >/dev/null & sleep 1
        curl -s -o /dev/null -w '%{http_code}\n' localhost:8001/k
        curl -sL localhost:8001/k | jq -r '.paths[0]'
        curl -s localhost:8001/k/index.html | grep -c '"/metrics"'
        kill $!"#;
    assert_snapshot!(run(script), @r#"
    307
    /api
    1
    "#);
}

#[test]
fn a_plugin_can_be_a_subcommand_of_create() {
    let script = r#"
        mkdir bin; printf '#!/bin/sh\necho "a cat named $1"\n' > bin/kubectl-create-cat; chmod +x bin/*
        PATH=$PWD/bin:$PATH kubectl create cat tom"#;
    assert_snapshot!(run(script), @"a cat named tom");
}

#[test]
fn further_names_are_completed_for_verbs_that_take_several() {
    let script = r#"
        kubectl __complete label node node-1 node-2 node- 2>/dev/null
        kubectl __complete apply view-last-applied namespace def 2>/dev/null"#;
    assert_snapshot!(run(script), @r#"
    node-3
    :4
    default
    :4
    "#);
}

#[test]
fn the_extensions_of_several_kubeconfigs_are_merged() {
    let script = r#"
        for name in a b; do echo "extensions: [{name: $name, extension: {k: v}}]" > $name; done
        KUBECONFIG=a:b kubectl config view -o jsonpath='{.extensions[*].name}'"#;
    assert_snapshot!(run(script), @"a b");
}

#[test]
fn a_proxy_rejects_a_path_however_it_is_encoded() {
    let script = r#"
        kubectl proxy --reject-paths=configmaps >/dev/null & sleep 1
        curl -s -o /dev/null -w '%{http_code}\n' localhost:8001/api/v1/%63onfigmaps
        kill $!"#;
    assert_eq!(run(script).trim(), "403");
}

#[test]
fn several_types_with_a_name_are_read_as_pairs() {
    let script = r#"
        kubectl get ns,namespace default -o name
        kubectl get all,cm a
        kubectl get nothing/a -l x"#;
    assert_snapshot!(run(script), @r#"
    namespace/default
    namespace/default
    error: the server doesn't have a resource type "all"
    error: selectors and the all flag cannot be used when passing resource/name arguments
    [exit 1]
    "#);
}

#[test]
fn across_all_namespaces_a_manifest_needs_its_own() {
    let script = r#"
        kubectl create configmap a --dry-run=client -o yaml > a.yaml; kubectl create -f a.yaml
        kubectl get -f a.yaml -A -o name"#;
    assert_snapshot!(run(script), @r#"
    configmap/a created
    error: no namespace set on resource /v1, Resource=configmaps "a"
    [exit 1]
    "#);
}

#[test]
fn completion_offers_types_if_no_pod_fits_and_required_flags_first() {
    let script = r#"
        offers() { kubectl __completeNoDesc "$@" 2>/dev/null | xargs; }
        kubectl run p --image=nginx
        offers logs p
        offers logs de
        offers debug namesp
        offers cp default/
        offers get ns,pods p
        offers scale deploy web --r
        offers scale deploy web --replicas=1 --rep
        offers get --cluster ''"#;
    assert_snapshot!(run(script), @r#"
    pod/p created
    p :4
    deployments/ :6
    namespaces :4
    default/p: :6
    p :4
    --replicas :4
    :4
    podlab :4
    "#);
}

#[test]
fn a_kubeconfig_that_is_locked_is_not_changed() {
    let script = "touch own.lock; kubectl config --kubeconfig=own set-context a; ls own*";
    assert_snapshot!(run(script), @r#"
    error: open own.lock: file exists
    own.lock
    "#);
}

#[test]
fn a_kubeconfig_is_read_and_written_as_by_client_go() {
    let script = r#"
        own() { kubectl config --kubeconfig=own "$@"; }
        own set-credentials u --exec-command=./bin/login --exec-arg='"a,b",c'
        own view -o jsonpath='{.users[0].user.exec.command} {.users[0].user.exec.args}{"\n"}'
        printf '\xff\xfe{\0}\0' > own; own get-users
        echo 'extensions: [{name: a}, {name: a}]' > own; own view
        own() { kubectl config "$@" > /dev/null; }
        kubectl create token default > token
        own set-credentials sa --token=stale; own set users.sa.tokenFile ~/token
        kubectl auth whoami --user=sa -o jsonpath='{.status.userInfo.username}'"#;
    assert_snapshot!(run(script), @r#"
    User "u" set.
    bin/login ["a,b","c"]
    NAME
    error: error loading config file "own": error converting *[]NamedExtension into *map[string]runtime.Object: duplicate name "a" in list
    system:serviceaccount:default:default
    "#);
}

#[test]
fn a_rewritten_kubeconfig_loses_a_misspelt_field() {
    let script = r#"echo 'contexts: [{name: a, context: {namspace: shop}}]' > c
kubectl --kubeconfig c config use-context a; grep nam c"#;
    assert_snapshot!(run(script), @r#"
    Switched to context "a".
      name: a
    "#);
}
