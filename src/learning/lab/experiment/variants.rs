//! Plays the timeline of an experiment in each of its variants, at several instants.

use std::sync::{Arc, OnceLock};

use podlab_cluster::Cluster;
use podlab_engine::SimDuration;
use podlab_scenario::format::ScenarioSpec;
use podlab_scenario::variant::{Strikes, Variant};
use podlab_scenario::{Scenario, run};

use super::Programme;
use crate::rehearsal::{INSTANTS, LabError};

/// The file as it is, or one variant.
pub struct Column {
    /// `None` for the file as it is.
    pub variant: Option<Variant>,
    /// Whether podlab has proposed it.
    pub is_suggested: bool,
    scenario: Result<Arc<Scenario>, LabError>,
    seed: u64,
    /// That of the first run. A harm that lasts would seem smaller in a shorter one.
    length: SimDuration,
    /// All instants begin from this.
    settled: OnceLock<Result<Cluster, LabError>>,
    runs: [OnceLock<Result<Programme, LabError>>; INSTANTS.len()],
}

/// One column at one instant. They may be played in any order, and on any thread.
#[derive(Clone, Copy)]
pub struct Job<'c> {
    column: &'c Column,
    instant: usize,
}

/// The file as it is, and its own variants. `played` is its run from the cluster `settled`.
#[must_use]
pub fn columns(played: &Programme, settled: &Cluster) -> Vec<Column> {
    let mut first = Column::new(None, Ok(Arc::clone(&played.scenario)), played, settled);
    first.settled = Ok(settled.clone()).into();
    first.runs[0] = Ok(played.clone()).into();

    let variants = ScenarioSpec::of(&played.scenario).variants.iter();
    [first]
        .into_iter()
        .chain(variants.map(|it| Column::of(it, strikes(played), played, settled)))
        .collect()
}

/// Every column begins before any goes on, so that no thread waits for the cluster of another.
pub fn jobs(columns: &[Column]) -> impl Iterator<Item = Job<'_>> + Send {
    (0..INSTANTS.len())
        .flat_map(|instant| columns.iter().map(move |column| Job { column, instant }))
}

pub(super) fn strikes(played: &Programme) -> Strikes {
    let items = played.items.iter().enumerate();
    items.filter_map(|(index, item)| Some((index, item.plan()?.to_repeat()))).collect()
}

impl Column {
    fn new(
        variant: Option<Variant>,
        scenario: Result<Arc<Scenario>, LabError>,
        played: &Programme,
        settled: &Cluster,
    ) -> Self {
        let (seed, runs) = (settled.seed().0, INSTANTS.map(|_| OnceLock::new()));
        let length = played.recording().until.since(played.started_at);
        Self {
            variant,
            is_suggested: false,
            scenario,
            seed,
            length,
            settled: OnceLock::new(),
            runs,
        }
    }

    pub(super) fn of(
        variant: &Variant,
        strikes: Strikes,
        played: &Programme,
        settled: &Cluster,
    ) -> Self {
        let scenario =
            variant.scenario(&played.scenario, strikes).map(Arc::new).map_err(LabError::Refused);
        Self::new(Some(variant.clone()), scenario, played, settled)
    }

    /// One for each instant. Those that no [`Job`] has played yet are played now.
    ///
    /// # Errors
    /// When its cluster cannot be set up.
    pub fn runs(&self) -> Result<Vec<&Programme>, &LabError> {
        (0..INSTANTS.len()).map(|instant| self.run(instant).as_ref()).collect()
    }

    fn run(&self, instant: usize) -> &Result<Programme, LabError> {
        self.runs[instant].get_or_init(|| {
            let scenario = self.scenario.clone()?;
            let settled = self.settled.get_or_init(|| {
                run::settled(&scenario, self.seed).map_err(|error| {
                    // Its place is in a text that nobody has written.
                    let text = error.to_string();
                    let reason = text
                        .split_once(&*scenario.source)
                        .and_then(|(_, rest)| rest.split_once(": "));
                    LabError::Refused(reason.map_or(&*text, |(_, reason)| reason).to_owned())
                })
            });
            let settled = settled.as_ref().map_err(LabError::clone)?;
            let run = run::delayed(&scenario, settled, INSTANTS[instant]);
            let mut programme = Programme::of(run.lesson(), run.cluster());
            programme.fixed_end = Some(programme.started_at + self.length);
            Ok(programme.finish(run))
        })
    }
}

impl Job<'_> {
    pub fn play(self) {
        self.column.run(self.instant);
    }
}
