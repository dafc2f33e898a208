//! Text in the colours of a terminal, for the shell, for code, and for the views that are drawn in
//! cells.

use ratatui::buffer::Buffer;
use ratatui::style::{Color, Modifier, Style};
use serde::Serialize;

use super::is_default;
use crate::widget::text;

const MODIFIERS: [(Modifier, Trait); 5] = [
    (Modifier::BOLD, Trait::Bold),
    (Modifier::DIM, Trait::Dim),
    (Modifier::ITALIC, Trait::Italic),
    (Modifier::UNDERLINED, Trait::Underlined),
    (Modifier::REVERSED, Trait::Reversed),
];

/// Text in one style. Colours are those of xterm's 256, which the page maps to its own.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub(crate) struct Run {
    pub(crate) text: String,
    #[serde(skip_serializing_if = "is_default")]
    ink: Option<u8>,
    #[serde(skip_serializing_if = "is_default")]
    ground: Option<u8>,
    #[serde(skip_serializing_if = "is_default")]
    traits: Vec<Trait>,
    /// Where columns have to line up although a font may draw a sign wider: how many it has.
    #[serde(skip_serializing_if = "is_default")]
    columns: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
enum Trait {
    Bold,
    Dim,
    Italic,
    Underlined,
    Reversed,
    Cursor,
}

impl Run {
    pub(crate) fn new(text: impl Into<String>, style: Style) -> Self {
        let index = |colour| if let Some(Color::Indexed(it)) = colour { Some(it) } else { None };
        let traits =
            MODIFIERS.iter().filter(|(modifier, _)| style.add_modifier.contains(*modifier));
        Self {
            text: text.into(),
            ink: index(style.fg),
            ground: index(style.bg),
            traits: traits.map(|(_, it)| *it).collect(),
            columns: 0,
        }
    }

    pub(crate) fn with_cursor(mut self) -> Self {
        self.traits.push(Trait::Cursor);
        self
    }

    /// A sign beyond ASCII may come from another font, so it shares a run only with its like.
    fn takes(&self, next: &Self) -> bool {
        let is_alike = self.text.is_ascii() && next.text.is_ascii()
            || next.columns == 1 && self.text.ends_with(&next.text);
        is_alike && (self.ink, self.ground, &self.traits) == (next.ink, next.ground, &next.traits)
    }
}

pub(crate) fn of_pieces(pieces: Vec<(String, Style)>) -> Vec<Run> {
    pieces.into_iter().map(|(text, style)| Run::new(text, style)).collect()
}

pub(crate) fn of_buffer(buffer: &Buffer) -> Vec<Vec<Run>> {
    let area = buffer.area;
    let row = |y: u16| {
        let mut runs: Vec<Run> = Vec::new();
        let mut x = area.x;
        while x < area.right() {
            let cell = &buffer[(x, y)];
            let columns = text::width(cell.symbol()).max(1);
            let next = Run { columns, ..Run::new(cell.symbol(), cell.style()) };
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
