//! Tests of admission webhooks that run as Pods in the cluster.

use podlab_cluster::Cluster;
use podlab_engine::SimDuration;

use super::{apply, booted_cluster};
use crate::harness::{apply_ok, kubectl, kubectl_ok, wait};

/// Deploys a webhook server with `rules` in the namespace `guard`, waits 30 s and applies
/// `webhooks`.
fn cluster_with_webhook(rules: &str, webhooks: &str) -> Cluster {
    let mut cluster = booted_cluster();
    kubectl_ok(&mut cluster, "create namespace guard");
    let rules: String = rules.lines().map(|line| format!("    {line}\n")).collect();
    apply_ok(
        &mut cluster,
        &format!(
            "apiVersion: v1
kind: ConfigMap
metadata: {{name: rules, namespace: guard}}
data:
  rules.yaml: |
{rules}---
apiVersion: apps/v1
kind: Deployment
metadata: {{name: guard, namespace: guard}}
spec:
  selector: {{matchLabels: {{app: guard}}}}
  template:
    metadata: {{labels: {{app: guard}}}}
    spec:
      volumes: [{{name: rules, configMap: {{name: rules}}}}]
      containers:
      - name: guard
        image: podlab/admission-webhook:1
        volumeMounts: [{{name: rules, mountPath: /etc/webhook}}]
        readinessProbe: {{httpGet: {{path: /healthz, port: 8443}}}}
---
apiVersion: v1
kind: Service
metadata: {{name: guard, namespace: guard}}
spec: {{selector: {{app: guard}}, ports: [{{port: 443, targetPort: 8443}}]}}
"
        ),
    );
    wait(&mut cluster, 30);
    let output = apply(&mut cluster, webhooks);
    assert!(output.contains("created"), "{output}");
    cluster
}

fn configuration(kind: &str, resources: &str, more: &str) -> String {
    format!(
        "apiVersion: admissionregistration.k8s.io/v1
kind: {kind}WebhookConfiguration
metadata: {{name: guard}}
webhooks:
- name: guard.podlab.dev
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {{service: {{name: guard, namespace: guard, path: /review}}}}
  rules: [{{apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: [{resources}]}}]
  {more}
"
    )
}

#[test]
fn a_validating_webhook_refuses_in_its_own_words() {
    let rules = "- when: request.operation == 'CREATE' && object.spec.containers.exists(c, c.image.endsWith(':latest'))\n  deny: 'no :latest here'\n- warnings: [the guard has looked at it]";
    let mut cluster = cluster_with_webhook(rules, &configuration("Validating", "pods", ""));
    assert_eq!(
        kubectl(&mut cluster, "run web --image=nginx:latest"),
        "Error from server (Forbidden): admission webhook \"guard.podlab.dev\" denied the request: no :latest here\n"
    );
    let output = kubectl(&mut cluster, "run web --image=nginx:1.27");
    assert_eq!(output, "Warning: the guard has looked at it\npod/web created\n");
    // A controller reports the rejection in an event.
    kubectl_ok(&mut cluster, "create deployment shop --image=nginx:latest");
    wait(&mut cluster, 5);
    let events = kubectl(&mut cluster, "get events --field-selector reason=FailedCreate");
    assert!(
        events.contains("Error creating: admission webhook \"guard.podlab.dev\" denied the request: no :latest here"),
        "{events}"
    );
    let log = kubectl(&mut cluster, "logs -n guard deploy/guard --tail=1");
    assert!(log.contains("\"POST /review\" 200"), "{log}");
}

#[test]
fn a_mutating_webhook_changes_what_is_created() {
    let rules = "- patch: [{op: add, path: /metadata/labels/team, value: shop}]";
    let mut cluster =
        cluster_with_webhook(rules, &configuration("Mutating", "pods", "failurePolicy: Fail"));
    assert_eq!(kubectl(&mut cluster, "run web --image=nginx:1.27"), "pod/web created\n");
    assert_eq!(kubectl(&mut cluster, "get pod web -o jsonpath={.metadata.labels.team}"), "shop");
    // A patch for a missing path fails the request with an internal error.
    let output = apply(
        &mut cluster,
        "apiVersion: v1\nkind: Pod\nmetadata: {name: bare}\nspec: {containers: [{name: a, image: nginx}]}\n",
    );
    assert!(
        output.contains("(InternalError)") && output.contains("doc is missing path"),
        "{output}"
    );
}

#[test]
fn the_guard_locked_inside() {
    let mut cluster = cluster_with_webhook("[]", &configuration("Validating", "pods", ""));
    assert_eq!(kubectl(&mut cluster, "run before --image=nginx:1.27"), "pod/before created\n");
    // Remove the webhook's only Pod; its replacement needs the webhook's approval.
    kubectl_ok(&mut cluster, "scale -n guard deploy/guard --replicas=0");
    wait(&mut cluster, 20);
    kubectl_ok(&mut cluster, "scale -n guard deploy/guard --replicas=1");
    wait(&mut cluster, 20);
    let why = "Internal error occurred: failed calling webhook \"guard.podlab.dev\": failed to call webhook: Post \
               \"https://guard.guard.svc:443/review?timeout=10s\": no endpoints available for service \"guard\"";
    assert_eq!(
        kubectl(&mut cluster, "run after --image=nginx:1.27"),
        format!("Error from server (InternalError): {why}\n")
    );
    let events = kubectl(&mut cluster, "get events -n guard --field-selector reason=FailedCreate");
    assert!(events.contains(&format!("Error creating: {why}")), "{events}");
    // Webhook configurations are exempt from webhooks.
    kubectl_ok(&mut cluster, "delete validatingwebhookconfiguration guard");
    assert_eq!(kubectl(&mut cluster, "run after --image=nginx:1.27"), "pod/after created\n");
}

#[test]
fn a_webhook_that_hangs_takes_its_time_and_fails_as_it_was_told() {
    let mut cluster = cluster_with_webhook(
        "- hang: true",
        &configuration("Validating", "configmaps", "timeoutSeconds: 3"),
    );
    let started = cluster.now();
    let output = kubectl(&mut cluster, "create configmap one");
    assert_eq!(
        output,
        "error: failed to create configmap: Internal error occurred: failed calling webhook \"guard.podlab.dev\": failed to call webhook: \
         Post \"https://guard.guard.svc:443/review?timeout=3s\": context deadline exceeded\n"
    );
    assert!(cluster.now().since(started) >= SimDuration::from_secs(3));
    kubectl_ok(
        &mut cluster,
        "patch validatingwebhookconfiguration guard --type=json -p '[{\"op\":\"replace\",\"path\":\"/webhooks/0/failurePolicy\",\"value\":\"Ignore\"}]'",
    );
    let started = cluster.now();
    assert_eq!(kubectl(&mut cluster, "create configmap one"), "configmap/one created\n");
    assert!(cluster.now().since(started) >= SimDuration::from_secs(3));
}

#[test]
fn selectors_and_conditions_say_who_is_asked() {
    let more = "namespaceSelector: {matchLabels: {guarded: 'yes'}}
  matchConditions: [{name: no-robots, expression: \"!request.userInfo.username.startsWith('system:')\"}]";
    let mut cluster =
        cluster_with_webhook("- deny: never", &configuration("Validating", "configmaps", more));
    assert_eq!(kubectl(&mut cluster, "create configmap free"), "configmap/free created\n");
    kubectl_ok(&mut cluster, "label namespace default guarded=yes");
    let output = kubectl(&mut cluster, "create configmap caught");
    assert!(
        output.contains("admission webhook \"guard.podlab.dev\" denied the request: never"),
        "{output}"
    );
    // The match condition excludes writes by controllers.
    wait(&mut cluster, 1);
    kubectl_ok(
        &mut cluster,
        "delete configmap kube-root-ca.crt --as=system:robot --as-group=system:masters",
    );
    wait(&mut cluster, 10);
    assert!(kubectl(&mut cluster, "get configmap kube-root-ca.crt").contains("kube-root-ca.crt"));
}
