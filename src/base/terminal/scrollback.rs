//! The lines that have left the screen at its top. Clones share them in blocks.

use std::collections::VecDeque;
use std::sync::Arc;

use crate::grid::Row;
use crate::line::{Draft, Line};

const BLOCK_LINES: usize = 128;
/// The oldest block goes when the others hold this many lines.
const LINES_MAX: usize = 12_000;
/// Or when all hold this many bytes.
const BYTES_MAX: usize = 4 << 20;
/// A line is cut into pieces of about this length, so that none takes long to copy or to draw.
const LINE_BYTES_MAX: usize = 16 * 1024;

#[derive(Clone, Debug, Default)]
pub(crate) struct Scrollback {
    /// All but the last are full.
    blocks: VecDeque<Arc<Vec<Line>>>,
    /// The number of the first line.
    start: u64,
    count: usize,
    bytes: usize,
    /// The beginning of the line that goes on in the first row of the screen.
    pub(crate) open: Draft,
}

impl Scrollback {
    pub(crate) fn start(&self) -> u64 {
        self.start
    }

    /// The number of the first line of the screen.
    pub(crate) fn end(&self) -> u64 {
        self.start + self.count as u64
    }

    pub(crate) fn line(&self, number: u64) -> Option<&Line> {
        let index = usize::try_from(number.checked_sub(self.start)?).ok()?;
        self.blocks.get(index / BLOCK_LINES)?.get(index % BLOCK_LINES)
    }

    pub(crate) fn push(&mut self, row: &Row) {
        self.open.extend(row.content());
        if !row.wraps {
            self.finish_line();
        }
    }

    pub(crate) fn is_line_too_long(&self) -> bool {
        self.open.len() > LINE_BYTES_MAX
    }

    pub(crate) fn cut_line(&mut self) {
        self.open.is_cut = true;
        self.finish_line();
    }

    pub(crate) fn finish_line(&mut self) {
        let line = std::mem::take(&mut self.open).finish();
        self.bytes += line.weight();
        self.count += 1;
        match self.blocks.back_mut().filter(|block| block.len() < BLOCK_LINES) {
            Some(block) => Arc::make_mut(block).push(line),
            None => self.blocks.push_back(Arc::new(vec![line])),
        }

        while self.blocks.len() > 1
            && (self.count >= LINES_MAX + BLOCK_LINES || self.bytes > BYTES_MAX)
            && let Some(oldest) = self.blocks.pop_front()
        {
            self.start += oldest.len() as u64;
            self.count -= oldest.len();
            self.bytes -= oldest.iter().map(Line::weight).sum::<usize>();
        }
    }

    /// Later lines keep their numbers.
    pub(crate) fn clear(&mut self) {
        *self = Self { start: self.end(), ..Self::default() };
    }
}
