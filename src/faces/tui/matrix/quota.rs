//! Draws a quota: a meter for each resource, and in the exhausted one who fills it.

use ratatui::layout::Rect;

use podlab_app::picture::ink::Ink;
use podlab_app::picture::phrase::Phrase;
use podlab_app::picture::quota::{figure, fullest, is_exhausted, urgency};
use podlab_picture::Mark;
use podlab_picture::quota::{Quota, QuotaMeter, Share};

use super::marks;
use super::palette::Tint;
use super::pen::Pen;

const METERS_MAX: usize = 5;
/// A narrower share has no room for a name.
const SHARE_WIDTH_MIN: u16 = 4;

/// Only its fullest meter, in one line.
pub(super) fn draw_line(pen: &mut Pen<'_>, quota: &Quota) {
    let (look, across) = (pen.look, pen.plan.across(pen.y));
    let Some(meter) = fullest(quota) else { return };
    let ink = if is_exhausted(meter) { Ink::Bad } else { Ink::Link };
    let bar = |columns| look.meter(meter.used.milli, meter.hard.milli, columns, ink);
    let amounts = figure(look, meter);
    let named = Ink::Muted.say(&meter.resource).and(amounts.clone()).or(amounts);

    if pen.plan.has_names() || pen.picture.show.overview {
        let named = named.fit(across.width / 2, look.symbols);
        let limit = Ink::Plain.say(look.symbols.pick("┃", "|"));
        let label = marks::short_title(pen, &quota.id, Ink::Muted);
        marks::draw_label(pen, label, Phrase::default(), Some(&quota.id));
        pen.write(
            across,
            bar(across.width.saturating_sub(named.width() + 2)).join(limit).and(named),
        );
        pen.place(across, &quota.id);
    } else {
        let kind = Ink::Muted.say("quota");
        let label = kind.clone().and(Ink::Plain.say(&*quota.id.name)).or(kind);
        marks::draw_label(pen, label, bar(6), Some(&quota.id));
        if is_exhausted(meter) {
            // The band shows that this is not about the first node.
            pen.sheet.fills.push((Rect::new(0, pen.y, pen.plan.width, 1), Tint::Band));
            pen.write(across, named);
        }
    }
    pen.y += 1;
}

/// Its name stands right of the first row, whose left the namespace may have taken.
pub(super) fn draw(pen: &mut Pen<'_>, quota: &Quota) {
    let look = pen.look;
    let across = pen.plan.across(pen.y);
    let used = pen.write(across, look.title(&quota.id, Ink::Muted));
    pen.place(used, &quota.id);
    pen.y += 1;

    let count = if pen.plan.density.has_details() { METERS_MAX } else { 1 };
    let is_shown = |meter: &&QuotaMeter| {
        let ahead = quota
            .meters
            .iter()
            .filter(|other| (urgency(other), &other.resource) > (urgency(meter), &meter.resource));
        ahead.count() < count
    };
    let meters: Vec<&QuotaMeter> = quota.meters.iter().filter(is_shown).collect();

    let longest = meters.iter().map(|meter| figure(look, meter).width()).max().unwrap_or(0);
    let figures = (longest + 3).min(across.width / 2);
    for meter in meters {
        draw_meter(pen, meter, Rect { y: pen.y, width: across.width - figures, ..across });
    }
}

fn draw_meter(pen: &mut Pen<'_>, meter: &QuotaMeter, bar: Rect) {
    let look = pen.look;
    let ink = if is_exhausted(meter) { Ink::Strong } else { Ink::Muted };
    pen.write(Rect::new(1, bar.y, pen.plan.left - 1, 1), ink.say(&meter.resource));

    let figures =
        Rect::new(bar.right() + 2, bar.y, pen.plan.width.saturating_sub(bar.right() + 2), 1);
    pen.write_at(bar.right(), bar.y, ink.say(look.symbols.pick("┃", "|")));
    pen.write(figures, figure(look, meter));
    pen.y += 1;

    // The column at which so much of the quota ends.
    let column = |milli: i64| {
        let exact = i128::from(milli) * i128::from(bar.width) / i128::from(meter.hard.milli.max(1));
        bar.x + exact.clamp(0, i128::from(bar.width) * 2) as u16
    };
    let shares = merged(meter, |share| column(share.amount.milli) - bar.x);

    if is_exhausted(meter) && meter.used.milli <= meter.hard.milli && !shares.is_empty() {
        let mut filled = 0;
        for (label, milli) in shares {
            let from = column(filled);
            filled += milli;
            let width = (column(filled) - from).saturating_sub(1);
            pen.card(Rect { x: from, width, ..bar }, Tint::Share, vec![label]);
        }
    } else {
        let ink = if is_exhausted(meter) { Ink::Busy } else { Ink::Link };
        pen.write(bar, look.meter(meter.used.milli, meter.hard.milli, bar.width, ink));
    }

    if let Some(next) = &meter.next {
        let from = column(meter.used.milli).min(bar.right());
        let to = column(meter.used.milli.saturating_add(next.amount.milli));
        draw_next(pen, next, from, to.max(bar.right() + 2));
    }
}

/// A label and an amount for each Pod; or, if these would be too narrow, for each workload.
fn merged(meter: &QuotaMeter, width: impl Fn(&Share) -> u16) -> Vec<(Phrase, i64)> {
    if meter.shares.iter().all(|share| width(share) > 2 * SHARE_WIDTH_MIN) {
        return meter.shares.iter().map(|share| (label(share), share.amount.milli)).collect();
    }

    let runs = meter.shares.chunk_by(|one, next| one.workload == next.workload);
    if runs.clone().any(|run| run.iter().map(&width).sum::<u16>() < SHARE_WIDTH_MIN) {
        return Vec::new();
    }
    runs.map(|run| (Ink::Plain.say(&*run[0].workload), run.iter().map(|it| it.amount.milli).sum()))
        .collect()
}

fn label(share: &Share) -> Phrase {
    let name = Ink::Plain.say(&*share.workload);
    name.clone().and(Ink::Strong.say(&share.amount.text)).or(name)
}

/// The Pod that was refused, sticking out over the limit.
fn draw_next(pen: &mut Pen<'_>, next: &Share, from: u16, to: u16) {
    let look = pen.look;
    let y = pen.y;
    let over = look.broken(look.word("picture-over"));

    let to = to.max(from + label(next).width() + 2).min(pen.plan.width.saturating_sub(2));
    let card =
        pen.card(Rect::new(from, y, to.saturating_sub(from), 1), Tint::Bad, vec![label(next)]);
    let behind = Rect::new(card.right() + 1, y, pen.plan.width.saturating_sub(card.right() + 1), 1);
    pen.write(behind, over.or(look.mark(Mark::Broken)));

    let before = Rect::new(1, y, from.saturating_sub(2), 1);
    pen.write_right(before, Ink::Bad.say(look.word("picture-next-pod")));
    pen.y += 1;
}
