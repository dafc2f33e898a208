//! The timeline as podlab 0.3 exported it. It sees no cluster, so it cannot cause a `break`; a
//! lesson plays a [`Schedule`](crate::schedule::Schedule).

use std::sync::Arc;

use podlab_cluster::Input;
use podlab_engine::SimDuration;

use crate::scenario::Scenario;
use crate::schedule::{Cue, cues};
use crate::timeline::inputs_of;

#[derive(Clone, Debug)]
pub struct Timeline {
    cues: Arc<[Cue]>,
    done: usize,
}

impl Timeline {
    /// The timeline of a scenario, from the arrival on.
    #[must_use]
    pub fn of(scenario: &Scenario) -> Self {
        Self { cues: cues(scenario).into(), done: 0 }
    }

    /// The inputs that became due up to `since` after the arrival.
    pub fn due(&mut self, since: SimDuration, scenario: &Scenario) -> Vec<Input> {
        let mut inputs = Vec::new();
        while let Some(Cue { entry, .. }) = self.cues.get(self.done).filter(|it| it.at <= since) {
            self.done += 1;
            inputs.extend(inputs_of(&scenario.spec().timeline[*entry], *entry as u64, scenario));
        }
        inputs
    }
}
