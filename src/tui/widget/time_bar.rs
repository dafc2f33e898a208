//! The time bar: the present time, the pace, and the run as a line with bookmarks and actions.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::{Modifier, Style};
use ratatui::text::{Line, Span};

use podlab_engine::SimTime;
use podlab_session::Session;

use super::text;
use crate::screen_context::ScreenContext;
use crate::theme::Meaning;

/// The smallest width of the time line.
const TRACK_MIN: u16 = 12;

pub fn draw(context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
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
            format!("  {}", context.clock(session.now())),
            Style::new().add_modifier(Modifier::BOLD),
        ),
        Span::styled(
            format!(
                "  {}  ",
                session.pace().to_string().replace('×', context.theme.pick("×", "x"))
            ),
            context.style(Meaning::Muted),
        ),
    ]);
    if active.other.is_some() {
        let name = if active.is_fork { "B" } else { "A" };
        line.push_span(Span::styled(
            format!("{} {name}  ", context.text("time-future")),
            context.style(Meaning::Key),
        ));
    }
    text::put(buffer, area, 0, &line);

    let used = line.width() as u16;
    let tail = format!(" {} ", context.clock(session.present()));
    let tail_width = text::width(&tail) as u16;
    let available = area.width.saturating_sub(used + tail_width);
    if available >= TRACK_MIN {
        let track = Rect { x: area.x + used, width: available, ..area };
        draw_track(context, session, track, buffer);
        text::put_at(buffer, area, (used + available, 0), &tail, context.style(Meaning::Muted));
    }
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
