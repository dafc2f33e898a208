//! Everything that can happen in a class. A server changes a class only by applying an [`Event`]
//! that it has read from the log.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::arrangements::Arrangements;
use super::blackboard::Post;
use super::class::{Class, Seat};
use super::course::ClassCourse;
use super::failures::FailureOrder;
use super::graded::Graded;
use super::guests::Merge;
use super::handout::ClassLesson;
use super::papers::Papers;
use super::programme::Pace;
use super::protocol::{AttemptId, ClientId, Refusal, SeatAction, SeatId, TeacherAction};
use super::recovery::{Receipt, SentLesson};
use super::roster::Person;
use super::schedule::Schedule;
use super::sitting::Grant;
use super::standing::Standing;
use super::weights::Weights;

/// The names of the variants and of their fields are stored, so they cannot change. A new variant
/// needs a new [`LogVersion`](crate::stored::LogVersion).
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum Event {
    // What seats do.
    /// Somebody has entered the code of the class.
    Joined {
        name: String,
        secret: String,
        nonce: String,
        seats_max: usize,
    },
    /// The person of the roster with this secret has opened their link.
    Admit(String),
    /// The seat is connected.
    Seen(SeatId),
    Seat(SeatId, ClientId, SeatAction),
    Standing(AttemptId, Standing),
    /// At its own pace, the seat leaves its attempt with the number `after` for this lesson.
    Open {
        seat: SeatId,
        lesson: usize,
        after: usize,
    },

    // What the teacher does in the app.
    Teacher(ClientId, TeacherAction),
    Pace(Pace),
    /// The seats may read the answers of the exam with this name.
    Release(String),
    Grant(ClientId, Grant),
    Failure(ClientId, FailureOrder),
    Merge(Merge),
    Post(Post),
    /// The class is open until this instant, even if it had ended.
    ExtendTo(u64),

    // What the command line says.
    /// Adds a lesson, in the place of the one with its name if there is one.
    Lesson(Arc<ClassLesson>),
    /// The lessons with these names leave the programme, until they are added again.
    TakeOut(Vec<String>),
    Course(ClassCourse),
    PassMark(u32),
    Schedule(Schedule),
    /// Everybody in the roster's file. Those whom the class knows keep their secrets.
    Roster(Vec<Person>),
    Weights(Weights),
    /// Exams run by the server's clock from now on.
    Deadlines,
    Papers(Papers),

    // What a server finds.
    Graded(AttemptId, Box<Graded>),
    /// No server writes this any more. Version 1 of the log has it in place of [`Event::Graded`].
    Replayed {
        id: AttemptId,
        is_finished: bool,
        mistakes: BTreeSet<usize>,
    },
    /// Hands in the exams whose time is up.
    TimeUp,

    // Repairs after the database has fallen back to an older copy. Making one twice does no harm.
    /// Uses up the version and the seats' numbers that the lost state had.
    Skip {
        version: u64,
        seat_numbers: usize,
    },
    /// Adds a text of a lesson, unless the class has ever had it.
    LessonAdded(Arc<ClassLesson>),
    Restore(Box<Arrangements>),
    /// The seat and the attempt of this receipt exist.
    RestoreSeat {
        secret: String,
        receipt: Receipt,
    },
    RestoreLesson {
        teacher: ClientId,
        sent: SentLesson,
    },
}

/// The rules of the server that wrote an event. The event has to keep the effect that it had there,
/// since later events build on that. For example, an upload that was refused as too large stays
/// refused although the limit has been raised.
#[derive(Clone, Copy, Debug)]
pub struct EventRules {
    /// For all attempts of a seat together.
    pub(super) seat_bytes_max: usize,
    /// Whether the goals of an exam stay on the server.
    pub(super) withholds_exam_goals: bool,
    /// Whether a seat that is sent a lesson again continues its attempt.
    pub(super) resumes_attempts: bool,
    /// Whether an attempt keeps the last failure that it was sent, to collect the answer.
    pub(super) notes_dispatches: bool,
}

#[must_use]
pub fn no_such_seat() -> Refusal {
    Refusal::new(
        401,
        "This participant is not in the class. Open your own link, or join again with the class's code.",
    )
}

pub(super) fn no_such_attempt() -> Refusal {
    Refusal::new(400, "There is no such attempt.")
}

impl Event {
    /// # Errors
    /// Why the event has no effect.
    pub fn apply(self, class: &mut Class, now: u64, rules: EventRules) -> Result<(), Refusal> {
        class.version += 1;
        match self {
            Self::Joined { name, secret, nonce, seats_max } => {
                class.check_open(now)?;
                let seat = Seat { name, secret, nonce, seen_at: now, ..Seat::default() };
                class.join(seat, seats_max)?;
            }
            Self::Admit(secret) => class.admit(now, secret)?,
            Self::Seen(seat) => class.changed_seat(seat)?.set_seen(now),
            Self::Seat(seat, client, action) => {
                class.changed_seat(seat)?.set_seen(now);
                class.seat_action(rules, now, seat, client, action)?;
            }
            Self::Standing(id, standing) => class.keep_standing(id, standing)?,
            Self::Open { seat, lesson, after } => {
                class.open(now, seat, lesson, after)?;
                class.drop_message(seat);
            }

            Self::Teacher(client, action) => class.teacher_action(rules, now, client, action)?,
            Self::Pace(pace) => {
                class.rules.pace = pace;
                class.announce_programme();
            }
            Self::Release(exam) => class.release(exam)?,
            Self::Grant(teacher, grant) => class.grant(now, teacher, grant)?,
            Self::Failure(teacher, order) => class.send_failure(rules, now, teacher, order)?,
            Self::Merge(merge) => class.merge(now, merge)?,
            Self::Post(post) => class.post(now, post),
            Self::ExtendTo(ends_at) => class.extend(now, ends_at)?,

            Self::Lesson(lesson) => class.put_lesson(lesson),
            Self::TakeOut(names) => class.take_out(names)?,
            Self::Course(course) => class.put_course(course),
            Self::PassMark(percent) => {
                class.rules.pass_mark = percent;
                class.announce_programme();
            }
            Self::Schedule(schedule) => class.reschedule(schedule),
            Self::Roster(people) => class.enrol(people),
            Self::Weights(weights) => class.arrangements.weights = Some(weights),
            Self::Deadlines => class.arrangements.has_deadlines = true,
            Self::Papers(papers) => class.add_papers(papers),

            Self::Graded(id, graded) => class.keep_grade(id, *graded)?,
            Self::Replayed { id, is_finished, mistakes } => {
                let attempts = &mut class.notified_seat(id.seat)?.attempts;
                let attempt = attempts.get_mut(id.number).ok_or_else(no_such_attempt)?;
                attempt.disclosed.debrief |= is_finished;
                attempt.disclosed.mistakes.extend(mistakes);
            }
            Self::TimeUp => class.end_overdue_sittings(now),

            Self::Skip { version, seat_numbers } => class.skip_to(version, seat_numbers),
            Self::LessonAdded(lesson) if class.has_lesson(&lesson) => {}
            Self::LessonAdded(lesson) => {
                class.lessons.push(lesson);
                class.lessons_version = class.version;
            }
            Self::Restore(arrangements) => class.arrangements = *arrangements,
            Self::RestoreSeat { secret, receipt } => class.restore_seat(now, secret, &receipt)?,
            Self::RestoreLesson { teacher, sent } => class.restore_lesson(now, teacher, sent),
        }
        Ok(())
    }
}
