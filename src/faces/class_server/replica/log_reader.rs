//! Applies the rows of a log to a class, in order.

use anyhow::{Context, Result, bail};

use podlab_classroom::class::Class;
use podlab_classroom::protocol::Refusal;
use podlab_classroom::stored::{Record, decode};

use crate::database::{Row, RowHead};

/// How far a log has been read.
#[derive(Default)]
pub(super) struct LogReader {
    pub last_row: RowHead,
    pub snapshot_bytes: usize,
    /// The size of the batches since the last snapshot.
    pub event_bytes: usize,
}

impl LogReader {
    /// Fails unless `rows` have been applied to their end. Batches behind a missing row rest on a
    /// state that is unknown, and any batch appended to them would be skipped as well.
    pub(super) fn check_no_gap(&mut self, rows: &[Row]) -> Result<()> {
        if rows.last().is_none_or(|(number, _)| *number == self.last_row.number) {
            return Ok(());
        }

        // Without a last row, nothing is appended until the whole log has been read again.
        let missing = std::mem::take(&mut self.last_row).number + 1;
        bail!(
            "row {missing} of the class is missing from podlab_classes; restore the table again, \
             or delete the class's later rows to continue without them"
        )
    }

    pub(super) fn apply(
        &mut self,
        class: &mut Class,
        row: &Row,
    ) -> Result<Vec<Result<(), Refusal>>> {
        let (number, body) = row;
        let outcomes = match decode(*number, body)? {
            Record::Snapshot(state) => {
                *class = *state;
                self.snapshot_bytes = body.len();
                self.event_bytes = 0;
                Vec::new()
            }
            // A compaction that is under way has emptied the rows before; its snapshot follows.
            Record::Batch(_) if *number != self.last_row.number + 1 => return Ok(Vec::new()),
            Record::Batch(batch) => {
                self.event_bytes += body.len();
                batch.apply(class)
            }
        };
        self.last_row = RowHead::of(*number, body);
        Ok(outcomes)
    }

    /// Builds the class from a whole log, beginning at its first snapshot.
    pub(super) fn load(&mut self, rows: &[Row]) -> Result<Class> {
        let mut class = None;
        for row in rows.iter().filter(|(_, body)| !body.is_empty()) {
            if let Some(class) = &mut class {
                self.apply(class, row)?;
            } else if let Record::Snapshot(state) = decode(row.0, &row.1)? {
                let (number, body) = row;
                class = Some(*state);
                self.last_row = RowHead::of(*number, body);
                self.snapshot_bytes = body.len();
                self.event_bytes = 0;
            }
        }

        let class = class.context("the class is no longer in the database")?;
        self.check_no_gap(rows)?;
        Ok(class)
    }
}
