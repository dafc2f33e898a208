//! Draws the grace period of a terminating Pod as a ruler below the lanes.

use ratatui::layout::Rect;

use podlab_app::picture::ink::Ink;
use podlab_app::picture::lanes::is_dead;
use podlab_app::picture::phrase::Phrase;
use podlab_app::picture::ruler::{Signal, kill, name, state};
use podlab_engine::{SimDuration, SimTime};
use podlab_picture::ruler::Ruler;
use podlab_picture::{Mark, Picture};

use super::palette::Tint;
use super::pen::Pen;
use crate::memory::Density;

const SCALE_WIDTH_MIN: u16 = 24;
/// A Pod that exits at once is gone within this time. Its grace period begins on a whole second.
const PROMPT_EXIT: SimDuration = SimDuration::from_secs(2);

fn shown<'a>(pen: &Pen<'a>) -> Option<&'a Ruler> {
    let has_room =
        pen.plan.density <= Density::Marks && pen.plan.across(0).width >= SCALE_WIDTH_MIN;
    let ruler = pen.picture.ruler.as_ref().filter(|_| has_room)?;
    (!pen.picture.show.overview || is_lasting(pen.picture, ruler)).then_some(ruler)
}

/// Whether it is worth moving other rows for: the Pod takes its time, and its node can end it.
fn is_lasting(picture: &Picture, ruler: &Ruler) -> bool {
    let pod = picture.pods().find(|pod| pod.id == ruler.pod);
    let lane = pod.and_then(|pod| picture.lanes.get(pod.lane?));
    let is_reachable = lane.is_none_or(|lane| !is_dead(lane));
    is_reachable && picture.now >= ruler.grace.from + PROMPT_EXIT
}

/// The third row names the phases.
fn rows(pen: &Pen<'_>) -> u16 {
    if matches!(pen.plan.density, Density::Lean | Density::Flat) { 2 } else { 3 }
}

pub(super) fn height(pen: &Pen<'_>) -> u16 {
    shown(pen).map_or(0, |_| rows(pen) + pen.plan.density.gap())
}

pub(super) fn draw(pen: &mut Pen<'_>) {
    let Some(ruler) = shown(pen) else { return };
    let look = pen.look;
    pen.gap();
    let y = pen.y;
    let area = Rect::new(0, y, pen.plan.width, rows(pen));
    pen.sheet.fills.push((area, Tint::Band));

    let name = name(pen.picture, look, ruler);
    let head = look.mark(Mark::Terminating).and(Ink::Strong.say(name));
    let seconds = ruler.grace.until.since(ruler.grace.from).as_secs();
    let grace = |text| Ink::Muted.say(look.counted(text, seconds));

    pen.indent = 1;
    pen.line(head.clone().and(state(look, ruler)).or(head), Some(&ruler.pod));
    pen.line(grace("picture-grace-period").or(grace("picture-grace")), None);
    pen.indent = 0;

    let across = pen.plan.across(y);
    draw_scale(pen, ruler, Rect { width: across.width - 1, ..across });
}

/// `scale` is the first of its rows.
fn draw_scale(pen: &mut Pen<'_>, ruler: &Ruler, scale: Rect) {
    let look = pen.look;
    let symbols = look.symbols;
    let now = pen.picture.now;
    let last = scale.width - 1;
    let offset = |at: SimTime| {
        let whole = ruler.grace.until.since(ruler.grace.from).as_millis().max(1);
        let gone = at.max(ruler.grace.from).since(ruler.grace.from).as_millis().min(whole);
        (gone * u64::from(last) / whole) as u16
    };
    let Signal { at: signal_at, words: signal, after } = Signal::of(pen.picture, look, ruler);
    let signal_offset = signal_at.filter(|_| ruler.has_pre_stop).map_or(0, offset);

    let line = (0..=last).fold(Phrase::default(), |line, cell| {
        line.join(match cell {
            _ if cell == offset(now) => Ink::Busy.say(symbols.pick("●", "*")),
            _ if cell == last => Ink::Bad.say(symbols.pick("┨", "|")),
            0 => Ink::Busy.say(symbols.pick("┝", "|")),
            _ if cell == signal_offset => Ink::Busy.say(symbols.pick("╂", "+")),
            _ if cell < offset(now) => Ink::Busy.say(symbols.pick("━", "=")),
            _ => Ink::Faint.say(symbols.pick("─", "-")),
        })
    });
    pen.write(Rect { y: scale.y + 1, ..scale }, line);

    // The words of the signal stand at its tick, unless those before or behind them are in the way.
    let kill = look.countdown(&ruler.pod.0).unwrap_or_else(|| kill(pen.picture, look, ruler));
    let kill = pen.write_right(
        Rect { x: scale.x + scale.width / 2, width: scale.width.div_ceil(2), ..scale },
        kill,
    );
    let end = kill.x.saturating_sub(1);
    let mut x = (scale.x + signal_offset).min(end.saturating_sub(signal.width())).max(scale.x);

    let deleted = Ink::Muted.say(look.word("picture-deleted"));
    if x > scale.x + deleted.width() {
        pen.write(scale, deleted);
    }
    pen.write(Rect { x, width: end.saturating_sub(x), ..scale }, signal);

    if rows(pen) < 3 {
        return;
    }
    let below = Rect { y: scale.y + 2, ..scale };
    if ruler.has_pre_stop {
        x = x.max(pen.write(below, Ink::Busy.say("preStop")).right() + 2);
    }
    if signal_at.is_some() {
        let rest = Rect { x, width: scale.right().saturating_sub(x), ..below };
        pen.write(rest, Ink::Muted.say(look.word(after)).whole(rest.width).unwrap_or_default());
    }
}
