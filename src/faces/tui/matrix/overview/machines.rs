//! The rows of the masters and of the nodes.

use ratatui::layout::Rect;

use podlab_app::dashboard::scene::{Scene, node_key};
use podlab_app::picture::control_plane::{led_parts, machine_spot, trouble};
use podlab_app::picture::ink::Ink;
use podlab_app::picture::lanes::{self, is_dead};
use podlab_app::picture::look::Look;
use podlab_app::picture::phrase::Phrase;
use podlab_picture::Mark;
use podlab_picture::control_plane::{ControlPlane, Duty, Machine};
use podlab_picture::lane::{Lane, LaneUnit, NodeState, Power};

use super::below_name;
use crate::matrix::palette::Tint;
use crate::matrix::pen::Pen;

/// Narrower lanes have the headers of the lessons' picture, which are made for many nodes.
const NAMED_PITCH_MIN: u16 = 11;
/// Where the masters begin in a row that also has their quorum.
const MASTERS_LEFT: u16 = 11;
const QUORUM_COLUMNS: u16 = 9;
const MASTER_PITCH_MAX: u16 = 34;

/// Returns the row with the names of the nodes.
pub(super) fn draw(pen: &mut Pen<'_>, scene: &Scene<'_>, is_roomy: bool) -> u16 {
    if let Some(plane) = &pen.picture.control_plane {
        draw_masters(pen, scene, plane, is_roomy);
    }
    if pen.plan.pitch < NAMED_PITCH_MIN || pen.picture.lane_unit != LaneUnit::Node {
        return crate::matrix::lanes::draw_headers(pen);
    }

    let (look, header) = (pen.look, pen.y);
    pen.write(pen.label(header), Ink::Muted.say(look.word("picture-nodes")));
    if is_roomy {
        pen.write(pen.label(header + 1), Ink::Muted.say(look.word("picture-cpu-requested")));
    } else {
        pen.write_right(pen.label(header), Ink::Muted.say("cpu"));
    }
    for (index, lane) in pen.picture.lanes.iter().enumerate() {
        draw_node(pen, scene, index, lane, is_roomy);
    }
    pen.y += if is_roomy { 3 } else { 1 };
    header
}

fn draw_masters(pen: &mut Pen<'_>, scene: &Scene<'_>, plane: &ControlPlane, is_roomy: bool) {
    let (look, y, quorum) = (pen.look, pen.y, plane.quorum);
    let rows = 1 + u16::from(is_roomy);
    let tint = if quorum.holds() { Tint::Band } else { Tint::DeadHeader };
    if look.symbols.has_tints {
        pen.sheet.grounds.push((Rect::new(0, y, pen.plan.width + 1, rows), tint));
    }
    pen.write(pen.label(y), Ink::Muted.say(look.word("dashboard-masters")));

    let ink = match quorum.connected {
        _ if !quorum.holds() => Ink::Alarm,
        connected if connected < quorum.voters => Ink::Busy,
        _ => Ink::Muted,
    };
    let members = ink.say(format!("etcd {}/{}", quorum.connected, quorum.voters));
    let taken = if is_roomy {
        pen.write(pen.label(y + 1), members);
        0
    } else {
        pen.write_right(Rect::new(0, y, pen.plan.width, 1), members);
        QUORUM_COLUMNS
    };

    let room = pen.plan.width.saturating_sub(MASTERS_LEFT + taken);
    let pitch = (room / plane.machines.len().max(1) as u16).min(MASTER_PITCH_MAX);
    for (index, machine) in (0..).zip(&plane.machines) {
        let area = Rect::new(MASTERS_LEFT + index * pitch, y, pitch.saturating_sub(1), 1);
        let mark = if machine.power == Power::On { machine.mark() } else { Mark::Broken };
        let name = look.mark(mark).and(Ink::Strong.say(&*machine.name));
        let note = note_of_master(look, scene, plane, machine);

        let used = if is_roomy {
            let standby = || Ink::Muted.say(look.word("picture-duty-standby"));
            pen.write(Rect { y: y + 1, ..area }, below_name(note.unwrap_or_else(standby)));
            pen.write(area, name)
        } else {
            let noted = note.map(|note| note.each(|wording| name.clone().and(wording)));
            pen.write(area, noted.map_or(name.clone(), |noted| noted.or(name.clone())))
        };
        pen.place_spot(Rect { height: rows, ..used }, machine_spot(machine));
    }
    pen.y += rows + u16::from(is_roomy);
}

/// What is wrong with a master, or else what it leads.
fn note_of_master(
    look: &Look<'_>,
    scene: &Scene<'_>,
    plane: &ControlPlane,
    machine: &Machine,
) -> Option<Phrase> {
    if let Some(state) = power(look, machine.power) {
        let countdown = scene.countdown(&node_key(&machine.name));
        let timed = countdown.map(|timer| timer.clone().each(|it| state.clone().and(it)).or(timer));
        return Some(timed.map_or(state.clone(), |timed| timed.or(state.clone())));
    }

    if let Some(trouble) = trouble(look, plane, machine) {
        return Some(trouble);
    }

    // Without the components' names, several leaders would look like a split brain.
    let leads_etcd = machine.parts.contains(&Duty::Leader);
    let led = led_parts(look, machine);
    let short = if leads_etcd {
        look.word("dashboard-state-leads")
    } else {
        look.counted("dashboard-state-leases", led.len() as u64)
    };
    let long =
        Ink::Muted.say(look.with("dashboard-state-leads-parts", &[("parts", &led.join(", "))]));
    (!led.is_empty()).then(|| long.or(Ink::Muted.say(short)))
}

fn power(look: &Look<'_>, power: Power) -> Option<Phrase> {
    match power {
        Power::On => None,
        Power::Off => Some(Ink::Bad.say(look.word("dashboard-state-off"))),
        Power::CutOff => Some(Ink::Bad.say(look.word("dashboard-state-cut-off"))),
    }
}

fn draw_node(pen: &mut Pen<'_>, scene: &Scene<'_>, index: usize, lane: &Lane, is_roomy: bool) {
    let (look, y) = (pen.look, pen.y);
    let (area, cell) = (pen.plan.lane(index, y), pen.plan.cell(index, y));
    let rows = 1 + u16::from(is_roomy);
    let tint = if is_dead(lane) { Tint::DeadHeader } else { Tint::Header };
    pen.sheet.fills.push((Rect { height: rows, ..area }, tint));
    pen.place(Rect { height: rows, ..cell }, &lane.node);

    let state = lanes::state(look, lane);
    let mark = match &state {
        _ if is_dead(lane) => Mark::Broken,
        Some(_) => Mark::Waiting,
        None => Mark::Ready,
    };
    let name = look.mark(mark).and(Ink::Strong.say(&*lane.name));
    let power = power(look, lane.power);
    let waiting = scene.countdown(&lane.node.0).or(state);
    let requested =
        Ink::Muted.say(format!("{}/{}", tenths(lane.cpu.requested), tenths(lane.cpu.allocatable)));

    if is_roomy {
        let zone = lane.zone.as_ref().map(|zone| Ink::Muted.say(lanes::zone_name(look, zone)));
        pen.write(cell, name.clone().and(power.or(zone).unwrap_or_default()).or(name));
        let columns = cell.width.saturating_sub(requested.width() + 1);
        let meter = look.meter(lane.cpu.requested, lane.cpu.allocatable, columns, Ink::Link);
        pen.write(Rect { y: y + 1, ..cell }, waiting.unwrap_or_else(|| meter.and(requested)));
        return;
    }

    let head = name.clone().and(power.clone().unwrap_or_default());
    let line = match waiting {
        // A bare countdown after `off` would read as the time since then.
        Some(_) if power.is_some() && lane.state == NodeState::Ready => head.clone(),
        Some(waiting) => waiting
            .clone()
            .each(|it| head.clone().and(it))
            .or(waiting.each(|it| name.clone().and(it))),
        None if power.is_none() => name
            .clone()
            .and(Ink::Plain.say(" ").join(requested.clone()))
            .or(name.clone().and(requested)),
        None => head.clone(),
    };
    pen.write(cell, line.or(head).or(name));
}

/// Millicores as CPUs with at most one decimal.
pub(super) fn tenths(milli: i64) -> String {
    let tenths = (milli + 50) / 100;
    if tenths % 10 == 0 {
        (tenths / 10).to_string()
    } else {
        format!("{}.{}", tenths / 10, tenths % 10)
    }
}
