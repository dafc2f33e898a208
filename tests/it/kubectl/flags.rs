//! Flags that are hidden, deprecated or missing in kubectl.

use insta::assert_snapshot;

use crate::workstation::run;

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

#[test]
fn a_flag_may_precede_a_subcommand_but_is_then_taken_to_have_a_value() {
    let script = r#"
        k -o name get namespace default
        k create --dry-run=client -o name configmap a
        k create secret --dry-run=client generic b
        mkdir app; k create configmap c --dry-run=client -o yaml > app/c.yaml; k apply -Rf app
        k -A get pods"#;
    assert_snapshot!(run(script), @r#"
    namespace/default
    configmap/a
    secret/b created (dry run)
    configmap/c created
    Error: flags cannot be placed before plugin name: -A
    [exit 1]
    "#);
}

#[test]
fn templates_and_columns_are_read_as_kubectl_reads_them() {
    let script = r#"
        k get namespace default -o go-template='{{exists . "kind" 0}} {{exists . "kind" 99}}{{"\n"}}'
        printf "A:B\n.metadata['name','name']\n" > columns; k get namespace default -o custom-columns-file=columns
        mkdir folder; k get namespace default -o go-template-file=folder
        k create configmap a --dry-run=client -o yaml=x"#;
    assert_snapshot!(run(script), @r#"
    true false
    A:B
    default,default
    error: error reading --template folder, read folder: is a directory
    error: unable to match a printer suitable for the output format "yaml=x", allowed formats are: go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,kyaml,name,template,templatefile,yaml
    [exit 1]
    "#);
}

#[test]
fn the_proxy_takes_the_addresses_patterns_and_paths_of_go() {
    let script = r#"
        k proxy --address=::1
        k proxy --accept-hosts='*' 2> log; echo "exit $?"; cut -d] -f2 log
        k proxy --address=$(hostname) --port=8002 > started & sleep 1; kill $!; cat started
        k proxy --reject-paths='^/api/{x}' > /dev/null & sleep 1
        curl -s -o /dev/null -w '%{http_code} %{redirect_url}\n' localhost:8001//version; kill $!"#;
    assert_snapshot!(run(script), @r#"
    error: listen tcp: address ::1:8001: too many colons in address
    exit 255
     Error compiling re: error parsing regexp: missing argument to repetition operator: `*`
    Starting to serve on 127.0.1.1:8002
    307 http://localhost:8001/version
    "#);
}

#[test]
fn an_object_without_a_name_is_unknown() {
    let script = r#"
        echo '{apiVersion: v1, kind: ConfigMap, metadata: {generateName: a-}}' > a.yaml
        k create -f a.yaml --dry-run=client"#;
    assert_snapshot!(run(script), @"configmap/<unknown> created (dry run)");
}
