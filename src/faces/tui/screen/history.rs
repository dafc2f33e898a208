//! The rows of the history as a table. A click on one shows the cluster as it was then.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::command::Command;
use podlab_app::dashboard::history::History;
use podlab_app::dashboard::scene::Scene;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_app::text::{fit, width};

use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::rule::rule;
use crate::widget::text;

/// Paints a heading, and below it the rows up to the chosen one, or else up to the next to come.
pub(super) fn paint(
    context: &ScreenContext<'_>,
    scene: &Scene<'_>,
    history: &History<'_>,
    chosen: Option<usize>,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let columns = usize::from(area.width);
    let unit = history.total_text(scene, "history-failed").map(|text| (text, Meaning::Muted));
    let has_entries = history.rows.iter().any(|row| row.item.step().is_none());
    let title = context.text(if has_entries { "playback-steps" } else { "history-title" });
    text::put(buffer, area, 0, &rule(context, &title, Vec::from_iter(unit), columns));

    let (all, room) = (history.revealed(), usize::from(area.height.saturating_sub(1)));
    let next = history.latest().map_or(0, |row| row.index + 1) + usize::from(room > 2);
    let end = chosen.map_or(next, |index| index + 2).max(room).min(all.len());
    let rows = &all[end.saturating_sub(room).min(chosen.unwrap_or(end))..end];

    let widest =
        |texts: &mut dyn Iterator<Item = String>| texts.map(|text| width(&text)).max().unwrap_or(0);
    let label_columns = widest(&mut rows.iter().map(|row| row.label(scene)));
    let state_columns = widest(&mut rows.iter().map(|row| row.state(scene).text));
    let figure_columns = widest(&mut rows.iter().map(|row| row.figure(scene))).max(3);
    let title_columns = columns.saturating_sub(label_columns + state_columns + figure_columns + 7);

    for (row, place) in rows.iter().zip(area.rows().skip(1)) {
        let (index, state, figure) = (row.index, row.state(scene), row.figure(scene));
        let is_chosen = chosen == Some(index);
        let meaning = if is_chosen {
            Meaning::Selected
        } else if row.has_begun() {
            Meaning::Text
        } else {
            Meaning::Muted
        };
        let label = match row.number {
            Some(_) => fit(&row.label(scene), label_columns + 1, ""),
            None => format!("{:>label_columns$} ", row.label(scene)),
        };
        let line = context.spans(vec![
            (format!("{} ", context.theme.pointer(is_chosen)), Meaning::Key),
            (label, Meaning::Muted),
            (fit(&row.title(scene), title_columns, context.theme.ellipsis()), meaning),
            (format!(" {}", fit(&state.text, state_columns + 1, "")), state.meaning),
            (" ".repeat(figure_columns - width(&figure)) + &figure, Meaning::Text),
        ]);
        text::put(buffer, place, 0, &line);
        hits.add(place, Target::Key(Command::ShowRow(index)));
    }
}
