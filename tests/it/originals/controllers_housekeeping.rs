//! The controllers of budgets, quotas, endpoints, taints, certificates and custom kinds.

use insta::assert_snapshot;

use super::run;

#[test]
fn a_budget_keeps_the_conditions_of_others() {
    assert_snapshot!(run(r#"
kubectl create pdb web --selector run=web --min-available 1 >/dev/null; sleep 2
kubectl patch pdb web --subresource=status --type=json -p '[{"op":"add","path":"/status/conditions/-","value":
  {"type":"Reviewed","status":"True","reason":"Done","message":"","lastTransitionTime":"2026-01-01T00:00:00Z"}}]' >/dev/null
sleep 2; kubectl get pdb web -o jsonpath='{.status.conditions[*].type}{"\n"}'
"#), @r#"
    DisruptionAllowed Reviewed
    "#);
}

#[test]
fn refused_endpoints_are_given_up_after_fifteen_retries() {
    assert_snapshot!(run(r#"
kubectl create quota none --hard=count/endpoints=1 >/dev/null; sleep 2
kubectl create service clusterip web --tcp=80 >/dev/null; sleep 200
kubectl delete quota none >/dev/null; sleep 200; kubectl get endpoints -o name 2>/dev/null
"#), @r#"
    endpoints/kubernetes
    "#);
}

#[test]
fn a_quota_shows_no_usage_of_what_nothing_measures() {
    assert_snapshot!(run(r#"
kubectl create quota odd --hard=pods=1,count/deployments=1,count/jobs.batch=1,limits.example.com/gpu=0 >/dev/null; sleep 2
kubectl get quota odd -o jsonpath='{.status.used}{"\n"}'
kubectl run gpu --image=nginx --overrides='{"spec":{"containers":[{"name":"gpu","image":"nginx","resources":{"limits":{"example.com/gpu":"1"}}}]}}'
"#), @r#"
    {"count/jobs.batch":"0","pods":"0"}
    pod/gpu created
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
fn a_service_replaces_the_slice_that_its_predecessor_has_left() {
    assert_snapshot!(run(r#"
kubectl create service clusterip web --tcp=80 >/dev/null; sleep 2
kubectl delete service web --cascade=orphan >/dev/null
kubectl create service clusterip web --tcp=80 >/dev/null; sleep 5
kubectl get endpointslices -l kubernetes.io/service-name=web -o jsonpath='{.items[*].metadata.ownerReferences[*].name}{"\n"}'
"#), @r#"
    web
    "#);
}

#[test]
fn the_request_of_a_kubelet_is_approved_once_its_user_has_the_permission() {
    assert_snapshot!(run(r#"
openssl req -new -newkey rsa:2048 -nodes -keyout key.pem -subj /O=system:nodes/CN=system:node:new -out new.csr 2>/dev/null
kubectl create clusterrole ask --verb=create --resource=certificatesigningrequests >/dev/null
kubectl create clusterrolebinding ask --clusterrole=ask --user=ann >/dev/null
kubectl create --as=ann --validate=false -f - >/dev/null <<EOF
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: new}
spec:
  signerName: kubernetes.io/kube-apiserver-client-kubelet
  usages: [digital signature, client auth]
  request: $(base64 -w0 new.csr)
EOF
sleep 5
kubectl create clusterrolebinding join --clusterrole=system:certificates.k8s.io:certificatesigningrequests:nodeclient --user=ann >/dev/null
sleep 20; kubectl get csr new -o jsonpath='{.status.conditions[*].reason}{"\n"}'
"#), @r#"
    AutoApproved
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

#[test]
fn a_slice_keeps_its_prefix_and_shows_no_empty_zone() {
    assert_snapshot!(run(r#"
kubectl label node node-1 topology.kubernetes.io/zone= --overwrite >/dev/null
kubectl create service clusterip web --tcp=80 >/dev/null; sleep 2
kubectl run web --image=nginx -l app=web --overrides='{"spec":{"nodeName":"node-1"}}' >/dev/null; sleep 20
kubectl get endpointslices -l app=web -o yaml | grep -E 'generateName:|nodeName:|zone:'
"#), @r#"
        nodeName: node-1
        generateName: web-
    "#);
}

#[test]
fn a_service_reports_a_pod_whose_node_is_gone() {
    assert_snapshot!(run(r#"
kubectl run web --image=nginx -l app=web --overrides='{"spec":{"nodeName":"node-1"}}' >/dev/null; sleep 20
kubectl delete node node-1 >/dev/null; kubectl create service clusterip web --tcp=80 >/dev/null; sleep 2
kubectl get events --field-selector reason=FailedToUpdateEndpointSlices -o jsonpath='{.items[*].message}{"\n"}'
"#), @r#"
    Error updating Endpoint Slices for Service default/web: skipping Pod web for Service default/web: Node node-1 Not Found
    "#);
}

#[test]
fn endpoints_in_another_order_are_not_written_again() {
    assert_snapshot!(run(r#"
kubectl create deployment web --image=nginx --replicas=2 >/dev/null; kubectl expose deployment web --port=80 >/dev/null; sleep 30
addresses() { kubectl get endpoints web -o jsonpath='{.subsets[*].addresses[*].ip}' 2>/dev/null; }
kubectl patch endpoints web --type=json -p '[{"op":"move","from":"/subsets/0/addresses/0","path":"/subsets/0/addresses/1"}]' >/dev/null 2>&1
before=$(addresses); kubectl annotate service web sync=now >/dev/null; sleep 2
[ "$before" = "$(addresses)" ] && echo kept
"#), @r#"
    kept
    "#);
}

#[test]
fn an_autoscaler_knows_kinds_in_lower_case_and_rounds_as_floating_point_does() {
    assert_snapshot!(run(r#"
kubectl create deployment web --image=nginx --replicas=10 >/dev/null
kubectl set resources deployment web --requests=cpu=100m >/dev/null; sleep 90
kubectl create -f - >/dev/null <<EOF
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: deployment, name: web}
  maxReplicas: 10
  behavior: {scaleDown: {stabilizationWindowSeconds: 0, policies: [{type: Percent, value: 80, periodSeconds: 600}]}}
EOF
sleep 40; kubectl get deployment web -o jsonpath='{.spec.replicas}{"\n"}'
"#), @r#"
    1
    "#);
}

#[test]
fn a_pod_past_its_grace_period_still_counts_as_an_object() {
    assert_snapshot!(run(r#"
kubectl run web --image=nginx --overrides='{"spec":{"nodeName":"gone","terminationGracePeriodSeconds":1}}' >/dev/null
kubectl delete pod web --wait=false >/dev/null; sleep 5
kubectl create quota few --hard=pods=5,count/pods=5 >/dev/null; sleep 2; kubectl get quota few -o jsonpath='{.status.used}{"\n"}'
"#), @r#"
    {"count/pods":"1","pods":"0"}
    "#);
}

#[test]
fn a_complete_token_secret_is_left_as_it_is() {
    assert_snapshot!(run(r#"
kubectl create -f - >/dev/null <<EOF
apiVersion: v1
kind: Secret
metadata: {name: token, annotations: {kubernetes.io/service-account.name: default}}
type: kubernetes.io/service-account-token
EOF
sleep 2; kubectl annotate secret token kubernetes.io/service-account.uid- >/dev/null; sleep 2
kubectl get secret token -o jsonpath='{.metadata.annotations}{"\n"}'
"#), @r#"
    {"kubernetes.io/service-account.name":"default"}
    "#);
}

#[test]
fn an_address_that_no_service_got_holds_no_range() {
    assert_snapshot!(run(r#"
kubectl create -f - >/dev/null <<EOF
{"apiVersion":"networking.k8s.io/v1","kind":"ServiceCIDR","metadata":{"name":"more"},"spec":{"cidrs":["10.200.0.0/24"]}}
{"apiVersion":"networking.k8s.io/v1","kind":"IPAddress","metadata":{"name":"10.200.0.5"},"spec":{"parentRef":{"resource":"pods","name":"web"}}}
EOF
sleep 2; kubectl delete servicecidr more --wait=false >/dev/null; sleep 15; kubectl get servicecidrs -o name
"#), @r#"
    servicecidr.networking.k8s.io/kubernetes
    "#);
}

#[test]
fn a_policy_with_the_empty_group_is_checked_against_any_group() {
    assert_snapshot!(run(r#"
kubectl create -f - >/dev/null <<EOF
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: few}
spec:
  matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [deployments]}]}
  validations: [{expression: object.replicas < 5}]
EOF
sleep 2; kubectl get validatingadmissionpolicy few -o jsonpath='{.status.typeChecking.expressionWarnings[0].warning}' | head -1
"#), @r#"
    apps/v1, Kind=Deployment: ERROR: <input>:1:7: undefined field 'replicas'
    "#);
}

#[test]
fn a_foreign_condition_keeps_no_request_from_approval() {
    assert_snapshot!(run(r#"
openssl req -new -newkey rsa:2048 -nodes -keyout key.pem -subj /O=system:nodes/CN=system:node:new -out new.csr 2>/dev/null
kubectl create clusterrole ask --verb=create --resource=certificatesigningrequests >/dev/null
kubectl create clusterrolebinding ask --clusterrole=ask --user=ann >/dev/null
kubectl create --as=ann --validate=false -f - >/dev/null <<EOF
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: new}
spec:
  signerName: kubernetes.io/kube-apiserver-client-kubelet
  usages: [digital signature, client auth]
  request: $(base64 -w0 new.csr)
EOF
kubectl patch csr new --subresource=status -p '{"status":{"conditions":[{"type":"Reviewed","status":"True"}]}}' >/dev/null
kubectl create clusterrolebinding join --clusterrole=system:certificates.k8s.io:certificatesigningrequests:nodeclient --user=ann >/dev/null
sleep 20; kubectl get csr new -o jsonpath='{.status.conditions[*].type}{"\n"}'
"#), @r#"
    Reviewed Approved
    "#);
}

#[test]
fn a_quota_frees_what_a_pod_gives_up_only_once_it_has_shrunk() {
    assert_snapshot!(run(r#"
kubectl create quota few --hard=requests.cpu=2,limits.cpu=2 >/dev/null; sleep 2
kubectl run web --image=nginx --overrides='{"spec":{"nodeName":"node-1","containers":[{"name":"web","image":"nginx","resources":{"limits":{"cpu":"1"}}}]}}' >/dev/null; sleep 20
ssh node-1 sudo systemctl stop kubelet
kubectl patch pod web --subresource=resize -p '{"spec":{"containers":[{"name":"web","resources":{"requests":{"cpu":"500m"},"limits":{"cpu":"500m"}}}]}}' >/dev/null
sleep 5; kubectl get quota few -o jsonpath='{.status.used}{"\n"}'
ssh node-1 sudo systemctl start kubelet
sleep 20; kubectl get quota few -o jsonpath='{.status.used}{"\n"}'
"#), @r#"
    {"limits.cpu":"1","requests.cpu":"1"}
    {"limits.cpu":"500m","requests.cpu":"500m"}
    "#);
}

#[test]
fn the_parameters_of_a_policy_are_checked_too() {
    assert_snapshot!(run(r#"
kubectl create -f - >/dev/null <<EOF
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: few}
spec:
  paramKind: {apiVersion: v1, kind: ConfigMap}
  matchConstraints: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments]}]}
  validations: [{expression: params.data.most != ''}, {expression: params.most != ''}]
EOF
sleep 2; kubectl get validatingadmissionpolicy few -o jsonpath='{.status.typeChecking.expressionWarnings[*].fieldRef}{"\n"}'
"#), @r#"
    spec.validations[1].expression
    "#);
}

#[test]
fn the_signer_writes_a_subject_in_the_order_of_go() {
    let script = r#"openssl genrsa -out jo.key 2048 2>/dev/null; openssl req -new -key jo.key -subj /CN=jo/O=dev -out jo.csr
kubectl apply -f - >/dev/null <<END
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: jo}
spec: {request: $(base64 -w0 jo.csr), signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}
END
kubectl certificate approve jo >/dev/null; sleep 2
kubectl get csr jo -o jsonpath='{.status.certificate}' | base64 -d | openssl x509 -noout -subject"#;
    assert_snapshot!(run(script), @"subject=O = dev, CN = jo");
}

#[test]
fn an_aggregated_role_keeps_its_own_rules_until_another_matches() {
    let script = r#"verbs() { sleep 2; k get clusterrole all -o jsonpath='[{.rules[*].verbs[*]}]{"\n"}'; }
k create clusterrole all --verb=get --resource=pods >/dev/null
k patch clusterrole all -p '{"aggregationRule":{"clusterRoleSelectors":[{"matchLabels":{"a":"b"}}]}}' >/dev/null; verbs
k create clusterrole part --verb=list --resource=pods >/dev/null; k label clusterrole part a=b >/dev/null; verbs
k delete clusterrole part >/dev/null; verbs"#;
    assert_snapshot!(run(script), @r#"
    [get]
    [list]
    []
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

#[test]
fn a_signed_request_keeps_all_its_groups() {
    let script = r#"openssl req -new -newkey rsa:2048 -nodes -keyout key -subj /CN=ann/O=ops/O=dev -out csr 2>/dev/null
k create -f - >/dev/null <<EOF
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: ann}
spec: {request: $(base64 -w0 csr), signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}
EOF
k certificate approve ann >/dev/null; sleep 2; k get csr ann -o jsonpath='{.status.certificate}' | base64 -d > crt
k config set-credentials ann --client-key=key --client-certificate=crt >/dev/null; k --user ann auth whoami | grep Groups"#;
    assert_snapshot!(run(script), @r#"
    Groups      [dev ops system:authenticated]
    "#);
}
