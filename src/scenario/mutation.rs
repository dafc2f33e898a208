//! Finds weak goals: commands that a solution does not need, and goals that are true when their
//! step begins.

use std::sync::Arc;

use podlab_engine::SortedSet;

use super::command::Command;
use super::run::{Run, RunError};
use super::scenario::Scenario;
use super::spec::Solution;
use super::test::SOLVED_WITHIN;
use super::text::Language;

/// One line for each weakness, beginning with its place in the file.
///
/// # Errors
/// When the scenario does not start, or a command cannot be read.
pub fn weaknesses(scenario: &Arc<Scenario>, seed: u64) -> Result<Vec<String>, RunError> {
    let start = Run::open(Arc::clone(scenario), seed)?;
    let mut found = Vec::new();
    let mut early = SortedSet::new();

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
            if run.held_from_the_start(step) && early.insert(step) {
                let place = scenario.goal_place(step, None);
                let title = goal.title.get(Language::English);
                found.push(format!(
                    "{place}: \"{title}\" already holds when its step begins (solution {name})"
                ));
            }
        }
    }

    Ok(found)
}
