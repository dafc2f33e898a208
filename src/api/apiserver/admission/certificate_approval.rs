//! CertificateApproval: whoever decides on a signing request needs the verb `approve` on its
//! signer.
//!
//! Source: `plugin/pkg/admission/certificates/approval`.

use podlab_model::certificates::CertificateSigningRequest;

use super::AdmissionCtx;
use crate::authorization::Attributes;
use crate::status::Status;

pub(crate) fn validate_approval(
    request: &CertificateSigningRequest,
    ctx: &AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    let signer = &request.spec.signer_name;
    // The right may be granted for one signer, or for all signers of its domain.
    let whole_domain = format!("{}/*", signer.split('/').next().unwrap_or_default());
    if may_approve(signer, ctx) || may_approve(&whole_domain, ctx) {
        return Ok(());
    }

    let reason = format!("user not permitted to approve requests with signerName {signer:?}");
    Err(Box::new(Status::forbidden(ctx.request.kind, &ctx.request.name, &reason)))
}

fn may_approve(signer: &str, ctx: &AdmissionCtx<'_>) -> bool {
    let attributes = Attributes::resource(
        &ctx.request.user,
        "approve",
        "certificates.k8s.io",
        "signers",
        signer,
    );
    ctx.authorizer.authorize(&attributes, ctx.store).is_ok()
}
