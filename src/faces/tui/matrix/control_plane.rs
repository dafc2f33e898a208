//! Draws the control plane: a line while it is well, and lanes of its own when it is not.

use std::sync::Arc;

use ratatui::layout::Rect;

use podlab_app::picture::control_plane::{
    ailment_text, duty_text, is_chosen, machine_spot, part_name, summary,
};
use podlab_app::picture::ink::Ink;
use podlab_app::picture::lanes;
use podlab_app::picture::look::{Look, Vocabulary};
use podlab_app::picture::phrase::Phrase;
use podlab_app::picture::spot::Spot;
use podlab_app::topology_item::TopologyItem;
use podlab_engine::{SimDuration, SimTime};
use podlab_picture::Mark;
use podlab_picture::control_plane::{Ailment, ControlPlane, Duty, Machine, PARTS};
use podlab_picture::lane::Power;
use podlab_session::ComponentName;

use super::palette::Tint;
use super::pen::Pen;
use super::plan::Plan;
use super::sheet::Wire;
use crate::memory::Density;

const SHORT_API_NAME: &str = "API";
/// The least pitch that holds `master-1`, and the least left column that holds `controllers`.
const WORDS_PITCH: u16 = 9;
const LEFT_MIN: u16 = 12;
const CHOICE_SHOWN_FOR: SimDuration = SimDuration::from_secs(10);

pub(super) fn draw(pen: &mut Pen<'_>) {
    let plane = pen.picture.control_plane.as_ref().filter(|plane| !plane.machines.is_empty());
    let Some(plane) = plane else { return };
    let (density, show) = (pen.plan.density, pen.picture.show);

    let is_open = is_chosen(pen.look, plane)
        || !plane.is_well() && (density <= Density::Marks || show.overview)
        || show.control_plane && density <= Density::Folded;
    match &plane.machines[..] {
        [only]
            if !is_open
                && pen.plan.has_system
                && pen.look.vocabulary == Vocabulary::FirstChapter =>
        {
            draw_name(pen, only)
        }
        [only] if !is_open && density == Density::Airy && has_room_for_parts(pen) => {
            draw_single(pen, only)
        }
        _ if is_open => {
            let below = pen.plan;
            pen.plan = with_room_for_words(below, plane.machines.len() as u16);
            draw_open(pen, plane);
            pen.plan = below;
        }
        _ if pen.plan.has_system || show.control_plane || show.overview || !plane.is_well() => {
            draw_line(pen, plane)
        }
        _ => return,
    }
    if !is_open && density.gap() > 0 && pen.plan.has_cards {
        draw_choices(pen);
    }
    pen.gap();
}

/// `▼ hello goes here`, in the blank line above each lane that the scheduler has just chosen.
fn draw_choices(pen: &mut Pen<'_>) {
    let (picture, look) = (pen.picture, pen.look);
    let is_new = |at: SimTime| at >= look.zero && picture.now < at + CHOICE_SHOWN_FOR;

    for lane in 0..picture.lanes.len() {
        let new =
            picture.pods().filter(|it| it.lane == Some(lane) && it.placed_at.is_some_and(is_new));
        let Some(pod) = new.max_by_key(|pod| pod.placed_at) else { continue };

        let name = look.short_name(pod);
        let with = |words| Ink::Link.say(look.symbols.pick("↓", "v")).and(Ink::Link.say(words));
        let long = with(look.with("picture-goes-here", &[("name", &name)]));
        pen.write(pen.plan.cell(lane, pen.y), long.or(with(name)));
    }
}

fn caption(look: &Look<'_>) -> Phrase {
    Ink::Muted.say(look.word("picture-control-plane"))
}

fn part_spot(machine: &Machine, component: ComponentName) -> Spot {
    Spot::Item(TopologyItem::Component { node: Arc::clone(&machine.name), component })
}

/// `● master-1  ● master-2`, or only the marks.
fn draw_line(pen: &mut Pen<'_>, plane: &ControlPlane) {
    let look = pen.look;
    let mut rest = pen.plan.across(pen.y);
    pen.line(caption(look), None);

    let needed: usize = plane.machines.iter().map(|machine| machine.name.len() + 4).sum();
    let has_names = needed <= usize::from(rest.width) + 2;
    for machine in &plane.machines {
        let name = Ink::Muted.say(if has_names { &*machine.name } else { "" });
        let used = pen.write(rest, look.mark(machine.mark()).and(name));
        pen.place_spot(used, machine_spot(machine));
        rest = behind(rest, used.width + if has_names { 2 } else { 0 });
    }
}

fn behind(area: Rect, columns: u16) -> Rect {
    Rect { x: area.x + columns, width: area.width.saturating_sub(columns), ..area }
}

fn has_room_for_parts(pen: &Pen<'_>) -> bool {
    let others = PARTS[1..].iter().map(|part| Ink::Muted.say(part_name(pen.look, *part)));
    let needed = others.map(|name| name.width() + 2).sum::<u16>() + SHORT_API_NAME.len() as u16;
    pen.plan.has_cards && needed <= pen.plan.across(0).width
}

/// One machine that is well.
fn draw_name(pen: &mut Pen<'_>, machine: &Machine) {
    let header = pen.plan.with_lanes(1).lane(0, pen.y);
    pen.sheet.fills.push((header, Tint::Header));
    pen.write(pen.plan.across(pen.y), Ink::Strong.say(&*machine.name));
    pen.place_spot(header, machine_spot(machine));
    pen.line(caption(pen.look), None);
}

/// The same with the names of its parts.
fn draw_single(pen: &mut Pen<'_>, machine: &Machine) {
    let look = pen.look;
    let header = pen.plan.with_lanes(1).lane(0, pen.y);
    pen.sheet.grounds.push((Rect { height: 2, ..header }, Tint::Lane));
    draw_name(pen, machine);

    let mut rest = pen.plan.across(pen.y);
    let mut names = PARTS.map(|part| Ink::Muted.say(part_name(look, part)));
    if names.iter().map(|name| name.width() + 2).sum::<u16>() > rest.width + 2 {
        names[0] = Ink::Muted.say(SHORT_API_NAME);
    }
    let has_marks = names.iter().map(|name| name.width() + 4).sum::<u16>() <= rest.width + 2;
    for (part, name) in PARTS.into_iter().zip(names) {
        let used = pen.write(rest, if has_marks { look.mark(Mark::Ready).and(name) } else { name });
        pen.place_spot(used, part_spot(machine, part));
        rest = behind(rest, used.width + 2);
    }
    pen.y += 1;
}

/// In a narrow pane, the machines take room from the left column.
fn with_room_for_words(plan: Plan, machines: u16) -> Plan {
    let left = (plan.width + 1).saturating_sub(machines * WORDS_PITCH);
    if (LEFT_MIN..plan.left).contains(&left) { Plan { left, ..plan } } else { plan }
}

/// The narrowest lane that holds words has no margin.
fn words_cell(plan: Plan, index: usize, y: u16) -> Rect {
    if plan.pitch == WORDS_PITCH { plan.lane(index, y) } else { plan.cell(index, y) }
}

fn draw_open(pen: &mut Pen<'_>, plane: &ControlPlane) {
    let look = pen.look;
    let plan = pen.plan.with_lanes(plane.machines.len());
    let top = pen.y;

    for (index, machine) in plane.machines.iter().enumerate() {
        let area = plan.lane(index, top);
        let name = Ink::Strong.say(&*machine.name);
        let (tint, line) = match lanes::power(look, machine.power) {
            None => (Tint::Header, name),
            Some(power) => {
                let end = Ink::Strong.say(machine.name.rsplit('-').next().unwrap_or(&machine.name));
                let head = name.or(end).each(|it| look.mark(Mark::Broken).and(it));
                let room = words_cell(plan, index, top).width.saturating_sub(head.width() + 1);
                (Tint::DeadHeader, head.and(power.whole(room).unwrap_or_default()))
            }
        };
        pen.sheet.fills.push((area, tint));
        pen.write(words_cell(plan, index, top), line);
        pen.place_spot(area, machine_spot(machine));
    }
    pen.line(caption(look).or(Phrase::default()), None);

    if plane.machines.len() > 1 && plan.density <= Density::Tight {
        draw_balancer(pen, plan, plane);
    }
    for part in PARTS {
        draw_part(pen, plan, plane, part);
    }

    for (index, machine) in plane.machines.iter().enumerate() {
        let area = Rect { height: pen.y - top, ..plan.lane(index, top) };
        let tint = if machine.power == Power::On { Tint::Lane } else { Tint::DeadLane };
        pen.sheet.grounds.push((area, tint));
    }
}

fn draw_balancer(pen: &mut Pen<'_>, plan: Plan, plane: &ControlPlane) {
    let look = pen.look;
    if plan.density <= Density::Brief {
        let arrow = look.symbols.pick(" ▼", " v");
        let yours = Ink::Yours.say(format!("{arrow} {}", look.word("picture-your-kubectl")));
        pen.line(yours.or(Ink::Yours.say(format!("{arrow} kubectl"))), None);
    }

    let name = Ink::Link.say(look.word("picture-balancer")).or(Ink::Link.say("LB"));
    let card = pen.card(pen.left_card(pen.y), Tint::Link, vec![name]);
    for (index, duty) in plane.duties(ComponentName::KubeApiserver).enumerate() {
        if duty == Duty::Serves {
            // The wire ends behind the mark of the API server.
            let x = duty_cell(plan, index, pen.y).x;
            pen.sheet.across(pen.y, card.right(), x, Wire::Idle);
            pen.sheet.down(x, pen.y, pen.y + 1, Wire::Idle);
        }
    }
    pen.y += 1;
}

/// Where the words of a duty stand, with or without a card around them.
fn duty_cell(plan: Plan, index: usize, y: u16) -> Rect {
    let cell = words_cell(plan, index, y);
    if plan.is_wide() { behind(cell, 1) } else { cell }
}

fn draw_part(pen: &mut Pen<'_>, plan: Plan, plane: &ControlPlane, part: ComponentName) {
    let look = pen.look;
    let y = pen.y;
    let (count, note) = summary(look, plane, part);
    let name = Ink::Strong.say(part_name(look, part));
    let counted = count.into_iter().map(|count| name.clone().and(count));
    pen.line(counted.chain([name.clone()]).reduce(Phrase::or).unwrap_or_default(), None);

    let has_second_row = note.is_some() && plan.density <= Density::Brief;
    if let Some(note) = note.filter(|_| has_second_row) {
        pen.line(note, None);
    }

    let mut areas = Vec::new();
    let states = plane.duties(part).zip(plane.ailments(part));
    for (index, (machine, (duty, ailment))) in plane.machines.iter().zip(states).enumerate() {
        let cell = duty_cell(plan, index, y);
        let line = ailment.map_or_else(|| duty_words(look, duty), |it| ailing(look, duty, it));
        let card = Rect { x: cell.x.saturating_sub(1), width: (cell.width + 1).min(22), ..cell };
        let area = match duty {
            Duty::Leader | Duty::HoldsLease if cell.width >= 10 => {
                pen.card(card, Tint::of(ailment.map_or(Mark::Ready, Ailment::mark)), vec![line])
            }
            Duty::StaleLease { from, until } if cell.width >= 10 => {
                let left = until.since(pen.picture.now);
                let seconds = Ink::Busy.say(format!("{}s", left.as_millis().div_ceil(1_000)));
                let (left, whole) = (left.as_millis() as i64, until.since(from).as_millis() as i64);
                let meter = look.meter(left, whole, card.width - 6, Ink::Busy).and(seconds.clone());
                let short = Ink::Busy.say(stale_star(look)).and(seconds);
                let lines = if has_second_row { vec![line, meter] } else { vec![short] };
                pen.card(card, Tint::Busy, lines)
            }
            _ => pen.write(cell, line),
        };
        pen.place_spot(area, part_spot(machine, part));
        areas.push(area);
    }
    if part == ComponentName::Etcd {
        draw_replication(pen, plane, &areas);
    }
}

/// Links the members of etcd, which are drawn in `areas`: from the leader to those that follow it.
fn draw_replication(pen: &mut Pen<'_>, plane: &ControlPlane, areas: &[Rect]) {
    let symbols = pen.look.symbols;
    let duties: Vec<Duty> = plane.duties(ComponentName::Etcd).collect();
    let leader = duties.iter().position(|duty| *duty == Duty::Leader);

    for (right, pair) in (1..).zip(areas.windows(2)) {
        let (y, from, end) = (pair[0].y, pair[0].right() + 1, pair[1].x.saturating_sub(1));
        if end < from + 2 {
            continue;
        }

        // The link to a follower passes behind a member that is down.
        let (receiver, beyond, x, head) = match leader {
            Some(leader) if leader < right => {
                (right, &duties[right..], end - 1, symbols.pick("▸", ">"))
            }
            _ => (right - 1, &duties[..right], from, symbols.pick("◂", "<")),
        };
        let is_linked = leader.is_some() && beyond.contains(&Duty::Follower);
        pen.sheet.across(
            y,
            from,
            end - 1,
            if is_linked { Wire::Idle } else { Wire::Dashed(Ink::Bad) },
        );
        if is_linked && duties[receiver] == Duty::Follower {
            pen.write_at(x, y, Ink::Link.say(head));
        }
    }
}

/// The ailment takes the place of the duty, but a leader keeps its star.
fn ailing(look: &Look<'_>, duty: Duty, ailment: Ailment) -> Phrase {
    let ink = Ink::of(ailment.mark());
    let mark = look.mark(ailment.mark());
    let lead =
        if duty == Duty::Leader { ink.say(look.symbols.pick("★", "L")) } else { mark.clone() };
    lead.and(ink.say(look.word(ailment_text(ailment)))).or(mark)
}

fn stale_star(look: &Look<'_>) -> &'static str {
    look.symbols.pick("☆", "l")
}

fn duty_words(look: &Look<'_>, duty: Duty) -> Phrase {
    let star = look.symbols.pick("★", "L");
    let (mark, ink) = match duty {
        Duty::Serves | Duty::Follower => (look.mark(Mark::Ready), Ink::Plain),
        Duty::TakenOut | Duty::Down => (look.mark(Mark::Broken), Ink::Bad),
        Duty::Leader | Duty::HoldsLease => (Ink::Good.say(star), Ink::Strong),
        Duty::Leaderless => (look.mark(Mark::Waiting), Ink::Busy),
        Duty::StaleLease { .. } => (Ink::Busy.say(stale_star(look)), Ink::Busy),
        Duty::Removed => (Ink::Muted.say("-"), Ink::Muted),
        Duty::StandsBy => (Ink::Muted.say(look.symbols.pick("○", "o")), Ink::Muted),
    };

    let mut words = mark.clone().and(ink.say(look.word(duty_text(duty))));
    if duty == Duty::HoldsLease {
        words = words.or(mark.clone().and(ink.say(look.word("picture-lease"))));
    }
    if duty == Duty::StandsBy {
        words = words.or(mark.clone().and(ink.say(look.word("picture-standby"))));
    }
    words.or(mark)
}
