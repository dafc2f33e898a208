//! The timers of a worker: the end of its current step, its next sync, and its next status.
//!
//! A timer cannot be cancelled. So each one only wakes the worker, which then compares these times
//! with the present.

use podlab_engine::{SimDuration, SimTime};

use crate::shared::{PodNumber, Scope};

/// How long to wait after an error. Source: `pkg/kubelet/pod_workers.go`, `backOffPeriod`.
pub(crate) const BACK_OFF_PERIOD: SimDuration = SimDuration::from_secs(10);

/// Sets the times at which the worker of one Pod goes on.
pub(crate) struct Timers<'a> {
    pub(super) number: PodNumber,
    pub(super) retry_after: &'a mut Option<SimDuration>,
    pub(super) sync_at: &'a mut Option<SimTime>,
    pub(super) step_at: &'a mut Option<SimTime>,
    pub(super) refresh_at: &'a mut Option<SimTime>,
}

impl Timers<'_> {
    /// Syncs again after the usual period, because something failed.
    pub(crate) fn retry(&mut self, scope: &mut Scope<'_, '_>) {
        let period = scope.jittered(BACK_OFF_PERIOD);
        self.retry_within(period);
    }

    /// Syncs again at most `span` after the end of this sync.
    pub(crate) fn retry_within(&mut self, span: SimDuration) {
        *self.retry_after = Some(self.retry_after.map_or(span, |earlier| earlier.min(span)));
    }

    /// A sync has ended. Schedules the next one if anything in it has failed.
    pub(super) fn schedule_retry(&mut self, scope: &mut Scope<'_, '_>) {
        // An earlier sync is that for `activeDeadlineSeconds`.
        if let Some(after) = self.retry_after.take()
            && self.sync_at.is_none_or(|at| scope.now() + after < at)
        {
            self.sync_after(after, scope);
        }
    }

    pub(crate) fn sync_after(&mut self, span: SimDuration, scope: &mut Scope<'_, '_>) {
        *self.sync_at = Some(self.wake_after(span, scope));
    }

    /// Finishes the current activity after `span`.
    pub(crate) fn step_after(&mut self, span: SimDuration, scope: &mut Scope<'_, '_>) {
        *self.step_at = Some(self.wake_after(span, scope));
    }

    /// Like [`Self::step_after`], for a step of the Pod's start, whose delay the kubelet is given.
    pub(crate) fn start_step_after(&mut self, real: SimDuration, scope: &mut Scope<'_, '_>) {
        let delay = scope.ctx.tuning().start_step;
        if delay.is_skipped() {
            // `PodWorker::take_immediate_steps` takes it before the kubelet returns.
            *self.step_at = Some(scope.now());
        } else {
            self.step_after(delay.instead_of(real), scope);
        }
    }

    /// Computes the status again after `span`.
    pub(crate) fn refresh_after(&mut self, span: SimDuration, scope: &mut Scope<'_, '_>) {
        *self.refresh_at = Some(self.wake_after(span, scope));
    }

    fn wake_after(&self, span: SimDuration, scope: &mut Scope<'_, '_>) -> SimTime {
        let at = scope.now() + span;
        scope.wake(self.number, at);
        at
    }
}

/// Whether the time has come. It is cleared then, so that this holds only once.
pub(crate) fn take_if_due(at: &mut Option<SimTime>, now: SimTime) -> bool {
    at.take_if(|at| *at <= now).is_some()
}
