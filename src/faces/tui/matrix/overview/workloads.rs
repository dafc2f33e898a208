//! The rows of Services, workloads and their Pods.

use ratatui::layout::Rect;

use podlab_app::dashboard::scene::Scene;
use podlab_app::picture::ink::Ink;
use podlab_app::picture::look::Look;
use podlab_app::picture::phrase::Phrase;
use podlab_app::picture::words::{memory, per_second};
use podlab_app::picture::workload::with_calls;
use podlab_engine::Sort;
use podlab_picture::Mark;
use podlab_picture::band::{Band, Group};
use podlab_picture::lane::Lane;
use podlab_picture::placement::Misfit;
use podlab_picture::pod::PodCard;
use podlab_picture::service::Service;
use podlab_picture::workload::{Progress, Workload};

use super::machines::tenths;
use super::spacing::{self, Block, CLAIM_ROWS_MAX, PENDING_ROWS_MAX, PodForm, Spacing};
use super::{KIND_COLUMNS, below_name, draw_label, draw_namespace, label, storage};
use crate::matrix::card::{RATE_COLUMNS, followed_by};
use crate::matrix::palette::Tint;
use crate::matrix::pen::Pen;
use crate::matrix::sheet::Wire;
use crate::matrix::{marks, requests};

pub(super) fn draw(pen: &mut Pen<'_>, scene: &Scene<'_>, spacing: &Spacing<'_>) {
    for band in &pen.picture.bands {
        if spacing::has_heading(pen.picture, band) {
            draw_namespace(pen, &band.id.name);
        }
        band.entrances.iter().for_each(|entrance| marks::draw_entrance(pen, entrance));
        for block in spacing.blocks.iter().filter(|block| block.band.id == band.id) {
            draw_block(pen, scene, block, spacing.is_roomy);
        }
        band.spare_claims.iter().for_each(|claim| storage::draw_claim(pen, claim));
        draw_rest(pen, band);
    }
}

/// The workloads of a large cluster that are only counted.
fn draw_rest(pen: &mut Pen<'_>, band: &Band) {
    if !band.is_system && band.rest.workloads > 0 {
        let label = Ink::Muted.say(pen.look.counted("picture-more", band.rest.workloads as u64));
        marks::draw_count(pen, label, &band.rest.spread, &band.id);
    }
}

fn draw_block(pen: &mut Pen<'_>, scene: &Scene<'_>, block: &Block<'_>, is_roomy: bool) {
    let group = block.group;
    if !block.is_collapsed {
        group.services.iter().for_each(|service| draw_service(pen, service, group));
    }

    for (workload, form) in group.workloads.iter().zip(&block.forms) {
        match group.services.first().filter(|_| block.is_collapsed) {
            Some(service) => draw_shared_label(pen, service, workload),
            None => draw_workload_label(pen, workload, is_roomy),
        }
        if is_roomy {
            draw_calls(pen, workload);
        }
        let mut traffic = group.services.iter().map(|service| service.traffic);
        let has_requests = traffic.any(|traffic| traffic.answered + traffic.lost > 0);
        let reserved = if has_requests { RATE_COLUMNS } else { 0 };
        draw_pods(pen, scene, workload, *form, reserved);

        pen.y += form.rows(workload, is_roomy);
        draw_pending(pen, workload);
        draw_rejected(pen, workload);

        match &workload.claims[..] {
            claims if claims.len() > CLAIM_ROWS_MAX => marks::draw_claims(pen, claims),
            claims => claims.iter().for_each(|claim| storage::draw_claim(pen, claim)),
        }
    }
    pen.y += block.gap;
}

fn draw_service(pen: &mut Pen<'_>, service: &Service, group: &Group) {
    let (look, y) = (pen.look, pen.y);
    let mut calls = pen.picture.workloads().flat_map(|workload| &workload.calls);
    let has_failed_call =
        calls.any(|call| call.failed.as_ref().is_some_and(|failed| failed.service == service.id));
    let only_calls_fail = has_failed_call && service.traffic.lost == 0;
    let figure = if only_calls_fail {
        Ink::Bad.say(look.word("dashboard-calls-fail")).or(look.mark(Mark::Broken))
    } else {
        marks::rate(look, service.traffic)
    };
    draw_label(pen, &service.id, label(&service.id, Ink::Link), figure);
    pen.y += 1;

    if let Some(gap) = service.gap {
        let used = pen.write(pen.plan.across(y), look.broken_by(gap));
        return pen.place(used, &service.id);
    }
    let is_unreached = only_calls_fail && service.traffic.answered == 0;
    let wire =
        if is_unreached { Wire::Dashed(Ink::Bad) } else { requests::wire_to_pods(service, group) };
    for lane in (0..pen.picture.lanes.len())
        .filter(|lane| service.links.iter().any(|it| it.lane == Some(*lane)))
    {
        let cell = pen.plan.cell(lane, y);
        pen.sheet.across(y, pen.plan.left - 1, cell.x, wire);
        match requests::stub(service, lane).and_then(|state| look.break_in(state)) {
            Some(reason) => _ = pen.write(cell, look.broken(reason).or(look.mark(Mark::Broken))),
            None => pen.sheet.branch_down(cell.x, y, wire),
        }
        pen.place(Rect::new(pen.plan.left, y, cell.x + 1 - pen.plan.left, 1), &service.id);
    }
}

/// Without a second row, the calls follow the name.
fn draw_workload_label(pen: &mut Pen<'_>, workload: &Workload, is_roomy: bool) {
    let mut words = label(&workload.id, Ink::Muted);
    if !is_roomy && !workload.calls.is_empty() {
        // Only a call that fails is worth moving the name out of its column.
        let is_failing = workload.calls.iter().any(|call| call.is_failing);
        let aligned = words.clone().fit(u16::MAX, pen.look.symbols);
        words = if is_failing {
            with_calls(pen.look, workload, words)
        } else {
            with_calls(pen.look, workload, aligned).or(words)
        };
    }
    draw_label(pen, &workload.id, words, figure(workload));
}

/// `calls ✘ db, cache` below the name of a workload. Those that fail come first.
fn draw_calls(pen: &mut Pen<'_>, workload: &Workload) {
    let look = pen.look;
    let mut calls = Vec::from_iter(&workload.calls);
    calls.stable_sort_by_key(|call| !call.is_failing);
    let named = calls.into_iter().map(|call| {
        if call.is_failing {
            look.mark(Mark::Broken).and(Ink::Bad.say(&*call.service))
        } else {
            Ink::Link.say(&*call.service)
        }
    });
    let Some(list) = named.reduce(|list, next| list.join(Ink::Muted.say(",")).and(next)) else {
        return;
    };

    let words = Ink::Muted.say(look.word("dashboard-calls")).and(list);
    let aligned = Ink::Plain.say(" ".repeat(KIND_COLUMNS)).join(words.clone());
    pen.write(pen.label(pen.y + 1), aligned.or(words));
}

/// `svc +  cart 2/2`: the tag selects the Service, and the name its workload.
fn draw_shared_label(pen: &mut Pen<'_>, service: &Service, workload: &Workload) {
    let tag = pen.write(pen.label(pen.y), Ink::Link.say("svc"));
    pen.write_at(tag.right() + 1, pen.y, Ink::Faint.say(pen.look.symbols.pick("▸", ">")));
    pen.place(tag, &service.id);

    pen.indent += KIND_COLUMNS as u16;
    let name = with_calls(pen.look, workload, Ink::Strong.say(&*workload.id.name));
    draw_label(pen, &workload.id, name, figure(workload));
    pen.indent -= KIND_COLUMNS as u16;
}

fn figure(workload: &Workload) -> Phrase {
    let ink = if workload.mark.is_well() { Ink::Good } else { Ink::of(workload.mark) };
    match workload.progress {
        Progress::Ready { ready: some, wanted } | Progress::Done { done: some, wanted, .. } => {
            ink.say(format!("{some}/{wanted}"))
        }
        _ => Phrase::default(),
    }
}

/// In a line, a name leaves `reserved` columns for the Pod's requests.
fn draw_pods(
    pen: &mut Pen<'_>,
    scene: &Scene<'_>,
    workload: &Workload,
    form: PodForm,
    reserved: u16,
) {
    for lane in (0..pen.picture.lanes.len()).filter(|lane| workload.spread.lanes[*lane].count > 0) {
        let cell = pen.plan.cell(lane, pen.y);
        if form == PodForm::Mark {
            marks::draw_cell(pen, workload, None, lane, cell);
            continue;
        }

        let mut pods = Vec::from_iter(workload.pods.iter().filter(|pod| pod.lane == Some(lane)));
        pods.stable_sort_by_key(|pod| pod.placed_at);
        for (index, pod) in (0..).zip(pods) {
            if form == PodForm::Tall {
                draw_card(pen, scene, pod, lane, pen.y + 2 * index);
            } else {
                draw_line(pen, scene, pod, Rect { y: cell.y + index, ..cell }, reserved);
            }
        }
    }
}

fn draw_card(pen: &mut Pen<'_>, scene: &Scene<'_>, pod: &PodCard, lane: usize, y: u16) {
    let (card, cell) = (Rect { height: 2, ..pen.plan.lane(lane, y) }, pen.plan.cell(lane, y));
    if pen.look.symbols.has_tints {
        pen.sheet.fills.push((card, Tint::of(pod.mark)));
    }

    let mut status = detail(pen.look, scene, pod);
    if is_quiet(scene, pod) {
        status = status.each(|detail| Ink::Muted.say(&pod.status).and(detail));
    }
    let inside = Rect { x: cell.x, width: card.right() - cell.x, ..card };
    pen.write(inside, pen.pod_name(pod, Ink::Plain));
    pen.write(Rect { y: y + 1, ..inside }, below_name(status));
    pen.place(inside, &pod.id);
}

fn draw_line(pen: &mut Pen<'_>, scene: &Scene<'_>, pod: &PodCard, cell: Rect, reserved: u16) {
    let (name, detail) = (pen.pod_name(pod, Ink::Plain), detail(pen.look, scene, pod));
    let mut line = followed_by(&name, detail.clone());
    if !is_quiet(scene, pod) {
        // What is wrong with a Pod matters more than its name, which the selection shows.
        line = line.or(followed_by(&pen.look.mark(pod.mark), detail));
    } else if let Some(steady) = name.clone().whole(cell.width.saturating_sub(reserved)) {
        line = followed_by(&steady, detail).or(line);
    }
    pen.write(cell, line.or(name));
    pen.place(cell, &pod.id);
}

fn is_quiet(scene: &Scene<'_>, pod: &PodCard) -> bool {
    pod.mark == Mark::Ready && scene.countdown(&pod.id.0).is_none()
}

/// What a Pod waits for, its status, or else its requests and restarts.
fn detail(look: &Look<'_>, scene: &Scene<'_>, pod: &PodCard) -> Phrase {
    if let Some(countdown) = scene.countdown(&pod.id.0) {
        let status = look.pod_status(pod, Ink::of(pod.mark));
        let is_crashing = pod.mark == Mark::Broken;
        return if is_crashing {
            status.each(|it| it.and(countdown.clone())).or(countdown)
        } else {
            countdown
        };
    }
    if pod.mark != Mark::Ready {
        return look.pod_status(pod, Ink::of(pod.mark));
    }

    let rate = match pod.traffic.answered {
        _ if pod.traffic.lost > 0 => marks::rate(look, pod.traffic),
        0 => Phrase::default(),
        answered => Ink::Muted.say(per_second(answered)),
    };
    match look.restarts(pod) {
        Some(restarts) => restarts.clone().each(|it| rate.clone().and(it)).or(restarts),
        None => rate,
    }
}

/// A Pod without a node stands among the labels. Each lane says why its node has refused it.
fn draw_pending(pen: &mut Pen<'_>, workload: &Workload) {
    let look = pen.look;
    let hidden = spacing::pending(workload).count().saturating_sub(PENDING_ROWS_MAX);
    for (index, pod) in spacing::pending(workload).take(PENDING_ROWS_MAX).enumerate() {
        let y = pen.y;
        let more = if hidden > 0 && index + 1 == PENDING_ROWS_MAX {
            format!(" +{hidden}")
        } else {
            String::new()
        };
        let status = Ink::Busy.say(format!("{}{more}", pod.status));
        let name = pen.pod_name(pod, Ink::Plain);
        let label =
            Rect { x: pen.indent + 1, width: pen.label(y).width.saturating_sub(1), ..pen.label(y) };
        pen.write(label, followed_by(&name, status.clone()).or(look.mark(pod.mark).and(status)));
        pen.place(label, &pod.id);

        for refusal in &pod.refusals {
            let reason = reason(look, &pen.picture.lanes[refusal.lane], &refusal.why);
            marks::write_cell(
                pen,
                pen.plan.cell(refusal.lane, y),
                reason.or(look.mark(Mark::Broken)),
            );
        }
        pen.y += 1;
    }
}

fn reason(look: &Look<'_>, lane: &Lane, why: &Misfit) -> Phrase {
    let general = Ink::Busy.say(look.misfit(why));
    let free = match why {
        _ if lane.nodes.count > 1 => return general,
        // Halves are rounded down, so that it adds up with the requests in the header.
        Misfit::NoCpu => format!("{} cpu", tenths(lane.cpu.allocatable - lane.cpu.requested - 1)),
        Misfit::NoMemory => memory(lane.memory.allocatable - lane.memory.requested),
        _ => return general,
    };
    let say = |id| Ink::Busy.say(look.with(id, &[("amount", &free)]));
    say("dashboard-only-free").or(say("dashboard-free")).or(general)
}

fn draw_rejected(pen: &mut Pen<'_>, workload: &Workload) {
    let Some(denial) = workload.denial else { return };
    let look = pen.look;
    let count =
        Ink::Bad.say(look.counted("dashboard-pods-rejected", workload.missing.max(1).into()));
    let words = look.mark(Mark::Missing).and(count);

    let row = Rect::new(pen.indent + 1, pen.y, pen.plan.width.saturating_sub(pen.indent + 1), 1);
    let used = pen.write(
        row,
        words.clone().and(Ink::Muted.say(format!("({})", look.denial(denial)))).or(words),
    );
    pen.place(used, &workload.id);
    pen.y += 1;
}
