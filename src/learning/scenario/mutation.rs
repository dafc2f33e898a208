//! Finds weak goals: commands that a solution does not need, and goals that are true when their
//! step begins.

use std::sync::Arc;

use podlab_engine::{SimDuration, SortedSet};

use super::assessment::AssessmentKind;
use super::command::Command;
use super::format::Solution;
use super::run::{Run, RunError};
use super::scenario::Scenario;
use super::schedule::cues;
use super::step_progress::GoalState;
use super::test::SOLVED_WITHIN;
use super::text::Language;

/// How long after the last entry of the timeline what it has broken shows in the goals.
const AFTER_TIMELINE: SimDuration = SimDuration::from_secs(60);

/// One line for each weakness, beginning with its place in the file.
///
/// # Errors
/// When the scenario does not start, or a command cannot be read.
pub fn weaknesses(scenario: &Arc<Scenario>, seed: u64) -> Result<Vec<String>, RunError> {
    let start = Run::open(Arc::clone(scenario), seed)?;
    let mut found = Vec::new();
    let mut early = SortedSet::new();
    let is_assessment = scenario.spec().assessment.is_some();

    for (index, Solution { name, run: lines }) in scenario.spec().solutions.iter().enumerate() {
        let mut run = start.clone();
        for (number, line) in lines.iter().enumerate() {
            // The mutant skips this command and runs the rest.
            let mut mutant = run.clone();
            if let Some(command) = mutant.skip(line).filter(Command::changes_something) {
                mutant.run_all(&lines[number + 1..])?;
                if mutant.run_until_solved(SOLVED_WITHIN) {
                    let place = scenario.place(&format!("/spec/solutions/{index}/run/{number}"));
                    found.push(format!("{place}: solution {name} also works without `{command}`"));
                }
            }
            run.run_all([line])?;
        }

        run.run_until_solved(SOLVED_WITHIN);
        for (step, goal, _) in run.lesson().goals() {
            if !is_assessment && run.held_from_the_start(step) && early.insert(step) {
                let place = scenario.goal_place(step, None);
                let title = goal.title.get(Language::English);
                found.push(format!(
                    "{place}: \"{title}\" already holds when its step begins (solution {name})"
                ));
            }
        }
    }

    if is_assessment {
        found.extend(free_tasks(start));
    }
    Ok(found)
}

/// A task may hold at first, until the timeline breaks it, and counts only if it holds at the end.
/// So it is weak only if it holds when nothing is done.
fn free_tasks(mut run: Run) -> Vec<String> {
    let scenario = Arc::clone(run.scenario());
    let last = cues(&scenario).last().map_or(SimDuration::ZERO, |cue| cue.at);
    let mut free: SortedSet<usize> = (0..scenario.spec().steps.len()).collect();

    // On call, the incident of a task may also pass before the last one begins.
    let end = run.now() + last + AFTER_TIMELINE;
    let is_night = run.lesson().assessment().is_some_and(|it| it.kind != AssessmentKind::Exam);
    while run.now() < end {
        run.run_for(SimDuration::from_secs(1));
        let steps = run.lesson().steps();
        let is_decided = is_night || run.now() >= end;
        free.retain(|step| !is_decided || holds(&steps[*step].goal));
    }

    let goals = run.lesson().goals().filter(|(step, ..)| free.contains(step));
    let lines = goals.map(|(step, goal, _)| {
        let title = goal.title.get(Language::English);
        format!("{}: \"{title}\" holds although nothing is done", scenario.goal_place(step, None))
    });
    lines.collect()
}

fn holds(goal: &GoalState) -> bool {
    matches!(goal, GoalState::Holding { .. } | GoalState::Reached { .. })
}
