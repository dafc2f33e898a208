//! The control plane, and the heads of the lanes.

use std::sync::Arc;

use podlab_picture::control_plane::{Ailment, ControlPlane, Duty, Machine, PARTS};
use podlab_picture::lane::{Lane, LaneUnit, Power};
use podlab_picture::{Mark, Picture};
use podlab_session::ComponentName;

use super::parts::{Card, Flow, Icon, Line, Row, Shape, Share};
use super::{Sketch, overview};
use crate::picture::ink::Ink;
use crate::picture::look::Look;
use crate::picture::spot::Spot;
use crate::picture::{control_plane, lanes, words};
use crate::topology_item::TopologyItem;

const BALANCER: &str = "balancer";

/// A bar while it is well, and lanes of its own when it is not, or is what the step is about.
pub(super) fn add_control_plane(sketch: &mut Sketch<'_>) {
    let (picture, look) = (sketch.picture, sketch.look);
    let plane = picture.control_plane.as_ref().filter(|plane| !plane.machines.is_empty());
    let Some(plane) = plane else { return };
    if picture.show.overview && !picture.show.control_plane {
        return overview::add_masters(sketch, plane);
    }

    if plane.is_well() && !picture.show.control_plane && !control_plane::is_chosen(look, plane) {
        let names = Vec::from_iter(plane.machines.iter().map(|machine| &*machine.name));
        let title = Ink::Strong.say(look.word("picture-control-plane"));
        let name = title.clone().and(Ink::Muted.say(format!(" {}", names.join(", ")))).or(title);
        let bar = Card {
            corner: Ink::Muted.say(look.word("picture-all-well")),
            spot: Some(control_plane::machine_spot(&plane.machines[0])),
            ..Card::new("plane", Shape::Bar, name).with_icon(Icon::Plane, Ink::Muted)
        };
        sketch.rows.push(Row { across: vec![bar], ..Row::default() });
        return sketch.end_grid(Vec::new());
    }

    if plane.machines.len() > 1 {
        add_balancer(sketch, plane);
    }
    PARTS.into_iter().for_each(|part| add_part(sketch, plane, part));
    add_replication(sketch, plane);
    sketch.end_grid(plane.machines.iter().map(|machine| machine_head(look, machine)).collect());
}

fn part_key(machine: &Machine, part: ComponentName) -> String {
    format!("{} on {}", part.as_str(), machine.name)
}

fn machine_head(look: &Look<'_>, machine: &Machine) -> Card {
    let power = lanes::power(look, machine.power);
    let (icon, ink) =
        if power.is_some() { (Icon::Power, Ink::Bad) } else { (Icon::Node, Ink::Muted) };
    let key = format!("machine {}", machine.name);
    Card {
        corner: power.unwrap_or_else(|| Ink::Muted.say(look.word("picture-control-plane"))),
        spot: Some(control_plane::machine_spot(machine)),
        ..Card::new(key, Shape::Label, Ink::Strong.say(&*machine.name)).with_icon(icon, ink)
    }
}

fn add_balancer(sketch: &mut Sketch<'_>, plane: &ControlPlane) {
    let look = sketch.look;
    let name = Ink::Strong.say(look.word("picture-balancer")).or(Ink::Strong.say("LB"));
    let card = Card::new(BALANCER, Shape::Tinted, name).with_icon(Icon::Service, Ink::Link);
    let left = vec![Card { kind: look.word("picture-your-kubectl"), ..card }];
    sketch.rows.push(Row { left, ..Row::default() });

    let api = ComponentName::KubeApiserver;
    for (machine, duty) in plane.machines.iter().zip(plane.duties(api)) {
        let flow = if duty == Duty::Serves { Flow::Idle } else { Flow::Broken };
        sketch.wire(BALANCER, &part_key(machine, api), flow);
    }
}

fn add_part(sketch: &mut Sketch<'_>, plane: &ControlPlane, part: ComponentName) {
    let look = sketch.look;
    let icon = match part {
        ComponentName::KubeApiserver => Icon::Door,
        ComponentName::Etcd => Icon::Disk,
        ComponentName::KubeScheduler => Icon::Queue,
        _ => Icon::Loop,
    };
    let name = Ink::Strong.say(control_plane::part_name(look, part));
    let mut label = Card::new(part.as_str(), Shape::Label, name).with_icon(icon, Ink::Muted);
    let (counts, note) = control_plane::summary(look, plane, part);
    label.corner = counts.into_iter().next().unwrap_or_default();
    label.lines.extend(note.map(Line::of));

    let states = plane.machines.iter().zip(plane.duties(part).zip(plane.ailments(part)));
    let cells = states.map(|(machine, (duty, ailment))| {
        let item = TopologyItem::Component { node: Arc::clone(&machine.name), component: part };
        let card = duty_card(sketch, part_key(machine, part), duty, ailment);
        vec![Card { spot: Some(Spot::Item(item)), ..card }]
    });
    let row = Row { left: vec![label], cells: cells.collect(), ..Row::default() };
    sketch.rows.push(row);
}

fn duty_card(sketch: &Sketch<'_>, key: String, duty: Duty, ailment: Option<Ailment>) -> Card {
    let look = sketch.look;
    let text = ailment.map_or(control_plane::duty_text(duty), control_plane::ailment_text);
    let mark = ailment.map_or(duty.mark(), Ailment::mark);
    let is_resting = matches!(duty, Duty::StandsBy | Duty::Removed) && ailment.is_none();
    let ink = if is_resting { Ink::Muted } else { Ink::of(mark) };
    let words = if mark.is_well() && !is_resting { Ink::Plain } else { ink }.say(look.word(text));

    match duty {
        Duty::Leader | Duty::HoldsLease => {
            Card::new(key, Shape::Tinted, words).with_icon(Icon::Star, ink)
        }
        Duty::StaleLease { until, .. } => {
            let left = until.since(sketch.picture.now).as_millis().div_ceil(1_000);
            let card = Card::new(key, Shape::Tinted, words).with_icon(Icon::Star, Ink::Busy);
            Card { corner: Ink::Busy.say(format!("{left} s")), ..card }
        }
        _ => {
            let sign = if is_resting { Ink::Muted.say("○") } else { look.mark(mark) };
            let card = Card::new(key, Shape::Box, sign.clone().and(words).or(sign));
            let ink = if mark.is_well() || is_resting { Ink::Muted } else { ink };
            Card { ink, is_dashed: mark == Mark::Broken, ..card }
        }
    }
}

/// Links neighbouring members of etcd that both have a leader.
fn add_replication(sketch: &mut Sketch<'_>, plane: &ControlPlane) {
    let etcd = ComponentName::Etcd;
    let duties: Vec<Duty> = plane.duties(etcd).collect();
    for (machines, duties) in plane.machines.windows(2).zip(duties.windows(2)) {
        let is_linked = duties.iter().all(|duty| matches!(duty, Duty::Leader | Duty::Follower));
        let flow = if is_linked { Flow::Idle } else { Flow::Broken };
        sketch.wire(&part_key(&machines[0], etcd), &part_key(&machines[1], etcd), flow);
    }
}

pub(super) fn heads(picture: &Picture, look: &Look<'_>) -> Vec<Card> {
    picture.lanes.iter().map(|lane| head(picture, look, lane)).collect()
}

fn head(picture: &Picture, look: &Look<'_>, lane: &Lane) -> Card {
    let name = match picture.lane_unit {
        LaneUnit::Racks => look.with("picture-read-racks", &[("what", &lane.name)]),
        _ => lane.name.to_string(),
    };
    let end = lane.name.rsplit('-').next().unwrap_or(&lane.name);
    let name = Ink::Strong.say(name).or(Ink::Strong.say(&*lane.name)).or(Ink::Strong.say(end));

    let ink = if lanes::is_dead(lane) { Ink::Bad } else { Ink::Muted };
    let is_off = lane.nodes.count == 1 && lane.power == Power::Off;
    let card = Card::new(format!("lane {}", lane.name), Shape::Label, name).about(&lane.node);
    let mut card = card.with_icon(if is_off { Icon::Power } else { Icon::Node }, ink);

    // What the API server says stands in the corner, and what is really so below it.
    card.corner = lanes::state(look, lane).unwrap_or_else(|| Ink::Muted.say("Ready"));
    let is_brief = picture.show.overview && !overview::shows_meters(picture);
    if is_brief {
        card.lines.push(overview::node_line(look, lane));
    } else if lane.nodes.count == 1 {
        card.lines.extend(lanes::power(look, lane.power).map(Line::of));
    }
    if let Some(version) = &lane.version {
        card.say(
            Ink::Muted.say("kubelet").and(Ink::Plain.say(version)).or(Ink::Plain.say(version)),
        );
    }
    let has_zones = picture.show.zones && picture.lanes.iter().any(|it| it.zone != lane.zone);
    if let Some(zone) = lane.zone.as_ref().filter(|_| has_zones && !is_brief) {
        card.say(Ink::Muted.say(lanes::zone_name(look, zone)));
    }
    if overview::shows_meters(picture) {
        card.lines.extend(meters(picture, look, lane));
    }
    for taint in lane.taints.iter().filter(|_| picture.show.taints).take(2) {
        card.say(lanes::taint_note(look, taint));
    }
    card
}

/// What is requested of a lane, and what is really used.
fn meters(picture: &Picture, look: &Look<'_>, lane: &Lane) -> Vec<Line> {
    if picture.pods().all(|pod| pod.cpu_request == 0 && pod.memory_request == 0) {
        return Vec::new();
    }
    let (meter, caption, figure): (_, _, fn(i64) -> String) = match lanes::is_about_memory(picture)
    {
        true => (lane.memory, "picture-memory-requested", words::memory),
        false => (lane.cpu, "picture-cpu-requested", words::cpu),
    };

    let line = |words, amount: i64| Line {
        end: Ink::Plain
            .say(format!("{}/{}", figure(amount), figure(meter.allocatable)))
            .or(Ink::Plain.say(figure(amount))),
        meter: vec![Share::of(amount, meter.allocatable, Ink::Link)],
        ..Line::of(words)
    };
    let muted = |id| Ink::Muted.say(look.word(id));
    let requested = line(muted(caption).or(muted("picture-requested")), meter.requested);
    let used = meter.used.map(|used| line(muted("picture-really-used"), used));
    [requested].into_iter().chain(used).collect()
}
