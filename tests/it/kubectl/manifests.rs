//! How kubectl reads manifests and the names of objects.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn the_documents_before_a_syntax_error_are_applied() {
    let script = r#"
        k create configmap one --dry-run=client -o yaml > a.yaml
        printf -- '---\na: [\n---\n' >> a.yaml
        k create configmap two --dry-run=client -o yaml >> a.yaml
        k apply -f a.yaml 2>/dev/null
        k get configmap one two -o name"#;
    assert_snapshot!(run(script), @r#"
    configmap/one created
    configmap/one
    Error from server (NotFound): configmaps "two" not found
    [exit 1]
    "#);
}

#[test]
fn every_missing_file_is_named() {
    let script = r#"
        k get -f nope1 -f nope2"#;
    assert_snapshot!(run(script), @r#"
    the path "nope1" does not exist
    the path "nope2" does not exist
    [exit 1]
    "#);
}

#[test]
fn metadata_of_the_wrong_type_is_refused_by_the_client() {
    let script = r#"
        printf 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n  annotations: {x: true}\n' > a.yaml
        k apply -f a.yaml
        printf 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: 12\n' > a.yaml
        k apply -f a.yaml"#;
    assert_snapshot!(run(script), @r#"
    error: unable to decode "a.yaml": json: cannot unmarshal bool into Go struct field ObjectMeta.metadata.annotations of type string
    error: unable to decode "a.yaml": json: cannot unmarshal number into Go struct field ObjectMeta.metadata.name of type string
    [exit 1]
    "#);
}

#[test]
fn a_missing_namespace_is_named_instead_of_the_object() {
    let script = r#"
        k get pod x -n nope
        k logs x -n nope"#;
    assert_snapshot!(run(script), @r#"
    Error from server (NotFound): namespaces "nope" not found
    error: error from server (NotFound): namespaces "nope" not found in namespace "nope"
    [exit 1]
    "#);
}

#[test]
fn a_name_that_cannot_be_part_of_a_path_is_refused() {
    let script = r#"
        k get deploy 'a%b'
        k get deploy .."#;
    assert_snapshot!(run(script), @r#"
    error: invalid resource name "a%b": [may not contain '%']
    error: invalid resource name "..": [may not be '..']
    [exit 1]
    "#);
}

#[test]
fn an_empty_word_is_no_resource_type() {
    assert_snapshot!(run("k get pods,"), @r#"
    error: the server doesn't have a resource type ""
    [exit 1]
    "#);
}

#[test]
fn get_selects_the_objects_of_a_file_by_their_live_labels_and_delete_does_not() {
    let script = r#"
        k create configmap a --dry-run=client -o yaml > a.yaml; k create -f a.yaml > /dev/null
        k label configmap a --all tier=db
        k get -f a.yaml -l tier=db -o name
        k delete -f a.yaml -l tier=db"#;
    assert_snapshot!(run(script), @r"
    configmap/a labeled
    configmap/a
    No resources found
    ");
}

#[test]
fn local_refuses_a_namespace_that_contradicts_the_file() {
    let script = r#"
        k create configmap a -n one --dry-run=client -o yaml > a.yaml
        k label --local -f a.yaml -n two tier=db -o name"#;
    assert_snapshot!(run(script), @r#"
    error: the namespace from the provided object "one" does not match the namespace "two". You must pass '--namespace=one' to perform this operation.
    [exit 1]
    "#);
}

#[test]
fn a_binding_is_named_as_not_modelled_and_not_as_an_unknown_kind() {
    let script = r"printf 'apiVersion: v1\nkind: Binding\nmetadata: {name: web}\ntarget: {name: node-1}\n' | kubectl create -f -";
    assert_snapshot!(run(script), @r"
    error: a Binding in a manifest is not modelled by podlab
    [exit 1]
    ");
}
