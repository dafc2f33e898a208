//! Draws [`fault`](podlab_app::screen::fault) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::pane::fault_options::FaultRow as Row;
use podlab_app::screen::Screen;
use podlab_app::screen::fault::{FaultPalette, preview, targets};
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_app::wording::fault_effect::caption;

use super::{Cover, Draw};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, text};

/// The column of the names of faults.
const NAME_WIDTH: usize = 28;
/// A rule, three rows for the effect and one for the way back.
const PREVIEW_ROWS: u16 = 5;

impl Draw for FaultPalette {
    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Box { width: 70, height: 90 }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let heading = heading(self, context, area.width.into());
        let inside = pane::popup(buffer, area, context.theme, &heading);

        let rows = self.rows(context);
        let cursor = self.cursor_in(&rows);
        let list = Rect { height: inside.height.saturating_sub(PREVIEW_ROWS), ..inside };
        let first = scroll::first(cursor.unwrap_or(0), rows.len(), usize::from(list.height));
        for (number, (index, row)) in (0..list.height).zip(rows.iter().enumerate().skip(first)) {
            let line = row_line(context, row, cursor == Some(index), list.width);
            text::put(buffer, list, number, &line);
            let opens = cursor == Some(index) || !row.others.is_empty();
            let area = Rect { y: list.y + number, height: 1, ..list };
            hits.add(area, Target::Row { index, opens });
        }
        scroll::bar(buffer, list, context.theme, first, rows.len());

        let below = Rect { y: list.bottom(), height: inside.height - list.height, ..inside };
        let rule = context.theme.pick("─", "-").repeat(usize::from(below.width));
        text::put_at(buffer, below, (0, 0), &rule, context.style(Meaning::Frame));

        let columns = usize::from(below.width).saturating_sub(2);
        let preview = preview(context, &rows, cursor);
        let lines = preview
            .iter()
            .flat_map(|(words, meaning)| text::paragraph(words, columns, context.style(*meaning)));
        for (number, line) in (1..).zip(lines) {
            text::put(
                buffer,
                Rect { x: below.x + 1, width: columns as u16, ..below },
                number,
                &line,
            );
        }
    }
}

fn heading(screen: &FaultPalette, context: &ScreenContext<'_>, columns: usize) -> String {
    let (typed, _) = screen.list().filter.window(columns);
    let (title, invitation) = match &screen.targets {
        Some((fault, _)) => (context.text(fault), "fault-which"),
        None => (screen.title(context), "fault-type"),
    };
    let filter = if typed.is_empty() { context.text(invitation) } else { format!("{typed}_") };
    format!("{title}: {filter}")
}

fn row_line(
    context: &ScreenContext<'_>,
    row: &Row,
    is_selected: bool,
    width: u16,
) -> Line<'static> {
    let (symbol, symbol_meaning) = if row.first.is_repair {
        (context.theme.symbol(Meaning::Good), Meaning::Good)
    } else {
        (context.theme.pick("✂", "x"), Meaning::Warning)
    };
    let meaning = if is_selected { Meaning::Selected } else { Meaning::Text };

    let target = targets(row, context);

    // A long target moves to the left, since its end tells the machine.
    let name = context.text(caption(&row.first.fault));
    let room = usize::from(width).saturating_sub(text::width(&target) + 4);
    let name = text::fit(&name, room.min(NAME_WIDTH).max(text::width(&name) + 1), "");

    context.spans(vec![
        (format!("{} ", context.theme.pointer(is_selected)), meaning),
        (format!("{symbol} "), symbol_meaning),
        (name, meaning),
        (target, if is_selected { meaning } else { Meaning::Muted }),
    ])
}
