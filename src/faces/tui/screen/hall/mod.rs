//! The hall, which takes the place of the topology in a cluster that has one: racks, then a rack's
//! servers, then a server's Pods.
//!
//! A frame reads each server once, and only the Pods of the one server that is open.

mod floor;
mod layer;
mod page;
mod rack;
mod server;
pub(super) mod summary;

use podlab_app::action::Action;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_app::web::content::Content;
use podlab_explain::diagnosis::Subject;
use podlab_session::hall::{Hall, Unit};
use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use super::Screen;
use crate::hit::HitAreas;
use crate::screen::ui_command::UiCommand;
use crate::screen::why::WhyScreen;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, text};
use floor::Floor;
use layer::{Layer, Readings};
use rack::RackScreen;

/// The layers, and the counts of servers and nodes.
const HEADER_ROWS: u16 = 3;
/// The legend, the selected rack, and equipment that is down.
const FOOTER_ROWS: u16 = 4;

#[derive(Default)]
pub(crate) struct HallScreen {
    /// The position of the selected rack.
    cursor: usize,
    layer: Layer,
}

/// The area of the racks. In a low pane they get all of it.
fn floor_area(inside: Rect) -> Rect {
    match inside.height.checked_sub(HEADER_ROWS + FOOTER_ROWS) {
        Some(height @ 3..) => Rect { y: inside.y + HEADER_ROWS, height, ..inside },
        _ => inside,
    }
}

impl HallScreen {
    pub(crate) fn paint_in(
        &self,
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
        let floor = Floor::new(hall, self.cursor, middle);
        floor.draw(context, &readings, self.layer, buffer);
        for (index, cell) in floor.cells() {
            hits.add(cell, Target::Row { index, opens: index == self.cursor });
        }
        if middle == inside {
            return;
        }

        let mut header = vec![
            summary::line(context, &summary::servers(context, hall)),
            summary::line(context, &summary::nodes(context, &readings)),
        ];
        // In a lesson, tab goes to the next view, so the layers cannot be switched there.
        if area == context.body && context.front != ScreenName::Lesson {
            header.insert(0, self.layer.tabs(context));
            hits.add(Rect { height: 1, ..inside }, Target::Button(Action::Cycle));
        }
        text::put_lines(buffer, inside, &header);

        let footer = [
            context.line(format!(" {}", readings.legend(context, self.layer)), Meaning::Muted),
            summary::line(context, &summary::rack(context, hall, &hall.racks[self.cursor])),
            summary::line(context, &summary::equipment(context, hall)),
            summary::line(context, &summary::repairs(context, hall)),
        ];
        text::put_lines(
            buffer,
            Rect { y: middle.bottom(), height: FOOTER_ROWS, ..inside },
            &footer,
        );
    }

    /// Handles an action. It does not depend on where the hall is drawn.
    pub(crate) fn update_in(
        &mut self,
        action: &Action,
        context: &ScreenContext<'_>,
        _area: Rect,
    ) -> Vec<UiCommand> {
        let Some(hall) = context.hall() else { return Vec::new() };

        match action {
            Action::Enter => return vec![UiCommand::Open(Box::new(RackScreen::new(self.cursor)))],
            Action::Why => {
                let rack = Unit::Rack(hall.racks[self.cursor].number);
                return WhyScreen::open(Subject::Equipment(rack));
            }
            Action::Describe | Action::Yaml | Action::Logs | Action::Inspect => {
                return vec![UiCommand::ShowMessage(context.text("hall-open-first"))];
            }
            Action::Cycle => self.layer = self.layer.next(),
            _ => match self.moved(action.wheel_as_arrow(), hall) {
                Some(cursor) => self.cursor = cursor,
                None => return Vec::new(),
            },
        }
        vec![UiCommand::Handled]
    }

    fn moved(&self, action: &Action, hall: &Hall) -> Option<usize> {
        let per_row = hall.spec.racks_per_row as usize;
        let cursor = match action {
            Action::Left => self.cursor.checked_sub(1)?,
            Action::Right => self.cursor + 1,
            Action::Up => self.cursor.checked_sub(per_row)?,
            Action::Down => self.cursor + per_row,
            Action::Top | Action::PageUp => 0,
            Action::Bottom | Action::PageDown => hall.racks.len() - 1,
            Action::Select(position) => *position,
            _ => return None,
        };
        (cursor < hall.racks.len()).then_some(cursor)
    }
}

impl Screen for HallScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Hall
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-hall")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        self.update_in(action, context, context.body)
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        self.paint_in(context, area, pane::Focus::Here, buffer, hits);
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        page::board(context, context.hall()?, self.cursor, self.layer).into()
    }
}
