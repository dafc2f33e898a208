//! Draws the row of a workload: what it asks for on the left, and its Pods in their lanes.

use std::cmp::Ordering;

use ratatui::layout::Rect;

use podlab_app::picture::ink::Ink;
use podlab_app::picture::look::Look;
use podlab_app::picture::phrase::Phrase;
use podlab_app::picture::words;
use podlab_app::picture::workload::{
    ATTACHMENTS_MAX, attachment_line, autoscaler_lines, empty_dir_line, marks_of, progress_text,
    room_left, set_title, with_calls,
};
use podlab_engine::Sort;
use podlab_picture::attachment::Attachment;
use podlab_picture::band::Group;
use podlab_picture::gate::Direction;
use podlab_picture::pod::PodCard;
use podlab_picture::service::Gap;
use podlab_picture::workload::{Progress, Workload};
use podlab_picture::{Id, Mark};

use super::palette::Tint;
use super::pen::Pen;
use super::sheet::Wire;
use super::{card, claims, gates, marks};
use crate::memory::Density;

/// Where room is tight, a workload with more Pods in one lane draws them as marks.
const STACK_MAX: u32 = 3;
/// More Pods without a node are only counted.
const WAITING_MAX: usize = 2;

/// Where a wire can end.
pub(super) struct Socket<'p> {
    pub(super) workload: &'p Id,
    /// `None` for a row of marks.
    pub(super) pod: Option<&'p PodCard>,
    pub(super) lane: usize,
    pub(super) y: u16,
    /// The row below it.
    pub(super) bottom: u16,
}

pub(super) fn draw<'p>(
    pen: &mut Pen<'_>,
    workload: &'p Workload,
    group: &Group,
) -> Vec<Socket<'p>> {
    gates::draw(pen, workload, Direction::In);
    let top = pen.y;
    let is_low = match pen.plan.density {
        Density::Flat => workload.pods.iter().all(|pod| pod.slot == 0 || pod.lane.is_none()),
        _ => workload.spread.lanes.iter().all(|tally| tally.count <= STACK_MAX),
    };
    let has_cards = workload.has_all_cards() && (is_low || pen.plan.density < Density::Tight);
    let mut sockets = Vec::new();

    if !has_cards && workload.sets.is_empty() {
        draw_labels(pen, workload, group);
        for (lane, tally) in workload.spread.lanes.iter().enumerate() {
            marks::draw_cell(pen, workload, None, lane, pen.lane_card(lane, top));
            if tally.well > 0 {
                sockets.push(Socket {
                    workload: &workload.id,
                    pod: None,
                    lane,
                    y: top,
                    bottom: top + 1,
                });
            }
        }
        draw_waiting(pen, workload.pods.iter(), pen.y);
    } else if workload.sets.is_empty() {
        // The card of a Pod without a controller comes first, since it is where that Pod is.
        let bottom = draw_stacks(pen, workload, workload.pods.iter(), group, &mut sockets);
        draw_labels(pen, workload, group);
        draw_waiting(pen, workload.pods.iter(), bottom);
    } else {
        draw_labels(pen, workload, group);
        draw_sets(pen, workload, group, has_cards, &mut sockets);
    }

    draw_denial(pen, workload);
    claims::draw(pen, &workload.claims, &sockets);
    gates::draw(pen, workload, Direction::Out);
    sockets
}

/// Stacks Pods in their lanes from the pen's row on, and returns the row below the lowest.
fn draw_stacks<'p>(
    pen: &mut Pen<'_>,
    workload: &'p Workload,
    pods: impl Iterator<Item = &'p PodCard>,
    group: &Group,
    sockets: &mut Vec<Socket<'p>>,
) -> u16 {
    let gap = u16::from(pen.plan.density.has_details());
    let mut next = vec![pen.y; pen.picture.lanes.len()];
    let mut bottom = pen.y;
    let mut slots = vec![0; pen.picture.lanes.len()];
    let mut pods: Vec<&PodCard> = pods.collect();
    pods.stable_sort_by_key(|pod| pod.slot);

    for pod in pods {
        let Some(lane) = pod.lane else { continue };
        let holes = pod.slot.saturating_sub(slots[lane]) as u16;
        next[lane] += holes * (card::usual_height(pen.plan.density) + gap);
        slots[lane] = pod.slot + 1;

        let area = card::draw(pen, pod, pen.lane_card(lane, next[lane]), &group.services);
        sockets.push(Socket {
            workload: &workload.id,
            pod: Some(pod),
            lane,
            y: area.y,
            bottom: area.bottom(),
        });
        next[lane] = area.bottom() + gap;
        bottom = bottom.max(area.bottom());
    }
    bottom
}

fn draw_labels(pen: &mut Pen<'_>, workload: &Workload, group: &Group) {
    let look = pen.look;
    let density = pen.plan.density;
    let id = &workload.id;
    let width = pen.label(pen.y).width;

    // A long name gets a line of its own, rather than lose its kind.
    let is_long = look.brief_kind(id.kind).len() + 1 + id.name.len() > usize::from(width);
    // Where room is short, a Pod without a controller has its labels behind its name.
    let mut brief_labels =
        (!density.has_details() && !workload.labels.is_empty() && labels_decide(pen, group))
            .then_some(words::labels(&workload.labels, Ink::Plain));
    let title = look.title(id, Ink::Muted);
    let labelled = brief_labels.clone().filter(|_| workload.progress == Progress::Single);
    let labelled =
        labelled.and_then(|labels| title.clone().each(|it| it.and(labels.clone())).whole(width));

    if let Some(line) = labelled {
        brief_labels = None;
        pen.line(line, Some(id));
    } else if is_long && density.has_details() {
        pen.line(Ink::Muted.say(id.kind.name()), None);
        pen.line(Ink::Strong.say(&*id.name), Some(id));
    } else {
        pen.line(title, Some(id));
    }
    // The rows of a rollout tell its progress too.
    let has_progress = density < Density::Flat || workload.sets.is_empty();
    if let Some(line) = progress(look, workload, width).filter(|_| has_progress) {
        pen.line(with_calls(look, workload, line), None);
    }

    if let Some(reason) = &workload.failure {
        pen.line(Ink::Bad.say(reason).or(Ink::Bad.say(reason.trim_end_matches("Exceeded"))), None);
    }
    if let Some(owner) = workload.owner.as_ref().filter(|_| density <= Density::Tight) {
        let long = Ink::Muted.say(look.with("picture-owned-by", &[("owner", owner)]));
        pen.line(long.or(Ink::Muted.say(owner)), None);
    }

    let explains = pen.picture.services().any(|it| it.gap == Some(Gap::PicksNoPod));
    let is_brief = !density.has_details() && labels_decide(pen, group);
    if pen.picture.show.labels && (has_details(pen, group) && !is_brief || explains) {
        for label in workload.labels.iter().take(2) {
            let short = Ink::Plain.say(label.rsplit('/').next().unwrap_or(label));
            pen.line(Ink::Muted.say(look.word("picture-label")).and(short.clone()).or(short), None);
        }
    } else if let Some(labels) = brief_labels {
        pen.line(labels, None);
    }
    if let Some(autoscaler) = workload.autoscaler.as_ref().filter(|_| density <= Density::Brief) {
        for (index, line) in autoscaler_lines(look, autoscaler).into_iter().enumerate() {
            pen.line(line, (index == 0).then_some(&autoscaler.id));
        }
    }

    let has_uses = density.has_details() || pen.picture.show.uses && has_details(pen, group);
    for name in workload.empty_dirs.iter().take(2).filter(|_| has_uses) {
        pen.line(empty_dir_line(name), None);
    }

    let is_shown = |it: &&Attachment| it.is_missing() || it.budget.is_some() || has_uses;
    for attachment in workload.attachments.iter().filter(is_shown).take(ATTACHMENTS_MAX) {
        let line = attachment_line(look, attachment);
        pen.line(line, (!attachment.is_missing()).then_some(&attachment.id));
        if let Some(budget) = attachment.budget {
            pen.line(look.budget(budget), None);
        }
    }
}

/// Whether a group has the details that the step asks for. The subject keeps them longer.
pub(super) fn has_details(pen: &Pen<'_>, group: &Group) -> bool {
    pen.plan.density.has_details() || group.is_subject && pen.plan.density < Density::Flat
}

/// Whether labels are asked for, and choose among Pods. Then they stay when room is short.
fn labels_decide(pen: &Pen<'_>, group: &Group) -> bool {
    let has_gates = pen.picture.workloads().any(|workload| !workload.gates.is_empty());
    pen.picture.show.labels && (group.workloads.len() > 1 || has_gates)
}

/// `●●◌ 2 of 3 ready`.
fn progress(look: &Look<'_>, workload: &Workload, width: u16) -> Option<Phrase> {
    let text = progress_text(look, workload)?;
    let (some, all) = match workload.progress {
        Progress::Done { has_failed: true, .. } => return Some(look.broken(text)),
        Progress::Ready { ready: some, wanted } | Progress::Done { done: some, wanted, .. } => {
            (some, wanted)
        }
        _ => return Some(Ink::Muted.say(text)),
    };

    let ink = if some >= all { Ink::Muted } else { Ink::of(workload.mark.max(Mark::Starting)) };
    let long = ink.say(text);
    let short = ink.say(format!("{some}/{all}"));

    let marks = marks_of(workload, width.into()).into_iter();
    let marks = marks.fold(Phrase::default(), |all, it| all.join(look.mark(it)));
    Some(marks.clone().and(long.clone()).or(marks.and(short.clone())).or(long).or(short))
}

/// Each ReplicaSet of a rollout has a row of its own.
fn draw_sets<'p>(
    pen: &mut Pen<'_>,
    workload: &'p Workload,
    group: &Group,
    has_cards: bool,
    sockets: &mut Vec<Socket<'p>>,
) {
    let look = pen.look;
    let symbols = look.symbols;
    let x = pen.indent;
    let top = pen.y;

    for (index, set) in workload.sets.iter().enumerate() {
        if index > 0 && pen.plan.density.has_details() {
            pen.y += 1;
        }
        let pods = workload.pods.iter().filter(|pod| pod.set.unwrap_or(0) == index);
        let y = pen.y;
        let mut bottom = y + 1;
        if has_cards {
            bottom = draw_stacks(pen, workload, pods.clone(), group, sockets);
        }
        for (lane, tally) in set.spread.lanes.iter().enumerate().filter(|_| !has_cards) {
            marks::draw_cell(pen, workload, Some(index), lane, pen.lane_card(lane, y));
            if tally.well > 0 {
                sockets.push(Socket { workload: &workload.id, pod: None, lane, y, bottom });
            }
        }
        pen.sheet.down(x, top - 1, pen.y, Wire::Thin);
        pen.sheet.across(pen.y, x, x + 1, Wire::Thin);

        pen.indent = x + 2;
        pen.line(set_title(look, set, index), Some(&set.id));

        if pen.plan.density <= Density::Brief {
            let has = |mark| pods.clone().any(|pod| pod.mark == mark);
            let trend = match pods.clone().count().cmp(&(set.wanted as usize)) {
                _ if has(Mark::Terminating) => Ink::Busy.say(symbols.pick("↓", "v")),
                Ordering::Greater => Ink::Busy.say(symbols.pick("↓", "v")),
                Ordering::Equal if !has(Mark::Starting) => Phrase::default(),
                _ if index == 0 => Ink::Good.say(symbols.pick("↑", "^")),
                _ => Phrase::default(),
            };
            pen.line(
                Ink::Muted.say(look.counted("picture-wants", set.wanted.into())).and(trend),
                None,
            );
        }
        draw_waiting(pen, pods, bottom);
        pen.indent = x;
    }
}

/// The Pods without a node stay on the left. The lanes are free from the row `free` on.
fn draw_waiting<'p>(pen: &mut Pen<'_>, pods: impl Iterator<Item = &'p PodCard>, free: u16) {
    let look = pen.look;
    let waiting: Vec<&PodCard> = pods.filter(|pod| pod.node.is_none()).collect();
    let shown = if pen.plan.density.has_details() { WAITING_MAX } else { 1 };

    for pod in waiting.iter().take(shown) {
        pen.y = pen.y.max(free);
        let area = card::draw(pen, pod, pen.left_card(pen.y), &[]);
        pen.y = area.bottom().max(draw_refusals(pen, pod, area));
    }
    if waiting.len() > shown {
        let more = look.counted("picture-more", (waiting.len() - shown) as u64);
        pen.line(look.mark(Mark::Waiting).and(Ink::Busy.say(more)), None);
    }
    pen.y = pen.y.max(free);
}

/// The Pods that the API server has refused to create.
fn draw_denial(pen: &mut Pen<'_>, workload: &Workload) {
    let look = pen.look;
    if let Some(denial) = workload.denial {
        let count = look.counted("picture-refused", workload.missing.max(1).into());
        let head = Ink::Bad.say(look.symbols.pick("◌", "_")).and(Ink::Strong.say(count));
        let lines = vec![head, Ink::Bad.say(look.denial(denial))];
        let area = pen.card(pen.left_card(pen.y), Tint::Bad, lines);
        pen.place(area, &workload.id);
        pen.y = area.bottom();
    }
}

/// Each lane says why it did not take a Pod. Returns the row below what they say.
fn draw_refusals(pen: &mut Pen<'_>, pod: &PodCard, card: Rect) -> u16 {
    let look = pen.look;
    let mut bottom = card.y;
    let mut from = card.right();

    for refusal in &pod.refusals {
        let cell = pen.lane_card(refusal.lane, card.y);
        if cell.x > from + 1 {
            pen.sheet.across(card.y, from, cell.x - 2, Wire::Dashed(Ink::Faint));
        }
        from = pen.write(cell, look.broken(look.misfit(&refusal.why))).right() + 1;

        let lane = &pen.picture.lanes[refusal.lane];
        let Some(left) = room_left(lane, &refusal.why).filter(|_| card.height >= 2) else {
            continue;
        };
        let words = Ink::Muted.say(look.with("picture-left", &[("amount", &left)]));
        let indented = Ink::Plain.say("  ").join(words.clone());
        pen.write(Rect { y: card.y + 1, ..cell }, indented.or(words));
        bottom = card.y + 2;
    }
    bottom
}
