//! How a lesson teaches: its concepts, the steps that the learner does alone, and questions whose
//! wrong options have replies.
//!
//! Such a question is a prediction. Its options are shuffled, and its answer is told only once the
//! cluster has shown it. A question without replies is asked as it is written.

use podlab_engine::Seed;

use super::draw::shuffle;
use super::format::Predict;
use super::format::{Choice, ScenarioSpec};
use super::lesson::Lesson;
use super::markdown::{Document, Node};
use super::scenario::Scenario;
use super::step_progress::{Answer, StepProgress};
use super::text::{Language, Text};

/// The question of a step, as one learner has it.
pub struct Asked<'l> {
    pub predict: &'l Predict,
    /// The index of each option, in the order in which they are shown.
    pub order: Vec<usize>,
    pub answer: Option<Answer>,
    /// Whether the right option may be told.
    pub is_revealed: bool,
    reply: Option<&'l Text>,
}

impl ScenarioSpec {
    /// What the lesson is about: the concepts that it introduces, or else those that it practises.
    #[must_use]
    pub fn concepts(&self) -> &[String] {
        if self.teaches.is_empty() { &self.needs } else { &self.teaches }
    }

    #[must_use]
    pub fn is_unaided(&self, step: usize) -> bool {
        self.steps.get(step).is_some_and(|step| step.unaided)
    }

    #[must_use]
    pub fn is_meant_to_fail(&self, step: usize, command: &str) -> bool {
        self.steps.get(step).is_some_and(|step| step.fails.iter().any(|it| command.contains(it)))
    }

    /// The options of a step's question; none if it has no question.
    #[must_use]
    pub fn options(&self, step: usize) -> &[Choice] {
        self.steps.get(step).and_then(|it| it.predict.as_ref()).map_or(&[], |it| &it.options)
    }

    #[must_use]
    pub fn is_prediction(&self, step: usize) -> bool {
        self.options(step).iter().any(|option| !option.reply.is_empty())
    }
}

/// The index of each option of a step's question, in the order in which they are shown.
#[must_use]
pub fn option_order(scenario: &Scenario, step: usize, seed: Seed) -> Vec<usize> {
    let spec = scenario.spec();
    let mut order = Vec::from_iter(0..spec.options(step).len());
    if spec.is_prediction(step) {
        shuffle(&mut order, &mut seed.stream(&format!("options {} {step}", scenario.name())));
    }
    order
}

impl<'l> Asked<'l> {
    #[must_use]
    pub fn of(lesson: &'l Lesson, step: usize, seed: Seed) -> Option<Self> {
        let scenario = lesson.scenario();
        let predict = scenario.spec().steps.get(step)?.predict.as_ref()?;
        let order = option_order(scenario, step, seed);

        let (answer, is_revealed) = (lesson.steps()[step].answer, is_revealed(lesson, step));
        let chosen = answer.and_then(|it| scenario.spec().options(step).get(it.option));
        Some(Self { predict, order, answer, is_revealed, reply: chosen.map(|it| &it.reply) })
    }

    /// The reply to the option that was chosen.
    #[must_use]
    pub fn reply(&self) -> Option<&'l Text> {
        self.reply.filter(|reply| !reply.is_empty())
    }
}

/// Whether the right option of a step may be told, once the learner has chosen one.
#[must_use]
pub fn is_revealed(lesson: &Lesson, step: usize) -> bool {
    if lesson.is_timed() {
        return lesson.has_result(step);
    }
    let spec = lesson.scenario().spec();
    let has_goal = spec.steps.get(step).is_some_and(|step| step.goal.is_some());
    !spec.is_prediction(step) || !has_goal || step < lesson.current() || lesson.is_lost()
}

/// Whether asking *why* now would add to the help that the learner has taken. It does not where the
/// story itself says to ask.
#[must_use]
pub fn counts_why(lesson: &Lesson) -> bool {
    let is_in_story = match lesson.is_timed() {
        true => lesson.awaited_goal().is_some(),
        false => lesson.assessment().is_none() && !lesson.is_behind(),
    };
    let task = lesson.step().filter(|step| is_in_story && step.goal.is_some());
    let Some(story) = task.map(|step| step.say.get(Language::English)) else { return false };

    let asks_why = |code: &str| {
        matches!(code, "? w" | "esc w") || code.split_whitespace().next() == Some("why")
    };
    let is_invited = Document::parse(story).descendants().any(|node| match node {
        Node::Code(code) => asks_why(code),
        Node::CodeBlock(block) => {
            block.code.lines().any(|it| asks_why(it.trim_start_matches("$ ")))
        }
        _ => false,
    });
    !is_invited && !lesson.steps()[lesson.current()].has_asked_why
}

pub fn note_why(lesson: &mut Lesson) {
    if let Some(step) = lesson.steps.get_mut(lesson.current) {
        step.has_asked_why = true;
    }
}

/// The hints of a step. Asking *why* counts as its first.
#[must_use]
pub fn help_taken(step: &StepProgress) -> usize {
    step.hints.len().max(step.has_asked_why.into())
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::{Language, Run, load};

    fn lesson(options: &str) -> Run {
        let text = format!(
            "apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {{name: tea}}\nspec:\n  title: A\n  \
             settle: 1s\n  teaches: [namespace]\n  steps:\n  - say: Make it.\n    unaided: true\n    \
             goal: {{title: Tea, expr: \"exists('Namespace', 'tea')\"}}\n    \
             predict: {{ask: Which?, options: {options}, answer: b}}\n"
        );
        Run::open(Arc::new(load("tea.yaml", &text).unwrap()), 1).unwrap()
    }

    fn right_places(run: &Run) -> Vec<usize> {
        let place = |seed| {
            let asked = Asked::of(run.lesson(), 0, Seed(seed)).unwrap();
            asked.order.iter().position(|option| *option == asked.predict.answer).unwrap()
        };
        (0..3).map(|wanted| (0..300).filter(|seed| place(*seed) == wanted).count()).collect()
    }

    #[test]
    fn a_question_with_replies_has_its_right_option_in_each_place_as_often() {
        let run = lesson("[{say: a, reply: Not a.}, b, {say: c, reply: Not c.}]");
        assert!(right_places(&run).iter().all(|count| (75..125).contains(count)));

        let spec = run.lesson().scenario().spec();
        assert!(spec.is_unaided(0) && spec.teaches == ["namespace"]);
        assert_eq!(spec.options(0)[2].reply.get(Language::English), "Not c.");
        assert!(!is_revealed(run.lesson(), 0));
    }

    #[test]
    fn a_question_without_replies_is_asked_as_it_is_written() {
        let run = lesson("[a, b, c]");
        assert_eq!(right_places(&run), [0, 300, 0]);
        assert!(is_revealed(run.lesson(), 0));
    }
}
