//! The rows of Services, workloads and their Pods.

use ratatui::layout::Rect;

use podlab_app::dashboard::scene::Scene;
use podlab_app::picture::ink::Ink;
use podlab_app::picture::look::Look;
use podlab_app::picture::phrase::Phrase;
use podlab_app::picture::words::{memory, per_second};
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
use super::{KIND_COLUMNS, draw_label, storage};
use crate::matrix::palette::Tint;
use crate::matrix::pen::Pen;
use crate::matrix::{marks, requests};

pub(super) fn draw(pen: &mut Pen<'_>, scene: &Scene<'_>, spacing: &Spacing<'_>) {
    for band in &pen.picture.bands {
        if spacing::has_heading(pen.picture, band) {
            let heading = Ink::Muted.say("namespace").and(Ink::Plain.say(&*band.id.name));
            pen.write(Rect { width: pen.plan.width, ..pen.label(pen.y) }, heading);
            pen.y += 1;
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
            None => draw_label(pen, &workload.id, Ink::Muted, figure(workload)),
        }
        draw_pods(pen, scene, workload, *form);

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
    draw_label(pen, &service.id, Ink::Link, marks::rate(look, service.traffic));
    pen.y += 1;

    if let Some(gap) = service.gap {
        let used = pen.write(pen.plan.across(y), look.broken_by(gap));
        return pen.place(used, &service.id);
    }
    let wire = requests::wire_to_pods(service, group);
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

/// `svc +  cart 2/2`: the tag selects the Service, and the name its workload.
fn draw_shared_label(pen: &mut Pen<'_>, service: &Service, workload: &Workload) {
    let tag = pen.write(pen.label(pen.y), Ink::Link.say("svc"));
    pen.write_at(tag.right() + 1, pen.y, Ink::Faint.say(pen.look.symbols.pick("▸", ">")));
    pen.place(tag, &service.id);

    pen.indent += KIND_COLUMNS as u16;
    marks::draw_label(pen, Ink::Strong.say(&*workload.id.name), figure(workload), None);
    pen.place(pen.label(pen.y), &workload.id);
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

fn draw_pods(pen: &mut Pen<'_>, scene: &Scene<'_>, workload: &Workload, form: PodForm) {
    let look = pen.look;
    for lane in (0..pen.picture.lanes.len()).filter(|lane| workload.spread.lanes[*lane].count > 0) {
        let cell = pen.plan.cell(lane, pen.y);
        if form == PodForm::Mark {
            marks::draw_cell(pen, workload, None, lane, cell);
            continue;
        }

        let mut pods = Vec::from_iter(workload.pods.iter().filter(|pod| pod.lane == Some(lane)));
        pods.stable_sort_by_key(|pod| pod.placed_at);
        for (row, pod) in (0..).zip(pods) {
            let cell = Rect { y: cell.y + row, ..cell };
            let (mark, detail) = (look.mark(pod.mark), detail(look, scene, pod));
            let name = mark.clone().and(Ink::Plain.say(look.short_name(pod)));

            if form == PodForm::Tall {
                let status = if is_quiet(scene, pod) {
                    detail.each(|it| Ink::Muted.say(&pod.status).and(it))
                } else {
                    detail
                };
                if look.symbols.has_tints {
                    pen.sheet.fills.push((Rect { height: 2, ..cell }, Tint::of(pod.mark)));
                }
                pen.write(cell, name);
                pen.write(Rect { y: cell.y + 1, ..cell }, status);
                pen.place(Rect { height: 2, ..cell }, &pod.id);
                continue;
            }

            // What is wrong with a Pod matters more than its name, which the selection shows.
            let whole = detail.clone().each(|it| name.clone().and(it));
            let line = if is_quiet(scene, pod) {
                whole
            } else {
                whole.or(detail.each(|it| mark.clone().and(it)))
            };
            pen.write(cell, line.or(name));
            pen.place(cell, &pod.id);
        }
    }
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
        let name = look.mark(pod.mark).and(Ink::Plain.say(look.short_name(pod)));
        let label =
            Rect { x: pen.indent + 1, width: pen.label(y).width.saturating_sub(1), ..pen.label(y) };
        pen.write(label, name.and(status.clone()).or(look.mark(pod.mark).and(status)));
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
