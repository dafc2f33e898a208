//! The More tab: the other views, and what the scenario says about itself.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::Action;
use podlab_app::dashboard::menu;
use podlab_app::dashboard::scene::Scene;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::tab::Tab;
use podlab_app::text::fit;

use crate::hit::HitAreas;
use crate::screen::Screen;
use crate::screen::ui_command::UiCommand;
use crate::screen_context::ScreenContext;
use crate::typeset::markdown;
use crate::widget::{scroll, text};

const LIST_COLUMNS: u16 = 22;
const TEXT_COLUMNS_MAX: u16 = 84;

#[derive(Default)]
pub(crate) struct ViewsScreen {
    cursor: usize,
    /// Of the text.
    top: usize,
}

fn areas(area: Rect) -> (Rect, Rect) {
    let below = Rect { y: area.y + 1, ..area }.intersection(area);
    let list = Rect { width: LIST_COLUMNS.min(area.width), ..below };
    let width = area.width.saturating_sub(list.width + 4).min(TEXT_COLUMNS_MAX);
    (list, Rect { x: list.right() + 2, width, ..below }.intersection(area))
}

fn about(context: &ScreenContext<'_>, area: Rect) -> Vec<Line<'static>> {
    let about = Scene::of(context).map(|scene| menu::about(&scene)).unwrap_or_default();
    markdown::lines(&about, usize::from(area.width).max(1), context.theme)
}

impl Screen for ViewsScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Views
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text(Tab::More.caption())
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let (list, text) = areas(context.body);
        if matches!(action, Action::PageUp | Action::PageDown) {
            let top =
                scroll::scrolled(self.top, action, about(context, text).len(), text.height.into());
            self.top = top.unwrap_or(self.top);
        } else if let Some(cursor) =
            scroll::moved(self.cursor, action, menu::views(context).count(), list.height.into())
        {
            self.cursor = cursor;
        } else {
            let view = menu::views(context).nth(self.cursor).filter(|_| *action == Action::Enter);
            return Vec::from_iter(view.map(UiCommand::View));
        }
        vec![UiCommand::Handled]
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let (list, text) = areas(area);
        let lines = menu::views(context).enumerate().map(|(index, view)| {
            let is_chosen = index == self.cursor;
            let label = format!(
                " {} {}",
                context.theme.pointer(is_chosen),
                menu::view_label(context, view)
            );
            context.line(
                fit(&label, list.width.into(), context.theme.ellipsis()),
                if is_chosen { Meaning::Selected } else { Meaning::Text },
            )
        });
        let lines = Vec::from_iter(lines);
        let first = scroll::first(self.cursor, lines.len(), list.height.into());
        text::put_lines(buffer, list, &lines[first..]);
        hits.add_choices(list, first..lines.len());

        scroll::draw_lines(buffer, text, context.theme, self.top, &about(context, text));
    }
}
