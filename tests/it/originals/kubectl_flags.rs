//! Flags that are hidden, deprecated or missing in kubectl.

use insta::assert_snapshot;

use super::run;

#[test]
fn every_verb_that_has_record_notes_its_command() {
    let script = r#"
        k create deployment web --image=nginx --replicas=0
        cause() { k get deploy web -o jsonpath='{.metadata.annotations.kubernetes\.io/change-cause}'; echo; }
        k label deploy web a=b --record; cause
        k scale deploy web --replicas=0 --record; cause"#;
    assert_snapshot!(run(script), @r#"
    deployment.apps/web created
    Flag --record has been deprecated, --record will be removed in the future
    deployment.apps/web labeled
    kubectl label deploy web a=b --record=true
    Flag --record has been deprecated, --record will be removed in the future
    deployment.apps/web scaled
    kubectl scale deploy web --replicas=0 --record=true
    "#);
}

#[test]
fn a_flag_that_the_real_command_lacks_is_unknown() {
    let script = r#"
        k create deployment web --image=nginx --replicas=0
        k rollout restart deploy web --dry-run=client
        k run once --image=nginx --validate=false
        k diff --nope"#;
    assert_snapshot!(run(script), @r#"
    deployment.apps/web created
    error: unknown flag: --dry-run
    See 'kubectl rollout restart --help' for usage.
    error: unknown flag: --validate
    See 'kubectl run --help' for usage.
    error: unknown flag: --nope
    See 'kubectl diff -h' for help and examples
    [exit 2]
    "#);
}

#[test]
fn an_applyset_is_named_as_not_modelled() {
    let script = r#"
        k create configmap a --dry-run=client -o yaml > a.yaml
        KUBECTL_APPLYSET=true k apply -f a.yaml --prune --applyset=set -n default
        k get configmap a"#;
    assert_snapshot!(run(script), @r#"
    error: kubectl apply --applyset is not modelled by podlab
    Error from server (NotFound): configmaps "a" not found
    [exit 1]
    "#);
}

#[test]
fn a_word_that_is_no_command_gets_suggestions() {
    let script = r#"
        k ls
        k version x"#;
    assert_snapshot!(run(script), @r#"
    error: unknown command "ls" for "kubectl"

    Did you mean this?
    	get
    	logs
    	cp
    error: extra arguments: [x]
    [exit 1]
    "#);
}
