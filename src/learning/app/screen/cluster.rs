//! The screens that show the cluster: with the guide and the status, or as a tab of its own.

use podlab_model::Kind;

use super::Screen;
use super::hall::HallScreen;
use crate::button::{Button, Key, WebCommand};
use crate::command::Command;
use crate::context::Context;
use crate::dashboard::scene::Scene;
use crate::dashboard::{objects, status};
use crate::guidance::{availability, selection};
use crate::pane::selection::summary;
use crate::picture::figure::Figure;
use crate::picture::look::Look;
use crate::picture::scene;
use crate::screen_name::{Focus, ScreenName};
use crate::topology_item::TopologyItem;
use crate::web::content::{Chosen, Content, View};
use crate::web::dashboard::{ObjectActions, Outcome};

#[derive(Default)]
pub struct LessonScreen {
    hall: HallScreen,
}

impl LessonScreen {
    /// A lesson in a hall shows the racks in the place of the cluster. A sandbox has a tab for them.
    pub fn floor(&self, context: &Context<'_>) -> Option<&HallScreen> {
        (context.hall().is_some() && !context.is_sandbox()).then_some(&self.hall)
    }
}

pub struct Topology;

impl Screen for LessonScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Lesson
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text(if context.is_sandbox() { "view-topology" } else { "view-lesson" })
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        match self.floor(context) {
            Some(_) => self.hall.update(command, context),
            None => update(command, context),
        }
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        self.floor(context).and_then(|floor| floor.view(context)).or_else(|| view(context))
    }
}

impl Screen for Topology {
    fn name(&self) -> ScreenName {
        ScreenName::Topology
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("view-topology")
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        update(command, context)
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        view(context)
    }
}

/// A front end that knows where the objects are drawn turns the arrows into a selection itself.
/// Without that, they go through the objects in order.
fn update(command: &Command, context: &Context<'_>) -> Vec<Command> {
    let step = match command {
        Command::Enter => return vec![Command::OpenInspector],
        Command::Up | Command::Left => -1,
        Command::Down | Command::Right => 1,
        _ => return Vec::new(),
    };

    let Some(scene) = Scene::of(context) else { return Vec::new() };
    let all = objects::all(&scene);
    let here = all.iter().position(|key| Some(key) == scene.selected.as_ref()).unwrap_or(0);
    Vec::from_iter(all.get(here.saturating_add_signed(step)).cloned().map(Command::SelectObject))
}

pub(super) fn view(context: &Context<'_>) -> Option<Content> {
    let active = context.active?;
    let session = &active.session;
    // While keys act on an object, it has to be seen.
    let has_keys = context.sight.focus == Focus::Cluster && context.front.has_selection();
    let item = if has_keys { selection::current(context) } else { selection::chosen(context) };

    let mut picture =
        scene::picture(context, session, &mut scene::options(context, session), item.as_ref());
    active.view.places.keep(&mut picture, session);
    let problem = status::in_one_line(context, &picture);
    let look = Look { chosen: item.as_ref(), problem, ..scene::look(context, session) };
    let figure = Figure::of(&picture, &look);

    let chosen = item.as_ref().and_then(|item| {
        let (summary, _) = summary(context, item)?;
        let mut facts = summary.split("  ").map(str::to_owned);
        let (buttons, actions) = (buttons(item, context), ObjectActions::of(context, item));
        Some(Box::new(Chosen { name: facts.next()?, facts: facts.collect(), actions, buttons }))
    });
    View::Picture { figure: Box::new(figure), chosen, outcome: Outcome::of(context).map(Box::new) }
        .into()
}

fn buttons(item: &TopologyItem, context: &Context<'_>) -> Vec<Button> {
    let is_object = item.key().is_some();
    let is_pod = item.key().is_some_and(|key| key.kind == Kind::Pod);
    let all = [
        ("page-why", Key::Why, is_object),
        ("page-describe", Key::Describe, is_object),
        ("page-logs", Key::Logs, is_pod),
        ("page-break", Key::Fault, true),
        ("page-more", Key::Menu, matches!(item, TopologyItem::Pod(_))),
    ];

    let offered = all
        .into_iter()
        .filter(|(_, key, applies)| *applies && availability::is_available(context, &key.action()));
    offered
        .map(|(text, key, _)| Button::new(context.text(text), WebCommand::ToFront { key }))
        .collect()
}
