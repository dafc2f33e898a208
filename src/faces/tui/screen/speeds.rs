//! The menu of speeds, which a click on the speed in the time bar opens.

use podlab_session::{Pace, Session};

use super::menu::Menu;
use super::ui_command::{TimeCommand, UiCommand};
use crate::guidance::assessment;
use crate::screen_context::ScreenContext;

/// In thousandths of real time.
const SPEEDS: [u64; 7] = [250, 1_000, 2_000, 5_000, 10_000, 30_000, 100_000];

pub(crate) fn menu(context: &ScreenContext<'_>, session: &Session) -> Menu {
    // The clock of an exam cannot be slowed down.
    let slowest = if assessment::running(session).is_some() { 1_000 } else { 0 };
    let speeds: Vec<u64> = SPEEDS.into_iter().filter(|speed| *speed >= slowest).collect();

    let items = speeds.iter().map(|speed| {
        let mut pace = Pace::default();
        pace.set_speed(*speed);
        let label = pace.to_string().replace('×', context.theme.pick("×", "x"));
        (label, UiCommand::Time(TimeCommand::SetSpeed(*speed)))
    });
    let cursor = speeds.iter().filter(|speed| **speed < session.pace().speed()).count();
    Menu::new(context.text("time-speed"), items.collect()).with_cursor(cursor)
}
