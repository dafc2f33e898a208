//! A view as sentences, tables, tiles and time lines, which a web page sets in its own type.

use schemars::JsonSchema;
use serde::Serialize;

use super::command::Button;
use super::content::{Content, View};
use super::is_default;
use crate::symbols::Meaning;

/// A view with more rows is drawn in cells, of which only those in sight are sent.
pub const ROWS_MAX: usize = 200;

#[derive(Clone, Debug, Default, PartialEq, Serialize, JsonSchema)]
pub struct Board {
    pub blocks: Vec<BoardBlock>,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(tag = "kind", rename_all = "camelCase")]
pub enum BoardBlock {
    Heading {
        text: String,
    },
    /// They share a line.
    Facts {
        fields: Vec<Field>,
    },
    Buttons {
        buttons: Vec<Button>,
    },
    /// With a cursor, its rows can be chosen.
    Table {
        heads: Vec<String>,
        rows: Vec<Vec<Field>>,
        cursor: Option<usize>,
        /// The index of its first row, if earlier ones are left out.
        first: usize,
    },
    Tiles {
        columns: usize,
        tiles: Vec<Tile>,
        cursor: usize,
    },
    /// They share an axis, whose end has a label.
    TimeLines {
        lines: Vec<TimeLine>,
        end: String,
    },
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Field {
    pub text: String,
    pub meaning: Meaning,
    /// Whether the mark of its meaning stands before it.
    #[serde(skip_serializing_if = "is_default")]
    pub has_mark: bool,
    /// The bars of a small chart before it.
    #[serde(skip_serializing_if = "is_default")]
    pub percents: Vec<u8>,
    /// How full a gauge before it is, in percent.
    #[serde(skip_serializing_if = "is_default")]
    pub gauge: Option<u8>,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct Tile {
    pub name: String,
    pub reading: Field,
    /// How each of its parts is doing.
    pub parts: Vec<Meaning>,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct TimeLine {
    pub name: String,
    pub periods: Vec<Period>,
}

/// Its ends are thousandths of the axis. They are the same for an instant.
#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct Period {
    pub from: u16,
    pub to: u16,
    pub meaning: Meaning,
    pub label: String,
}

impl Field {
    pub fn new(text: impl Into<String>, meaning: Meaning) -> Self {
        Self { text: text.into(), meaning, has_mark: false, percents: Vec::new(), gauge: None }
    }

    pub fn plain(text: impl Into<String>) -> Self {
        Self::new(text, Meaning::Text)
    }

    pub fn muted(text: impl Into<String>) -> Self {
        Self::new(text, Meaning::Muted)
    }

    pub fn marked(text: impl Into<String>, meaning: Meaning) -> Self {
        Self { has_mark: true, ..Self::new(text, meaning) }
    }

    pub fn with_gauge(self, used: u64, capacity: u64) -> Self {
        let percent = u128::from(used) * 100 / u128::from(capacity.max(1));
        Self { gauge: Some(percent.min(100) as u8), ..self }
    }

    /// With the latest values as bars, scaled to `capacity` or to the largest if that is more.
    pub fn with_history(self, values: &[u64], capacity: u64) -> Self {
        const BARS_MAX: usize = 30;
        let most = values.iter().copied().fold(capacity.max(1), u64::max);
        let latest = values[values.len().saturating_sub(BARS_MAX)..].iter();
        Self { percents: latest.map(|it| (it.saturating_mul(100) / most) as u8).collect(), ..self }
    }
}

impl Board {
    pub fn heading(&mut self, text: String) {
        self.blocks.push(BoardBlock::Heading { text });
    }

    pub fn facts(&mut self, fields: impl IntoIterator<Item = Field>) {
        let fields = Vec::from_iter(fields);
        self.blocks.extend((!fields.is_empty()).then_some(BoardBlock::Facts { fields }));
    }

    pub fn table(&mut self, heads: Vec<String>, rows: Vec<Vec<Field>>, cursor: Option<usize>) {
        self.blocks.extend((!rows.is_empty()).then_some(BoardBlock::Table {
            heads,
            rows,
            cursor,
            first: 0,
        }));
    }

    /// A table without heads, in which nothing can be chosen.
    pub fn list(&mut self, rows: impl IntoIterator<Item = Vec<Field>>) {
        self.table(Vec::new(), Vec::from_iter(rows), None);
    }
}

impl From<Board> for Option<Content> {
    fn from(board: Board) -> Self {
        View::Board(board).into()
    }
}
