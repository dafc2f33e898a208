//! The cluster as the dashboard shows it. Unlike a [`Drawing`](super::Drawing), it keeps its style
//! and the order of its rows whatever breaks, and the machines and quotas never scroll out of sight.
//!
//! `spacing` decides how many rows each workload gets. `machines` draws the masters and the nodes,
//! `workloads` the Services and Pods, and `storage` the PVCs and quotas.

mod machines;
mod spacing;
mod storage;
mod workloads;

use ratatui::buffer::Buffer;
use ratatui::layout::{Rect, Size};

use podlab_app::dashboard::scene::Scene;
use podlab_app::picture::ink::Ink;
use podlab_app::picture::phrase::Phrase;
use podlab_app::picture::words::short_kind;
use podlab_app::state::preferences::Motion;
use podlab_app::topology_item::TopologyItem;
use podlab_picture::{Id, Picture};

use super::pen::Pen;
use super::plan::{Density, Plan};
use super::sheet::{Brush, Sheet};
use super::{Place, STEP_MICROS, marks, palette};
use crate::theme::Theme;
use crate::widget::scroll;
use spacing::Spacing;

/// The column of labels, with the pointer before it and the gap behind it.
const LEFT_MIN: u16 = 23;
const NARROW_LEFT: u16 = 18;
const LEFT_MAX: u16 = 40;
/// The labels grow only while the lanes keep this pitch.
const PITCH_WANTED: u16 = 17;
const PITCH_MAX: u16 = 44;
/// `deploy ` and ` 10/10`.
const KIND_COLUMNS: usize = 7;
const FIGURE_COLUMNS: u16 = 6;

pub(crate) struct Overview {
    sheet: Sheet,
    /// The rows above and below the part that scrolls.
    head: u16,
    foot: u16,
    window: u16,
    /// How far requests have moved along the wires.
    step: u64,
}

impl Overview {
    pub(crate) fn draw(scene: &Scene<'_>, size: Size) -> Self {
        let (picture, look) = (&scene.picture, scene.look());
        let mut pen = Pen::new(picture, &look, plan(picture, size));
        pen.indent = 1;

        let is_roomy = spacing::is_roomy(picture, size.height);
        let header = machines::draw(&mut pen, scene, is_roomy);
        let head = pen.y;

        let quotas = storage::Quotas::of(picture);
        let foot = quotas.rows();
        let spacing =
            Spacing::of(picture, is_roomy, pen.plan, size.height.saturating_sub(head + foot));
        workloads::draw(&mut pen, scene, &spacing);

        if pen.y + foot < size.height {
            pen.y = if foot == 0 {
                size.height
            } else {
                pen.y.max(size.height - foot - u16::from(is_roomy))
            };
        }
        if look.symbols.has_tints {
            super::lanes::draw_grounds(&mut pen, header);
        }
        quotas.draw(&mut pen);

        let step =
            if look.motion == Motion::Full { picture.now.as_micros() / STEP_MICROS } else { 0 };
        let sheet = Sheet { height: pen.y, ..pen.sheet };
        Self { sheet, head, foot, window: size.height, step }
    }

    pub(crate) fn places(&self) -> &[Place] {
        &self.sheet.places
    }

    fn area_of(&self, item: Option<&TopologyItem>) -> Option<Rect> {
        self.places()
            .iter()
            .find(|place| item.is_some() && place.item() == item)
            .map(|place| place.area)
    }

    /// The rows of the workloads, and how many of them are in sight.
    fn middle(&self) -> (u16, u16) {
        let rows = self.sheet.height.saturating_sub(self.head + self.foot);
        (rows, rows.min(self.window.saturating_sub(self.head + self.foot)))
    }

    /// Scrolls from `top` only as far as it takes to show the selection.
    pub(crate) fn top_for(&self, selected: Option<&TopologyItem>, top: u16) -> u16 {
        let (rows, seen) = self.middle();
        let row = self.area_of(selected).and_then(|area| area.y.checked_sub(self.head));
        let top = match row.filter(|row| *row < rows) {
            Some(row) => {
                top.max((row + 2).saturating_sub(seen)).min(row.saturating_sub(u16::from(seen > 2)))
            }
            None => top,
        };
        top.min(rows - seen)
    }

    /// Returns the places in sight, with their areas on the screen.
    pub(crate) fn paint(
        &self,
        theme: Theme,
        selected: Option<&TopologyItem>,
        top: u16,
        area: Rect,
        buffer: &mut Buffer,
    ) -> Vec<Place> {
        let area = area.intersection(buffer.area);
        let (rows, seen) = self.middle();
        let part = |y: u16, height| Rect { y: area.y + y, height, ..area }.intersection(area);
        let windows = [
            (part(0, self.head), 0),
            (part(self.head, seen), self.head + top),
            (part(self.head + seen, self.foot), self.head + rows),
        ];

        let mut places = Vec::new();
        let mut chosen = None;
        for (window, top) in windows {
            let mut brush = Brush { theme, buffer, window, top, pinned: u16::MAX };
            brush.paint(&self.sheet, self.step);
            chosen = chosen.or_else(|| brush.on_screen(self.area_of(selected)?));
            let on_screen = |place: &Place| {
                Some(Place { area: brush.on_screen(place.area)?, spot: place.spot.clone() })
            };
            places.extend(self.places().iter().filter_map(on_screen));
        }

        if let Some(chosen) = chosen {
            point_at(theme, chosen, area, buffer);
        }
        let bar = Rect { width: area.width.saturating_sub(1), ..windows[1].0 };
        scroll::bar(buffer, bar, theme, top.into(), rows.into());
        places
    }
}

/// Colour alone does not show the selection, so it also gets a pointer.
fn point_at(theme: Theme, chosen: Rect, pane: Rect, buffer: &mut Buffer) {
    buffer.set_style(chosen, palette::selection(theme));
    if chosen.x == pane.x || buffer[(chosen.x - 1, chosen.y)].symbol() != " " {
        return;
    }

    let margin = Rect { x: chosen.x - 1, width: 1, ..chosen };
    if theme.has_tints() {
        buffer.set_style(margin, palette::selection(theme));
    }
    buffer[margin.as_position()]
        .set_symbol(theme.pointer(true))
        .set_style(theme.style(podlab_app::symbols::Meaning::Key));
}

/// The columns depend on the names of the user's workloads, and not on their health.
fn plan(picture: &Picture, size: Size) -> Plan {
    let (width, lanes) = (size.width.saturating_sub(1), picture.lanes.len().max(1) as u16);
    let own = picture.bands.iter().filter(|band| !band.is_system).flat_map(|band| band.workloads());
    let name =
        own.map(|workload| workload.id.name.len().min(LEFT_MAX.into()) as u16).max().unwrap_or(0);

    let least = if width >= 70 { LEFT_MIN } else { NARROW_LEFT };
    let wanted = (name + KIND_COLUMNS as u16 + FIGURE_COLUMNS + 3).max(width / 4 + 3);
    let left = wanted.min(width.saturating_sub(lanes * PITCH_WANTED)).clamp(least, LEFT_MAX);
    let pitch = ((width + 1).saturating_sub(left) / lanes).clamp(2, PITCH_MAX);
    Plan {
        density: Density::Lean,
        width,
        left,
        pitch,
        has_cards: false,
        has_system: false,
        is_tall: false,
    }
}

fn draw_namespace(pen: &mut Pen<'_>, name: &str) {
    let heading = Ink::Muted.say("namespace").and(Ink::Plain.say(name));
    pen.write(Rect { width: pen.plan.width, ..pen.label(pen.y) }, heading);
    pen.y += 1;
}

/// Writes a label and a figure into the column of labels, and makes it stand for the object.
fn draw_label(pen: &mut Pen<'_>, id: &Id, label: Phrase, figure: Phrase) {
    marks::draw_label(pen, label, figure, None);
    pen.place(pen.label(pen.y), id);
}

/// `deploy web`, with the names of all kinds in one column if there is room.
fn label(id: &Id, kind_ink: Ink) -> Phrase {
    let (kind, name) = (short_kind(id.kind), Ink::Strong.say(&*id.name));
    let aligned = kind_ink.say(format!("{kind:KIND_COLUMNS$}")).join(name.clone());
    aligned.or(kind_ink.say(kind).and(name.clone())).or(name)
}

/// The second row of a card starts below its name, unless it needs the columns of the mark too.
fn below_name(words: Phrase) -> Phrase {
    words.each(|wording| Ink::Plain.say("  ").join(wording.clone()).or(wording))
}
