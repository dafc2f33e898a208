//! Requests to an API server alone: selectors, deletions and admission.

use serde_json::{Value, json};

use podlab_apiserver::{Body, PatchType, Payload, Request, Standalone, Subresource, Verb};
use podlab_engine::SimTime;
use podlab_model::{Kind, yaml};

use crate::harness::api_server;

pub(super) fn request(verb: Verb, kind: Kind, name: &str) -> Request {
    Standalone::request(verb, kind, if kind.is_namespaced() { "default" } else { "" }, name)
}

pub(super) fn selecting(verb: Verb, kind: Kind, fields: &str) -> Request {
    let mut request = request(verb, kind, "");
    request.options.field_selector = Some(fields.into());
    request
}

/// The object, the names in the list, or the error message.
pub(super) fn send(server: &mut Standalone, request: Request) -> Value {
    match server.call(request).map(|response| response.payload) {
        Ok(Payload::Object(object)) => object.to_value(),
        Ok(Payload::List(list)) => list.items.iter().map(|item| item.name()).collect(),
        Ok(_) => Value::Null,
        Err(status) => status.message.into(),
    }
}

pub(super) fn create(server: &mut Standalone, kind: Kind, manifest: &str) -> Value {
    let value = yaml::read("manifest", manifest).unwrap().remove(0).value;
    send(server, request(Verb::Create, kind, "").body(Body::Manifest(value)))
}

/// A server with the ConfigMap `a` and a webhook whose Service is missing.
fn server_with_webhook(kind: Kind, operation: &str, resource: &str) -> Standalone {
    let mut server = api_server(SimTime::ZERO);
    create(&mut server, Kind::ConfigMap, "metadata: {name: a}");
    let configuration = format!(
        "metadata: {{name: guard}}
webhooks:
- name: guard.podlab.dev
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {{service: {{name: guard, namespace: default}}}}
  rules: [{{apiGroups: [''], apiVersions: [v1], operations: [{operation}], resources: [{resource}]}}]"
    );
    assert!(create(&mut server, kind, &configuration).is_object());
    server
}

#[track_caller]
fn assert_webhook_was_called(answer: &Value) {
    assert!(answer.to_string().contains("failed calling webhook"), "{answer}");
}

#[test]
fn a_name_narrows_the_field_selector() {
    let mut server = api_server(SimTime::ZERO);
    let mut list =
        |fields| send(&mut server, selecting(Verb::List, Kind::Namespace, fields).named("default"));
    assert_eq!(list("status.phase=Active"), json!(["default"]));
    assert_eq!(list("status.phase=Terminating"), json!([]));
}

#[test]
fn deleting_a_collection_reports_the_object_that_stays() {
    let mut server =
        server_with_webhook(Kind::ValidatingWebhookConfiguration, "DELETE", "configmaps");
    assert_webhook_was_called(&send(
        &mut server,
        request(Verb::DeleteCollection, Kind::ConfigMap, ""),
    ));
}

#[test]
fn mutating_webhooks_are_asked_about_deletions() {
    let mut server =
        server_with_webhook(Kind::MutatingWebhookConfiguration, "DELETE", "configmaps");
    assert_webhook_was_called(&send(&mut server, request(Verb::Delete, Kind::ConfigMap, "a")));
}

#[test]
fn a_connection_is_admitted_whatever_its_method() {
    for kind in [Kind::MutatingWebhookConfiguration, Kind::ValidatingWebhookConfiguration] {
        let mut server = server_with_webhook(kind, "CONNECT", "pods/attach");
        create(
            &mut server,
            Kind::Pod,
            "metadata: {name: a}\nspec: {nodeName: a, containers: [{name: a, image: a}]}",
        );
        for verb in [Verb::Get, Verb::Create] {
            let attach = request(verb, Kind::Pod, "a")
                .part(Subresource::Attach)
                .body(Body::Attach(Default::default()));
            assert_webhook_was_called(&send(&mut server, attach));
        }
    }
}

#[test]
fn signing_requests_are_selected_by_signer_and_annotated_on_approval() {
    let mut server = api_server(SimTime::ZERO);
    let kind = Kind::CertificateSigningRequest;
    let pem = include_bytes!("../../../src/api/apiserver/tests/request.pem");
    let pem = json!(podlab_model::ByteString(pem.to_vec()));
    for name in ["a", "b"] {
        let spec = format!("{{request: {pem}, signerName: example.com/{name}, usages: [any]}}");
        create(&mut server, kind, &format!("metadata: {{name: {name}}}\nspec: {spec}"));
    }
    assert_eq!(
        send(&mut server, selecting(Verb::List, kind, "spec.signerName=example.com/b")),
        json!(["b"])
    );
    let patch =
        Body::Patch(PatchType::Merge, json!({"metadata": {"annotations": {"seen": "yes"}}}));
    let patched =
        send(&mut server, request(Verb::Patch, kind, "a").part(Subresource::Approval).body(patch));
    assert_eq!(patched["metadata"]["annotations"]["seen"], "yes");
}

#[test]
fn events_are_selected_by_the_names_of_their_own_group() {
    let mut server = api_server(SimTime::ZERO);
    create(
        &mut server,
        Kind::Event,
        "metadata: {name: a}\nreportingComponent: c\ninvolvedObject: {namespace: default, name: web}",
    );
    let mut list = |fields| send(&mut server, selecting(Verb::List, Kind::Event, fields));
    assert_eq!(list("reportingController=c,regarding.name=web"), json!(["a"]));
    assert_eq!(list("reportingController=d"), json!([]));
}

#[test]
fn the_names_of_sysctls_are_checked() {
    let pod = "metadata: {name: a}
spec:
  containers: [{name: a, image: a}]
  securityContext: {sysctls: [{name: foo-}, {name: kernel/shmmax}, {name: safe-and-unsafe}, {name: bar..}]}";
    let error = create(&mut api_server(SimTime::ZERO), Kind::Pod, pod).to_string();
    let is_refused =
        [0, 1, 2, 3].map(|index| error.contains(&format!("sysctls[{index}].name: Invalid value")));
    assert_eq!(is_refused, [true, false, false, true], "{error}");
}

#[test]
fn a_pod_that_has_ended_keeps_the_time_of_its_first_deletion() {
    let mut server = api_server(SimTime::ZERO);
    let delete = |server: &mut Standalone, name| {
        let metadata = send(server, request(Verb::Delete, Kind::Pod, name))["metadata"].take();
        json!([metadata["deletionGracePeriodSeconds"], metadata["deletionTimestamp"]])
    };
    for name in ["a", "b"] {
        create(
            &mut server,
            Kind::Pod,
            &format!(
                "metadata: {{name: {name}}}\nspec: {{nodeName: a, containers: [{{name: a, image: a}}]}}"
            ),
        );
    }
    let first = delete(&mut server, "a");
    server.advance(SimTime::from_secs(5));
    for name in ["a", "b"] {
        let ended = Body::Patch(PatchType::Merge, json!({"status": {"phase": "Succeeded"}}));
        send(
            &mut server,
            request(Verb::Patch, Kind::Pod, name).part(Subresource::Status).body(ended),
        );
    }
    assert_eq!(delete(&mut server, "a"), first);
    assert_eq!(delete(&mut server, "b"), json!([0, podlab_model::time::time(server.now())]));
}

#[test]
fn cluster_ips_and_their_range_are_objects() {
    let mut server = api_server(SimTime::ZERO);
    assert_eq!(
        send(&mut server, request(Verb::Get, Kind::ServiceCIDR, "kubernetes"))["spec"]["cidrs"],
        json!(["10.96.0.0/12"])
    );
    create(
        &mut server,
        Kind::Service,
        "metadata: {name: web}\nspec: {clusterIP: 10.96.0.7, ports: [{port: 80}]}",
    );
    assert_eq!(
        send(&mut server, request(Verb::Get, Kind::IPAddress, "10.96.0.7"))["spec"]["parentRef"]["name"],
        "web"
    );
    send(&mut server, request(Verb::Delete, Kind::Service, "web"));
    for name in ["fe80::1", "fe80::0:2", "web"] {
        create(
            &mut server,
            Kind::IPAddress,
            &format!("metadata: {{name: '{name}'}}\nspec: {{parentRef: {{resource: a, name: a}}}}"),
        );
    }
    assert_eq!(
        send(&mut server, request(Verb::List, Kind::IPAddress, "")),
        json!(["10.96.0.1", "fe80::1"])
    );
}
