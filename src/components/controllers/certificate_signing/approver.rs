//! Approves a kubelet's request for a client certificate, if whoever asks may have one.
//!
//! Models `pkg/controller/certificates/approver/sarapprove.go`.

use std::sync::Arc;

use podlab_client::{
    Caches, Call, Controller, Ctx, Delta, Enqueue, Outcome, Payload, Plan, Recorder, Subresource,
    Verb, Verdict,
};
use podlab_engine::{SimDuration, SortedMap};
use podlab_model::authorization::{
    ResourceAttributes, SubjectAccessReview, SubjectAccessReviewSpec,
};
use podlab_model::certificates::{CertificateSigningRequest, CertificateSigningRequestCondition};
use podlab_model::{Kind, ObjectKey};
use podlab_x509::Request;

use super::policy::Signer;

const SIGNER: &str = "kubernetes.io/kube-apiserver-client-kubelet";

#[derive(Clone, Debug, Default)]
pub struct CertificateApprover {
    /// The requests whose reviews are on their way.
    reviewed: SortedMap<Arc<str>, Review>,
}

#[derive(Clone, Debug)]
struct Review {
    request: Arc<CertificateSigningRequest>,
    /// The message of the approval, once a review has allowed it.
    approval: Option<&'static str>,
}

/// A permission that gets a request approved.
struct Permission {
    subresource: &'static str,
    message: &'static str,
}

/// The first is only for a node that asks for its own name.
const PERMISSIONS: [Permission; 2] = [
    Permission {
        subresource: "selfnodeclient",
        message: "Auto approving self kubelet client certificate after SubjectAccessReview.",
    },
    Permission {
        subresource: "nodeclient",
        message: "Auto approving kubelet client certificate after SubjectAccessReview.",
    },
];

fn is_undecided(object: &CertificateSigningRequest) -> bool {
    let mut conditions = object.status.iter().flat_map(|status| status.conditions.iter().flatten());
    let certificate = object.status.as_ref().and_then(|status| status.certificate.as_ref());
    object.spec.signer_name == SIGNER
        && certificate.is_none_or(|certificate| certificate.0.is_empty())
        && !conditions.any(|condition| matches!(&*condition.type_, "Approved" | "Denied"))
}

fn review(object: &CertificateSigningRequest, permission: &Permission) -> SubjectAccessReview {
    let attributes = ResourceAttributes {
        group: Some("certificates.k8s.io".into()),
        resource: Some("certificatesigningrequests".into()),
        subresource: Some(permission.subresource.into()),
        verb: Some("create".into()),
        ..ResourceAttributes::default()
    };
    let spec = SubjectAccessReviewSpec {
        user: object.spec.username.clone(),
        uid: object.spec.uid.clone(),
        groups: object.spec.groups.clone(),
        extra: object.spec.extra.clone(),
        resource_attributes: Some(attributes),
        ..SubjectAccessReviewSpec::default()
    };
    SubjectAccessReview { spec, ..SubjectAccessReview::default() }
}

impl Controller for CertificateApprover {
    fn name(&self) -> &'static str {
        "certificatesigningrequest-approving-controller"
    }

    fn account(&self) -> &'static str {
        "certificate-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::CertificateSigningRequest]
    }

    fn on_change(&mut self, delta: &Delta, _: &Caches, enqueue: &mut Enqueue) {
        let object = delta.object().get::<CertificateSigningRequest>();
        if !delta.is_removal() && object.is_some_and(|object| is_undecided(object)) {
            enqueue.add(delta.object().key());
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let object = caches.get::<CertificateSigningRequest>("", &key.name);
        let Some(object) = object.filter(|object| is_undecided(object)) else {
            return Plan::none();
        };

        let signer = Signer::named(SIGNER).expect("it is built in");
        let usages = object.spec.usages.as_deref().unwrap_or_default();
        let request = Request::from_pem(&object.spec.request.0);
        let Some(request) = request.filter(|request| signer.check(request, usages).is_ok()) else {
            return Plan::none();
        };

        let is_own = object.spec.username.as_deref() == Some(&request.subject.common_name());
        let mut plan = Plan::none();
        for (tag, permission) in (0..).zip(&PERMISSIONS).skip(usize::from(!is_own)) {
            let request = ctx.request_with(Verb::Create, review(object, permission));
            plan = plan.stage(vec![Call { request, tag }]);
        }

        let review = Review { request: Arc::clone(object), approval: None };
        self.reviewed.insert(Arc::clone(&key.name), review);
        plan
    }

    fn on_outcome(
        &mut self,
        key: &ObjectKey,
        call: &Call,
        outcome: &Outcome,
        _: &mut Recorder,
        _: &mut Ctx<'_>,
    ) -> Verdict {
        if let Ok(Payload::Object(object)) = outcome.as_ref().map(|response| &response.payload)
            && let Some(answer) = object.get::<SubjectAccessReview>()
            && answer.status.as_ref().is_some_and(|status| status.allowed)
            && let Some(review) = self.reviewed.get_mut(&key.name)
        {
            review.approval.get_or_insert(PERMISSIONS[call.tag as usize].message);
        }
        Verdict::from_outcome(outcome, Verdict::Continue)
    }

    fn next_plan(
        &mut self,
        key: &ObjectKey,
        _: Verdict,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(Review { request, approval }) = self.reviewed.remove(&key.name) else {
            return Plan::none();
        };
        // The user may get the permission later.
        let Some(message) = approval else { return Plan::failed() };

        let mut approved = Arc::unwrap_or_clone(request);
        let status = approved.status.get_or_insert_default();
        status.conditions.get_or_insert_default().push(CertificateSigningRequestCondition {
            type_: "Approved".into(),
            status: "True".into(),
            reason: Some("AutoApproved".into()),
            message: Some(message.into()),
            ..CertificateSigningRequestCondition::default()
        });
        Plan::call(ctx.request_with(Verb::Update, approved).part(Subresource::Approval))
    }

    fn backoff(&self) -> Option<(SimDuration, SimDuration)> {
        Some(super::BACKOFF)
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}
