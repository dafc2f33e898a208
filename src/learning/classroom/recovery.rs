//! What makes a class whole again after its database has fallen back to an older copy.
//!
//! Versions, revisions and the numbers of seats are given out a second time then, so none of them
//! shows that something was lost. A [`Mark`] does. Every answer has a [`Stamp`], and every request
//! the mark of the last answer. A server that does not find that mark in the class's history does
//! not act on the request: it repairs the class with an [`Event`] and answers with a whole view.

use std::ops::Not;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use podlab_engine::SortedMap;
use podlab_session::attempt::scenario_hash;

use super::answers::Dispatch;
use super::blackboard::Blackboard;
use super::class::{Class, Seat};
use super::countdown::ExamClock;
use super::event::{Event, no_such_seat};
use super::failures::SentDeed;
use super::guests::Enrolled;
use super::programme::ProgrammeView;
use super::protocol::{AttemptId, ClientId, Refusal, SeatId};
use super::schedule::Schedule;
use super::scoreboard::Scoreboard;
use super::sitting::{Deadline, Sitting};
use super::standing::Standing;
use super::teacher_client::Pages;

/// Random. A server takes a new one whenever something that it wrote may have been lost, so a
/// history that holds a write of a writer holds all its earlier ones too.
pub type WriterId = u32;

/// A state of a class that no other history of it has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mark {
    /// `None` for a state that was written by a server that leaves no marks.
    writer: Option<WriterId>,
    version: u64,
}

/// The version after the last write of each writer.
pub(super) type Writers = SortedMap<WriterId, u64>;

/// What the server knew of a seat at one time. The seat keeps it, and only the server can make one.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Receipt {
    name: String,
    attempt: usize,
    /// The place of the attempt's lesson in the programme, and its name.
    lesson: usize,
    lesson_name: String,
    written_at: u64,
    client: Option<ClientId>,
    /// The inputs of an exam fit only the paper that they were made for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    sitting: Option<Sitting>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SignedReceipt {
    pub receipt: Receipt,
    pub signature: String,
}

/// The last lesson that a teacher has sent to everybody.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct SentLesson {
    pub(super) serial: u64,
    pub(super) lesson: usize,
}

/// What a client knows of the class's history.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Known {
    pub mark: Option<Mark>,
    pub receipt: Option<SignedReceipt>,
    pub sent_lesson: Option<SentLesson>,
}

/// What the server adds to a view.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Stamp {
    pub(super) mark: Mark,
    /// The writers that have written since the mark of the request.
    writers: Writers,
    /// Whether the mark of the request was lost. The view is whole then, and the action was not
    /// done.
    pub(super) has_fallen_back: bool,
    /// For a seat.
    pub receipt: Option<SignedReceipt>,
    /// For a teacher: the last of its orders that the class has.
    pub(super) last_serial: u64,
    /// Unless the client has it as it is now.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub programme: Option<ProgrammeView>,
    /// With the programme, if the class is given a course.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) course: Option<String>,
    /// For a seat in an exam.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) exam_clock: Option<ExamClock>,
    /// For a teacher: of the seats in the view, those that are in an exam.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) deadlines: Vec<(SeatId, Deadline)>,
    /// For a seat.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(super) is_guest: bool,
    /// For a seat that may know its result.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) counted_points: Option<u32>,
    /// Unless the client has it as it is now.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) blackboard: Option<Blackboard>,
    /// What is left of its timer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) timer_seconds: Option<u64>,
    /// For a teacher: of the seats in the view.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) standings: Vec<(SeatId, Standing)>,
    /// The same.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) dispatches: Vec<(SeatId, Dispatch)>,
    /// For a teacher: the seats in the view that are in an exam whose replay has failed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) unknown_progress: Vec<SeatId>,
    /// For a teacher, with a whole view.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) pages: Option<Pages>,
    /// For a seat.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) failures: Vec<SentDeed>,
    /// For a teacher, unless the client has it as it is now.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) enrolled: Option<Enrolled>,
    /// For a teacher who has asked for it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) scoreboard: Option<Scoreboard>,
}

impl Mark {
    /// Whether a history with these writers, at this version, contains the state.
    fn is_in(self, writers: &Writers, version: u64) -> bool {
        let last = match self.writer {
            Some(writer) => writers.get(&writer).copied(),
            None => Some(version),
        };
        last.is_some_and(|last| last >= self.version)
    }
}

impl Stamp {
    /// Whether the view shows the state of `mark`, or a later one of the same history.
    pub(super) fn follows(&self, mark: Mark) -> bool {
        mark.is_in(&self.writers, self.mark.version)
    }
}

impl Receipt {
    /// Whether somebody has written to the attempt since the earlier receipt.
    pub(super) fn has_writes_after(&self, earlier: &Self) -> bool {
        self.written_at > earlier.written_at
    }
}

/// The events that give the older copy `stored` what the teacher had arranged in the `lost` state.
/// The seats bring back the rest.
#[must_use]
pub fn events_after_loss(lost: &Class, stored: &Class) -> Vec<Event> {
    let mut events = vec![Event::Skip { version: lost.version, seat_numbers: lost.seat_numbers() }];

    // Attempts may need any text that a lesson has had.
    let missing = lost.lessons.iter().filter(|lesson| !stored.has_lesson(lesson));
    events.extend(missing.cloned().map(Event::LessonAdded));
    let present = lost.programme().into_iter().map(|index| Arc::clone(&lost.lessons[index]));
    events.extend(present.map(Event::Lesson));

    events.extend(lost.rules.released.iter().cloned().map(Event::Release));
    events.extend([
        Event::Pace(lost.rules.pace),
        Event::PassMark(lost.rules.pass_mark),
        Event::Restore(Box::new(lost.arrangements.clone())),
        // The older copy may begin new seats with one of them.
        Event::TakeOut(lost.arrangements.taken_out.iter().cloned().collect()),
        // An early end is not restored, since the seats could not send their inputs again.
        Event::Schedule(Schedule {
            ends_at: lost.ends_at.max(stored.ends_at),
            ..Schedule::of(lost)
        }),
    ]);
    events
}

impl Class {
    #[must_use]
    pub fn mark(&self) -> Mark {
        Mark { writer: self.writer, version: self.version }
    }

    /// Whether the class is, or has been, in that state.
    #[must_use]
    pub fn has_passed(&self, mark: Mark) -> bool {
        mark.is_in(&self.writers, self.version)
    }

    /// Notes who wrote the batch that has just been applied.
    pub(crate) fn end_batch(&mut self, writer: Option<WriterId>) {
        self.writer = writer;
        if let Some(writer) = writer {
            self.writers.insert(writer, self.version);
        }
    }

    /// For the answer to a request of `client`.
    #[must_use]
    pub fn stamp(&self, client: ClientId, known: &Known) -> Stamp {
        let since = known.mark.map_or(0, |mark| mark.version);
        let writers = self.writers.iter().filter(|(_, version)| **version >= since);
        Stamp {
            mark: self.mark(),
            writers: writers.map(|(writer, version)| (*writer, *version)).collect(),
            has_fallen_back: known.mark.is_some_and(|mark| !self.has_passed(mark)),
            receipt: None,
            last_serial: self.teachers.get(&client).map_or(0, |teacher| teacher.last_serial),
            programme: None,
            course: None,
            exam_clock: None,
            deadlines: Vec::new(),
            is_guest: false,
            counted_points: None,
            blackboard: None,
            timer_seconds: None,
            standings: Vec::new(),
            dispatches: Vec::new(),
            unknown_progress: Vec::new(),
            pages: None,
            failures: Vec::new(),
            enrolled: None,
            scoreboard: None,
        }
    }

    #[must_use]
    pub fn receipt(&self, id: AttemptId) -> Option<Receipt> {
        let seat = self.seats.get(&id.seat)?;
        let attempt = seat.attempts.get(id.number)?;
        Some(Receipt {
            name: seat.name.clone(),
            attempt: id.number,
            lesson: attempt.lesson,
            lesson_name: self.lessons[attempt.lesson].scenario.name().to_owned(),
            written_at: attempt.written_at,
            client: seat.client,
            sitting: attempt.sitting.as_ref().map(Sitting::for_receipt),
        })
    }

    #[must_use]
    pub fn has_removed(&self, secret: &str) -> bool {
        self.removed_secrets.contains(&scenario_hash(secret))
    }

    /// The attempt that a receipt of the seat speaks of, under its present number.
    #[must_use]
    pub fn attempt_of(&self, id: SeatId, receipt: &Receipt) -> Option<AttemptId> {
        let attempts = &self.seats.get(&id)?.attempts;
        let lesson = self.lesson_of(receipt)?;

        let restored = attempts.iter().rposition(|attempt| {
            attempt.lesson == lesson && attempt.restores == Some(receipt.attempt)
        });
        let has_survived =
            attempts.get(receipt.attempt).is_some_and(|attempt| attempt.lesson == lesson);
        let number = restored.or(has_survived.then_some(receipt.attempt))?;
        Some(AttemptId { seat: id, number })
    }

    /// Lessons that were added to the programme may have come back in another order.
    fn lesson_of(&self, receipt: &Receipt) -> Option<usize> {
        let mut candidates = std::iter::once(receipt.lesson).chain(0..self.lessons.len());
        candidates.find(|index| {
            self.lessons
                .get(*index)
                .is_some_and(|lesson| lesson.scenario.name() == receipt.lesson_name)
        })
    }

    pub(super) fn skip_to(&mut self, lost_version: u64, seat_numbers: usize) {
        self.version = self.version.max(lost_version + 1);

        // Listing them as removed uses their numbers up, and takes them off the teacher's list.
        let lost_seats = self.seat_numbers() + 1..=seat_numbers;
        self.removed.extend(lost_seats.map(|id| (id, self.version)));

        // Everything may differ from what a client has.
        self.broadcast_version = self.version;
        self.lessons_version = self.version;
        self.roster_version = self.version;
        for seat in self.seats.values_mut() {
            seat.version = self.version;
        }
    }

    pub(super) fn restore_seat(
        &mut self,
        now: u64,
        secret: String,
        receipt: &Receipt,
    ) -> Result<(), Refusal> {
        if self.has_removed(&secret) {
            return Err(no_such_seat());
        }
        let Some(lesson) = self.lesson_of(receipt) else {
            let message = format!(
                "The class has lost {}. The teacher has to add it again.",
                receipt.lesson_name
            );
            return Err(Refusal::new(400, message));
        };

        // A seat that existed is restored even if others have filled the class meanwhile.
        let id = self.seat_of(&secret).unwrap_or_else(|| {
            self.add_seat(
                Seat { name: receipt.name.clone(), secret, seen_at: now, ..Seat::default() },
                lesson,
            )
        });

        let kept = self.attempt_of(id, receipt).map(|attempt| attempt.number);
        let seat = self.notified_seat(id)?;
        let number = kept.unwrap_or_else(|| {
            // The teacher's app may have been faster to send the lesson again.
            if seat.latest().lesson != lesson || seat.latest().transcript.revision > 0 {
                seat.begin(lesson, now);
            }
            let number = seat.attempts.len() - 1;
            seat.attempts[number].restores = Some(receipt.attempt);
            number
        });

        let attempt = &mut seat.attempts[number];
        if attempt.transcript.revision == 0 && receipt.sitting.is_some() {
            attempt.sitting.clone_from(&receipt.sitting);
        }

        // A device that was away for long must not take the seat from the one that has been used
        // since.
        if seat.attempts[number].written_at <= receipt.written_at {
            seat.client = receipt.client;
            seat.taken_over_by = None;
        }
        Ok(())
    }

    /// Unlike the original order, this does not restart seats that already have the lesson.
    pub(super) fn restore_lesson(&mut self, now: u64, teacher: ClientId, sent: SentLesson) {
        let last_serial = self.teachers.get(&teacher).map_or(0, |teacher| teacher.last_serial);
        if sent.serial <= last_serial || !self.offers(sent.lesson) {
            return;
        }

        self.lesson = sent.lesson;
        let mut begun = Vec::new();
        for (id, seat) in &mut self.seats {
            let has_lesson = seat.attempts.iter().any(|attempt| attempt.lesson == sent.lesson);
            if !has_lesson && seat.latest().restores.is_none() {
                seat.begin(sent.lesson, now);
                seat.version = self.version;
                seat.writer_version = self.version;
                begun.push(*id);
            }
        }
        for id in begun {
            self.begin_first_sitting(id, now);
        }
    }
}
