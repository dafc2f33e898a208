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
    /// `None` keeps the class until the teacher deletes it. Up to version 5, the log has
    /// `keepSeconds` instead, which is ignored because it may be a default that nobody chose.
    #[serde(rename = "retentionSeconds")]
    pub keep_seconds: Option<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Schedule {
    pub term: Term,
    pub ends_at: u64,
    #[serde(rename = "expiresAt")]
    pub delete_at: Option<u64>,
}

impl Term {
    /// When a class that ends at `ends_at` is deleted, if ever.
    #[must_use]
    pub fn delete_at(self, ends_at: u64) -> Option<u64> {
        self.keep_seconds.map(|seconds| ends_at + seconds)
    }
}

impl Schedule {
    #[must_use]
    pub fn of(class: &Class) -> Self {
        let (ends_at, delete_at) = (class.ends_at, class.settings.delete_at);
        let term = class.arrangements.term.unwrap_or(Term {
            duration_seconds: ends_at.saturating_sub(class.settings.started_at),
            keep_seconds: delete_at.map(|at| at.saturating_sub(ends_at)),
        });
        Self { term, ends_at, delete_at }
    }

    /// The same with a later end, which the deletion follows. An earlier one changes nothing.
    fn extended_to(self, ends_at: u64) -> Self {
        let ends_at = self.ends_at.max(ends_at);
        Self { ends_at, delete_at: self.delete_at.max(self.term.delete_at(ends_at)), ..self }
    }
}

impl Class {
    /// Whether the teacher has chosen a time to delete the class, and that time has come.
    #[must_use]
    pub fn has_expired(&self, now: u64) -> bool {
        self.settings.delete_at.is_some_and(|delete_at| delete_at <= now)
    }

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
