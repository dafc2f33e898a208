//! CertificateSubjectRestriction: nobody may ask for a client certificate in `system:masters`,
//! which no authoriser could take back.
//!
//! Source: `plugin/pkg/admission/certificates/subjectrestriction`.

use podlab_model::certificates::CertificateSigningRequest;
use podlab_x509::Request;

use super::AdmissionCtx;
use crate::request::User;
use crate::status::Status;

const CLIENT_SIGNER: &str = "kubernetes.io/kube-apiserver-client";

pub(super) fn validate(
    object: &CertificateSigningRequest,
    ctx: &AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    if object.spec.signer_name != CLIENT_SIGNER {
        return Ok(());
    }

    // The signer refuses a request that cannot be read.
    let Some(request) = Request::from_pem(&object.spec.request.0) else { return Ok(()) };
    if !request.subject.organizations().iter().any(|group| group == User::MASTERS) {
        return Ok(());
    }

    let reason = format!("use of {CLIENT_SIGNER} signer with system:masters group is not allowed");
    let name = object.metadata.name.as_deref().unwrap_or_default();
    Err(Box::new(Status::forbidden(ctx.request.kind, name, &reason)))
}
