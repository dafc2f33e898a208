//! The certificate of a webhook against the `caBundle` of its configuration.

use serde_json::json;

use podlab_model::ByteString;

use super::{apply, cluster_with};
use crate::harness::{kubectl, kubectl_ok};

const SERVER: &str = "apiVersion: v1
kind: Secret
metadata: {name: tls}
data: {tls.crt: PEM}
---
apiVersion: v1
kind: Pod
metadata: {name: guard, labels: {app: guard}}
spec:
  volumes: [{name: tls, secret: {secretName: tls}}]
  containers:
  - name: guard
    image: podlab/admission-webhook:1
    args: [--tls-cert-file=/tls/tls.crt]
    volumeMounts: [{name: tls, mountPath: /tls}]";
const CONFIGURATION: &str = "apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
- name: guard.podlab.dev
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: {name: SERVICE, namespace: default}, caBundle: PEM}
  rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]";

#[test]
fn the_bundle_must_vouch_for_the_name_of_the_service() {
    let generated = rcgen::generate_simple_self_signed(["guard.default.svc".to_owned()]).unwrap();
    let pem = json!(ByteString(generated.cert.pem().into_bytes())).to_string();
    let mut cluster = cluster_with(&SERVER.replace("PEM", &pem));
    for service in ["guard", "other"] {
        let line = format!("expose pod guard --name={service} --port=443 --target-port=8443");
        kubectl_ok(&mut cluster, &line);
    }

    for (service, bundle, wanted) in [
        ("guard", "null", "x509: certificate signed by unknown authority"),
        ("other", &pem, "x509: certificate is valid for guard.default.svc, not other.default.svc"),
        ("guard", &pem, "configmap/a created"),
    ] {
        apply(&mut cluster, &CONFIGURATION.replace("SERVICE", service).replace("PEM", bundle));
        let output = kubectl(&mut cluster, "create configmap a");
        assert!(output.contains(wanted), "{output}");
    }
}
