//! When a class ends, and when it is deleted.

use serde::{Deserialize, Serialize};

use super::class::Class;
use super::protocol::Refusal;

const EXTENSION_DAYS_MAX: u64 = 366;

/// What `--duration` and `--keep` have last said. A server acts on them only when they change, so
/// that its restart does not undo the teacher's ending or extending the class.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Term {
    pub duration_seconds: u64,
    pub keep_seconds: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Schedule {
    pub term: Term,
    pub ends_at: u64,
    pub delete_at: u64,
}

impl Schedule {
    #[must_use]
    pub fn of(class: &Class) -> Self {
        let (ends_at, delete_at) = (class.ends_at, class.settings.delete_at);
        let term = class.arrangements.term.unwrap_or(Term {
            duration_seconds: ends_at.saturating_sub(class.settings.started_at),
            keep_seconds: delete_at.saturating_sub(ends_at),
        });
        Self { term, ends_at, delete_at }
    }

    /// The same with a later end, which the deletion follows. An earlier one changes nothing.
    fn extended_to(self, ends_at: u64) -> Self {
        let ends_at = self.ends_at.max(ends_at);
        Self { ends_at, delete_at: self.delete_at.max(ends_at + self.term.keep_seconds), ..self }
    }
}

impl Class {
    pub(super) fn reschedule(&mut self, schedule: Schedule) {
        self.arrangements.term = Some(schedule.term);
        self.ends_at = schedule.ends_at;
        self.settings.delete_at = schedule.delete_at;

        // The teacher's list has the deadlines of exams, which the end of the class cuts short.
        self.broadcast_version = self.version;
        for seat in self.seats.values_mut() {
            seat.version = self.version;
        }
    }

    pub(super) fn extend(&mut self, now: u64, ends_at: u64) -> Result<(), Refusal> {
        if ends_at > now.max(self.ends_at) + EXTENSION_DAYS_MAX * 86_400 {
            let message = format!("Extend the class by {EXTENSION_DAYS_MAX} days at most.");
            return Err(Refusal::new(400, message));
        }
        self.reschedule(Schedule::of(self).extended_to(ends_at));
        Ok(())
    }
}
