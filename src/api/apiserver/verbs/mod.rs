//! The verb handlers. Given an object's current state, each returns a response or a transaction to
//! propose.
//!
//! Handlers do not modify the store. If the transaction finds that the object has changed, the
//! server calls them again with the live state (upstream's `GuaranteedUpdate`).

mod apply;
pub(super) mod binding;
pub(super) mod cause_detail;
pub(super) mod cause_verb;
pub(super) mod create;
pub(super) mod delete;
pub(super) mod eviction;
pub(super) mod get;
pub(super) mod list;
mod ownership;
pub(super) mod patch;
pub(super) mod proxy;
pub(super) mod review;
pub(super) mod scale;
mod summary;
pub(super) mod token;
pub(super) mod update;

use std::cell::RefCell;
use std::sync::Arc;

use podlab_engine::{Cause, CauseId, SimTime, Stream, Trace};
use podlab_etcd::{Key, KeyValue, LeaseId, Revision, Store, Txn};
use podlab_model::feature_gates::FeatureGates;
use podlab_model::{Object, ObjectKey};

use super::admission::cache::AdmissionCache;
use super::admission::resource_quota::Charge;
use super::admission::webhook::calls::Calls;
use super::admission::{AdmissionCtx, TaintedNodes};
use super::audit::Annotations;
use super::authentication::Tokens;
use super::authorization::Authorizer;
use super::conversion::{self, Converter};
use super::effect::Inbound;
use super::encryption::Encryption;
use super::pod_interner::PodInterner;
use super::preview::{Objection, Preview};
use super::request::Payload;
use super::status::Status;
use super::stored::{Record, Stored};
use cause_detail::Action;

/// The etcd entry under the request's key, if any.
pub(super) type CurrentEntry = Option<Arc<KeyValue<Stored>>>;

/// The context of one write attempt.
pub(super) struct WriteCtx<'a> {
    pub(super) now: SimTime,
    pub(super) store: &'a Store<Stored>,
    pub(super) inbound: &'a Inbound,
    pub(super) random: &'a mut Stream,
    pub(super) warnings: &'a mut Vec<Arc<str>>,
    /// The object of a component's create request, moved out of the request so that it can be
    /// modified without a copy. A rejection puts it back here.
    pub(super) owned_body: Option<Object>,
    pub(super) trace: &'a mut Trace,
    /// The cause recorded by an earlier attempt.
    pub(super) cause: &'a mut Option<CauseId>,
    /// The etcd lease for Events.
    pub(super) lease: Option<LeaseId>,
    pub(super) interner: &'a mut PodInterner,
    pub(super) gates: FeatureGates,
    pub(super) tainted_nodes: TaintedNodes,
    pub(super) authorizer: &'a Authorizer,
    pub(super) tokens: &'a Tokens,
    pub(super) encryption: &'a Encryption,
    /// Those of the request's audit event, if it has one.
    pub(super) annotations: Option<&'a mut Annotations>,
    /// Whether any admission webhook or policy exists.
    pub(super) has_dynamic_admission: bool,
    /// The webhook calls made so far for this request.
    pub(super) calls: &'a mut Calls,
    /// `None` while it must not be used.
    pub(super) admission_cache: Option<&'a mut AdmissionCache>,
    /// Where the rules say why they refuse, if the request is only a preview.
    pub(super) preview: Option<&'a RefCell<Preview>>,
}

/// The result of a write attempt.
pub(super) enum Step {
    /// There is nothing to store.
    Respond(Payload),
    Write(Box<Write>),
}

/// A transaction and the reply to send when it commits.
#[derive(Clone, Debug)]
pub(super) struct Write {
    pub(super) txn: Txn<Stored>,
    /// The key whose value an unsuccessful transaction reads.
    pub(super) key: Key,
    pub(super) has_generated_name: bool,
    pub(super) body: Option<TakenBody>,
    pub(super) reply: Reply,
    /// Quota charges that must commit before the transaction.
    pub(super) charges: Vec<Charge>,
}

/// The object of a request that is stored without a copy. The request gives it up, and gets it back
/// for a retry.
#[derive(Clone, Debug)]
pub(super) struct TakenBody {
    pub(super) value: Stored,
    /// The resourceVersion with which it was sent.
    pub(super) revision: Option<Revision>,
}

impl Write {
    /// The name of the object.
    pub(super) fn name(&self) -> &str {
        self.key.rsplit_once('/').expect("the key of an object is a path").1
    }
}

/// The response to send when a transaction commits.
#[derive(Clone, Debug)]
pub(super) enum Reply {
    /// The object as it was written.
    Written,
    /// The scale of the object as it was written.
    Scale,
    /// A payload computed in advance.
    Fixed(Box<Payload>),
}

impl WriteCtx<'_> {
    pub(super) fn admission_ctx(&mut self) -> AdmissionCtx<'_> {
        AdmissionCtx {
            request: &self.inbound.request,
            store: self.store,
            random: self.random,
            warnings: self.warnings,
            has_dynamic_admission: self.has_dynamic_admission,
            tainted_nodes: self.tainted_nodes,
            authorizer: self.authorizer,
            annotations: self.annotations.as_deref_mut(),
            calls: self.calls,
            cache: self.admission_cache.as_deref_mut(),
            preview: self.preview,
        }
    }

    pub(super) fn converter(&mut self) -> Converter<'_> {
        Converter { store: self.store, random: self.random, calls: self.calls }
    }

    /// The entry with a custom resource as the client would read it.
    pub(super) fn in_requested_version(
        &mut self,
        current: &CurrentEntry,
    ) -> Result<CurrentEntry, Box<Status>> {
        let kind = self.inbound.request.kind;
        let outdated = object_of(current).filter(|object| conversion::is_needed(object, kind));
        let (Some(entry), Some(mut object)) = (current, outdated) else {
            return Ok(current.clone());
        };

        self.converter().convert(&mut object, kind)?;
        let value = Stored::with_ownership(
            Record::Object(object),
            entry.value.cause(),
            entry.value.ownership().clone(),
        );
        Ok(Some(Arc::new(KeyValue { value, ..KeyValue::clone(entry) })))
    }

    /// Records the write in the causal trace; retries reuse the same cause. `entry` is what the
    /// write replaces. `text` describes a plain action.
    pub(super) fn record_cause(
        &mut self,
        action: Action,
        object: &Object,
        entry: Option<&KeyValue<Stored>>,
        text: &dyn Fn() -> String,
    ) -> CauseId {
        self.record_cause_of(action, &|| object.key(), entry, text)
    }

    /// Like [`Self::record_cause`], without the object.
    pub(super) fn record_cause_of(
        &mut self,
        action: Action,
        key: &dyn Fn() -> ObjectKey,
        entry: Option<&KeyValue<Stored>>,
        text: &dyn Fn() -> String,
    ) -> CauseId {
        if let Some(cause) = *self.cause {
            return cause;
        }
        if !self.trace.is_recording() {
            return *self.cause.insert(self.inbound.cause);
        }

        // Most of the trace is the renewals of the same leases, so a write shares the path of its
        // object with the write before.
        let path = key().path();
        let object = match entry.and_then(|entry| self.trace.get(entry.value.cause())) {
            Some(previous) if *previous.object == *path => Arc::clone(&previous.object),
            _ => path.as_str().into(),
        };

        let id = match action {
            Action::Plain(verb) => self.trace.record(self.new_cause(verb, object, text())),
            Action::Detailed(detail) => {
                let cause = self.new_cause(detail.verb(), object, detail.to_string());
                self.trace.record_with(cause, detail)
            }
        };
        *self.cause.insert(id)
    }

    fn new_cause(&self, verb: &'static str, object: Arc<str>, text: String) -> Cause {
        // Most texts are empty, and the default needs no allocation.
        let text = if text.is_empty() { Arc::default() } else { text.into() };
        let actor = Arc::clone(&self.inbound.actor);
        Cause { parent: self.inbound.cause, at: self.now, actor, verb, object, text }
    }

    /// Whether the user may grant what this role or binding grants.
    pub(super) fn check_escalation(
        &self,
        object: &Object,
        old: Option<&Object>,
    ) -> Result<(), Box<Status>> {
        let checked =
            self.authorizer.check_escalation(object, old, &self.inbound.request, self.store);
        if let (Err(_), Some(preview)) = (&checked, self.preview) {
            preview.borrow_mut().objection = Some(Objection::Escalation);
        }
        checked
    }

    /// 404 about the object of the request.
    pub(super) fn not_found(&self) -> Box<Status> {
        let request = &self.inbound.request;
        Box::new(Status::not_found(request.kind, &request.name))
    }

    pub(super) fn is_dry_run(&self) -> bool {
        self.inbound.request.options.dry_run
    }
}

/// The object behind an entry, with its revision.
pub(super) fn object_of(current: &CurrentEntry) -> Option<Object> {
    Stored::read(current.as_deref()?)
}

impl Step {
    pub(super) fn with_reply(self, reply: Reply) -> Self {
        match self {
            Self::Write(mut write) => {
                write.reply = reply;
                Self::Write(write)
            }
            // A dry run gets the same response as a real write.
            Self::Respond(response) => match reply {
                Reply::Fixed(payload) => Self::Respond(*payload),
                _ => Self::Respond(response),
            },
        }
    }
}

impl From<Write> for Step {
    fn from(write: Write) -> Self {
        Self::Write(Box::new(write))
    }
}

impl From<Payload> for Step {
    fn from(payload: Payload) -> Self {
        Self::Respond(payload)
    }
}
