//! The review at home. A wide home has a column with the cards that are due, and what the marks of lessons mean.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::text::{Line, Span};

use podlab_session::review::{Due, Reason};

use super::list::symbol;
use crate::hit::{HitAreas, Target};
use crate::keymap;
use crate::screen_context::ScreenContext;
use crate::state::course::Mark;
use crate::theme::Meaning;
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
    let standing = context.lesson_list.review.standing();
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
        hits.add(Rect { height, ..above }, Target::Button(keymap::REVIEW));
    }

    lines.insert(0, heading);
    text::put_lines(buffer, above, &lines);
}

/// How many cards are due, or else when the next ones come.
pub(super) fn summary(context: &ScreenContext<'_>) -> String {
    let standing = context.lesson_list.review.standing();
    if !standing.due.is_empty() {
        let values = [("count", standing.due.len().into()), ("minutes", standing.minutes().into())];
        return context.locale.with("home-review-due", &values);
    }
    match standing.days_until_any() {
        Some(days) => context.locale.with("home-review-later", &[("days", days.into())]),
        None => context.text("home-review-none"),
    }
}

/// Today's review in one line, if there is any.
pub(super) fn offer(context: &ScreenContext<'_>) -> Option<String> {
    let standing = context.lesson_list.review.standing();
    let values = [("count", standing.due.len().into()), ("minutes", standing.minutes().into())];
    (!standing.due.is_empty()).then(|| context.locale.with("home-review-offer", &values))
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
        hits.add_text(row, Position::ORIGIN, line.width(), Target::Button(keymap::REVIEW));
    }
}

/// Why a card is due.
pub(super) fn reason(context: &ScreenContext<'_>, due: &Due) -> String {
    let id = match due.reason {
        Reason::Solved => "home-due-solved",
        Reason::SolvedWithHelp => "home-due-helped",
        Reason::WrongPrediction => "home-due-mispredicted",
        Reason::MissedInExam => "home-due-exam",
        Reason::Passed => "home-due-passed",
        Reason::Failed => "home-due-failed",
    };
    let when = context.locale.with("home-days-ago", &[("days", due.days_ago.into())]);
    context.sentence(id, &[("when", &when)])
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
