//! CertificateApproval: whoever decides on a signing request needs the verb `approve` on its
//! signer.
//!
//! Source: `plugin/pkg/admission/certificates/approval`.

use crate::authorization::Attributes;
use crate::status::Status;
use podlab_model::certificates::CertificateSigningRequest;

use super::AdmissionCtx;

pub(crate) fn validate_approval(
    request: &CertificateSigningRequest,
    ctx: &AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    let signer = &request.spec.signer_name;
    // The right may be granted for one signer, or for all signers of its domain.
    let whole_domain = format!("{}/*", signer.split('/').next().unwrap_or_default());
    let may_approve = |name: &str| {
        let attributes = Attributes::resource(
            &ctx.request.user,
            "approve",
            "certificates.k8s.io",
            "signers",
            name,
        );
        ctx.authorizer.authorize(&attributes, ctx.store).is_ok()
    };
    if may_approve(signer) || may_approve(&whole_domain) {
        return Ok(());
    }

    let reason = format!("user not permitted to approve requests with signerName {signer:?}");
    Err(Box::new(Status::forbidden(ctx.request.kind, &ctx.request.name, &reason)))
}
