//! The teacher's screen on its way to the seats.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::{Modifier, Style};

use podlab_classroom::protocol::{SharedScreen, StyledText};

use super::text;

/// What every seat has room for: 80×24 without the bar of the class.
pub(crate) const AREA: Rect = Rect::new(0, 0, 80, 23);

pub(crate) fn capture(area: Rect, buffer: &Buffer) -> SharedScreen {
    let row = |y: u16| {
        let mut pieces = Vec::<StyledText>::new();
        let mut x = area.x;
        while x < area.right() {
            let cell = &buffer[(x, y)];
            let piece = StyledText(
                cell.symbol().to_owned(),
                cell.fg.to_string(),
                cell.bg.to_string(),
                cell.modifier.bits(),
            );
            // Cells of the same style are joined, since every seat downloads every frame.
            match pieces.last_mut() {
                Some(last) if (&last.1, &last.2, last.3) == (&piece.1, &piece.2, piece.3) => {
                    last.0 += &piece.0
                }
                _ => pieces.push(piece),
            }
            // A wide character covers the next cell too.
            x += text::width(cell.symbol()).max(1) as u16;
        }
        pieces
    };
    (area.y..area.bottom()).map(row).collect()
}

pub(crate) fn draw(screen: &SharedScreen, area: Rect, buffer: &mut Buffer) {
    let span = |StyledText(text, foreground, background, modifier): &StyledText| {
        let style = Style::new()
            .fg(foreground.parse().unwrap_or_default())
            .bg(background.parse().unwrap_or_default());
        (text.clone(), style.add_modifier(Modifier::from_bits_truncate(*modifier)))
    };
    let lines: Vec<_> =
        screen.iter().map(|row| text::spans(row.iter().map(span).collect())).collect();
    text::put_lines(buffer, area, &lines);
}

pub(crate) fn plain_text(screen: &SharedScreen) -> String {
    let row = |row: &Vec<StyledText>| {
        row.iter().map(|piece| piece.0.replace(char::is_control, " ")).collect::<String>()
    };
    screen.iter().map(row).collect::<Vec<_>>().join("\n")
}
