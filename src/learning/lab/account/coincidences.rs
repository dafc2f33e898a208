//! Recognises the facts that the control has had too, so that an account leaves them out.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime, SortedSet};
use podlab_model::ObjectKey;

use super::chronicle::Observation;
use super::fact::Fact;
use super::objects::Objects;

/// A failure shifts every later delay a little, so the same event is this far apart at most.
pub(super) const TOLERANCE: SimDuration = SimDuration::from_secs(5);

#[derive(Clone, Debug, Default)]
pub(super) struct Coincidences {
    /// The control's events that have not been matched yet. Each stands for one of the account's.
    recent: Vec<Observation>,
    /// The control's symptoms, which come again and again for as long as their workload is unwell.
    symptoms: Vec<Observation>,
    /// These were not ready before the failure, so none of their symptoms is news.
    pub(super) troubled_pods: SortedSet<ObjectKey>,
    /// These were off or cut off before the failure, which can only change when that is noticed.
    pub(super) absent_machines: SortedSet<Arc<str>>,
}

impl Coincidences {
    pub(super) fn add(&mut self, seen: Observation) {
        if seen.fact.is_symptom() && !self.symptoms.iter().any(|known| known.is_like(&seen)) {
            self.symptoms.push(seen.clone());
        }
        self.recent.push(seen);
    }

    /// Forgets what can no longer be matched. `objects` are those of the control.
    pub(super) fn forget(&mut self, now: SimTime, objects: &Objects) {
        self.recent.retain(|seen| now.since(seen.at) <= TOLERANCE * 2);
        self.symptoms.retain(|seen| {
            let mut unwell = objects.all_unwell();
            unwell.any(|key| seen.workload_name().is_none_or(|name| *name == *key.name))
        });
    }

    /// Whether this would have happened without the failure.
    pub(super) fn explain(&mut self, observation: &Observation) -> bool {
        if let Fact::NodeNotReady { node, .. } | Fact::NodeNotReadyLate { node, .. } =
            &observation.fact
            && self.absent_machines.contains(node)
        {
            return true;
        }

        let twin = self.recent.iter().position(|seen| seen.coincides_with(observation));
        twin.map(|index| self.recent.remove(index)).is_some()
            || self.symptoms.iter().any(|seen| seen.is_like(observation))
    }
}
