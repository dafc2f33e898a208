//! CertificateSigningRequests and their `approval` subresource.
//!
//! Source:
//! `pkg/registry/certificates/certificates/strategy.go`, `pkg/apis/certificates/validation`.
//!
//! **Simplified:** only signatures by RSA and P-256 keys are checked, and the error about a request
//! that cannot be parsed has fewer details.

use podlab_engine::SimTime;
use podlab_model::certificates::{
    CertificateSigningRequest, CertificateSigningRequestCondition, CertificateSigningRequestStatus,
};
use podlab_model::{Kind, Meta, Object, names, time};
use podlab_x509::{PublicKey, Request, pem};
use serde_json::json;

use super::{Strategy, metadata};
use crate::field_errors::Errors;
use crate::request::User;
use crate::status::Status;

const SIGNER_ACCOUNT: &str = "system:serviceaccount:kube-system:certificate-controller";
/// Source: `validateCertificateSigningRequest`.
const EXPIRATION_SECONDS_MIN: i32 = 600;
/// Room for a domain, a namespace and the name of an object.
const SIGNER_LENGTH_MAX: usize = 571;
/// Source: `allValidUsages`.
const USAGES: [&str; 23] = [
    "any",
    "cert sign",
    "client auth",
    "code signing",
    "content commitment",
    "crl sign",
    "data encipherment",
    "decipher only",
    "digital signature",
    "email protection",
    "encipher only",
    "ipsec end system",
    "ipsec tunnel",
    "ipsec user",
    "key agreement",
    "key encipherment",
    "microsoft sgc",
    "netscape sgc",
    "ocsp signing",
    "s/mime",
    "server auth",
    "signing",
    "timestamping",
];
/// Conditions that an update may not remove.
const PERMANENT_CONDITIONS: [&str; 3] = ["Approved", "Denied", "Failed"];

impl Strategy for CertificateSigningRequest {
    fn validate_name(name: &str) -> Vec<String> {
        names::path_segment_name(name)
    }

    fn prepare_for_create(&mut self, _now: SimTime) {
        self.status = Some(CertificateSigningRequestStatus::default());
    }

    // The spec is immutable: changes to it are dropped, not rejected.
    fn prepare_for_update(&mut self, old: &Self) {
        self.spec.clone_from(&old.spec);
        self.status.clone_from(&old.status);
    }

    fn take_status(&mut self, from: &Self) {
        self.status.clone_from(&from.status);
    }

    fn validate(&self, errors: &mut Errors) {
        let spec = &self.spec;
        if let Err(error) = check_request(&spec.request.0) {
            errors.invalid("spec.request", json!(spec.request), error.to_string());
        }

        let usages = spec.usages.as_deref().unwrap_or_default();
        if usages.is_empty() {
            errors.required("spec.usages", "");
        }
        for (index, usage) in usages.iter().enumerate() {
            errors.one_of(format_args!("spec.usages[{index}]"), Some(usage), &USAGES);
            if usages[..index].contains(usage) {
                errors.duplicate(format_args!("spec.usages[{index}]"), usage.as_str());
            }
        }

        validate_signer(&spec.signer_name, errors);

        if let Some(seconds) =
            spec.expiration_seconds.filter(|seconds| *seconds < EXPIRATION_SECONDS_MIN)
        {
            errors.invalid(
                "spec.expirationSeconds",
                seconds,
                "may not specify a duration less than 600 seconds (10 minutes)",
            );
        }
    }
}

/// Source: `ValidateSignerName`.
fn validate_signer(signer: &str, errors: &mut Errors) {
    const FIELD: &str = "spec.signerName";
    if signer.is_empty() {
        return errors.required(FIELD, "");
    }
    if signer == "kubernetes.io/legacy-unknown" {
        let detail = "the legacy signerName is not allowed via this API version";
        return errors.invalid(FIELD, signer, detail);
    }
    let Some((domain, path)) = signer.split_once('/').filter(|(_, path)| !path.contains('/'))
    else {
        let detail =
            "must be a fully qualified domain and path of the form 'example.com/signer-name'";
        return errors.invalid(FIELD, signer, detail);
    };

    if domain.len() > names::SUBDOMAIN_LENGTH_MAX {
        errors.too_long(FIELD, names::SUBDOMAIN_LENGTH_MAX);
    }
    errors.all_invalid(FIELD, domain, first_bad_label(domain, names::dns1123_label));
    if !domain.contains('.') {
        let detail = "should be a domain with at least two segments separated by dots";
        errors.invalid(FIELD, domain, detail);
    }

    errors.all_invalid(FIELD, path, first_bad_label(path, names::dns1123_subdomain));
    if signer.len() > SIGNER_LENGTH_MAX {
        errors.too_long(FIELD, SIGNER_LENGTH_MAX);
    }
}

/// The messages for the first of the parts between dots that breaks `rule`.
fn first_bad_label(text: &str, rule: metadata::NameRule) -> Vec<String> {
    let Some(label) = text.split('.').find(|label| !rule(label).is_empty()) else {
        return Vec::new();
    };
    rule(label).iter().map(|message| format!("validating label {label:?}: {message}")).collect()
}

/// Why `spec.request` is refused, in the words of Go's libraries.
#[derive(Debug, thiserror::Error)]
enum RequestError {
    #[error("PEM block type must be CERTIFICATE REQUEST")]
    NoBlock,
    #[error("asn1: syntax error: sequence truncated")]
    Empty,
    #[error("asn1: syntax error: data truncated")]
    Damaged,
    #[error("crypto/rsa: verification error")]
    RsaSignature,
    #[error("x509: ECDSA verification failure")]
    EcdsaSignature,
}

/// Source: `validateCSR`.
fn check_request(file: &[u8]) -> Result<(), RequestError> {
    let first = pem::decode(file).into_iter().next();
    let block =
        first.filter(|it| it.label == "CERTIFICATE REQUEST").ok_or(RequestError::NoBlock)?;
    if block.der.is_empty() {
        return Err(RequestError::Empty);
    }

    let request = Request::from_der(&block.der).ok_or(RequestError::Damaged)?;
    if request.signed.digest().is_none() || request.is_authentic() {
        return Ok(());
    }
    match request.key {
        PublicKey::Rsa(_) => Err(RequestError::RsaSignature),
        PublicKey::P256(_) => Err(RequestError::EcdsaSignature),
        PublicKey::Other(_) => Ok(()),
    }
}

/// A signer may add its certificate once, and may not decide. Source:
/// `ValidateCertificateSigningRequestStatusUpdate`.
pub(super) fn validate_status(
    new: &CertificateSigningRequest,
    old: &CertificateSigningRequest,
    errors: &mut Errors,
) {
    const FIELD: &str = "status.certificate";
    let is_changed = certificate_of(new) != certificate_of(old);
    if is_changed && let Some(detail) = certificate_error(certificate_of(new)) {
        errors.invalid(FIELD, "<certificate data>", detail);
    }

    validate_conditions(conditions_of(new), conditions_of(old), errors);
    for type_ in ["Approved", "Denied"] {
        if has_condition(conditions_of(new), type_) && !has_condition(conditions_of(old), type_) {
            let detail = format!("updates may not add a condition of type {type_:?}");
            errors.forbidden("status.conditions", &detail);
        }
    }

    if is_changed && !certificate_of(old).is_empty() {
        errors.forbidden(FIELD, "updates may not modify existing certificate content");
    }
}

/// What a status update by `user` is validated against, if not the stored object. The signer of
/// `podlab serve` may replace the controller's certificate, which real TLS would refuse. It has the
/// controller's name, but unlike the controller it is a superuser.
pub(crate) fn unsigned_for(user: &User, old: &Object) -> Option<Object> {
    let Object::CertificateSigningRequest(old) = old else { return None };
    if &*user.name != SIGNER_ACCOUNT || !user.is_in(User::MASTERS) {
        return None;
    }

    let mut unsigned = CertificateSigningRequest::clone(old);
    unsigned.status.as_mut()?.certificate = None;
    Some(unsigned.into())
}

fn certificate_of(request: &CertificateSigningRequest) -> &[u8] {
    let certificate = request.status.as_ref().and_then(|status| status.certificate.as_ref());
    certificate.map_or(&[], |bytes| &bytes.0)
}

/// Source: `validateCertificate`.
fn certificate_error(file: &[u8]) -> Option<String> {
    let blocks = pem::decode(file);
    if blocks.is_empty() && !file.is_empty() {
        return Some("must contain at least one CERTIFICATE PEM block".to_owned());
    }

    let other = blocks.iter().find(|block| block.label != "CERTIFICATE")?;
    Some(format!("only CERTIFICATE PEM blocks are allowed, found {:?}", other.label))
}

/// Overwrites the user fields of the spec with the authenticated user.
pub(crate) fn set_requester(request: &mut CertificateSigningRequest, user: &User) {
    let spec = &mut request.spec;
    spec.username = Some(user.name.to_string());
    spec.uid = Some(user.uid.to_string()).filter(|uid| !uid.is_empty());
    spec.groups = Some(texts(&user.groups)).filter(|groups| !groups.is_empty());

    spec.extra = None;
    for (key, values) in &user.extra {
        spec.extra.get_or_insert_default().insert(key.to_string(), texts(values));
    }
}

fn texts(shared: &[std::sync::Arc<str>]) -> Vec<String> {
    shared.iter().map(ToString::to_string).collect()
}

fn conditions_of(request: &CertificateSigningRequest) -> &[CertificateSigningRequestCondition] {
    request.status.as_ref().and_then(|status| status.conditions.as_deref()).unwrap_or_default()
}

/// Applies an update of the `approval` subresource, which changes only the metadata and the
/// conditions.
///
/// # Errors
/// 422 for a decision that contradicts itself or an earlier one.
pub(crate) fn update_approval(
    sent: &CertificateSigningRequest,
    old: &CertificateSigningRequest,
    now: SimTime,
) -> Result<CertificateSigningRequest, Box<Status>> {
    let mut conditions = conditions_of(sent).to_vec();
    let before = conditions_of(old);
    for condition in &mut conditions {
        populate_timestamps(condition, before, now);
    }

    let mut errors = Errors::default();
    metadata::validate_update(&sent.metadata, &old.metadata, &mut errors);
    validate_conditions(&conditions, before, &mut errors);
    if !errors.is_empty() {
        return Err(Box::new(
            errors.into_status(Kind::CertificateSigningRequest, old.metadata.name()),
        ));
    }

    let mut result = old.clone();
    result.metadata.clone_from(&sent.metadata);
    result.status.get_or_insert_default().conditions =
        Some(conditions).filter(|conditions| !conditions.is_empty());
    Ok(result)
}

/// Source: `populateConditionTimestamps`.
fn populate_timestamps(
    condition: &mut CertificateSigningRequestCondition,
    before: &[CertificateSigningRequestCondition],
    now: SimTime,
) {
    condition.last_update_time.get_or_insert_with(|| time::time(now));
    if condition.last_transition_time.is_none() {
        let same = before
            .iter()
            .find(|one| one.type_ == condition.type_ && one.status == condition.status);
        let since = same.and_then(|one| one.last_transition_time.clone());
        condition.last_transition_time = Some(since.unwrap_or_else(|| time::time(now)));
    }
}

/// Source: `validateConditions`, `ValidateCertificateSigningRequestApprovalUpdate`.
fn validate_conditions(
    new: &[CertificateSigningRequestCondition],
    old: &[CertificateSigningRequestCondition],
    errors: &mut Errors,
) {
    const FIELD: &str = "status.conditions";
    let mut decision = None;
    for (index, condition) in new.iter().enumerate() {
        let type_ = condition.type_.as_str();
        if type_.is_empty() {
            errors.required(format_args!("{FIELD}[{index}].type"), "");
        }
        if new[..index].iter().any(|one| one.type_ == type_) {
            errors.duplicate(format_args!("{FIELD}[{index}].type"), type_);
        }

        let states: &[&str] = if PERMANENT_CONDITIONS.contains(&type_) {
            &["True"]
        } else {
            &["False", "True", "Unknown"]
        };
        if condition.status.is_empty() {
            errors.required(format_args!("{FIELD}[{index}].status"), "");
        } else {
            errors.one_of(format_args!("{FIELD}[{index}].status"), Some(&condition.status), states);
        }

        if matches!(type_, "Approved" | "Denied")
            && decision.replace(type_).is_some_and(|other| other != type_)
        {
            errors.invalid(FIELD, type_, "Approved and Denied conditions are mutually exclusive");
        }
    }

    // A decision is final: it cannot be taken back by leaving it out.
    for type_ in PERMANENT_CONDITIONS {
        if has_condition(old, type_) && !has_condition(new, type_) {
            errors.forbidden(
                FIELD,
                &format!("updates may not remove a condition of type \"{type_}\""),
            );
        }
    }
}

fn has_condition(conditions: &[CertificateSigningRequestCondition], type_: &str) -> bool {
    conditions.iter().any(|condition| condition.type_ == type_)
}
