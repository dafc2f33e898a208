//! The Prevent tab: the arrows choose a fix, and `9` applies it.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::Action;
use podlab_app::dashboard::prevent::Prevent;
use podlab_app::dashboard::scene::Scene;
use podlab_app::lab::pane::Pane;
use podlab_app::lab::state::LabCommand;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::active_session::ActiveSessionExt;
use podlab_app::tab::Tab;

use super::line_of;
use crate::hit::HitAreas;
use crate::screen::Screen;
use crate::screen::lab::paint::{self, Scroll};
use crate::screen::load::lanes::{listing, prose};
use crate::screen::ui_command::UiCommand;
use crate::screen_context::ScreenContext;
use crate::widget::scroll;

/// Longer lines are hard to read.
const COLUMNS_MAX: u16 = 100;

#[derive(Default)]
pub(crate) struct PreventScreen {
    scroll: Scroll,
    /// Of the tables of an experiment.
    top: usize,
}

fn table_lines(context: &ScreenContext<'_>, prevent: &Prevent, area: Rect) -> Vec<Line<'static>> {
    let columns = usize::from(area.width.saturating_sub(2));
    let mut lines = vec![Line::default()];
    for table in &prevent.tables {
        lines.extend(
            table
                .lines(columns, context.theme.ellipsis())
                .into_iter()
                .map(|parts| line_of(context, parts)),
        );
        lines.push(Line::default());
    }
    for note in prevent.notes.chunks(1) {
        lines.extend(prose(context, note, columns));
    }
    lines.extend(listing(context, &prevent.listing));
    lines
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
            _ => {
                let rows = table_lines(context, &Prevent::of(&scene), context.body).len();
                let top = scroll::scrolled(self.top, action, rows, context.body.height.into());
                self.top = top.unwrap_or(self.top);
                return Vec::from_iter(
                    (self.scroll.handle(action) || top.is_some()).then_some(UiCommand::Handled),
                );
            }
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
        let prevent = Prevent::of(&scene);
        if prevent.blocks.is_empty() {
            let inside = Rect { x: area.x + 1, width: area.width.saturating_sub(2), ..area };
            return scroll::draw_lines(
                buffer,
                inside,
                context.theme,
                self.top,
                &table_lines(context, &prevent, area),
            );
        }

        let pane = Pane { title: prevent.title, blocks: prevent.blocks, ..Pane::default() };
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
