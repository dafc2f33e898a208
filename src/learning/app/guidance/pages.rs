//! What the screens and the plain mode say about a story in pages.

use podlab_engine::{SimDuration, SimTime};
use podlab_scenario::Lesson;
use podlab_scenario::pages::{CHECK_TIME_MAX, PageKind, Pages, SetUp, Verdict};

use crate::context::Context;
use crate::locale::minutes_and_seconds;

/// A script that runs longer is taken for one that is meant to stay.
const SET_UP_TIME: SimDuration = SimDuration::from_secs(180);

/// `Introduction`, `Step 1/3`
pub fn name(context: &Context<'_>, pages: &Pages, page: usize) -> String {
    match pages.kind(page) {
        PageKind::Intro => context.text("pages-intro"),
        PageKind::Step(number) => {
            format!("{} {number}/{}", context.text("lesson-step"), pages.step_count())
        }
        PageKind::Finish => context.text("pages-finish"),
    }
}

/// The name of a fold, which its author may have left out.
pub fn summary(context: &Context<'_>, written: &str) -> String {
    if written.is_empty() { context.text("pages-details") } else { written.to_owned() }
}

pub fn verdict(context: &Context<'_>, verdict: Verdict) -> String {
    match verdict {
        Verdict::Passed => context.text("pages-passed"),
        Verdict::Failed(_) => context.text("pages-failed"),
        Verdict::TimedOut => {
            context.sentence("pages-timed-out", &[("limit", &minutes_and_seconds(CHECK_TIME_MAX))])
        }
    }
}

/// What went wrong in a background script, which Killercoda would not tell.
pub fn trouble(context: &Context<'_>, set_up: &SetUp) -> Option<String> {
    let code = set_up.exit_code.filter(|code| *code != 0 || set_up.trouble.is_some())?;
    let ending = format!("exit {code}");
    let reason = set_up.trouble.as_deref().unwrap_or(&ending).trim_start_matches("podlab: ");
    Some(context.sentence("pages-trouble", &[("reason", reason), ("log", &set_up.log)]))
}

/// When the oldest of the scripts that are still running has begun.
pub fn setting_up_since(lesson: &Lesson, now: SimTime) -> Option<SimTime> {
    let hidden = lesson.set_ups().iter().filter(|set_up| set_up.exit_code.is_none());
    let shown = lesson.foreground().filter(|foreground| foreground.is_running);
    let starts = hidden.map(|set_up| set_up.since).chain(shown.map(|foreground| foreground.since));
    starts.filter(|since| now.since(*since) < SET_UP_TIME).min()
}

/// The first words of the last page.
pub fn conclusion(context: &Context<'_>, lesson: &Lesson) -> String {
    match lesson.solved_at() {
        Some(at) => {
            let time = minutes_and_seconds(at.since(lesson.arrived_at()));
            context.sentence("pages-solved", &[("time", &time)])
        }
        None => context.locale.with("pages-ended", &[("skipped", lesson.skipped_count().into())]),
    }
}
