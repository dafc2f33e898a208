//! Draws claims below their workload, and each disk in the lane where it is attached.

use ratatui::layout::Rect;

use podlab_app::picture::claims::{FILL_SHOWN_FROM, is_cut};
use podlab_app::picture::ink::Ink;
use podlab_app::picture::look::Look;
use podlab_app::picture::phrase::Phrase;
use podlab_picture::Mark;
use podlab_picture::claim::{Claim, DiskFault, Mount, Volume};

use super::marks::{draw_label, short_title, write_cell};
use super::palette::Tint;
use super::pen::Pen;
use super::sheet::Wire;
use super::workload::Socket;
use crate::memory::Density;

pub(super) fn disk_symbol(look: &Look<'_>) -> &'static str {
    look.symbols.pick("≣", "#")
}

/// A volume that no claim has.
pub(super) fn draw_volume(pen: &mut Pen<'_>, volume: &Volume) {
    let look = pen.look;
    let phase = if volume.phase == "Available" { Ink::Plain } else { Ink::Busy }.say(&volume.phase);
    let with = |policy: String| phase.clone().and(Ink::Muted.say(format!("({policy})")));
    pen.write(
        pen.plan.across(pen.y),
        with(look.reclaim(volume)).or(with(volume.reclaim_policy.clone())),
    );

    let disk = Ink::Link.say(disk_symbol(look));
    pen.line(look.title_after(&disk, &volume.id, Ink::Link), Some(&volume.id));
}

/// `sockets` are the Pods above.
pub(super) fn draw(pen: &mut Pen<'_>, claims: &[Claim], sockets: &[Socket<'_>]) {
    if !claims.is_empty() {
        // The wires need a row, and the path that they are mounted at another.
        pen.y += pen.plan.density.gap() + u16::from(pen.plan.density == Density::Airy);
        draw_row(pen, claims, sockets);
    }
}

pub(super) fn draw_row(pen: &mut Pen<'_>, claims: &[Claim], sockets: &[Socket<'_>]) {
    let top = pen.y;
    let lines = match pen.plan.density {
        Density::Airy if claims.len() == 1 => 3,
        Density::Airy | Density::Full | Density::Plain | Density::Brief => 2,
        _ => 1,
    };
    // The first free row of each lane.
    let mut next = vec![top; pen.picture.lanes.len()];

    for claim in claims {
        let row = pen.y;
        let is_brief = claims.len() > 2 && claim.mark.is_well() && claim.fault.is_none();
        let lines = if is_brief { 1 } else { lines };
        let area = draw_claim(pen, claim, lines);

        // Only the first thing in a lane has a free way up to its Pod.
        let sockets_of = |lane: usize, next: &[u16]| if next[lane] == top { sockets } else { &[] };
        for lane in &claim.lanes {
            let disk = draw_disk(pen, claim, pen.lane_card(*lane, row), lines);
            if let Some(mount) =
                claim.mounts.iter().find(|it| it.lane == Some(*lane) && !is_cut(it))
            {
                draw_wire(pen, mount, sockets_of(*lane, &next), row.saturating_sub(1), Wire::Idle);
            }
            next[*lane] = disk.bottom();
        }
        for mount in claim.mounts.iter().filter(|mount| is_cut(mount)) {
            if let Some(lane) = mount.lane.filter(|lane| next[*lane] <= row) {
                next[lane] = draw_break(pen, claim, mount, sockets_of(lane, &next), row);
            }
        }
        let is_idle = claim.mounts.is_empty() && claim.lanes.is_empty() && claim.mark.is_well();
        if let Some(volume) = claim.volume.as_ref().filter(|_| is_idle) {
            let look = pen.look;
            let disk = Ink::Link.say(disk_symbol(look));
            let policy = Ink::Muted.say(format!("({})", look.reclaim(volume)));
            let title =
                look.title_after(&disk, &volume.id, Ink::Link).each(|it| it.and(policy.clone()));
            let used = pen.write(pen.plan.across(row), title.or(disk.and(policy)));
            pen.place(used, &volume.id);
        } else if claims.len() == 1 {
            draw_reach(pen, claim, top, &mut next);
        }
        pen.y = next.iter().copied().fold(area.bottom(), u16::max);
    }
}

fn draw_claim(pen: &mut Pen<'_>, claim: &Claim, count: usize) -> Rect {
    let look = pen.look;
    let status = look.claim_status(claim);
    let status = look.mark(claim.mark).and(Ink::of(claim.mark).say(status));

    let mut lines = match count {
        1 => vec![look.title_after(&look.mark(claim.mark), &claim.id, Ink::Link)],
        _ => vec![look.title(&claim.id, Ink::Link), status],
    };
    match &claim.fault {
        Some(DiskFault::Full | DiskFault::NoClaim) | None if count > 2 => {
            lines.extend(claim.access_modes.first().map(|mode| Ink::Muted.say(mode)));
        }
        Some(DiskFault::Full | DiskFault::NoClaim) | None => {}
        Some(fault) => lines.push(look.broken(look.disk_fault(fault))),
    }

    let tint = if claim.mark.is_well() { Tint::Disk } else { Tint::of(claim.mark) };
    let area = pen.card(pen.left_card(pen.y), tint, lines);
    if claim.mark != Mark::Missing {
        pen.place(area, &claim.id);
    }
    area
}

fn draw_disk(pen: &mut Pen<'_>, claim: &Claim, first: Rect, count: usize) -> Rect {
    let look = pen.look;
    let is_full = claim.fault == Some(DiskFault::Full);
    let symbol = Ink::Link.say(disk_symbol(look));
    let name = Ink::Strong.say(&*claim.id.name);
    let long = symbol.clone().and(Ink::Link.say(look.storage(claim))).and(name.clone());

    let mut lines = vec![long.or(symbol.and(name))];
    if is_full {
        lines.push(look.broken(look.disk_fault(&DiskFault::Full)));
    } else if let Some(fill) = claim.fill.filter(|fill| *fill >= FILL_SHOWN_FROM) {
        let meter = look.meter(fill as i64, 100, first.width.saturating_sub(7), Ink::Busy);
        lines.push(meter.and(Ink::Busy.say(format!("{fill}%"))));
    } else if claim.folder.is_some() {
        lines.push(Ink::Plain.say(look.word("picture-this-node")).or(Ink::Plain.say("hostPath")));
    } else if count > 2 {
        let attached = Ink::Plain.say(look.word("picture-attached-here"));
        lines.push(attached.or(Ink::Plain.say(look.word("picture-attached"))));
    }
    let size = Ink::Muted.say(claim.size.clone().unwrap_or_default());
    let class = claim.class.as_ref().map(|class| Ink::Muted.say(format!("{class},")));
    lines.push(match &claim.folder {
        Some(path) => Ink::Muted.say(path).or(Ink::Muted.say("hostPath")),
        None => class.unwrap_or_default().and(size.clone()).or(size),
    });
    lines.truncate(count.max(1 + usize::from(is_full)));

    let area = pen.card(first, if is_full { Tint::Bad } else { Tint::Disk }, lines);
    pen.place(area, claim.volume.as_ref().map_or(&claim.id, |volume| &volume.id));
    area
}

/// Draws a wire from below the Pods of the mount's lane down to the row `end`, and returns its
/// column.
fn draw_wire(
    pen: &mut Pen<'_>,
    mount: &Mount,
    sockets: &[Socket<'_>],
    end: u16,
    wire: Wire,
) -> Option<u16> {
    let lane = mount.lane?;
    let start = sockets.iter().filter(|socket| socket.lane == lane).map(|it| it.bottom).max()?;
    let card = pen.lane_card(lane, start);
    let x = card.x + 1;

    if start == end && wire == Wire::Idle {
        pen.write_at(x, start, Ink::Link.say(pen.look.symbols.pick("┃", "|")));
    }
    pen.sheet.down(x, start, end, wire);

    let last_free = if wire == Wire::Idle { end } else { end.saturating_sub(1) };
    if let Some(path) = mount.path.as_ref().filter(|_| start <= last_free) {
        let beside = Rect::new(x + 2, start, card.right().saturating_sub(x + 2), 1);
        pen.write(beside, Ink::Muted.say(path));
    }
    Some(x)
}

/// The wire of a Pod that does not reach its disk stops short, on its way to where that is.
/// Returns the row below what it says.
fn draw_break(
    pen: &mut Pen<'_>,
    claim: &Claim,
    mount: &Mount,
    sockets: &[Socket<'_>],
    row: u16,
) -> u16 {
    let look = pen.look;
    let dashed = Wire::Dashed(Ink::Bad);
    let (Some(lane), Some(fault)) = (mount.lane, &mount.fault) else { return row };
    let Some(x) = draw_wire(pen, mount, sockets, row, dashed) else {
        return write_lines(pen, lane, row, vec![look.broken(look.disk_fault(fault))]);
    };

    let area = pen.plan.lane(lane, row);
    let is_to_the_right = claim.lanes.first().is_some_and(|other| *other > lane);
    let end = if is_to_the_right { area.right() - 1 } else { area.x };
    pen.sheet.across(row, x.min(end), x.max(end), dashed);
    pen.write_at(end, row, look.mark(Mark::Broken));

    let mut lines = vec![Ink::Alarm.say(look.disk_fault(fault))];
    if matches!(fault, DiskFault::HeldBy(_)) && pen.plan.density.has_details() {
        lines.push(Ink::Bad.say("Multi-Attach"));
    }
    write_lines(pen, lane, row + 1, lines)
}

/// The lanes of other zones say that the disk cannot come there.
fn draw_reach(pen: &mut Pen<'_>, claim: &Claim, top: u16, next: &mut [u16]) {
    let look = pen.look;
    let Some(zone) = claim.zone.as_ref().filter(|_| pen.plan.density.has_details()) else { return };

    for (index, lane) in pen.picture.lanes.iter().enumerate() {
        if next[index] == top && lane.zone.as_ref().is_some_and(|other| other != zone) {
            let lines = ["picture-disk-reach", "picture-other-zone"]
                .map(|it| Ink::Muted.say(look.word(it)));
            next[index] = write_lines(pen, index, top, lines.into());
        }
    }
}

/// Returns the row below them.
fn write_lines(pen: &mut Pen<'_>, lane: usize, mut y: u16, lines: Vec<Phrase>) -> u16 {
    for line in lines {
        // A name may take the margin rather than be cut.
        let cell = pen.plan.cell(lane, y);
        pen.write(if line.width() > cell.width { pen.plan.lane(lane, y) } else { cell }, line);
        y += 1;
    }
    y
}

/// A row for one PVC. Nothing else is in it, so the words may run on into the next lane.
pub(super) fn draw_line(pen: &mut Pen<'_>, claim: &Claim) {
    let (look, y) = (pen.look, pen.y);
    let id = (claim.mark != Mark::Missing).then_some(&claim.id);
    draw_label(pen, short_title(pen, &claim.id, Ink::Link), Phrase::default(), id);
    pen.y += 1;

    let fault =
        claim.fault.as_ref().or_else(|| claim.mounts.iter().find_map(|mount| mount.fault.as_ref()));
    let detail = match (fault, claim.fill, &claim.size) {
        (Some(fault), _, _) => Ink::Alarm.say(look.disk_fault(fault)),
        (None, Some(percent), Some(size)) => Ink::Muted.say(
            look.with("dashboard-claim-fill", &[("percent", &percent.to_string()), ("size", size)]),
        ),
        (None, _, size) => Ink::Muted.say(size.clone().unwrap_or_default()),
    };
    let symbol =
        if fault.is_some() { look.mark(Mark::Broken) } else { Ink::Link.say(disk_symbol(look)) };
    let ink = if claim.mark.is_well() { Ink::Muted } else { Ink::of(claim.mark) };
    let head = symbol.and(ink.say(look.claim_status(claim)));

    let lane =
        claim.lanes.first().copied().or_else(|| claim.mounts.iter().find_map(|mount| mount.lane));
    let start = lane.map_or(pen.plan.across(y), |lane| pen.plan.cell(lane, y));
    let rest = Rect { width: pen.plan.width.saturating_sub(start.x), ..start };
    let used = pen.write(rest, head.clone().and(detail).or(head));
    if let Some(id) = id {
        pen.place(used, id);
    }
}

/// One row for all of them, with a mark for each disk.
pub(super) fn draw_marks(pen: &mut Pen<'_>, claims: &[Claim]) {
    let look = pen.look;
    let Some(worst) = claims.iter().max_by_key(|claim| claim.mark) else { return };
    let label = match claims {
        [only] => short_title(pen, &only.id, Ink::Link),
        _ => Ink::Muted.say(look.counted("picture-claims", claims.len() as u64)),
    };
    let ink = if worst.mark.is_well() { Ink::Muted } else { Ink::of(worst.mark) };
    let status = ink.say(look.claim_status(worst));
    let id = (worst.mark != Mark::Missing).then_some(&worst.id);
    draw_label(pen, label, status.or(look.mark(worst.mark)), id);

    for lane in 0..pen.picture.lanes.len() {
        let cell = pen.mark_cell(lane, pen.y);
        let mounts = claims.iter().flat_map(|claim| &claim.mounts);
        let fault =
            mounts.filter(|mount| mount.lane == Some(lane)).find_map(|it| it.fault.as_ref());
        let disks = claims.iter().filter(|claim| claim.lanes.contains(&lane)).count();

        let symbols = Ink::Link.say(disk_symbol(look).repeat(disks.min(cell.width.into())));
        let broken = fault.map(|it| look.broken(look.disk_fault(it)).or(look.mark(Mark::Broken)));
        write_cell(pen, cell, broken.unwrap_or(symbols));
    }
    pen.y += 1;
}
