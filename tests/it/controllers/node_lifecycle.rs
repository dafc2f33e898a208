//! The controller of the life cycle of nodes.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn a_node_that_has_never_reported_is_tainted_only_after_its_grace_period() {
    assert_snapshot!(run(r#"
node() { echo '{"apiVersion":"v1","kind":"Node","metadata":{"name":"'$1'","labels":{'$2'}}}' | kubectl create -f - >/dev/null; }
node new; sleep 30
kubectl get node new -o jsonpath='[{.spec.taints[?(@.effect=="NoExecute")].key}]{"\n"}'
sleep 45
kubectl get node new -o jsonpath='[{.spec.taints[?(@.effect=="NoExecute")].key}]{"\n"}'
"#), @r#"
    []
    [node.kubernetes.io/unreachable]
    "#);
}

#[test]
fn a_node_that_is_deleted_while_it_waits_for_its_taint_holds_up_no_other() {
    assert_snapshot!(run(r#"
node() { echo '{"apiVersion":"v1","kind":"Node","metadata":{"name":"'$1'","labels":{'$2'}}}' | kubectl create -f - >/dev/null; }
node a; node b
until kubectl get node a -o jsonpath='{.spec.taints[*].effect}' | grep -q NoExecute; do sleep 1; done
kubectl delete node b >/dev/null; node c; sleep 90
kubectl get node c -o jsonpath='[{.spec.taints[?(@.effect=="NoExecute")].key}]{"\n"}'
"#), @r#"
    [node.kubernetes.io/unreachable]
    "#);
}

#[test]
fn a_node_that_is_excluded_from_the_state_of_its_zone_is_still_tainted() {
    assert_snapshot!(run(r#"
node() { echo '{"apiVersion":"v1","kind":"Node","metadata":{"name":"'$1'","labels":{'$2'}}}' | kubectl create -f - >/dev/null; }
node far '"node.kubernetes.io/exclude-disruption":"","topology.kubernetes.io/zone":"far"'; sleep 90
kubectl get node far -o jsonpath='[{.spec.taints[?(@.effect=="NoExecute")].key}]{"\n"}'
"#), @r#"
    [node.kubernetes.io/unreachable]
    "#);
}

#[test]
fn a_node_gets_its_deprecated_labels_back() {
    assert_snapshot!(run(r#"
kubectl label node node-1 beta.kubernetes.io/os- >/dev/null; sleep 2
kubectl get node node-1 -o jsonpath='{.metadata.labels.beta\.kubernetes\.io/os}{"\n"}'
"#), @r#"
    linux
    "#);
}

#[test]
fn the_pod_collector_records_the_generation_of_a_pod_that_it_fails() {
    assert_snapshot!(run(r#"
kubectl run p --image=nginx --overrides='{"metadata":{"finalizers":["a.b/c"]},"spec":{"schedulerName":"none"}}' >/dev/null
kubectl delete pod p --wait=false >/dev/null
sleep 30; kubectl get pod p -o json | jq '.status.observedGeneration == .metadata.generation'
"#), @r#"
    true
    "#);
}

#[test]
fn a_node_that_is_replaced_between_two_checks_is_registered_once() {
    assert_snapshot!(run(r#"
node() { echo '{"apiVersion":"v1","kind":"Node","metadata":{"name":"a"}}' | kubectl create -f - >/dev/null; }
node; sleep 12; kubectl delete node a >/dev/null; node; sleep 10
kubectl get events --field-selector involvedObject.name=a -o custom-columns=:.reason,:.count --no-headers
"#), @r#"
    RegisteredNode   1
    "#);
}

#[test]
fn a_node_with_a_misspelt_ready_status_is_tainted_only_after_its_grace_period() {
    assert_snapshot!(run(r#"
echo '{"apiVersion":"v1","kind":"Node","metadata":{"name":"a"},"status":{"conditions":[{"type":"Ready","status":"false"}]}}' | kubectl create -f - >/dev/null
taints() { kubectl get node a -o jsonpath='[{.spec.taints[*].effect}]{"\n"}'; }
sleep 30; taints
sleep 45; taints
"#), @r#"
    []
    [NoSchedule NoExecute]
    "#);
}

#[test]
fn a_pod_of_a_lost_node_gets_its_event_even_if_its_status_is_refused() {
    assert_snapshot!(run(r#"
echo '{"apiVersion":"v1","kind":"Node","metadata":{"name":"a"},"status":{"conditions":[{"type":"Ready","status":"True"}]}}' | kubectl create -f - >/dev/null
kubectl run p --image nginx --overrides '{"spec":{"nodeName":"a"}}' >/dev/null
kubectl patch pod p --subresource status -p '{"status":{"conditions":[{"type":"Ready","status":"True"}]}}' >/dev/null
kubectl create -f - >/dev/null <<Y
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: frozen}
spec:
  matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [pods/status]}]}
  validations: [{expression: "false"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: frozen}
spec: {policyName: frozen, validationActions: [Deny]}
Y
sleep 70
kubectl get events --field-selector involvedObject.name=p -o custom-columns=:.reason --no-headers
"#), @r#"
    NodeNotReady
    "#);
}

#[test]
fn the_deletion_of_a_node_cancels_no_eviction() {
    assert_snapshot!(run(r#"
kubectl run web --image=nginx --overrides='{"spec":{"nodeName":"node-1","tolerations":[{"key":"leave","operator":"Exists","effect":"NoExecute","tolerationSeconds":15}]}}' >/dev/null
sleep 20; kubectl taint node node-1 leave:NoExecute >/dev/null; sleep 2
kubectl delete node node-1 >/dev/null; sleep 20
kubectl get events --field-selector reason=TaintManagerEviction -o jsonpath='{.items[*].message}{"\n"}'
"#), @r#"
    Marking for deletion Pod default/web
    "#);
}

#[test]
fn a_combined_event_names_only_its_source() {
    let script = r#"k create deployment w --image=nginx --replicas=11 >/dev/null; sleep 5
k get events -o jsonpath='{range .items[*]}{.source.component} [{.reportingComponent}] {.message}{"\n"}{end}' | grep -o '.*(combined'"#;
    assert_snapshot!(run(script), @r#"
    replicaset-controller [] (combined
    "#);
}
