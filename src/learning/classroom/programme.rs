//! The lessons of a class, and the way of a seat through them: at whose pace, which text of an
//! edited lesson, and when an exam is explained.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use podlab_scenario::Text;

use super::class::{Class, Seat, SeatAttempt};
use super::event::no_such_seat;
use super::handout::ClassLesson;
use super::protocol::{Refusal, SeatId};

/// That of the CKA and the CKAD.
const DEFAULT_PASS_MARK: u32 = 66;
/// Each change of the lesson adds one.
const ATTEMPTS_MAX: usize = 1_000;

/// Who decides when a seat begins a lesson.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Pace {
    #[default]
    Teacher,
    Own,
}

/// What the teacher has decided for the whole class.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Rules {
    pub pace: Pace,
    /// The percentage of the points of all lessons that passes. An assessment has its own.
    pub pass_mark: u32,
    /// The names of the exams whose answers and explanations the seats may read.
    pub released: BTreeSet<String>,
}

impl Default for Rules {
    fn default() -> Self {
        Self { pace: Pace::Teacher, pass_mark: DEFAULT_PASS_MARK, released: BTreeSet::new() }
    }
}

/// The programme as a client sees it.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ProgrammeView {
    pub pace: Pace,
    /// In their order. A seat gets them only at its own pace.
    pub lessons: Vec<ListedLesson>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ListedLesson {
    /// Its place in [`Class::lessons`].
    pub index: usize,
    pub name: String,
    pub title: Text,
    pub minutes: u32,
    /// Whether it is an exam whose answers the teacher has not released, or that the seat has not
    /// handed in.
    pub is_withheld: bool,
    /// Whether the seat has finished it.
    pub is_finished: bool,
}

impl ProgrammeView {
    /// The first lesson after the one of this name that is not finished; after the last one, those
    /// that were skipped. After a lesson that was taken out, all come in their order.
    #[must_use]
    pub fn next_after(&self, name: &str) -> Option<&ListedLesson> {
        let Some(place) = self.lessons.iter().position(|lesson| lesson.name == name) else {
            return self.lessons.iter().find(|lesson| !lesson.is_finished);
        };
        let mut others = self.lessons[place + 1..].iter().chain(&self.lessons[..place]);
        others.find(|lesson| !lesson.is_finished)
    }
}

impl Class {
    /// The places in [`Class::lessons`] of the lessons that are given, in their order. A text that
    /// was replaced stays there for the attempts that were made with it.
    #[must_use]
    pub fn programme(&self) -> Vec<usize> {
        let mut programme: Vec<usize> = Vec::new();
        for (index, lesson) in self.lessons.iter().enumerate() {
            match programme.iter_mut().find(|listed| self.lessons[**listed].name() == lesson.name())
            {
                Some(replaced) => *replaced = index,
                None => programme.push(index),
            }
        }
        programme.retain(|index| self.offers(*index));
        programme
    }

    /// Whether this place in [`Class::lessons`] has some text of a lesson of the programme.
    pub(super) fn offers(&self, index: usize) -> bool {
        self.lessons.get(index).is_some_and(|it| !self.arrangements.taken_out.contains(it.name()))
    }

    /// The place of the present text of the lesson with this name.
    #[must_use]
    pub fn lesson_named(&self, name: &str) -> Option<usize> {
        self.lessons.iter().rposition(|lesson| lesson.name() == name)
    }

    /// Whether this is the present text of a lesson of the programme.
    #[must_use]
    pub fn gives(&self, lesson: &ClassLesson) -> bool {
        let given = self.lesson_named(lesson.name()).filter(|index| self.offers(*index));
        given.is_some_and(|index| self.lessons[index].text() == lesson.text())
    }

    /// Whether a lesson is an exam whose answers the teacher has not released.
    #[must_use]
    pub fn withholds(&self, lesson: &ClassLesson) -> bool {
        lesson.is_exam() && !self.rules.released.contains(lesson.name())
    }

    /// For a seat, or without one for the teacher. `None` if a client with the view of the version
    /// `since` has it already.
    #[must_use]
    pub fn programme_view(&self, seat: Option<SeatId>, since: u64) -> Option<ProgrammeView> {
        if self.lessons_version <= since {
            return None;
        }

        let seat = seat.and_then(|id| self.seats.get(&id));
        let is_listed = seat.is_none() || self.rules.pace == Pace::Own;
        let programme = if is_listed { self.programme() } else { Vec::new() };
        let lessons = programme.into_iter().map(|index| self.listed(index, seat)).collect();
        Some(ProgrammeView { pace: self.rules.pace, lessons })
    }

    fn listed(&self, index: usize, seat: Option<&Seat>) -> ListedLesson {
        let lesson = &self.lessons[index];
        let spec = lesson.scenario.spec();
        let mut attempts = seat.into_iter().flat_map(|seat| &seat.attempts);
        let is_finished = attempts.any(|attempt| {
            attempt.status.is_finished && self.lessons[attempt.lesson].name() == lesson.name()
        });
        let limit = spec.assessment.filter(|_| lesson.is_exam()).map(|it| it.time_limit.0);
        let limit = limit.and_then(|limit| u32::try_from(limit.as_secs().div_ceil(60)).ok());

        ListedLesson {
            index,
            name: lesson.name().to_owned(),
            title: spec.title.clone(),
            minutes: limit.unwrap_or(spec.minutes),
            is_withheld: self.withholds(lesson)
                || lesson.is_exam() && seat.is_some() && !is_finished,
            is_finished,
        }
    }

    /// Makes every client fetch the programme again.
    pub(super) fn announce_programme(&mut self) {
        self.lessons_version = self.version;
        self.broadcast_version = self.version;
    }

    pub(super) fn put_lesson(&mut self, lesson: Arc<ClassLesson>) {
        self.arrangements.taken_out.remove(lesson.name());
        if !self.gives(&lesson) {
            self.lessons.push(lesson);
        }
        self.lesson = self.lesson_named(self.lessons[self.lesson].name()).expect("it is a lesson");
        self.announce_programme();
    }

    /// Seats that are in one of the lessons stay there, so that no work is cut short.
    pub(super) fn take_out(&mut self, names: Vec<String>) -> Result<(), Refusal> {
        let stays = |index: &usize| names.iter().all(|name| name != self.lessons[*index].name());
        let first = self.programme().into_iter().find(stays);
        let first = first.ok_or_else(|| Refusal::new(400, "A class needs a lesson."))?;
        self.arrangements.taken_out.extend(names);

        if !self.offers(self.lesson) {
            self.lesson = first;
            self.arrangements.common_sitting = None;
            if self.seats.is_empty() {
                // Everybody will begin with it.
                self.arrangements.sent_to_all.insert(self.lessons[first].name().to_owned());
            }
        }
        self.announce_programme();
        Ok(())
    }

    pub(super) fn release(&mut self, exam: String) -> Result<(), Refusal> {
        self.lesson_named(&exam).ok_or_else(no_such_lesson)?;

        let attempts = self.seats.values_mut().flat_map(|seat| &mut seat.attempts);
        for attempt in attempts.filter(|attempt| self.lessons[attempt.lesson].name() == exam) {
            if std::mem::take(&mut attempt.awaits_release) {
                attempt.release_answers();
            }
        }
        self.rules.released.insert(exam);
        self.announce_programme();
        Ok(())
    }

    /// A lesson that the seat has had goes on where it was left, with the text that it had then.
    pub(super) fn open(
        &mut self,
        now: u64,
        id: SeatId,
        lesson: usize,
        after: usize,
    ) -> Result<(), Refusal> {
        let seat = self.seats.get(&id).ok_or_else(no_such_seat)?;
        let name = self.lessons.get(lesson).filter(|_| self.offers(lesson));
        let name = name.ok_or_else(no_such_lesson)?.name();
        // The request is a repeat, or the teacher has sent a lesson meanwhile.
        if after != seat.attempts.len() - 1 {
            return Ok(());
        }
        self.check_may_leave(seat)?;

        let present = self.lesson_named(name).expect("it is a lesson");
        let last = seat.attempts.iter().rposition(|it| self.lessons[it.lesson].name() == name);
        // Whoever has achieved nothing with a text that was replaced gets the new one.
        let earlier = last.filter(|number| {
            let attempt @ SeatAttempt { lesson, status, .. } = &seat.attempts[*number];
            let is_worth_keeping =
                *lesson == present || status.is_finished || status.steps_done > 0;
            is_worth_keeping && !attempt.is_unused_sitting()
        });

        let seat = self.notified_seat(id)?;
        match earlier {
            Some(number) if number == after => {}
            Some(number) => seat.continue_attempt(number, now),
            None => {
                seat.begin(present, now);
                self.begin_sitting(id, now);
            }
        }
        Ok(())
    }

    /// Whether seats that are sent this lesson begin it anew even if they have had it. An exam or a
    /// night is taken again, and a lesson that all of them are in can only be meant to start over.
    pub(super) fn starts_over(&self, lesson: usize, seats: &[SeatId]) -> bool {
        let mut seats = seats.iter().filter_map(|id| self.seats.get(id));
        self.lessons[lesson].scenario.spec().assessment.is_some()
            || seats.all(|seat| seat.latest().lesson == lesson)
    }

    /// Goes on with the seat's last attempt at this text of a lesson. Returns whether it has one.
    pub(super) fn resume(&mut self, now: u64, id: SeatId, lesson: usize) -> bool {
        let Ok(seat) = self.notified_seat(id) else { return false };
        let Some(number) = seat.attempts.iter().rposition(|it| it.lesson == lesson) else {
            return false;
        };

        let latest = seat.attempts.len() - 1;
        if number != latest {
            seat.attempts[latest].note_replaced();
            seat.continue_attempt(number, now);
        }
        true
    }

    fn check_may_leave(&self, seat: &Seat) -> Result<(), Refusal> {
        let latest = seat.latest();
        let is_assessment = self.lessons[latest.lesson].scenario.spec().assessment.is_some();

        let reason = if self.rules.pace != Pace::Own {
            "The teacher chooses the lessons."
        } else if is_assessment && !latest.status.is_finished {
            "Hand in first."
        } else if seat.attempts.len() >= ATTEMPTS_MAX {
            "You reached the limit of 1,000 lesson changes."
        } else {
            return Ok(());
        };
        Err(Refusal::new(400, reason))
    }
}

pub(super) fn no_such_lesson() -> Refusal {
    Refusal::new(400, "The programme has no such lesson.")
}
