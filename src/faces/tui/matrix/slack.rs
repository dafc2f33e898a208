//! Keeps the rows of an overview in place. Spare rows are set aside as gaps, and a group that grows
//! takes its own gap first.

use podlab_picture::Picture;

use crate::memory::Density;

/// The masters and the nodes, each with a gap, and a quota with another.
const ROOMY_HEAD_ROWS: usize = 6;

/// The rows of a group.
#[derive(Clone, Copy)]
pub(super) struct Height {
    /// While it is well, with one Pod on each node.
    pub(super) calm: u16,
    pub(super) now: u16,
}

/// The first density to try. It depends on the objects that the user has, and not on their state.
pub(super) fn density(picture: &Picture, height: u16) -> Density {
    let own = picture.bands.iter().filter(|band| !band.is_system).flat_map(|band| &band.groups);
    let rows = own.map(|group| {
        // A failure may add a PVC, so each workload counts with one at most.
        let workloads = group.workloads.iter();
        let claims =
            workloads.filter(|workload| workload.claims.iter().any(|claim| claim.volume.is_some()));
        group.services.len() + 2 * group.workloads.len() + claims.count() + 1
    });

    let is_roomy = ROOMY_HEAD_ROWS + rows.sum::<usize>() <= height.into();
    if is_roomy { Density::Plain } else { Density::Tight }
}

/// The blank rows below each group, of which there are `spare` in all. `lent` more would be spare
/// without what is drawn for a while only.
pub(super) fn gaps(heights: &[Height], mut spare: u16, lent: u16) -> Vec<u16> {
    let growth = |height: &Height| height.now.saturating_sub(height.calm);
    let while_calm = spare + lent + heights.iter().map(growth).sum::<u16>();

    let mut gaps = reserved(heights.len(), while_calm);
    for (gap, height) in gaps.iter_mut().zip(heights) {
        *gap = gap.saturating_sub(growth(height)).min(spare);
        spare -= *gap;
    }
    gaps
}

/// The first group is the likeliest to be broken, so it gets two rows before the others get one.
fn reserved(count: usize, spare: u16) -> Vec<u16> {
    let first = if usize::from(spare) >= count { 0 } else { 2 };
    let order =
        std::iter::repeat_n(0, first).chain(0..count).chain([0]).chain(1..count).chain([0, 0]);

    let mut gaps = vec![0; count];
    for index in order.filter(|index| *index < count).take(spare.into()) {
        gaps[index] += 1;
    }
    gaps
}
