//! The Pod lifecycle event generator (PLEG): relists the containers every second, so that the
//! kubelet notices the end of a container up to a second late.
//!
//! Models `pkg/kubelet/pleg/generic.go`. **Simplified:** a relist that would find nothing is
//! skipped.

use std::collections::BTreeMap;

use podlab_client::{Ctx, Timer};
use podlab_engine::{CauseId, SimDuration, SimTime};

use crate::shared::{PodNumber, purpose};

/// Source: `pkg/kubelet/kubelet.go`, `genericPlegRelistPeriod`.
const PERIOD: SimDuration = SimDuration::from_secs(1);

/// The Pods whose containers have changed since the last relist.
#[derive(Clone, Debug, Default)]
pub struct Pleg {
    /// The offset from each full second.
    phase: SimDuration,
    changed: BTreeMap<PodNumber, CauseId>,
    due_at: Option<SimTime>,
}

impl Pleg {
    pub(crate) fn set_phase(&mut self, phase: SimDuration) {
        self.phase = phase;
    }

    /// Relists for this Pod at the next opportunity.
    pub fn mark(&mut self, pod: PodNumber, ctx: &mut Ctx<'_>) {
        self.changed.insert(pod, ctx.cause);
        if self.due_at.is_none_or(|at| at <= ctx.now) {
            // The next relist is at the next full second, shifted by the phase of this node.
            let since = ctx.now.as_micros() + PERIOD.as_micros() - self.phase.as_micros();
            let wait = SimDuration::from_micros(PERIOD.as_micros() - since % PERIOD.as_micros());
            let wait = ctx.tuning().relist.instead_of(wait);
            self.due_at = Some(ctx.now + wait);
            ctx.timer(wait, Timer::new(purpose::PLEG, 0));
        }
    }

    /// The Pods that have changed, each with the cause.
    pub(crate) fn relist(&mut self) -> BTreeMap<PodNumber, CauseId> {
        self.due_at = None;
        std::mem::take(&mut self.changed)
    }
}
