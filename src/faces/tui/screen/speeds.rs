//! The menu of speeds, which a click on the speed in the time bar opens.

use podlab_app::guidance::assessment;
use podlab_session::{Pace, Session};

use super::menu::Menu;
use super::ui_command::{TimeCommand, UiCommand};
use crate::screen_context::ScreenContext;

/// In thousandths of real time.
const SPEEDS: [u64; 7] = [250, 1_000, 2_000, 5_000, 10_000, 30_000, 100_000];

/// The clock of an exam cannot be slowed down.
pub(crate) fn offered(session: &Session) -> impl Iterator<Item = u64> {
    let slowest = if assessment::running(session).is_some() { 1_000 } else { 0 };
    SPEEDS.into_iter().filter(move |speed| *speed >= slowest)
}

/// `2×`
pub(crate) fn label(speed: u64) -> String {
    let mut pace = Pace::default();
    pace.set_speed(speed);
    pace.to_string()
}

pub(crate) fn menu(context: &ScreenContext<'_>, session: &Session) -> Menu {
    let speeds: Vec<u64> = offered(session).collect();
    let items = speeds.iter().map(|speed| {
        let label = label(*speed).replace('×', context.theme.pick("×", "x"));
        (label, UiCommand::Time(TimeCommand::SetSpeed(*speed)))
    });
    let cursor = speeds.iter().filter(|speed| **speed < session.pace().speed()).count();
    Menu::new(context.text("time-speed"), items.collect()).with_cursor(cursor)
}
