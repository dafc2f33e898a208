//! Claims below their workload, and each disk in the lane where it is attached.

use podlab_picture::Mark;
use podlab_picture::claim::{Claim, DiskFault, Volume};

use super::Sketch;
use super::parts::{Card, Flow, Icon, Line, Row, Shape, Share};
use crate::picture::claims;
use crate::picture::ink::Ink;
use crate::picture::look::Look;

/// `owner` is the key of the workload or the namespace below which it stands.
pub(super) fn add_claim(sketch: &mut Sketch<'_>, claim: &Claim, owner: &str) {
    let look = sketch.look;
    let mut label = claim_card(look, claim).within(owner);
    if sketch.picture.show.overview {
        // The status and the failures call it that.
        "PVC".clone_into(&mut label.kind);
    }
    let key = label.key.clone();
    let in_lane = |lane: usize| format!("{key} in {lane}");

    let mut row = sketch.row(vec![label]);
    for lane in &claim.lanes {
        row.cells[*lane].push(disk_card(look, claim, in_lane(*lane)));
    }
    for mount in &claim.mounts {
        let Some(lane) = mount.lane else { continue };
        let fault = mount.fault.as_ref().filter(|_| claims::is_cut(mount));
        if let Some(fault) = fault.filter(|_| row.cells[lane].is_empty()) {
            let mut note = Card::note(in_lane(lane), look.broken(look.disk_fault(fault)));
            if matches!(fault, DiskFault::HeldBy(_)) {
                note.say(Ink::Bad.say("Multi-Attach"));
            }
            row.cells[lane].push(note);
        }
        let flow = if fault.is_some() { Flow::Broken } else { Flow::Idle };
        sketch.wire(&mount.pod.path(), &in_lane(lane), flow).label.clone_from(&mount.path);
    }

    // The lanes of other zones say that the disk cannot come there.
    for (index, lane) in sketch.picture.lanes.iter().enumerate() {
        let is_elsewhere = claim.zone.is_some() && lane.zone.is_some() && lane.zone != claim.zone;
        if is_elsewhere && row.cells[index].is_empty() {
            let words = Ink::Muted.say(look.word("picture-other-zone"));
            row.cells[index].push(Card::note(in_lane(index), words));
        }
    }

    let is_idle = claim.mounts.is_empty() && claim.lanes.is_empty() && claim.mark.is_well();
    if let Some(volume) = claim.volume.as_ref().filter(|_| is_idle) {
        let name = Ink::Link.say(volume.id.kind.name()).and(Ink::Strong.say(&*volume.id.name));
        let mut note = Card::note(format!("{key} volume"), name).about(&volume.id);
        note.say(Ink::Muted.say(look.reclaim(volume)));
        row.across.push(note);
    }
    sketch.rows.push(row);
}

fn claim_card(look: &Look<'_>, claim: &Claim) -> Card {
    let ink = if claim.mark.is_well() { Ink::Link } else { Ink::of(claim.mark) };
    let mut card = Card::of(&claim.id, Shape::Label, ink);
    card.spot.take_if(|_| claim.mark == Mark::Missing);

    let status = look.claim_status(claim);
    card.lines.push(Line {
        end: claim.access_modes.first().map(|mode| Ink::Muted.say(mode)).unwrap_or_default(),
        is_detail: claim.mark.is_well(),
        ..Line::marked(claim.mark, Ink::of(claim.mark).say(status))
    });
    match &claim.fault {
        Some(DiskFault::Full | DiskFault::NoClaim) | None => {}
        Some(fault) => card.say(look.broken(look.disk_fault(fault))),
    }
    card
}

fn disk_card(look: &Look<'_>, claim: &Claim, key: String) -> Card {
    let is_full = claim.fault == Some(DiskFault::Full);
    let ink = if is_full { Ink::Bad } else { Ink::Link };
    let mut card = Card::new(key, Shape::Tinted, ink.say(look.storage(claim)))
        .with_icon(if claim.folder.is_some() { Icon::Folder } else { Icon::Disk }, ink)
        .about(claim.volume.as_ref().map_or(&claim.id, |volume| &volume.id));
    if claim.folder.is_some() {
        card.say(Ink::Plain.say(look.word("picture-this-node")));
    } else {
        card.corner = Ink::Muted.say(claim.size.clone().unwrap_or_default());
    }

    if is_full {
        card.say(look.broken(look.disk_fault(&DiskFault::Full)));
    } else if let Some(fill) = claim.fill.filter(|fill| *fill >= claims::FILL_SHOWN_FROM) {
        let meter = vec![Share::of(fill as i64, 100, Ink::Busy)];
        card.lines.push(Line { meter, ..Line::of(Ink::Busy.say(format!("{fill}%"))) });
    }
    card
}

/// A volume that no claim has.
pub(super) fn add_volume(sketch: &mut Sketch<'_>, volume: &Volume) {
    let card = Card::of(&volume.id, Shape::Label, Ink::Link);
    let phase = if volume.phase == "Available" { Ink::Plain } else { Ink::Busy }.say(&volume.phase);
    let mut note = Card::note(format!("{} phase", card.key), phase);
    note.say(Ink::Muted.say(sketch.look.reclaim(volume)));
    sketch.rows.push(Row {
        left: vec![card],
        across: vec![note],
        has_rule: true,
        ..Row::default()
    });
}
