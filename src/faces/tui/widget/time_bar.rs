//! The time bar: the present time, the pace, and the run as a line with bookmarks and actions.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::style::{Modifier, Style};
use ratatui::text::{Line, Span};

use podlab_engine::{SimDuration, SimTime};
use podlab_session::Session;

use super::text;
use crate::action::Action;
#[expect(deprecated, reason = "the released path has to resolve")]
pub use crate::compat::drawing::time_bar as draw;
use crate::hit::{HitAreas, Target};
use crate::screen_context::{ScreenContext, minutes_and_seconds};
use crate::theme::Meaning;

/// The smallest width of the time line.
const TRACK_MIN: u16 = 12;

pub(crate) fn paint(
    context: &ScreenContext<'_>,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let (Some(active), Some(session)) = (context.active, context.session()) else { return };
    buffer.set_style(area, context.style(Meaning::Bar));

    // A followed session is paused here, but shows another client's present.
    let is_live =
        !session.is_in_the_past() && context.class.is_some_and(|link| link.follows(session));
    let (symbol, word, meaning) = if is_live {
        (context.theme.pick("●", "*"), "class-time-live", Meaning::Accent)
    } else {
        state(context, session)
    };

    let mut line = Line::from(vec![
        Span::styled(format!(" {symbol} "), context.style(meaning)),
        Span::styled(context.text(word), context.style(meaning)),
        Span::styled(
            format!("  {}", context.session_clock(session.now())),
            Style::new().add_modifier(Modifier::BOLD),
        ),
    ]);
    let speed = format!("  {}  ", speed(context, session));
    let at = Position::new(line.width() as u16, 0);
    hits.add_text(area, Position::ORIGIN, line.width(), Target::AppButton(Action::TogglePause));
    hits.add_text(area, at, text::width(&speed), Target::AppButton(Action::Speeds));
    line.push_span(Span::styled(speed, context.style(Meaning::Muted)));

    if active.other.is_some() {
        let name = if active.is_fork { "B" } else { "A" };
        line.push_span(Span::styled(
            format!("{} {name}  ", context.text("time-future")),
            context.style(Meaning::Key),
        ));
    }
    text::put(buffer, area, 0, &line);

    let used = line.width() as u16;
    let tail = format!(" {} ", context.session_clock(session.present()));
    let tail_width = text::width(&tail) as u16;
    let available = area.width.saturating_sub(used + tail_width);
    if available >= TRACK_MIN {
        let track = Rect { x: area.x + used, width: available, ..area };
        draw_track(context, session, track, buffer);
        hits.add(track, Target::Time);
        text::put_at(buffer, area, (used + available, 0), &tail, context.style(Meaning::Muted));
    }
}

/// The clock, the speed and the line, for a cluster that is only watched.
pub(crate) fn draw_small(context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
    let Some(session) = context.session() else { return };
    let (symbol, _, meaning) = state(context, session);
    let clock = minutes_and_seconds(session.now().since(session.arrived_at()));

    let line = context.spans(vec![
        (format!(" {symbol} "), meaning),
        (clock, Meaning::Text),
        (format!(" {:>3} ", speed(context, session)), Meaning::Muted),
    ]);
    text::put(buffer, area, 0, &line);

    let used = line.width() as u16;
    if let width @ TRACK_MIN.. = area.width.saturating_sub(used + 1) {
        draw_track(context, session, Rect { x: area.x + used, width, ..area }, buffer);
    }
}

fn speed(context: &ScreenContext<'_>, session: &Session) -> String {
    session.pace().to_string().replace('×', context.theme.pick("×", "x"))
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
    let now = column_of(session.now(), session, track.width);
    for x in 0..track.width {
        let (symbol, meaning) = if x <= now {
            (theme.pick("━", "="), Meaning::Accent)
        } else {
            (theme.pick("─", "-"), Meaning::Frame)
        };
        text::put_at(buffer, track, (x, 0), symbol, theme.style(meaning));
    }

    // Later marks cover earlier ones in the same column.
    for at in session.learner_actions().filter(|at| *at >= session.arrived_at()) {
        let x = column_of(at, session, track.width);
        text::put_at(buffer, track, (x, 0), theme.pick("╋", "+"), theme.style(Meaning::Key));
    }
    for (at, _) in session.bookmarks() {
        let x = column_of(*at, session, track.width);
        text::put_at(buffer, track, (x, 0), theme.pick("◆", "o"), theme.style(Meaning::Key));
    }
    text::put_at(buffer, track, (now, 0), theme.pick("●", "O"), theme.style(Meaning::Accent));
}
