//! The Prevent tab: the arrows choose a fix, and `9` applies it.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::action::Action;
use podlab_app::dashboard::prevent;
use podlab_app::dashboard::scene::Scene;
use podlab_app::lab::state::LabCommand;
use podlab_app::screen_name::ScreenName;
use podlab_app::tab::Tab;

use crate::hit::HitAreas;
use crate::screen::Screen;
use crate::screen::lab::paint::{self, Scroll};
use crate::screen::ui_command::UiCommand;
use crate::screen_context::ScreenContext;

/// Longer lines are hard to read.
const COLUMNS_MAX: u16 = 100;

#[derive(Default)]
pub(crate) struct PreventScreen {
    scroll: Scroll,
}

impl Screen for PreventScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Prevent
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text(Tab::Prevent.caption())
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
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
            Action::Answer(index) if index < count => LabCommand::ShowProtection(index),
            Action::Up if count > 0 => {
                choose(chosen.map_or(count - 1, |index| index.saturating_sub(1)))
            }
            Action::Down if count > 0 => {
                choose(chosen.map_or(0, |index| (index + 1).min(count - 1)))
            }
            Action::Left | Action::Right => {
                LabCommand::TurnDial { is_up: *action == Action::Right }
            }
            _ => return Vec::from_iter(self.scroll.handle(action).then_some(UiCommand::Handled)),
        };
        vec![UiCommand::Lab(command)]
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let Some(scene) = Scene::of(context) else { return };
        let pane = prevent::pane(&scene);
        paint::pane(
            context,
            &pane,
            &self.scroll,
            Rect { width: area.width.min(COLUMNS_MAX), ..area },
            buffer,
            hits,
        );
    }
}
