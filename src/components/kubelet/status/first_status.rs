//! Holds back the status of a Pod until it has a container, if the kubelet is given
//! [`first_status_wait`](podlab_client::Tuning::first_status_wait). The real kubelet never does.

use podlab_client::Timer;
use podlab_engine::SimTime;

use crate::pod::worker::{PodWorker, Stage};
use crate::shared::{PodNumber, Scope, Shared, purpose};

/// Returns whether the status can wait. If so, a timer is set for the end of the wait.
pub(crate) fn hold_back(worker: &PodWorker, scope: &mut Scope<'_, '_>) -> bool {
    let Some(wait) = scope.ctx.tuning().first_status_wait else { return false };

    let deadline = worker.seen_at + wait;
    let has_container = worker.slots.iter().any(|slot| slot.current.is_some());
    let is_ending = worker.stage != Stage::Sync || worker.termination.is_some();
    if has_container || is_ending || scope.now() >= deadline {
        scope.shared.silent.remove(&worker.number);
        return false;
    }

    // Pods that have arrived together share one timer.
    if scope.shared.silent.values().all(|other| *other != deadline) {
        scope.ctx.timer(deadline.since(scope.now()), Timer::new(purpose::FIRST_STATUS, 0));
    }
    scope.shared.silent.insert(worker.number, deadline);
    true
}

/// Takes the Pods whose wait is over.
pub(crate) fn take_due(shared: &mut Shared, now: SimTime) -> Vec<PodNumber> {
    let mut due = Vec::new();
    shared.silent.retain(|number, deadline| {
        if *deadline <= now {
            due.push(*number);
        }
        *deadline > now
    });
    due
}
