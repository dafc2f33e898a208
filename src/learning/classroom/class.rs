//! The state of a class in the server.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use podlab_engine::{SortedMap, SortedSet};
use podlab_session::attempt::{ClassRecord, Header, Summary, of_class_exam};

use super::answers::Dispatch;
use super::arrangements::Arrangements;
use super::blackboard::Blackboard;
use super::failures::SentDeed;
use super::graded::Graded;
use super::handout::{ClassLesson, Disclosed};
use super::papers::{self, LoadedPapers};
use super::programme::Rules;
use super::protocol::{AttemptId, ClientId, Instruction, SeatId, SharedScreen, Status};
use super::recovery::{WriterId, Writers};
use super::sitting::Sitting;
use super::standing::Standing;
use super::transcript::Transcript;

/// A connected seat is heard of every 20 seconds.
pub(super) const AWAY_SECONDS: u64 = 60;

/// What is fixed when a class begins. Only `delete_at` moves, when the class is extended.
#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Settings {
    pub code: String,
    pub teacher_secret: String,
    /// The random parts of the addresses of the projector's page and of the results.
    pub projector_secret: String,
    pub results_secret: String,
    /// The server's own certificate and key, as PEM. Browsers are asked to trust it once, not after
    /// each restart.
    pub certificate: String,
    pub seed: u64,
    pub started_at: u64,
    /// `None` unless the teacher has chosen `--keep`. The `deleteAt` of versions up to 5 is ignored.
    #[serde(rename = "expiresAt")]
    pub delete_at: Option<u64>,
}

/// A field whose name ends in `version` holds the class's version at the last change of that part.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Class {
    /// Counts the events.
    pub version: u64,
    /// The writer of the last batch. It is serialized early, so that the start of a stored snapshot
    /// identifies it.
    #[serde(default)]
    pub(super) writer: Option<WriterId>,
    #[serde(default)]
    pub(super) writers: Writers,
    pub settings: Settings,
    pub ends_at: u64,
    pub lessons: Vec<Arc<ClassLesson>>,
    pub(super) lessons_version: u64,
    #[serde(default)]
    pub rules: Rules,
    /// The index of the lesson that a new seat begins with.
    pub lesson: usize,
    pub is_paused: bool,
    pub(super) screen: Option<SharedScreen>,
    #[serde(default)]
    pub(super) blackboard: Blackboard,
    /// The last change of something that all seats see.
    pub(super) broadcast_version: u64,
    pub seats: BTreeMap<SeatId, Seat>,
    /// A seat that was a guest's before a [merge](super::guests) has two secrets.
    pub(super) seats_by_secret: SortedMap<String, SeatId>,
    /// Removed seats, each with the version at which it was removed.
    pub(super) removed: Vec<(SeatId, u64)>,
    /// The hashes of their secrets, so that no receipt brings a removed seat back.
    #[serde(default)]
    pub(super) removed_secrets: SortedSet<String>,
    pub(super) teachers: SortedMap<ClientId, Teacher>,
    #[serde(default)]
    pub(super) arrangements: Arrangements,
    #[serde(default)]
    pub(super) roster_version: u64,
    #[serde(skip)]
    pub(super) loaded_papers: LoadedPapers,
}

/// One running teacher's app.
#[derive(Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Teacher {
    /// The last order that was carried out, so that a repeated one is ignored.
    pub last_serial: u64,
    /// The same for extra time.
    #[serde(default)]
    pub last_grant: u64,
    /// The same for the failures of the lab.
    #[serde(default)]
    pub last_failure: u64,
    pub watched: Option<SeatId>,
    /// Whether the shared screen is this app's.
    #[serde(default)]
    pub is_sharing: bool,
    /// The time of its last action or [sign of life](super::presence).
    #[serde(default)]
    pub seen_at: u64,
}

/// One attendee.
#[derive(Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Seat {
    pub name: String,
    pub secret: String,
    /// From the request to join; a repeat of that request gets this seat again.
    pub nonce: String,
    pub seen_at: u64,
    /// Never empty.
    pub attempts: Vec<SeatAttempt>,
    /// The app that has claimed the seat last.
    pub(super) client: Option<ClientId>,
    pub(super) taken_over_by: Option<ClientId>,
    pub(super) is_watched: bool,
    pub(super) is_paused: bool,
    #[serde(default)]
    pub(super) paused_at: u64,
    pub(super) hand_since: Option<u64>,
    /// The teacher's last message, with the version at which it was written.
    pub(super) message: Option<(u64, String)>,
    pub(super) version: u64,
    /// Like `version`, but not raised by changes that the writer has made itself.
    pub(super) writer_version: u64,
}

/// A seat's work on one lesson.
#[derive(Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct SeatAttempt {
    pub lesson: usize,
    pub transcript: Transcript,
    pub status: Status,
    pub disclosed: Disclosed,
    /// The client that wrote last.
    pub(super) author: Option<ClientId>,
    pub(super) instructions: Vec<Instruction>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) failures: Vec<SentDeed>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) standing: Option<Standing>,
    /// The last failure, fault or repair that was meant for it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) dispatch: Option<Dispatch>,
    /// When the seat last finished a step, moved later by the pauses since then.
    pub(super) progress_at: u64,
    #[serde(default)]
    pub(super) written_at: u64,
    /// The number that the attempt had before the database lost it.
    #[serde(default)]
    pub(super) restores: Option<usize>,
    /// The hints and answers of `disclosed` that the teacher has taken and given, after taking over.
    #[serde(default)]
    pub(super) teachers: Disclosed,
    /// Whether it is a finished exam whose debrief waits for the teacher.
    #[serde(default)]
    pub(super) awaits_release: bool,
    /// Whether the seat has returned to it, which has moved its contents to a later number.
    #[serde(default)]
    pub(super) has_moved: bool,
    /// That number. Snapshots up to version 3 do not have it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) moved_to: Option<usize>,
    #[serde(default)]
    pub(super) graded: Option<Graded>,
    /// An exam as it was when a replay first found it finished. A seat may rewind after that, to try
    /// what it has missed.
    #[serde(default)]
    pub(super) handed_in: Option<Transcript>,
    /// If it is an exam by the server's clock.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) sitting: Option<Sitting>,
    /// Whether it was begun at a server that sent an exam's goals to the seat. It goes on, and is
    /// replayed, with the rules of that time.
    #[serde(default = "is_of_earlier_version")]
    pub(super) has_goals: bool,
}

/// Only the snapshots of versions 1 and 2 lack the field.
fn is_of_earlier_version() -> bool {
    true
}

impl Class {
    /// A class begins with the first of its lessons, of which it needs one.
    #[must_use]
    pub fn new(settings: Settings, lessons: Vec<Arc<ClassLesson>>, ends_at: u64) -> Self {
        assert!(!lessons.is_empty(), "a class has a lesson");
        Self {
            version: 1,
            writer: None,
            writers: Writers::new(),
            settings,
            ends_at,
            lessons,
            lessons_version: 1,
            rules: Rules::default(),
            lesson: 0,
            is_paused: false,
            screen: None,
            blackboard: Blackboard::default(),
            broadcast_version: 1,
            seats: BTreeMap::new(),
            seats_by_secret: SortedMap::new(),
            removed: Vec::new(),
            removed_secrets: SortedSet::new(),
            teachers: SortedMap::new(),
            arrangements: Arrangements::default(),
            roster_version: 0,
            loaded_papers: LoadedPapers::default(),
        }
    }

    #[must_use]
    pub fn seat_of(&self, secret: &str) -> Option<SeatId> {
        self.seats_by_secret.get(secret).copied()
    }

    /// How many seat numbers have been assigned.
    pub(super) fn seat_numbers(&self) -> usize {
        self.seats.len() + self.removed.len()
    }

    #[must_use]
    pub fn attempt(&self, id: AttemptId) -> Option<&SeatAttempt> {
        self.seats.get(&id.seat)?.attempts.get(id.number)
    }

    pub fn attempt_ids(&self) -> impl Iterator<Item = AttemptId> {
        self.seats.iter().flat_map(|(&seat, state)| {
            let numbers = (0..state.attempts.len()).filter(|it| !state.attempts[*it].has_moved);
            numbers.map(move |number| AttemptId { seat, number })
        })
    }

    /// The file of an attempt. Its first line is the server's, so a seat has no say in scenario,
    /// seed and name.
    #[must_use]
    pub fn attempt_text(&self, id: AttemptId) -> Option<String> {
        let attempt = self.attempt(id)?;
        let lesson = papers::lesson_of(self, attempt)?;
        let mut header = Header::new(&lesson.scenario, self.settings.seed);
        if self.is_class_exam(attempt) {
            header = of_class_exam(header);
        }
        let person = self.seats[&id.seat].name.clone();
        header.class = Some(ClassRecord {
            person,
            hints: attempt.own_hints(),
            answers: attempt.own_answers(),
        });
        let transcript = attempt.counted();
        Some(header.line() + transcript.complete_inputs() + &transcript.clock)
    }
}

impl Seat {
    #[must_use]
    pub fn latest(&self) -> &SeatAttempt {
        self.attempts.last().expect("a seat begins with an attempt")
    }

    /// The seconds on the clock of the latest attempt. `None` if the seat is away.
    #[must_use]
    pub fn clock(&self, now: u64) -> Option<u64> {
        let attempt = self.latest();
        let silence = now.saturating_sub(attempt.written_at);
        let sent = Summary::of(&attempt.transcript.clock).filter(|_| silence <= AWAY_SECONDS)?;
        // A seat sends its clock only every few seconds.
        Some(sent.at.as_secs() + if self.is_paused { 0 } else { silence })
    }

    /// The one client that may upload: a teacher who has taken over, or else the seat's own.
    pub(super) fn writer(&self) -> Option<ClientId> {
        self.taken_over_by.or(self.client)
    }

    /// A pause does not count as time without progress, nor as time of an exam.
    pub(super) fn set_paused(&mut self, is_paused: bool, now: u64) {
        for sitting in self.attempts.iter_mut().filter_map(|attempt| attempt.sitting.as_mut()) {
            sitting.deadline.set_paused(is_paused, now);
        }

        let attempt = self.attempts.last_mut().expect("a seat begins with an attempt");
        let was_paused = std::mem::replace(&mut self.is_paused, is_paused);
        match (was_paused, is_paused) {
            (false, true) => self.paused_at = now,
            (true, false) => {
                // If a step was finished during the pause, only the rest of the pause is added.
                attempt.progress_at += now.saturating_sub(self.paused_at.max(attempt.progress_at))
            }
            _ => {}
        }
    }

    /// Nor does the time during which the seat was away, such as a night.
    pub(super) fn set_seen(&mut self, now: u64) {
        let since = std::mem::replace(&mut self.seen_at, now);
        let attempt = self.attempts.last_mut().expect("a seat begins with an attempt");
        if now.saturating_sub(since) > AWAY_SECONDS && !self.is_paused {
            attempt.progress_at += now.saturating_sub(since.max(attempt.progress_at));
        }
    }

    /// Makes an earlier attempt the latest.
    pub(super) fn continue_attempt(&mut self, number: usize, now: u64) {
        let lesson = self.attempts[number].lesson;
        let moved_to = Some(self.attempts.len());
        let empty = SeatAttempt { lesson, has_moved: true, moved_to, ..SeatAttempt::default() };
        let earlier = std::mem::replace(&mut self.attempts[number], empty);
        self.attempts.push(SeatAttempt {
            progress_at: now,
            restores: None,
            dispatch: None,
            ..earlier
        });
    }

    /// Where the attempt is that once had this number. A device that was offline while the attempt
    /// was continued still sends its inputs under the old one.
    pub(super) fn present_number(&self, mut number: usize) -> usize {
        while let Some(later) = self.attempts.get(number).and_then(|attempt| attempt.moved_to) {
            number = later;
        }
        number
    }

    /// Starts a new attempt; the earlier ones are kept.
    pub(super) fn begin(&mut self, lesson: usize, now: u64) {
        self.attempts.push(SeatAttempt { lesson, progress_at: now, ..SeatAttempt::default() });
    }
}

impl SeatAttempt {
    /// Whether the seat claims to have earned texts that it has not got.
    #[must_use]
    pub fn awaits_replay(&self) -> bool {
        self.status.is_finished && !self.disclosed.debrief && !self.awaits_release
            || !self.status.mistakes.is_subset(&self.disclosed.mistakes)
    }

    /// The lines that are graded.
    pub(super) fn counted(&self) -> &Transcript {
        self.handed_in.as_ref().unwrap_or(&self.transcript)
    }

    /// When the seat last sent inputs, or its clock.
    #[must_use]
    pub fn written_at(&self) -> u64 {
        self.written_at
    }

    /// How many hints the learner has asked for, by step.
    pub(super) fn own_hints(&self) -> BTreeMap<usize, usize> {
        let mut hints = self.disclosed.hints.clone();
        for (step, count) in &mut hints {
            *count = count.saturating_sub(self.teachers.hints.get(step).copied().unwrap_or(0));
        }
        hints
    }

    /// The learner's first choice, by step.
    #[must_use]
    pub fn own_answers(&self) -> BTreeMap<usize, usize> {
        let mut answers = self.disclosed.answers.clone();
        answers.retain(|step, _| !self.teachers.answers.contains_key(step));
        answers
    }

    /// Records what the status asks for. That stays so after a rewind, and the first answer counts.
    pub(super) fn disclose(&mut self, status: &Status, is_teacher: bool) {
        for (step, count) in &status.hints {
            let most = self.disclosed.hints.entry(*step).or_default();
            let more = count.saturating_sub(*most);
            *most += more;
            if is_teacher {
                *self.teachers.hints.entry(*step).or_default() += more;
            }
        }

        for (step, option) in &status.answers {
            if is_teacher && !self.disclosed.answers.contains_key(step) {
                self.teachers.answers.insert(*step, *option);
            }
            self.disclosed.answers.entry(*step).or_insert(*option);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nobody_is_stuck_because_of_a_break() {
        let mut early = Seat::default();
        let mut late = Seat { is_paused: true, ..Seat::default() };
        early.begin(0, 100);
        early.set_paused(true, 160);
        late.begin(0, 500);
        let seconds_without_progress = [early, late].map(|mut seat| {
            seat.set_paused(false, 1_000);
            1_000 - seat.latest().progress_at
        });
        assert_eq!(seconds_without_progress, [60, 0]);
    }

    #[test]
    fn nobody_is_stuck_because_of_a_night() {
        let mut seat = Seat::default();
        seat.begin(0, 0);
        for now in [20, 40, 50_000, 50_020] {
            seat.set_seen(now);
        }
        assert_eq!(50_020 - seat.latest().progress_at, 60);
    }
}
