//! Draws the [`Picture`] of a cluster in cells. Left is what was asked for; right is where it runs.
//!
//! A [`Drawing`] is the picture at the first [`Density`] that fits its pane. It is a list of texts,
//! tints and wires with their positions, so it can be measured, scrolled and clicked before any
//! cell is painted.
//!
//! | module | its job |
//! |---|---|
//! | [`palette`] [`legend`] | colours and marks; the words are in [`podlab_app::picture`] |
//! | [`plan`] [`sheet`] [`pen`] | where the lanes are; what has been drawn; where the next row goes |
//! | [`folding`] [`bands`] | the order of the rows, and which of them fold; namespaces |
//! | [`lanes`] [`control_plane`] [`quota`] [`gates`] | what lies across the lanes |
//! | [`access`] [`ruler`] | what lies below them |
//! | [`requests`] [`workload`] [`card`] [`claims`] | the rows, where a Pod has room for a card |
//! | [`rows`] [`pod_lines`] [`pod_rows`] [`marks`] | the rows, where it has a line or only a mark |
//! | [`slack`] | the blank rows that keep an overview in place |
//! | [`print`](mod@print) | the same picture as SVG for paper |

mod access;
mod bands;
mod card;
mod claims;
mod control_plane;
mod folding;
mod gates;
mod lanes;
pub(crate) mod legend;
mod marks;

pub(crate) mod palette;
mod pen;
mod plan;
mod pod_lines;
mod pod_rows;
pub(crate) mod print;
mod quota;
mod requests;
mod rows;
mod ruler;
mod sheet;
mod slack;
#[cfg(test)]
mod tests;
mod workload;

use ratatui::buffer::Buffer;
use ratatui::layout::{Rect, Size};

use podlab_app::picture::headline;
use podlab_app::picture::look::Look;
use podlab_app::picture::phrase::Phrase;
use podlab_app::state::preferences::Motion;
use podlab_app::topology_item::TopologyItem;
use podlab_picture::Picture;

use crate::memory::Density;
use crate::theme::Theme;
use folding::Folding;
use pen::Pen;
use plan::{Plan, Widths};
pub(crate) use sheet::Place;
use sheet::{Brush, Sheet};

/// A request moves on by one cell in this time.
const STEP_MICROS: u64 = 150_000;

pub(crate) struct Drawing {
    pub(crate) density: Density,
    sheet: Sheet,
    /// The rows that the sheet is seen through. The headline is below them.
    window: u16,
    /// The row with the names of the lanes, which stays in view.
    header: u16,
    headline: Option<Phrase>,
    /// How far requests have moved.
    step: u64,
}

impl Drawing {
    /// Tries each density from `least` on. If none fits, the densest scrolls.
    pub(crate) fn fit(picture: &Picture, look: &Look<'_>, size: Size, least: Density) -> Self {
        let is_overview = picture.show.overview;
        let window = size.height.saturating_sub(u16::from(look.has_headline));
        let least = if is_overview { least.max(slack::density(picture, window)) } else { least };

        let widths = Widths::of(picture, look);
        let draw = |density| {
            let plan = match is_overview {
                true => Plan::of_overview(picture, size, density),
                false => Plan::new(size, picture.lanes.len(), widths, density),
            };
            let mut pen = Pen::new(picture, look, plan);
            let header = draw_all(&mut pen, widths, window)?;
            Some((density, header, pen.sheet))
        };
        let mut densities = Density::ALL.into_iter().filter(|density| *density >= least);
        let (density, header, sheet) = densities.find_map(draw).expect("the densest scrolls");

        let step =
            if look.motion == Motion::Full { picture.now.as_micros() / STEP_MICROS } else { 0 };
        let headline =
            look.has_headline.then(|| headline::of(picture, look).fit(size.width, look.symbols));
        Self { density, sheet, window, header, headline, step }
    }

    /// Leaves its last rows to something else. What was there can still be scrolled to.
    pub(crate) fn give_up(&mut self, rows: u16) {
        self.window = self.window.saturating_sub(rows);
        // The lanes reach further down than what is in them.
        let filled = self.sheet.texts.iter().map(|(at, _)| at.y + 1).max().unwrap_or(0);
        self.sheet.height = self.sheet.height.min(filled.max(self.window));
    }

    /// The rows of the whole drawing, and those of them that are seen at once.
    pub(crate) fn rows(&self) -> (u16, u16) {
        (self.sheet.height, self.window)
    }

    /// All that can be clicked. A later one covers those before it.
    pub(crate) fn places(&self) -> &[Place] {
        &self.sheet.places
    }

    /// Where an item is drawn. An object may also be named in other places.
    pub(crate) fn area_of(&self, item: &TopologyItem) -> Option<Rect> {
        self.places().iter().find(|place| place.item() == Some(item)).map(|place| place.area)
    }

    /// The first row to show, so that `item` is in view.
    pub(crate) fn top_for(&self, item: Option<&TopologyItem>) -> u16 {
        let row = item.and_then(|item| self.area_of(item)).map_or(0, |area| area.y);
        if row + 1 < self.window || self.sheet.height <= self.window {
            return 0;
        }
        row.saturating_sub(self.window / 2).min(self.sheet.height.saturating_sub(self.window))
    }

    /// Paints the rows from `top` on, and returns the places in view with their areas on the screen.
    pub(crate) fn paint(
        &self,
        theme: Theme,
        selected: Option<&TopologyItem>,
        top: u16,
        area: Rect,
        buffer: &mut Buffer,
    ) -> Vec<Place> {
        let area = area.intersection(buffer.area);
        let window = Rect { height: self.window.min(area.height), ..area };
        let mut brush = Brush { theme, buffer, window, top, pinned: self.header };

        brush.paint(&self.sheet, self.step);
        if let Some(area) = selected.and_then(|item| self.area_of(item)) {
            brush.select(area);
        }
        let places = self.places().iter().filter_map(|place| {
            Some(Place { area: brush.on_screen(place.area)?, spot: place.spot.clone() })
        });
        let places = places.collect();

        if let Some(headline) = self.headline.as_ref().filter(|_| area.height > self.window) {
            palette::paint(headline, theme, area.x, window.bottom(), area.right(), buffer);
        }
        places
    }
}

/// Returns the row with the names of the lanes, or `None` if a denser drawing is needed. The lanes
/// reach down as far as `window` allows.
fn draw_all(pen: &mut Pen<'_>, widths: Widths, window: u16) -> Option<u16> {
    let folding = Folding::new(pen, widths);
    let may_scroll = pen.plan.density == Density::Squeezed;
    if folding.least_rows() >= window && !may_scroll {
        return None;
    }

    control_plane::draw(pen);
    let header = lanes::draw_headers(pen);
    let above_headline = if pen.look.has_headline { pen.plan.density.gap() } else { 0 };
    let below = access::height(pen) + ruler::height(pen) + above_headline;
    folding.draw(pen, window.saturating_sub(below));
    if pen.y + below > window && !may_scroll {
        return None;
    }

    card::draw_straight_request(pen);
    pen.y = pen.y.max(window.saturating_sub(below));
    // Without tints, a line between the lanes would cut the rows that run across them.
    if pen.look.symbols.has_tints || !pen.picture.show.overview {
        lanes::draw_grounds(pen, header);
    }

    let end = pen.y + below;
    access::draw(pen);
    ruler::draw(pen);
    pen.sheet.height = end;
    Some(header)
}
