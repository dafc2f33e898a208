//! Draws [`page`](podlab_app::screen::home::page) in a terminal.

use std::sync::Arc;

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};

use podlab_app::pane::home::contents::Listing;
use podlab_app::pane::home::rows::Row;
use podlab_app::screen::home::page::Page;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;

use super::list::List;
use super::{about, header, review, take_rows};
use crate::hit::HitAreas;
use crate::screen::{Draw, PreviewPlace};
use crate::screen_context::ScreenContext;
use crate::theme::Surface;
use crate::widget::text;

/// From this width on, the review has a column of its own.
const WIDE_MIN: u16 = 110;
const REVIEW_WIDTH: u16 = 40;
/// From this height on, the parts have empty rows between them.
const HIGH_MIN: u16 = 30;
/// A smaller home has no room for the cluster.
const PREVIEW_WIDTH_MIN: u16 = 78;
const PREVIEW_HEIGHT_MIN: u16 = 20;

impl Draw for Page {
    fn preview_place(&self, context: &ScreenContext<'_>, area: Rect) -> Option<PreviewPlace> {
        let rows = self.rows(context);
        let lesson = match self.selected(&rows).map(|index| &rows[index]) {
            Some(Row::Lesson(lesson) | Row::Experiment(lesson) | Row::Sandbox(lesson))
                if self.has_picked && !lesson.spec().manifests.is_empty() =>
            {
                Some(Arc::clone(lesson))
            }
            Some(Row::File(_)) => return None,
            _ => None,
        };
        Some(PreviewPlace { area: Areas::new(area, self).preview?, lesson })
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let areas = Areas::new(area, self);
        header::paint(context, Some(self.listing()), areas.header, buffer, hits);

        let rows = self.rows(context);
        let selected = self.selected(&rows);
        buffer.set_style(areas.card, context.theme.surface(Surface::Task));
        hits.add(areas.card, Target::Pane);
        if let Some(selected) = selected {
            about::paint(context, &rows[selected], self.listing(), areas.about, buffer, hits);
        }

        if areas.review.is_none() && self.listing().has_course() {
            review::paint_offer(context, areas.offer, buffer, hits);
        }
        if let Some(column) = areas.review {
            review::paint(context, column, buffer, hits);
            let rule = Rect { x: area.x + REVIEW_WIDTH, width: 1, ..column };
            for row in 0..rule.height {
                text::put_at(
                    buffer,
                    rule,
                    (0, row),
                    context.theme.pick("│", "|"),
                    context.style(Meaning::Frame),
                );
            }
        }

        let first = self.first(&rows, areas.list.height.into());
        self.top.set(Some(first));
        let list =
            List { rows: &rows, first, selected, search: &self.search, listing: self.listing() };
        list.paint_heading(context, areas.heading, buffer);
        list.paint(context, areas.list, buffer, hits);
    }
}

/// The parts of the screen.
struct Areas {
    header: Rect,
    /// The ground of the next two.
    card: Rect,
    about: Rect,
    preview: Option<Rect>,
    /// The review has this row, or else a column.
    offer: Rect,
    review: Option<Rect>,
    heading: Rect,
    list: Rect,
}

impl Areas {
    fn new(area: Rect, page: &Page) -> Self {
        let has_course = page.listing().has_course();
        let gap = u16::from(area.height >= HIGH_MIN);
        let mut rest = area;
        let header = take_rows(&mut rest, 1);
        let card = take_rows(&mut rest, if gap > 0 { 13 } else { (area.height / 2).min(9) });
        let offer = take_rows(&mut rest, 1);

        let mut about = card.inner(Margin::new(1 + gap, gap));
        let is_scenario_list = page.listing() == Listing::Scenarios;
        let width_min = if is_scenario_list { WIDE_MIN } else { PREVIEW_WIDTH_MIN };
        let has_preview = area.width >= width_min && area.height >= PREVIEW_HEIGHT_MIN;
        let preview = has_preview.then(|| {
            let width = about.width * 11 / 20;
            let preview = Rect { x: about.right() - width, width, ..about };
            about.width -= width + 2;
            preview
        });

        let review = (has_course && area.width >= WIDE_MIN && gap > 0).then(|| {
            let review = Rect { x: rest.x + 2, width: REVIEW_WIDTH - 3, ..rest };
            rest =
                Rect { x: rest.x + REVIEW_WIDTH + 1, width: rest.width - REVIEW_WIDTH - 1, ..rest };
            Rect { height: review.height.saturating_sub(1), ..review }
        });
        let has_heading = has_course || !page.search.is_empty();
        let heading = take_rows(&mut rest, if has_heading { 1 + gap } else { 0 });
        Self { header, card, about, preview, offer, review, heading, list: rest }
    }
}
