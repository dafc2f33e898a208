//! A view as sentences, tables, tiles and time lines. The terminal and the web page each set it in
//! their own type.

use schemars::JsonSchema;
use serde::Serialize;

use super::content::{Content, View};
use crate::button::Button;
use crate::outcome::report::Sentence;
use crate::outcome::table::Table;
use crate::outcome::time_chart::{Piece, TimeChart};
use crate::remark::Field;
use crate::symbols::Meaning;

/// Of a longer table, only the part around the cursor is worked out.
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
    /// What stands between backticks is code.
    Paragraph {
        sentences: Vec<Sentence>,
    },
    /// YAML or output, which is never wrapped.
    Listing {
        lines: Vec<String>,
    },
    /// Figures side by side.
    Comparison {
        table: Table,
    },
    Chart {
        chart: Box<TimeChart>,
        keys: Vec<Piece>,
    },
    /// What the user can do next, each by its number.
    Offers {
        labels: Vec<String>,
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
        Self {
            percents: latest.map(|it| it.saturating_mul(100).div_ceil(most) as u8).collect(),
            ..self
        }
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

    pub fn paragraph(&mut self, sentences: Vec<Sentence>) {
        self.blocks.extend((!sentences.is_empty()).then_some(BoardBlock::Paragraph { sentences }));
    }

    pub fn listing(&mut self, lines: Vec<String>) {
        self.blocks.extend((!lines.is_empty()).then_some(BoardBlock::Listing { lines }));
    }

    /// A table in which nothing can be chosen. An ellipsis stands for the rows that are too many.
    pub fn table(&mut self, heads: Vec<String>, rows: impl IntoIterator<Item = Vec<Field>>) {
        let mut rows = Vec::from_iter(rows.into_iter().take(ROWS_MAX + 1));
        if let Some(last) = rows.get_mut(ROWS_MAX) {
            *last = vec![Field::muted("...")];
        }
        if !rows.is_empty() {
            self.blocks.push(BoardBlock::Table { heads, rows, cursor: None, first: 0 });
        }
    }

    /// A table with a row for each entry, and a cursor on one of them.
    pub fn choices<T>(
        &mut self,
        heads: Vec<String>,
        entries: &[T],
        cursor: usize,
        row_of: impl FnMut(&T) -> Vec<Field>,
    ) {
        let Some(last) = entries.len().checked_sub(1) else { return };
        let cursor = cursor.min(last);
        let first = cursor.saturating_sub(ROWS_MAX / 2).min(entries.len().saturating_sub(ROWS_MAX));
        let rows = entries[first..].iter().take(ROWS_MAX).map(row_of).collect();
        self.blocks.push(BoardBlock::Table { heads, rows, cursor: Some(cursor), first });
    }

    /// A table without heads, in which nothing can be chosen.
    pub fn list(&mut self, rows: impl IntoIterator<Item = Vec<Field>>) {
        self.table(Vec::new(), rows);
    }
}

impl From<Board> for Option<Content> {
    fn from(board: Board) -> Self {
        View::Board(board).into()
    }
}
