//! `wait` and `rollout`.

use insta::assert_snapshot;

use crate::workstation::run;

/// Makes a custom object, whose conditions are no list.
const CAT: &str = r#"
k create -f - >/dev/null <<END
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
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
END
sleep 2
printf 'apiVersion: pets.example/v1\nkind: Cat\nmetadata: {name: tom}\nstatus: {conditions: 1}' |
  k create -f - >/dev/null
"#;

#[test]
fn after_the_deadline_no_object_meets_its_condition() {
    let script = r#"
        for name in a b; do k create cm $name --from-literal=x=$name; done >/dev/null
        k wait cm a b --for=jsonpath=.data.x=b --timeout=1s"#;
    assert_snapshot!(run(script), @r#"
    timed out waiting for the condition on configmaps/a
    timed out waiting for the condition on configmaps/b
    [exit 1]
    "#);
}

#[test]
fn wait_reads_each_object_when_its_turn_has_come() {
    let script = r#"
        k create cm a >/dev/null
        (sleep 2; k create cm b --from-literal=x=1; k patch cm a -p 'data: {x: "1"}') >/dev/null &
        k wait cm a b --for=jsonpath=.data.x=1"#;
    assert_snapshot!(run(script), @r#"
    configmap/a condition met
    configmap/b condition met
    "#);
}

#[test]
fn wait_reports_paths_and_conditions_that_it_cannot_read() {
    let script = r#"
        for name in a b; do k create cm $name --from-literal=x=$name; done >/dev/null
        k wait cat tom --for=condition=Fed
        k wait cm a --for=jsonpath='{}'
        k wait cm a --for=jsonpath='{.metadata.name[0]}'
        k wait cm a --for=jsonpath='{.metadata.managedFields[0].operation}'=Update
        k wait cm x y --for=create"#;
    assert_snapshot!(run(&format!("{CAT}{script}")), @r#"
    error: .status.conditions accessor error: 1 is not of the type []interface{}
    error: unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'
    error: string is not array or slice
    configmap/a condition met
    Error from server (NotFound): configmaps "x" not found
    Error from server (NotFound): configmaps "y" not found
    [exit 1]
    "#);
}

#[test]
fn without_the_right_to_watch_the_object_is_listed_again_and_again() {
    let script = r#"
        k create role r --verb=get,list --resource=cm,deploy >/dev/null
        k create rolebinding r --role=r --user=ann >/dev/null
        k create cm a >/dev/null
        (sleep 2; k patch cm a -p 'data: {x: "1"}') >/dev/null &
        k wait cm a --for=jsonpath=.data.x=1 --as=ann 2>log
        k create deployment web --image=nginx >/dev/null
        k rollout status deploy/web --as=ann 2>>log | tail -1
        cut -d']' -f2 log | cut -c1-40 | uniq"#;
    assert_snapshot!(run(script), @r#"
    configmap/a condition met
    deployment "web" successfully rolled out
     "Failed to watch" err="configmaps \"a\"
     "Failed to watch" err="deployments.apps
    "#);
}

#[test]
fn history_counts_a_missing_revision_as_zero() {
    let script = r#"
        k create deployment web --image=nginx --replicas=0 >/dev/null
        sleep 1; k rollout pause deploy/web >/dev/null
        k patch deploy web -p 'spec: {template: {metadata: {labels: {a: b}}}}' >/dev/null
        k annotate rs -l app=web deployment.kubernetes.io/revision- >/dev/null
        k rollout history deploy/web | grep none
        k annotate rs -l app=web deployment.kubernetes.io/revision=x >/dev/null
        k rollout history deploy/web 2>&1 | grep -o 'strconv.*'"#;
    assert_snapshot!(run(script), @r#"
    0         <none>
    strconv.ParseInt: parsing "x": invalid syntax
    "#);
}

#[test]
fn rollout_says_what_it_could_not_read() {
    let script = r#"
        k create deployment web --image=nginx --replicas=0 >/dev/null
        k create role r --verb=get --resource=deploy >/dev/null
        k create rolebinding r --role=r --user=ann >/dev/null
        k rollout undo deploy/web --as=ann 2>&1 | cut -d: -f1,2
        k rollout restart cat/tom"#;
    assert_snapshot!(run(&format!("{CAT}{script}")), @r#"
    error: failed to retrieve replica sets from deployment web
    error: no kind "Cat" is registered for version "pets.example/v1" in scheme "pkg/scheme/scheme.go:28"
    [exit 1]
    "#);
}
