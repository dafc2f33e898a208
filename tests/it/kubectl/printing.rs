//! What kubectl prints. The expected output is that of the real one.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn one_file_is_printed_whole_or_not_at_all() {
    let script = r#"
        manifest() { k create cm $1 --dry-run=client -o yaml; }
        mkdir folder; manifest a > folder/a.yaml; k create -f folder > /dev/null
        { manifest a; echo ---; manifest b; } > both.yaml
        k get -f both.yaml -o name
        k get -f both.yaml --ignore-not-found -o jsonpath='{.kind}{"\n"}'
        k get -f folder -o jsonpath='{.kind}{"\n"}'"#;
    assert_snapshot!(run(script), @r#"
    Error from server (NotFound): configmaps "b" not found
    ConfigMap
    List
    "#);
}

#[test]
fn an_object_is_printed_in_the_version_of_its_file() {
    let script = r#"
        echo 'apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}' > hpa.yaml
        k create -f hpa.yaml > /dev/null
        for verb in get 'label a=b' 'annotate a=b'; do
          k $verb -f hpa.yaml -o jsonpath='{.apiVersion}{"\n"}'
        done"#;
    assert_snapshot!(run(script), @r"
    autoscaling/v1
    autoscaling/v1
    autoscaling/v1
    ");
}

#[test]
fn a_template_sees_the_managed_fields_of_a_changed_object() {
    let script = r#"
        k create cm a --from-literal=k=v > /dev/null
        managers='jsonpath={.metadata.managedFields[*].manager}{"\n"}'
        k label cm a x=1 -o "$managers"
        k annotate cm a x=1 -o "$managers" | tr ' ' '\n' | sort | xargs
        k patch cm a -p 'immutable: true' -o "$managers" | wc -w"#;
    assert_snapshot!(run(script), @r"
    kubectl-create
    kubectl-annotate kubectl-create kubectl-label
    4
    ");
}

#[test]
fn a_change_cause_that_is_removed_is_not_recorded_again() {
    let script = r#"
        k create cm a > /dev/null
        k annotate cm a kubernetes.io/change-cause=first > /dev/null
        k annotate cm a kubernetes.io/change-cause- --record 2> /dev/null
        k annotate cm a --list"#;
    assert_snapshot!(run(script), @"configmap/a annotated");
}

#[test]
fn the_json_of_a_go_struct_begins_with_its_kind() {
    let script = r#"
        first() { k "$@" -o json | sed -n 2p | xargs; }
        k create deployment web --image=nginx > /dev/null
        first run a --image=nginx
        first rollout restart deployment/web
        first auth whoami
        first taint node node-1 a:NoSchedule
        first taint node node-1 b:NoSchedule --dry-run=client
        first scale deployment web --replicas=2"#;
    assert_snapshot!(run(script), @r"
    kind: Pod,
    kind: Deployment,
    kind: SelfSubjectReview,
    kind: Node,
    apiVersion: v1,
    apiVersion: apps/v1,
    ");
}

#[test]
fn a_custom_column_shows_all_lines_of_a_value() {
    let script = r#"
        k create cm a --from-literal=k=$'one\ntwo' > /dev/null
        k create cm longer --from-literal=k=three > /dev/null
        k get cm a longer -o custom-columns=N:.metadata.name,K:.data.k"#;
    assert_snapshot!(run(script), @r"
    N     K
    a     one
    two
    longer   three
    ");
}

#[test]
fn a_path_that_fails_ends_the_custom_columns() {
    let script = r#"
        k create deployment a --image=nginx --image=redis > /dev/null
        k create deployment b --image=nginx > /dev/null
        k get deployments -o custom-columns='SECOND:.spec.template.spec.containers[1].name'
        k get deployment b -o jsonpath='{.kind[1]}' 2>&1 | grep -c '^$'"#;
    assert_snapshot!(run(script), @r"
    SECOND
    redis
    error: array index out of bounds: index 1, length 1
    2
    ");
}

#[test]
fn columns_from_a_file_always_have_their_headers() {
    let script = r#"
        printf 'NAME\n.metadata.name\n' > columns
        k get namespace default -o custom-columns-file=columns --no-headers"#;
    assert_snapshot!(run(script), @r"
    NAME
    default
    ");
}

#[test]
fn the_column_of_watch_events_has_room_for_the_longest() {
    let script = "timeout 2 kubectl get namespace default -w --output-watch-events | cut -c1-15";
    assert_snapshot!(run(script), @r"
    EVENT      NAME
    ADDED      defa
    ");
}

#[test]
fn metrics_can_be_asked_for_by_their_kind() {
    let script = "sleep 60; k get nodemetrics node-1 -o name";
    assert_snapshot!(run(script), @"nodemetrics.metrics.k8s.io/node-1");
}

#[test]
fn a_last_applied_annotation_keeps_its_order_and_its_numbers() {
    let script = r#"
        k create cm a > /dev/null
        k annotate cm a kubectl.kubernetes.io/last-applied-configuration='{"z": 1.0, "a": [ ]}' > /dev/null
        k apply view-last-applied cm a -o json; echo
        k apply view-last-applied cm -l a=b --all 2>&1 | cut -c1-43"#;
    assert_snapshot!(run(script), @r#"
    {
      "z": 1.0,
      "a": []
    }
    error: found non-empty label selector "a=b"
    "#);
}

#[test]
fn swapped_letters_count_as_two_edits_for_suggestions() {
    assert_snapshot!(run("k gte pods 2>&1 | tail -n +3 | xargs"), @"Did you mean this? get");
}

#[test]
fn help_and_warnings_go_where_those_of_the_original_go() {
    let script = r#"
        k help nope 2>&1 > /dev/null | head -1
        k rollout 2> /dev/null | head -1
        k create cm a --dry-run=client -o yaml | k apply -f - --prune --all --dry-run=client 2>&1 |
          grep -o 'prune.go:71] Deprecated'"#;
    assert_snapshot!(run(script), @r"
    Unknown help topic [`nope`]
    Available Commands:
    prune.go:71] Deprecated
    ");
}

#[test]
fn a_plugin_without_an_interpreter_is_found_and_fails() {
    let script = r#"
        mkdir bin; echo 'echo hello' > bin/kubectl-hello; chmod +x bin/kubectl-hello
        PATH=$PWD/bin:$PATH kubectl hello"#;
    assert_snapshot!(run(script), @r"
    Error: exec format error
    [exit 1]
    ");
}

#[test]
fn a_link_to_a_plain_file_is_no_executable_plugin() {
    let script = r#"
        mkdir bin; touch plain; ln -s ../plain bin/kubectl-link
        PATH=$PWD/bin:$PATH kubectl plugin list 2>&1 | grep -o 'kubectl-link identified.*'"#;
    assert_snapshot!(run(script), @"kubectl-link identified as a kubectl plugin, but it is not executable");
}

#[test]
fn a_port_with_a_sign_is_not_forwarded() {
    let script = r#"
        k run web --image=nginx > /dev/null; k wait --for=condition=Ready pod/web > /dev/null
        timeout 2 kubectl port-forward web 8080:+80"#;
    assert_snapshot!(run(script), @r#"
    error: error parsing remote port '+80': strconv.ParseUint: parsing "+80": invalid syntax
    [exit 1]
    "#);
}

#[test]
fn drain_waits_for_the_pod_that_it_has_evicted_at_last() {
    let script = r#"
        start() {
          k run a --image=busybox --overrides='{"spec": {"nodeName": "node-1"}}' -- sleep 999
          k wait --for=condition=Ready pod/a
        } > /dev/null
        start; k create pdb a --selector=run=a --min-available=1 > /dev/null; sleep 1
        kubectl drain node-1 --force --pod-selector=run=a &> /dev/null &
        sleep 1; k delete pod a --force &> /dev/null; start
        k delete pdb a > /dev/null; wait
        k get pods"#;
    assert_snapshot!(run(script), @"No resources found in default namespace.");
}

#[test]
fn rolling_update_takes_a_template() {
    let script = r#"
        echo 'apiVersion: v1
kind: ReplicationController
metadata: {name: web}
spec: {template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: nginx}]}}}' |
          k create -f - > /dev/null
        k rolling-update web --image=httpd --update-period=1s --template='{{.kind}}' 2>&1 | tail -1"#;
    assert_snapshot!(run(script), @"ReplicationController");
}

#[test]
fn explain_lists_the_path_types_of_an_ingress() {
    let script = "k explain ingress.spec.rules.http.paths.pathType | grep -A3 ENUM | xargs";
    assert_snapshot!(run(script), @"ENUM: Exact ImplementationSpecific Prefix");
}

#[test]
fn kustomize_takes_a_null_for_an_empty_list() {
    let script = r#"
        printf 'apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n  initContainers:\n' > pod.yaml
        printf 'resources: [pod.yaml]\nimages: [{name: nginx, newTag: x}]\n' > kustomization.yaml
        k kustomize | tail -1 | xargs
        k kustomize pod.yaml
        echo 'labels: [{pairs: {a: b}, fields: [{path: "spec/*/x", create: true}]}]' >> kustomization.yaml
        k kustomize 2>&1 | grep -o 'wildcard.*'"#;
    assert_snapshot!(run(script), @r"
    initContainers: []
    error: must build at directory: 'pod.yaml': file is not directory
    wildcard is not supported in PathGetter
    ");
}
