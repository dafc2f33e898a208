//! Text that is selected with the mouse. A terminal's own selection would take whole rows, with the
//! frames and the other pane.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::style::Modifier;

use podlab_app::text;

/// The edge of a pane, and its scroll bar.
const FRAME: [char; 2] = ['│', '┃'];
/// What stands before a row of code in a story.
const CODE_MARKS: [&str; 3] = ["▏ ", "▸ ", "✔ "];

#[derive(Clone, Copy)]
pub(super) struct Selection {
    pane: Rect,
    anchor: Position,
    head: Position,
}

impl Selection {
    pub(super) fn new(pane: Rect, anchor: Position) -> Self {
        Self { pane, anchor, head: anchor }
    }

    pub(super) fn extend_to(&mut self, position: Position) {
        let x = position.x.min(self.pane.right().saturating_sub(1)).max(self.pane.x);
        let y = position.y.min(self.pane.bottom().saturating_sub(1)).max(self.pane.y);
        self.head = Position::new(x, y);
    }

    /// Whether it is more than a click. A hand may slip by one cell.
    pub(super) fn has_grown(&self) -> bool {
        self.head.y != self.anchor.y || self.head.x.abs_diff(self.anchor.x) > 1
    }

    /// The selected part of each row, in reading order.
    fn rows(&self) -> impl Iterator<Item = Rect> {
        let is_forward = (self.anchor.y, self.anchor.x) <= (self.head.y, self.head.x);
        let start = if is_forward { self.anchor } else { self.head };
        let end = if is_forward { self.head } else { self.anchor };

        // Rows in between are taken without the frame.
        let left = self.pane.x + 1;
        let right = self.pane.right().saturating_sub(1);
        (start.y..=end.y).map(move |y| {
            let from = if y == start.y { start.x } else { left };
            let to = if y == end.y { end.x + 1 } else { right };
            Rect::new(from, y, to.saturating_sub(from), 1)
        })
    }

    pub(super) fn draw(&self, buffer: &mut Buffer) {
        for row in self.rows() {
            buffer.set_style(row, Modifier::REVERSED);
        }
    }

    pub(super) fn text(&self, buffer: &Buffer) -> String {
        let rows: Vec<String> = self.rows().map(|row| row_text(row, buffer)).collect();
        rows.join("\n")
    }
}

fn row_text(row: Rect, buffer: &Buffer) -> String {
    let mut found = String::new();
    let mut column = row.x;
    while column < row.right()
        && let Some(cell) = buffer.cell((column, row.y))
    {
        found.push_str(cell.symbol());
        // The cell behind a wide character holds nothing.
        column += text::width(cell.symbol()).max(1) as u16;
    }

    let inside = found.trim_matches(FRAME).trim_end();
    let code = CODE_MARKS.iter().find_map(|mark| inside.trim_start().strip_prefix(mark));
    code.unwrap_or(inside).to_owned()
}
