//! How the room is divided: the width of the lanes, and how much each row may say.

use ratatui::layout::{Rect, Size};

/// The width of the left column, and the pitch that the lanes then need. The last is the least in
/// which a Pod has a card.
const DIVISIONS: [(u16, u16); 4] = [(24, 27), (20, 18), (17, 14), (14, 12)];
/// From this pitch on, a card has margins.
const WIDE_PITCH: u16 = 20;
const CARD_WIDTH_MAX: u16 = 34;
/// The left column beside lanes of marks.
const LABELS_MAX: u16 = 30;
const LABELS_MIN: u16 = 12;
/// From this height on, a pane has rows to spare above a folded picture.
const TALL: u16 = 18;

/// Each gives up something that the one before it has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Density {
    /// A Pod has three lines.
    Airy,
    /// It has two.
    Full,
    /// What is well of the control plane and of the system is left out.
    Plain,
    /// A Pod that is well has one line, and what a workload uses is left out.
    Brief,
    /// There are no blank lines.
    Tight,
    /// Only a Pod in trouble has a second line, and the meters of nodes are left out.
    Lean,
    /// A workload has one line, and a Pod is a mark.
    Marks,
    /// The workloads that are well share a line.
    Folded,
    /// So does each namespace but one.
    Squeezed,
}

impl Density {
    pub(super) const ALL: [Self; 9] = [
        Self::Airy,
        Self::Full,
        Self::Plain,
        Self::Brief,
        Self::Tight,
        Self::Lean,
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
}

impl Plan {
    pub(super) fn new(Size { width, height }: Size, lanes: usize, density: Density) -> Self {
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
                let pitch =
                    [9, 4].into_iter().find(|pitch| room >= 20 + lanes * pitch).unwrap_or(3);
                room.saturating_sub(lanes * pitch).clamp(LABELS_MIN, LABELS_MAX)
            }
        };
        let pitch = (room.saturating_sub(left) / lanes).max(2);
        let left = left.max(room.saturating_sub(lanes * pitch));
        Self {
            density,
            width,
            left,
            pitch,
            // Folding frees many rows at once.
            has_system: density <= Density::Full || density >= Density::Folded && height >= TALL,
            has_cards: division.is_some() && density < Density::Marks,
        }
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
