//! The failure that a step releases (`afterStep`). While that step is shown, its countdown, the
//! status and the chart stay below the cluster. They do the same for a failure that the learner injects.

use podlab_scenario::schedule::Schedule;

use crate::context::Context;
use crate::dashboard::fixes;
use crate::dashboard::history::History;
use crate::dashboard::scene::Scene;
use crate::dashboard::status::Status;
use crate::picture::scene::shows_own_failure;
use crate::remark::Remark;
use crate::secrets;
use crate::state::lab::is_recorded;
use crate::symbols::Meaning;

/// From the answer until the step is left. The headline of a puzzle would name its cause.
#[must_use]
pub fn is_shown(context: &Context<'_>) -> bool {
    context.session().is_some_and(|session| {
        let lesson = session.lesson();
        let is_released = lesson.steps().get(lesson.shown()).is_some_and(|it| it.answer.is_some());
        is_recorded(session) && is_released && !secrets::is_cause_secret(session)
    })
}

/// Whether the status and the chart stand below the cluster.
#[must_use]
pub fn shows_status(context: &Context<'_>) -> bool {
    shows_own_failure(context) || is_shown(context)
}

/// The countdown until the failure starts, and then the worst problem.
#[must_use]
pub fn headline(scene: &Scene<'_>, status: &Status) -> Remark {
    match countdown(scene) {
        Some(countdown) => countdown,
        None if status.is_healthy() => with_result(scene, status.headline(scene)),
        None => status.headline(scene),
    }
}

/// `None` once all that the step releases has started.
#[must_use]
pub fn countdown(scene: &Scene<'_>) -> Option<Remark> {
    let lesson = scene.active.session.lesson();
    let schedule = Schedule::of(lesson);
    let coming = &schedule.cues()[schedule.begun_count()..];
    // Nothing counts down until the question is answered.
    let is_ahead =
        is_shown(&scene.context) && coming.iter().any(|cue| cue.after_step == Some(lesson.shown()));

    if !is_ahead {
        return None;
    }

    let next =
        scene.active.view.lab.timeline().and_then(|timeline| fixes::next_entry(scene, timeline));
    let text = next.unwrap_or_else(|| scene.context.text("lesson-event-starts"));
    Some(Remark { text, meaning: Meaning::Busy })
}

/// Adds the result of the latest action, which would otherwise vanish when the cluster recovers.
fn with_result(scene: &Scene<'_>, healthy: Remark) -> Remark {
    let sentences = History::of(scene).featured().map_or_else(Vec::new, |row| row.result(scene));
    if sentences.is_empty() {
        return healthy;
    }

    let result = Vec::from_iter(sentences.iter().map(|sentence| sentence.text.replace('`', "")));
    let values = [("summary", &*healthy.text), ("detail", &result.join(" "))];
    Remark { text: scene.context.sentence("status-with-detail", &values), ..healthy }
}
