//! Plays the first solution of a lesson, to learn what the cluster looks like at each step and which
//! commands belong to it.

use std::sync::Arc;

use podlab_engine::{Seed, SimDuration};
use podlab_model::Kind;
use podlab_picture::{Options, Picture};
use podlab_scenario::format::{Step, WAIT_FOR_STEP};
use podlab_scenario::staging::{ObjectName, Staging};
use podlab_scenario::{Command, Run, RunError, Scenario};

use super::Audience;
use crate::picture::scene;

/// After a change, a learner waits so long for the goal before the next one.
const PATIENCE: SimDuration = SimDuration::from_secs(40);
/// As `podlab test` waits after the last command.
const SOLVED_WITHIN: SimDuration = SimDuration::from_secs(300);

pub(super) struct Walkthrough {
    pub(super) start: Run,
    /// As it is at the end.
    pub(super) run: Run,
    /// One for each step of the lesson.
    pub(super) steps: Vec<Visit>,
    /// The cluster once the lesson is solved.
    pub(super) end: Option<Picture>,
    pub(super) seed: Seed,
    audience: Audience,
    /// The steps before this one have begun.
    begun: usize,
}

#[derive(Default)]
pub(super) struct Visit {
    /// `None` if the solution has not stopped at this step.
    pub(super) picture: Option<Picture>,
    pub(super) entries: Vec<String>,
}

#[derive(Clone, Copy, PartialEq)]
enum Pace {
    /// The next change waits for the goal, if that comes without it.
    Patient,
    AsWritten,
}

impl Walkthrough {
    /// Of an exam, a night or a story in pages, only the beginning is visited.
    pub(super) fn of(
        scenario: &Arc<Scenario>,
        seed: u64,
        audience: Audience,
    ) -> Result<Self, RunError> {
        let run = Run::open(Arc::clone(scenario), seed)?;
        let begin = || Self::begin(run.clone(), Seed(seed), audience);
        let Some(entries) = played_entries(scenario) else { return Ok(begin()) };

        // A solution may depend on its timing.
        let patient = begin().play(entries, Pace::Patient)?;
        if patient.end.is_some() { Ok(patient) } else { begin().play(entries, Pace::AsWritten) }
    }

    /// Whether there is a solution, and it has not reached the end.
    pub(super) fn is_stuck(&self) -> bool {
        self.end.is_none() && played_entries(self.run.scenario()).is_some()
    }

    fn begin(run: Run, seed: Seed, audience: Audience) -> Self {
        // A timeline plays its solutions by itself.
        let visit = |step: &Step| match step.entry {
            Some(_) => Visit { picture: None, entries: step.solution.clone() },
            None => Visit::default(),
        };
        let steps = run.scenario().spec().steps.iter().map(visit).collect();
        let mut walk = Self { start: run.clone(), run, steps, end: None, seed, audience, begun: 0 };
        walk.look();
        walk
    }

    fn play(mut self, entries: &[String], pace: Pace) -> Result<Self, RunError> {
        let mut changed_step = None;
        for entry in entries {
            let is_change = is_change(entry);
            if is_change && pace == Pace::Patient && changed_step == Some(self.step()) {
                let mut waiting = self.run.clone();
                waiting.run(&Command::WaitGoal(PATIENCE));
                if waiting.lesson().current() > self.run.lesson().current() {
                    self.run = waiting;
                    self.look();
                }
            }

            let step = self.step();
            changed_step = if is_change { Some(step) } else { changed_step };
            self.steps[step].entries.push(entry.clone());
            self.run.run_all([entry])?;
            self.look();
        }

        while !self.run.lesson().is_solved() {
            let before = self.run.lesson().current();
            self.run.run(&Command::WaitGoal(SOLVED_WITHIN));
            self.look();
            if self.run.lesson().current() == before {
                return Ok(self);
            }
        }
        self.end = Some(Picture::of(self.run.cluster(), &self.options(self.steps.len())));
        Ok(self)
    }

    /// The present step; at the end, the last.
    fn step(&self) -> usize {
        self.run.lesson().current().min(self.steps.len().saturating_sub(1))
    }

    /// Takes the picture of each step that has begun since the last look.
    fn look(&mut self) {
        let scenario = Arc::clone(self.run.scenario());
        let current = self.run.lesson().current();
        let end = (current + 1).min(self.steps.len());

        // A step whose goal is reached already has begun with another cluster. The first has not.
        let is_passed = |step: &usize| {
            *step < current && self.begun > 0 && scenario.spec().steps[*step].goal.is_some()
        };
        let first = (self.begun..end).rfind(is_passed).map_or(self.begun, |step| step + 1);
        for step in first..end {
            self.steps[step].picture = Some(Picture::of(self.run.cluster(), &self.options(step)));
        }
        self.begun = self.begun.max(end);
    }

    /// As in the app, but the teacher sees everything.
    fn options(&self, step: usize) -> Options {
        let (scenario, lesson) = (self.run.scenario(), self.run.lesson());
        let unstaged = Staging::default();
        let staged = |step| Staging::of(scenario, step).unwrap_or(&unstaged);
        let keys = |names: &[ObjectName]| names.iter().map(|name| name.0.clone()).collect();

        let staging = staged(step);
        let is_assessment = lesson.assessment().is_some();
        let subject = match &staging.subject {
            _ if is_assessment => Vec::new(),
            Some(names) => keys(names),
            None => {
                scene::named_by_goal(&self.run.cluster().visible_objects(Kind::Pod), scenario, step)
            }
        };
        let show = match &staging.show {
            Some(details) => scene::show_of(details),
            None => scene::show_for(scenario.label("track").unwrap_or_default()),
        };
        if self.audience == Audience::Teacher {
            return Options { subject, show, ..Options::default() };
        }

        // On paper the next picture is in sight too, and it shows how a puzzle was solved.
        let is_puzzle = (0..=step).any(|step| staged(step).puzzle == Some(true));
        let has_question = scenario.spec().steps.get(step).is_some_and(|it| it.predict.is_some());
        let symptoms_only =
            is_assessment || is_puzzle || has_question || scenario.pages().is_some();
        let veil = staging.veil.as_deref().map_or_else(Vec::new, keys);
        Options { subject, show, veil, symptoms_only, ..Options::default() }
    }
}

/// The entries of the first solution, for each step that it solves.
pub(crate) fn entries_by_step(
    scenario: &Arc<Scenario>,
    seed: u64,
) -> Result<Vec<Vec<String>>, RunError> {
    let Walkthrough { run, steps, .. } = Walkthrough::of(scenario, seed, Audience::Teacher)?;
    Ok(steps.into_iter().take(run.lesson().current()).map(|visit| visit.entries).collect())
}

fn played_entries(scenario: &Scenario) -> Option<&[String]> {
    let spec = scenario.spec();
    let is_story = spec.assessment.is_none() && !spec.steps.is_empty();
    spec.solutions.first().filter(|_| is_story).map(|solution| solution.run.as_slice())
}

/// An entry that cannot be read alone belongs to a script of bash.
pub(super) fn is_change(entry: &str) -> bool {
    !entry.starts_with(WAIT_FOR_STEP)
        && !Command::parse(entry).is_ok_and(|command| !command.changes_something())
}
