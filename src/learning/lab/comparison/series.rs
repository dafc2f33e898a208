//! One row of a comparison: a copy of the cluster is prepared once, and the failure strikes it at
//! several instants.

use std::sync::Arc;

use podlab_cluster::{Cluster, cache_image, stand_ins};
use podlab_scenario::failure::{Change, Plan, Protection, Script, Target};
use podlab_scenario::{Run, Scenario, assumptions};

use crate::account::Outcome;
use crate::alone::Alone;
use crate::production::{with_all_visitors, workloads};
use crate::recorder::is_rolled_out;
use crate::rehearsal::{INSTANTS, LabError, Rehearsal};
use crate::variant::with_masters;

/// The instant moves a cost by 10 s at most, and rows count as equal within a tenth. So after an
/// outage of this length, further instants are needed only to call a row harmless.
const LONG_OUTAGE_SECONDS: u64 = 200;

/// What all rows of a comparison have in common.
pub(super) struct Conditions {
    scenario: Arc<Scenario>,
    before: Cluster,
    pub(super) plan: Arc<Plan>,
    /// The first run, which says for how long the others are watched.
    baseline: Outcome,
    /// If one row has to replace the Pods, all do.
    replaces_pods: bool,
    /// Whether some nodes have been given the images of the workload.
    pub(super) has_cached_images: bool,
    /// A protection of one workload cannot help its neighbours on a node.
    pub(super) alone: Option<Alone>,
}

#[derive(Clone)]
pub struct Series {
    /// One outcome for each instant; `None` until all are known.
    pub result: Option<Result<Vec<Outcome>, LabError>>,
    protection: Option<Protection>,
    conditions: Arc<Conditions>,
    prepared: Option<Box<Rehearsal>>,
    running: Option<Box<Rehearsal>>,
    outcomes: Vec<Outcome>,
}

impl Conditions {
    pub(super) fn new(
        scenario: Arc<Scenario>,
        mut before: Cluster,
        plan: Arc<Plan>,
        baseline: Outcome,
    ) -> Self {
        let protections = plan.failure.protections.iter().filter(|it| it.after.is_none());
        let replaces_pods = protections.flat_map(|it| &it.run).any(Change::is_to_template);

        // A rollout leaves the image on another node. The next Pod would then start sooner or later
        // by chance, and that would look like the doing of the protection.
        let mut has_cached_images = false;
        for image in plan.site.images().filter(|_| replaces_pods) {
            has_cached_images |= cache_image(&mut before, image);
        }

        let mut alone = None;
        if plan.failure.target == Target::Node
            && stand_ins::assumed(&before).is_some()
            && workloads(&before).len() > 1
        {
            alone = Alone::arrange(&mut before, &plan.site, None);
        }
        Self { scenario, before, plan, baseline, replaces_pods, has_cached_images, alone }
    }

    fn prepare(&self, protection: Option<&Protection>) -> Result<Rehearsal, LabError> {
        let Self { before, plan, baseline, .. } = self;
        let own = protection.filter(|it| it.after.is_none());
        let changes = [&plan.failure.prepare[..], own.map_or(&[], |it| &it.run)].concat();

        if let Some(masters) = own.and_then(|it| it.masters) {
            let run = Run::open(with_masters(&self.scenario, before, masters)?, before.seed().0);
            let run = run.map_err(|error| LabError::Refused(error.to_string()))?;
            let plan = Arc::new(plan.anywhere());
            let script = Script::to_protect(&plan, &changes);
            // What podlab has assumed and added is not in the scenario.
            let mut cluster = run.cluster().clone();
            if stand_ins::assumed(before).is_some() {
                assumptions::prepare(&mut cluster).map_err(LabError::Refused)?;
            }
            if let Some(load) = before.loads().first() {
                cluster = with_all_visitors(&cluster, Some(&load.spec.path));
            }
            return Ok(Rehearsal::preparing(&cluster, &plan, Some(script), baseline));
        }

        // It would wait for its rollout in vain, and the wait would be the earlier failure's.
        let workload = plan.site.workload_key().and_then(|it| before.object(&it));
        let script = match workload.filter(|it| !is_rolled_out(it)) {
            Some(stuck) if own.is_some() => {
                return Err(LabError::BrokenBefore(stuck.name().into()));
            }
            None if self.replaces_pods => Some(Script::to_roll_out(plan, &changes)),
            _ => (!changes.is_empty()).then(|| Script::to_protect(plan, &changes)),
        };
        Ok(Rehearsal::preparing(before, plan, script, baseline))
    }
}

impl Series {
    pub(super) fn new(conditions: &Arc<Conditions>, protection: Option<Protection>) -> Self {
        Self {
            result: None,
            protection,
            conditions: Arc::clone(conditions),
            prepared: None,
            running: None,
            outcomes: Vec::new(),
        }
    }

    /// `None` while it runs, and if it could not be tried.
    #[must_use]
    pub fn outcomes(&self) -> Option<&[Outcome]> {
        self.result.as_ref()?.as_deref().ok()
    }

    /// It shares nothing that changes with the others, so each may run on a thread of its own.
    pub fn finish(&mut self) {
        while self.result.is_none() {
            self.advance(u64::MAX);
        }
    }

    /// Handles about this many steps of the simulation.
    pub fn advance(&mut self, steps: u64) {
        self.result = match self.work(steps) {
            Ok(()) if !self.has_enough() => return,
            result => Some(result.map(|()| std::mem::take(&mut self.outcomes))),
        };
        (self.prepared, self.running) = (None, None);
    }

    fn has_enough(&self) -> bool {
        self.outcomes.len() == INSTANTS.len()
            || self.conditions.baseline.seconds_without_target >= LONG_OUTAGE_SECONDS
                && !self.outcomes.iter().all(Outcome::is_harmless)
    }

    fn work(&mut self, steps: u64) -> Result<(), LabError> {
        let prepared = match &mut self.prepared {
            Some(prepared) => prepared,
            None => self.prepared.insert(self.conditions.prepare(self.protection.as_ref())?.into()),
        };
        if !prepared.is_prepared() {
            return prepared.advance(steps).map(drop);
        }

        let cure = self.protection.as_ref().filter(|it| it.after.is_some());
        let delay = INSTANTS[self.outcomes.len()];
        let running = self.running.get_or_insert_with(|| prepared.striking(delay, cure).into());
        if let Some(mut account) = running.advance(steps)? {
            if let Some(alone) = &self.conditions.alone {
                alone.narrow(&mut account);
            }
            self.outcomes.push(account.outcome);
            self.running = None;
        }
        Ok(())
    }
}
