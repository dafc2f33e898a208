//! What controllers do when the API server refuses their writes.

use insta::assert_snapshot;

use crate::harness::slow;
use crate::workstation::run;

/// `refuse OPERATION RESOURCES [NAME]` makes the API server refuse such requests, until `allow`.
const FUNCTIONS: &str = r#"
refuse() {
  kubectl create -f - >/dev/null <<EOF
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: refuse}
spec:
  matchConstraints: {resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], operations: [$1], resources: [$2]}]}
  validations: [{expression: "request.name != '$3' && '$3' != ''", message: not now}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: refuse}
spec: {policyName: refuse, validationActions: [Deny]}
EOF
  sleep 2
}
allow() { kubectl delete validatingadmissionpolicybinding refuse >/dev/null; }
"#;

#[track_caller]
fn run_with_refusals(script: &str) -> String {
    run(&[FUNCTIONS, script].concat())
}

#[test]
fn a_deployment_gives_up_scaling_after_fifteen_retries() {
    assert_snapshot!(run_with_refusals(r#"
kubectl create deployment web --image=nginx >/dev/null; sleep 20
refuse UPDATE replicasets
kubectl scale deployment web --replicas=2 >/dev/null; sleep 200
allow; sleep 200; kubectl get replicasets -o jsonpath='{.items[*].spec.replicas}{"\n"}'
kubectl annotate deployment web try=again >/dev/null; sleep 2; kubectl get replicasets -o jsonpath='{.items[*].spec.replicas}{"\n"}'
"#), @r#"
    1
    2
    "#);
}

#[test]
fn refused_endpoints_are_reported_in_default_and_refused_slices_at_their_service() {
    assert_snapshot!(run_with_refusals(r#"
kubectl create namespace shop >/dev/null; refuse CREATE endpoints,endpointslices
kubectl create service clusterip web --tcp=80 -n shop >/dev/null; sleep 2
kubectl get events -A --field-selector reason=FailedToCreateEndpoint -o jsonpath='{.items[*].metadata.namespace}{"\n"}'
uid=$(kubectl get service web -n shop -o jsonpath='{.metadata.uid}')
kubectl get events -n shop --field-selector involvedObject.uid=$uid -o jsonpath='{.items[0].reason}{"\n"}'
"#), @r#"
    default
    FailedToUpdateEndpointSlices
    "#);
}

#[slow]
#[test]
fn mirroring_is_given_up_after_fifteen_retries() {
    assert_snapshot!(run_with_refusals(r#"
refuse CREATE endpointslices
kubectl create -f - >/dev/null 2>&1 <<EOF
{"apiVersion":"v1","kind":"Service","metadata":{"name":"db"},"spec":{"ports":[{"port":80}]}}
{"apiVersion":"v1","kind":"Endpoints","metadata":{"name":"db"},"subsets":[{"addresses":[{"ip":"10.9.0.1"}],"ports":[{"port":80}]}]}
EOF
sleep 1000; allow; sleep 110; kubectl get endpointslices -l kubernetes.io/service-name=db
"#), @r#"
    No resources found in default namespace.
    "#);
}

#[test]
fn a_token_is_given_up_after_ten_retries() {
    assert_snapshot!(run_with_refusals(r#"
refuse UPDATE secrets
kubectl create -f - >/dev/null <<EOF
apiVersion: v1
kind: Secret
metadata: {name: token, annotations: {kubernetes.io/service-account.name: default}}
type: kubernetes.io/service-account-token
EOF
sleep 10; allow; sleep 30; kubectl get secret token --no-headers | awk '{print $3}'
"#), @r#"
    0
    "#);
}

#[test]
fn a_range_whose_status_is_refused_gets_a_warning() {
    assert_snapshot!(run_with_refusals(r#"
refuse UPDATE servicecidrs/status
echo '{"apiVersion":"networking.k8s.io/v1","kind":"ServiceCIDR","metadata":{"name":"more"},"spec":{"cidrs":["10.200.0.0/24"]}}' | kubectl create -f - >/dev/null
sleep 2; kubectl get events --field-selector involvedObject.name=more -o jsonpath='{.items[*].reason}{"\n"}'
"#), @r#"
    KubernetesServiceCIDRError
    "#);
}

#[test]
fn a_refused_eviction_is_reported_once_and_given_up() {
    assert_snapshot!(run_with_refusals(r#"
kubectl run web --image=nginx --overrides='{"spec":{"nodeName":"node-1"}}' >/dev/null; sleep 10
refuse DELETE pods web
kubectl taint node node-1 leave:NoExecute >/dev/null; sleep 5; allow; sleep 30
kubectl get events --field-selector reason=TaintManagerEviction -o jsonpath='{.items[*].count}{"\n"}'
kubectl get pods -o name
"#), @r#"
    1
    pod/web
    "#);
}

#[test]
fn a_pod_whose_status_is_refused_keeps_no_other_pod_of_a_missing_node() {
    assert_snapshot!(run_with_refusals(r#"
refuse UPDATE pods/status held
for name in held other; do kubectl run $name --image=nginx --overrides='{"spec":{"nodeName":"gone"}}' >/dev/null; done
sleep 90; kubectl get pods -o name
"#), @r#"
    pod/held
    "#);
}

#[test]
fn a_namespace_loses_its_other_content_when_the_deletion_of_pods_is_refused() {
    assert_snapshot!(run_with_refusals(r#"
kubectl create namespace shop >/dev/null; sleep 2
kubectl run web --image=nginx -n shop >/dev/null; kubectl create secret generic key -n shop >/dev/null
refuse DELETE pods; kubectl delete namespace shop --wait=false >/dev/null; sleep 60
kubectl get pods,secrets -n shop -o name
kubectl get namespace shop -o jsonpath='{.status.conditions[?(@.status=="True")].message}' | cut -d: -f1
"#), @r#"
    pod/web
    Failed to delete all resource types, 1 remaining
    "#);
}

#[test]
fn no_policy_keeps_the_objects_of_a_deleted_definition() {
    assert_snapshot!(run_with_refusals(r#"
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
echo '{"apiVersion":"example.com/v1","kind":"Toy","metadata":{"name":"ball"}}' | kubectl create -f - >/dev/null
refuse DELETE toys; kubectl delete crd toys.example.com --wait=false >/dev/null
sleep 10; kubectl get crd -o name | grep toys | wc -l
"#), @r#"
    0
    "#);
}
