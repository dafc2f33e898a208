//! Recognises the wrong answers of a scenario while the learner plays.

use std::sync::Arc;

use podlab_cluster::Cluster;

use super::format::WrongAnswer;
use super::goal::{CachedExpression, Expression, Verdict};
use super::lesson::Lesson;
use super::step_progress::Mistake;

/// The watch for one wrong answer of the scenario.
#[derive(Clone)]
pub(super) struct WrongAnswerState {
    /// `None` if the expression does not compile.
    detect: Option<CachedExpression>,
    /// Set from when it is first recognised.
    mistake: Option<Mistake>,
}

impl WrongAnswerState {
    pub(super) fn new(detect: Option<Arc<Expression>>) -> Self {
        Self { detect: detect.map(CachedExpression::new), mistake: None }
    }
}

impl Lesson {
    /// The wrong answers that were recognised.
    pub fn mistakes(&self) -> impl Iterator<Item = (&WrongAnswer, Mistake)> {
        let wrong = self.scenario.spec().wrong.iter().zip(&self.wrong);
        wrong.filter_map(|(answer, state)| Some((answer, state.mistake?)))
    }

    pub(super) fn check_mistakes(&mut self, cluster: &Cluster) {
        if self.is_solved() {
            return;
        }

        let arrived_at = self.arrived_at();
        for WrongAnswerState { detect, mistake } in &mut self.wrong {
            let Some(detect) = detect else { continue };
            let is_present =
                *detect.evaluate(cluster, &self.observed, arrived_at) == Verdict::Holds;
            match mistake {
                // A mistake stays on record after the learner has undone it.
                Some(mistake) => mistake.is_present = is_present,
                None if is_present => *mistake = Some(Mistake { at: cluster.now(), is_present }),
                None => {}
            }
        }
    }
}
