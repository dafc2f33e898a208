//! The webhook calls of one request and their results, retained across write attempts.

use std::net::SocketAddr;

use podlab_engine::{SimDuration, Stream};
use podlab_etcd::Store;
use podlab_model::admissionregistration::WebhookClientConfig;
use podlab_model::{Meta, Object, ObjectKey};
use serde_json::{Value, json};

use super::hook::Hook;
use super::{HookName, target};
use crate::admission::attributes::Attributes;
use crate::status::Status;
use crate::stored::Stored;

/// The start of the error message for a call that returned no review.
pub(crate) const CALL_FAILED: &str = "failed to call webhook: ";

/// Identifies one webhook invocation. If the stored object changes between attempts, the key
/// differs and the webhook is called again.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum CallKey {
    /// `revision` is that of the stored object; 0 for a create.
    Admission { hook: HookName, is_mutating: bool, round: u8, revision: u64 },
    /// The JSON of a SubjectAccessReview's `spec`.
    Authorization(String),
    Conversion {
        object: ObjectKey,
        revision: u64,
        /// A hash of what the webhook may change, which admission changes within one revision.
        content: u64,
        to_version: &'static str,
    },
}

impl CallKey {
    pub(super) fn new(hook: &Hook, is_mutating: bool, round: u8, old: Option<&Object>) -> Self {
        let revision = old.map_or(0, |old| old.revision());
        Self::Admission { hook: hook.name.clone(), is_mutating, round, revision }
    }
}

/// The `response` of the review, or an error message.
pub(crate) type CallResult = Result<Value, String>;

/// A prepared webhook call.
#[derive(Clone, Debug)]
pub(crate) struct Call {
    pub(crate) key: CallKey,
    /// The address, or the resolution error.
    pub(crate) to: Result<SocketAddr, String>,
    pub(crate) host: String,
    pub(crate) ca_bundle: Vec<u8>,
    /// For error messages.
    pub(crate) url: String,
    /// Path and query.
    pub(crate) path: String,
    pub(crate) timeout: SimDuration,
    /// The UID of the review, which the response must echo.
    pub(crate) uid: String,
    /// The AdmissionReview, ConversionReview or SubjectAccessReview.
    pub(crate) body: Value,
}

impl Call {
    /// The message for a transport error.
    pub(crate) fn error_message(&self, reason: &str) -> String {
        format!("{CALL_FAILED}Post \"{}\": {reason}", self.url)
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Calls {
    /// In order of arrival.
    results: Vec<(CallKey, CallResult)>,
    /// The calls that the last attempt needs before it can continue.
    pub(crate) queued: Vec<Call>,
}

impl Calls {
    pub(crate) fn result_for(&self, key: &CallKey) -> Option<&CallResult> {
        self.results.iter().find(|(other, _)| other == key).map(|(_, result)| result)
    }

    pub(crate) fn authorization_results(&self) -> impl Iterator<Item = (&String, &CallResult)> {
        self.results.iter().filter_map(|(key, result)| match key {
            CallKey::Authorization(spec) => Some((spec, result)),
            _ => None,
        })
    }

    pub(super) fn arrival_order(&self, key: &CallKey) -> usize {
        self.results.iter().position(|(other, _)| other == key).unwrap_or(usize::MAX)
    }

    pub(crate) fn record_result(&mut self, key: CallKey, result: CallResult) {
        self.results.push((key, result));
    }

    /// Queues a call. The returned Status only aborts the attempt and never reaches the client.
    pub(super) fn enqueue(
        &mut self,
        key: CallKey,
        hook: &Hook,
        attributes: &Attributes<'_>,
        store: &Store<Stored>,
        random: &mut Stream,
    ) -> Box<Status> {
        let mut request = attributes.to_value();
        request["object"] = attributes.object.clone();
        request["oldObject"] = attributes.old.clone();
        let body = json!({
            "kind": "AdmissionReview",
            "apiVersion": "admission.k8s.io/v1",
            "request": request,
        });
        self.enqueue_review(key, &hook.client, hook.timeout, body, store, random)
    }

    /// Like `enqueue`, for any kind of review; it gets its UID here.
    pub(crate) fn enqueue_review(
        &mut self,
        key: CallKey,
        client: &WebhookClientConfig,
        timeout: SimDuration,
        mut body: Value,
        store: &Store<Stored>,
        random: &mut Stream,
    ) -> Box<Status> {
        let target = target::resolve(client, store, random);
        let uid = random.uuid();
        if let Some(request) = body.get_mut("request") {
            request["uid"] = uid.as_str().into();
        }

        let query = format!("?timeout={}s", timeout.as_secs());
        self.queued.push(Call {
            key,
            to: target.to,
            host: target.host,
            ca_bundle: client.ca_bundle.clone().unwrap_or_default().0,
            url: format!("{}{query}", target.url),
            path: format!("{}{query}", target.path),
            timeout,
            uid,
            body,
        });

        // Like that of `enqueue`, this Status only aborts the attempt.
        Box::new(Status::internal("a webhook has not answered yet"))
    }
}
