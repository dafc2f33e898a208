//! The grace period of a terminating Pod, and the report if an evicted Pod outlasts it.
//!
//! Models `calculateEffectiveGracePeriod` and `killPodNow` in `pkg/kubelet/pod_workers.go`.

use std::sync::Arc;

use podlab_client::EventType;
use podlab_engine::{SimDuration, SimTime};
use podlab_model::{Meta, Pod};

use crate::eviction;
use crate::pod::timers::take_if_due;
use crate::pod::worker::Termination;
use crate::shared::{PodNumber, Scope};

/// The shortest time, in seconds, before the kubelet reports that an evicted Pod has not ended.
/// Otherwise it is 1.5 times the grace period.
const KILL_TIMEOUT_MIN: u64 = 10;

/// Source: `pkg/apis/core/v1/defaults.go`, `DefaultTerminationGracePeriodSeconds`.
const DEFAULT_GRACE: i64 = 30;

/// `terminationGracePeriodSeconds`.
pub(crate) fn of_spec(pod: &Pod) -> u64 {
    pod.spec.termination_grace_period_seconds.unwrap_or(DEFAULT_GRACE).max(0) as u64
}

/// Keeps the grace period of one Pod. All periods are in seconds.
pub(crate) struct GracePeriod<'a> {
    pub(super) number: PodNumber,
    pub(super) pod: &'a Arc<Pod>,
    /// Set if the kubelet itself ends the Pod.
    pub(super) termination: Option<&'a Termination>,
    pub(super) is_terminating: bool,
    pub(super) current: &'a mut Option<u64>,
    pub(super) kill_timeout_at: &'a mut Option<SimTime>,
}

impl GracePeriod<'_> {
    /// Takes the period that is asked for now. A longer one than before is ignored.
    pub(super) fn update(&mut self) {
        let requested = self.requested();
        *self.current = Some(self.current.map_or(requested, |before| before.min(requested)));
    }

    /// The shorter period of deletion and eviction, or else that of the spec; at least one second.
    fn requested(&self) -> u64 {
        let of_deletion = self.pod.metadata.common().deletion_grace_period_seconds;
        let of_deletion = of_deletion.map(|grace| grace.max(0) as u64);
        let of_termination = self.termination.and_then(|termination| termination.grace);
        of_deletion
            .into_iter()
            .chain(of_termination)
            .min()
            .unwrap_or_else(|| of_spec(self.pod))
            .max(1)
    }

    /// Sets the time by which an evicted Pod has to be gone.
    pub(super) fn start_kill_timeout(&mut self, scope: &mut Scope<'_, '_>) {
        let Some(termination) = self.termination else { return };
        if !termination.is_disruption && &*termination.reason != eviction::REASON {
            return;
        }

        let grace = termination.grace.unwrap_or_else(|| of_spec(self.pod));
        let at = scope.now() + SimDuration::from_secs((grace + grace / 2).max(KILL_TIMEOUT_MIN));
        *self.kill_timeout_at = Some(at);
        scope.wake(self.number, at);
    }

    /// Reports an evicted Pod that has not ended in time.
    pub(crate) fn check_kill_timeout(&mut self, scope: &mut Scope<'_, '_>) {
        if take_if_due(self.kill_timeout_at, scope.now()) && self.is_terminating {
            let message = "Container runtime did not kill the pod within specified grace period.";
            scope.pod_event(self.pod, EventType::Warning, "ExceededGracePeriod", message);
        }
    }
}
