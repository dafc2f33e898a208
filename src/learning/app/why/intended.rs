//! What a solved lesson has left broken on purpose, such as a client that a policy keeps out.

use podlab_engine::SimTime;
use podlab_explain::diagnosis::{self, Diagnosis, Health, Subject};
use podlab_scenario::Scenario;
use podlab_scenario::teaching::Teaching;
use podlab_session::Cluster;

use super::Answer;
use crate::context::Context;

/// No more things are examined. A failed power supply makes dozens of nodes unwell.
const EXAMINED_MAX: usize = 100;

/// By default nothing is intended.
#[derive(Clone, Copy, Debug, Default)]
pub struct Intended<'a> {
    reasons: &'a [String],
    solved_at: SimTime,
}

/// Everything that is unwell in a cluster.
#[derive(Debug, Default)]
pub struct Survey {
    pub problems: Vec<Subject>,
    pub on_purpose: Vec<Diagnosis>,
}

impl<'a> Intended<'a> {
    /// Until a lesson is solved, everything that is unwell is a problem.
    #[must_use]
    pub fn of(scenario: &'a Scenario, solved_at: Option<SimTime>) -> Self {
        let reasons = &Teaching::of(scenario).leaves;
        solved_at.map_or_else(Self::default, |solved_at| Self { reasons, solved_at })
    }

    pub fn of_context(context: &Context<'a>) -> Self {
        let of_session =
            context.session().map(|it| Self::of(it.scenario(), it.lesson().solved_at()));
        of_session.unwrap_or_default()
    }

    /// Lets the answer say so, if it is about something that is intended.
    pub fn judge(self, cluster: &Cluster, answer: &mut Answer) {
        answer.is_on_purpose = self.covers(cluster, &answer.diagnosis);
    }

    /// What the learner breaks after the lesson is a problem again, even for the same reason.
    fn covers(self, cluster: &Cluster, diagnosis: &Diagnosis) -> bool {
        let cause = diagnosis.root.as_ref().and_then(|root| cluster.trace().get(root.cause?));
        diagnosis.health == Health::Unwell
            && self.reasons.iter().any(|reason| reason == diagnosis.cause().finding.id)
            && cause.is_none_or(|cause| cause.at <= self.solved_at)
    }

    #[must_use]
    pub fn survey(self, cluster: &Cluster) -> Survey {
        let mut survey = Survey::default();
        for subject in diagnosis::unwell(cluster, EXAMINED_MAX) {
            let found = diagnosis::diagnose(cluster, &subject);
            if !self.covers(cluster, &found) {
                survey.problems.push(subject);
            } else if survey.on_purpose.iter().all(|told| told.root != found.root) {
                survey.on_purpose.push(found);
            }
        }
        survey
    }
}
