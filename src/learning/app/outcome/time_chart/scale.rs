//! The time axis of a chart: which cell an instant falls into, with a long wait folded.

use podlab_engine::{SimDuration, SimTime, SortedSet};
use podlab_lab::recording::Period;

use super::Label;
use crate::locale::minutes_and_seconds;

/// A wait is folded if it is this long, and more than half of the chart.
const FOLD_MIN: SimDuration = SimDuration::from_secs(120);
const FOLD_CELLS: usize = 6;
/// The seconds between two ticks.
const STEPS: [u64; 15] = [1, 2, 5, 10, 15, 20, 30, 60, 120, 300, 600, 1_200, 1_800, 3_600, 7_200];
const TICK_CELLS_MIN: u64 = 7;

pub(super) struct Scale {
    period: Period,
    fold: Option<Period>,
    pub(super) cells: usize,
}

impl Scale {
    /// It has all `changes` with a margin, is at least as long as `least`, and ends by `limit`.
    pub(super) fn new(
        changes: &SortedSet<SimTime>,
        least: SimDuration,
        limit: SimTime,
        cells: usize,
    ) -> Option<Self> {
        let first = *changes.first()?;
        let last = (*changes.last()?).max(first + least);

        let gaps = changes
            .iter()
            .zip(changes.iter().skip(1))
            .map(|(from, to)| Period { from: *from, to: *to });
        let wait = gaps
            .max_by_key(|gap| gap.length())
            .filter(|gap| gap.length() >= FOLD_MIN && gap.length() * 2 > last.since(first));
        let shown =
            last.since(first).saturating_sub(wait.map_or(SimDuration::ZERO, Period::length));
        let margin = shown.max(least) / 8;

        let period =
            Period { from: first.saturating_sub(margin), to: (last + margin * 3 / 2).min(limit) };
        let fold =
            wait.map(|gap| Period { from: gap.from + margin, to: gap.to.saturating_sub(margin) });
        let mut scale = Self { period, fold, cells };

        // The first change begins a cell, so that what follows it at once falls into the same.
        let lead = first.since(period.from).as_micros() / scale.pace();
        let rest =
            period.to.since(first).saturating_sub(fold.map_or(SimDuration::ZERO, Period::length));
        let rest_cells = ((cells - fold.map_or(0, |_| FOLD_CELLS)) as u64).saturating_sub(lead);
        scale.period.from = first.saturating_sub(rest * lead / rest_cells.max(1));
        Some(scale)
    }

    /// Exactly this period, without a fold.
    pub(super) fn linear(period: Period, cells: usize) -> Self {
        Self { period, fold: None, cells }
    }

    pub(super) fn period(&self) -> Period {
        self.period
    }

    /// The time of one cell outside the fold, in microseconds.
    fn pace(&self) -> u64 {
        let (time, cells) = match self.fold {
            Some(fold) => {
                (self.period.length().saturating_sub(fold.length()), self.cells - FOLD_CELLS)
            }
            None => (self.period.length(), self.cells),
        };
        (time.as_micros() / cells as u64).max(1)
    }

    /// The end of the period lies just beyond the last cell.
    pub(super) fn cell(&self, at: SimTime) -> usize {
        let passed = Period { from: self.period.from, to: at };
        let (folded, in_fold) = self.fold.map_or((0, 0), |fold| {
            let folded = passed.within(fold).length().as_micros();
            (folded, folded * FOLD_CELLS as u64 / fold.length().as_micros())
        });
        let cell = (passed.length().as_micros() - folded) / self.pace() + in_fold;
        cell.min(self.cells as u64) as usize
    }

    /// The last instant of a cell, to a millisecond.
    pub(super) fn end_of(&self, cell: usize) -> SimTime {
        let Period { mut from, mut to } = self.period;
        while to.since(from).as_millis() > 0 {
            let middle = from + to.since(from) / 2;
            if self.cell(middle) <= cell { from = middle } else { to = middle }
        }
        from
    }

    pub(super) fn folds(&self) -> Vec<usize> {
        Vec::from_iter(self.fold.map(|fold| self.cell(fold.from) + FOLD_CELLS - 1))
    }

    pub(super) fn ticks(&self, zero: SimTime) -> Vec<Label> {
        let is_wide = |seconds: &u64| seconds * 1_000_000 >= self.pace() * TICK_CELLS_MIN;
        let step = STEPS.into_iter().find(is_wide).unwrap_or(STEPS[STEPS.len() - 1]);

        let [first, last] =
            [self.period.from, self.period.to].map(|it| it.since(zero).as_secs() / step);
        let times = (first..=last).map(|count| SimDuration::from_secs(count * step));
        let is_shown = |at: SimTime| {
            self.period.contains(at) && self.fold.is_none_or(|fold| !fold.contains(at))
        };
        let shown = times.filter(|time| is_shown(zero + *time));
        shown
            .map(|time| Label { cell: self.cell(zero + time), text: minutes_and_seconds(time) })
            .collect()
    }
}
