//! The [`Tuning`] of a fast start, in which a cluster is set up with nobody watching, so that only
//! the settled state counts. No component knows of it.

use podlab_engine::SimDuration;

use super::component::EffectBuffer;
use super::tuning::{Delay, EventFilter, Tuning};

static FAST_START: Tuning = Tuning {
    // Warnings explain what has not come up.
    events: EventFilter::Warnings,
    // Not zero, so that bindings are answered while others are made.
    scheduling_cycle: Delay::Fixed(SimDuration::from_micros(10)),
    relist: Delay::Fixed(SimDuration::ZERO),
    start_step: Delay::Skipped,
    image_pull: Delay::Skipped,
    image_report: Delay::Skipped,
    // Most Pods then write only one status. One that is stuck still says why.
    first_status_wait: Some(SimDuration::from_secs(3)),
    // A Node comes with the value for the whole cluster, of which the controller may know only a
    // part so far.
    keeps_registered_ttl: true,
};

impl EffectBuffer {
    /// Gives the component the tuning of a fast start, or the real one.
    pub fn set_fast_start(&mut self, is_on: bool) {
        self.tuning = if is_on { &FAST_START } else { &Tuning::REAL };
    }
}
