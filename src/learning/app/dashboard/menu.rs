//! What `/` lists besides the failures: the views, and the commands of the session.

use podlab_scenario::experiment::is_stepless;
use podlab_scenario::failure::Need;

use super::Command;
use super::additions::Addition;
use super::scene::Scene;
use crate::action::{Action, View};
use crate::context::Context;
use crate::guidance::tabs;
use crate::lab::list::Choice;
use crate::lab::{assumptions, draft, history_pane, overview};
use crate::state::active_session::ActiveSession;
use crate::tab::Tab;

pub(crate) struct Entry {
    pub(crate) label: String,
    pub(crate) choice: Choice,
}

impl Entry {
    fn to_add(scene: &Scene<'_>, addition: Addition) -> Self {
        let choice = Choice::Action(Action::Dashboard(Command::Add(addition)));
        Self { label: addition.label(scene), choice }
    }
}

/// What the user's own application lacks for one of the main subjects.
pub(crate) fn of_additions(context: &Context<'_>) -> Vec<Entry> {
    let Some(scene) = Scene::of(context) else { return Vec::new() };
    Addition::missing(&scene).into_iter().map(|addition| Entry::to_add(&scene, addition)).collect()
}

/// The addition that makes a failure with this need possible.
pub(crate) fn for_need(context: &Context<'_>, need: Need) -> Option<Entry> {
    let scene = Scene::of(context)?;
    Some(Entry::to_add(&scene, Addition::for_need(&scene, need)?))
}

pub(crate) fn of_views(context: &Context<'_>) -> Vec<Entry> {
    let entry = |view| Entry {
        label: view_label(context, view),
        choice: Choice::Action(Action::View(view)),
    };
    views(context).chain([View::Route, View::Users]).map(entry).collect()
}

/// The views that the More tab lists. None of them changes the cluster when enter is pressed.
pub fn views(context: &Context<'_>) -> impl Iterator<Item = View> + use<> {
    // In a scenario, Source has the place of the Events tab.
    let has_source = tabs::offered(context, false).contains(&Tab::Source);
    let is_listed = move |view: &View| match view {
        View::Lesson | View::Topology | View::Route | View::Users => false,
        View::Events => has_source,
        _ => true,
    };
    View::all().filter(is_listed)
}

#[must_use]
pub fn view_label(context: &Context<'_>, view: View) -> String {
    match view {
        View::Table(kind) => format!("{}s", kind.name()),
        _ => context.text(view.caption()),
    }
}

/// What the scenario says about itself, and what podlab has assumed about it, in Markdown.
#[must_use]
pub fn about(scene: &Scene<'_>) -> String {
    let (context, scenario) = (&scene.context, scene.active.session.scenario());
    let spec = scenario.spec();
    let texts = [&spec.summary].into_iter().chain(spec.steps.iter().map(|step| &step.say));
    let mut paragraphs = Vec::from_iter(texts.map(|text| context.read(text).to_owned()));
    if is_stepless(scenario) {
        paragraphs.extend(overview::sentences(context.locale, scenario, scene.cluster));
        paragraphs.extend(assumptions::sentences(context.locale, scene.cluster));
    }
    paragraphs.retain(|paragraph| !paragraph.is_empty());
    paragraphs.dedup();
    paragraphs.join("\n\n")
}

pub(crate) fn of_session(context: &Context<'_>, active: &ActiveSession) -> Vec<Entry> {
    let has_run = active.view.lab.plan().is_some() || active.view.lab.programme().is_some();
    let has_lesson = history_pane::lesson(context, active).is_some();
    let all = [
        ("dashboard-palette-speed", Choice::Action(Action::Speeds), true),
        ("dashboard-palette-save", Choice::Action(Action::Dashboard(Command::Save)), true),
        ("dashboard-palette-report", Choice::Action(Action::SaveReport), has_run),
        ("dashboard-palette-again", Choice::Action(Action::RunAgain), has_run),
        (
            "dashboard-palette-edit",
            Choice::Action(Action::EditExperiment),
            draft::is_editable(context),
        ),
        ("dashboard-palette-lesson", Choice::Action(Action::OpenLesson), has_lesson),
        ("dashboard-palette-reference", Choice::Action(Action::Reference), true),
        ("dashboard-palette-language", Choice::Action(Action::Language), true),
        ("dashboard-palette-restart", Choice::Restart, true),
    ];
    let offered = all.into_iter().filter(|(.., is_offered)| *is_offered);
    offered.map(|(id, choice, _)| Entry { label: context.text(id), choice }).collect()
}
