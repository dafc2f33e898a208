//! The timeline of an experiment in its baseline, its own variants and those that podlab suggests.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::Sort;
use podlab_scenario::failure::Cost;
use podlab_scenario::variant::{self, Variant};

use super::scale::CLEAR_LOSS;
use super::setup::Setup;
use super::{Effect, Scale, Series};
use crate::account::Outcome;
use crate::experiment::Programme;
use crate::mishap::Mishap;
use crate::recording::Ailment;
use crate::trial::{LabError, Recipe};

#[derive(Clone)]
pub struct Variants {
    /// The first is the baseline.
    pub columns: Vec<Column>,
    played: Arc<Programme>,
    seed: u64,
    has_combined: bool,
}

#[derive(Clone)]
pub struct Column {
    /// `None` for the baseline.
    pub variant: Option<Variant>,
    /// Whether podlab has proposed it.
    pub is_suggested: bool,
    pub series: Series,
}

impl Column {
    /// One for each instant. There are none while it runs, and if it could not be set up.
    #[must_use]
    pub fn runs(&self) -> &[Programme] {
        self.series.result().and_then(Result::ok).unwrap_or_default()
    }

    /// Whether it could be set up, and every failure happened in it.
    #[must_use]
    pub fn is_comparable(&self) -> bool {
        !self.runs().is_empty() && !self.runs().iter().any(has_errors)
    }

    /// How many expectations each run has met.
    fn scores(&self) -> impl Iterator<Item = usize> {
        self.runs()
            .iter()
            .map(|run| run.scored_verdicts().iter().filter(|verdict| verdict.is_met()).count())
    }

    /// Those of one entry, or else of the whole run. `None` if it could not happen in some run.
    fn outcomes(&self, entry: Option<usize>) -> Option<Vec<Outcome>> {
        let accounts = self.runs().iter().map(|run| match entry {
            Some(index) => run.items.get(index)?.account(),
            None => run.whole.as_ref(),
        });
        accounts.map(|account| Some(account?.outcome.clone())).collect()
    }

    fn is_enough(&self) -> bool {
        self.runs().iter().all(|run| {
            let verdicts = run.scored_verdicts();
            let is_harmless = run.whole.as_ref().is_some_and(|whole| whole.outcome.is_harmless());
            if verdicts.is_empty() {
                is_harmless
            } else {
                verdicts.iter().all(|verdict| verdict.is_met())
            }
        })
    }
}

impl Variants {
    /// `played` is the file's run from the cluster `settled`.
    #[must_use]
    pub fn new(played: &Programme, settled: &Cluster, suggested: Vec<Variant>) -> Self {
        let recipe = Recipe::like(played, Arc::clone(&played.scenario));
        let series = Series::in_cluster(recipe, settled).after(played.clone());
        let mut variants = Self {
            columns: vec![Column { variant: None, is_suggested: false, series }],
            played: Arc::new(played.clone()),
            seed: settled.seed().0,
            has_combined: false,
        };

        for variant in &played.scenario.spec().variants {
            variants.add(variant.clone(), false);
        }
        for variant in suggested {
            variants.add(variant, true);
        }
        variants
    }

    /// A suggestion is played exactly as a variant of the file is.
    fn add(&mut self, variant: Variant, is_suggested: bool) {
        let (played, seed) = (&self.played, self.seed);
        let items = played.items.iter().enumerate();
        let strikes = items.filter_map(|(index, item)| Some((index, item.plan()?.to_repeat())));
        let scenario = variant.scenario(&played.scenario, strikes.collect()).map(Arc::new);

        let recipe =
            Recipe::like(played, Arc::clone(scenario.as_ref().unwrap_or(&played.scenario)));
        let series = Series::new(recipe, move || {
            let scenario = scenario.clone().map_err(LabError::Refused)?;
            let cluster = variant::settled(&scenario, seed).map_err(LabError::Refused)?;
            Ok(Setup::Ready(cluster.into()))
        });
        self.columns.push(Column { variant: Some(variant), is_suggested, series });
    }

    /// The series that have not ended, in order.
    pub fn open_series(&mut self) -> impl Iterator<Item = &mut Series> + Send {
        self.columns.iter_mut().map(|column| &mut column.series).filter(|series| !series.is_over())
    }

    /// Builds the cluster of each variant, which is enough to find its [`Self::refusals`].
    pub fn set_up(&mut self) {
        self.open_series().for_each(|series| series.advance(0));
    }

    /// One for each variant of the file that could not be set up.
    pub(crate) fn refusals(&self) -> Vec<Mishap> {
        let own = self.columns.iter().filter(|column| !column.is_suggested);
        let refusals = own.filter_map(|column| {
            let (variant, error) = (column.variant.as_ref()?, column.series.result()?.err()?);
            let error = self.played.recording().secrets.hide(&error.to_string());
            Some(Mishap::VariantRefused { name: variant.name.clone(), error })
        });
        refusals.collect()
    }

    /// Adds a column with the best two suggestions, if several have helped and none is enough.
    /// Call it when all series have ended.
    pub fn combine(&mut self) {
        if std::mem::replace(&mut self.has_combined, true) {
            return;
        }
        let helpful = self.helpful();
        let [Some(mut both), Some(second)] = [0, 1].map(|rank| helpful.get(rank)?.variant.clone())
        else {
            return;
        };
        if helpful.iter().any(|column| column.is_enough()) {
            return;
        }

        both.name = format!("{} + {}", both.name, second.name);
        both.cluster.extend(second.cluster);
        both.patches.extend(second.patches);
        both.run.extend(second.run);
        self.add(both, true);
    }

    /// The suggestions that have helped, the best first.
    #[must_use]
    pub fn helpful(&self) -> Vec<&Column> {
        let suggested = self.columns.iter().filter(|column| column.is_suggested);
        let mut helpful =
            Vec::from_iter(suggested.filter(|column| self.effect(column) == Effect::Better));
        helpful.stable_sort_by_key(|column| {
            let wholes = column.outcomes(None).into_iter().flatten();
            let worst =
                wholes.map(|whole| (whole.recovered_after.is_none(), whole.certainly_lost())).max();
            (!column.is_enough(), std::cmp::Reverse(column.scores().min()), worst)
        });
        helpful
    }

    /// The expectations decide. Otherwise it is better if some entry is, and none is worse.
    #[must_use]
    pub fn effect(&self, column: &Column) -> Effect {
        let baseline = &self.columns[0];
        if column.runs().is_empty()
            || column.runs().iter().any(has_errors) && !has_errors(&self.played)
        {
            return Effect::Worse;
        }
        let on_score = Effect::of(
            column.scores().min() > baseline.scores().min(),
            column.scores().min() < baseline.scores().min(),
        );
        if on_score != Effect::Same {
            return on_score;
        }

        let on_entry = |entry: Option<usize>| {
            let (reference, own) = (baseline.outcomes(entry)?, column.outcomes(entry)?);
            let plan = entry.and_then(|index| self.played.items[index].plan());
            let wanted = plan.map_or(Cost::Requests, |plan| plan.failure.cost);
            let scale =
                Scale::new(wanted, reference.first()?, &reference, reference.iter().chain(&own));
            Some(if scale.ends_loss(&own) { Effect::Better } else { scale.effect(&own) })
        };
        let mut effects =
            Vec::from_iter((0..self.played.items.len()).map(Some).filter_map(on_entry));

        // Each entry has weighed its own failed requests. A Pod that no longer ignores SIGTERM, for
        // example, fails a few more. The whole run counts against it only for what no entry explains.
        let is_explained = |run: &Programme| {
            run.unexplained_losses() < self.played.unexplained_losses() + CLEAR_LOSS
                && run.whole.as_ref().is_some_and(|whole| whole.outcome.recovered_after.is_some())
        };
        if !effects.contains(&Effect::Better) || !column.runs().iter().all(is_explained) {
            effects.extend(on_entry(None));
        }
        // It may repair what was broken from the start, which no entry measures.
        if column
            .runs()
            .iter()
            .all(|run| workloads_down_at_end(run) < workloads_down_at_end(&self.played))
        {
            effects.push(Effect::Better);
        }
        let is_worse = effects.contains(&Effect::Worse);
        Effect::of(effects.contains(&Effect::Better) && !is_worse, is_worse)
    }
}

fn workloads_down_at_end(run: &Programme) -> usize {
    run.recording().lanes().filter(|(_, lane)| lane.last().state.has(Ailment::NoReadyPod)).count()
}

fn has_errors(run: &Programme) -> bool {
    run.items.iter().any(|item| item.error().is_some())
}
