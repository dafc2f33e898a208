//! The time bar: the present time, the pace, and the run as a line with bookmarks and actions.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::style::Style;

use podlab_app::command::Command;
use podlab_app::locale::minutes_and_seconds;
use podlab_app::state::time_command::TimeCommand;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_engine::{SimDuration, SimTime};
use podlab_scenario::GoalState;
use podlab_session::Session;

use super::text;
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;

/// The smallest width of the time line.
const TRACK_MIN: u16 = 8;
/// The width of the clock and the line together, where there is room.
pub(crate) const WIDTH_MAX: u16 = 38;

/// The line is left out where there is no room for it.
pub(crate) fn paint(
    context: &ScreenContext<'_>,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let Some(session) = context.session() else { return };
    buffer.set_style(area, context.style(Meaning::Bar));

    let parts = parts(context);
    let needed = least_width(context) as u16;
    let track = area.width.saturating_sub(needed + 1);
    let mut x = if track >= TRACK_MIN { 0 } else { area.width.saturating_sub(needed) };
    for (words, style, action) in parts {
        text::put_at(buffer, area, (x, 0), &words, style);
        if let Some(action) = action {
            hits.add_text(area, Position::new(x, 0), text::width(&words), Target::Key(action));
        }
        x += text::width(&words) as u16;
    }

    if track >= TRACK_MIN {
        let track = Rect { x: area.x + x, width: track, ..area };
        draw_track(context, session, track, buffer);
        hits.add(track, Target::Time);
    }
}

pub(crate) fn least_width(context: &ScreenContext<'_>) -> usize {
    parts(context).iter().map(|(words, ..)| text::width(words)).sum()
}

/// The branch of a fork, the state and the clock, and the speed; each with what a click does.
fn parts(context: &ScreenContext<'_>) -> Vec<(String, Style, Option<Command>)> {
    let Some(active) = context.active else { return Vec::new() };
    let session = &active.session;
    let mut parts = Vec::new();

    if active.other.is_some() {
        let name = if active.is_fork { "B" } else { "A" };
        let branch = format!(" {} {name} ", context.text("time-future"));
        parts.push((branch, context.style(Meaning::Key), Some(Command::Time(TimeCommand::Fork))));
    }

    // A followed session is paused here, but shows another client's present.
    let is_live =
        !session.is_in_the_past() && context.class.is_some_and(|link| link.follows(session));
    let (symbol, word, meaning) = if is_live {
        (context.theme.pick("●", "*"), "class-time-live", Meaning::Accent)
    } else {
        state(context, session)
    };
    let word = if active.is_running() { String::new() } else { context.text(word) + " " };
    parts.push((
        format!(" {symbol} {word}"),
        context.style(meaning),
        Some(Command::Time(TimeCommand::TogglePause)),
    ));

    let clock = minutes_and_seconds(session.now().since(session.arrived_at()));
    parts.push((
        format!("{clock} "),
        context.theme.strong(),
        Some(Command::Time(TimeCommand::TogglePause)),
    ));
    let speed = format!("{} ", speed(context, session));
    parts.push((speed, context.style(Meaning::Muted), Some(Command::Speeds)));
    parts
}

fn speed(context: &ScreenContext<'_>, session: &Session) -> String {
    let lab =
        context.active.map(|active| &active.view().lab).filter(|lab| !lab.playback.keeps_speed);
    let speed = match lab.and_then(|lab| lab.wait_speed(session)) {
        Some(speed) => format!("{speed}×"),
        None => session.pace().to_string(),
    };
    speed.replace('×', context.theme.pick("×", "x"))
}

fn state(context: &ScreenContext<'_>, session: &Session) -> (&'static str, &'static str, Meaning) {
    if session.is_in_the_past() {
        (context.theme.pick("◀", "<"), "time-past", Meaning::Warning)
    } else if session.pace().is_paused() {
        (context.theme.pick("‖", "="), "time-paused", Meaning::Busy)
    } else {
        (context.theme.pick("▶", ">"), "time-running", Meaning::Good)
    }
}

/// The column of an instant on a time line that runs from the arrival to the present.
fn column_of(at: SimTime, session: &Session, width: u16) -> u16 {
    let from = session.arrived_at();
    let whole = session.present().since(from).as_micros().max(1);
    let part = at.since(from).as_micros().min(whole);
    (u128::from(part) * u128::from(width - 1) / u128::from(whole)) as u16
}

/// The instant at a column of the screen. Where the line has a mark, it is that of the mark.
pub(crate) fn instant_at(column: u16, session: &Session, track: Rect) -> SimTime {
    let last = track.width - 1;
    let column = column.saturating_sub(track.x);
    if column >= last {
        return session.present();
    }

    let bookmarks = session.bookmarks().iter().map(|(at, _)| *at);
    let mut marks = bookmarks.chain(session.learner_actions());
    marks.find(|at| column_of(*at, session, track.width) == column).unwrap_or_else(|| {
        // Rounded up, so that the knob is drawn in this very column.
        let micros = u128::from(session.elapsed().as_micros()) * u128::from(column);
        session.arrived_at() + SimDuration::from_micros(micros.div_ceil(last.into()) as u64)
    })
}

fn draw_track(context: &ScreenContext<'_>, session: &Session, track: Rect, buffer: &mut Buffer) {
    let theme = context.theme;
    let is_assessment = session.lesson().assessment().is_some();
    let now = column_of(session.now(), session, track.width);
    for x in 0..track.width {
        let (symbol, meaning) = if x <= now {
            (theme.pick("─", "-"), Meaning::Muted)
        } else {
            (theme.pick("┄", "."), Meaning::Frame)
        };
        text::put_at(buffer, track, (x, 0), symbol, theme.style(meaning));
    }

    // Later marks cover earlier ones in the same column.
    for at in session.learner_actions().filter(|at| *at >= session.arrived_at()) {
        let x = column_of(at, session, track.width);
        text::put_at(buffer, track, (x, 0), theme.pick("◆", "^"), theme.style(Meaning::Key));
    }
    for (.., state) in session.present_lesson().goals().filter(|_| !is_assessment) {
        if let GoalState::Reached { at } = state {
            let (x, check) = (column_of(*at, session, track.width), theme.symbol(Meaning::Good));
            text::put_at(buffer, track, (x, 0), check, theme.style(Meaning::Good));
        }
    }
    for (at, _) in session.bookmarks() {
        let x = column_of(*at, session, track.width);
        text::put_at(buffer, track, (x, 0), theme.pick("⚑", "!"), theme.style(Meaning::Busy));
    }
    text::put_at(buffer, track, (now, 0), theme.pick("●", "*"), theme.strong());
}
