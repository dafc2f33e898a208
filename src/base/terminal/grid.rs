//! A screen: rows of cells, a cursor, and the ways in which they change.

use std::collections::VecDeque;
use std::ops::Range;

use crate::style::Style;

/// No character: the right half of a wide one, or a free place for an accent.
const NOTHING: char = '\0';

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Cell {
    /// A character, and up to two that combine with it.
    letters: [char; 3],
    pub(crate) style: Style,
}

impl Cell {
    fn new(letter: char, style: Style) -> Self {
        Self { letters: [letter, NOTHING, NOTHING], style }
    }

    pub(crate) fn blank() -> Self {
        Self::new(' ', Style::default())
    }

    pub(crate) fn is_right_half(self) -> bool {
        self.letters[0] == NOTHING
    }

    pub(crate) fn letters(self) -> impl Iterator<Item = char> {
        self.letters.into_iter().take_while(|letter| *letter != NOTHING)
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Row {
    /// Only as many as were written.
    pub(crate) cells: Vec<Cell>,
    /// Its line goes on in the next row.
    pub(crate) wraps: bool,
}

impl Row {
    /// The cells without the blanks at the end of a line.
    pub(crate) fn content(&self) -> &[Cell] {
        if self.wraps {
            return &self.cells;
        }
        let last = self.cells.iter().rposition(|cell| *cell != Cell::blank());
        &self.cells[..last.map_or(0, |last| last + 1)]
    }

    fn pad(&mut self, columns: usize) {
        if self.cells.len() < columns {
            self.cells.resize(columns, Cell::blank());
        }
    }

    /// Erases a wide character whose halves are about to be parted before this column.
    fn part_at(&mut self, column: usize) {
        if column > 0 && self.cells.get(column).is_some_and(|cell| cell.is_right_half()) {
            self.cells[column - 1..=column].fill(Cell::blank());
        }
    }

    fn fill(&mut self, columns: Range<usize>, cell: Cell) {
        self.part_at(columns.start);
        self.part_at(columns.end);
        self.pad(columns.end);
        self.cells[columns].fill(cell);
    }

    fn truncate(&mut self, columns: usize) {
        self.part_at(columns);
        self.cells.truncate(columns);
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Grid {
    pub(crate) rows: VecDeque<Row>,
    pub(crate) columns: usize,
    pub(crate) row: usize,
    /// It equals `columns` after a character in the last column: the next one wraps.
    pub(crate) column: usize,
    /// The rows that scroll.
    pub(crate) region: Range<usize>,
}

impl Grid {
    pub(crate) fn new(columns: usize, rows: usize) -> Self {
        Self {
            rows: vec![Row::default(); rows].into(),
            columns,
            row: 0,
            column: 0,
            region: 0..rows,
        }
    }

    pub(crate) fn move_to(&mut self, row: usize, column: usize) {
        self.row = row.min(self.rows.len() - 1);
        self.column = column.min(self.columns - 1);
    }

    /// The column in which the cursor is shown.
    pub(crate) fn shown_column(&self) -> usize {
        self.column.min(self.columns - 1)
    }

    /// The number of rows down to the cursor or the last text.
    pub(crate) fn used_rows(&self) -> usize {
        self.written_rows().max(self.row + 1)
    }

    pub(crate) fn written_rows(&self) -> usize {
        self.rows.iter().rposition(|row| !row.content().is_empty()).map_or(0, |last| last + 1)
    }

    /// Writes a character that fits into the row.
    pub(crate) fn put(&mut self, letter: char, width: usize, style: Style) {
        let row = &mut self.rows[self.row];
        row.fill(self.column..self.column + width, Cell::new(NOTHING, style));
        row.cells[self.column] = Cell::new(letter, style);
        self.column += width;
    }

    /// Adds an accent to the character before the cursor.
    pub(crate) fn combine(&mut self, accent: char) {
        let before = self.rows[self.row].cells.iter_mut().take(self.column);
        if let Some(cell) = before.rev().find(|cell| !cell.is_right_half())
            && let Some(free) = cell.letters.iter_mut().find(|letter| **letter == NOTHING)
        {
            *free = accent;
        }
    }

    /// Erased cells keep the background of `style`.
    pub(crate) fn erase(&mut self, row: usize, columns: Range<usize>, style: Style) {
        let blank = Cell::new(' ', Style { background: style.background, ..Style::default() });
        let reaches_end = columns.end >= self.columns;
        let row = &mut self.rows[row];
        row.wraps &= !reaches_end;

        if reaches_end && blank == Cell::blank() {
            row.truncate(columns.start);
        } else {
            row.fill(columns.start..columns.end.min(self.columns), blank);
        }
    }

    pub(crate) fn insert_blanks(&mut self, count: usize) {
        let column = self.shown_column();
        let blanks = std::iter::repeat_n(Cell::blank(), count.min(self.columns));
        let row = &mut self.rows[self.row];

        row.part_at(column);
        row.pad(column);
        row.cells.splice(column..column, blanks);
        row.truncate(self.columns);
    }

    pub(crate) fn delete_cells(&mut self, count: usize) {
        let row = &mut self.rows[self.row];
        let start = self.column.min(self.columns - 1).min(row.cells.len());
        let end = (start + count).min(row.cells.len());

        row.part_at(start);
        row.part_at(end);
        row.cells.drain(start..end);
    }

    /// Moves the rows from `top` to the end of the region up by one; returns the one that leaves.
    pub(crate) fn scroll_up(&mut self, top: usize) -> Row {
        let left = self.rows.remove(top).expect("the region lies within the screen");
        self.rows.insert(self.region.end - 1, Row::default());
        left
    }

    /// Moves the rows from `top` to the end of the region down by one.
    pub(crate) fn scroll_down(&mut self, top: usize) {
        self.rows.remove(self.region.end - 1);
        self.rows.insert(top, Row::default());
    }

    /// Cuts off what does not fit, for a screen that its program paints anew.
    pub(crate) fn crop(&mut self, columns: usize, rows: usize) {
        self.rows.resize(rows, Row::default());
        for row in &mut self.rows {
            row.truncate(columns);
        }

        self.columns = columns;
        self.region = 0..rows;
        self.move_to(self.row, self.column);
    }

    /// Wraps the lines anew, with the cursor at its character. Returns the rows that leave at the
    /// top.
    pub(crate) fn rewrap(&mut self, columns: usize, rows: usize) -> Vec<Row> {
        let mut new = Self::new(columns, 1);
        let used = self.used_rows();
        let mut cursor = (0, 0);

        for (index, row) in self.rows.iter().enumerate().take(used) {
            let mut cells = row.content().to_vec();
            if index == self.row {
                cells.resize(cells.len().max(self.column), Cell::blank());
            }

            for (column, cell) in cells.iter().enumerate() {
                let is_wide = cells.get(column + 1).is_some_and(|next| next.is_right_half());
                if new.column + usize::from(is_wide) >= columns {
                    new.append_row(true);
                }
                if (index, column) == (self.row, self.column) {
                    cursor = (new.row, new.column);
                }
                new.rows[new.row].cells.push(*cell);
                new.column += 1;
            }

            if (index, cells.len()) == (self.row, self.column) {
                cursor = (new.row, new.column);
            }
            if !row.wraps && index + 1 < used {
                new.append_row(false);
            }
        }

        // The cursor stays on the screen, even if text below it is lost.
        let leaving = new.rows.len().saturating_sub(rows).min(cursor.0);
        let left = new.rows.drain(..leaving).collect();
        new.rows.resize(rows, Row::default());
        *self = Self { row: cursor.0 - leaving, column: cursor.1, region: 0..rows, ..new };
        left
    }

    fn append_row(&mut self, wraps: bool) {
        self.rows[self.row].wraps = wraps;
        self.rows.push_back(Row::default());
        self.row += 1;
        self.column = 0;
    }
}
