//! What every part of the cluster may do: read the clock, schedule signals and record causes.

use podlab_apiserver::server::CauseDetail;
use podlab_apiserver::{CallId, Outcome};
use podlab_client::Incoming;
use podlab_engine::{Agenda, Cause, CauseId, SimDuration, SimTime, Trace};
use podlab_machine::cri::OutgoingResult;

use crate::actor::Actor;
use crate::networking::hop::{Hop, Origin};
use crate::signal::Signal;

/// The clock, the agenda and the trace of a cluster, borrowed while it handles one signal.
pub(crate) struct Timeline<'a> {
    now: SimTime,
    agenda: &'a mut Agenda<Signal>,
    trace: &'a mut Trace,
}

impl<'a> Timeline<'a> {
    pub(crate) fn new(now: SimTime, agenda: &'a mut Agenda<Signal>, trace: &'a mut Trace) -> Self {
        Self { now, agenda, trace }
    }

    pub(crate) fn now(&self) -> SimTime {
        self.now
    }

    /// For components, which record their own causes.
    pub(crate) fn trace(&mut self) -> &mut Trace {
        self.trace
    }

    pub(crate) fn record(
        &mut self,
        parent: CauseId,
        actor: &str,
        verb: &'static str,
        object: &str,
        text: &str,
    ) -> CauseId {
        let object = object.into();
        let text = text.into();
        self.trace.record(Cause { parent, at: self.now, actor: actor.into(), verb, object, text })
    }

    /// Like [`Self::record`], with a value that programs read in place of the verb and the text.
    pub(crate) fn record_with<D: PartialEq + Send + Sync + 'static>(
        &mut self,
        parent: CauseId,
        actor: &str,
        verb: &'static str,
        object: &str,
        text: &str,
        detail: D,
    ) -> CauseId {
        let cause = Cause {
            parent,
            at: self.now,
            actor: actor.into(),
            verb,
            object: object.into(),
            text: text.into(),
        };
        self.trace.record_with(cause, detail)
    }

    /// Records a cause from outside the cluster, with what programs may read of it.
    pub(crate) fn record_input(
        &mut self,
        actor: &str,
        object: &str,
        text: &str,
        detail: CauseDetail,
    ) -> CauseId {
        self.record_with(CauseId::NONE, actor, detail.verb(), object, text, detail)
    }

    pub(crate) fn schedule_after(&mut self, delay: SimDuration, signal: Signal) {
        self.agenda.push(self.now + delay, signal);
    }

    /// Schedules a wake-up for `wanted` and notes it in `pending`, unless one at least as early is
    /// pending already.
    pub(crate) fn schedule_wake(
        &mut self,
        pending: &mut Option<SimTime>,
        wanted: Option<SimTime>,
        signal: Signal,
    ) {
        let Some(at) = wanted.map(|at| at.max(self.now)) else { return };
        if pending.is_none_or(|pending| at < pending) {
            *pending = Some(at);
            self.agenda.push(at, signal);
        }
    }

    /// Delivers a message after `delay`, unless the actor has stopped by then.
    pub(crate) fn deliver(
        &mut self,
        actor: &Actor,
        cause: CauseId,
        incoming: Incoming,
        delay: SimDuration,
    ) {
        let signal = Signal::Deliver {
            actor: actor.id,
            incarnation: actor.incarnation,
            cause,
            incoming: Box::new(incoming),
        };
        self.schedule_after(delay, signal);
    }

    /// Delivers the response to an API request.
    pub(crate) fn respond(
        &mut self,
        actor: &Actor,
        call_id: CallId,
        cause: CauseId,
        outcome: Outcome,
        delay: SimDuration,
    ) {
        self.deliver(actor, cause, Incoming::Response { ticket: call_id, outcome }, delay);
    }

    pub(crate) fn schedule_hop(&mut self, delay: SimDuration, hop: Hop) {
        self.schedule_after(delay, Signal::Hop(Box::new(hop)));
    }

    /// Tells a sender, after `delay`, how its network operation has ended.
    pub(crate) fn send_result(
        &mut self,
        origin: Origin,
        result: OutgoingResult,
        delay: SimDuration,
    ) {
        self.schedule_hop(delay, Hop::Return { origin, result });
    }
}

/// Clears the pending wake-up and returns true if it is due. Superseded wake-ups stay queued and
/// must be ignored: each would schedule another, and their number would only grow.
pub(crate) fn take_due_wake(pending: &mut Option<SimTime>, now: SimTime) -> bool {
    pending.take_if(|at| *at <= now).is_some()
}
