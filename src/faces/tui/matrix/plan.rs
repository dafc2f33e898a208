//! How the room is divided: the width of the lanes, and how much each row may say.

use ratatui::layout::{Rect, Size};

use podlab_app::picture::look::Look;
use podlab_picture::{Id, Picture};

use crate::memory::Density;

/// The width of the left column, and the pitch that the lanes then need. The last is the least in
/// which a Pod has a card.
const DIVISIONS: [(u16, u16); 4] = [(24, 27), (20, 18), (17, 14), (14, 12)];
/// From this pitch on, a card has margins.
const WIDE_PITCH: u16 = 20;
const CARD_WIDTH_MAX: u16 = 34;
/// The left column beside lanes of marks.
const LABELS_MAX: u16 = 30;
const LABELS_MIN: u16 = 12;
/// Longer names are cut, however wide the pane is.
const NAME_MAX: usize = 40;
/// For the sake of names, lanes shrink to these pitches: with cards, and with marks. For the sake of
/// the kinds before the names they shrink less.
const CARD_PITCHES: Pitches = Pitches { names: 12, titles: 18 };
const MARK_PITCHES: Pitches = Pitches { names: 4, titles: 12 };
/// The columns of ` 1/1`.
const COUNT_WIDTH: u16 = 4;
/// From this height on, a pane has a row to spare above a folded picture.
const TALL: u16 = 18;
/// Without cards, the name of a Pod needs this pitch.
const NAME_PITCH_MIN: u16 = 11;
/// The columns of `deploy `.
pub(super) const KIND_WIDTH: usize = 7;
/// An overview of this width, or of less: its least left column, and the pitch that its lanes keep
/// while that grows.
const WIDE_OVERVIEW: u16 = 70;
const OVERVIEW_DIVISION: (u16, u16) = (22, 17);
const NARROW_OVERVIEW_DIVISION: (u16, u16) = (17, 14);
const OVERVIEW_LABELS_MAX: u16 = 40;
const OVERVIEW_PITCH_MAX: u16 = 44;

impl Density {
    pub(super) const ALL: [Self; 10] = [
        Self::Airy,
        Self::Full,
        Self::Plain,
        Self::Brief,
        Self::Tight,
        Self::Lean,
        Self::Flat,
        Self::Marks,
        Self::Folded,
        Self::Squeezed,
    ];

    /// The blank lines between two things.
    pub(super) fn gap(self) -> u16 {
        u16::from(self <= Self::Brief)
    }

    pub(super) fn has_details(self) -> bool {
        self <= Self::Plain
    }
}

struct Pitches {
    names: u16,
    titles: u16,
}

/// What the left column needs for names alone, and for names behind their kinds.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Widths {
    pub(super) names: u16,
    titles: u16,
    /// What a lane needs for the `plain` of `plain-1`, if it shares that with no neighbour.
    stems: u16,
}

impl Widths {
    pub(super) fn of(picture: &Picture, look: &Look<'_>) -> Self {
        let mut widths = Self::default();
        // `margin` is for the gap before the lanes, and for the edges of a card or a sign.
        let mut add = |id: &Id, margin: u16| {
            let name = id.name.len().min(NAME_MAX) as u16 + margin;
            widths.names = widths.names.max(name);
            widths.titles = widths.titles.max(name + look.brief_kind(id.kind).len() as u16 + 1);
        };

        picture.services().for_each(|service| add(&service.id, 4));
        for workload in picture.workloads() {
            add(&workload.id, 1);
            workload.claims.iter().for_each(|claim| add(&claim.id, 4));
            workload.attachments.iter().filter(|_| picture.show.uses).for_each(|it| add(&it.id, 3));
        }

        let stems = picture.lanes.iter().filter_map(|lane| Some(lane.name.rsplit_once('-')?.0));
        for run in Vec::from_iter(stems).chunk_by(|one, next| one == next) {
            if let [stem] = run {
                widths.stems = widths.stems.max(stem.len().min(NAME_MAX) as u16);
            }
        }
        widths
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Plan {
    pub(super) density: Density,
    pub(super) width: u16,
    /// The column in which the first lane begins.
    pub(super) left: u16,
    /// The width of a lane, and of the gap behind it.
    pub(super) pitch: u16,
    pub(super) has_cards: bool,
    /// Whether there is room for what came with the cluster, even while it is well.
    pub(super) has_system: bool,
    pub(super) is_tall: bool,
}

impl Plan {
    pub(super) fn new(
        Size { width, height }: Size,
        lanes: usize,
        wanted: Widths,
        density: Density,
    ) -> Self {
        let lanes = lanes.max(1) as u16;
        // The last lane needs no gap.
        let room = width.saturating_add(1);
        // One lane gets no less room than two would have together.
        let fits = |&(left, pitch): &(u16, u16), lanes: u16| left + lanes * pitch <= room;
        let division = [lanes.max(2), lanes]
            .into_iter()
            .find_map(|lanes| DIVISIONS.into_iter().find(|it| fits(it, lanes)));

        let left = match division {
            Some((left, _)) if density < Density::Marks => left,
            Some((left, _)) => (room - lanes * 12).min(LABELS_MAX).max(left),
            None => {
                // Room for a word, for a count, or at least for a mark.
                // A few lanes together should hold a reason.
                let narrow = if lanes <= 3 { 5 } else { 4 };
                let pitches = [9, (wanted.stems + 1).clamp(narrow, 9), narrow, 4];
                let pitch =
                    pitches.into_iter().find(|pitch| room >= 20 + lanes * pitch).unwrap_or(3);
                room.saturating_sub(lanes * pitch).clamp(LABELS_MIN, LABELS_MAX)
            }
        };

        let has_cards = division.is_some() && density < Density::Marks;
        let (least, count) =
            if has_cards { (CARD_PITCHES, 0) } else { (MARK_PITCHES, COUNT_WIDTH) };
        let granted =
            |width: u16, pitch: u16| (width + count).min(room.saturating_sub(lanes * pitch));
        let left =
            left.max(granted(wanted.names, least.names)).max(granted(wanted.titles, least.titles));

        let pitch = (room.saturating_sub(left) / lanes).max(2);
        let left = left.max(room.saturating_sub(lanes * pitch));
        Self {
            density,
            width,
            left,
            pitch,
            has_cards,
            has_system: density <= Density::Full,
            is_tall: height >= TALL,
        }
    }

    /// The columns depend on the names of the user's workloads, and not on their health.
    pub(super) fn of_overview(picture: &Picture, size: Size, density: Density) -> Self {
        let (width, lanes) = (size.width, picture.lanes.len().max(1) as u16);
        let own = picture.bands.iter().filter(|band| !band.is_system);
        let names = own.flat_map(|band| band.workloads()).map(|workload| workload.id.name.len());
        let title = KIND_WIDTH + names.max().unwrap_or(0).min(NAME_MAX);

        let (least, kept_pitch) =
            if width >= WIDE_OVERVIEW { OVERVIEW_DIVISION } else { NARROW_OVERVIEW_DIVISION };
        let wanted = (title as u16 + 2 * COUNT_WIDTH).max(width / 4 + 2);
        let spare = width.saturating_sub(lanes * kept_pitch);
        let left = wanted.min(spare).clamp(least, OVERVIEW_LABELS_MAX);
        let pitch = ((width + 1).saturating_sub(left) / lanes).clamp(2, OVERVIEW_PITCH_MAX);
        Self { density, width, left, pitch, has_cards: false, has_system: false, is_tall: false }
    }

    /// Whether a Pod that has no card has its name in its lane, and not only its mark.
    pub(super) fn has_names(self) -> bool {
        !self.has_cards && self.pitch >= NAME_PITCH_MIN
    }

    /// Whether such a Pod has a second row, for its status.
    pub(super) fn is_roomy(self) -> bool {
        self.has_names() && self.density.has_details()
    }

    /// The same columns for another number of lanes.
    pub(super) fn with_lanes(self, lanes: usize) -> Self {
        let pitch = (self.width + 1).saturating_sub(self.left) / lanes.max(1) as u16;
        Self { pitch: pitch.max(2), ..self }
    }

    /// One row of a lane.
    pub(super) fn lane(self, index: usize, y: u16) -> Rect {
        Rect::new(self.left + index as u16 * self.pitch, y, self.pitch - 1, 1)
    }

    /// The same within its margins.
    pub(super) fn cell(self, index: usize, y: u16) -> Rect {
        let lane = self.lane(index, y);
        let margin = u16::from(lane.width >= 8);
        Rect { x: lane.x + margin, width: lane.width - margin - u16::from(self.is_wide()), ..lane }
    }

    /// One row of all lanes together.
    pub(super) fn across(self, y: u16) -> Rect {
        Rect::new(self.left + 1, y, self.width.saturating_sub(self.left + 1), 1)
    }

    pub(super) fn is_wide(self) -> bool {
        self.pitch >= WIDE_PITCH
    }

    /// The column in which a wire comes down in a lane.
    pub(super) fn wire(self, index: usize) -> u16 {
        self.lane(index, 0).x + u16::from(self.is_wide())
    }

    /// The first row of a card in a lane. Where there are wires, it leaves room for an arrow.
    pub(super) fn card(self, index: usize, y: u16, has_wires: bool) -> Rect {
        let cell = self.cell(index, y);
        let x = if has_wires { self.wire(index) + 2 } else { cell.x };
        Rect { x, width: cell.right().saturating_sub(x).min(CARD_WIDTH_MAX), ..cell }
    }
}
