//! `label`, `patch`, `replace`, `scale`, `taint`, `run`, and the record that `apply` keeps.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn label_prints_its_own_copy_and_takes_a_file_for_one_resource() {
    let script = r#"
        for name in a b; do echo ---; k create cm $name --dry-run=client -o yaml; done > two.yaml
        k create -f two.yaml >/dev/null; k label cm a x=1 >/dev/null
        k label cm a x=2 y-
        k label cm a x- -o yaml | grep labels
        k label -f two.yaml --local --list x=1
        k label -f - --local --list x=1 < two.yaml"#;
    assert_snapshot!(run(script), @r#"
    label "y" not found.
    error: 'x' already has a value (1), and --overwrite is false
      labels: {}
    x=1
    x=1
    Listing labels for ConfigMap./a:
     x=1
    Listing labels for ConfigMap./b:
     x=1
    "#);
}

#[test]
fn the_last_applied_configuration_is_indented_by_two_spaces() {
    let script = r#"
        for name in a b; do echo ---; k create cm $name --dry-run=client -o yaml; done > two.yaml
        k apply -f two.yaml >/dev/null
        k apply view-last-applied cm a -o json | head -2
        k apply view-last-applied cm -n default | grep ' name:'"#;
    assert_snapshot!(run(script), @r#"
    {
      "apiVersion": "v1",
      name: a
      name: b
    "#);
}

#[test]
fn prune_takes_a_kind_in_lower_case_and_without_a_version() {
    let script = r#"
        for name in a b; do echo ---; k create cm $name --dry-run=client -o yaml; done > two.yaml
        k apply -f two.yaml >/dev/null
        k create cm a --dry-run=client -o yaml | k apply -f - --prune --all --prune-allowlist=core//configmap"#;
    assert_snapshot!(run(script), @r#"
    configmap/a unchanged
    configmap/b pruned
    "#);
}

#[test]
fn patch_compares_its_result_with_the_file() {
    let script = r#"
        for name in a b; do echo ---; k create cm $name --dry-run=client -o yaml; done > two.yaml
        k create -f two.yaml >/dev/null
        k patch -f two.yaml -p '{}'
        k patch -f two.yaml --local --type=json -p '[{"op":"test","path":"/metadata/name","value":"b"}]'
        k patch -f two.yaml --local --type=merge -p x
        k patch -f two.yaml --local -p '{a: b}'
        k patch cm a -p '{}{}'"#;
    assert_snapshot!(run(script), @r#"
    configmap/a patched
    configmap/b patched
    configmap/b patched (no change)
    error: testing value /metadata/name failed: test failed
    Invalid JSON Patch
    Invalid JSON Patch
    error: invalid JSON document
    Error from server (BadRequest): invalid character '{' after top-level value
    [exit 1]
    "#);
}

#[test]
fn replace_checks_the_flags_and_arguments_of_its_deletion() {
    let script = r#"
        for name in a b; do echo ---; k create cm $name --dry-run=client -o yaml; done > two.yaml
        k replace -f two.yaml --cascade=all
        k replace -f two.yaml --timeout=-1s
        k replace -f two.yaml --force cm a"#;
    assert_snapshot!(run(script), @r#"
    error: invalid cascade value (all). Must be "background", "foreground", or "orphan"
    error: --timeout must have --force specified
    error: when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well
    [exit 1]
    "#);
}

#[test]
fn scale_leaves_a_large_number_to_the_server() {
    let script = r#"
        k create deployment web --image=nginx --replicas=0 >/dev/null
        k scale deploy web --replicas=3000000000 --dry-run=client
        k scale deploy web --replicas=0 --timeout=-1s"#;
    assert_snapshot!(run(script), @r#"
    deployment.apps/web scaled (dry run)
    error: timed out waiting for "web" to be synced
    [exit 1]
    "#);
}

#[test]
fn taint_sends_even_an_empty_patch() {
    let script = r#"
        k create clusterrole r --verb=get --resource=nodes >/dev/null
        k create clusterrolebinding r --clusterrole=r --user=ann >/dev/null
        k taint NO node-1 a=b:PreferNoSchedule
        k taint node node-1 a=b:PreferNoSchedule --overwrite --as=ann"#;
    assert_snapshot!(run(script), @r#"
    node/node-1 tainted
    Error from server (Forbidden): nodes "node-1" is forbidden: User "ann" cannot patch resource "nodes" in API group "" at the cluster scope
    [exit 1]
    "#);
}

#[test]
fn run_builds_its_pod_as_a_go_struct() {
    let script = r#"
        run() { k run p --image=nginx --dry-run=client "$@"; }
        run --override-type=json -o jsonpath='{..resources}{"\n"}' \
          --overrides='[{"op":"add","path":"/spec/containers/0/resources/limits","value":{"cpu":1}}]'
        run --expose --port=80 -o yaml | grep -c -e ---
        run --overrides='{"kind":"Service"}'
        run --image=a@1a:0123456789abcdef0123456789abcdef
        k run '' --image=nginx --dry-run=client"#;
    assert_snapshot!(run(script), @r#"
    {"limits":{"cpu":"1"}}
    2
    error: --overrides with another kind is not modelled by podlab
    error: Invalid image name "a@1a:0123456789abcdef0123456789abcdef": invalid reference format
    error: Parameter: name is required
    [exit 1]
    "#);
}
