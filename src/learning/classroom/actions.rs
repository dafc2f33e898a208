//! What the actions of seats and of the teacher do to a class. Rules are checked here, so that all
//! servers decide a race alike.

use std::sync::Arc;

use podlab_session::attempt::scenario_hash;

use super::answers::Subject;
use super::blackboard::Post;
use super::class::{Class, Seat};
use super::event::{EventRules, no_such_attempt, no_such_seat};
use super::handout::ClassLesson;
use super::programme::no_such_lesson;
use super::protocol::{
    AttemptId, ClientId, Instruction, Order, Refusal, SeatAction, SeatId, TeacherAction, Upload,
};
use super::roster::name_is_taken;

/// The inputs of one attempt: some 20,000 typed commands.
const ATTEMPT_BYTES_MAX: usize = 4 << 20;
const CLOCK_BYTES_MAX: usize = 200;

fn check_size(rules: EventRules, seat: &Seat, upload: &Upload) -> Result<(), Refusal> {
    let Upload { number, splice, .. } = upload;
    let present = seat.attempts[*number].transcript.inputs.len();
    let wanted = present.min(splice.keep) + splice.text.len();
    let all: usize = seat.attempts.iter().map(|it| it.transcript.inputs.len()).sum();

    let seat_bytes_max = rules.seat_bytes_max;
    let (what, bytes) = if wanted > ATTEMPT_BYTES_MAX || splice.clock.len() > CLOCK_BYTES_MAX {
        ("attempt", ATTEMPT_BYTES_MAX)
    } else if all - present + wanted > seat_bytes_max {
        ("participant", seat_bytes_max)
    } else {
        return Ok(());
    };
    let message = format!(
        "Your work no longer reaches the teacher: this {what} reached the limit of {} MB of inputs. Rewind to continue.",
        bytes >> 20
    );
    Err(Refusal::new(413, message))
}

impl Class {
    #[must_use]
    pub(crate) fn has_lesson(&self, lesson: &ClassLesson) -> bool {
        self.lessons.iter().any(|known| known.text() == lesson.text())
    }

    pub(super) fn check_open(&self, now: u64) -> Result<(), Refusal> {
        if now < self.ends_at { Ok(()) } else { Err(Refusal::new(410, "The class has ended.")) }
    }

    /// For a change that the teacher has to hear of, but not the writer that has made it.
    pub(super) fn changed_seat(&mut self, id: SeatId) -> Result<&mut Seat, Refusal> {
        let seat = self.seats.get_mut(&id).ok_or_else(no_such_seat)?;
        seat.version = self.version;
        Ok(seat)
    }

    /// For a change that the seat's writer has to hear of.
    pub(super) fn notified_seat(&mut self, id: SeatId) -> Result<&mut Seat, Refusal> {
        let seat = self.changed_seat(id)?;
        seat.writer_version = seat.version;
        Ok(seat)
    }

    pub(super) fn join(&mut self, seat: Seat, seats_max: usize) -> Result<(), Refusal> {
        // A repeated request keeps the seat that it already got.
        if self.seats.values().any(|other| other.nonce == seat.nonce) {
            return Ok(());
        }
        if self.arrangements.roster.has_name(&seat.name) {
            return Err(name_is_taken());
        }
        if self.seats.len() >= seats_max {
            return Err(Refusal::new(
                409,
                format!(
                    "The class is full (limit: {seats_max}). The teacher can raise the limit with --seats."
                ),
            ));
        }

        self.add_seat(seat, self.lesson);
        Ok(())
    }

    pub(super) fn add_seat(&mut self, mut seat: Seat, lesson: usize) -> SeatId {
        let id = self.seat_numbers() + 1;
        // The teacher tells seats apart by name.
        while self.seats.values().any(|other| other.name == seat.name) {
            seat.name = format!("{} {id}", seat.name);
        }

        let now = seat.seen_at;
        seat.begin(lesson, now);
        seat.is_paused = self.is_paused;
        seat.message = self.blackboard.message.clone().map(|text| (self.version, text));
        seat.version = self.version;
        self.seats_by_secret.insert(seat.secret.clone(), id);
        self.seats.insert(id, seat);
        self.begin_first_sitting(id, now);
        id
    }

    pub(super) fn seat_action(
        &mut self,
        rules: EventRules,
        now: u64,
        id: SeatId,
        client: ClientId,
        action: SeatAction,
    ) -> Result<(), Refusal> {
        match action {
            SeatAction::Claim => {
                let seat = self.notified_seat(id)?;
                seat.client = Some(client);
                seat.taken_over_by = None;
            }
            SeatAction::Hand(is_up) => {
                let seat = self.notified_seat(id)?;
                // A hand that is up already keeps its place in the queue.
                seat.hand_since = is_up.then(|| seat.hand_since.unwrap_or(now));
            }
            SeatAction::Upload(upload) => self.upload(rules, now, id, client, upload)?,
        }
        Ok(())
    }

    /// An upload from a client that is out of date is no error: the answer brings it up to date.
    fn upload(
        &mut self,
        rules: EventRules,
        now: u64,
        id: SeatId,
        client: ClientId,
        mut upload: Upload,
    ) -> Result<(), Refusal> {
        self.check_open(now)?;
        if let Some(seat) = self.seats.get(&id).filter(|_| rules.resumes_attempts) {
            upload.number = seat.present_number(upload.number);
        }

        let attempt_id = AttemptId { seat: id, number: upload.number };
        // An upload that comes after the deadline then no longer fits the transcript.
        self.end_sitting_if_overdue(attempt_id, now);
        let attempt = self.attempt(attempt_id);
        let lesson = Arc::clone(&self.lessons[attempt.ok_or_else(no_such_attempt)?.lesson]);

        let seat = self.changed_seat(id)?;
        check_size(rules, seat, &upload)?;
        let Upload { number, splice, mut status } = upload;

        // A splice for another revision is a repeat, or comes too late.
        let is_writer = seat.writer() == Some(client);
        let is_teacher = seat.taken_over_by.is_some();
        let attempt = &mut seat.attempts[number];
        if !is_writer || !attempt.transcript.apply(splice) {
            return Ok(());
        }

        // The status is the seat's own claim, so keep it within the lesson.
        let spec = lesson.scenario.spec();
        status.steps_done = status.steps_done.min(spec.steps.len());
        status.hints.retain(|step, count| {
            let solutions = usize::from(spec.is_narrated());
            spec.steps.get(*step).is_some_and(|step| *count <= step.hints.len() + solutions)
        });
        // The answers of an exam may be changed, and earn the right one only at its end.
        status.answers.retain(|step, _| *step < spec.steps.len() && spec.assessment.is_none());
        status.mistakes.retain(|index| *index < spec.wrong.len());

        attempt.has_goals |= !rules.withholds_exam_goals;
        attempt.disclose(&status, is_teacher);
        if status.steps_done > attempt.status.steps_done {
            attempt.progress_at = now;
        }
        attempt.status = status;
        attempt.author = Some(client);
        attempt.written_at = now;
        Ok(())
    }

    pub(super) fn teacher_action(
        &mut self,
        rules: EventRules,
        now: u64,
        client: ClientId,
        action: TeacherAction,
    ) -> Result<(), Refusal> {
        let teacher = self.teachers.entry(client).or_default();
        teacher.seen_at = now;
        match action {
            // The order was sent again because its answer was lost.
            TeacherAction::Order { serial, .. } if serial <= teacher.last_serial => {}
            TeacherAction::Order { serial, seats, order } => {
                teacher.last_serial = serial;

                // An order to all seats also holds for those who join later.
                match (&order, &seats) {
                    (Order::Lesson(lesson), _) if !self.offers(*lesson) => {
                        return Err(no_such_lesson());
                    }
                    (Order::Lesson(lesson), None) => {
                        self.lesson = *lesson;
                        self.note_sent_to_all(now);
                        self.post(now, Post::Wipe);
                        self.post(now, Post::Timer(None));
                    }
                    (Order::Lesson(_), Some(seats)) => {
                        seats.iter().for_each(|id| self.drop_message(*id))
                    }
                    (Order::Message(text), None) => {
                        self.changed_blackboard().message = Some(text.clone())
                    }
                    (Order::Pause(is_paused), None) => {
                        self.is_paused = *is_paused;
                        self.pause_common_sitting(now);
                    }
                    _ => {}
                }

                self.order_seats(rules, now, client, seats, &order);
            }
            TeacherAction::Watch(watched) => {
                let before = std::mem::replace(&mut teacher.watched, watched);
                for id in before.into_iter().chain(watched) {
                    let is_watched = self.teachers.values().any(|it| it.watched == Some(id));
                    let Ok(seat) = self.notified_seat(id) else { continue };
                    seat.is_watched = is_watched;
                    seat.taken_over_by = None;
                }
            }
            TeacherAction::Show(screen) => {
                for (id, teacher) in &mut self.teachers {
                    teacher.is_sharing = *id == client && screen.is_some();
                }
                self.screen = screen;
                self.broadcast_version = self.version;
            }
            TeacherAction::Upload(seat, upload) => self.upload(rules, now, seat, client, upload)?,
            TeacherAction::End => {
                self.ends_at = self.ends_at.min(now);
                self.broadcast_version = self.version;
            }
        }
        Ok(())
    }

    fn order_seats(
        &mut self,
        rules: EventRules,
        now: u64,
        client: ClientId,
        seats: Option<Vec<SeatId>>,
        order: &Order,
    ) {
        let mut seats = seats.unwrap_or_else(|| self.seats.keys().copied().collect());
        if let Order::Lesson(lesson) = *order
            && rules.resumes_attempts
            && !self.starts_over(lesson, &seats)
        {
            // Only the seats that have nothing to resume begin a new attempt.
            seats.retain(|id| !self.resume(now, *id, lesson));
        }
        for id in seats {
            self.order(now, client, id, order);
            if let Order::Instruct(Instruction::Fault(fault)) = order
                && rules.notes_dispatches
            {
                self.note_dispatch(id, Subject::Fault(fault.clone()));
            }
        }
    }

    fn order(&mut self, now: u64, teacher: ClientId, id: SeatId, order: &Order) {
        // Another teacher may have removed the seat.
        let Ok(seat) = self.notified_seat(id) else { return };
        match order {
            Order::Message(text) => seat.message = Some((seat.version, text.clone())),
            Order::Pause(is_paused) => seat.set_paused(*is_paused, now),
            Order::Instruct(instruction) => {
                seat.attempts
                    .last_mut()
                    .expect("a seat begins with an attempt")
                    .instructions
                    .push(instruction.clone());
            }
            Order::Lesson(lesson) => {
                seat.attempts.last_mut().expect("a seat begins with an attempt").note_replaced();
                seat.begin(*lesson, now);
                self.begin_sitting(id, now);
            }
            Order::LowerHand => seat.hand_since = None,
            Order::TakeOver(is_taken) => seat.taken_over_by = is_taken.then_some(teacher),
            Order::Remove => self.remove_seat(id),
        }
    }

    /// Deletes the seat and its row of the roster. None of its secrets works any more.
    pub(super) fn remove_seat(&mut self, id: SeatId) {
        self.seats_by_secret.retain(|secret, seat| {
            if *seat == id {
                self.removed_secrets.insert(scenario_hash(secret));
                self.arrangements.roster.remove(secret);
            }
            *seat != id
        });
        self.seats.remove(&id);
        self.removed.push((id, self.version));
        self.roster_version = self.version;
    }
}
