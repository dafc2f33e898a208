//! The first screen of home: a card for each choice, and the tour below them.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};
use ratatui::style::Modifier;
use ratatui::text::Line;

use podlab_app::command::choice::HomeChoice;
use podlab_app::pane::home::choices::Card;
use podlab_app::state::scenario_folder::FolderListing;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;

use super::{header, review, take_rows};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::theme::Surface;
use crate::widget::{pane, text};

/// On a wider terminal, the cards and the tour are centred.
const WIDTH_MAX: u16 = 116;
/// On a narrower terminal, the cards are stacked.
const SIDE_BY_SIDE_WIDTH_MIN: u16 = 66;
/// From this size on, there is space around the cards and inside them.
const ROOMY_WIDTH_MIN: u16 = 100;
const ROOMY_HEIGHT_MIN: u16 = 30;

const CARD_ROWS: u16 = 11;
const ROOMY_CARD_ROWS: u16 = 14;
const TWO_LINE_PURPOSE_WIDTH_MIN: u16 = 32;
const TOUR_WIDTH_MIN: u16 = 60;
const TOUR_ROWS_MIN: u16 = 9;
/// With its frame.
const TOUR_ROWS_MAX: u16 = 16;

struct Areas {
    header: Rect,
    cards: [Rect; 3],
    review: Rect,
    /// Empty if the tour has no frame.
    tour_frame: Rect,
    tour: Option<Rect>,
    is_roomy: bool,
}

impl Areas {
    fn new(area: Rect) -> Self {
        let is_roomy = area.width >= ROOMY_WIDTH_MIN && area.height >= ROOMY_HEIGHT_MIN;
        let gap = u16::from(is_roomy);
        let mut rest = area;
        let header = take_rows(&mut rest, 1);

        let width = area.width.saturating_sub(2).min(WIDTH_MAX);
        rest = Rect { x: area.x + (area.width - width) / 2, width, ..rest };
        let spare_rows = rest.height.saturating_sub(ROOMY_CARD_ROWS + 1 + TOUR_ROWS_MAX);
        take_rows(&mut rest, gap * (spare_rows / 3).max(1));

        let cards = if area.width >= SIDE_BY_SIDE_WIDTH_MIN {
            let rows = if is_roomy { ROOMY_CARD_ROWS } else { CARD_ROWS };
            side_by_side(take_rows(&mut rest, rows), gap)
        } else {
            let rows = (rest.height.saturating_sub(1) / 3).clamp(1, CARD_ROWS);
            HomeChoice::ALL.map(|_| take_rows(&mut rest, rows))
        };
        let review = take_rows(&mut rest, 1);

        let below = take_rows(&mut rest, TOUR_ROWS_MAX);
        let has_frame = below.height >= TOUR_ROWS_MIN + 2;
        let tour = below.inner(Margin::new(1 + gap, has_frame.into()));
        let has_tour = tour.width >= TOUR_WIDTH_MIN && tour.height >= TOUR_ROWS_MIN;
        let tour_frame = if has_tour && has_frame { below } else { Rect::ZERO };
        Self { header, cards, review, tour_frame, tour: has_tour.then_some(tour), is_roomy }
    }
}

/// Three cards that fill `area`, with `gap` columns between them.
fn side_by_side(area: Rect, gap: u16) -> [Rect; 3] {
    let left_edge = |index: u16| area.x + (area.width + gap) * index / 3;
    [0, 1, 2].map(|index| {
        let x = left_edge(index);
        Rect { x, width: left_edge(index + 1) - x - gap, ..area }
    })
}

pub(super) fn tour_area(area: Rect) -> Option<Rect> {
    Areas::new(area).tour
}

pub(super) fn paint(
    context: &ScreenContext<'_>,
    selected: HomeChoice,
    files: &FolderListing,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let areas = Areas::new(area);
    header::paint(context, None, areas.header, buffer, hits);

    for (index, (choice, place)) in HomeChoice::ALL.into_iter().zip(areas.cards).enumerate() {
        let view = CardView {
            card: choice.card(context, files),
            number: index + 1,
            is_selected: choice == selected,
            is_roomy: areas.is_roomy,
        };
        view.paint(context, place, buffer);
        hits.add(place, Target::Choice(index));
    }

    let review = areas.review.inner(Margin::new(1 + u16::from(areas.is_roomy), 0));
    review::paint_offer(context, review, buffer, hits);
    if !areas.tour_frame.is_empty() {
        let caption = context.text("home-tour");
        pane::frame(buffer, areas.tour_frame, context.theme, &caption, pane::Focus::Elsewhere);
    }
}

struct CardView {
    card: Card,
    /// The key that opens it.
    number: usize,
    is_selected: bool,
    is_roomy: bool,
}

impl CardView {
    fn paint(&self, context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
        let theme = context.theme;
        if area.height < 3 {
            return text::put(buffer, area, 0, &self.heading(context));
        }

        let border = context.style(if self.is_selected { Meaning::Key } else { Meaning::Frame });
        let inside = pane::framed(buffer, area, theme, &Line::default(), border);
        let surface = if self.is_selected { Surface::Task } else { Surface::Story };
        buffer.set_style(inside, theme.surface(surface));

        let gap = u16::from(self.is_roomy);
        let mut rest = inside.inner(Margin::new(1 + gap, 0));
        take_rows(&mut rest, gap);
        text::put(buffer, take_rows(&mut rest, 1), 0, &self.heading(context));
        take_rows(&mut rest, gap);

        // Every purpose gets the same number of rows, so that the facts line up.
        let columns = usize::from(rest.width);
        let purpose = text::paragraph(&self.card.purpose, columns, context.style(Meaning::Text));
        let usual_rows = if rest.width >= TWO_LINE_PURPOSE_WIDTH_MIN { 3 } else { 4 };
        let purpose_rows = (purpose.len() as u16).max(usual_rows);
        text::put_lines(buffer, take_rows(&mut rest, purpose_rows), &purpose);

        let facts = take_rows(&mut rest, 3);
        text::put_lines(buffer, facts, &self.facts(context, facts));
        take_rows(&mut rest, gap);

        if self.is_selected {
            let button = format!(" enter  {} ", context.text("home-open"));
            let style = context.style(Meaning::Key).add_modifier(Modifier::REVERSED);
            text::put_at(buffer, rest, (0, 0), &button, style);
        }
    }

    fn heading(&self, context: &ScreenContext<'_>) -> Line<'static> {
        let theme = context.theme;
        // Without tints, brackets mark the selection, as they do in tabs.
        let title = match self.is_selected && !theme.has_tints() {
            true => format!("[{}]", self.card.title),
            false => format!(" {}", self.card.title),
        };
        text::spans(vec![
            (format!("{} ", self.number), context.style(Meaning::Key)),
            (title, theme.strong()),
        ])
    }

    /// The last line that fits takes the rest, with an ellipsis.
    fn facts(&self, context: &ScreenContext<'_>, area: Rect) -> Vec<Line<'static>> {
        let (columns, rows) = (usize::from(area.width), usize::from(area.height));
        let mut lines = text::wrap(&self.card.facts.join("\n"), columns);
        if lines.len() > rows && rows > 0 {
            let rest = lines.split_off(rows - 1).join(" ");
            lines.push(text::cut(&rest, columns, context.theme.ellipsis()));
        }
        lines.into_iter().map(|line| context.line(line, Meaning::Muted)).collect()
    }
}
