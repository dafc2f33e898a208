//! What the teacher has last sent to a seat's cluster, and what the seat says has come of it.
//!
//! The answer is a part of the seat's [`Standing`](super::standing::Standing). So it has no words
//! and a fixed size, and is never used for a grade.

use serde::{Deserialize, Serialize};

use podlab_engine::SimTime;
use podlab_scenario::failure::Need;
use podlab_session::Fault;

use super::attempt_copy::AttemptCopy;
use super::class::Class;
use super::failures::Deed;
use super::protocol::SeatId;
use super::recovery::Stamp;

/// A failure, a fault or a repair, as the server notes it at each seat that it was meant for.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Dispatch {
    /// The version of the class at which it was sent. The seats of one order have the same.
    pub version: u64,
    pub subject: Subject,
    /// `None` if it was kept from the seat, which is in an assessment.
    pub ticket: Option<Ticket>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Subject {
    Lab(Deed),
    Fault(Fault),
}

/// How many orders of its kind the attempt has got, with this one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Ticket {
    Intervention(usize),
    Instruction(usize),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answer {
    pub ticket: Ticket,
    pub effect: Effect,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Effect {
    Preparing,
    /// Without a cost if the seat's lab keeps no account of it.
    Happened(Option<Cost>),
    Repairing,
    Repaired,
    Impossible(Hindrance),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Hindrance {
    Lacks(Need),
    /// The seat's lesson has no failure of that name.
    Undefined,
    NoTarget,
    CommandFailed,
    NothingToRepair,
}

/// What the seat's lab has measured so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Cost {
    /// `None` if their count says nothing about the failure.
    pub requests_lost: Option<u64>,
    pub seconds_without_pod: u64,
    pub seconds_without_changes: u64,
    pub has_lost_data: bool,
    /// Whether the lab has found damage of any kind. An answer in an older log does not say.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub has_damage: Option<bool>,
    pub recovery: Recovery,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Recovery {
    NotYet,
    AfterSeconds(u64),
    NeedsRepair,
}

impl Cost {
    #[must_use]
    pub fn is_harm(&self) -> bool {
        if let Some(has_damage) = self.has_damage {
            return has_damage;
        }
        self.requests_lost.is_some_and(|lost| lost > 0)
            || self.seconds_without_pod > 0
            || self.seconds_without_changes > 0
            || self.has_lost_data
    }
}

impl Answer {
    /// The same without the figures that grow every second.
    pub(super) fn in_outline(mut self) -> Self {
        if let Effect::Happened(Some(cost)) = &mut self.effect {
            cost.requests_lost = cost.requests_lost.map(|lost| lost.min(1));
            cost.seconds_without_pod = cost.seconds_without_pod.min(1);
            cost.seconds_without_changes = cost.seconds_without_changes.min(1);
        }
        self
    }
}

/// Answers the intervention that was taken last, and carried out at this instant.
pub fn answer_intervention(attempt: &mut AttemptCopy, at: SimTime, effect: Effect) {
    let inbox = &mut attempt.failures;
    inbox.answer = Some(Answer { ticket: Ticket::Intervention(inbox.taken), effect });
    inbox.answered_at = Some(at);
}

/// The same for an instruction.
pub fn answer_instruction(attempt: &mut AttemptCopy, at: SimTime, effect: Effect) {
    let ticket = Ticket::Instruction(attempt.status.instructions_done);
    attempt.failures.answer = Some(Answer { ticket, effect });
    attempt.failures.answered_at = Some(at);
}

/// Returns the answer, once `follow` has brought it up to date. A session that was opened again has
/// no account of what happened before, so its answer stays as it was.
pub fn updated(
    attempt: &mut AttemptCopy,
    follow: impl FnOnce(SimTime, Effect) -> Effect,
) -> Option<Answer> {
    let is_playing = attempt.is_playing();
    let inbox = &mut attempt.failures;
    let answer = inbox.answer.as_mut()?;
    if let Some(at) = inbox.answered_at.filter(|_| is_playing) {
        answer.effect = follow(at, answer.effect);
    }
    Some(*answer)
}

/// When the last failure or repair of the lab was started, in the session that is played now.
#[must_use]
pub fn started_at(attempt: &AttemptCopy) -> Option<SimTime> {
    let answer = attempt.failures.answer?;
    let is_script = matches!(answer.ticket, Ticket::Intervention(_));
    let has_started = is_script && !matches!(answer.effect, Effect::Impossible(_));
    attempt.failures.answered_at.filter(|_| has_started)
}

/// The answer of a seat that has not got to the last deed yet.
#[must_use]
pub fn still_to_come(attempt: &AttemptCopy) -> Answer {
    let ticket = Ticket::Intervention(attempt.failures.received_count());
    Answer { ticket, effect: Effect::Preparing }
}

/// Tells a teacher about the seats that have changed after the version `since`.
pub fn stamp_for_teacher(stamp: &mut Stamp, class: &Class, since: u64) {
    let changed = class.seats.iter().filter(|(_, seat)| seat.version > since);
    stamp.dispatches =
        changed.filter_map(|(id, seat)| Some((*id, seat.latest().dispatch.clone()?))).collect();
}

impl Class {
    /// To be called once the seat has been given the order, or has been spared it.
    pub(super) fn note_dispatch(&mut self, id: SeatId, subject: Subject) {
        let version = self.version;
        let Some(seat) = self.seats.get_mut(&id) else { return };
        let attempt = seat.attempts.last_mut().expect("a seat begins with an attempt");

        let ticket = match subject {
            Subject::Lab(_)
                if self.lessons[attempt.lesson].scenario.spec().assessment.is_some() =>
            {
                None
            }
            Subject::Lab(_) => Some(Ticket::Intervention(attempt.failures.len())),
            // The teacher's own app carries it out, before the teacher's eyes.
            Subject::Fault(_) if seat.taken_over_by.is_some() => return,
            Subject::Fault(_) => Some(Ticket::Instruction(attempt.instructions.len())),
        };
        attempt.dispatch = Some(Dispatch { version, subject, ticket });
        seat.version = version;
    }
}
