//! The failure that a step releases (`afterStep`). While that step is shown, its countdown, the
//! status and the chart stay below the lesson. They do the same for a failure that the learner injects.

use podlab_engine::SimDuration;
use podlab_scenario::pause;
use podlab_scenario::schedule::Schedule;
use podlab_session::Session;

use super::secrets;
use crate::context::Context;
use crate::dashboard::fixes;
use crate::dashboard::history::History;
use crate::dashboard::scene::Scene;
use crate::dashboard::status::Status;
use crate::symbols::Meaning;
use crate::web::content::Remark;

/// The status stays this long after the result of the learner's failure has become final.
const LINGERING: SimDuration = SimDuration::from_secs(30);

/// Whether the lab has to record the cluster. A data centre is too large, and has its own view.
#[must_use]
pub(crate) fn is_recorded(session: &Session) -> bool {
    pause::is_event_shown(session.present_lesson()) && session.cluster().hall().is_none()
}

/// From the answer until the step is left. The headline of a puzzle would name its cause.
#[must_use]
pub fn is_shown(context: &Context<'_>) -> bool {
    context.session().is_some_and(|session| {
        let lesson = session.lesson();
        let is_released = lesson.steps().get(lesson.shown()).is_some_and(|it| it.answer.is_some());
        is_recorded(session) && is_released && !secrets::is_cause_secret(session)
    })
}

/// Whether the status and the chart stand below the lesson.
#[must_use]
pub fn shows_status(context: &Context<'_>) -> bool {
    shows_own_failure(context) || is_shown(context)
}

/// Whether they do so for a failure that the learner has injected.
pub(crate) fn shows_own_failure(context: &Context<'_>) -> bool {
    context.active.is_some_and(|active| {
        let (lab, session) = (&active.view.lab, &active.session);
        let is_recent = |item: &podlab_lab::Item| {
            item.closed_at().is_none_or(|at| session.now() < at + LINGERING)
        };
        !session.lesson().is_sandbox()
            && lab.shown.is_none()
            && lab.live.last_failure().is_some_and(is_recent)
    })
}

/// The countdown until the failure starts, and then the worst problem.
#[must_use]
pub fn headline(scene: &Scene<'_>, status: &Status) -> Remark {
    let lesson = scene.active.session.lesson();
    let schedule = Schedule::of(lesson);
    let coming = &schedule.cues()[schedule.begun_count()..];
    // Nothing counts down until the question is answered.
    let is_ahead =
        is_shown(&scene.context) && coming.iter().any(|cue| cue.after_step == Some(lesson.shown()));

    let timeline = scene.active.view.lab.timeline().filter(|_| is_ahead);
    match timeline.and_then(|timeline| fixes::next_entry(scene, timeline)) {
        Some(text) => Remark { text, meaning: Meaning::Busy },
        None if is_ahead => {
            Remark { text: scene.context.text("lesson-event-starts"), meaning: Meaning::Busy }
        }
        None if status.is_healthy() => with_result(scene, status.headline(scene)),
        None => status.headline(scene),
    }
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
