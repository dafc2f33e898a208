//! Draws Pods that have no cards in their lanes: each with its name if there is room, or as marks.

use ratatui::layout::Rect;

use podlab_app::picture::echo;
use podlab_app::picture::ink::Ink;
use podlab_app::picture::look::Look;
use podlab_app::picture::phrase::Phrase;
use podlab_app::picture::words::per_second;
use podlab_engine::Sort;
use podlab_picture::Mark;
use podlab_picture::band::Group;
use podlab_picture::pod::PodCard;
use podlab_picture::workload::Workload;

use super::card::{self, RATE_COLUMNS, followed_by};
use super::folding::Form;
use super::marks;
use super::pen::Pen;

/// With more Pods on one node, each is only a mark.
const STACK_MAX: u32 = 6;

/// Draws the Pods of a workload, or those of one of its sets, from the pen's row on. Returns the
/// rows that they take.
pub(super) fn draw(
    pen: &mut Pen<'_>,
    workload: &Workload,
    set: Option<usize>,
    group: &Group,
    form: Form,
) -> u16 {
    let spread = set.map_or(&workload.spread, |set| &workload.sets[set].spread);
    // In an overview, an empty slot would take a row from another workload.
    let keeps_slots = form >= Form::Lines && workload.sets.is_empty() && !pen.picture.show.overview;
    let slots = workload.pods.iter().filter(|pod| keeps_slots && pod.lane.is_some());
    let counts = spread.lanes.iter().map(|tally| tally.count);
    let stack = counts.chain(slots.map(|pod| pod.slot as u32 + 1)).max().unwrap_or(0);
    let is_roomy = form >= Form::Rows && pen.plan.is_roomy() && (stack > 0 || set.is_none());
    let least = 1 + u16::from(is_roomy);

    let most = if form >= Form::Lines { STACK_MAX } else { least.into() };
    let has_names = pen.plan.has_names() && workload.has_all_cards() && stack <= most;
    let is_tall = is_roomy && (form == Form::Tall || stack == 1);
    let has_requests = group.services.iter().any(|service| service.traffic.total() > 0);
    let reserved = if has_requests { RATE_COLUMNS } else { 0 };

    for lane in (0..spread.lanes.len()).filter(|lane| spread.lanes[*lane].count > 0) {
        let cell = pen.mark_cell(lane, pen.y);
        if !has_names {
            marks::draw_cell(pen, workload, set, lane, cell);
            continue;
        }

        let is_here = |pod: &&PodCard| pod.lane == Some(lane) && (set.is_none() || pod.set == set);
        let mut pods = Vec::from_iter(workload.pods.iter().filter(is_here));
        pods.stable_sort_by_key(|pod| pod.placed_at);
        for (index, pod) in (0..).zip(pods) {
            let index = if keeps_slots { pod.slot as u16 } else { index };
            if is_tall {
                draw_tall(pen, pod, lane, cell.y + 2 * index);
            } else {
                draw_line(pen, pod, Rect { y: cell.y + index, ..cell }, reserved);
            }
        }
    }

    if has_names { least.max(stack as u16 * (1 + u16::from(is_tall))) } else { least }
}

fn draw_tall(pen: &mut Pen<'_>, pod: &PodCard, lane: usize, y: u16) {
    let (area, cell) = (Rect { height: 2, ..pen.plan.lane(lane, y) }, pen.plan.cell(lane, y));
    if pen.look.symbols.has_tints {
        pen.sheet.fills.push((area, card::tint(pen, pod)));
    }

    let mut status = detail(pen, pod);
    if is_quiet(pen.look, pod) {
        let word = Ink::Muted.say(&pod.status);
        status = status.each(|detail| word.clone().and(detail)).or(word);
    }
    // It starts below the name, unless it needs the columns of the mark too.
    let status = status.each(|wording| Ink::Plain.say("  ").join(wording.clone()).or(wording));

    let inside = Rect { x: cell.x, width: area.right() - cell.x, ..area };
    pen.write(inside, pen.pod_name(pod, Ink::Plain));
    pen.write(Rect { y: y + 1, ..inside }, status);
    pen.place(inside, &pod.id);
}

/// The name leaves `reserved` columns for the Pod's requests.
fn draw_line(pen: &mut Pen<'_>, pod: &PodCard, cell: Rect, reserved: u16) {
    let (name, detail) = (pen.pod_name(pod, Ink::Plain), detail(pen, pod));
    let mut line = followed_by(&name, detail.clone());
    if !is_quiet(pen.look, pod) {
        // What is wrong with a Pod matters more than its name, which the selection shows.
        line = line.or(followed_by(&pen.look.mark(pod.mark), detail));
    } else if let Some(steady) = name.clone().whole(cell.width.saturating_sub(reserved)) {
        line = followed_by(&steady, detail).or(line);
    }
    pen.write(cell, line.or(name));
    pen.place(cell, &pod.id);
}

fn is_quiet(look: &Look<'_>, pod: &PodCard) -> bool {
    pod.mark == Mark::Ready && look.countdown(&pod.id.0).is_none()
}

/// What a Pod waits for, its status, its part in the last command, or else its requests and restarts.
fn detail(pen: &Pen<'_>, pod: &PodCard) -> Phrase {
    let look = pen.look;
    let status = || look.pod_status(pod, Ink::of(pod.mark));
    match look.countdown(&pod.id.0) {
        Some(countdown) if pod.mark == Mark::Broken => {
            return status().each(|status| status.and(countdown.clone())).or(countdown);
        }
        Some(countdown) => return countdown,
        None if pod.mark == Mark::Veiled => return Phrase::default(),
        None if pod.mark != Mark::Ready => return status(),
        None => {}
    }
    if let Some(note) = echo::note(pen.picture, look, &pod.id) {
        return note;
    }

    let rate = match pod.traffic.answered {
        _ if pod.traffic.lost > 0 => marks::rate(look, pod.traffic),
        0 => Phrase::default(),
        answered => Ink::Muted.say(per_second(answered)),
    };
    match look.restarts(pod) {
        Some(restarts) => restarts.clone().each(|count| rate.clone().and(count)).or(restarts),
        None => rate,
    }
}
