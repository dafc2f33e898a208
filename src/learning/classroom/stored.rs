//! The rows of a class's log: snapshots of the class, and batches of events. Only this module knows
//! the versions of that format, which `docs/reference/formats.md` describes.

use serde::{Deserialize, Serialize};

use super::class::Class;
use super::event::{Event, EventRules};
use super::protocol::{ClientId, Refusal};
use super::recovery::{Receipt, SentLesson, WriterId};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LogVersion {
    V1 = 1,
    V2,
    V3,
    V4,
    V5,
    V6,
}

impl LogVersion {
    const ALL: [Self; 6] = [Self::V1, Self::V2, Self::V3, Self::V4, Self::V5, Self::V6];
    pub const CURRENT: Self = Self::V6;

    /// The rules of the server that wrote a row of this version.
    #[must_use]
    pub fn rules(self) -> EventRules {
        EventRules {
            seat_bytes_max: if self >= Self::V3 { 32 << 20 } else { 4 << 20 },
            withholds_exam_goals: self >= Self::V3,
            resumes_attempts: self >= Self::V4,
            notes_dispatches: self >= Self::V5,
        }
    }

    fn first_line(self) -> String {
        format!("podlab.dev/class {}\n", self as u8)
    }
}

/// The body of a row. It is generic so that writing can borrow and reading can own.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Record<C, B> {
    Snapshot(C),
    Batch(B),
}

/// What one commit appends to the log.
#[derive(Serialize)]
pub struct NewBatch<'e> {
    /// This field comes first, so that the database can read it from the start of a row.
    pub writer: WriterId,
    pub at: u64,
    pub events: &'e [Event],
}

/// A batch of any version, as current events.
pub struct Batch {
    writer: Option<WriterId>,
    at: u64,
    events: Vec<Event>,
    rules: EventRules,
}

impl Batch {
    /// Returns the outcome of each event.
    pub fn apply(self, class: &mut Class) -> Vec<Result<(), Refusal>> {
        let events = self.events.into_iter();
        let outcomes = events.map(|event| event.apply(class, self.at, self.rules)).collect();
        class.end_batch(self.writer);
        outcomes
    }
}

/// Up to version 3, the events were sorted into these four lists, which are applied in this order.
#[derive(Deserialize)]
struct WrittenBatch {
    writer: Option<WriterId>,
    at: u64,
    #[serde(default)]
    repairs: Vec<Repair>,
    events: Vec<Event>,
    #[serde(default)]
    changes: Vec<Event>,
    #[serde(default)]
    arrangements: Vec<Event>,
}

/// An event that follows a loss, under its name up to version 3.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
enum Repair {
    Skip { version: u64, seat_numbers: usize },
    Seat { secret: String, receipt: Receipt },
    Lesson { teacher: ClientId, sent: SentLesson },
}

impl From<Repair> for Event {
    fn from(repair: Repair) -> Self {
        match repair {
            Repair::Skip { version, seat_numbers } => Self::Skip { version, seat_numbers },
            Repair::Seat { secret, receipt } => Self::RestoreSeat { secret, receipt },
            Repair::Lesson { teacher, sent } => Self::RestoreLesson { teacher, sent },
        }
    }
}

#[derive(Debug, thiserror::Error)]
pub enum RowError {
    #[error("the class was written by a newer podlab")]
    Newer,
    #[error("row {number} of the class is damaged")]
    Damaged { number: i64, source: serde_json::Error },
}

#[must_use]
pub fn encode(record: &Record<&Class, NewBatch<'_>>) -> String {
    let json = serde_json::to_string(record).expect("all keys are strings or numbers");
    LogVersion::CURRENT.first_line() + &json
}

/// # Errors
/// When the row is of a later version, or damaged.
pub fn decode(number: i64, body: &str) -> Result<Record<Box<Class>, Batch>, RowError> {
    let (version, json) = LogVersion::ALL
        .into_iter()
        .find_map(|version| Some((version, body.strip_prefix(&version.first_line())?)))
        .ok_or(RowError::Newer)?;
    let record: Record<Box<Class>, WrittenBatch> =
        serde_json::from_str(json).map_err(|source| RowError::Damaged { number, source })?;

    Ok(match record {
        Record::Snapshot(class) => Record::Snapshot(class),
        Record::Batch(WrittenBatch { writer, at, repairs, events, changes, arrangements }) => {
            let repairs = repairs.into_iter().map(Event::from);
            let events = repairs.chain(events).chain(changes).chain(arrangements).collect();
            Record::Batch(Batch { writer, at, events, rules: version.rules() })
        }
    })
}
