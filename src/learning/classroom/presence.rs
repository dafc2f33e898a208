//! Notices that a teacher's app has gone while it showed a seat or shared its screen.
//!
//! Its signs of life are in the log, since its requests may go to any server.

use super::class::Class;
use super::event::Event;
use super::protocol::{ClientId, Order, TeacherAction};

/// A sign of life is a write to the database, so not every request leaves one.
const SIGN_INTERVAL_SECONDS: u64 = 5;
const GONE_SECONDS: u64 = 30;

/// What to commit for a poll of this app, if anything.
#[must_use]
pub fn sign_of_life(class: &Class, client: ClientId, now: u64) -> Option<Event> {
    let teacher = class.teachers.get(&client)?;
    let affects_seats = teacher.watched.is_some() || teacher.is_sharing;
    if !affects_seats || now < teacher.seen_at + SIGN_INTERVAL_SECONDS {
        return None;
    }

    // An order to nobody needs no new version of the log.
    let order =
        TeacherAction::Order { serial: 0, seats: Some(Vec::new()), order: Order::LowerHand };
    Some(Event::Teacher(client, order))
}

/// What the apps that are gone would have sent on leaving.
#[must_use]
pub fn departures(class: &Class, now: u64) -> Vec<Event> {
    let mut events = Vec::new();
    for (client, teacher) in &class.teachers {
        if now < teacher.seen_at + GONE_SECONDS {
            continue;
        }

        // Leaving a seat would also end the turn of another teacher there.
        if let Some(seat) = teacher.watched.and_then(|id| class.seats.get(&id))
            && seat.taken_over_by.is_none_or(|writer| writer == *client)
        {
            events.push(Event::Teacher(*client, TeacherAction::Watch(None)));
        }
        if teacher.is_sharing {
            events.push(Event::Teacher(*client, TeacherAction::Show(None)));
        }
    }
    events
}
