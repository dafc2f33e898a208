//! Which views the top bar offers. A beginner sees two, and more as a lesson needs them. The number
//! keys work regardless.

use podlab_model::Kind;
use podlab_scenario::{Language, Lesson};

use crate::action::View;
use crate::screen_context::ScreenContext;

/// Whether the lesson has a use for the tab with this number key: its cluster fills the view, or
/// its text has named it.
#[must_use]
pub fn is_offered(context: &ScreenContext<'_>, tab: View, number: usize) -> bool {
    let Some(session) = context.session() else { return false };
    let lesson = session.lesson();
    let cluster = session.cluster();
    let track = lesson.scenario().label("track");

    let is_useful = match tab {
        View::Lesson => true,
        _ if lesson.is_at_base() => return false,
        // An exam of questions needs no machines.
        _ if lesson.assessment().is_some() && cluster.nodes().is_empty() => false,
        View::Topology => true,
        View::Table(_) | View::Events => track != Some("first-steps"),
        View::Scheduler => track == Some("scheduling"),
        View::Etcd => cluster.control_plane_nodes().len() > 1,
        View::Quota => !context.objects(Kind::ResourceQuota).is_empty(),
        View::Load => !cluster.loads().is_empty(),
        _ => false,
    };

    let names = [format!("`{number}`"), format!("{} view", tab.word())];
    is_useful
        || lesson.is_sandbox()
        || texts_so_far(lesson).any(|text| names.iter().any(|name| text.contains(name)))
}

fn texts_so_far(lesson: &Lesson) -> impl Iterator<Item = &str> {
    let spec = lesson.scenario().spec();
    let steps = spec.steps.iter().zip(lesson.steps()).take(lesson.shown() + 1);
    let texts = steps.flat_map(|(step, state)| {
        let explanation = state.answer.and(step.predict.as_ref()).map(|predict| &predict.because);
        [&step.say].into_iter().chain(explanation).chain(&state.hints)
    });
    texts
        .chain(lesson.is_finished().then_some(&spec.debrief))
        // The names that are looked for are English, whatever the learner reads.
        .map(|text| text.get(Language::English))
}
