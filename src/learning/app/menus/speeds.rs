//! The menu of speeds, which a click on the speed in the time bar opens.

use podlab_session::{Pace, Session};

use crate::command::Command;
use crate::command::dialog::Menu;
use crate::context::Context;
use crate::secrets;
use crate::state::time_command::TimeCommand;

/// In thousandths of real time.
const SPEEDS: [u64; 7] = [250, 1_000, 2_000, 5_000, 10_000, 30_000, 100_000];

/// The clock of an exam cannot be slowed down.
pub fn offered(session: &Session) -> impl Iterator<Item = u64> {
    let slowest = if secrets::running_assessment(session).is_some() { 1_000 } else { 0 };
    SPEEDS.into_iter().filter(move |speed| *speed >= slowest)
}

/// `2×`
pub fn label(speed: u64) -> String {
    let mut pace = Pace::default();
    pace.set_speed(speed);
    pace.to_string()
}

pub fn menu(context: &Context<'_>, session: &Session) -> Menu {
    let speeds: Vec<u64> = offered(session).collect();
    let items = speeds.iter().map(|speed| {
        let label = label(*speed).replace('×', context.symbols.pick("×", "x"));
        (label, Command::Time(TimeCommand::SetSpeed(*speed)))
    });
    let cursor = speeds.iter().filter(|speed| **speed < session.pace().speed()).count();
    Menu::new(context.text("time-speed"), items.collect()).with_cursor(cursor)
}
