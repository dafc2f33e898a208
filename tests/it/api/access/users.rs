//! Credentials, roles and the chain of authorisers, as seen from kubectl.

use super::{cluster, kubectl, spec, transcript};
use crate::harness::kubectl_ok;

const SHOP: &str = "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}";

const USERS: &str = r#"
authorization: [Node, AlwaysDeny, ABAC, RBAC]
apiServer: {extraArgs: [--token-auth-file=/etc/tokens, --authorization-policy-file=/etc/abac]}
hostFiles:
  /etc/tokens: "\uFEFFsecret,ci,7,\"robots,builders\"\r\n"
  /etc/abac: |
    # Robots may look.
    {"apiVersion": "abac.authorization.kubernetes.io/v1beta1", "kind": "Policy", "spec": {"group": "robots", "namespace": "shop", "resource": "pods", "readonly": true}}
users:
- {name: dana, namespace: shop, role: Developer}
- {name: pat, namespace: shop, role: ProjectAdmin}
- {name: ada, role: Administrator}
- {name: ci, namespace: shop, token: secret}
- {name: old, password: secret}
"#;

const WEBHOOK_FIRST: &str = r#"
authorization: [Node, Webhook, RBAC]
apiServer: {extraArgs: [--authorization-webhook-config-file=/etc/hook]}
hostFiles: {/etc/hook: "clusters: [{cluster: {server: 'https://policy.default.svc:8443/'}}]"}
users: [{name: ada, role: Administrator}, {name: guest}]
"#;

const WEBHOOK: &str = r#"
apiVersion: v1
kind: ConfigMap
metadata: {name: rules}
data:
  rules.yaml: |
    - {when: "request.user == 'ada' && request.resourceAttributes.resource in ['secrets', 'users']", deny: not today}
    - {when: "request.user == 'guest'", allow: true}
---
apiVersion: v1
kind: Pod
metadata: {name: policy, labels: {app: policy}}
spec:
  containers: [{name: main, image: "podlab/admission-webhook:1", volumeMounts: [{name: rules, mountPath: /etc/webhook}]}]
  volumes: [{name: rules, configMap: {name: rules}}]
---
{apiVersion: v1, kind: Service, metadata: {name: policy}, spec: {selector: {app: policy}, ports: [{port: 8443}]}}
"#;

#[test]
fn each_credential_and_role_gets_what_it_should() {
    let mut cluster = cluster(USERS, SHOP);
    let lines = r#"
        config get-contexts
        --context=ci auth whoami
        --context=ci get pods
        --context=ci delete pod web
        --context=ci --token=wrong get pods
        --context=old get pods
        --user=nobody get pods
        config use-context dana
        create secret generic key --from-literal=a=b
        auth can-i create rolebindings
        --context=pat create rolebinding eve --clusterrole=view --user=eve
        --context=pat auth can-i update resourcequotas
        config use-context ada
        auth can-i update resourcequotas -n shop
        config set users.ada.act-as eve
        get secrets -n shop
        config unset users.ada.act-as
        get secrets -n shop -o name
    "#;
    insta::assert_snapshot!(transcript(&mut cluster, lines));
}

#[test]
fn a_service_account_token_works_until_the_account_is_deleted() {
    let mut cluster = cluster("", "{apiVersion: v1, kind: ServiceAccount, metadata: {name: bot}}");
    let token = kubectl(&mut cluster, "create token bot");
    kubectl_ok(&mut cluster, &format!("config set-credentials bot --token={token}"));
    kubectl_ok(&mut cluster, "config set-context bot --cluster=podlab --user=bot");
    assert!(
        kubectl(&mut cluster, "--context=bot auth whoami")
            .contains("system:serviceaccount:default:bot")
    );
    kubectl_ok(&mut cluster, "delete serviceaccount bot");
    assert!(kubectl(&mut cluster, "--context=bot get pods").contains("Unauthorized"));
}

#[test]
fn a_webhook_decides_until_it_is_down_and_its_answers_expire() {
    let mut cluster = cluster(WEBHOOK_FIRST, WEBHOOK);
    let lines = r#"
        --context=ada get secrets
        --context=ada auth can-i delete secrets
        --context=ada --as=guest get secrets
        --context=guest get secrets
        delete pod policy
        --context=ada get secrets
        sleep 31
        --context=ada get secrets
        --context=guest get secrets
        --context=guest get pods
    "#;
    insta::assert_snapshot!(transcript(&mut cluster, lines));
}

#[test]
fn the_server_reads_its_flags_and_files_when_it_starts() {
    let mut cluster = cluster(USERS, SHOP);
    let lines = r#"
        ssh master-1 sed -i /robots/d /etc/abac
        --context=ci get pods
        ssh master-1 sed -i s/AlwaysDeny/Sometimes/ /etc/kubernetes/manifests/kube-apiserver.yaml
        sleep 15
        get pods
        ssh master-1 'crictl logs $(crictl ps -a -q --name kube-apiserver | head -1)'
        ssh master-1 sed -i s/Sometimes,// /etc/kubernetes/manifests/kube-apiserver.yaml
        sleep 15
        --context=ci get pods
        ssh master-1 sed -i s/RBAC/AlwaysAllow/ /etc/kubernetes/manifests/kube-apiserver.yaml
        sleep 15
        --context=ci get secrets
        --context=old get secrets
    "#;
    insta::assert_snapshot!(transcript(&mut cluster, lines));
}

#[test]
fn bad_settings_are_explained() {
    let specs = [
        "authorization: [ABAC]",
        "authorization: [RBAC, RBAC]",
        "apiServer: {extraArgs: [--basic-auth-file=/a]}",
        "apiServer: {extraArgs: [--token-auth-file=/missing]}",
        "apiServer: {extraArgs: [--token-auth-file, /a]}",
        "apiServer: {extraArgs: [--authorization-policy-file=/a]}",
        "apiServer: {extraArgs: [--authorization-mode=ABAC, --authorization-policy-file=/a]}",
        "apiServer: {extraArgs: [--authorization-mode=Webhook, --authorization-webhook-config-file=/a]}",
        "apiServer: {extraArgs: [--max-requests-inflight=-1]}",
        "users: [{name: podlab}]",
    ];
    let errors = specs.map(|text| {
        spec(&format!("hostFiles: {{/a: oops}}\n{text}")).check().unwrap_err().to_string()
    });
    insta::assert_snapshot!(errors.join("\n"));
}
