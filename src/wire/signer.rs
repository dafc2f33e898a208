//! The signer `kubernetes.io/kube-apiserver-client`: issues the certificate of an approved
//! CertificateSigningRequest.
//!
//! It runs here and not among the controllers, because the key of the authority is no part of the
//! simulation. Source: `pkg/controller/certificates/signer`. **Not modelled.** The request's own
//! signature, and its alternative names.

use std::sync::Arc;

use jiff::{SignedDuration, Timestamp};
use serde_json::json;
use x509_parser::prelude::{FromDer, X509CertificationRequest, parse_x509_pem};

use podlab_apiserver::{Body, PatchType, Request, Subresource, User, Verb};
use podlab_model::certificates::{CertificateSigningRequest, CertificateSigningRequestSpec};
use podlab_model::{ByteString, Kind, Meta};

use super::authority::Authority;
use super::session_channel::SessionSender;

const SIGNER: &str = "kubernetes.io/kube-apiserver-client";
const ACCOUNT: &str = "system:serviceaccount:kube-system:certificate-controller";
const USAGES: [&str; 3] = ["client auth", "digital signature", "key encipherment"];
/// Source: `--cluster-signing-duration`.
const LIFETIME_MAX: SignedDuration = SignedDuration::from_hours(365 * 24);
/// Against skewed clocks. Source: `PermissiveSigningPolicy.Backdate`.
const BACKDATE: SignedDuration = SignedDuration::from_mins(5);

/// Writes the certificate or the condition `Failed`, if the request waits for this signer.
pub async fn sign_if_approved(
    request: &CertificateSigningRequest,
    authority: &Authority,
    sender: &SessionSender,
) {
    let status = request.status.clone().unwrap_or_default();
    let has =
        |type_: &str| status.conditions.iter().flatten().any(|condition| condition.type_ == type_);
    if request.spec.signer_name != SIGNER
        || status.certificate.is_some()
        || !has("Approved")
        || has("Failed")
    {
        return;
    }

    let (path, value) = match certificate(&request.spec, authority) {
        Ok(pem) => ("/status/certificate", json!(ByteString(pem.into_bytes()))),
        Err(why) => (
            "/status/conditions/-",
            json!({"type": "Failed", "status": "True", "reason": "SignerValidationFailure", "message": why}),
        ),
    };

    // The request may have been deleted and created again since it was approved.
    let is_same = json!({"op": "test", "path": "/metadata/uid", "value": request.metadata.uid});
    let patch =
        Body::Patch(PatchType::Json, json!([is_same, {"op": "add", "path": path, "value": value}]));

    let user = Arc::new(User::new(ACCOUNT, &[User::MASTERS]));
    let write = Request::new(
        &user,
        &"kube-controller-manager".into(),
        Verb::Patch,
        Kind::CertificateSigningRequest,
        "",
    );
    if let Some(mut call) = sender
        .call(write.named(request.metadata.name()).part(Subresource::Status).body(patch))
        .await
    {
        call.next().await;
    }
}

fn certificate(
    spec: &CertificateSigningRequestSpec,
    authority: &Authority,
) -> Result<String, String> {
    let usages = spec.usages.as_deref().unwrap_or_default();
    if let Some(usage) = usages.iter().find(|usage| !USAGES.contains(&usage.as_str())) {
        return Err(format!("invalid usage for client certificate: {usage}"));
    }
    if !usages.iter().any(|usage| usage == USAGES[0]) {
        return Err(format!("missing required usage for client certificate: {}", USAGES[0]));
    }

    let (_, pem) =
        parse_x509_pem(&spec.request.0).map_err(|error| format!("unable to parse csr: {error}"))?;
    let (_, parsed) = X509CertificationRequest::from_der(&pem.contents)
        .map_err(|error| format!("unable to parse csr: {error}"))?;
    let info = &parsed.certification_request_info;
    if info.subject.iter_organization().any(|group| group.as_str() == Ok(User::MASTERS)) {
        return Err(format!("use of {SIGNER} signer with system:masters group is not allowed"));
    }

    let lifetime = spec.expiration_seconds.map_or(LIFETIME_MAX, |seconds| {
        SignedDuration::from_secs(seconds.into()).min(LIFETIME_MAX)
    });
    #[expect(clippy::disallowed_methods, reason = "TLS checks the certificate against real time")]
    let now =
        Timestamp::try_from(std::time::SystemTime::now()).map_err(|error| error.to_string())?;
    authority.issue(info, [now - BACKDATE, now + lifetime]).map_err(|error| error.to_string())
}
