//! Takes a lesson to a later step by running the solutions of those before it. They earn no points.
//!
//! The journal holds the commands, since a seat of a class has no solutions in its lesson.

use serde::{Deserialize, Serialize};

use podlab_cluster::Input;
use podlab_engine::SimDuration;

use crate::command::Command;
use crate::scenario::Scenario;
use crate::script::is_endless;
use crate::step_scripts::SCRIPT_TIME_MAX;
use crate::timeline::{WITHOUT_EDITOR, to_script};

/// Stored attempts have it, so it must never change.
const NOTE: &str = "lesson: catch up ";

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CatchUp {
    /// One for each step from the first on, up to the one at which the learner goes on.
    scripts: Vec<String>,
}

impl CatchUp {
    /// `solutions` has the entries that solve each of the first steps.
    pub fn new<'e>(scenario: &Scenario, solutions: impl Iterator<Item = &'e Vec<String>>) -> Self {
        // Each script has a shell of its own, which is first given the settings of the earlier ones.
        let mut settings: Vec<&String> = Vec::new();
        let mut scripts = Vec::new();
        for entries in solutions {
            let own = entries.iter().filter(|it| is_needed(it));
            scripts.push(to_script(settings.iter().copied().chain(own), scenario));
            settings.extend(entries.iter().filter(|it| is_setting(it)));
        }
        Self { scripts }
    }

    /// The way to a step, if each goal before it has a `solution` in its own step.
    #[must_use]
    pub fn as_written(scenario: &Scenario, step: usize) -> Option<Self> {
        let before = scenario.spec().steps.get(..step)?;
        let is_whole = before.iter().all(|step| step.goal.is_none() || !step.solution.is_empty());
        is_whole.then(|| Self::new(scenario, before.iter().map(|step| &step.solution)))
    }

    /// The tasks of an assessment have no order, and a story in pages has no solutions.
    #[must_use]
    pub fn is_possible_in(scenario: &Scenario) -> bool {
        scenario.spec().assessment.is_none() && scenario.pages().is_none()
    }

    /// The step at which the learner goes on, from 0.
    #[must_use]
    pub fn step(&self) -> usize {
        self.scripts.len()
    }

    /// Each step may have to wait for its setup, its solution and its goal.
    #[must_use]
    pub fn time_max(&self) -> SimDuration {
        SCRIPT_TIME_MAX * (3 * self.step() as u64 + 1)
    }

    pub(crate) fn script(&self, step: usize) -> Option<String> {
        Some(format!("{WITHOUT_EDITOR}\n{}", self.scripts.get(step)?))
    }

    /// The solution of a step as one command.
    pub(crate) fn commands(&self, step: usize) -> Vec<String> {
        let script = self.scripts.get(step).map(|script| script.trim());
        script.filter(|script| !script.is_empty()).map(str::to_owned).into_iter().collect()
    }

    #[must_use]
    pub fn to_input(&self) -> Input {
        Input::Note(format!("{NOTE}{}", serde_json::json!(self)))
    }

    pub(crate) fn of_input(input: &Input) -> Option<Self> {
        let Input::Note(note) = input else { return None };
        serde_json::from_str(note.strip_prefix(NOTE)?).ok()
    }
}

fn is_setting(entry: &str) -> bool {
    let is_one_command = !entry.trim().contains([';', '&', '|', '\n']);
    is_one_command && matches!(entry.split_whitespace().next(), Some("export" | "cd"))
}

/// The lesson itself waits for each goal, and nobody is there to answer or to interrupt a watch.
#[must_use]
pub fn is_needed(entry: &str) -> bool {
    let is_word =
        matches!(entry.split_whitespace().next(), Some("answer" | "hint" | "next" | "wait-goal"));
    let is_watch = matches!(Command::parse(entry), Ok(Command::Kubectl(line)) if is_endless(&line));
    entry.trim().contains('\n') || !(is_word || is_watch)
}
