//! Decides whether a run has passed. `podlab run`, `podlab test`, JUnit and the app only format this.

use podlab_cluster::{Cluster, is_system_namespace};
use podlab_engine::SortedSet;
use podlab_explain::diagnosis::{Health, Subject, diagnose};
use podlab_model::Kind;

use crate::account::Warning;
use crate::comparison::variants::Variants;
use crate::experiment::{Item, Programme};
use crate::mishap::Mishap;
use crate::problems::{Doubt, Evidence, Problem};
use crate::recording::Ailment;
use crate::verdict::Verdict;

/// Everything that can pass or fail in one run.
pub struct RunVerdict<'p> {
    pub played: &'p Programme,
    /// Those of the entries in their order, and then those of the whole run.
    pub cases: Vec<Case<'p>>,
    /// Whether warnings fail too.
    pub is_strict: bool,
}

pub struct Case<'p> {
    /// `None` if it is about the whole run.
    pub item: Option<&'p Item>,
    pub kind: CaseKind,
}

pub enum CaseKind {
    /// A check, or one field of an `expect`.
    Expectation(Verdict),
    Mishap(Mishap),
    /// The entry could not happen; [`Item::error`] says why.
    Impossible,
    Warning(Warning),
}

/// From the best to the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RunStatus {
    Passed,
    Failed,
    /// The file asks for something that cannot happen in its cluster.
    Invalid,
}

impl<'p> RunVerdict<'p> {
    /// `variants` are those of the file, if they have been set up.
    #[must_use]
    pub fn of(played: &'p Programme, variants: Option<&Variants>) -> Self {
        let mut verdict = Self { played, cases: Vec::new(), is_strict: false };
        for item in &played.items {
            let kinds = kinds_of(item, played.is_over());
            verdict.cases.extend(kinds.into_iter().map(|kind| Case { item: Some(item), kind }));
        }

        verdict.add(played.verdicts_of_whole().into_iter().map(CaseKind::Expectation));
        verdict.add(variants.into_iter().flat_map(Variants::refusals).map(CaseKind::Mishap));
        verdict.add(played.warnings.iter().cloned().map(CaseKind::Warning));
        verdict
    }

    /// Adds cases about the whole run.
    pub fn add(&mut self, kinds: impl IntoIterator<Item = CaseKind>) {
        self.cases.extend(kinds.into_iter().map(|kind| Case { item: None, kind }));
    }

    /// Plain manifests state no expectations, but are meant to start. `cluster` is that of the end.
    pub fn require_start(&mut self, cluster: &Cluster, problems: &[Problem]) {
        let recording = self.played.recording();
        let lacking =
            recording.lanes().filter(|(_, lane)| lane.last().state.has(Ailment::FewReplicas));
        let mut workloads =
            SortedSet::from_iter(lacking.filter_map(|(id, _)| recording.workload_of(id).cloned()));

        // A Job has no number of Pods that must be ready.
        for job in cluster.objects(Kind::Job) {
            let is_unwell =
                || diagnose(cluster, &Subject::Object(job.key())).health == Health::Unwell;
            if !is_system_namespace(job.namespace()) && is_unwell() {
                workloads.insert(job.key());
            }
        }

        // A guess is never an error.
        for problem in problems.iter().filter(|problem| problem.doubt.is_some()) {
            for subject in [problem]
                .into_iter()
                .chain(&problem.alike)
                .filter_map(|problem| problem.subject(cluster))
            {
                if let Subject::Object(key) = subject
                    && !matches!(problem.doubt, Some(Doubt::Call(_)))
                {
                    workloads.remove(&key);
                }
            }
        }

        for problem in problems {
            if let Evidence::Rejected(rejection) = &problem.evidence {
                self.add([CaseKind::Mishap(Mishap::Rejected { name: rejection.name() })]);
            }
        }

        let mishaps = workloads.into_iter().map(|workload| Mishap::NotReady { workload });
        self.add(mishaps.map(CaseKind::Mishap));
    }

    #[must_use]
    pub fn status(&self) -> RunStatus {
        self.cases.iter().map(|case| self.status_of(case)).fold(RunStatus::Passed, RunStatus::max)
    }

    #[must_use]
    pub fn status_of(&self, case: &Case<'_>) -> RunStatus {
        match &case.kind {
            CaseKind::Expectation(verdict) if verdict.is_met() => RunStatus::Passed,
            CaseKind::Warning(_) if !self.is_strict => RunStatus::Passed,
            CaseKind::Mishap(Mishap::Rejected { .. }) => RunStatus::Invalid,
            CaseKind::Expectation(_) | CaseKind::Mishap(_) | CaseKind::Warning(_) => {
                RunStatus::Failed
            }
            CaseKind::Impossible => RunStatus::Invalid,
        }
    }
}

fn kinds_of(item: &Item, is_run_over: bool) -> Vec<CaseKind> {
    if item.error().is_some() && item.is_judged {
        return vec![CaseKind::Impossible];
    }

    let mut kinds = Vec::from_iter(item.verdicts().into_iter().map(CaseKind::Expectation));
    // An expectation of such an entry fails by itself.
    if is_run_over && !item.has_begun() && kinds.is_empty() {
        kinds.push(CaseKind::Mishap(Mishap::EntryNotRun));
    }
    kinds.extend(item.mishaps().into_iter().map(CaseKind::Mishap));
    kinds.extend(item.warnings().into_iter().map(CaseKind::Warning));
    kinds
}
