//! What the guide says about the goal of a timeline's step, and about its solution.

use podlab_classroom::handout::is_solution_withheld;
use podlab_scenario::catch_up::is_needed;
use podlab_scenario::{GoalState, Lesson, SolutionState, Unmet};

use super::unmet;
use crate::context::Context;
use crate::remark::Remark;
use crate::symbols::Meaning;

pub struct GoalReport {
    /// The title, and then the parts for which the author has words. `Good` means that it holds.
    pub checklist: Vec<Remark>,
    /// What is missing, or how the goal has ended, in Markdown.
    pub state: Option<Remark>,
}

impl GoalReport {
    #[must_use]
    pub fn of(context: &Context<'_>, lesson: &Lesson, step: usize) -> Option<Self> {
        let goal = lesson.scenario().spec().steps[step].goal.as_ref()?;
        let progress = &lesson.steps()[step];
        let is_reached = matches!(progress.goal, GoalState::Reached { .. })
            || progress.solution == SolutionState::Worked;
        let entry = |text, holds| Remark {
            text: context.read(text).replace('`', ""),
            meaning: if holds { Meaning::Good } else { Meaning::Text },
        };

        let holding = match lesson.unmet(step) {
            _ if is_reached => goal.parts.len(),
            Some(Unmet::Part(first_unmet)) => first_unmet,
            Some(Unmet::Hold) => goal.parts.len(),
            _ => 0,
        };
        let mut checklist = vec![entry(&goal.title, is_reached)];
        for (index, part) in goal.parts.iter().enumerate() {
            checklist.extend(part.met_text().map(|text| entry(text, index < holding)));
        }

        let say = |id, meaning| Some(Remark { text: context.text(id), meaning });
        let state = match progress.solution {
            SolutionState::Worked => say("playback-solved-with-solution", Meaning::Muted),
            SolutionState::Failed => say("playback-solution-failed", Meaning::Bad),
            _ if is_reached => say("playback-solved", Meaning::Good),
            _ => unmet::told(context, lesson, step)
                .map(|text| Remark { text, meaning: Meaning::Busy }),
        };
        Some(Self { checklist, state })
    }
}

/// The commands of the step's solution, in Markdown.
#[must_use]
pub fn solution(context: &Context<'_>, lesson: &Lesson, step: usize) -> String {
    let written = &lesson.scenario().spec().steps[step].solution;
    if is_solution_withheld(written) {
        return context.text("playback-solution-withheld");
    }

    let commands =
        Vec::from_iter(written.iter().filter(|entry| is_needed(entry)).map(|entry| entry.trim()));
    let commands = commands.join("\n");
    let longest_run = commands.split(|sign| sign != '`').map(str::len).max().unwrap_or(0);
    let fence = "`".repeat(longest_run.max(2) + 1);
    format!("{fence}sh\n{commands}\n{fence}")
}
