//! The same failure with nothing changed and with each of its fixes, and what follows from that.
//!
//! Each row is a [`Series`] of trials, and a [`Scale`] says which is better. [`variants`] does the
//! same for the timeline of a file.

mod baseline;
mod columns;
mod fixes;
mod scale;
mod series;
mod setup;
mod stop_script;
pub mod suggestions;
pub mod variants;

use std::sync::{Arc, OnceLock};

use podlab_cluster::{Cluster, cache_image, stand_ins};
use podlab_model::ObjectKey;
use podlab_scenario::failure::{Change, Plan, Protection, Script, Target};
use podlab_scenario::format::Duration;
use podlab_scenario::{Run, Scenario, assumptions};

use crate::account::{Account, Behaviour, CALM, HarmKind, Outcome, PATIENCE};
use crate::experiment::Programme;
use crate::production::with_visitors;
use crate::recorder::{LASTING_KINDS, is_rolled_out};
use crate::trial::{LabError, Recipe};
use crate::variant::with_masters;
pub use baseline::Baseline;
pub use columns::Column;
use fixes::Fix;
use scale::is_harmless;
pub use scale::{Effect, Range, Scale};
pub use series::Series;
use setup::Setup;

/// The instant moves a cost by 10 s at most, and rows count as equal within a tenth. So after an
/// outage of this length, further instants are needed only to call a row harmless.
const LONG_OUTAGE_SECONDS: u64 = 200;

#[derive(Clone)]
pub struct Comparison {
    /// What the failure has cost in its account.
    pub baseline: Outcome,
    /// The same again, under the conditions of the alternatives.
    unchanged: Row,
    pub alternatives: Vec<Alternative>,
    conditions: Arc<Conditions>,
    blocker: Option<ObjectKey>,
}

#[derive(Clone)]
pub struct Alternative {
    pub protection: Protection,
    pub row: Row,
}

#[derive(Clone)]
pub struct Row {
    series: Series,
    /// Read from the series when it has ended.
    result: OnceLock<Result<Vec<Outcome>, LabError>>,
}

/// What all rows of a comparison have in common.
struct Conditions {
    scenario: Arc<Scenario>,
    before: Cluster,
    plan: Arc<Plan>,
    /// If one row has to replace the Pods, all do.
    replaces_pods: bool,
    /// Whether some nodes have been given the images of the workload.
    has_cached_images: bool,
    /// The other workloads that a fix changes.
    changed: Vec<ObjectKey>,
}

#[derive(Clone)]
pub enum Conclusion<'c> {
    /// The failure did no harm at any instant.
    Harmless,
    /// The figures rest on a load or a CPU usage that podlab has invented.
    CannotTell,
    /// These are better than the baseline, and no row is better in any column.
    Best(Vec<&'c Protection>),
    /// Some are better than the baseline, but each is worse than another row in some column.
    NoWinner,
    NothingHelps,
    NothingOffered,
}

impl Conditions {
    fn new(scenario: Arc<Scenario>, mut before: Cluster, plan: Arc<Plan>, fixes: &[Fix]) -> Self {
        let protections = fixes.iter().map(|fix| &fix.protection).filter(|it| it.after.is_none());
        let replaces_pods = protections.flat_map(|it| &it.run).any(Change::is_to_template);

        // A rollout leaves the image on another node. The next Pod would then start sooner or later
        // by chance, and that would look like the doing of the protection.
        let mut has_cached_images = false;
        for image in plan.site.images().filter(|_| replaces_pods) {
            has_cached_images |= cache_image(&mut before, image);
        }
        let changed = fixes
            .iter()
            .flat_map(|fix| &fix.others)
            .filter_map(|other| other.site.focus())
            .collect();
        Self { scenario, before, plan, replaces_pods, has_cached_images, changed }
    }

    /// `fix` is put in place before the failure, together with the failure's own preparation.
    fn setup(&self, fix: Option<&Fix>) -> Result<Setup, LabError> {
        let (others, fix) =
            (fix.map_or(&[][..], |fix| &fix.others), fix.map(|fix| &fix.protection));
        let Self { scenario, before, plan, .. } = self;
        let changes = [&plan.failure.prepare[..], fix.map_or(&[], |fix| &fix.run)].concat();

        if let Some(masters) = fix.and_then(|fix| fix.masters) {
            let run = Run::open(with_masters(scenario, before, masters)?, before.seed().0);
            let run = run.map_err(|error| LabError::Refused(error.to_string()))?;
            // What podlab has assumed and added is not in the scenario.
            let mut cluster = run.cluster().clone();
            if stand_ins::assumed(before).is_some() {
                assumptions::prepare(&mut cluster).map_err(LabError::Refused)?;
            }
            if let Some(load) = before.loads().first() {
                cluster = with_visitors(&cluster, None, Some(&load.spec.path));
            }
            return Ok(Setup::by_script(
                scenario,
                &cluster,
                plan,
                Script::to_protect(plan, &changes),
            ));
        }

        // It would wait for its rollout in vain, and the wait would be the earlier failure's.
        let workload = plan.site.workload_key().and_then(|key| before.object(&key));
        let script = match workload.filter(|workload| !is_rolled_out(workload)) {
            Some(stuck) if fix.is_some() => {
                return Err(LabError::BrokenBefore(stuck.name().into()));
            }
            None if self.replaces_pods => Script::to_roll_out(plan, &changes),
            _ if changes.is_empty() => return Ok(Setup::Ready(before.clone().into())),
            _ => Script::to_protect(plan, &changes),
        };
        Ok(Setup::by_script(scenario, before, plan, script).placing(others))
    }

    fn row(self: &Arc<Self>, fix: Option<&Fix>, baseline: &Outcome) -> Row {
        let protection = fix.map(|fix| &fix.protection);
        let fix = fix.filter(|fix| fix.protection.after.is_none()).cloned();
        let has_other_masters = fix.as_ref().is_some_and(|fix| fix.protection.masters.is_some());
        let mut plan =
            if has_other_masters { self.plan.anywhere() } else { Plan::clone(&self.plan) };
        plan.failure.prepare.clear();
        // It waits for late harm as long as that took to come in the baseline.
        plan.failure.watch =
            plan.failure.watch.max(Some(Duration(baseline.lull.min(PATIENCE) + CALM)));

        // A cure takes the place of the failure's own repair.
        let delay = protection.and_then(|cure| cure.after);
        if let Some(cure) = protection.filter(|_| delay.is_some()) {
            plan.failure.undo.clone_from(&cure.run);
        }

        let recipe = Recipe::of_plan(&self.scenario, Arc::new(plan), delay.map(|delay| delay.0));
        let (conditions, is_long) =
            (Arc::clone(self), baseline.seconds_without_target >= LONG_OUTAGE_SECONDS);
        let series =
            Series::new(recipe.brief(baseline.watched), move || conditions.setup(fix.as_ref()));
        let is_decisive = move |run: &Programme| match run.only_account() {
            Ok(account) => is_long && !account.outcome.is_harmless(),
            Err(_) => true,
        };
        Row { series: series.until(is_decisive), result: OnceLock::new() }
    }
}

impl Row {
    /// One outcome for each instant, or why it could not be tried. `None` while it runs.
    #[must_use]
    pub fn result(&self) -> Option<Result<&[Outcome], &LabError>> {
        let runs = self.series.result()?;
        let outcome = |run: &Programme| Ok(run.only_account()?.outcome.clone());
        let result = self
            .result
            .get_or_init(|| runs.map_err(LabError::clone)?.iter().map(outcome).collect());
        Some(result.as_deref())
    }

    /// `None` while it runs, and if it could not be tried.
    #[must_use]
    pub fn outcomes(&self) -> Option<&[Outcome]> {
        self.result()?.ok()
    }
}

impl Comparison {
    /// `before` is the cluster of `scenario` before the failure was prepared.
    #[must_use]
    pub fn new(
        scenario: Arc<Scenario>,
        before: &Cluster,
        plan: Arc<Plan>,
        account: &Account,
    ) -> Self {
        let (fixes, baseline) =
            (fixes::for_account(&scenario, before, &plan, account), account.outcome.clone());
        let conditions = Arc::new(Conditions::new(scenario, before.clone(), plan, &fixes));
        let alternatives = Vec::from_iter(fixes.iter().map(|fix| Alternative {
            protection: fix.protection.clone(),
            row: conditions.row(Some(fix), &baseline),
        }));
        Self {
            unchanged: conditions.row(None, &baseline),
            baseline,
            alternatives,
            conditions,
            blocker: fixes::stuck_stateful_set(account).cloned(),
        }
    }

    /// The series that have not ended, in order. Without an alternative there is nothing to run.
    pub fn open_series(&mut self) -> impl Iterator<Item = &mut Series> + Send {
        let unchanged = (!self.alternatives.is_empty()).then_some(&mut self.unchanged);
        let rows = unchanged.into_iter().chain(self.alternatives.iter_mut().map(|it| &mut it.row));
        rows.map(|row| &mut row.series).filter(|series| !series.is_over())
    }

    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.alternatives.iter().all(|alternative| alternative.row.series.is_over())
    }

    /// Whether the failure has done no harm so far, and the copies have yet to confirm that.
    #[must_use]
    pub fn may_be_needless(&self) -> bool {
        !self.is_complete() && self.baseline.is_harmless()
    }

    #[must_use]
    pub fn finish(mut self) -> Self {
        self.open_series().for_each(Series::finish);
        self
    }

    /// Whether the copies, in which no image has to be pulled, do clearly better than the account.
    #[must_use]
    pub fn is_faster_than_account(&self) -> bool {
        self.conditions.has_cached_images
            && self.scale().effect_on_size(std::slice::from_ref(&self.baseline)) == Effect::Worse
    }

    /// The StatefulSet whose Pod stays Terminating on the failed node.
    #[must_use]
    pub fn blocker(&self) -> Option<&ObjectKey> {
        self.blocker.as_ref()
    }

    /// The workload that the fixes change, if a failed node has hit others too.
    #[must_use]
    pub fn protected_workload(&self) -> Option<ObjectKey> {
        let plan = &self.conditions.plan;
        let own = plan.site.focus().filter(|_| plan.failure.target == Target::Node)?;
        let mut hit = self.baseline.harms.iter().filter_map(|harm| harm.object.as_ref());
        hit.any(|key| *key != own && LASTING_KINDS.contains(&key.kind)).then_some(own)
    }

    /// The other workloads that a failed node has taken down, unless a fix is aimed at them.
    #[must_use]
    pub fn neighbours(&self) -> Vec<&ObjectKey> {
        let plan = &self.conditions.plan;
        let own = plan.site.focus();
        let outages = self.baseline.harms.iter().filter(|harm| {
            plan.failure.target == Target::Node
                && matches!(harm.kind, HarmKind::NoReadyPod { .. })
                && harm.object != own
        });
        outages
            .filter_map(|harm| harm.object.as_ref())
            .filter(|key| !self.conditions.changed.contains(key))
            .collect()
    }

    /// The outcomes with nothing changed. Until they are known, that of the account stands for them.
    fn reference(&self) -> &[Outcome] {
        self.unchanged.outcomes().unwrap_or(std::slice::from_ref(&self.baseline))
    }

    /// Those that are known so far, with the reference.
    pub fn rows(&self) -> impl Iterator<Item = &[Outcome]> {
        self.alternatives.iter().filter_map(|it| it.row.outcomes()).chain([self.reference()])
    }

    #[must_use]
    pub fn scale(&self) -> Scale<'_> {
        Scale::new(
            self.conditions.plan.failure.cost,
            &self.baseline,
            self.reference(),
            self.rows().flatten(),
        )
    }

    fn tried(&self) -> impl Iterator<Item = (&Protection, &[Outcome])> {
        self.alternatives.iter().filter_map(|it| Some((&it.protection, it.row.outcomes()?)))
    }

    /// Of those that help, with its outcomes. What is put in place beforehand comes before a cure.
    #[must_use]
    pub fn best(&self) -> Option<(&Protection, &[Outcome])> {
        let scale = self.scale();
        let better = self.tried().filter(|(_, outcomes)| scale.effect(outcomes) == Effect::Better);
        better.min_by_key(|(protection, outcomes)| {
            let lost = outcomes.iter().map(Outcome::certainly_lost).max();
            (protection.after.is_some(), !is_harmless(outcomes), scale.range(outcomes).most, lost)
        })
    }

    /// The fix that a user should try next, which need not be a winner. `None` until it is complete.
    #[must_use]
    pub fn fix_to_try(&self) -> Option<&Protection> {
        // Among several replicas, the others may have a copy.
        let is_only_copy = self.conditions.plan.site.replicas() <= Some(1);
        let loses_data =
            is_only_copy && self.rows().flatten().all(|it| it.has(&HarmKind::DataLost));
        if !self.is_complete() || self.is_harmless() || loses_data {
            return None;
        }

        let scale = self.scale();
        let mut in_advance = self.tried().filter(|(fix, _)| fix.after.is_none());
        let found = self.best().or_else(|| in_advance.find(|(_, runs)| scale.ends_loss(runs)));
        found.map(|(fix, _)| fix)
    }

    fn is_harmless(&self) -> bool {
        // Beside an earlier problem, a failure without any effect has no time to recover either.
        let has_no_effect =
            self.reference().iter().chain([&self.baseline]).all(|outcome| outcome.harms.is_empty());
        has_no_effect || is_harmless(self.reference()) && self.baseline.is_harmless()
    }

    #[must_use]
    pub fn columns(&self) -> Vec<Column> {
        Column::of(self.scale(), &Vec::from_iter(self.rows()))
    }

    /// `None` until it is complete.
    #[must_use]
    pub fn conclusion(&self) -> Option<Conclusion<'_>> {
        if !self.is_complete() {
            return None;
        }
        if matches!(self.baseline.unknown(), Some(Behaviour::Load | Behaviour::Cpu)) {
            return Some(Conclusion::CannotTell);
        }
        if self.is_harmless() {
            return Some(Conclusion::Harmless);
        }
        if self.alternatives.is_empty() {
            return Some(Conclusion::NothingOffered);
        }

        let (scale, columns) = (self.scale(), self.columns());
        let is_unbeaten = |own: &[Outcome]| {
            let is_no_worse = |other: &[Outcome]| {
                columns.iter().all(|column| column.worst(scale, own) <= column.worst(scale, other))
            };
            self.rows().all(is_no_worse)
        };
        let helps =
            |runs: &[Outcome]| scale.effect(runs) == Effect::Better || scale.ends_loss(runs);
        let better = self.tried().filter(|(_, runs)| helps(runs));
        let winners =
            Vec::from_iter(better.filter(|(_, runs)| is_unbeaten(runs)).map(|(fix, _)| fix));
        Some(match self.best() {
            _ if !winners.is_empty() => Conclusion::Best(winners),
            Some(_) => Conclusion::NoWinner,
            None => Conclusion::NothingHelps,
        })
    }
}
