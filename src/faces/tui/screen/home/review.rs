//! The review at home. A wide home has a column with the cards that are due, and what the marks of lessons mean.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::text::{Line, Span};

use podlab_app::command::Command;
use podlab_app::pane::home::review::{offer, reason, summary};
use podlab_app::state::course::Mark;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_session::review::Due;

use super::list::symbol;
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::text;

const LEGEND: [(Mark, &str); 4] = [
    (Mark::Mastered, "home-mark-mastered"),
    (Mark::Solved, "home-mark-solved"),
    (Mark::Begun, "home-mark-begun"),
    (Mark::NotYet, "home-mark-not-yet"),
];
/// A card has a title, a reason, and an empty row.
const CARD_ROWS: usize = 3;

pub(super) fn paint(
    context: &ScreenContext<'_>,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let standing = context.lesson_list.review().standing();
    let columns = usize::from(area.width);
    let muted = context.style(Meaning::Muted);

    let legend_top = area.height.saturating_sub(LEGEND.len() as u16);
    for (row, (mark, id)) in (legend_top..).zip(LEGEND) {
        let pieces = vec![symbol(context, mark), (context.text(id), Meaning::Muted)];
        text::put(buffer, area, row, &context.spans(pieces));
    }

    let above = Rect { height: legend_top.saturating_sub(1), ..area };
    let mut heading = Line::from(Span::styled(context.text("home-review"), context.theme.strong()));
    let mut lines = vec![Line::default()];
    if standing.due.is_empty() {
        lines.extend(text::paragraph(&summary(context), columns, muted));
    } else {
        heading.extend(context.line(format!("  {}", summary(context)), Meaning::Busy));

        let room = usize::from(above.height).saturating_sub(2 + 1) / CARD_ROWS;
        lines.extend(standing.due.iter().take(room).flat_map(|due| card(context, due, columns)));
        lines.push(context.spans(vec![
            ("r  ".to_owned(), Meaning::Key),
            (context.text("home-review-start"), Meaning::Text),
        ]));
        let height = above.height.min(lines.len() as u16 + 1);
        hits.add(Rect { height, ..above }, Target::Button(Command::Review));
    }

    lines.insert(0, heading);
    text::put_lines(buffer, above, &lines);
}

/// For a home without room for the column.
pub(super) fn paint_offer(
    context: &ScreenContext<'_>,
    row: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    if let Some(offer) = offer(context) {
        let line = context.spans(vec![(" r  ".to_owned(), Meaning::Key), (offer, Meaning::Busy)]);
        text::put(buffer, row, 0, &line);
        hits.add_text(row, Position::ORIGIN, line.width(), Target::Button(Command::Review));
    }
}

fn card(context: &ScreenContext<'_>, due: &Due, columns: usize) -> [Line<'static>; CARD_ROWS] {
    let cut = |words: &str| text::cut(words, columns.saturating_sub(2), context.theme.ellipsis());

    [
        context.spans(vec![
            (context.theme.pick("↻ ", "@ ").to_owned(), Meaning::Busy),
            (cut(due.card.title.get(context.language())), Meaning::Text),
        ]),
        context.line(format!("  {}", cut(&reason(context, due))), Meaning::Muted),
        Line::default(),
    ]
}
