//! Draws [`confirm`](podlab_app::screen::confirm) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::widgets::{Clear, Widget};

use podlab_app::command::Command;
use podlab_app::command::dialog::Confirm;
use podlab_app::screen::Screen;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;

use super::{Cover, Draw};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, text};

impl Draw for Confirm {
    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        let width = if self.listing.is_empty() { 50 } else { 90 };
        Cover::Box { width, height: if self.offer.is_some() { 75 } else { 20 } }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let columns = usize::from(area.width).saturating_sub(4);
        let paragraphs = Vec::from_iter(self.paragraphs.iter().map(|it| text::wrap(it, columns)));
        let mut lines = Vec::from_iter(
            paragraphs.join(&String::new()).into_iter().map(|line| (line, Meaning::Text)),
        );
        // What is agreed to has to be read in full, so a long line continues in the next row.
        lines.extend(self.listing.iter().flat_map(|line| {
            text::wrap_listing(&line.text, columns).into_iter().map(|row| (row, line.meaning))
        }));
        let room = usize::from(area.height.saturating_sub(4));
        if lines.len() > room {
            lines.truncate(room.saturating_sub(1));
            lines.push((context.theme.ellipsis().to_owned(), Meaning::Muted));
        }
        let height = (lines.len() as u16 + 4).min(area.height);
        let mut used = Rect { height, ..area };
        if self.offer.is_some() {
            if self.listing.is_empty() {
                Clear.render(buffer.area, buffer);
            }
            used.y += (area.height - height) / 2;
        }
        let inside = pane::popup(buffer, used, context.theme, &self.title(context));
        hits.shrink_box(area, used);

        for (row, (line, meaning)) in (0..).zip(&lines) {
            text::put_at(buffer, inside, (1, row), line, context.style(*meaning));
        }

        let [yes, no] = self.answers_or(["key-yes", "key-no"]);
        let mut at = Position::new(1, lines.len() as u16 + 1);
        for (key, id, action) in [("enter", yes, Command::Enter), ("esc", no, Command::Back)] {
            let label = format!("{key} {}", context.text(id));
            text::put_at(buffer, inside, at.into(), &label, context.style(Meaning::Key));
            hits.add_text(inside, at, text::width(&label), Target::Button(action));
            at.x += text::width(&label) as u16 + 3;
        }
    }
}
