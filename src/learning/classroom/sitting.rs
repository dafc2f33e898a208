//! An exam by the server's clock: when it ends for a seat, extra time, and what happens at the end.
//!
//! At the deadline the server hands the attempt in, as its last author. The seat then takes that
//! transcript as it would another device's, and drops what it had not sent.

use serde::{Deserialize, Serialize};

use podlab_engine::SimDuration;
use podlab_session::attempt::{HandIn, last_work};

use super::class::{Class, SeatAttempt};
use super::countdown::ExamClock;
use super::exam::SERVER;
use super::papers::Papers;
use super::programme::Pace;
use super::protocol::{AttemptId, ClientId, Refusal, SeatId};
use super::recovery::Stamp;
use super::transcript::{Splice, Transcript};

/// A running server notices a deadline sooner than this.
const OUTAGE_SECONDS_MIN: u64 = 10;
/// If no server could take their inputs at the deadline, seats get this long to send them.
const AFTER_OUTAGE_SECONDS: u64 = 30;
/// A seat that is left alone sends its clock this often, so its cluster may be ahead by as much.
const CLOCK_SECONDS: u64 = 10;
const GRANT_MINUTES_MAX: u32 = 600;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Deadline {
    ends_at: u64,
    /// During a pause of the teacher, which moves the end later.
    paused_at: Option<u64>,
}

/// What an attempt at an exam has besides.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Sitting {
    pub(super) deadline: Deadline,
    pub(super) paper: Option<usize>,
    pub extra_seconds: u64,
    /// The last change of the time limit, which is part of the text that the seat has.
    pub(super) limit_version: u64,
    /// Whether the teacher has sent another lesson while it was under way.
    is_replaced: bool,
    /// Set when the server has handed the attempt in.
    closing: Option<Closing>,
}

/// How the transcript ended before the server added to it.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Closing {
    input_bytes: usize,
    clock: String,
}

/// The clock of an exam that was sent to everybody, for those who join later.
#[derive(Clone, Copy, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct CommonSitting {
    deadline: Deadline,
    extra_seconds: u64,
}

/// Extra time, as the field `grant` of a teacher's request.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Grant {
    /// A grant that is sent again has the same one, and counts once.
    pub(super) serial: u64,
    /// `None` for everybody.
    pub(super) seats: Option<Vec<SeatId>>,
    pub(super) minutes: u32,
}

impl Deadline {
    fn after(seconds: u64, now: u64, is_paused: bool) -> Self {
        Self { ends_at: now + seconds, paused_at: is_paused.then_some(now) }
    }

    #[must_use]
    pub fn seconds_left(self, now: u64) -> u64 {
        self.ends_at.saturating_sub(self.paused_at.unwrap_or(now))
    }

    /// The second of the deadline is still open, for inputs that are on their way.
    fn has_passed(self, now: u64) -> bool {
        self.paused_at.unwrap_or(now) > self.ends_at
    }

    pub(super) fn set_paused(&mut self, is_paused: bool, now: u64) {
        if is_paused {
            self.paused_at.get_or_insert(now);
        } else if let Some(since) = self.paused_at.take() {
            self.ends_at += now.saturating_sub(since);
        }
    }
}

impl Sitting {
    #[must_use]
    pub fn of(attempt: &SeatAttempt) -> Option<&Self> {
        attempt.sitting.as_ref()
    }

    /// Without what refers to a transcript, since that is lost when a receipt is needed.
    pub(super) fn for_receipt(&self) -> Self {
        Self { limit_version: 0, closing: None, ..*self }
    }

    /// Whether the server has handed the attempt in.
    #[must_use]
    pub(crate) fn has_run_out(&self) -> bool {
        self.closing.is_some()
    }
}

impl SeatAttempt {
    /// `None` unless it is an exam that is under way by the server's clock.
    fn deadline(&self) -> Option<Deadline> {
        self.sitting.as_ref().filter(|_| self.handed_in.is_none()).map(|sitting| sitting.deadline)
    }

    /// Whether it is an exam that the teacher has replaced before the seat did anything in it.
    pub(super) fn is_unused_sitting(&self) -> bool {
        self.sitting.as_ref().is_some_and(|sitting| sitting.is_replaced)
            && last_work(self.counted().complete_inputs()).is_none()
    }

    pub(super) fn note_replaced(&mut self) {
        if let (Some(sitting), None) = (&mut self.sitting, &self.handed_in) {
            sitting.is_replaced = true;
        }
    }

    fn hand_in_for_seat(&mut self, now: u64) {
        let inputs = self.transcript.complete_inputs();
        let closing = Closing { input_bytes: inputs.len(), clock: self.transcript.clock.clone() };
        let unsent = SimDuration::from_secs(now.saturating_sub(self.written_at).min(CLOCK_SECONDS));
        let HandIn { line, clock } = HandIn::after(inputs, &closing.clock, unsent);

        let base = self.transcript.revision;
        self.transcript.apply(Splice { base, keep: closing.input_bytes, text: line, clock });
        self.handed_in = Some(self.transcript.clone());
        self.status.is_finished = true;
        self.author = Some(SERVER);
        if let Some(sitting) = &mut self.sitting {
            sitting.closing = Some(closing);
        }
    }

    /// Takes back an end that was the clock's, unless the seat has had the answers. Returns whether
    /// the exam is under way.
    fn reopen(&mut self, limit_seconds: u64) -> bool {
        let (Some(sitting), Some(counted)) = (&mut self.sitting, &self.handed_in) else {
            return self.sitting.is_some();
        };

        // The time limit of the seat's own cluster may have been a moment faster than the server.
        let seconds = self.graded.as_ref().map_or(0, |graded| graded.grade.seconds);
        let has_used_limit =
            seconds >= limit_seconds + sitting.extra_seconds && !HandIn::is_in(&counted.inputs);
        if self.disclosed.debrief || !(sitting.has_run_out() || has_used_limit) {
            return false;
        }

        let Transcript { mut inputs, mut clock, .. } = counted.clone();
        if let Some(closing) = sitting.closing.take() {
            inputs.truncate(closing.input_bytes);
            clock = closing.clock;
        }
        let Transcript { revision, generation, .. } = self.transcript;
        self.transcript =
            Transcript { revision: revision + 1, generation: generation + 1, inputs, clock };

        self.handed_in = None;
        self.graded = None;
        self.awaits_release = false;
        self.status.is_finished = false;
        self.author = Some(SERVER);
        true
    }
}

/// When the exam ends for this attempt, which is at the end of the class at the latest.
#[must_use]
pub fn deadline_of(class: &Class, attempt: &SeatAttempt) -> Option<Deadline> {
    let deadline = attempt.deadline()?;
    Some(Deadline { ends_at: deadline.ends_at.min(class.ends_at), ..deadline })
}

/// Whether [`Event::TimeUp`](super::event::Event::TimeUp) has anything to do.
#[must_use]
pub fn is_any_overdue(class: &Class, now: u64) -> bool {
    class.attempt_ids().any(|id| class.is_overdue(id, now))
}

/// Tells a seat about the clock of the attempt in its view.
pub fn stamp_for_seat(stamp: &mut Stamp, class: &Class, id: AttemptId, now: u64) {
    let Some(attempt) = class.attempt(id) else { return };
    let deadline = deadline_of(class, attempt);
    let sitting = attempt.sitting.as_ref().filter(|it| deadline.is_some() || it.has_run_out());

    stamp.exam_clock = sitting.map(|sitting| ExamClock {
        seconds_left: deadline.map_or(0, |deadline| deadline.seconds_left(now)),
        is_paused: deadline.is_some_and(|deadline| deadline.paused_at.is_some()),
        extra_seconds: sitting.extra_seconds,
    });
}

/// Tells a teacher about the deadlines of the seats that have changed after the version `since`.
pub fn stamp_for_teacher(stamp: &mut Stamp, class: &Class, since: u64) {
    let changed = class.seats.iter().filter(|(_, seat)| seat.version > since);
    let deadlines =
        changed.filter_map(|(id, seat)| Some((*id, deadline_of(class, seat.latest())?)));
    stamp.deadlines = deadlines.collect();
}

impl Class {
    /// The time of a lesson, if it is an exam that runs by the server's clock.
    fn limit_seconds(&self, lesson: usize) -> Option<u64> {
        let lesson = &self.lessons[lesson];
        let is_timed = self.arrangements.has_deadlines && lesson.is_exam();
        Some(lesson.scenario.spec().assessment.filter(|_| is_timed)?.time_limit.0.as_secs())
    }

    /// To be called when the lesson of the class has been sent to everybody.
    pub(super) fn note_sent_to_all(&mut self, now: u64) {
        self.arrangements.sent_to_all.insert(self.lessons[self.lesson].name().to_owned());
        self.arrangements.common_sitting = self.limit_seconds(self.lesson).map(|seconds| {
            let deadline = Deadline::after(seconds, now, self.is_paused);
            CommonSitting { deadline, extra_seconds: 0 }
        });
    }

    pub(super) fn pause_common_sitting(&mut self, now: u64) {
        if let Some(common) = &mut self.arrangements.common_sitting {
            common.deadline.set_paused(self.is_paused, now);
        }
    }

    /// To be called when a seat has begun an attempt. An exam gets its whole time from now.
    pub(super) fn begin_sitting(&mut self, id: SeatId, now: u64) {
        self.begin_sitting_within(None, id, now);
    }

    /// The same for a new seat, which is as late as it is for an exam that the class is taking.
    pub(super) fn begin_first_sitting(&mut self, id: SeatId, now: u64) {
        let is_led = self.rules.pace == Pace::Teacher;
        let has_same_lesson = self.seats[&id].latest().lesson == self.lesson;
        let common = self.arrangements.common_sitting.filter(|_| is_led && has_same_lesson);
        self.begin_sitting_within(common, id, now);
    }

    fn begin_sitting_within(&mut self, common: Option<CommonSitting>, id: SeatId, now: u64) {
        let seat = &self.seats[&id];
        let lesson = seat.latest().lesson;
        let Some(limit) = self.limit_seconds(lesson) else { return };

        let person = self.arrangements.roster.person(&seat.secret);
        let own_seconds = person.and_then(|it| it.extra_time).map_or(0, |it| it.seconds(limit));
        let CommonSitting { mut deadline, extra_seconds } = common.unwrap_or(CommonSitting {
            deadline: Deadline::after(limit, now, false),
            extra_seconds: 0,
        });
        deadline.ends_at += own_seconds;

        // Seats that have joined one after the other get different papers, and so does a resit.
        let sittings = seat.attempts.iter().filter(|it| it.lesson == lesson && !it.has_moved);
        let turn = id + sittings.count() - 2;
        let papers = Papers::of(self, &self.lessons[lesson].scenario);

        let sitting = Sitting {
            deadline: Deadline::after(deadline.seconds_left(now), now, seat.is_paused),
            paper: papers.and_then(|papers| turn.checked_rem(papers.count())),
            extra_seconds: extra_seconds + own_seconds,
            limit_version: 0,
            is_replaced: false,
            closing: None,
        };
        if let Some(attempt) = self.seats.get_mut(&id).and_then(|seat| seat.attempts.last_mut()) {
            attempt.sitting = Some(sitting);
        }
    }

    fn is_overdue(&self, id: AttemptId, now: u64) -> bool {
        let deadline = self.attempt(id).and_then(SeatAttempt::deadline);
        deadline.is_some_and(|deadline| deadline.has_passed(now) || now >= self.ends_at)
    }

    pub(super) fn end_overdue_sittings(&mut self, now: u64) {
        for id in Vec::from_iter(self.attempt_ids()) {
            self.end_sitting_if_overdue(id, now);
        }
    }

    pub(super) fn end_sitting_if_overdue(&mut self, id: AttemptId, now: u64) {
        if !self.is_overdue(id, now) {
            return;
        }

        let is_open = now < self.ends_at;
        let Ok(seat) = self.notified_seat(id.seat) else { return };
        let attempt = &mut seat.attempts[id.number];

        if let Some(Sitting { deadline, .. }) = &mut attempt.sitting
            && is_open
            && deadline.paused_at.is_none()
            && now > deadline.ends_at + OUTAGE_SECONDS_MIN
        {
            deadline.ends_at = now + AFTER_OUTAGE_SECONDS;
        } else if attempt.is_unused_sitting() {
            // Handing it in would count as work on it.
            attempt.handed_in = Some(attempt.transcript.clone());
        } else {
            attempt.hand_in_for_seat(now);
        }
    }

    pub(super) fn grant(&mut self, now: u64, by: ClientId, grant: Grant) -> Result<(), Refusal> {
        let Grant { serial, seats, minutes } = grant;
        let teacher = self.teachers.entry(by).or_default();
        if serial <= teacher.last_grant {
            return Ok(());
        }
        teacher.last_grant = serial;

        self.check_open(now)?;
        if !(1..=GRANT_MINUTES_MAX).contains(&minutes) {
            return Err(Refusal::new(400, format!("Give 1 to {GRANT_MINUTES_MAX} minutes.")));
        }
        let seconds = 60 * u64::from(minutes);

        let mut has_effect = false;
        if let (None, Some(common)) = (&seats, &mut self.arrangements.common_sitting) {
            let left = common.deadline.seconds_left(now) + seconds;
            common.deadline = Deadline::after(left, now, self.is_paused);
            common.extra_seconds += seconds;
            has_effect = self.seats.is_empty();
        }
        for id in seats.unwrap_or_else(|| self.seats.keys().copied().collect()) {
            has_effect |= self.extend_sitting(id, seconds, now).is_some();
        }

        let message = "No extra time was given: none of them is in an exam that can continue.";
        if has_effect { Ok(()) } else { Err(Refusal::new(400, message)) }
    }

    /// `None` if the seat is in no exam, or has handed it in.
    fn extend_sitting(&mut self, id: SeatId, seconds: u64, now: u64) -> Option<()> {
        let limit = self.limit_seconds(self.seats.get(&id)?.latest().lesson)?;
        let seat = self.notified_seat(id).ok()?;
        let attempt = seat.attempts.last_mut()?;
        if !attempt.reopen(limit) {
            return None;
        }

        let sitting = attempt.sitting.as_mut()?;
        let left = sitting.deadline.seconds_left(now) + seconds;
        sitting.deadline = Deadline::after(left, now, seat.is_paused);
        sitting.extra_seconds += seconds;
        sitting.limit_version = seat.version;
        Some(())
    }
}
