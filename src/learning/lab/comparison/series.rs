//! One row of a comparison: a cluster is set up once, and a timeline is played in it at several instants.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::SimDuration;

use super::setup::Setup;
use crate::experiment::Programme;
use crate::trial::{LabError, Recipe, Trial};

/// When the trials of a series begin. They divide the 10 s between two heartbeats, and fall
/// differently between probes and requests.
const OFFSETS: [SimDuration; 3] =
    [SimDuration::ZERO, SimDuration::from_millis(3_370), SimDuration::from_millis(6_740)];

/// Building a cluster takes time, so that is left to whoever runs the series.
type Begin = Arc<dyn Fn() -> Result<Setup, LabError> + Send + Sync>;
/// Whether a trial makes the later ones needless.
type IsDecisive = Arc<dyn Fn(&Programme) -> bool + Send + Sync>;

#[derive(Clone)]
pub struct Series {
    begin: Begin,
    recipe: Recipe,
    is_decisive: IsDecisive,
    setup: Option<Setup>,
    running: Option<Box<Trial>>,
    runs: Vec<Programme>,
    /// `None` until it has ended.
    end: Option<Result<(), LabError>>,
}

impl Series {
    pub(crate) fn new(
        recipe: Recipe,
        begin: impl Fn() -> Result<Setup, LabError> + Send + Sync + 'static,
    ) -> Self {
        Self {
            begin: Arc::new(begin),
            recipe,
            is_decisive: Arc::new(|_| false),
            setup: None,
            running: None,
            runs: Vec::new(),
            end: None,
        }
    }

    /// In a cluster that is ready as it is.
    pub(crate) fn in_cluster(recipe: Recipe, cluster: &Cluster) -> Self {
        let cluster = Arc::new(cluster.clone());
        Self::new(recipe, move || Ok(Setup::Ready(Cluster::clone(&cluster).into())))
    }

    pub(crate) fn until(
        self,
        is_decisive: impl Fn(&Programme) -> bool + Send + Sync + 'static,
    ) -> Self {
        Self { is_decisive: Arc::new(is_decisive), ..self }
    }

    /// For a series whose first trial has been played already.
    pub(crate) fn after(mut self, first: Programme) -> Self {
        self.add(first);
        self
    }

    /// One run for each instant, or why it could not be set up. `None` until it has ended.
    #[must_use]
    pub fn result(&self) -> Option<Result<&[Programme], &LabError>> {
        Some(self.end.as_ref()?.as_ref().map(|()| &self.runs[..]))
    }

    #[must_use]
    pub fn is_over(&self) -> bool {
        self.end.is_some()
    }

    /// The cluster of the trial that is running.
    pub(crate) fn cluster(&self) -> Option<&Cluster> {
        Some(self.running.as_ref()?.cluster())
    }

    /// It shares nothing that changes with the others, so each may run on a thread of its own.
    pub fn finish(&mut self) {
        while !self.is_over() {
            self.advance(u64::MAX);
        }
    }

    /// Runs it to its end, and returns the trial that has decided it.
    pub(crate) fn finish_for_last(&mut self) -> Result<&Programme, LabError> {
        self.finish();
        self.end.clone().transpose()?;
        Ok(self.runs.last().expect("a series ends with a trial or an error"))
    }

    /// Handles about this many steps of the simulation.
    pub fn advance(&mut self, steps: u64) {
        if !self.is_over()
            && let Err(error) = self.work(steps)
        {
            self.end = Some(Err(error));
        }
        if self.is_over() {
            (self.setup, self.running) = (None, None);
        }
    }

    fn work(&mut self, steps: u64) -> Result<(), LabError> {
        let setup = match &mut self.setup {
            Some(setup) => setup,
            None => self.setup.insert((self.begin)()?),
        };
        let Setup::Ready(cluster) = &*setup else { return setup.advance(steps) };

        let trial = match &mut self.running {
            Some(trial) => trial,
            None => {
                self.running.insert(Box::new(self.recipe.start(cluster, OFFSETS[self.runs.len()])?))
            }
        };
        trial.advance(steps);
        if let Some(trial) = self.running.take_if(|trial| trial.programme.is_over()) {
            self.add(trial.programme);
        }
        Ok(())
    }

    fn add(&mut self, run: Programme) {
        if (self.is_decisive)(&run) || self.runs.len() + 1 == OFFSETS.len() {
            self.end = Some(Ok(()));
        }
        self.runs.push(run);
    }
}
