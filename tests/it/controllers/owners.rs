//! Owners and their dependents: garbage collection, revisions, and the deletion of namespaces and definitions.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn an_owner_is_looked_up_by_its_name_kind_and_version() {
    assert_snapshot!(run(r#"
owned() { echo '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"'$1'","ownerReferences":['$2']}}' | kubectl create -f - >/dev/null; }
kubectl create secret generic boss >/dev/null; uid='"uid":"'$(kubectl get secret boss -o jsonpath='{.metadata.uid}')'"'
owned wrong-name '{"apiVersion":"v1","kind":"Secret","name":"other",'$uid'}'
owned wrong-kind '{"apiVersion":"v1","kind":"Pod","name":"boss",'$uid'}'
owned lower-case '{"apiVersion":"v1","kind":"secret","name":"boss",'$uid'}'
owned not-served '{"apiVersion":"v2","kind":"Secret","name":"boss",'$uid'}'
sleep 2; kubectl get configmaps -o name | grep -v root-ca; echo
kubectl delete secret boss >/dev/null; sleep 2; kubectl get configmaps -o name | grep -v root-ca
"#), @r#"
    configmap/lower-case
    configmap/not-served

    configmap/not-served
    "#);
}

#[test]
fn a_dependent_waits_until_the_kind_of_its_owner_is_served() {
    assert_snapshot!(run(r#"
owned() { echo '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"'$1'","ownerReferences":['$2']}}' | kubectl create -f - >/dev/null; }
owned box '{"apiVersion":"v1","kind":"Secret","name":"gone","uid":"1"},{"apiVersion":"example.com/v1","kind":"Toy","name":"ball","uid":"2"}'
sleep 10; kubectl get configmap box -o jsonpath='{.metadata.ownerReferences[*].name}{"\n"}'
kubectl apply -f - >/dev/null <<EOF
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: toys.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Toy, plural: toys}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
EOF
sleep 2
sleep 60; kubectl get configmaps -o name
"#), @r#"
    gone ball
    configmap/kube-root-ca.crt
    "#);
}

#[test]
fn a_definition_reports_how_far_the_deletion_of_its_objects_is() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null <<EOF
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: toys.example.com, finalizers: [example.com/keep]}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Toy, plural: toys}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
EOF
sleep 2
echo '{"apiVersion":"example.com/v1","kind":"Toy","metadata":{"name":"ball","finalizers":["example.com/keep"]}}' | kubectl create -f - >/dev/null
show() { kubectl get crd toys.example.com -o jsonpath='{.status.conditions[?(@.type=="Terminating")].reason} {.metadata.finalizers}{"\n"}'; }
kubectl delete crd toys.example.com --wait=false >/dev/null; sleep 2; show
kubectl patch toy ball --type=merge -p '{"metadata":{"finalizers":null}}' >/dev/null; sleep 10; show
"#), @r#"
    InstanceDeletionInProgress ["example.com/keep","customresourcecleanup.apiextensions.k8s.io"]
    InstanceDeletionCompleted ["example.com/keep"]
    "#);
}

#[test]
fn an_empty_namespace_with_a_foreign_finalizer_gets_its_conditions() {
    assert_snapshot!(run(r#"
echo '{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"shop"},"spec":{"finalizers":["example.com/keep"]}}' | kubectl create -f - >/dev/null
sleep 2; kubectl delete namespace shop --wait=false >/dev/null; sleep 20
kubectl get namespace shop -o jsonpath='{.spec.finalizers} {.status.conditions[*].status}{"\n"}'
"#), @r#"
    ["example.com/keep"] False False False False False
    "#);
}

#[test]
fn a_set_uses_a_revision_of_the_right_name_that_is_not_its_own() {
    assert_snapshot!(run(r#"
kubectl create -f - >/dev/null <<EOF
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: nginx}]}}
EOF
sleep 20; revision=$(kubectl get controllerrevisions -o name)
kubectl patch $revision --type=merge -p '{"metadata":{"labels":null,"ownerReferences":null}}' >/dev/null
kubectl scale statefulset db --replicas=2 >/dev/null; sleep 20; kubectl get pods -o name
"#), @r#"
    pod/db-0
    pod/db-1
    "#);
}

#[test]
fn a_daemon_set_releases_a_revision_that_its_selector_no_longer_matches() {
    assert_snapshot!(run(r#"
revision=$(kubectl get controllerrevisions -n kube-system -o name | grep calico-node)
kubectl label $revision -n kube-system k8s-app- >/dev/null; sleep 2
kubectl get $revision -n kube-system -o jsonpath='owners: [{.metadata.ownerReferences[*].name}]{"\n"}'
"#), @r#"
    owners: []
    "#);
}

#[test]
fn a_namespaced_owner_never_takes_a_cluster_wide_object_along() {
    assert_snapshot!(run(r#"
kubectl create configmap owner >/dev/null
kubectl apply -f - >/dev/null <<EOF
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: owned
  ownerReferences:
  - {apiVersion: v1, kind: ConfigMap, name: owner, uid: $(kubectl get cm owner -o jsonpath='{.metadata.uid}')}
EOF
sleep 5; kubectl delete configmap owner >/dev/null; sleep 5
kubectl get clusterrole owned -o name
"#), @r#"
    clusterrole.rbac.authorization.k8s.io/owned
    "#);
}

#[test]
fn an_owner_reference_is_managed_as_a_whole() {
    assert_snapshot!(run(r#"
kubectl create deployment w --image nginx >/dev/null; sleep 1
kubectl get rs -o json --show-managed-fields | jq -c '.items[0].metadata.managedFields[].fieldsV1."f:metadata"."f:ownerReferences" // empty | [.[]]'
"#), @r#"
    [{},{}]
    "#);
}

#[test]
fn a_definition_goes_soon_after_its_last_object() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null <<EOF
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: toys.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Toy, plural: toys}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
EOF
sleep 2
echo '{"apiVersion":"example.com/v1","kind":"Toy","metadata":{"name":"ball","finalizers":["example.com/keep"]}}' | kubectl create -f - >/dev/null
kubectl delete crd toys.example.com --wait=false >/dev/null; sleep 200
kubectl patch toy ball --type=merge -p '{"metadata":{"finalizers":null}}' >/dev/null
sleep 10; kubectl get crd -o name | grep toys | wc -l
"#), @r#"
    0
    "#);
}
