//! The sentences below a goal that say why it is not reached, or how it was lost.

use podlab_engine::SimDuration;
use podlab_scenario::assessment::AssessmentKind;
use podlab_scenario::goal::{self, FailedScript, check};
use podlab_scenario::{GoalState, Lesson, Miss, Unmet};

use crate::context::Context;
use crate::locale::minutes_and_seconds;
use crate::outcome::violation;
use crate::secrets;

/// A rollout passes through states that last a second or two, and are no news.
const SETTLING_TIME: SimDuration = SimDuration::from_secs(3);

/// What the learner may be told now about the goal of a step.
pub fn to_tell(lesson: &Lesson, step: usize) -> Option<Unmet> {
    let state = &lesson.steps().get(step)?.goal;
    let is_open = matches!(state, GoalState::Open | GoalState::Holding { .. });
    let is_exam = lesson.assessment().is_some_and(|rules| rules.kind == AssessmentKind::Exam);

    // Before the first try, what is missing is the task itself, or the answer to its question.
    lesson.unmet(step).filter(|_| is_open && lesson.has_tried(step) && !is_exam)
}

/// Whether it has lasted long enough to be printed where nothing can be taken back.
pub fn has_settled(context: &Context<'_>, lesson: &Lesson, step: usize) -> bool {
    let is_paused = context.session().is_some_and(|session| session.pace().is_paused());
    is_paused || context.now() >= lesson.unmet_since(step) + SETTLING_TIME
}

/// [`Lesson::unmet`] as one line of Markdown.
pub(crate) fn sentence(context: &Context<'_>, lesson: &Lesson, step: usize) -> Option<String> {
    if is_checking_again(lesson, step) {
        return Some(context.text("goal-checking-again"));
    }
    if let Some(error) = script_error(lesson, step) {
        return Some(context.sentence("goal-script-error", &[("error", &error)]));
    }

    match lesson.unmet(step)? {
        Unmet::Conditions { holding, total } => {
            let counts = [("holding", holding.into()), ("total", total.into())];
            Some(context.locale.with("goal-conditions", &counts))
        }
        Unmet::Hold => Some(match lesson.hold_left(step, context.now()) {
            Some(left) => {
                let left = SimDuration::from_secs(left.as_millis().div_ceil(1_000));
                context.locale.with("goal-hold", &[("left", minutes_and_seconds(left).into())])
            }
            None => context.text("goal-hold-cut-short"),
        }),
        _ if let Some(found) = present_violation(context, lesson, step) => Some(found),
        _ => Some(context.read(lesson.unmet_text(step)?).trim().to_owned()),
    }
}

fn failed_script<'l>(lesson: &'l Lesson, step: usize) -> Option<FailedScript<'l>> {
    let is_open = lesson.steps().get(step)?.goal == GoalState::Open;
    let may_tell = is_open && lesson.has_tried(step) && lesson.assessment().is_none();
    may_tell.then(|| goal::failed_script(lesson, step)).flatten()
}

/// Whether a script has yet to run on the learner's last change.
pub(super) fn is_checking_again(lesson: &Lesson, step: usize) -> bool {
    failed_script(lesson, step) == Some(FailedScript::Outdated)
}

/// The error with which a script has stopped. The author's sentence would blame a later part of it.
fn script_error(lesson: &Lesson, step: usize) -> Option<String> {
    let FailedScript::LastLine(line) = failed_script(lesson, step)? else { return None };
    let is_error = line.get(.."error".len()).is_some_and(|it| it.eq_ignore_ascii_case("error"))
        || line.starts_with("The ") && line.contains(" is invalid");

    // A missing object is what the author's sentence is about.
    let is_news = is_error && !line.contains("(NotFound)") && !secrets::is_puzzle(lesson);
    is_news
        .then(|| format!("`{}`", line.replace(|sign: char| sign == '`' || sign.is_control(), " ")))
}

/// Only while the goal is open, since the cluster runs on after one was missed.
fn present_violation(context: &Context<'_>, lesson: &Lesson, step: usize) -> Option<String> {
    let session = context.session().filter(|_| lesson.steps()[step].goal == GoalState::Open)?;
    let found = check::first_violation(lesson, step, session.cluster())?;
    Some(violation::sentence(context.locale, &found))
}

/// [`sentence`], if the learner may be told now.
pub fn told(context: &Context<'_>, lesson: &Lesson, step: usize) -> Option<String> {
    let unmet = to_tell(lesson, step)?;
    let reason = sentence(context, lesson, step)?;
    Some(match unmet {
        Unmet::Hold => reason,
        _ => context.locale.with("goal-not-yet", &[("reason", reason.into())]),
    })
}

/// How the goal of a step was lost, in Markdown; empty if it was not.
pub fn loss(context: &Context<'_>, lesson: &Lesson, step: usize) -> String {
    let GoalState::Missed { at, why } = &lesson.steps()[step].goal else { return String::new() };
    let at = minutes_and_seconds(at.since(lesson.arrived_at()));
    let scenario = lesson.scenario();

    match why {
        Miss::Broken(error) => error.clone(),
        Miss::Interrupted => match scenario.broken_text(step) {
            Some(text) => {
                let reason = context.read(text).trim();
                context.sentence("goal-broken", &[("at", &at), ("reason", reason)])
            }
            None => context.sentence("lesson-interrupted", &[("at", &at)]),
        },
        Miss::TooLate => {
            let within = scenario.spec().steps[step].goal.as_ref().and_then(|goal| goal.within);
            let limit = minutes_and_seconds(within.unwrap_or_default().0);
            let late = context.sentence("lesson-too-late", &[("limit", &limit), ("at", &at)]);
            match sentence(context, lesson, step) {
                Some(reason) => {
                    format!("{late} {}", context.sentence("goal-then", &[("reason", &reason)]))
                }
                None => late,
            }
        }
    }
}
