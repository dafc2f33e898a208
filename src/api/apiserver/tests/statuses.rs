//! Tests of the `status` and `approval` subresources. The expected messages are those of a real
//! control plane.

use podlab_model::Kind;
use serde_json::{Value, json};

use super::{cluster, create, deployment, object, patch, rejection};
use crate::standalone::Standalone;
use crate::{PatchType, Subresource};

const REQUEST: &str = include_str!("request.pem");

fn encoded(text: &str) -> Value {
    json!(podlab_model::ByteString(text.into()))
}

fn patch_status(cluster: &mut Standalone, kind: Kind, name: &str, status: Value) -> crate::Outcome {
    cluster.call(
        patch(kind, name, PatchType::Merge, json!({"status": status})).part(Subresource::Status),
    )
}

#[test]
fn numbers_in_a_status_agree() {
    let mut cluster = cluster();
    create(&mut cluster, deployment("w")).unwrap();
    let wrong = json!({"updatedReplicas": 9, "availableReplicas": 9, "collisionCount": -1, "observedGeneration": -3});
    assert_eq!(
        rejection(patch_status(&mut cluster, Kind::Deployment, "w", wrong)),
        "Deployment.apps \"w\" is invalid: [status.observedGeneration: Invalid value: -3: must be greater than or equal to 0, \
         status.collisionCount: Invalid value: -1: must be greater than or equal to 0, \
         status.updatedReplicas: Invalid value: 9: cannot be greater than status.replicas, \
         status.availableReplicas: Invalid value: 9: cannot be greater than status.replicas, \
         status.availableReplicas: Invalid value: 9: cannot be greater than readyReplicas]"
    );
    patch_status(&mut cluster, Kind::Deployment, "w", json!({"replicas": 3, "readyReplicas": 2}))
        .unwrap();
}

#[test]
fn pod_ip_overrides_conflicting_pod_ips() {
    let mut cluster = cluster();
    create(&mut cluster, super::pod("p")).unwrap();
    let updated = object(patch_status(
        &mut cluster,
        Kind::Pod,
        "p",
        json!({"podIP": "10.1.1.1", "podIPs": [{"ip": "10.1.1.2"}]}),
    ));
    assert_eq!(updated.to_value()["status"]["podIPs"], json!([{"ip": "10.1.1.1"}]));
}

#[test]
fn a_request_for_a_certificate_is_decided_once() {
    let mut cluster = cluster();
    let manifest = json!({"apiVersion": "certificates.k8s.io/v1", "kind": "CertificateSigningRequest", "metadata": {"name": "ann"},
        "spec": {"signerName": "example.com/own", "usages": ["client auth"], "request": encoded(REQUEST), "username": "someone else"}});
    let created = object(create(&mut cluster, manifest)).to_value();
    assert_ne!(created["spec"]["username"], "someone else");
    let mut decide = |types: &[&str]| {
        let conditions: Vec<_> =
            types.iter().map(|type_| json!({"type": type_, "status": "True"})).collect();
        let patch = patch(
            Kind::CertificateSigningRequest,
            "ann",
            PatchType::Merge,
            json!({"status": {"conditions": conditions}}),
        );
        cluster.call(patch.part(Subresource::Approval))
    };
    let approved = object(decide(&["Approved"])).to_value();
    assert!(approved["status"]["conditions"][0]["lastUpdateTime"].is_string());
    assert_eq!(
        rejection(decide(&["Denied"])),
        "CertificateSigningRequest.certificates.k8s.io \"ann\" is invalid: status.conditions: Forbidden: updates may not remove a \
         condition of type \"Approved\""
    );
}

fn signing_request(request: &str) -> Value {
    json!({"apiVersion": "certificates.k8s.io/v1", "kind": "CertificateSigningRequest", "metadata": {"name": "ann"},
        "spec": {"signerName": "example.com/own", "usages": ["client auth"], "request": encoded(request)}})
}

#[test]
fn a_damaged_request_for_a_certificate_is_refused() {
    let third_line = REQUEST.split_inclusive('\n').nth(2).unwrap();
    let cases = [
        (REQUEST.replace(third_line, ""), "asn1: syntax error: data truncated"),
        (REQUEST.replace("24FE", "25FE"), "x509: ECDSA verification failure"),
        (REQUEST.replace(" REQUEST", ""), "PEM block type must be CERTIFICATE REQUEST"),
    ];
    for (request, detail) in cases {
        let message = rejection(create(&mut cluster(), signing_request(&request)));
        assert!(message.ends_with(detail), "{message}");
    }
}

#[test]
fn a_signer_adds_one_certificate_and_does_not_decide() {
    let mut cluster = cluster();
    create(&mut cluster, signing_request(REQUEST)).unwrap();
    let mut report =
        |status| patch_status(&mut cluster, Kind::CertificateSigningRequest, "ann", status);
    let certificate = REQUEST.replace(" REQUEST", "");

    let approval = report(json!({"conditions": [{"type": "Approved", "status": "True"}]}));
    assert!(rejection(approval).ends_with("updates may not add a condition of type \"Approved\""));
    let text = report(json!({"certificate": encoded("text")}));
    assert!(rejection(text).ends_with("must contain at least one CERTIFICATE PEM block"));

    report(json!({"certificate": encoded(&certificate)})).unwrap();
    let second = report(json!({"certificate": encoded(&certificate.repeat(2))}));
    assert!(rejection(second).ends_with("updates may not modify existing certificate content"));
}
