//! The three kinds of events that were released. Each converts to the one [`event::Event`] that
//! podlab uses now.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::class::Class;
use super::event::{self, LogVersion};
use super::graded::Graded;
use super::handout::ClassLesson;
use super::programme::{Pace, Wish};
use super::protocol::{AttemptId, ClientId, Refusal, SeatAction, SeatId, TeacherAction};
use super::recovery::{Receipt, SentLesson};

/// An event of version 1 of the log.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum Event {
    Joined {
        name: String,
        secret: String,
        nonce: String,
        seats_max: usize,
    },
    /// The seat is connected.
    Seen(SeatId),
    Seat(SeatId, ClientId, SeatAction),
    Teacher(ClientId, TeacherAction),
    /// What a replay of the attempt has found, in version 1 of the log.
    Replayed {
        id: AttemptId,
        is_finished: bool,
        mistakes: BTreeSet<usize>,
    },
    LessonAdded(Arc<ClassLesson>),
}

/// An event that version 2 of the log adds.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
#[non_exhaustive]
pub enum Change {
    /// Adds a lesson, in the place of the one with its name if there is one.
    Lesson(Arc<ClassLesson>),
    Pace(Pace),
    PassMark(u32),
    Release(String),
    Open {
        seat: SeatId,
        lesson: usize,
        after: usize,
    },
    Graded(AttemptId, Box<Graded>),
}

/// An event that only follows a loss. Making it twice does no harm.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum Repair {
    /// The version and the seats' numbers that the lost state had used up. Clients that know no
    /// marks take only higher versions.
    Skip {
        version: u64,
        seat_numbers: usize,
    },
    /// The seat and the attempt of this receipt exist.
    Seat {
        secret: String,
        receipt: Receipt,
    },
    Lesson {
        teacher: ClientId,
        sent: SentLesson,
    },
}

impl From<Event> for event::Event {
    fn from(event: Event) -> Self {
        match event {
            Event::Joined { name, secret, nonce, seats_max } => {
                Self::Joined { name, secret, nonce, seats_max }
            }
            Event::Seen(seat) => Self::Seen(seat),
            Event::Seat(seat, client, action) => Self::Seat(seat, client, action),
            Event::Teacher(client, action) => Self::Teacher(client, action),
            Event::Replayed { id, is_finished, mistakes } => {
                Self::Replayed { id, is_finished, mistakes }
            }
            Event::LessonAdded(lesson) => Self::LessonAdded(lesson),
        }
    }
}

impl From<Change> for event::Event {
    fn from(change: Change) -> Self {
        match change {
            Change::Lesson(lesson) => Self::Lesson(lesson),
            Change::Pace(pace) => Self::Pace(pace),
            Change::PassMark(percent) => Self::PassMark(percent),
            Change::Release(exam) => Self::Release(exam),
            Change::Open { seat, lesson, after } => Self::Open { seat, lesson, after },
            Change::Graded(id, graded) => Self::Graded(id, graded),
        }
    }
}

impl From<Repair> for event::Event {
    fn from(repair: Repair) -> Self {
        match repair {
            Repair::Skip { version, seat_numbers } => Self::Skip { version, seat_numbers },
            Repair::Seat { secret, receipt } => Self::RestoreSeat { secret, receipt },
            Repair::Lesson { teacher, sent } => Self::RestoreLesson { teacher, sent },
        }
    }
}

impl Wish {
    /// The change that a request of the seat, or without one of the teacher, asks for.
    ///
    /// # Errors
    /// When it is the other's to ask for.
    pub fn into_change(self, seat: Option<SeatId>) -> Result<Change, Refusal> {
        match (self, seat) {
            (Self::Open { lesson, after }, Some(seat)) => Ok(Change::Open { seat, lesson, after }),
            (Self::Pace(pace), None) => Ok(Change::Pace(pace)),
            (Self::Release(exam), None) => Ok(Change::Release(exam)),
            _ => Err(event::not_yours()),
        }
    }
}

impl Class {
    /// # Errors
    /// Why the event has no effect.
    pub fn apply(&mut self, now: u64, event: Event) -> Result<(), Refusal> {
        event::Event::from(event).apply(self, now, LogVersion::CURRENT)
    }

    /// # Errors
    /// Why the change has no effect.
    pub fn change(&mut self, now: u64, change: Change) -> Result<(), Refusal> {
        event::Event::from(change).apply(self, now, LogVersion::CURRENT)
    }

    /// # Errors
    /// Why the repair has no effect.
    pub fn repair(&mut self, now: u64, repair: Repair) -> Result<(), Refusal> {
        event::Event::from(repair).apply(self, now, LogVersion::CURRENT)
    }

    /// The repair that keeps the numbers of this state from being used again, once it is lost.
    #[must_use]
    pub fn skip(&self) -> Repair {
        Repair::Skip { version: self.version, seat_numbers: self.seat_numbers() }
    }
}
