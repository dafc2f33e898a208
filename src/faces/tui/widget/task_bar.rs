//! Draws the [`Task`] between the story and the shell. It has the same height throughout a step.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::style::Modifier;

use podlab_app::guidance::task::{self, Next, Task};
use podlab_app::symbols::Meaning;
use podlab_app::target::{Border, Seen, Target};

use super::text;
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::theme::Surface;
use crate::typeset::line_wrap::{Piece, wrap};

pub(crate) const ROWS_MIN: u16 = 2;
const ROWS_MAX: usize = 5;
/// The label, with a space before and behind it.
const INDENT: u16 = 7;

fn columns(width: u16) -> usize {
    usize::from(width.saturating_sub(INDENT + 1)).max(8)
}

pub(crate) fn rows(context: &ScreenContext<'_>, width: u16) -> u16 {
    let Some(task) = Task::of(context, &Seen::default()) else { return 0 };
    let columns = columns(width);
    let least = |next: &Next| {
        let pieces = ending(context, next, false);
        // This runs whenever the layout is asked for, and wrapping is slow.
        let width: usize = pieces.iter().map(|(words, _)| text::width(words)).sum();
        if width <= columns { 1 } else { wrap(&pieces, columns).len() }
    };

    let possible = task::possible_unmet(context);
    let reserved = possible.map(|sentence| least(&Next::Unmet(sentence.to_owned())));
    let status = reserved.fold(least(&task.next).max(1), usize::max);
    (text::wrap(&task.title, columns).len().max(1) + status).min(ROWS_MAX) as u16
}

/// With `says_not_yet`, a sentence about what is missing begins with these words.
fn ending(context: &ScreenContext<'_>, next: &Next, says_not_yet: bool) -> Vec<Piece> {
    let theme = context.theme;
    let (symbol, sentence, meaning) = match next {
        Next::Nothing => return Vec::new(),
        Next::Unmet(reason) if says_not_yet => {
            let sentence = context.sentence("goal-not-yet", &[("reason", reason)]);
            (theme.pick("○ ", "o "), sentence, Meaning::Busy)
        }
        Next::Unmet(reason) => (theme.pick("○ ", "o "), reason.clone(), Meaning::Busy),
        Next::Advice(text, meaning @ Meaning::Good, _) => {
            (theme.pick("✔ ", "+ "), text.clone(), *meaning)
        }
        Next::Advice(text, meaning, _) => ("", text.clone(), *meaning),
    };

    let words = sentence.replace(['`', '*'], "").replace('\n', " ");
    let style = context.style(meaning).remove_modifier(Modifier::BOLD);
    vec![(format!("{symbol}{}", words.trim()), style)]
}

/// The fullest wording that fits. The earliest parts are left out first, and with them their ticks,
/// which would be counted against the numbers of a task.
fn status(
    context: &ScreenContext<'_>,
    task: &Task,
    columns: usize,
    rows: usize,
) -> Vec<Vec<Piece>> {
    let check = context.theme.symbol(Meaning::Good);
    let met = |omitted: usize| {
        let mut pieces: Vec<Piece> = Vec::new();
        for words in &task.met[omitted..] {
            pieces.push((format!("{check} {words}   "), context.style(Meaning::Good)));
        }
        pieces
    };

    let next = ending(context, &task.next, true);
    for omitted in 0..=task.met.len() {
        let in_one_row = wrap(&[met(omitted), next.clone()].concat(), columns);
        let apart = [wrap(&met(omitted), columns), wrap(&next, columns)].concat();
        if in_one_row.len() == 1 || omitted == task.met.len() && in_one_row.len() <= rows {
            return in_one_row;
        }
        if omitted < task.met.len() && apart.len() <= rows {
            return apart;
        }
    }
    wrap(&ending(context, &task.next, false), columns)
}

pub(crate) fn paint(
    context: &ScreenContext<'_>,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let Some(task) = Task::of(context, &hits.seen) else { return };
    buffer.set_style(area, context.theme.surface(Surface::Task));
    hits.add(area, Target::Pane);
    hits.add(Rect { width: INDENT.min(area.width), ..area }, Target::Border(Border::Shell));
    text::put_at(buffer, area, (1, 0), &context.text(task.label), context.style(Meaning::Key));

    let columns = columns(area.width);
    let title = text::paragraph(&task.title, columns, context.theme.strong());
    let inside = Rect { x: area.x + INDENT, width: area.width.saturating_sub(INDENT), ..area };
    text::put_lines(buffer, inside, &title);

    // Text can be selected, so only the blank rest of the row is a handle too.
    let end = Position::new(title.first().map_or(0, |row| row.width() as u16 + 1), 0);
    hits.add_text(inside, end, inside.width.into(), Target::Border(Border::Shell));

    let taken = (title.len() as u16).clamp(1, area.height.max(1));
    let below = Rect { y: area.y + taken, height: area.height.saturating_sub(taken), ..inside };
    let rows = status(context, &task, columns, below.height.into());
    text::put_lines(buffer, below, &rows.into_iter().map(text::spans).collect::<Vec<_>>());

    if let Next::Advice(_, _, Some(action)) = task.next {
        hits.add(below, Target::Key(action));
    }
}
