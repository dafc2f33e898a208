//! How a lesson teaches: its concepts, the steps that the learner does alone, and questions whose
//! wrong options have replies.
//!
//! Such a question is a prediction. Its options are shuffled, and its answer is told only once the
//! cluster has shown it. A question without replies is asked as it is written.

use podlab_engine::Seed;

use super::draw::shuffle;
use super::format;
use super::lesson::Lesson;
use super::markdown::{Document, Node};
use super::scenario::Scenario;
use super::spec::Predict;
use super::step_progress::{Answer, StepProgress};
use super::text::{Language, Text};

#[derive(Clone, Debug, Default)]
pub struct Teaching {
    /// The concepts that this lesson introduces.
    pub teaches: Vec<String>,
    /// The concepts that it takes for granted, without those that they need in turn.
    pub needs: Vec<String>,
    /// The reasons of *why* for what the story leaves broken on purpose, such as `node-cordoned`.
    pub leaves: Vec<String>,
    pub steps: Vec<StepTeaching>,
}

#[derive(Clone, Debug, Default)]
pub struct StepTeaching {
    /// Whether the prompt suggests nothing.
    pub is_unaided: bool,
    /// A piece of each command that is meant to fail.
    pub fails: Vec<String>,
    /// By option: what whoever has chosen it reads. Empty if no option has a reply.
    pub replies: Vec<Text>,
}

/// The question of a step, as one learner has it.
pub struct Asked<'l> {
    pub predict: &'l Predict,
    /// The index of each option, in the order in which they are shown.
    pub order: Vec<usize>,
    pub answer: Option<Answer>,
    /// Whether the right option may be told.
    pub is_revealed: bool,
    replies: &'l [Text],
}

impl StepTeaching {
    fn new(step: &format::Step) -> Self {
        let options = step.predict.iter().flat_map(|question| &question.options);
        let mut replies: Vec<Text> = options.map(|option| option.reply.clone()).collect();
        if replies.iter().all(Text::is_empty) {
            replies.clear();
        }
        Self { is_unaided: step.unaided, fails: step.fails.clone(), replies }
    }
}

impl Teaching {
    pub(super) fn new(spec: &format::ScenarioSpec) -> Self {
        Self {
            teaches: spec.teaches.clone(),
            needs: spec.needs.clone(),
            leaves: spec.leaves.clone(),
            steps: spec.steps.iter().map(StepTeaching::new).collect(),
        }
    }

    #[must_use]
    pub fn of(scenario: &Scenario) -> &Self {
        &scenario.teaching
    }

    /// What the lesson is about: the concepts that it introduces, or else those that it practises.
    #[must_use]
    pub fn concepts(&self) -> &[String] {
        if self.teaches.is_empty() { &self.needs } else { &self.teaches }
    }

    #[must_use]
    pub fn is_unaided(&self, step: usize) -> bool {
        self.steps.get(step).is_some_and(|step| step.is_unaided)
    }

    #[must_use]
    pub fn is_meant_to_fail(&self, step: usize, command: &str) -> bool {
        self.steps.get(step).is_some_and(|step| step.fails.iter().any(|it| command.contains(it)))
    }

    #[must_use]
    pub fn replies(&self, step: usize) -> &[Text] {
        self.steps.get(step).map_or(&[], |step| &step.replies)
    }
}

/// The index of each option of a step's question, in the order in which they are shown.
#[must_use]
pub fn option_order(scenario: &Scenario, step: usize, seed: Seed) -> Vec<usize> {
    let question = scenario.spec().steps.get(step).and_then(|it| it.predict.as_ref());
    let mut order = Vec::from_iter(0..question.map_or(0, |it| it.options.len()));
    if !Teaching::of(scenario).replies(step).is_empty() {
        shuffle(&mut order, &mut seed.stream(&format!("options {} {step}", scenario.name())));
    }
    order
}

impl<'l> Asked<'l> {
    #[must_use]
    pub fn of(lesson: &'l Lesson, step: usize, seed: Seed) -> Option<Self> {
        let scenario = lesson.scenario();
        let predict = scenario.spec().steps.get(step)?.predict.as_ref()?;
        let replies = Teaching::of(scenario).replies(step);
        let order = option_order(scenario, step, seed);

        let (answer, is_revealed) = (lesson.steps()[step].answer, is_revealed(lesson, step));
        Some(Self { predict, order, answer, is_revealed, replies })
    }

    /// The reply to the option that was chosen.
    #[must_use]
    pub fn reply(&self) -> Option<&'l Text> {
        self.replies.get(self.answer?.option).filter(|reply| !reply.is_empty())
    }
}

/// Whether the right option of a step may be told, once the learner has chosen one.
#[must_use]
pub fn is_revealed(lesson: &Lesson, step: usize) -> bool {
    let scenario = lesson.scenario();
    let is_prediction = !Teaching::of(scenario).replies(step).is_empty();
    let has_goal = scenario.spec().steps.get(step).is_some_and(|step| step.goal.is_some());
    !is_prediction || !has_goal || step < lesson.current() || lesson.is_lost()
}

/// Whether asking *why* now would add to the help that the learner has taken. It does not where the
/// story itself says to ask.
#[must_use]
pub fn counts_why(lesson: &Lesson) -> bool {
    let is_in_story = lesson.assessment().is_none() && !lesson.is_behind();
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

        let teaching = Teaching::of(run.lesson().scenario());
        assert!(teaching.is_unaided(0) && teaching.teaches == ["namespace"]);
        assert_eq!(teaching.replies(0)[2].get(Language::English), "Not c.");
        assert!(!is_revealed(run.lesson(), 0));
    }

    #[test]
    fn a_question_without_replies_is_asked_as_it_is_written() {
        let run = lesson("[a, b, c]");
        assert_eq!(right_places(&run), [0, 300, 0]);
        assert!(is_revealed(run.lesson(), 0));
    }
}
