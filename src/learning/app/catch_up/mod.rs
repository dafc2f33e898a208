//! Finds the commands that take a lesson to one of its steps.

pub mod class;

use std::sync::Arc;

use podlab_scenario::catch_up::CatchUp;
use podlab_scenario::{RunError, Scenario};

use crate::handout::walkthrough::entries_by_step;

#[derive(Debug, thiserror::Error)]
pub enum NoWay {
    #[error("an exam, a night and a story in pages always begin at their start")]
    NoSteps,
    #[error("this lesson has the steps 1 to {0}")]
    NoSuchStep(usize),
    #[error("no solution leads there; give each step before it a `solution`")]
    Unsolved,
    #[error(transparent)]
    Run(#[from] RunError),
}

/// `step` counts from 0. Where the steps have no solutions of their own, the lesson's first
/// solution is played to see which of its commands belong to each.
pub fn way_to(scenario: &Arc<Scenario>, step: usize, seed: u64) -> Result<CatchUp, NoWay> {
    let count = scenario.spec().steps.len();
    if !CatchUp::is_possible_in(scenario) {
        return Err(NoWay::NoSteps);
    }
    // The last step of a timeline is followed by its end.
    if step >= count + usize::from(scenario.spec().is_narrated()) {
        return Err(NoWay::NoSuchStep(count));
    }
    if let Some(way) = CatchUp::as_written(scenario, step) {
        return Ok(way);
    }

    let solutions = entries_by_step(scenario, seed)?;
    Ok(CatchUp::new(scenario, solutions.get(..step).ok_or(NoWay::Unsolved)?.iter()))
}
