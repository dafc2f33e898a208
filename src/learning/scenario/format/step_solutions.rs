//! Joins the solutions of single steps into one of the whole lesson.

use super::{ScenarioSpec, Solution};
use crate::load_failure::Flaw;

/// Before the number of a step, from 1. Without it, `wait-goal` would wait for the next step if the
/// command before it has reached the goal already.
pub const WAIT_FOR_STEP: &str = "wait-goal --step=";

/// Refuses `setup` and `solution` where they would have no effect. A lesson without `solutions`
/// gets one of its steps.
pub(crate) fn complete_steps(spec: &mut ScenarioSpec) -> Result<(), Flaw> {
    for (index, step) in spec.steps.iter().enumerate().filter(|_| spec.assessment.is_some()) {
        for (field, commands, other) in
            [("setup", &step.setup, "timeline"), ("solution", &step.solution, "solutions")]
        {
            if !commands.is_empty() {
                return Err(Flaw {
                    pointer: format!("/spec/steps/{index}/{field}"),
                    message: format!(
                        "the steps of an assessment have no order, and so no `{field}`"
                    ),
                    hint: Some(format!("move the commands to `{other}`")),
                });
            }
        }
    }

    // A timeline plays the solutions of its steps by itself.
    let has_solutions = spec.steps.iter().any(|step| !step.solution.is_empty());
    if spec.solutions.is_empty() && has_solutions && !spec.is_narrated() {
        let mut run = Vec::new();
        for (number, step) in (1_usize..).zip(&spec.steps) {
            run.extend(step.solution.iter().cloned());
            run.extend(step.goal.is_some().then(|| format!("{WAIT_FOR_STEP}{number}")));
        }
        spec.solutions.push(Solution { name: "steps".to_owned(), run });
    }
    Ok(())
}
