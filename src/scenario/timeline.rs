//! The timeline of a scenario: inputs that it submits by itself at given times.

use std::sync::Arc;

use podlab_cluster::Input;
use podlab_engine::{SimDuration, Sort};
use podlab_model::yaml;

use super::scenario::Scenario;
use super::spec::TimelineEntry;

/// The first number of kubectl invocations that belong to the timeline.
const TIMELINE_INVOCATIONS: u64 = 1 << 41;

#[derive(Clone, Debug)]
pub struct Timeline {
    /// Time after the arrival, and the index of the entry.
    entries: Arc<Vec<(SimDuration, usize)>>,
    done: usize,
}

impl Timeline {
    /// The timeline of a scenario, from its beginning.
    #[must_use]
    pub fn of(scenario: &Scenario) -> Self {
        let entries = scenario.spec().timeline.iter().enumerate();
        let mut entries: Vec<_> = entries.map(|(index, entry)| (entry.at.0, index)).collect();
        entries.stable_sort();
        Self { entries: Arc::new(entries), done: 0 }
    }

    /// The inputs that became due up to `since` after the arrival.
    pub fn due(&mut self, since: SimDuration, scenario: &Scenario) -> Vec<Input> {
        let mut inputs = Vec::new();
        while let Some((_, index)) =
            self.entries.get(self.done).copied().filter(|(at, _)| *at <= since)
        {
            self.done += 1;
            inputs.extend(inputs_of(&scenario.spec().timeline[index], index as u64, scenario));
        }
        inputs
    }
}

fn inputs_of(entry: &TimelineEntry, number: u64, scenario: &Scenario) -> Vec<Input> {
    // Each entry has its own thousand invocation numbers.
    let first = TIMELINE_INVOCATIONS + number * 1_000;
    let applied =
        entry.apply.iter().map(|object| ("apply -f -".to_owned(), Some(yaml::write(object))));
    let commands = applied.chain(entry.run.iter().map(|line| (line.clone(), None)));

    let mut inputs: Vec<Input> = entry.fault.iter().cloned().map(Input::Fault).collect();
    for (invocation, (line, stdin)) in (first..).zip(commands) {
        let files = Arc::new(scenario.files().clone());
        inputs.push(Input::Kubectl { invocation, line, files, stdin });
    }
    inputs
}
