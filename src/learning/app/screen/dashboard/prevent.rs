//! The Fixes tab: the arrows choose a fix, and enter or `9` applies it.

use crate::button::WebCommand;
use crate::command::Command;
use crate::context::Context;
use crate::dashboard::prevent;
use crate::dashboard::scene::Scene;
use crate::screen::Screen;
use crate::screen::scroll::Scroll;
use crate::screen_name::ScreenName;
use crate::state::lab::LabCommand;
use crate::tab::Tab;
use crate::web::content::{Content, View};

#[derive(Default)]
pub struct PreventScreen {
    pub scroll: Scroll,
}

impl Screen for PreventScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Prevent
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text(Tab::Prevent.caption())
    }

    fn update(&mut self, action: &Command, context: &Context<'_>) -> Vec<Command> {
        let Some(scene) = Scene::of(context) else { return Vec::new() };
        let count = scene
            .active
            .view()
            .lab
            .comparison()
            .map_or(0, |comparison| comparison.alternatives.len());
        let chosen = scene.active.view().lab.protection.as_ref().map(|dial| dial.index);
        let choose = |index| LabCommand::SetProtection { index, value: None };

        let command = match *action {
            Command::Answer(index) if index < count => LabCommand::ShowProtection(index),
            Command::Enter if chosen.is_some() => LabCommand::ApplyProtection,
            Command::Up if count > 0 => {
                choose(chosen.map_or(count - 1, |index| index.saturating_sub(1)))
            }
            Command::Down if count > 0 => {
                choose(chosen.map_or(0, |index| (index + 1).min(count - 1)))
            }
            Command::Left | Command::Right => {
                LabCommand::TurnDial { is_up: *action == Command::Right }
            }
            _ => return Vec::from_iter(self.scroll.handle(action).then_some(Command::Handled)),
        };
        vec![Command::Lab(command)]
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let pane = prevent::pane(&Scene::of(context)?);
        let title = pane.title.clone();
        View::Fixes { title, pane: pane.into_node(context, |key| WebCommand::ToFront { key }) }
            .into()
    }
}
