//! The table of hit areas: which cells of a frame do what when they are clicked or tapped.
//!
//! Screens fill it while they draw, so it cannot disagree with what is seen. The terminal and the
//! browser both use it.

use ratatui::layout::{Position, Rect};

use podlab_app::target::{Gesture, Seen, Target};
use podlab_app::topology_item::TopologyItem;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct HitArea {
    pub(crate) area: Rect,
    pub(crate) target: Target,
    /// The depth of the screen that it belongs to. The bars belong to none.
    pub(crate) screen: Option<usize>,
    pub(crate) zone: Option<Zone>,
}

/// A part of a session's screen that scrolls by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Zone {
    Story,
    Cluster,
    Shell,
}

/// The hit areas of one frame. A later one covers those before it.
#[derive(Debug, Default)]
pub struct HitAreas {
    areas: Vec<HitArea>,
    screen: Option<usize>,
    zone: Option<Zone>,
    pub(crate) seen: Seen,
}

impl HitAreas {
    /// What is added from now on belongs to the screen at this depth, or to the bars.
    pub(crate) fn begin_screen(&mut self, screen: Option<usize>) {
        self.screen = screen;
        self.zone = None;
    }

    /// What is added from now on belongs to this zone.
    pub(crate) fn begin_zone(&mut self, zone: Zone) {
        self.zone = Some(zone);
    }

    pub(crate) fn add(&mut self, area: Rect, target: Target) {
        if !area.is_empty() {
            self.areas.push(HitArea { area, target, screen: self.screen, zone: self.zone });
        }
    }

    /// Adds some cells of one row of `area`, as far as they lie within it.
    pub(crate) fn add_text(&mut self, area: Rect, at: Position, width: usize, target: Target) {
        let x = area.x.saturating_add(at.x);
        let y = area.y.saturating_add(at.y);
        let width = u16::try_from(width).unwrap_or(area.width);
        self.add(Rect::new(x, y, width, 1).intersection(area), target);
    }

    /// Adds a list with one row for each entry, of which `shown` begin at the top of `area`.
    pub(crate) fn add_rows(&mut self, area: Rect, shown: std::ops::Range<usize>, cursor: usize) {
        for (row, index) in area.rows().zip(shown) {
            self.add(row, Target::Row { index, opens: index == cursor });
        }
    }

    /// The same for a list whose entries open at the first click.
    pub(crate) fn add_choices(&mut self, area: Rect, shown: std::ops::Range<usize>) {
        for (row, index) in area.rows().zip(shown) {
            self.add(row, Target::Choice(index));
        }
    }

    /// For a box that needs less than the area that it was given.
    pub(crate) fn shrink_box(&mut self, given: Rect, used: Rect) {
        self.add(given, Target::Outside);
        self.add(used, Target::Pane);
    }

    pub(crate) fn at(&self, position: Position) -> Option<&HitArea> {
        self.areas.iter().rfind(|hit| hit.area.contains(position))
    }

    /// Where the objects of the picture are.
    pub(crate) fn items(&self) -> impl Iterator<Item = (&TopologyItem, Rect)> {
        self.areas.iter().filter_map(|hit| match &hit.target {
            Target::Item { item, .. } => Some((item, hit.area)),
            _ => None,
        })
    }

    pub(crate) fn pane_at(&self, position: Position) -> Option<&HitArea> {
        self.areas.iter().rfind(|hit| hit.target == Target::Pane && hit.area.contains(position))
    }

    /// All visible areas of the thing at a position. A wrapped command has several.
    pub(crate) fn parts_at(&self, position: Position) -> Vec<&HitArea> {
        let Some(hit) = self.at(position) else { return Vec::new() };
        let is_part = |other: &&HitArea| {
            other.target == hit.target && self.at(other.area.as_position()) == Some(*other)
        };

        match hit.target {
            Target::Command { .. }
            | Target::OnPage { .. }
            | Target::Choice(_)
            | Target::Row { .. } => self.areas.iter().filter(is_part).collect(),
            _ => vec![hit],
        }
    }

    /// Each area with its gesture. A later one covers those before it.
    pub fn gestures(&self) -> impl Iterator<Item = (Rect, Gesture)> {
        self.areas.iter().map(|hit| (hit.area, hit.target.gesture()))
    }
}
