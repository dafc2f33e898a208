//! What became of the set-up and the steps of a scenario in pages.

use crate::pages::problem::Problem;

#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct PagesReport {
    pub stages: Vec<Stage>,
}

/// The scripts that a page starts, or its commands and its check.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Stage {
    /// `set-up`, `step 1`, `set-up of step 2`
    pub name: String,
    pub outcome: Outcome,
    pub detail: String,
    pub problems: Vec<Problem>,
}

/// From the best to the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Outcome {
    Passed,
    /// It has no check, or its script has succeeded; but there were errors on the way.
    Errors,
    /// The check does not pass, and the page does not say how it would.
    NoSolution,
    /// The check does not pass, and a part of the solution takes a person, as an editor does.
    ByHand,
    /// The check does not pass, after an earlier one that has not passed.
    Blocked,
    Failed,
    /// It needs something that podlab lacks.
    Lacks,
}

impl Outcome {
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Passed => "ok",
            Self::Errors => "errors",
            Self::NoSolution => "no-solution",
            Self::ByHand => "by-hand",
            Self::Blocked => "blocked",
            Self::Failed => "failed",
            Self::Lacks => "lacks",
        }
    }

    /// Whether something is known to be wrong, with the scenario or with podlab.
    #[must_use]
    pub fn is_failure(self) -> bool {
        self >= Self::Failed
    }
}

impl PagesReport {
    /// The worst of its stages; of those that are blocked, their cause tells more.
    #[must_use]
    pub fn outcome(&self) -> Outcome {
        let outcomes = self.stages.iter().map(|stage| stage.outcome);
        outcomes.filter(|outcome| *outcome != Outcome::Blocked).max().unwrap_or(Outcome::Passed)
    }
}
