//! What a seat and what a teacher sees of a class.

use std::collections::BTreeMap;

use super::class::{Class, Seat};
use super::protocol::{
    AttemptCursor, AttemptId, AttemptView, ClassState, ClientId, SeatId, SeatRequest, SeatRow,
    SeatState, SeatView, TeacherRequest, TeacherView,
};

impl Class {
    /// The version at which the view of a seat's client changed last.
    #[must_use]
    pub fn seat_version(&self, id: SeatId, client: ClientId) -> u64 {
        let own_version = match self.seats.get(&id) {
            Some(seat) if seat.writer() == Some(client) => seat.writer_version,
            Some(seat) => seat.version,
            // The seat was removed, which its client has to hear of at once.
            None => self.version,
        };
        own_version.max(self.broadcast_version)
    }

    #[must_use]
    pub fn seat_view(&self, id: SeatId, request: &SeatRequest, now: u64) -> Option<SeatView> {
        let seat = self.seats.get(&id)?;
        let has_ended = now >= self.ends_at;
        let state = SeatState {
            name: seat.name.clone(),
            is_hand_up: seat.hand_since.is_some(),
            is_paused: seat.is_paused && !has_ended,
            is_watched: seat.is_watched,
            is_taken_over: seat.taken_over_by.is_some(),
            has_ended,
            message: seat.message.clone(),
            screen: self.screen.clone().filter(|_| !has_ended),
        };

        Some(SeatView {
            version: self.version,
            seat: state,
            attempt: self.attempt_view(id, request.have.as_ref(), request.since)?,
        })
    }

    #[must_use]
    pub fn teacher_view(&self, request: &TeacherRequest, now: u64) -> TeacherView {
        let changed = self.seats.iter().filter(|(_, seat)| seat.version > request.since);
        let removed = self.removed.iter().filter(|(_, version)| *version > request.since);
        let watched = self.teachers.get(&request.client).and_then(|teacher| teacher.watched);
        let lessons = (self.lessons_version > request.since)
            .then(|| self.lessons.iter().map(|lesson| lesson.text().to_owned()).collect());
        let code = self.settings.code.clone();

        TeacherView {
            version: self.version,
            class: ClassState {
                code,
                now,
                ends_at: self.ends_at,
                lesson: self.lesson,
                is_paused: self.is_paused,
                is_screen_shared: self.screen.is_some(),
            },
            lessons,
            seats: changed
                .map(|(id, seat)| (*id, Some(self.row(seat))))
                .chain(removed.map(|(id, _)| (*id, None)))
                .collect(),
            attempt: watched
                .and_then(|seat| self.attempt_view(seat, request.have.as_ref(), request.since)),
        }
    }

    /// The attempt that the client has, so that it can finish its uploads; for a client without
    /// one, the latest.
    fn attempt_view(
        &self,
        seat_id: SeatId,
        have: Option<&AttemptCursor>,
        since: u64,
    ) -> Option<AttemptView> {
        let seat = self.seats.get(&seat_id)?;
        let latest = seat.attempts.len() - 1;
        let have = have.filter(|have| have.id.seat == seat_id && have.id.number <= latest);
        let number = have.map_or(latest, |have| have.id.number);
        let attempt = &seat.attempts[seat.present_number(number)];
        // The handout changes whenever more is disclosed, and with extra time.
        let has_scenario = have.is_some_and(|have| have.disclosed == attempt.disclosed)
            && attempt.sitting.as_ref().is_none_or(|sitting| sitting.limit_version <= since);

        Some(AttemptView {
            id: AttemptId { seat: seat_id, number },
            is_latest: number == latest,
            seed: self.settings.seed,
            scenario: if has_scenario { None } else { Some(self.handout_for(attempt)?) },
            disclosed: attempt.disclosed.clone(),
            delta: attempt.transcript.delta(have.map(|have| have.position)),
            status: attempt.status.clone(),
            instructions: attempt.instructions.clone(),
            writer: seat.writer(),
            author: attempt.author,
        })
    }

    fn row(&self, seat: &Seat) -> SeatRow {
        let attempt = seat.latest();
        let mut mistakes = &attempt.status.mistakes | &attempt.disclosed.mistakes;
        let details = attempt.graded().and_then(|graded| graded.grade.details.as_ref());
        for name in details.into_iter().flat_map(|details| &details.teachers_wrong_answers) {
            mistakes
                .retain(|index| self.lessons[attempt.lesson].wrong_answer(name) != Some(*index));
        }

        let lesson = &self.lessons[attempt.lesson];
        SeatRow {
            name: seat.name.clone(),
            secret: seat.secret.clone(),
            lesson: attempt.lesson,
            steps_done: self.steps_done(attempt),
            is_finished: attempt.status.has_done_all(lesson.scenario.spec()),
            answers: if lesson.is_exam() { BTreeMap::new() } else { attempt.own_answers() },
            hints: attempt.own_hints().values().sum(),
            mistakes,
            is_paused: seat.is_paused,
            hand_since: seat.hand_since,
            progress_at: attempt.progress_at,
            seen_at: seat.seen_at,
        }
    }
}
