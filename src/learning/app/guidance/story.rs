//! The parts of a lesson's story so far, in the order in which every face tells them.

use std::borrow::Cow;
use std::sync::Arc;

use podlab_scenario::format::Step;
use podlab_scenario::markdown::{Document, Kind, Node};
use podlab_scenario::{GoalState, HintAge, Lesson, board};

use super::{obstacle, question};
use crate::context::Context;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The text with which a step begins: its [`StepText::opening`].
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
    /// The rest of a step that has a question: its [`StepText::trial`].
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

/// The text of a step, on both sides of its question.
pub struct StepText {
    document: Arc<Document>,
    question_at: usize,
}

impl StepText {
    #[must_use]
    pub fn of(context: &Context<'_>, step: &Step) -> Self {
        let markdown = context.read(&step.say);
        let document = context.document(markdown);
        let find = || question::place(&document.nodes);
        let place = step.predict.as_ref().and_then(|_| {
            context
                .active
                .map_or_else(find, |it| it.view.documents.question_places.get(markdown, find))
        });
        Self { question_at: place.unwrap_or(document.nodes.len()), document }
    }

    /// Without a question, this is the whole text. A colon at its end would announce the question in
    /// place of the commands, so it becomes a full stop.
    #[must_use]
    pub fn opening(&self) -> Cow<'_, [Node]> {
        let mut nodes = Cow::Borrowed(&self.document.nodes[..self.question_at]);
        if !self.trial().is_empty() {
            end_sentence(nodes.to_mut());
        }
        nodes
    }

    /// The commands that answer the question, and all that follows them.
    #[must_use]
    pub fn trial(&self) -> &[Node] {
        &self.document.nodes[self.question_at..]
    }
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

fn end_sentence(nodes: &mut [Node]) {
    match nodes.last_mut() {
        Some(Node::Element(element)) => end_sentence(&mut element.children),
        Some(Node::Text(text)) => {
            for (colon, stop) in [(':', '.'), ('：', '。')] {
                if text.ends_with(colon) {
                    text.pop();
                    text.push(stop);
                }
            }
        }
        _ => {}
    }
}

#[must_use]
pub fn parts(context: &Context<'_>, lesson: &Lesson) -> Vec<Part> {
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
