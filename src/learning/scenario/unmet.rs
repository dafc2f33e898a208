//! What keeps a goal from being reached, in a form that a learner can be told.

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime};

use super::goal::{CachedExpression, Verdict};
use super::lesson::Lesson;
use super::step_progress::GoalState;
use super::text::Text;

/// Why a goal is not reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Unmet {
    /// The index of the first of its [parts](crate::Scenario::goal_parts) that does not hold.
    Part(usize),
    /// A goal without parts joins `total` conditions with `&&`, and not all of them hold.
    Conditions { holding: usize, total: usize },
    /// It is true, but not yet for as long as `hold` asks.
    Hold,
}

/// What is known of why the goal of one step is not reached.
#[derive(Clone, Debug, Default)]
pub(super) struct UnmetWatch {
    unmet: Option<Unmet>,
    since: SimTime,
    /// All parts that do not hold if they are independent, and else the first.
    pub(super) failing_parts: Vec<usize>,
    /// The conditions of a goal without parts, from when they are first counted.
    conditions: Option<Vec<CachedExpression>>,
}

impl Lesson {
    /// Why the goal of a step is not reached. For a goal whose time is up, this is how it stood
    /// then. `None` if there is nothing to say beyond its title.
    #[must_use]
    pub fn unmet(&self, step: usize) -> Option<Unmet> {
        let state = self.steps.get(step)?;
        state.watch.unmet.filter(|_| !matches!(state.goal, GoalState::Reached { .. }))
    }

    /// The author's words for [`Lesson::unmet`], if that is a part.
    #[must_use]
    pub fn unmet_text(&self, step: usize) -> Option<&Text> {
        let Unmet::Part(index) = self.unmet(step)? else { return None };
        Some(&self.scenario.goal_parts(step).get(index)?.unmet)
    }

    /// Since when neither [`Lesson::unmet`] has changed, nor the learner has tried something new.
    #[must_use]
    pub fn unmet_since(&self, step: usize) -> SimTime {
        let changed_at = self.steps.get(step).map(|state| state.watch.since);
        changed_at.max(self.tries.last_at()).unwrap_or(SimTime::ZERO)
    }

    /// For how much longer a goal that is true has to stay so.
    #[must_use]
    pub fn hold_left(&self, step: usize, now: SimTime) -> Option<SimDuration> {
        let GoalState::Holding { since } = self.steps.get(step)?.goal else { return None };
        let hold = self.scenario.spec().steps[step].goal.as_ref()?.hold?;
        Some((since + hold.0).max(now).since(now))
    }

    /// To be called after the goal of the step was evaluated.
    pub(super) fn watch_unmet(&mut self, step: usize, cluster: &Cluster) {
        let Some(state) = self.steps.get(step) else { return };
        let Some(expr) = &state.expr else { return };

        let mut failing_parts = expr.failing_parts().to_vec();
        failing_parts.extend(self.checks.unsurvived(self.scenario.goal_parts(step)));
        let unmet = match (&state.goal, expr.last()) {
            (GoalState::Ahead | GoalState::Missed { .. }, _) => return,
            (_, Some(Verdict::Holds)) if failing_parts.is_empty() => Some(Unmet::Hold),
            _ if !self.scenario.goal_parts(step).is_empty() => {
                failing_parts.first().copied().map(Unmet::Part)
            }
            // Counting evaluates the goal a second time, so it waits until somebody is told.
            _ if self.has_tried(step) || self.assessment().is_some() => {
                self.count_conditions(step, cluster)
            }
            _ => None,
        };

        let watch = &mut self.steps[step].watch;
        watch.failing_parts = failing_parts;
        if watch.unmet != unmet {
            watch.unmet = unmet;
            watch.since = cluster.now();
        }
    }

    fn count_conditions(&mut self, step: usize, cluster: &Cluster) -> Option<Unmet> {
        let arrived_at = self.arrived_at();
        let conditions = self.steps[step].watch.conditions.get_or_insert_with(|| {
            self.scenario.goal_conditions(step).iter().cloned().map(CachedExpression::new).collect()
        });

        let mut holding = 0;
        for condition in conditions.iter_mut() {
            let verdict = condition.evaluate(cluster, &self.observed, arrived_at);
            holding += usize::from(*verdict == Verdict::Holds);
        }

        // A condition on the clock may be up to a second older than the verdict on the whole.
        let total = conditions.len();
        (total > 1).then(|| Unmet::Conditions { holding: holding.min(total - 1), total })
    }
}
