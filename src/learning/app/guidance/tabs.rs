//! Which views the header offers. The menu reaches all others.

use podlab_model::Kind;
use podlab_scenario::experiment::has_results;
use podlab_scenario::staging::{FirstView, Staging};
use podlab_scenario::{Language, Lesson};

use super::timed_event;
use crate::context::Context;
use crate::screen_name::ScreenName;
use crate::tab::Tab;
use crate::view_name::{Topic, View};

/// `has_side` says that the story has room beside it. The first is what the lesson itself shows.
pub fn offered(context: &Context<'_>, has_side: bool) -> Vec<Tab> {
    if let Some(active) = context.active.filter(|_| context.is_sandbox()) {
        let lab = &active.view.lab;
        let has_steps = lab.programme().is_some_and(|timeline| !timeline.items.is_empty());
        let all = [
            (Tab::Cluster, true),
            (Tab::Timeline, true),
            (Tab::Results, has_steps),
            (Tab::Prevent, !has_steps || lab.plan().is_some()),
            (Tab::Source, has_steps),
            (Tab::Events, !has_steps),
            // The hall uses the tab key for its layers, so it comes last.
            (Tab::Hall, context.hall().is_some()),
        ];
        return all.into_iter().filter_map(|(tab, is_offered)| is_offered.then_some(tab)).collect();
    }

    let has_cluster = is_offered(context, View::Topology, 2);
    let has_messages = context.session().is_some_and(|session| {
        let lesson = session.lesson();
        let staged = Staging::of(session.scenario(), lesson.shown()).and_then(|it| it.view);
        let is_beginner = session.scenario().label("track") == Some("first-steps");
        lesson.assessment().is_none() && !is_beginner || staged == Some(FirstView::Messages)
    });

    // As in the lab, once there is something to show.
    let has_failure = context.active.is_some_and(|active| active.view.lab.plan().is_some());
    let has_timeline = context.active.is_some_and(|active| {
        active.view.lab.timeline().is_some() && has_results(active.session.scenario())
    });

    let all = [
        (Tab::Story, !has_side || !has_cluster),
        (Tab::Hall, has_cluster && context.hall().is_some()),
        (Tab::Cluster, has_cluster),
        (Tab::Requests, context.cluster().is_some_and(|it| has_cluster && !it.loads().is_empty())),
        (Tab::Messages, has_messages),
        (Tab::Timeline, has_timeline || has_failure || timed_event::is_shown(context)),
        (Tab::Results, has_timeline),
        (Tab::Prevent, has_failure),
    ];
    all.into_iter().filter_map(|(tab, is_offered)| is_offered.then_some(tab)).collect()
}

/// Whether the lesson has a use for the tab with this number key: its cluster fills the view, or
/// its text has named it.
#[must_use]
pub fn is_offered(context: &Context<'_>, tab: View, number: usize) -> bool {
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
        View::Page(Topic::Scheduler) => track == Some("scheduling"),
        View::Page(Topic::Etcd) => cluster.control_plane_nodes().len() > 1,
        View::Page(Topic::Quota) => !context.objects(Kind::ResourceQuota).is_empty(),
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

/// The tab that is shown. `None` for a view that has none.
#[must_use]
pub fn current(context: &Context<'_>, tabs: &[Tab]) -> Option<Tab> {
    let tab = match context.sight.view {
        None => return tabs.first().copied(),
        Some(ScreenName::Timeline) => Tab::Timeline,
        Some(ScreenName::Prevent) => return Some(Tab::Prevent),
        Some(ScreenName::Results) => Tab::Results,
        Some(ScreenName::Source) => Tab::Source,

        Some(ScreenName::Events) => Tab::Events,
        Some(ScreenName::Topology) => Tab::Cluster,
        Some(ScreenName::Hall) => Tab::Hall,
        Some(ScreenName::Load) => Tab::Requests,
        Some(ScreenName::Trace) => Tab::Messages,
        Some(_) => return None,
    };
    tabs.contains(&tab).then_some(tab)
}

/// The tab after the one that is shown.
#[must_use]
pub fn next(context: &Context<'_>, has_side: bool) -> Tab {
    let tabs = offered(context, has_side);
    let place = current(context, &tabs).and_then(|shown| tabs.iter().position(|tab| *tab == shown));
    tabs[place.map_or(0, |place| (place + 1) % tabs.len())]
}
