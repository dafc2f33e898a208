//! Help, and groups of commands such as `kubectl config` without a subcommand.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn the_help_of_a_group_goes_to_standard_output_and_succeeds() {
    let script = r#"
        for group in auth config rollout set top 'create secret' 'create svc'; do
            k $group --help 2> /dev/null > help && grep -c 'Available Commands' help
        done | uniq -c"#;
    assert_snapshot!(run(script).trim(), @"7 1");
}

#[test]
fn a_group_refuses_the_flags_of_a_subcommand_that_was_left_out() {
    assert_snapshot!(run("k create secret db --from-literal=user=admin; echo $?"), @r"
    error: unknown flag: --from-literal
    See 'kubectl create secret --help' for usage.
    1
    ");
}

#[test]
fn help_is_about_the_deepest_command_that_it_finds() {
    let script = r#"
        k help get pods | diff - <(k get --help) && echo get
        k help create svc | grep -c nodeport"#;
    assert_snapshot!(run(script), @r"
    get
    1
    ");
}

#[test]
fn explain_does_not_require_the_name_in_a_reference() {
    let script = r#"
        k explain pod.spec.containers.env.valueFrom.secretKeyRef | grep '<string>' | tr '\t' ' '"#;
    assert_snapshot!(run(script), @r"
    key <string> -required-
    name <string>
    ");
}

#[test]
fn explain_tells_two_groups_with_the_same_plural_apart() {
    let script = r#"
k apply -f - > /dev/null <<Y
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: networkpolicies.example.org}
spec:
  group: example.org
  scope: Namespaced
  names: {plural: networkpolicies, kind: NetworkPolicy}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
Y
sleep 5
for name in networkpolicies networkpolicies.example.org; do k explain $name | grep GROUP; done"#;
    assert_snapshot!(run(script), @r"
    GROUP:      networking.k8s.io
    GROUP:      example.org
    ");
}

#[test]
fn a_file_of_preferences_is_named_as_not_modelled() {
    let script = r#"
        echo 'kind: Preference' > ~/.kube/kuberc
        k get namespace default -o name 2>&1 | sed "s,$HOME,~,"
        KUBERC=off kubectl get namespace default -o name"#;
    assert_snapshot!(run(script), @r"
    Warning: podlab: the preferences in ~/.kube/kuberc are not modelled and have no effect
    namespace/default
    namespace/default
    ");
}
