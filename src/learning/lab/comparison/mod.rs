//! The same failure with nothing changed and with each of its protections, and what follows from that.

mod series;

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::Sort;
use podlab_model::ObjectKey;
use podlab_scenario::Scenario;
use podlab_scenario::failure::{Cost, Plan, Protection};

use crate::account::{HarmKind, Outcome, whole_seconds};
use series::Conditions;
pub use series::Series;

/// So many lost requests are more than the few that chance adds or takes away.
const CLEAR_LOSS: u64 = 20;

#[derive(Clone)]
pub struct Comparison {
    /// What the failure has cost in its account.
    pub baseline: Outcome,
    /// The same again, under the conditions of the alternatives.
    pub unchanged: Series,
    pub alternatives: Vec<Alternative>,
    conditions: Arc<Conditions>,
}

#[derive(Clone)]
pub struct Alternative {
    pub protection: Protection,
    pub series: Series,
}

/// The least and the most that a failure has cost at its instants, in requests or in seconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Range {
    pub least: u64,
    pub most: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    Better,
    Same,
    Worse,
}

#[derive(Clone, Copy)]
pub enum Conclusion<'c> {
    /// The failure did no harm at any instant.
    Harmless,
    /// With this protection it did none.
    Prevents(&'c Protection),
    /// With this one no request was lost, but somebody still has to repair the failure.
    Shields(&'c Protection),
    /// With this one nobody has to repair the failure, but it does not save any request.
    Ends(&'c Protection),
    HelpsMost(&'c Protection),
    /// Nothing that was put in place beforehand has helped, but this cure has.
    OnlyCures(&'c Protection),
    /// Whatever else is saved, the data is not.
    LosesData,
    /// With this protection no request was lost, but without it too few to rule out chance.
    MayHelp(&'c Protection),
    /// A container does not end on its signal, which no protection has changed.
    AlwaysKilled,
    NothingHelps,
    NothingOffered,
}

impl Comparison {
    /// `before` is the cluster of `scenario` before the failure was prepared.
    #[must_use]
    pub fn new(
        scenario: Arc<Scenario>,
        before: &Cluster,
        plan: Arc<Plan>,
        baseline: Outcome,
    ) -> Self {
        let conditions =
            Arc::new(Conditions::new(scenario, before.clone(), plan, baseline.clone()));
        let alternatives =
            Vec::from_iter(conditions.plan.failure.protections.iter().map(|it| Alternative {
                protection: it.clone(),
                series: Series::new(&conditions, Some(it.clone())),
            }));
        Self { baseline, unchanged: Series::new(&conditions, None), alternatives, conditions }
    }

    /// The series that have not ended, in order. Without an alternative there is nothing to run.
    pub fn open_series(&mut self) -> impl Iterator<Item = &mut Series> + Send {
        let unchanged = (!self.alternatives.is_empty()).then_some(&mut self.unchanged);
        let others = self.alternatives.iter_mut().map(|it| &mut it.series);
        unchanged.into_iter().chain(others).filter(|series| series.result.is_none())
    }

    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.alternatives.iter().all(|it| it.series.result.is_some())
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

    /// Handles about this many steps of the simulation of the next series.
    pub fn advance(&mut self, steps: u64) {
        if let Some(series) = self.open_series().next() {
            series.advance(steps);
        }
    }

    /// Whether the copies, in which no image has to be pulled, do clearly better than the account.
    #[must_use]
    pub fn is_faster_than_account(&self) -> bool {
        self.conditions.has_cached_images
            && self.effect_on_size(std::slice::from_ref(&self.baseline)) == Effect::Worse
    }

    /// The workload whose harm alone the rows count, if they leave its neighbours out.
    #[must_use]
    pub fn sole_workload(&self) -> Option<&ObjectKey> {
        Some(&self.conditions.alone.as_ref()?.workload)
    }

    /// The other workloads that had no ready Pod in the account, and that the rows leave out.
    #[must_use]
    pub fn neighbours(&self) -> Vec<&ObjectKey> {
        let Some(own) = self.sole_workload() else { return Vec::new() };
        let outages =
            self.baseline.harms.iter().filter(|it| matches!(it.kind, HarmKind::NoReadyPod { .. }));
        outages.filter_map(|it| it.object.as_ref()).filter(|it| *it != own).collect()
    }

    /// The outcomes with nothing changed. Until they are known, that of the account stands for them.
    #[must_use]
    pub fn reference(&self) -> &[Outcome] {
        self.unchanged.outcomes().unwrap_or(std::slice::from_ref(&self.baseline))
    }

    /// Those that are known so far, with the reference.
    pub fn rows(&self) -> impl Iterator<Item = &[Outcome]> {
        self.alternatives.iter().filter_map(|it| it.series.outcomes()).chain([self.reference()])
    }

    /// What to compare by.
    #[must_use]
    pub fn cost(&self) -> Cost {
        cost_to_compare(self.conditions.plan.failure.cost, self.reference(), self.rows().flatten())
    }

    #[must_use]
    pub fn range(&self, outcomes: &[Outcome]) -> Range {
        let cost = self.cost();
        let sizes = outcomes.iter().map(|it| size(cost, &self.baseline, it));
        Range { least: sizes.clone().fold(u64::MAX, u64::min), most: sizes.fold(0, u64::max) }
    }

    /// The outcome of the middle size.
    #[must_use]
    pub fn typical(&self, outcomes: &[Outcome]) -> Outcome {
        let (cost, mut sorted) = (self.cost(), outcomes.to_vec());
        sorted.stable_sort_by_key(|it| size(cost, &self.baseline, it));
        sorted.swap_remove(outcomes.len() / 2)
    }

    /// By the size of the cost alone. Three runs do not show the whole range, so it takes a gap of a
    /// tenth. A time is rounded, and needs another second.
    #[must_use]
    pub fn effect_on_size(&self, outcomes: &[Outcome]) -> Effect {
        let is_time = !matches!(self.cost(), Cost::Requests | Cost::Data | Cost::Check);
        let is_below = |one: &[Outcome], other: &[Outcome]| {
            let [most, least] = [self.range(one).most, self.range(other).least];
            // An overload may spare the visitors at one instant, and that does not make it harmless.
            let is_clear = self.cost() == Cost::Requests
                && most == 0
                && self.typical(other).requests_lost.own >= CLEAR_LOSS;
            let ends_outage = self.cost() == Cost::Outage && most == 0 && least > 0;
            is_clear || ends_outage || most + least / 10 + u64::from(is_time) < least
        };
        Effect::of(is_below(outcomes, self.reference()), is_below(self.reference(), outcomes))
    }

    /// A blocked command, a failure that lasts and a job that is cut off weigh more than the size.
    #[must_use]
    pub fn effect(&self, outcomes: &[Outcome]) -> Effect {
        let reference = self.reference();
        let on = |harm: fn(&Outcome) -> bool| {
            let ends = |with: &[Outcome], without: &[Outcome]| {
                with.iter().all(harm) && !without.iter().any(harm)
            };
            Effect::of(ends(reference, outcomes), ends(outcomes, reference))
        };

        let on_size = match self.cost() {
            Cost::Stopping if outcomes.iter().chain(reference).any(was_killed) => on(was_killed),
            Cost::Recovery if outcomes.iter().chain(reference).any(lasts) => on(lasts),
            // The rollout of a cure may cost the few requests that any rollout does.
            Cost::Requests
                if on(lasts) == Effect::Better && self.range(outcomes).most < CLEAR_LOSS =>
            {
                Effect::Better
            }
            _ => self.effect_on_size(outcomes),
        };
        let only_if_worse = |effect| if effect == Effect::Worse { effect } else { Effect::Same };

        let in_order = [
            on(|it| it.has(&HarmKind::CommandFailed)),
            only_if_worse(on(lasts)),
            on_size,
            on(lasts),
            on(was_killed),
        ];
        in_order.into_iter().find(|it| *it != Effect::Same).unwrap_or(Effect::Same)
    }

    /// Of those that help. What is put in place beforehand comes before a cure.
    #[must_use]
    pub fn best(&self) -> Option<&Alternative> {
        let tried = self.alternatives.iter().filter_map(|it| Some((it, it.series.outcomes()?)));
        let better = tried.filter(|(_, outcomes)| self.effect(outcomes) == Effect::Better);
        let best = better.min_by_key(|(it, outcomes)| {
            let lost = outcomes.iter().map(|it| it.requests_lost.own).max();
            (it.protection.after.is_some(), !is_harmless(outcomes), self.range(outcomes).most, lost)
        });
        best.map(|(alternative, _)| alternative)
    }

    /// Whether these runs have done no harm, where those with nothing changed have lost requests.
    #[must_use]
    pub fn ends_loss(&self, outcomes: &[Outcome]) -> bool {
        self.cost() == Cost::Requests
            && is_harmless(outcomes)
            && self.range(self.reference()).most > 0
    }

    fn only_ends_it(&self, outcomes: &[Outcome]) -> bool {
        self.cost() == Cost::Requests
            && self.effect_on_size(outcomes) != Effect::Better
            && self.reference().iter().all(lasts)
            && !outcomes.iter().any(lasts)
    }

    fn first_without_loss(&self) -> Option<&Alternative> {
        let mut in_advance = self.alternatives.iter().filter(|it| it.protection.after.is_none());
        in_advance.find(|it| it.series.outcomes().is_some_and(|outcomes| self.ends_loss(outcomes)))
    }

    /// `None` until it is complete.
    #[must_use]
    pub fn conclusion(&self) -> Option<Conclusion<'_>> {
        if !self.is_complete() {
            return None;
        }
        if is_harmless(self.reference()) && self.baseline.is_harmless() {
            return Some(Conclusion::Harmless);
        }
        // Among several replicas, the others may have a copy.
        let is_only_copy = self.conditions.plan.site.replicas() <= Some(1);
        if is_only_copy && self.rows().flatten().all(|it| it.has(&HarmKind::DataLost)) {
            return Some(Conclusion::LosesData);
        }

        Some(match self.best() {
            Some(it) if it.protection.after.is_some() => Conclusion::OnlyCures(&it.protection),
            Some(it)
                if it.series.outcomes().is_some_and(is_harmless)
                    && !is_harmless(self.reference()) =>
            {
                Conclusion::Prevents(&it.protection)
            }
            Some(it)
                if self.cost() == Cost::Requests
                    && it
                        .series
                        .outcomes()
                        .is_some_and(|all| self.range(all).most == 0 && all.iter().all(lasts)) =>
            {
                Conclusion::Shields(&it.protection)
            }
            Some(it) if it.series.outcomes().is_some_and(|all| self.only_ends_it(all)) => {
                Conclusion::Ends(&it.protection)
            }
            Some(it) => Conclusion::HelpsMost(&it.protection),
            None if self.alternatives.is_empty() => Conclusion::NothingOffered,
            None if let Some(it) = self.first_without_loss() => Conclusion::MayHelp(&it.protection),
            None if self.rows().flatten().all(was_killed) => Conclusion::AlwaysKilled,
            None => Conclusion::NothingHelps,
        })
    }
}

impl Effect {
    fn of(is_better: bool, is_worse: bool) -> Self {
        match (is_better, is_worse) {
            (true, _) => Self::Better,
            (_, true) => Self::Worse,
            _ => Self::Same,
        }
    }
}

/// Lost requests say nothing where none were lost, or where a drain was blocked.
pub(crate) fn cost_to_compare<'o>(
    wanted: Cost,
    reference: &[Outcome],
    mut all: impl Iterator<Item = &'o Outcome>,
) -> Cost {
    // Where a probe holds a bad release back, a fix is judged by whether it ends that. The requests
    // that its rollout fails are those that any rollout does, and are shown beside the time.
    let is_held_back =
        reference.iter().all(|outcome| lasts(outcome) && outcome.requests_lost.own == 0);
    let has_losses =
        all.any(|outcome| outcome.requests_lost.own > 0 && (!is_held_back || lasts(outcome)));
    match wanted {
        Cost::Requests if reference.iter().all(|it| it.has(&HarmKind::CommandFailed)) => {
            Cost::Check
        }
        Cost::Requests if has_losses => Cost::Requests,
        Cost::Requests if reference.iter().all(was_killed) => Cost::Stopping,
        Cost::Requests if reference.iter().any(|it| it.seconds_without_target > 0) => Cost::Outage,
        Cost::Requests => Cost::Recovery,
        cost => cost,
    }
}

/// In requests or in seconds. `baseline` is the first run of the same failure.
pub(crate) fn size(cost: Cost, baseline: &Outcome, outcome: &Outcome) -> u64 {
    let size = match cost {
        Cost::Requests => outcome.requests_lost.own,
        Cost::Outage => outcome.seconds_without_target,
        Cost::Api => outcome.seconds_without_changes.own,
        Cost::Recovery => whole_seconds(outcome.recovered_after.unwrap_or(outcome.watched)),
        Cost::Stopping => return outcome.stop.map_or(0, |stop| whole_seconds(stop.took)),
        Cost::Data | Cost::Check => return outcome.has(&HarmKind::CommandFailed).into(),
    };

    // The cost of a failure that lasts depends on how long one looks, so that is made the same.
    let [span, watched] = [baseline, outcome].map(|it| whole_seconds(it.watched));
    let grows = outcome.requests_lost.still_grows || cost != Cost::Requests && size + 1 >= watched;
    if lasts(baseline) && lasts(outcome) && grows && watched > span {
        size * span / watched
    } else {
        size
    }
}

fn lasts(outcome: &Outcome) -> bool {
    outcome.recovered_after.is_none()
}

fn was_killed(outcome: &Outcome) -> bool {
    outcome.stop.is_some_and(|stop| stop.was_killed)
}

fn is_harmless(outcomes: &[Outcome]) -> bool {
    outcomes.iter().all(Outcome::is_harmless)
}
