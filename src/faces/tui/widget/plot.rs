//! A bar chart over time, several rows high, with an axis.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::symbols::Meaning;

use super::{sparkline, text};
use crate::screen_context::ScreenContext;

/// The width of the axis labels.
const SIDE: u16 = 8;
/// The number of heights within one row.
const STEPS: u64 = 8;

pub(crate) struct Plot<'a> {
    pub caption: String,
    /// Oldest first. If there are too many, the newest are shown.
    pub values: &'a [u64],
    /// The capacity; 0 if there is none.
    pub most: u64,
    /// Formats a value for the axis.
    pub shown: fn(u64) -> String,
    pub meaning: Meaning,
}

impl Plot<'_> {
    pub(crate) fn paint(&self, context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
        if area.height < 3 || area.width <= SIDE + 4 {
            return;
        }

        text::put_at(buffer, area, (0, 0), &self.caption, context.style(Meaning::Muted));
        let rows = area.height - 1;
        let available = usize::from(area.width - SIDE);
        let values = &self.values[self.values.len().saturating_sub(available)..];
        let most = self.most.max(values.iter().copied().max().unwrap_or(0)).max(1);
        let height = u64::from(rows) * STEPS;

        for row in 0..rows {
            // The part of each value that lies in this row.
            let below = u64::from(rows - 1 - row) * STEPS;
            let parts: Vec<u64> = values
                .iter()
                // Rounded up, so that a small value is not taken for none.
                .map(|value| (value * height).div_ceil(most).saturating_sub(below).min(STEPS))
                .collect();
            let line = sparkline::bars(context.theme, &parts, STEPS).concat();
            text::put_at(buffer, area, (SIDE, row + 1), &line, context.style(self.meaning));
        }

        let width = usize::from(SIDE) - 1;
        for (row, value) in [(1, most), (rows, 0)] {
            let label = format!("{:>width$} ", (self.shown)(value));
            text::put_at(buffer, area, (0, row), &label, context.style(Meaning::Muted));
        }
    }
}
