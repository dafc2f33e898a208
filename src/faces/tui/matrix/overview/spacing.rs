//! How many rows each workload gets. Spare rows are set aside as gaps, and a workload that grows
//! takes its own gap first, so that the rows below it stay where they are.

use podlab_picture::Picture;
use podlab_picture::band::{Band, Group};
use podlab_picture::pod::PodCard;
use podlab_picture::workload::Workload;

use crate::matrix::plan::Plan;

/// With more Pods on one node, each is only a mark.
const STACK_MAX: u16 = 6;
/// So many Pods without a node get a row of their own.
pub(super) const PENDING_ROWS_MAX: usize = 2;
/// With more, the PVCs of a workload share a row.
pub(super) const CLAIM_ROWS_MAX: usize = 2;
/// The name of a Pod needs this pitch.
const NAME_PITCH_MIN: u16 = 11;
/// The masters and the nodes, each with a second row and a gap, and a quota.
const ROOMY_HEAD_ROWS: u16 = 7;

pub(super) struct Spacing<'p> {
    pub(super) blocks: Vec<Block<'p>>,
    pub(super) is_roomy: bool,
}

/// Services with their workloads.
pub(super) struct Block<'p> {
    pub(super) band: &'p Band,
    pub(super) group: &'p Group,
    /// Whether the Service is only a tag in the row of its workload.
    pub(super) is_collapsed: bool,
    /// One for each workload.
    pub(super) forms: Vec<PodForm>,
    /// The blank rows below it.
    pub(super) gap: u16,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PodForm {
    /// A row for its name, and one for its status.
    Tall,
    Line,
    Mark,
}

/// System namespaces appear only with what is unhealthy in them.
fn groups(picture: &Picture) -> impl Iterator<Item = (&Band, &Group)> {
    let all =
        picture.bands.iter().flat_map(|band| band.groups.iter().map(move |group| (band, group)));
    all.filter(|(band, group)| !band.is_system || !group.is_well())
}

/// Whether a Pod has two rows. It depends on the objects that the user has, and not on their state.
pub(super) fn is_roomy(picture: &Picture, height: u16) -> bool {
    let own = groups(picture).filter(|(band, _)| !band.is_system);
    // A failure may add a PVC, so each workload counts with one at most.
    let rows = own.map(|(_, group)| {
        let claims = group
            .workloads
            .iter()
            .filter(|it| it.claims.iter().any(|claim| claim.volume.is_some()));
        group.services.len() + 2 * group.workloads.len() + claims.count() + 1
    });
    usize::from(ROOMY_HEAD_ROWS) + rows.sum::<usize>() <= height.into()
}

/// The most Pods that a workload has on one node.
pub(super) fn stack(workload: &Workload) -> u16 {
    let counts = workload.spread.lanes.iter().map(|tally| tally.count);
    counts.max().unwrap_or(0).min(u16::MAX.into()) as u16
}

pub(super) fn pending(workload: &Workload) -> impl Iterator<Item = &PodCard> {
    workload.pods.iter().filter(|pod| pod.node.is_none())
}

/// The rows for Pods that are Pending or were rejected.
fn trouble_rows(workload: &Workload) -> u16 {
    pending(workload).count().min(PENDING_ROWS_MAX) as u16 + u16::from(workload.denial.is_some())
}

/// The rows of a namespace besides its groups.
fn band_rows(band: &Band, has_heading: bool) -> u16 {
    let rest = !band.is_system && band.rest.workloads > 0;
    u16::from(has_heading)
        + u16::from(rest)
        + (band.entrances.len() + band.spare_claims.len()) as u16
}

/// Whether namespaces are named above their rows.
pub(super) fn has_heading(picture: &Picture, band: &Band) -> bool {
    let is_shown = !band.is_system || groups(picture).any(|(own, _)| own.id == band.id);
    let is_alone = picture.bands.iter().filter(|band| !band.is_system).count() == 1;
    is_shown && (band.is_system || !is_alone)
}

impl PodForm {
    pub(super) fn rows(self, workload: &Workload, is_roomy: bool) -> u16 {
        let needed = match self {
            Self::Tall => 2 * stack(workload),
            Self::Line => stack(workload),
            Self::Mark => 1,
        };
        needed.max(1 + u16::from(is_roomy))
    }

    fn extra_rows(self, workload: &Workload, is_roomy: bool) -> u16 {
        self.rows(workload, is_roomy) - Self::Mark.rows(workload, is_roomy)
    }
}

impl Block<'_> {
    /// Without trouble, and with one Pod on each node.
    fn base_rows(&self, is_roomy: bool) -> u16 {
        let services = if self.is_collapsed { 0 } else { self.group.services.len() };
        let claim_rows = |workload: &Workload| {
            if workload.claims.len() > CLAIM_ROWS_MAX { 1 } else { workload.claims.len() }
        };
        let workloads =
            self.group.workloads.iter().map(|it| 1 + usize::from(is_roomy) + claim_rows(it));
        (services + workloads.sum::<usize>()) as u16
    }

    /// The rows besides its base rows.
    fn grown_rows(&self, is_roomy: bool) -> u16 {
        let workloads = self.group.workloads.iter().zip(&self.forms);
        workloads
            .map(|(workload, form)| form.extra_rows(workload, is_roomy) + trouble_rows(workload))
            .sum()
    }

    /// Turns lines into cards while there are `spare` rows, which it takes.
    fn make_cards(&mut self, spare: &mut u16) {
        for (workload, form) in self.group.workloads.iter().zip(&mut self.forms) {
            let needed = PodForm::Tall.rows(workload, true) - PodForm::Line.rows(workload, true);
            if *form == PodForm::Line && needed <= *spare {
                *form = PodForm::Tall;
                *spare -= needed;
            }
        }
    }

    fn can_collapse(&self) -> bool {
        matches!((&self.group.services[..], &self.group.workloads[..]), ([service], [_]) if service.is_well())
    }
}

impl<'p> Spacing<'p> {
    pub(super) fn of(picture: &'p Picture, is_roomy: bool, plan: Plan, height: u16) -> Self {
        let block =
            |(band, group)| Block { band, group, is_collapsed: false, forms: Vec::new(), gap: 0 };
        let mut blocks = Vec::from_iter(groups(picture).map(block));

        let others: u16 =
            picture.bands.iter().map(|band| band_rows(band, has_heading(picture, band))).sum();
        let base: u16 = blocks.iter().map(|block| block.base_rows(is_roomy)).sum();
        let trouble: u16 =
            blocks.iter().flat_map(|block| &block.group.workloads).map(trouble_rows).sum();
        let reserved = reserved_gaps(blocks.len(), height.saturating_sub(others + base));

        // The last Services collapse first, since the first are those that clients reach.
        let mut needed = others + base + trouble;
        for block in blocks.iter_mut().rev().filter(|block| block.can_collapse()) {
            if needed > height {
                block.is_collapsed = true;
                needed -= 1;
            }
        }

        let mut spare = height.saturating_sub(needed);
        // Every Pod gets its name before several on one node get their second rows.
        for block in &mut blocks {
            let workloads = block.group.workloads.iter();
            block.forms = workloads
                .map(|workload| least_form(workload, is_roomy, plan, &mut spare))
                .collect();
        }
        for block in blocks.iter_mut().filter(|_| is_roomy) {
            block.make_cards(&mut spare);
        }

        for (block, reserved) in blocks.iter_mut().zip(reserved) {
            block.gap = reserved.saturating_sub(block.grown_rows(is_roomy)).min(spare);
            spare -= block.gap;
        }
        Self { blocks, is_roomy }
    }
}

/// The first workload is the likeliest to be broken, so it gets two rows before the others get one.
fn reserved_gaps(count: usize, mut spare: u16) -> Vec<u16> {
    let mut gaps = vec![0; count];
    let first = if usize::from(spare) >= count { 0 } else { 2 };
    let order =
        std::iter::repeat_n(0, first).chain(0..count).chain([0]).chain(1..count).chain([0, 0]);
    for index in order.filter(|index| *index < count) {
        if spare > 0 {
            gaps[index] += 1;
            spare -= 1;
        }
    }
    gaps
}

/// A line for each Pod if there are `spare` rows for that, which it takes, and otherwise marks.
fn least_form(workload: &Workload, is_roomy: bool, plan: Plan, spare: &mut u16) -> PodForm {
    let has_names =
        workload.has_all_cards() && stack(workload) <= STACK_MAX && plan.pitch >= NAME_PITCH_MIN;
    let needed = PodForm::Line.extra_rows(workload, is_roomy);
    if !has_names || needed > *spare {
        return PodForm::Mark;
    }
    *spare -= needed;
    PodForm::Line
}
