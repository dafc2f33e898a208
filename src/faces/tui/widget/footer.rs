//! The footer: the few keys that are of most use now.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};

use podlab_app::keys::footer;
use podlab_app::keys::offer::Key;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;

use super::text;
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;

/// How many keys stand before help and quit. The first two screens have no sheet for the others.
fn keys_max(screen: ScreenName) -> usize {
    match screen {
        _ if screen.has_selection() => 8,
        ScreenName::Roster => 6,
        ScreenName::Home => 5,
        _ => 4,
    }
}

fn width(context: &ScreenContext<'_>, key: &Key) -> usize {
    text::width(&key.name) + 1 + text::width(&context.text(key.hint))
}

/// The columns of a footer that has only help and quit.
pub(crate) fn columns_min(context: &ScreenContext<'_>) -> u16 {
    footer::help_and_quit(context).iter().map(|key| width(context, key) as u16 + 2).sum()
}

/// Draws the first keys that fit, and help and quit in any case.
pub(crate) fn paint(
    context: &ScreenContext<'_>,
    mut keys: Vec<Key>,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    buffer.set_style(area, context.style(Meaning::Bar));
    let gap = if area.width >= 100 { 4 } else { 2 };
    let width = |key: &Key| width(context, key) + gap;

    let last = footer::help_and_quit(context);
    keys.retain(|key| last.iter().all(|it| it.command != key.command));
    let taken: usize = last.iter().map(width).sum();
    let mut room = (usize::from(area.width) + gap).saturating_sub(2 + taken);
    keys.retain(|key| room.checked_sub(width(key)).inspect(|left| room = *left).is_some());
    keys.truncate(keys_max(context.front));

    let mut column = 1;
    for key in keys.into_iter().chain(last) {
        let meaning = if key.is_risky() { Meaning::Warning } else { Meaning::Muted };
        let hint = format!(" {}", context.text(key.hint));
        let line = context.spans(vec![(key.name, Meaning::Key), (hint, meaning)]);

        let rest = Rect { x: area.x + column, width: area.width.saturating_sub(column), ..area };
        text::put(buffer, rest, 0, &line);
        if let Some(target) = key.command.map(Target::Key) {
            hits.add_text(rest, Position::ORIGIN, line.width(), target);
        }
        column += (line.width() + gap) as u16;
    }
}
