//! The teacher's screen on its way to the seats.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::{Color, Modifier, Style};

use podlab_classroom::protocol::{SharedScreen, StyledText};

use super::text;

/// What every seat has room for: 80×24 without the bar of the class.
pub const AREA: Rect = Rect::new(0, 0, 80, 23);

pub(crate) fn capture(area: Rect, buffer: &Buffer) -> SharedScreen {
    (area.y..area.bottom()).map(|y| capture_row(area, y, buffer)).collect()
}

/// Returns a screen that is empty except for one centred line.
pub(crate) fn notice(line: &str) -> SharedScreen {
    let mut buffer = Buffer::empty(AREA);
    let column = AREA.width.saturating_sub(text::width(line) as u16) / 2;
    text::put_at(&mut buffer, AREA, (column, AREA.height / 2), line, Style::new());
    capture(AREA, &buffer)
}

fn capture_row(area: Rect, y: u16, buffer: &Buffer) -> Vec<StyledText> {
    let mut pieces = Vec::new();
    let mut x = area.x;
    while x < area.right() {
        let cell = &buffer[(x, y)];
        let foreground = cell.fg.to_string();
        let background = cell.bg.to_string();
        let modifier = cell.modifier.bits();

        // Cells of the same style are joined, since every seat downloads every frame.
        match pieces.last_mut() {
            Some(StyledText(text, fg, bg, bits))
                if *fg == foreground && *bg == background && *bits == modifier =>
            {
                *text += cell.symbol();
            }
            _ => {
                pieces.push(StyledText(cell.symbol().to_owned(), foreground, background, modifier))
            }
        }

        // A wide character covers the next cell too.
        x += text::width(cell.symbol()).max(1) as u16;
    }
    pieces
}

pub fn draw(screen: &SharedScreen, area: Rect, buffer: &mut Buffer) {
    let lines: Vec<_> =
        screen.iter().map(|row| text::spans(row.iter().map(styled).collect())).collect();
    text::put_lines(buffer, area, &lines);
}

/// The colours come from the network. One that cannot be read is the terminal's default.
fn styled(StyledText(text, foreground, background, modifier): &StyledText) -> (String, Style) {
    let style = Style::new()
        .fg(foreground.parse().unwrap_or(Color::Reset))
        .bg(background.parse().unwrap_or(Color::Reset));
    (text.clone(), style.add_modifier(Modifier::from_bits_truncate(*modifier)))
}
