//! The one rule by which a set of runs is better or worse than the baseline.

use podlab_engine::Sort;
use podlab_scenario::failure::Cost;

use crate::account::{HarmKind, Outcome, whole_seconds};

/// So many lost requests are more than the few that chance adds or takes away.
pub(super) const CLEAR_LOSS: u64 = 20;

#[derive(Clone, Copy)]
pub struct Scale<'o> {
    /// What is compared.
    pub cost: Cost,
    /// The first run. A failure that lasts is counted for as long as that was watched.
    first: &'o Outcome,
    /// The baseline at each instant.
    pub reference: &'o [Outcome],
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

impl Range {
    /// Three runs do not show the whole range, so it takes a gap of a tenth. A time is rounded, and
    /// needs another second.
    #[must_use]
    pub fn is_clearly_below(self, other: Self, is_time: bool) -> bool {
        self.most + other.least / 10 + u64::from(is_time) < other.least
    }
}

impl Effect {
    #[must_use]
    pub fn of(is_better: bool, is_worse: bool) -> Self {
        match (is_better, is_worse) {
            (true, _) => Self::Better,
            (_, true) => Self::Worse,
            _ => Self::Same,
        }
    }
}

impl<'o> Scale<'o> {
    /// Compares by the `wanted` cost, unless that says nothing: no request was lost in `all` runs, or
    /// a drain was blocked.
    pub(crate) fn new<'a>(
        wanted: Cost,
        first: &'o Outcome,
        reference: &'o [Outcome],
        mut all: impl Iterator<Item = &'a Outcome>,
    ) -> Self {
        // Where a probe holds a bad release back, a fix is judged by whether it ends that. The requests
        // that its rollout fails are those that any rollout does, and are shown beside the time.
        let is_held_back =
            reference.iter().all(|outcome| lasts(outcome) && outcome.certainly_lost() == 0);
        let has_losses =
            all.any(|outcome| outcome.certainly_lost() > 0 && (!is_held_back || lasts(outcome)));
        let cost = match wanted {
            Cost::Requests if reference.iter().all(|it| it.has(&HarmKind::CommandFailed)) => {
                Cost::Check
            }
            Cost::Requests if has_losses => Cost::Requests,
            Cost::Requests if reference.iter().all(was_killed) => Cost::Stopping,
            Cost::Requests if reference.iter().any(|it| it.seconds_without_target > 0) => {
                Cost::Outage
            }
            Cost::Requests => Cost::Recovery,
            cost => cost,
        };
        Self { cost, first, reference }
    }

    /// The same scale for another cost.
    pub(super) fn by(self, cost: Cost) -> Self {
        Self { cost, ..self }
    }

    /// In requests or in seconds.
    pub(crate) fn size(&self, outcome: &Outcome) -> u64 {
        let size = match self.cost {
            Cost::Requests => outcome.certainly_lost(),
            Cost::Outage => outcome.seconds_without_target,
            Cost::Api => outcome.seconds_without_changes.own,
            Cost::Recovery => whole_seconds(outcome.recovered_after.unwrap_or(outcome.watched)),
            Cost::Stopping => return outcome.stop.map_or(0, |stop| whole_seconds(stop.took)),
            Cost::Data | Cost::Check => return outcome.has(&HarmKind::CommandFailed).into(),
        };

        // The cost of a failure that lasts depends on how long one looks, so that is made the same.
        let [span, watched] = [self.first, outcome].map(|it| whole_seconds(it.watched));
        let grows =
            outcome.requests_lost.still_grows || self.cost != Cost::Requests && size + 1 >= watched;
        if lasts(self.first) && lasts(outcome) && grows && watched > span {
            size * span / watched
        } else {
            size
        }
    }

    #[must_use]
    pub fn range(&self, outcomes: &[Outcome]) -> Range {
        let sizes = outcomes.iter().map(|outcome| self.size(outcome));
        Range { least: sizes.clone().fold(u64::MAX, u64::min), most: sizes.fold(0, u64::max) }
    }

    /// The outcome of the middle size.
    #[must_use]
    pub fn typical(&self, outcomes: &[Outcome]) -> Outcome {
        let mut sorted = outcomes.to_vec();
        sorted.stable_sort_by_key(|outcome| self.size(outcome));
        sorted.swap_remove(outcomes.len() / 2)
    }

    /// By the size of the cost alone.
    #[must_use]
    pub(crate) fn effect_on_size(&self, outcomes: &[Outcome]) -> Effect {
        let is_time = !matches!(self.cost, Cost::Requests | Cost::Data | Cost::Check);
        let is_below = |one: &[Outcome], other: &[Outcome]| {
            let (own, others) = (self.range(one), self.range(other));
            // An overload may spare the visitors at one instant, and that does not make it harmless.
            let is_clear = self.cost == Cost::Requests
                && own.most == 0
                && self.typical(other).certainly_lost() >= CLEAR_LOSS;
            let ends_outage = self.cost == Cost::Outage && own.most == 0 && others.least > 0;
            is_clear || ends_outage || own.is_clearly_below(others, is_time)
        };
        Effect::of(is_below(outcomes, self.reference), is_below(self.reference, outcomes))
    }

    /// Lost data, a blocked command, a failure that lasts and a SIGKILL weigh more than the size.
    #[must_use]
    pub fn effect(&self, outcomes: &[Outcome]) -> Effect {
        let reference = self.reference;
        let on = |harm: fn(&Outcome) -> bool| {
            let ends = |with: &[Outcome], without: &[Outcome]| {
                with.iter().all(harm) && !without.iter().any(harm)
            };
            Effect::of(ends(reference, outcomes), ends(outcomes, reference))
        };

        let on_size = match self.cost {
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
            on(|outcome| outcome.has(&HarmKind::DataLost)),
            on(|outcome| outcome.has(&HarmKind::CommandFailed)),
            only_if_worse(on(lasts)),
            on_size,
            on(lasts),
            on(was_killed),
        ];
        in_order.into_iter().find(|effect| *effect != Effect::Same).unwrap_or(Effect::Same)
    }

    /// Whether these runs have done no harm, where the baseline has lost requests.
    #[must_use]
    pub(crate) fn ends_loss(&self, outcomes: &[Outcome]) -> bool {
        self.cost == Cost::Requests && is_harmless(outcomes) && self.range(self.reference).most > 0
    }
}

pub(super) fn lasts(outcome: &Outcome) -> bool {
    outcome.recovered_after.is_none()
}

pub(super) fn was_killed(outcome: &Outcome) -> bool {
    outcome.kill.is_some()
}

pub(super) fn is_harmless(outcomes: &[Outcome]) -> bool {
    outcomes.iter().all(Outcome::is_harmless)
}
