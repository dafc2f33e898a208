//! A guest is a seat that is not on the class's roster, and so not in the gradebook. If it turns out
//! to be somebody on the roster, the teacher merges the two.

use serde::{Deserialize, Serialize};

use podlab_engine::SortedMap;
use podlab_session::attempt::last_work;

use super::class::{Class, SeatAttempt};
use super::protocol::{Refusal, SeatId};
use super::recovery::Stamp;

/// The field `merge` of a teacher's request. It names both by their secrets, since the person may
/// have no seat yet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Merge {
    pub guest: String,
    pub person: String,
}

/// The names of the people on the roster, by their secrets.
pub type Enrolled = SortedMap<String, String>;

/// Tells a seat whether it is a guest.
pub fn stamp_for_seat(stamp: &mut Stamp, class: &Class, id: SeatId) {
    stamp.is_guest = class.is_guest(id);
}

/// Tells a teacher who is on the roster, if that has changed after the version `since`.
pub fn stamp_for_teacher(stamp: &mut Stamp, class: &Class, since: u64) {
    let is_news = since == 0 || class.roster_version > since;
    stamp.enrolled = is_news.then(|| class.arrangements.roster.seat_names());
}

impl Class {
    fn is_guest(&self, id: SeatId) -> bool {
        let roster = &self.arrangements.roster;
        !roster.is_empty() && self.seats.get(&id).is_some_and(|it| !roster.is_enrolled(&it.secret))
    }

    pub(super) fn merge(&mut self, now: u64, merge: Merge) -> Result<(), Refusal> {
        let own = self.seat_of(&merge.person);
        let guest = self.seat_of(&merge.guest);
        // The request was sent again because its answer was lost.
        if own.is_some() && (guest == own || self.has_removed(&merge.guest)) {
            return Ok(());
        }

        let name = self.arrangements.roster.seat_names().remove(&merge.person);
        let (Some(guest), Some(name)) = (guest.filter(|id| self.is_guest(*id)), name) else {
            let message = "Only a guest can be merged, and only with a person on the roster.";
            return Err(Refusal::new(400, message));
        };

        if let Some(own) = own {
            let attempts = std::mem::take(&mut self.changed_seat(guest)?.attempts);
            self.remove_seat(guest);
            self.adopt(now, own, attempts);
            return Ok(());
        }

        // The guest's seat becomes the person's. Its former secret stays valid, so that the learner
        // is not interrupted.
        self.seats_by_secret.insert(merge.person.clone(), guest);
        let seat = self.notified_seat(guest)?;
        seat.name = name;
        seat.nonce.clear();
        let former = std::mem::replace(&mut seat.secret, merge.person);
        // The guest may be the same person under identifiers that have left the roster.
        self.arrangements.roster.remove(&former);
        Ok(())
    }

    /// Gives a seat those attempts that have any work. It stays in its lesson, and in each lesson it
    /// goes on with the attempt that has got further.
    fn adopt(&mut self, now: u64, id: SeatId, attempts: Vec<SeatAttempt>) {
        let Some(seat) = self.seats.get_mut(&id) else { return };
        let present = seat.latest().lesson;
        let progress = |it: &SeatAttempt| {
            (it.status.is_finished, it.status.steps_done, it.transcript.inputs.len())
        };
        let has_work = |it: &SeatAttempt| last_work(it.counted().complete_inputs()).is_some();

        for attempt in attempts.into_iter().filter(has_work) {
            let own = seat.attempts.iter().rposition(|it| it.lesson == attempt.lesson);
            let better = own.filter(|own| progress(&seat.attempts[*own]) > progress(&attempt));
            seat.attempts.push(SeatAttempt { restores: None, ..attempt });
            if let Some(number) = better {
                seat.continue_attempt(number, now);
            }
        }
        self.resume(now, id, present);
    }
}
