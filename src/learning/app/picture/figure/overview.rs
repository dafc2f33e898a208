//! The overview, in which the masters, each node and each quota take a fixed, small room. A
//! failure changes their words, and leaves the rest of the cluster in its place.

use podlab_picture::Picture;
use podlab_picture::control_plane::{ControlPlane, Machine};
use podlab_picture::lane::Lane;
use podlab_picture::quota::Quota;
use podlab_picture::service::Service;

use super::Sketch;
use super::parts::{Card, Line, Row, Shape, Share};
use crate::picture::control_plane::{led_parts, machine_spot, trouble};
use crate::picture::ink::Ink;
use crate::picture::look::Look;
use crate::picture::phrase::Phrase;
use crate::picture::{lanes, quota, words};

const ROOMY_WORKLOADS_MAX: usize = 2;

/// Whether it is an overview that has no room for ReplicaSets or for the meters of the nodes.
pub(super) fn is_crowded(picture: &Picture) -> bool {
    picture.show.overview && picture.workloads().count() > ROOMY_WORKLOADS_MAX
}

pub(super) fn shows_meters(picture: &Picture) -> bool {
    picture.show.meters && !is_crowded(picture)
}

/// A crowded overview has labels and selectors only where one of `services` leads to no Pod.
pub(super) fn shows_labels(picture: &Picture, services: &[Service]) -> bool {
    let has_gap = services.iter().any(|service| service.gap.is_some());
    picture.show.labels && (has_gap || !is_crowded(picture))
}

/// One row of bars: the quorum, and then each master.
pub(super) fn add_masters(sketch: &mut Sketch<'_>, plane: &ControlPlane) {
    let (look, quorum) = (sketch.look, plane.quorum);
    let ink = match quorum.connected {
        _ if !quorum.holds() => Ink::Bad,
        connected if connected < quorum.voters => Ink::Busy,
        _ => Ink::Muted,
    };
    let members = ink.say(format!("etcd {}/{}", quorum.connected, quorum.voters));
    let label = Card { ink, ..Card::new("plane", Shape::Bar, members) };

    let masters = plane.machines.iter().map(|machine| master(look, plane, machine));
    sketch.rows.push(Row { left: vec![label], across: masters.collect(), ..Row::default() });
    sketch.end_grid(Vec::new());
}

fn master(look: &Look<'_>, plane: &ControlPlane, machine: &Machine) -> Card {
    let mark = machine.mark();
    let name = look.mark(mark).and(Ink::Strong.say(&*machine.name));
    Card {
        ink: if mark.is_well() { Ink::Muted } else { Ink::of(mark) },
        corner: lanes::power(look, machine.power)
            .or_else(|| trouble(look, plane, machine))
            .unwrap_or_else(|| leadership(look, machine)),
        spot: Some(machine_spot(machine)),
        ..Card::new(format!("machine {}", machine.name), Shape::Bar, name)
    }
}

fn leadership(look: &Look<'_>, machine: &Machine) -> Phrase {
    let names = led_parts(look, machine);
    let Some(first) = names.first() else {
        return Ink::Muted.say(look.word("picture-duty-standby"));
    };

    let leads =
        |parts: &str| Ink::Muted.say(look.with("dashboard-state-leads-parts", &[("parts", parts)]));
    match names.len() - 1 {
        0 => leads(first),
        others => leads(&names.join(", ")).or(leads(&format!("{first} +{others}"))),
    }
}

/// The line below the name of a node: its power or else its zone, and the CPU that is requested of it.
pub(super) fn node_line(look: &Look<'_>, lane: &Lane) -> Line {
    let power = lanes::power(look, lane.power).filter(|_| lane.nodes.count == 1);
    let zone = lane.zone.as_ref().map(|zone| Ink::Muted.say(lanes::zone_name(look, zone)));
    let (requested, all) = (words::cores(lane.cpu.requested), words::cores(lane.cpu.allocatable));
    let figure = Ink::Muted.say(format!("{requested}/{all}"));
    let cpu = Ink::Muted.say("cpu").and(figure.clone()).or(figure);

    match power.or(zone) {
        Some(words) => Line { end: cpu, ..Line::of(words) },
        None => Line::of(cpu),
    }
}

/// They lie below the lanes, since they belong to no node.
pub(super) fn add_quotas(sketch: &mut Sketch<'_>) {
    let (picture, look) = (sketch.picture, sketch.look);
    let quotas = picture.bands.iter().filter(|band| band.has_rows()).flat_map(|band| &band.quotas);
    if picture.show.overview && quotas.clone().next().is_some() {
        sketch.rows.extend(quotas.map(|quota| quota_row(look, quota)));
        sketch.end_grid(Vec::new());
    }
}

/// The resource that is closest to its limit stands for the quota.
fn quota_row(look: &Look<'_>, quota: &Quota) -> Row {
    let usage = quota::fullest(quota).map(|meter| {
        let ink = match meter.next {
            Some(_) => Ink::Bad,
            None if quota::is_exhausted(meter) => Ink::Busy,
            None => Ink::Link,
        };
        let figure = Ink::Muted.say(&meter.resource).and(quota::figure(look, meter));
        let mut note = Card::note(format!("{} usage", quota.id.path()), figure);
        let share = Share::of(meter.used.milli, meter.hard.milli, ink);
        note.lines.push(Line { meter: vec![share], ..Line::default() });
        if let Some(next) = &meter.next {
            let amount = format!("{} ({})", next.amount.text, next.workload);
            note.corner = Ink::Bad.say(look.word("picture-next-pod")).and(Ink::Alarm.say(amount));
        }
        note
    });

    let mut label = Card::of(&quota.id, Shape::Label, Ink::Muted);
    let namespace = &*quota.id.namespace;
    if namespace != "default" {
        label.corner = Ink::Muted.say(namespace);
    }
    Row { left: vec![label], across: Vec::from_iter(usage), is_band: true, ..Row::default() }
}
