//! The controllers of tokens, certificate requests, aggregated roles and admission policies.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn an_account_forgets_its_deleted_token() {
    assert_snapshot!(run(r#"
kubectl create -f - >/dev/null <<EOF
apiVersion: v1
kind: ServiceAccount
metadata: {name: robot}
secrets: [{name: token}, {name: other}]
---
apiVersion: v1
kind: Secret
metadata: {name: token, annotations: {kubernetes.io/service-account.name: robot}}
type: kubernetes.io/service-account-token
EOF
sleep 2; kubectl delete secret token >/dev/null; sleep 2
kubectl get serviceaccount robot -o jsonpath='{.secrets}{"\n"}'
"#), @r#"
    [{"name":"other"}]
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

#[test]
fn a_leader_cannot_renew_its_lease_once_its_bindings_are_gone() {
    let script = r#"renewed() { kubectl -n kube-system get lease kube-scheduler -o jsonpath='{.spec.renewTime}'; }
check() { before=$(renewed); sleep 5; [ "$before" = "$(renewed)" ] && echo stuck || echo renewed; }
check
kubectl -n kube-system delete clusterrolebinding/system:kube-scheduler rolebinding/system::leader-locking-kube-scheduler >/dev/null 2>&1
check"#;
    assert_eq!(run(script), "renewed\nstuck\n");
}
