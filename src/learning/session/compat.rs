//! What released versions had in this crate and podlab no longer uses.

use crate::{DeletionCriterion, PreemptionCriterion, RolloutStatus, Session};

// These moved to `podlab-explain`. They are not deprecated, because `podlab` has no other path to
// them. `service_backends` is both the module and its function.
pub use podlab_explain::{
    AbsentComponent, Backend, ContainerInspection, PodInspection, PodTermination, PortState,
    ServiceBackends, TerminationEvent, TimedEvent, Why, WhyLink, inspect, pod_termination, refusal,
    service_backends, timed_event, volume_chain, volume_problem, why,
};

#[deprecated(note = "renamed to `RolloutStatus`")]
pub type Standing = RolloutStatus;
#[deprecated(note = "renamed to `DeletionCriterion`")]
pub type Ground = DeletionCriterion;
#[deprecated(note = "renamed to `PreemptionCriterion`")]
pub type Measure = PreemptionCriterion;

#[deprecated(note = "renamed to `AbsentComponent`")]
pub type Absent = AbsentComponent;
#[deprecated(note = "renamed to `TimedEvent<TerminationEvent>`")]
pub type Moment = TimedEvent<TerminationEvent>;
#[deprecated(note = "renamed to `TerminationEvent`")]
pub type What = TerminationEvent;

#[deprecated(note = "renamed to `pod_termination`")]
pub mod ending {
    pub use podlab_explain::pod_termination::pod_terminations as endings;
}

impl Session {
    /// The oldest call of a word that only the app can answer, such as `why`.
    #[must_use]
    pub fn word_for_face(&self) -> Option<&crate::workstation::compat::WordCall> {
        self.front().workstation().call(crate::word_for_face(self)?.number)
    }

    #[deprecated(note = "renamed to `disable_checkpoints`")]
    pub fn keep_no_checkpoints(&mut self) {
        self.disable_checkpoints();
    }
}
