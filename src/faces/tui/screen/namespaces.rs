//! Selection of a namespace.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::action::Action;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;

use super::ui_command::UiCommand;
use super::{Cover, Screen};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, text};

#[derive(Default)]
pub struct Namespaces {
    cursor: usize,
}

impl Namespaces {
    /// The namespaces, after an empty name that stands for all.
    fn items(context: &ScreenContext<'_>) -> Vec<String> {
        let known = context
            .active
            .map(|active| active.object_cache.namespaces(active.session.cluster()))
            .unwrap_or_default();
        [String::new()].into_iter().chain(known).collect()
    }
}

impl Screen for Namespaces {
    fn name(&self) -> ScreenName {
        ScreenName::Namespaces
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("key-namespace")
    }

    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Box { width: 40, height: 60 }
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let items = Self::items(context);
        if let Some(cursor) = scroll::moved(self.cursor, action, items.len(), 10) {
            self.cursor = cursor;
            return vec![UiCommand::Handled];
        }
        match action {
            Action::Enter => {
                vec![UiCommand::CloseWithText(items.get(self.cursor).cloned().unwrap_or_default())]
            }
            _ => Vec::new(),
        }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let inside = pane::popup(buffer, area, context.theme, &self.title(context));
        let items = Self::items(context);
        let first = scroll::first(self.cursor, items.len(), usize::from(inside.height));
        hits.add_choices(inside, first..items.len());
        for (row, (index, item)) in (0..inside.height).zip(items.iter().enumerate().skip(first)) {
            let is_here = index == self.cursor;
            let shown = if item.is_empty() { context.text("table-all") } else { item.clone() };
            let style = context.style(if is_here { Meaning::Selected } else { Meaning::Text });
            let symbol = context.theme.pointer(is_here);
            text::put_at(buffer, inside, (0, row), &format!("{symbol} {shown}"), style);
        }
    }
}
