//! The signers that are built into Kubernetes: they issue the certificate of an approved
//! CertificateSigningRequest.
//!
//! Models `pkg/controller/certificates/{signer,authority}`. **Not modelled:** the cleaner of old
//! requests, and the expiry of the authority.

mod approver;
mod policy;

use podlab_client::{Caches, Controller, Ctx, Delta, Enqueue, Plan, Recorder, Subresource, Verb};
use podlab_engine::{SimDuration, SimTime};
use podlab_model::certificates::{CertificateSigningRequest, CertificateSigningRequestCondition};
use podlab_model::{ByteString, Kind, Meta, ObjectKey, time};
use podlab_x509::kubeadm::Authority;
use podlab_x509::{Digest, Extension, ExtensionValue, Fields, GeneralName, KeyUsage, Request, oid};

pub use self::approver::CertificateApprover;
use self::policy::{Refusal, Signer};

/// `--cluster-signing-duration`, in seconds as the next two.
const LIFETIME_MAX: i64 = 365 * 86_400;
/// Against skewed clocks.
const BACKDATE: i64 = 5 * 60;
/// A certificate that lives at least this long has the backdating taken off its end.
const LONG_LIFETIME: i64 = 8 * 3_600;
const SERIAL_BYTES: usize = 16;
/// The first and the longest back-off. Source: `NewCertificateController`.
const BACKOFF: (SimDuration, SimDuration) =
    (SimDuration::from_millis(200), SimDuration::from_secs(1000));

#[derive(Clone, Copy, Debug)]
pub struct CertificateSigner {
    authority: Authority,
}

impl CertificateSigner {
    /// `authority` stands for `--cluster-signing-cert-file` and `--cluster-signing-key-file`.
    #[must_use]
    pub fn new(authority: Authority) -> Self {
        Self { authority }
    }

    /// The certificate, in PEM.
    fn issue(
        &self,
        signer: Signer,
        object: &CertificateSigningRequest,
        now: SimTime,
    ) -> Result<String, Refusal> {
        let usages = object.spec.usages.as_deref().unwrap_or_default();
        let request = Request::from_pem(&object.spec.request.0).ok_or(Refusal::Malformed)?;
        signer.check(&request, usages)?;

        let now = time::timestamp(now).as_second();
        let asked = object.spec.expiration_seconds.map_or(LIFETIME_MAX, i64::from);
        let lifetime = asked.min(LIFETIME_MAX);
        let shortening = if lifetime < LONG_LIFETIME { 0 } else { BACKDATE };

        let fields = Fields {
            // The UID is as good as a random number, and takes none from the controllers' stream.
            serial: Digest::Sha256.of(object.metadata.uid().as_bytes())[..SERIAL_BYTES].to_vec(),
            issuer: self.authority.name(),
            not_before: now - BACKDATE,
            not_after: now + lifetime - shortening,
            extensions: self.extensions(&request, usages),
            subject: request.subject.as_go_writes(),
            key: request.key,
        };
        let certificate = fields.sign(self.authority.key.private(), Digest::Sha256);
        Ok(certificate.expect("the authority's key is long enough").to_pem())
    }

    /// Of the extensions that the request asks for, only the alternative names count.
    fn extensions(&self, request: &Request, usages: &[String]) -> Vec<Extension> {
        let mut key_usage = KeyUsage::default();
        let mut purposes = Vec::new();
        for usage in usages {
            match usage.as_str() {
                policy::SIGNATURE => key_usage = key_usage.and(KeyUsage::DIGITAL_SIGNATURE),
                policy::ENCIPHERMENT => key_usage = key_usage.and(KeyUsage::KEY_ENCIPHERMENT),
                // No signer allows both of these.
                policy::CLIENT => purposes = vec![oid::CLIENT_AUTH.to_vec()],
                policy::SERVER => purposes = vec![oid::SERVER_AUTH.to_vec()],
                other => unreachable!("no signer allows {other}"),
            }
        }

        let mut extensions = Vec::new();
        if key_usage != KeyUsage::default() {
            extensions.push(ExtensionValue::KeyUsage(key_usage).critical());
        }
        extensions.extend([
            ExtensionValue::ExtendedKeyUsage(purposes).optional(),
            ExtensionValue::BasicConstraints { is_authority: false, path_length: None }.critical(),
            self.authority.key_id().optional(),
        ]);

        let names = GeneralName::as_go_writes(request.alternative_names());
        if !names.is_empty() {
            extensions.push(ExtensionValue::AlternativeNames(names).optional());
        }
        extensions
    }
}

impl Controller for CertificateSigner {
    fn name(&self) -> &'static str {
        "certificatesigningrequest-signing-controller"
    }

    fn account(&self) -> &'static str {
        "certificate-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::CertificateSigningRequest]
    }

    fn on_change(&mut self, delta: &Delta, _: &Caches, enqueue: &mut Enqueue) {
        let object = delta.object();
        if !delta.is_removal() && object.get().is_some_and(|it| awaited_signer(it).is_some()) {
            enqueue.add(object.key());
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(object) = caches.get::<CertificateSigningRequest>("", &key.name) else {
            return Plan::none();
        };
        let Some(signer) = awaited_signer(object) else { return Plan::none() };

        let mut changed = CertificateSigningRequest::clone(object);
        let status = changed.status.get_or_insert_default();
        match self.issue(signer, object, ctx.now) {
            Ok(pem) => status.certificate = Some(ByteString(pem.into_bytes())),
            Err(refusal) => {
                status.conditions.get_or_insert_default().push(failure(&refusal, ctx.now));
            }
        }
        Plan::call(ctx.request_with(Verb::Update, changed).part(Subresource::Status))
    }

    fn backoff(&self) -> Option<(SimDuration, SimDuration)> {
        Some(BACKOFF)
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(*self)
    }
}

/// The built-in signer whose turn it is.
fn awaited_signer(object: &CertificateSigningRequest) -> Option<Signer> {
    let status = object.status.as_ref()?;
    let conditions: Vec<&str> = status.conditions.iter().flatten().map(|it| &*it.type_).collect();

    let is_awaited = conditions.contains(&"Approved")
        && !conditions.contains(&"Denied")
        && !conditions.contains(&"Failed")
        && status.certificate.as_ref().is_none_or(|certificate| certificate.0.is_empty());
    Signer::named(&object.spec.signer_name).filter(|_| is_awaited)
}

fn failure(refusal: &Refusal, now: SimTime) -> CertificateSigningRequestCondition {
    CertificateSigningRequestCondition {
        type_: "Failed".to_owned(),
        status: "True".to_owned(),
        reason: Some("SignerValidationFailure".to_owned()),
        message: Some(refusal.to_string()),
        last_update_time: Some(time::time(now)),
        last_transition_time: Some(time::time(now)),
    }
}
