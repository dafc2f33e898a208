//! The question of a step as this learner has it.

use podlab_classroom::handout::is_withheld;
use podlab_scenario::markdown::Node;
use podlab_scenario::script::only_looks;
use podlab_scenario::teaching::{self, Asked};
use podlab_scenario::{Lesson, LessonAction};

use super::story_code::commands_in_block;
use super::story_commands;
use crate::context::Context;
use crate::dashboard::narration::is_answer_revealed;
use crate::key::half_width;
use crate::symbols::Meaning;

pub fn asked<'l>(context: &Context<'_>, lesson: &'l Lesson, step: usize) -> Option<Asked<'l>> {
    let mut asked = Asked::of(lesson, step, context.cluster()?.seed())?;
    asked.is_revealed = is_revealed(context, lesson, step);
    Some(asked)
}

/// Whether the right option of a step may be told, once the learner has chosen one.
#[must_use]
pub fn is_revealed(context: &Context<'_>, lesson: &Lesson, step: usize) -> bool {
    if lesson.is_timed() {
        return is_answer_revealed(context, lesson, step);
    }
    teaching::is_revealed(lesson, step)
        && (step != lesson.shown() || !awaits_trial(context, lesson))
}

/// Whether the shown step predicts the effect of a change that the learner has not made yet, and has
/// no goal that would wait for it.
pub(super) fn awaits_trial(context: &Context<'_>, lesson: &Lesson) -> bool {
    let (scenario, shown) = (lesson.scenario(), lesson.shown());
    let is_prediction = scenario.spec().is_prediction(shown);
    let step = scenario.spec().steps.get(shown).filter(|step| is_prediction && step.goal.is_none());
    let is_given_up = context.active.is_some_and(|it| it.view.untried_step == Some(shown));
    !is_given_up && step.is_some_and(|step| story_commands::is_untried(context, step))
}

/// Whether the learner would leave the shown step without learning that their guess was wrong.
#[must_use]
pub fn owes_correction(context: &Context<'_>, lesson: &Lesson) -> bool {
    let answer = lesson.steps().get(lesson.shown()).and_then(|step| step.answer);
    answer.is_some_and(|it| !it.is_right) && awaits_trial(context, lesson)
}

/// The block of a step's text that its question stands before: the last one whose commands change
/// something, or else the last one with commands. Earlier blocks set the scene, and later ones look
/// at the result.
pub(crate) fn place(text: &[Node]) -> Option<usize> {
    let commands = |node: &Node| match node {
        Node::CodeBlock(block) => commands_in_block(block),
        _ => Vec::new(),
    };
    let changes = |node: &Node| commands(node).iter().any(|command| !only_looks(&command.text));
    let last = || text.iter().rposition(|node| !commands(node).is_empty());
    text.iter().rposition(changes).or_else(last)
}

/// The number that the learner has typed. A Chinese input method sends full-width digits.
#[must_use]
pub fn number_in(line: &str) -> Option<usize> {
    String::from_iter(line.chars().map(half_width)).parse().ok()
}

/// The action that chooses the option at this place of the open question.
pub fn choose(context: &Context<'_>, lesson: &Lesson, place: usize) -> Option<LessonAction> {
    lesson.shown_question()?;
    Some(lesson.answer_action(*asked(context, lesson, lesson.shown())?.order.get(place)?))
}

/// What the learner is told once a question is closed. The texts are Markdown.
pub enum Verdict {
    /// The cluster has yet to show whether the prediction was right.
    Pending(String),
    /// The question was skipped, or the class's server has not sent the answer yet.
    Unjudged(String),
    Judged {
        title: String,
        meaning: Meaning,
        text: String,
    },
}

/// In a class the right answer comes from the server, and is not known at first.
#[must_use]
pub fn is_answer_known(asked: &Asked<'_>) -> bool {
    asked.is_revealed && !is_withheld(&asked.predict.because)
}

#[must_use]
pub fn verdict(context: &Context<'_>, asked: &Asked<'_>) -> Verdict {
    let because = context.read(&asked.predict.because).to_owned();
    let (title, meaning, text) = match asked.answer.filter(|_| is_answer_known(asked)) {
        _ if !asked.is_revealed => return Verdict::Pending(noted(context)),
        None => return Verdict::Unjudged(because),
        Some(given) if given.is_right => ("lesson-right", Meaning::Good, because),
        Some(_) => {
            let reply = asked.reply().map_or("", |reply| context.read(reply));
            ("lesson-wrong", Meaning::Warning, format!("{reply}\n\n{because}"))
        }
    };
    Verdict::Judged { title: context.text(title), meaning, text }
}

/// What is said while a prediction waits for its result.
pub(crate) fn noted(context: &Context<'_>) -> String {
    let is_timed = context.session().is_some_and(|session| session.lesson().is_timed());
    context.text(if is_timed { "playback-noted" } else { "lesson-noted" })
}
