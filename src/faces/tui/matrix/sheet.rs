//! What has been drawn, on a sheet as high as it needs; and the brush that paints a part of it.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};

use podlab_app::picture::ink::Ink;
use podlab_app::picture::phrase::Phrase;
use podlab_app::picture::spot::Spot;
use podlab_app::topology_item::TopologyItem;
use podlab_engine::SortedMap;

use super::palette::{self, Tint};
use crate::matrix::palette::InkStyle;
use crate::theme::Theme;

/// Every so many cells of a wire, there is a request.
const DOT_SPACING: u64 = 6;

pub(super) const UP: u8 = 1;
pub(super) const DOWN: u8 = 2;
pub(super) const LEFT: u8 = 4;
pub(super) const RIGHT: u8 = 8;
/// By the directions in which a wire leaves a cell.
const HEAVY: [&str; 16] =
    [" ", "┃", "┃", "┃", "━", "┛", "┓", "┫", "━", "┗", "┏", "┣", "━", "┻", "┳", "╋"];
const LIGHT: [&str; 16] =
    [" ", "│", "│", "│", "─", "╯", "╮", "┤", "─", "╰", "╭", "├", "─", "┴", "┬", "┼"];

#[derive(Clone, Debug)]
pub(crate) struct Place {
    pub(crate) area: Rect,
    pub(crate) spot: Spot,
}

impl Place {
    pub(crate) fn item(&self) -> Option<&TopologyItem> {
        match &self.spot {
            Spot::Item(item) => Some(item),
            Spot::Client => None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Wire {
    Idle,
    /// Requests of this colour flow along it.
    Busy(Ink),
    /// The learner's own request has taken it.
    Yours,
    /// A Service that has no row of its own.
    Slim,
    Thin,
    /// A way that was tried, and does not lead on.
    Dashed(Ink),
}

/// Later parts are painted over earlier ones.
#[derive(Default)]
pub(super) struct Sheet {
    pub(super) height: u16,
    pub(super) grounds: Vec<(Rect, Tint)>,
    pub(super) fills: Vec<(Rect, Tint)>,
    /// By column and row.
    pub(super) wires: SortedMap<(u16, u16), (u8, Wire)>,
    pub(super) texts: Vec<(Position, Phrase)>,
    pub(super) places: Vec<Place>,
}

impl Sheet {
    /// A wire in one row, with both ends. Wires that meet are joined.
    pub(super) fn across(&mut self, y: u16, from: u16, to: u16, wire: Wire) {
        for x in from..to {
            self.join(x, y, RIGHT, wire);
            self.join(x + 1, y, LEFT, wire);
        }
    }

    pub(super) fn down(&mut self, x: u16, from: u16, to: u16, wire: Wire) {
        for y in from..to {
            self.join(x, y, DOWN, wire);
            self.join(x, y + 1, UP, wire);
        }
    }

    /// Turns the wire in a cell down, towards the row below.
    pub(super) fn branch_down(&mut self, x: u16, y: u16, wire: Wire) {
        self.join(x, y, DOWN, wire);
    }

    /// The column from which a row has no text, card or wire until `x`.
    pub(super) fn free_before(&self, x: u16, y: u16) -> u16 {
        let texts = self.texts.iter().map(|(at, it)| Rect::new(at.x, at.y, it.width(), 1));
        let wires = self.wires.iter().map(|(&(x, y), _)| Rect::new(x, y, 1, 1));
        let all = texts.chain(wires).chain(self.fills.iter().map(|(area, _)| *area));
        all.filter(|it| it.intersects(Rect::new(0, y, x, 1))).map(Rect::right).max().unwrap_or(0)
    }

    fn join(&mut self, x: u16, y: u16, direction: u8, wire: Wire) {
        let (directions, kind) = self.wires.entry((x, y)).or_insert((0, wire));
        // A dashed wire passes behind any other.
        match (*kind, wire) {
            (Wire::Dashed(_), Wire::Dashed(_)) => {}
            (_, Wire::Dashed(_)) => return,
            (Wire::Dashed(_), _) => (*directions, *kind) = (0, wire),
            _ => {}
        }
        *directions |= direction;
        if matches!(wire, Wire::Busy(_) | Wire::Yours) && *kind != Wire::Yours {
            *kind = wire;
        }
    }
}

/// Paints the rows of a sheet from `top` on into `window`.
pub(super) struct Brush<'b> {
    pub(super) theme: Theme,
    pub(super) buffer: &'b mut Buffer,
    pub(super) window: Rect,
    pub(super) top: u16,
    /// Once this row has scrolled out, it takes the place of the first.
    pub(super) pinned: u16,
}

impl Brush<'_> {
    fn row(&self, y: u16) -> Option<u16> {
        let row = match y.checked_sub(self.top) {
            _ if y == self.pinned && self.top > y => 0,
            Some(0) if self.top > self.pinned => return None,
            row => row?,
        };
        (row < self.window.height).then(|| self.window.y + row)
    }

    /// The part of an area of the sheet that is in view.
    pub(super) fn on_screen(&self, area: Rect) -> Option<Rect> {
        let mut rows = (area.top()..area.bottom()).filter_map(|y| self.row(y));
        let first = rows.next()?;
        let height = rows.next_back().unwrap_or(first) + 1 - first;
        let shifted = Rect::new(self.window.x.saturating_add(area.x), first, area.width, height);
        Some(shifted.intersection(self.window)).filter(|area| !area.is_empty())
    }

    pub(super) fn paint(&mut self, sheet: &Sheet, step: u64) {
        for (area, tint) in sheet.grounds.iter().chain(&sheet.fills) {
            self.fill(*area, *tint);
        }
        for (&(x, y), &(directions, wire)) in sheet.wires.iter() {
            let has_dot = (u64::from(x) + u64::from(y)) % DOT_SPACING == step % DOT_SPACING;
            let (symbol, ink) = wire_symbol(self.theme, directions, wire, has_dot);
            self.put(x, y, symbol, ink);
        }
        for (at, phrase) in &sheet.texts {
            if let Some(y) = self.row(at.y) {
                let x = self.window.x.saturating_add(at.x);
                palette::paint(phrase, self.theme, x, y, self.window.right(), self.buffer);
            }
        }
    }

    pub(super) fn select(&mut self, area: Rect) {
        if let Some(area) = self.on_screen(Rect { height: 1, ..area }) {
            self.buffer.set_style(area, palette::selection(self.theme));
        }
    }

    fn fill(&mut self, area: Rect, tint: Tint) {
        if self.theme.has_tints() {
            if let Some(area) = self.on_screen(area) {
                self.buffer.set_style(area, tint.style(self.theme));
            }
            return;
        }

        for y in area.top()..area.bottom() {
            match tint {
                Tint::Lane | Tint::DeadLane => {
                    self.put(area.x.saturating_sub(1), y, self.theme.pick("│", ":"), Ink::Faint);
                }
                Tint::Band => {
                    (area.left()..area.right()).for_each(|x| self.put(x, y, " ", Ink::Plain))
                }
                _ if tint.is_card() && area.width >= 2 => {
                    self.put(area.x, y, "[", Ink::Faint);
                    self.put(area.right() - 1, y, "]", Ink::Faint);
                }
                _ => {}
            }
        }
    }

    fn put(&mut self, x: u16, y: u16, symbol: &str, ink: Ink) {
        if let Some(y) = self.row(y).filter(|_| x < self.window.width) {
            self.buffer[(self.window.x + x, y)].set_symbol(symbol).set_style(ink.style(self.theme));
        }
    }
}

fn wire_symbol(theme: Theme, directions: u8, wire: Wire, has_dot: bool) -> (&'static str, Ink) {
    let is_level = directions & (UP | DOWN) == 0;
    let is_upright = directions & (LEFT | RIGHT) == 0;
    let ascii = |level| {
        if is_level {
            level
        } else if is_upright {
            "|"
        } else {
            "+"
        }
    };
    let index = usize::from(directions);

    match wire {
        Wire::Busy(ink) if has_dot && is_level => (theme.pick("•", ">"), ink),
        Wire::Busy(ink) if has_dot && is_upright => (theme.pick("•", "|"), ink),
        Wire::Idle | Wire::Busy(_) => (theme.pick(HEAVY[index], ascii("=")), Ink::Link),
        Wire::Yours if has_dot && is_level => (theme.pick("•", ">"), Ink::Strong),
        Wire::Yours if has_dot && is_upright => (theme.pick("•", "|"), Ink::Strong),
        Wire::Yours => (theme.pick(HEAVY[index], ascii("=")), Ink::Yours),
        Wire::Slim => (theme.pick(LIGHT[index], ascii("-")), Ink::Link),
        Wire::Thin => (theme.pick(LIGHT[index], ascii("-")), Ink::Faint),
        Wire::Dashed(ink) if is_level => (theme.pick("╌", "-"), ink),
        Wire::Dashed(ink) if is_upright => (theme.pick("╎", ":"), ink),
        Wire::Dashed(ink) => (theme.pick(LIGHT[index], "+"), ink),
    }
}
