//! The two ways through time that a lesson offers: back after a setback, and ahead while Kubernetes
//! is only waiting.

use podlab_engine::SimDuration;
use podlab_scenario::schedule::Schedule;
use podlab_scenario::setback::{Harm, Setback, Thing, deleted};
use podlab_session::Session;
use podlab_session::undo::{self, Reach, Undone};

use super::instruction;
use crate::context::Context;
use crate::locale::{Locale, minutes_and_seconds};
use crate::state::active_session::ActiveSession;
use crate::text;

/// Taking back an action, or the undo.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Travel {
    /// Without a reach it asks for one, unless that is evident.
    Undo(Option<Reach>),
    Redo,
}

/// Of a command that was undone, so many columns are quoted.
const QUOTE_COLUMNS: usize = 60;
const SKIP_SLICE: SimDuration = SimDuration::from_millis(500);

#[must_use]
pub fn setback(context: &Context<'_>) -> Option<Setback> {
    Setback::of(context.session().filter(|it| !it.is_in_the_past())?.lesson())
}

/// What was deleted, and how to get it back.
#[must_use]
pub fn deletion(context: &Context<'_>) -> Option<String> {
    let Harm::Deleted(first) = setback(context)?.harm else { return None };
    let name = |thing: &Thing| match thing {
        Thing::Object(key) => format!("{} {}", key.kind.name(), key.name),
        Thing::File(path) => path.clone(),
    };

    // The last one is the likeliest to be in the learner's way.
    Some(match deleted(context.session()?.lesson())[..] {
        [_, .., last] => context.sentence("lesson-do-deleted-several", &[("name", &name(last))]),
        _ => context.sentence("lesson-do-deleted", &[("name", &name(&first))]),
    })
}

/// Returns what to say.
///
/// # Errors
/// What to say if nothing has happened.
pub fn travel(
    active: &mut ActiveSession,
    travel: Travel,
    locale: &Locale,
) -> Result<String, String> {
    let (session, redos) = (&mut active.session, &mut active.view.redos);
    let text = match travel {
        _ if session.lesson().assessment().is_some() => return Err(locale.text("exam-no-undo")),
        Travel::Redo if redos.redo(session) => locale.text("said-redone"),
        Travel::Redo => return Err(locale.text("said-nothing-to-redo")),
        Travel::Undo(reach) => {
            let reach = reach.or_else(|| undo::evident_reach(session));
            let reach = reach.ok_or_else(|| locale.text("said-undo-how-far"))?;
            if reach == Reach::LastChange && undo::is_last_change_teachers(session) {
                return Err(locale.text("said-undo-teachers"));
            }
            let undone = undo::undo(session, reach, redos).ok_or_else(|| match reach {
                Reach::LastChange => locale.text("said-nothing-to-undo"),
                Reach::Setback => locale.text("said-no-setback"),
            })?;
            about(undone, locale)
        }
    };

    active.view.lab.cancel();
    active.view.dashboard.fixes.is_wanted = false;
    active.view.epoch += 1;
    Ok(text)
}

fn about(undone: Undone, locale: &Locale) -> String {
    match undone {
        Undone::Command(line) => {
            let line = text::cut(&line.replace(char::is_control, " "), QUOTE_COLUMNS, "...");
            locale.sentence("said-undone", &[("command", &line)])
        }
        Undone::OtherAction => locale.text("said-undone-action"),
        Undone::Waiting => locale.text("said-undone-waiting"),
    }
}

/// For how long there is nothing to do but wait. A question has to be answered first.
#[must_use]
pub fn wait(context: &Context<'_>) -> Option<SimDuration> {
    let active = context.active.filter(|it| it.session.lesson().shown_question().is_none())?;
    active.view.forecast.wait(&active.session)
}

/// What enter lets pass: a [`wait`], or the time for which a goal still has to hold.
#[must_use]
pub fn skippable(context: &Context<'_>) -> Option<SimDuration> {
    wait(context).or_else(|| {
        let session = context.session().filter(|it| !it.is_in_the_past())?;
        let lesson = session.lesson();
        let is_story = lesson.assessment().is_none() && lesson.scenario().pages().is_none();
        let left = lesson.hold_left(lesson.current(), session.now())?;
        // The goal is looked at only now and then.
        (is_story && !instruction::awaits_key(lesson)).then_some(left + SKIP_SLICE)
    })
}

/// The text `id`, with the time that is `$left`.
#[must_use]
pub fn wait_sentence(context: &Context<'_>, id: &str) -> Option<String> {
    let left = SimDuration::from_secs(wait(context)?.as_millis().div_ceil(1_000));
    Some(context.sentence(id, &[("left", &minutes_and_seconds(left))]))
}

/// Lets the wait pass at once, but only until the next entry of the timeline that a step has released.
/// The account of a failure misses nothing of it.
pub fn skip(active: &mut ActiveSession, wait: SimDuration) {
    let session = &mut active.session;
    let position = |session: &Session| {
        let schedule = Schedule::of(session.lesson());
        let begun = &schedule.cues()[..schedule.begun_count()];
        (session.lesson().current(), begun.iter().filter(|cue| cue.after_step.is_some()).count())
    };

    let (start, end) = (position(session), session.present() + wait);
    while session.present() < end && position(session) == start {
        active.view.lab.run_for(session, SKIP_SLICE);
        active.view.lab.follow(session);
    }
}

/// Works on the forecast for as long as fits between two frames.
pub fn look_ahead(active: &mut ActiveSession) {
    active.view.forecast.work(&active.session);
}
