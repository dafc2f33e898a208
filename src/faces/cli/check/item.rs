//! What `podlab check` has found out about one command, object or node, and how grave that is.

use serde::Serialize;

use podlab_app::locale::Locale;
use podlab_app::outcome::problem;
use podlab_engine::SortedSet;
use podlab_explain::diagnosis::{Guess, Message, Place};
use podlab_lab::problems::Doubt;
pub(super) use podlab_lab::problems::Severity;

/// Items that agree in this are one problem.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Problem {
    pub(super) severity: Severity,
    pub(super) cause: String,
}

#[derive(Clone, PartialEq, Eq)]
pub(super) enum Status {
    Passed,
    Found(Problem),
    /// podlab cannot tell whether it works, so the check does not pass.
    Untried,
    /// The same, because of another item.
    Blocked,
    /// A limit of podlab keeps it from running, and no other trial depends on it. The check passes.
    Noted,
    /// It has only kinds of operators, and nothing for podlab to run.
    LeftOut,
}

#[derive(Clone)]
pub(super) struct Item {
    pub(super) what: String,
    pub(super) status: Status,
    /// The kind of its problem, for programs.
    pub(super) reason: Option<&'static str>,
    pub(super) lines: Vec<String>,
    pub(super) place: Option<Place>,
    pub(super) guess: Option<Guess>,
}

#[derive(Clone, Copy)]
pub(super) enum Step {
    Read,
    Apply,
    Start { seconds: u64 },
    Wake,
    Keep,
    Restart,
    Drain,
}

pub(super) struct Section {
    pub(super) step: Step,
    pub(super) items: Vec<Item>,
}

/// What the end of the report lists, for all ways together.
#[derive(Default)]
pub(super) struct Limits {
    /// Objects that the cluster was given.
    pub(super) assumed: SortedSet<String>,
    /// As `Kind (group/version)`.
    pub(super) unknown_kinds: SortedSet<String>,
    pub(super) unused_files: SortedSet<String>,
    pub(super) not_modelled: SortedSet<String>,
    pub(super) stand_ins: SortedSet<String>,
}

/// The sum of all ways.
#[derive(Default)]
pub(super) struct Tally {
    problems: SortedSet<Problem>,
    pub(super) has_untried: bool,
}

#[derive(Clone, Copy, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Outcome {
    Passed,
    Failed,
    Incomplete,
}

impl Item {
    pub(super) fn new(what: impl Into<String>, status: Status) -> Self {
        Self {
            what: what.into(),
            status,
            reason: None,
            lines: Vec::new(),
            place: None,
            guess: None,
        }
    }

    pub(super) fn error(what: impl Into<String>, reason: &'static str, cause: String) -> Self {
        let status = Status::Found(Problem { severity: Severity::Error, cause });
        Self { reason: Some(reason), ..Self::new(what, status) }
    }

    pub(super) fn warning(what: impl Into<String>, reason: &'static str, cause: String) -> Self {
        let status = Status::Found(Problem { severity: Severity::Warning, cause });
        Self { reason: Some(reason), ..Self::new(what, status) }
    }

    pub(super) fn saying(mut self, lines: impl IntoIterator<Item = String>) -> Self {
        self.lines.extend(lines);
        self
    }

    /// Takes its place from the first finding that names a line of a file.
    pub(super) fn at<'m>(self, findings: impl IntoIterator<Item = &'m Message>) -> Self {
        Self { place: findings.into_iter().find_map(Message::place), ..self }
    }

    pub(super) fn resting_on(self, guess: Guess, locale: &Locale) -> Self {
        let doubt = problem::doubt(locale, &Doubt::Guess(guess.clone()));
        Self { guess: Some(guess), ..self }.saying([doubt])
    }

    /// Makes a note of what podlab cannot try. A problem stays one.
    pub(super) fn excused(mut self) -> Self {
        if self.status == Status::Untried {
            self.status = Status::Noted;
        }
        self
    }

    pub(super) fn problem(&self) -> Option<&Problem> {
        match &self.status {
            Status::Found(problem) => Some(problem),
            _ => None,
        }
    }

    pub(super) fn has(&self, severity: Severity) -> bool {
        self.problem().is_some_and(|it| it.severity == severity)
    }
}

impl Tally {
    pub(super) fn add(&mut self, sections: &[Section]) {
        for item in sections.iter().flat_map(|section| &section.items) {
            self.has_untried |= matches!(item.status, Status::Untried | Status::Blocked);
            self.problems.extend(item.problem().cloned());
        }
    }

    pub(super) fn outcome(&self, is_strict: bool) -> Outcome {
        if self.count(Severity::Error) > 0 || is_strict && self.count(Severity::Warning) > 0 {
            Outcome::Failed
        } else if self.has_untried {
            Outcome::Incomplete
        } else {
            Outcome::Passed
        }
    }

    pub(super) fn count(&self, severity: Severity) -> usize {
        self.problems.iter().filter(|it| it.severity == severity).count()
    }
}
