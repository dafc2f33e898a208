//! The signer `kubernetes.io/kube-apiserver-client`: issues the certificate of an approved
//! CertificateSigningRequest.
//!
//! The controller manager has this signer too, but its authority means nothing to real TLS. So for
//! a request that a real client approves, the verdict from here replaces the controller's.
//!
//! Source: `pkg/controller/certificates/signer`. **Not modelled.** The request's own signature, and
//! its alternative names.

use std::sync::Arc;

use jiff::{SignedDuration, Timestamp};
use serde_json::json;
use x509_parser::prelude::{FromDer, X509CertificationRequest, parse_x509_pem};

use podlab_apiserver::{Body, PatchType, Request, Subresource, User, Verb};
use podlab_model::certificates::{CertificateSigningRequest, CertificateSigningRequestSpec};
use podlab_model::{ByteString, Kind, Meta};

use super::authority::Authority;
use super::identity::IdentityError;
use super::session_channel::SessionSender;

const SIGNER: &str = "kubernetes.io/kube-apiserver-client";
const ACCOUNT: &str = "system:serviceaccount:kube-system:certificate-controller";
const CLIENT_AUTH: &str = "client auth";
const USAGES: [&str; 3] = [CLIENT_AUTH, "digital signature", "key encipherment"];
/// Source: `--cluster-signing-duration`.
const LIFETIME_MAX: SignedDuration = SignedDuration::from_hours(365 * 24);
/// Against skewed clocks. Source: `PermissiveSigningPolicy.Backdate`.
const BACKDATE: SignedDuration = SignedDuration::from_mins(5);

/// Writes the certificate or the condition `Failed`, if the request waits for this signer.
pub(crate) async fn sign_if_approved(
    request: &CertificateSigningRequest,
    authority: &Authority,
    sender: &SessionSender,
) {
    if !awaits_signer(request) {
        return;
    }

    let (path, value) = match certificate(&request.spec, authority) {
        Ok(pem) => ("/status/certificate", json!(ByteString(pem.into_bytes()))),
        Err(error) => {
            let failed = json!({
                "type": "Failed",
                "status": "True",
                "reason": "SignerValidationFailure",
                "message": error.to_string(),
            });
            let earlier = request.status.iter().flat_map(|it| it.conditions.iter().flatten());
            let conditions = earlier.map(|condition| json!(condition)).chain([failed]).collect();
            ("/status/conditions", serde_json::Value::Array(conditions))
        }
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
    let write = write.named(request.metadata.name()).part(Subresource::Status).body(patch);
    if let Some(mut call) = sender.call(write).await {
        // Dropping the call before its reply would cancel the write.
        call.next().await;
    }
}

fn awaits_signer(request: &CertificateSigningRequest) -> bool {
    let Some(status) = &request.status else { return false };
    let conditions: Vec<&str> =
        status.conditions.iter().flatten().map(|condition| &*condition.type_).collect();

    request.spec.signer_name == SIGNER
        && status.certificate.is_none()
        && conditions.contains(&"Approved")
        && !conditions.contains(&"Failed")
}

/// Why no certificate is issued. The text becomes the message of the condition `Failed`.
#[derive(Debug, thiserror::Error)]
enum SigningError {
    #[error("invalid usage for client certificate: {0}")]
    InvalidUsage(String),
    #[error("missing required usage for client certificate: {CLIENT_AUTH}")]
    MissingUsage,
    #[error("unable to parse csr: {0}")]
    Malformed(String),
    #[error("use of {SIGNER} signer with system:masters group is not allowed")]
    PrivilegedGroup,
    #[error(transparent)]
    Clock(#[from] jiff::Error),
    #[error(transparent)]
    Issue(#[from] IdentityError),
}

fn certificate(
    spec: &CertificateSigningRequestSpec,
    authority: &Authority,
) -> Result<String, SigningError> {
    let usages = spec.usages.as_deref().unwrap_or_default();
    if let Some(usage) = usages.iter().find(|usage| !USAGES.contains(&usage.as_str())) {
        return Err(SigningError::InvalidUsage(usage.clone()));
    }
    if !usages.iter().any(|usage| usage == CLIENT_AUTH) {
        return Err(SigningError::MissingUsage);
    }

    let (_, pem) = parse_x509_pem(&spec.request.0)
        .map_err(|error| SigningError::Malformed(error.to_string()))?;
    let (_, parsed) = X509CertificationRequest::from_der(&pem.contents)
        .map_err(|error| SigningError::Malformed(error.to_string()))?;
    let info = &parsed.certification_request_info;
    if info.subject.iter_organization().any(|group| group.as_str() == Ok(User::MASTERS)) {
        return Err(SigningError::PrivilegedGroup);
    }

    let lifetime = spec.expiration_seconds.map_or(LIFETIME_MAX, |seconds| {
        SignedDuration::from_secs(seconds.into()).min(LIFETIME_MAX)
    });
    #[expect(clippy::disallowed_methods, reason = "TLS checks the certificate against real time")]
    let now = Timestamp::try_from(std::time::SystemTime::now())?;
    Ok(authority.issue(info, [now - BACKDATE, now + lifetime])?)
}
