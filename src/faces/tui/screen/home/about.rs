//! The card at the top of home: what the selected row is, and what enter does.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::style::Modifier;

use podlab_app::command::Command;
use podlab_app::pane::home::about::About;
use podlab_app::pane::home::contents::Listing;
use podlab_app::pane::home::rows::{self, Row, row_title};
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;

use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::text;

/// With fewer rows, the card has no empty ones.
const AIRY_ROWS_MIN: u16 = 10;
const SKIP_ROWS_MIN: u16 = 7;

pub(super) fn paint(
    context: &ScreenContext<'_>,
    row: &Row<'_>,
    listing: Listing,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let theme = context.theme;
    let about = About::of(context, row);
    let columns = usize::from(area.width);
    let gap = u16::from(area.height >= AIRY_ROWS_MIN);

    let badge = if about.is_next { context.text("home-next") + "  " } else { String::new() };
    let place =
        text::cut(&about.place, columns.saturating_sub(text::width(&badge)), theme.ellipsis());
    text::put(
        buffer,
        area,
        0,
        &context.spans(vec![(badge, Meaning::Key), (place, Meaning::Muted)]),
    );
    let title = text::cut(&row_title(context, row), columns, theme.ellipsis());
    text::put_at(buffer, area, (0, 1 + gap), &title, theme.strong());

    let skip =
        rows::skip_name(context.lesson_list, row).map(|_| ('t', "home-skip", Command::SkipToTask));
    // A single list has no cards that lead to the lab and the experiments.
    let has_links = about.is_next && listing == Listing::Everything;
    let lab = has_links.then_some(('x', "lab-home", Command::OpenLab));
    let has_experiments = has_links && !context.course().is_own();
    let experiments =
        has_experiments.then_some(('e', "home-run-experiment", Command::ListExperiments));
    let others = Vec::from_iter(
        lab.into_iter().chain(experiments).chain(skip).filter(|_| area.height >= SKIP_ROWS_MIN),
    );
    let button_row = area.height.saturating_sub(1 + others.len() as u16);
    let room = usize::from(button_row.saturating_sub(2 + gap));
    let mut lines = text::wrap(&about.text.replace('`', ""), columns);
    if lines.len() > room && room > 0 {
        let rest = lines.split_off(room - 1).join(" ");
        lines.push(text::cut(&rest, columns, theme.ellipsis()));
    }
    for (y, line) in (2 + gap..button_row).zip(lines) {
        text::put_at(buffer, area, (0, y), &line, theme.style(Meaning::Text));
    }

    let button = format!(" enter  {} ", about.button);
    let width = text::width(&button);
    let style = theme.style(Meaning::Key).add_modifier(Modifier::REVERSED);
    text::put_at(buffer, area, (0, button_row), &button, style);
    hits.add_text(area, Position::new(0, button_row), width, Target::Button(Command::Enter));
    if width + 2 + text::width(&about.remark) <= columns {
        text::put_at(
            buffer,
            area,
            (width as u16 + 2, button_row),
            &about.remark,
            theme.style(Meaning::Muted),
        );
    }

    for (y, (key, words, action)) in (button_row + 1..).zip(others) {
        let line = context.spans(vec![
            (format!(" {key}  "), Meaning::Key),
            (context.text(words), Meaning::Muted),
        ]);
        text::put(buffer, area, y, &line);
        hits.add_text(area, Position::new(0, y), line.width(), Target::Button(action));
    }
}
