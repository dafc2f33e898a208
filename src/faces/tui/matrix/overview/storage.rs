//! The rows of PVCs and of quotas.

use ratatui::layout::Rect;

use podlab_app::picture::ink::Ink;
use podlab_app::picture::phrase::Phrase;
use podlab_app::picture::quota::{fullest, is_exhausted};
use podlab_engine::Sort;
use podlab_picture::Picture;
use podlab_picture::claim::{Claim, DiskFault};
use podlab_picture::quota::Quota;

use super::{draw_label, draw_namespace, label};
use crate::matrix::claims::disk_symbol;
use crate::matrix::pen::Pen;

/// They stay in sight, so there is room for only a few.
const QUOTAS_MAX: usize = 2;

/// The quotas that stay in sight, below all namespaces.
pub(super) struct Quotas<'p> {
    shown: Vec<&'p Quota>,
    /// With several namespaces, they would otherwise seem to belong to the last one.
    has_headings: bool,
}

impl<'p> Quotas<'p> {
    /// With more than there is room for, those that are full come first.
    pub(super) fn of(picture: &'p Picture) -> Self {
        let mut shown = Vec::from_iter(picture.bands.iter().flat_map(|band| &band.quotas));
        if shown.len() > QUOTAS_MAX {
            shown.stable_sort_by_key(|quota| !fullest(quota).is_some_and(is_exhausted));
            shown.truncate(QUOTAS_MAX);
        }
        let namespaces = picture.bands.iter().filter(|band| !band.is_system).count();
        Self { shown, has_headings: namespaces > 1 }
    }

    fn by_namespace(&self) -> impl Iterator<Item = &[&'p Quota]> {
        self.shown.chunk_by(|one, other| one.id.namespace == other.id.namespace)
    }

    pub(super) fn rows(&self) -> u16 {
        let headings = if self.has_headings { self.by_namespace().count() } else { 0 };
        (headings + self.shown.len()) as u16
    }

    pub(super) fn draw(&self, pen: &mut Pen<'_>) {
        for quotas in self.by_namespace() {
            if self.has_headings {
                draw_namespace(pen, &quotas[0].id.namespace);
            }
            quotas.iter().for_each(|quota| draw_quota(pen, quota));
        }
    }
}

fn draw_quota(pen: &mut Pen<'_>, quota: &Quota) {
    let (look, y) = (pen.look, pen.y);
    draw_label(pen, &quota.id, label(&quota.id, Ink::Muted), Phrase::default());
    pen.y += 1;
    let Some(meter) = fullest(quota) else { return };

    let is_full = is_exhausted(meter);
    let (ink, figure_ink) = if is_full { (Ink::Bad, Ink::Alarm) } else { (Ink::Link, Ink::Plain) };
    let amounts = figure_ink.say(format!("{}/{}", meter.used.text, meter.hard.text));
    let across = pen.plan.across(y);
    let figure = amounts
        .clone()
        .and(Ink::Muted.say(&meter.resource))
        .or(amounts)
        .fit(across.width / 2, look.symbols);

    let columns = across.width.saturating_sub(figure.width() + 2);
    let bar = look.meter(meter.used.milli, meter.hard.milli, columns, ink);
    pen.write(across, bar.join(figure_ink.say(look.symbols.pick("┃", "|"))).and(figure));
    pen.place(across, &quota.id);
}

pub(super) fn draw_claim(pen: &mut Pen<'_>, claim: &Claim) {
    let (look, y) = (pen.look, pen.y);
    draw_label(pen, &claim.id, label(&claim.id, Ink::Link), Phrase::default());
    pen.y += 1;

    let mounted = claim.mounts.iter().find_map(|mount| mount.lane);
    let start = claim
        .lanes
        .first()
        .copied()
        .or(mounted)
        .map_or(pen.plan.across(y), |lane| pen.plan.cell(lane, y));
    let status = match claim.mark.is_well() {
        true => Ink::Muted.say(look.claim_status(claim)),
        false => Ink::of(claim.mark).say(look.claim_status(claim)),
    };

    let fault =
        claim.fault.as_ref().or_else(|| claim.mounts.iter().find_map(|mount| mount.fault.as_ref()));
    let detail = match (fault, claim.fill, &claim.size) {
        (Some(DiskFault::Full), _, _) => Ink::Alarm.say(look.word("dashboard-state-full")),
        (Some(fault), _, _) => Ink::Bad.say(look.disk_fault(fault)),
        (None, Some(percent), Some(size)) => Ink::Muted.say(
            look.with("dashboard-claim-fill", &[("percent", &percent.to_string()), ("size", size)]),
        ),
        (None, _, size) => Ink::Muted.say(size.clone().unwrap_or_default()),
    };

    // Nothing else is in this row, so the words may run on into the next lane.
    let symbol = if fault.is_some() {
        look.mark(podlab_picture::Mark::Broken)
    } else {
        Ink::Link.say(disk_symbol(look))
    };
    let head = symbol.and(status);
    let rest = Rect { width: pen.plan.width.saturating_sub(start.x), ..start };
    let used = pen.write(rest, head.clone().and(detail).or(head));
    pen.place(used, &claim.id);
}
