//! Draws [`hall`](podlab_app::screen::hall) in a terminal.

mod floor;
mod layer;
pub(super) mod summary;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::command::Command;
use podlab_app::screen::hall::layer::Readings;
use podlab_app::screen::hall::{HallScreen, summary as counts};
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;

use super::{Draw, HitAreas};
use crate::screen_context::ScreenContext;
use crate::widget::{pane, text};
use floor::Floor;

/// The layers, and the counts of servers and nodes.
const HEADER_ROWS: u16 = 3;
/// The legend, the selected rack, and equipment that is down.
const FOOTER_ROWS: u16 = 4;

impl Draw for HallScreen {
    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        paint_in(self, context, area, pane::Focus::Here, buffer, hits);
    }
}

/// The area of the racks. In a low pane they get all of it.
fn floor_area(inside: Rect) -> Rect {
    match inside.height.checked_sub(HEADER_ROWS + FOOTER_ROWS) {
        Some(height @ 3..) => Rect { y: inside.y + HEADER_ROWS, height, ..inside },
        _ => inside,
    }
}

pub(crate) fn paint_in(
    screen: &HallScreen,
    context: &ScreenContext<'_>,
    area: Rect,
    _focus: pane::Focus,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let Some(hall) = context.hall() else { return };
    let inside = pane::below_margin(area);

    let readings = Readings::new(context, hall);
    let middle = floor_area(inside);
    let floor = Floor::new(hall, screen.cursor, middle);
    floor.draw(context, &readings, screen.layer, buffer);
    for (index, cell) in floor.cells() {
        hits.add(cell, Target::Row { index, opens: index == screen.cursor });
    }
    if middle == inside {
        return;
    }

    let mut header = vec![
        summary::line(context, &counts::servers(context, hall)),
        summary::line(context, &counts::nodes(context, &readings)),
    ];
    if area == context.body && context.front != ScreenName::Lesson {
        header.insert(0, layer::tabs(screen.layer, context));
        hits.add(Rect { height: 1, ..inside }, Target::Button(Command::Cycle));
    }
    text::put_lines(buffer, inside, &header);

    let footer = [
        context.line(format!(" {}", readings.legend(context, screen.layer)), Meaning::Muted),
        summary::line(context, &counts::rack(context, hall, &hall.racks[screen.cursor])),
        summary::line(context, &counts::equipment(context, hall)),
        summary::line(context, &counts::repairs(context, hall)),
    ];
    text::put_lines(buffer, Rect { y: middle.bottom(), height: FOOTER_ROWS, ..inside }, &footer);
}
