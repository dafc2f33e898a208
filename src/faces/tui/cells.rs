//! Converts styled text and cells to the runs of text that a web page shows.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::{Color, Modifier, Style};

use podlab_app::markup::run::{Run, Trait};
use podlab_app::state::preferences::CellSize;
use podlab_app::text;

const MODIFIERS: [(Modifier, Trait); 5] = [
    (Modifier::BOLD, Trait::Bold),
    (Modifier::DIM, Trait::Dim),
    (Modifier::ITALIC, Trait::Italic),
    (Modifier::UNDERLINED, Trait::Underlined),
    (Modifier::REVERSED, Trait::Reversed),
];

pub(crate) fn of_pieces(pieces: Vec<(String, Style)>) -> Vec<Run> {
    pieces.into_iter().map(|(text, style)| run(text, style)).collect()
}

#[must_use]
pub fn of_buffer(buffer: &Buffer) -> Vec<Vec<Run>> {
    let area = buffer.area;
    let row = |y: u16| {
        let mut runs: Vec<Run> = Vec::new();
        let mut x = area.x;
        while x < area.right() {
            let cell = &buffer[(x, y)];
            let columns = text::width(cell.symbol()).max(1);
            let next = Run { columns, ..run(cell.symbol(), cell.style()) };
            match runs.last_mut().filter(|last| last.takes(&next)) {
                Some(last) => {
                    last.text += &next.text;
                    last.columns += columns;
                }
                None => runs.push(next),
            }
            x += columns as u16;
        }
        runs
    };
    (area.y..area.bottom()).map(row).collect()
}

#[must_use]
pub fn run(text: impl Into<String>, style: Style) -> Run {
    let index = |colour| if let Some(Color::Indexed(it)) = colour { Some(it) } else { None };
    let traits = MODIFIERS.iter().filter(|(modifier, _)| style.add_modifier.contains(*modifier));
    Run {
        text: text.into(),
        ink: index(style.fg),
        ground: index(style.bg),
        traits: traits.map(|(_, it)| *it).collect(),
        columns: 0,
    }
}

pub(crate) fn area(size: CellSize) -> Rect {
    Rect::new(0, 0, size.columns, size.rows)
}
