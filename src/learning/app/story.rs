//! The parts of a lesson's story so far, in the order in which every face tells them.

use podlab_scenario::markdown::{Kind, Node};
use podlab_scenario::{GoalState, HintAge, Lesson, SolutionState, board};

use crate::context::Context;
use crate::dashboard::narration::{Clock, Narration};
use crate::guidance::question;
use crate::why::obstacle;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The text with which a step begins: its `StepText::opening`.
    Step {
        step: usize,
    },
    /// While it is open, the learner can choose an option, and no verdict follows.
    Question {
        step: usize,
        is_open: bool,
    },
    /// What is said about the answer. It is late if the cluster had to show it first.
    Verdict {
        step: usize,
        is_late: bool,
    },
    /// The rest of a step that has a question: its `StepText::trial`.
    Trial {
        step: usize,
    },
    /// The failures that the step's goal has to survive, with their limits.
    Challenge {
        step: usize,
    },
    Hint {
        step: usize,
        index: usize,
    },
    /// The goal of a timeline's step, and how it stands. A lesson has a task bar for that.
    Goal {
        step: usize,
    },
    Solution {
        step: usize,
    },
    /// The goal of this step can no longer be reached.
    LostGoal {
        step: usize,
    },
    /// One of the scenario's wrong answers, which is recognised now.
    Mistake {
        index: usize,
    },
    /// The learner's rollout has no room for its surge Pod.
    BlockedRollout,
    Debrief,
}

/// The index of the node that states a task: a numbered list of requirements, or else the last
/// paragraph that starts in bold, as "**Your task:**" does.
#[must_use]
pub fn assignment(nodes: &[Node]) -> Option<usize> {
    let element = |index: &usize| match &nodes[*index] {
        Node::Element(element) => Some(element),
        _ => None,
    };
    let is_numbered = |index: &usize| {
        element(index).is_some_and(|list| matches!(list.kind, Kind::List { first: Some(_) }))
    };
    let starts_in_bold = |index: &usize| {
        let first = element(index).and_then(|paragraph| paragraph.children.first());
        matches!(first, Some(Node::Element(start)) if start.kind == Kind::Strong)
    };
    (0..nodes.len()).rfind(is_numbered).or_else(|| (0..nodes.len()).rfind(starts_in_bold))
}

#[must_use]
pub fn parts(context: &Context<'_>, lesson: &Lesson) -> Vec<Part> {
    if lesson.is_timed() {
        let told = lesson.told_step().map_or(0, |step| step + 1);
        return (0..told).flat_map(|step| parts_of_timed_step(context, lesson, step)).collect();
    }

    let mut parts = Vec::new();
    for (step, state) in lesson.steps().iter().enumerate() {
        if step <= lesson.shown() {
            parts.extend(parts_of_step(context, lesson, step));
        }
        // A goal with `always` can be lost before its step is shown.
        if matches!(state.goal, GoalState::Missed { .. }) {
            parts.push(Part::LostGoal { step });
        }
    }

    if lesson.is_finished() {
        parts.push(Part::Debrief);
    } else if !lesson.is_solved() && !lesson.is_behind() {
        // Beside a goal that is reached, "That won't solve it" would be false.
        let known = &lesson.scenario().spec().wrong;
        // What was done in an earlier step was no try at this one.
        let since = lesson.steps().get(lesson.shown()).and_then(|step| step.began_at);
        let present = lesson.mistakes().filter(|(_, it)| it.is_present && Some(it.at) > since);
        let indexes =
            present.filter_map(|(wrong, _)| known.iter().position(|it| it.name == wrong.name));
        parts.extend(indexes.map(|index| Part::Mistake { index }));
        parts.extend(obstacle::blocked_rollout(context, lesson).map(|_| Part::BlockedRollout));
        put_new_hint_last(lesson, &mut parts);
    }
    parts
}

/// A small pane shows the last remark, and a hint that was just requested must not be above a warning.
fn put_new_hint_last(lesson: &Lesson, parts: &mut [Part]) {
    let is_warning = |part: &Part| matches!(part, Part::Mistake { .. } | Part::BlockedRollout);
    let Some(place) = parts.iter().rposition(|part| !is_warning(part)) else { return };
    let Part::Hint { step, index } = parts[place] else { return };
    let Some(age) = HintAge::of(lesson, step, index) else { return };

    let is_newest = lesson.mistakes().all(|(_, mistake)| mistake.at <= age.taken_at);
    if is_newest && !age.is_outdated {
        parts[place..].rotate_left(1);
    }
}

fn parts_of_step(context: &Context<'_>, lesson: &Lesson, step: usize) -> Vec<Part> {
    let has_question = lesson.scenario().spec().steps[step].predict.is_some();
    let is_open = step == lesson.shown() && lesson.shown_question().is_some();
    let is_late = lesson.scenario().spec().is_prediction(step)
        && question::is_revealed(context, lesson, step);
    let verdict = (has_question && !is_open).then_some(Part::Verdict { step, is_late });

    // A late verdict follows the hints, because it is newer than they are.
    let mut parts = vec![Part::Step { step }];
    parts.extend(has_question.then_some(Part::Question { step, is_open }));
    parts.extend(verdict.filter(|_| !is_late));
    parts.extend(has_question.then_some(Part::Trial { step }));
    if board::step_of(lesson.scenario()) == Some(step) {
        parts.push(Part::Challenge { step });
    }
    parts.extend((0..lesson.steps()[step].hints.len()).map(|index| Part::Hint { step, index }));
    parts.extend(verdict.filter(|_| is_late));
    parts
}

/// What is shown of the step that a scenario tells now.
#[must_use]
pub fn parts_of_narration(context: &Context<'_>, lesson: &Lesson, told: &Narration) -> Vec<Part> {
    let mut parts = parts_of_timed_step(context, lesson, told.step);
    if told.last_words.is_some() {
        parts.retain(|part| {
            matches!(part, Part::Question { .. } | Part::Verdict { .. } | Part::Goal { .. })
        });
    } else if told.clock == Clock::AtAnswer {
        parts.retain(|part| !matches!(part, Part::Step { .. } | Part::Trial { .. }));
    }
    parts
}

/// The parts so far of a step that is an entry of a timeline.
#[must_use]
pub fn parts_of_timed_step(context: &Context<'_>, lesson: &Lesson, step: usize) -> Vec<Part> {
    let (written, state) = (&lesson.scenario().spec().steps[step], &lesson.steps()[step]);
    let is_open = step == lesson.shown() && lesson.shown_question().is_some();
    let is_late = question::is_revealed(context, lesson, step);
    let is_asked = written.predict.is_some() && (is_open || is_late || state.answer.is_some());
    let verdict = (is_asked && !is_open).then_some(Part::Verdict { step, is_late });

    let mut parts = vec![Part::Step { step }];
    parts.extend(is_asked.then_some(Part::Question { step, is_open }));
    parts.extend(written.predict.is_some().then_some(Part::Trial { step }));
    if written.goal.is_none() || state.goal == GoalState::Ahead {
        parts.extend(verdict);
        return parts;
    }

    parts.push(Part::Goal { step });
    if lesson.awaited_goal() == Some(step) {
        parts.extend((0..state.hints.len()).map(|index| Part::Hint { step, index }));
    }
    parts.extend(matches!(state.goal, GoalState::Missed { .. }).then_some(Part::LostGoal { step }));
    parts.extend((state.solution != SolutionState::Hidden).then_some(Part::Solution { step }));
    parts.extend(verdict.filter(|_| is_late));
    parts
}
