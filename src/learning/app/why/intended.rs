//! Where a cluster's health misleads: a solved lesson has left something broken on purpose, such as a
//! client that a policy keeps out, or all is well again after harm that nobody intended.

use podlab_engine::SimTime;
use podlab_explain::diagnosis::{self, Diagnosis, Health, Subject};
use podlab_lab::Account;
use podlab_scenario::Scenario;
use podlab_session::Cluster;

use super::Answer;
use super::harm::Harm;
use crate::context::Context;
use crate::secrets;

/// No more things are examined. A failed power supply makes dozens of nodes unwell.
const EXAMINED_MAX: usize = 100;

/// By default nothing is intended.
#[derive(Clone, Copy, Default)]
pub struct Intended<'a> {
    reasons: &'a [String],
    solved_at: SimTime,
    account: Option<&'a Account>,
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
        let reasons = &scenario.spec().leaves;
        solved_at.map_or_else(Self::default, |solved_at| Self { reasons, solved_at, account: None })
    }

    pub fn of_context(context: &Context<'a>) -> Self {
        let Some(active) = context.active else { return Self::default() };
        let session = &active.session;
        let mut history = active.view.lab.live.history().into_iter().rev();
        let latest = history
            .find(|item| !item.only_looks() && item.account().is_some())
            .and_then(|item| item.account());
        let account = latest.filter(|_| secrets::running_assessment(session).is_none());
        Self { account, ..Self::of(session.scenario(), session.lesson().solved_at()) }
    }

    /// The workload that has come to harm of late.
    pub(super) fn harmed(self, cluster: &Cluster) -> Option<Subject> {
        let workload = self.account?.focus.as_ref().filter(|it| cluster.object(it).is_some())?;
        let subject = Subject::Object(workload.clone());
        Harm::of(self.account?, cluster, &subject).map(|_| subject)
    }

    /// Lets the answer say so, if it is about something that is intended, or that has come to harm.
    pub fn judge(self, cluster: &Cluster, answer: &mut Answer) {
        answer.is_on_purpose = self.covers(cluster, &answer.diagnosis);
        let account = self.account.filter(|_| answer.diagnosis.health == Health::Healthy);
        answer.harm = account.and_then(|it| Harm::of(it, cluster, &answer.subject));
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
