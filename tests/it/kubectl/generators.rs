//! The commands of kubectl that make an object from flags.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn a_token_in_a_pipe_has_no_newline() {
    let script = r#"
        k create token default | tail -c1 | wc -l
        k create token default --duration=x"#;
    assert_snapshot!(run(script), @r#"
    0
    error: invalid argument "x" for "--duration" flag: time: invalid duration "x"
    See 'kubectl create token --help' for usage.
    [exit 1]
    "#);
}

#[test]
fn overrides_are_json_and_lose_unknown_fields() {
    let script = r#"
        k run r --image=x --overrides='{spec: 1}'
        k run r --image=x --overrides='{"spec":{"nope":1,"hostname":"h"}}' --dry-run=client -o yaml | grep -e nope -e hostname"#;
    assert_snapshot!(run(script), @r#"
    error: Invalid JSON Patch
      hostname: h
    "#);
}

#[test]
fn expose_takes_overrides_of_another_type() {
    let script = r#"
        k create deployment web --image=nginx --replicas=0
        k expose deploy web --port=80 --override-type=json \
          --overrides='[{"op":"add","path":"/spec/type","value":"NodePort"}]' -o jsonpath='{.spec.type}'"#;
    assert_snapshot!(run(script), @r#"
    deployment.apps/web created
    NodePort
    "#);
}

#[test]
fn bad_values_are_refused_in_the_words_of_kubectl() {
    let script = r#"
        k create service clusterip s --tcp=x
        k create service clusterip s --tcp=70000
        k create quota q --hard=cpu=x
        k create ns """#;
    assert_snapshot!(run(script), @r#"
    error: strconv.ParseUint: parsing "x": invalid syntax
    error: strconv.ParseUint: parsing "70000": value out of range
    error: quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'
    error: name must be specified
    [exit 1]
    "#);
}

#[test]
fn the_resources_of_a_role_are_not_checked_after_a_star() {
    assert_snapshot!(run(r#"
kubectl create role r --verb=get --resource='*.apps,foo,po' -o jsonpath='{.rules[*].resources}'
"#), @r#"
    ["foo","pods"] ["*"]
    "#);
}
