//! The interface between a component (scheduler, controller manager, kubelet) and the cluster:
//! messages in, effects out.

use std::sync::Arc;

use podlab_apiserver::server::CauseDetail;
use podlab_apiserver::{
    Body, CallId, DeleteOptions, Outcome, Request, Status, StreamChunk, User, Verb, WatchEvent,
};
use podlab_engine::{Cause, CauseId, SimDuration, SimTime, Stream, Trace};
use podlab_model::{Kind, Meta, Object};

use super::recorder::EventType;
use super::tuning::Tuning;

/// A process that works through the API: the scheduler, the controller manager, a kubelet.
pub trait Component {
    fn start(&mut self, ctx: &mut Ctx<'_>);
    /// Handles a response, watch events, a piece of a stream or a timer.
    fn handle(&mut self, incoming: Incoming, ctx: &mut Ctx<'_>);
}

#[derive(Clone, Debug)]
pub struct Identity {
    /// As causes name it: `kube-scheduler`, `kubelet node-1`.
    pub actor: Arc<str>,
    pub user: Arc<User>,
    /// The program: `kube-scheduler`, `kubelet`; the field manager of what it writes.
    pub agent: Arc<str>,
    pub host: Arc<str>,
}

#[derive(Clone, Debug)]
pub enum Incoming {
    Response {
        ticket: CallId,
        outcome: Outcome,
    },
    /// Events of an open watch, oldest first.
    Watch {
        ticket: CallId,
        events: Vec<WatchEvent>,
    },
    WatchClosed {
        ticket: CallId,
        /// Why; `None` when the connection was lost or timed out as usual.
        status: Option<Box<Status>>,
    },
    /// A piece of a log that is followed, or of what a command prints; the last one of an exec
    /// carries its exit code.
    Stream {
        ticket: CallId,
        chunk: StreamChunk,
    },
    Timer(Timer),
}

/// A timer; the component gives the two numbers their meaning.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Timer {
    /// What the timer is for. [`Timer::INFORMER`], [`Timer::QUEUE`] and [`Timer::LEASE`] belong to
    /// this crate.
    pub purpose: u16,
    /// Which informer, controller or object the timer is for.
    pub number: u64,
}

impl Timer {
    /// An informer tries again. The number is the informer's.
    pub const INFORMER: u16 = u16::MAX;
    /// A delayed key of a work queue becomes ready. The number is the controller's.
    pub(crate) const QUEUE: u16 = u16::MAX - 1;
    /// Leader election: the leader renews its lease, a candidate tries to get it.
    pub(crate) const LEASE: u16 = u16::MAX - 2;

    #[must_use]
    pub const fn new(purpose: u16, number: u64) -> Self {
        Self { purpose, number }
    }
}

/// Something that a component asks the cluster to do.
#[derive(Clone, Debug)]
pub enum Effect {
    /// Send a request. The answer comes back with the same [`CallId`].
    Request(CallId, Box<Request>),
    /// Send a request without waiting for the answer, see [`Ctx::send_and_forget`].
    Tell(Box<Request>),
    /// Close a watch or a stream.
    Cancel(CallId),
    /// Deliver the timer to the component after this time.
    Timer(SimDuration, Timer),
    /// End the process, as kube-scheduler does when it loses its lease. The text is its last log
    /// line.
    Exit(Arc<str>),
}

/// The effects of one call to a component. The cluster empties it after every call.
#[derive(Clone, Debug)]
pub struct EffectBuffer {
    last_call_id: u64,
    pub(crate) tuning: &'static Tuning,
    effects: Vec<(CauseId, Effect)>,
}

impl Default for EffectBuffer {
    fn default() -> Self {
        Self { last_call_id: 0, tuning: &Tuning::REAL, effects: Vec::new() }
    }
}

impl EffectBuffer {
    fn next_call_id(&mut self) -> CallId {
        self.last_call_id += 1;
        CallId(self.last_call_id)
    }

    /// Takes the effects in order, each with its cause.
    pub fn take(&mut self) -> Vec<(CauseId, Effect)> {
        std::mem::take(&mut self.effects)
    }
}

/// What a component can use during one call.
pub struct Ctx<'a> {
    pub now: SimTime,
    /// What led to this call. Requests and timers inherit it; a component that handles several
    /// things in one call sets it for each.
    pub cause: CauseId,
    pub random: &'a mut Stream,
    pub trace: &'a mut Trace,
    pub identity: &'a Identity,
    /// Collects the effects of the call. Only the methods of this type use it.
    pub desk: &'a mut EffectBuffer,
}

impl Ctx<'_> {
    /// The delays and the event filter that this component is given.
    #[must_use]
    pub fn tuning(&self) -> &'static Tuning {
        self.desk.tuning
    }

    /// Whether Events of this type are written. Check it before building an expensive message.
    #[must_use]
    pub fn writes_events(&self, event_type: EventType) -> bool {
        self.tuning().events.passes(event_type)
    }

    /// Sends a request. Its answer arrives with the ID that this returns.
    pub fn send(&mut self, request: Request) -> CallId {
        let id = self.desk.next_call_id();
        self.emit(Effect::Request(id, Box::new(request)));
        id
    }

    /// Sends a request whose answer does not matter, as for Events.
    pub fn send_and_forget(&mut self, request: Request) {
        self.emit(Effect::Tell(Box::new(request)));
    }

    /// A request with this component's user and user agent.
    #[must_use]
    pub fn request(&self, verb: Verb, kind: Kind, namespace: &str) -> Request {
        Request::new(&self.identity.user, &self.identity.agent, verb, kind, namespace)
    }

    /// A request that deletes this object, in the background and with the default grace period of
    /// its kind.
    #[must_use]
    pub fn deletion(&self, kind: Kind, metadata: &impl Meta) -> Request {
        let request =
            self.request(Verb::Delete, kind, metadata.namespace()).named(metadata.shared_name());
        request.body(Body::Delete(DeleteOptions::default()))
    }

    /// A request with this object as its body.
    #[must_use]
    pub fn request_with(&self, verb: Verb, object: impl Into<Object>) -> Request {
        self.request_with_object(verb, object.into())
    }

    /// Not generic, so that it is compiled once and not for every kind.
    fn request_with_object(&self, verb: Verb, object: Object) -> Request {
        let request = self.request(verb, object.kind(), object.namespace());
        request.named(object.shared_name()).body(Body::Object(object))
    }

    pub(crate) fn cancel(&mut self, id: CallId) {
        self.emit(Effect::Cancel(id));
    }

    /// Delivers `timer` to this component after `span`.
    pub fn timer(&mut self, span: SimDuration, timer: Timer) {
        self.emit(Effect::Timer(span, timer));
    }

    pub fn exit(&mut self, last_log_line: impl Into<Arc<str>>) {
        self.emit(Effect::Exit(last_log_line.into()));
    }

    fn emit(&mut self, effect: Effect) {
        self.desk.effects.push((self.cause, effect));
    }

    /// Records an action of this component in the trace, and makes it the cause of what follows.
    pub fn record(
        &mut self,
        verb: &'static str,
        object: impl Into<Arc<str>>,
        text: impl Into<Arc<str>>,
    ) -> CauseId {
        if self.trace.is_recording() {
            let cause = self.new_cause(verb, object.into(), text.into());
            self.cause = self.trace.record(cause);
        }
        self.cause
    }

    /// Like [`Self::record`], for an action that programs read from the trace. Its verb and text
    /// come from the detail.
    pub fn record_detail(&mut self, object: impl Into<Arc<str>>, detail: CauseDetail) -> CauseId {
        if self.trace.is_recording() {
            let cause = self.new_cause(detail.verb(), object.into(), detail.to_string().into());
            self.cause = self.trace.record_with(cause, detail);
        }
        self.cause
    }

    fn new_cause(&self, verb: &'static str, object: Arc<str>, text: Arc<str>) -> Cause {
        let actor = Arc::clone(&self.identity.actor);
        Cause { parent: self.cause, at: self.now, actor, verb, object, text }
    }

    /// Like [`Ctx::record`], with a value that readers of the trace can ask for in place of the text.
    pub fn record_with<D: std::any::Any + PartialEq + Send + Sync>(
        &mut self,
        verb: &'static str,
        object: Arc<str>,
        text: Arc<str>,
        detail: D,
    ) {
        if self.trace.is_recording() {
            let cause = self.new_cause(verb, object, text);
            self.cause = self.trace.record_with(cause, detail);
        }
    }
}
