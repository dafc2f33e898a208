//! Draws the rows of Services, workloads and PVCs where Pods have no cards.

use ratatui::layout::Rect;

use podlab_app::picture::ink::Ink;
use podlab_app::picture::look::Vocabulary;
use podlab_app::picture::phrase::Phrase;
use podlab_app::picture::workload::{set_title, with_calls};
use podlab_engine::Sort;
use podlab_picture::Mark;
use podlab_picture::band::Group;
use podlab_picture::claim::Claim;
use podlab_picture::client::Traffic;
use podlab_picture::entrance::Entrance;
use podlab_picture::gate::Direction;
use podlab_picture::service::{Gap, LinkState, Service};
use podlab_picture::workload::{Progress, Workload};

use super::folding::Form;
use super::marks::{WORDS_WIDTH_MIN, draw_label, rate, short_title, write_cell};
use super::pen::Pen;
use super::plan::{KIND_WIDTH, Plan};
use super::sheet::Wire;
use super::{claims, gates, pod_lines, pod_rows, requests};
use crate::memory::Density;

/// So many Pods that are in no lane have a mark on the left.
const ABSENT_MAX: usize = 3;
/// So many of them get a row of their own.
const WAITING_MAX: usize = 2;
/// With more, the PVCs of a workload share a row.
const CLAIM_ROWS_MAX: usize = 2;
/// In a narrower left column, what a workload calls matters more than its kind.
const ALIGNED_LABEL_MIN: u16 = 21;

pub(super) fn draw_entrance(pen: &mut Pen<'_>, entrance: &Entrance) {
    let mut traffic = Traffic::default();
    entrance.clients.iter().for_each(|client| traffic.add(client.traffic));
    draw_label(
        pen,
        short_title(pen, &entrance.id, Ink::Link),
        rate(pen.look, traffic),
        Some(&entrance.id),
    );
    pen.write(pen.plan.across(pen.y), requests::gateways(pen.look, entrance).unwrap_or_default());
    pen.y += 1;
}

/// Whether its clients have rows of their own.
fn has_clients(pen: &Pen<'_>, group: &Group) -> bool {
    group.is_subject && pen.plan.density < Density::Marks && !pen.picture.show.overview
}

/// The height of [`draw_group`] while all is well, with one Pod on each node.
pub(super) fn calm_rows(plan: Plan, group: &Group) -> u16 {
    let rows =
        |workload: &Workload| 1 + usize::from(plan.is_roomy()) + claim_rows(plan, &workload.claims);
    (group.services.len() + group.workloads.iter().map(rows).sum::<usize>()) as u16
}

pub(super) fn draw_group(pen: &mut Pen<'_>, group: &Group, form: Form) {
    let form = if pod_rows::are_drawn(pen, group) { Form::Cards } else { form };
    for service in &group.services {
        if has_clients(pen, group) {
            requests::draw_clients(pen, &service.clients, requests::Callee::Service);
        }
        draw_service(pen, service, group);
    }
    for workload in &group.workloads {
        gates::draw(pen, workload, Direction::In);
        draw_workload(pen, workload, group, form);
        gates::draw(pen, workload, Direction::Out);
        draw_claims(pen, &workload.claims);
    }
}

/// Whether a Service has nothing to tell but that it leads to one workload, or would if that were well.
fn shares_row(pen: &Pen<'_>, service: &Service, group: &Group) -> bool {
    let waits_for_pods = matches!(service.gap, Some(Gap::NoneReady | Gap::NoEndpoints))
        && group.workloads.iter().all(|workload| workload.spread.all.well == 0);
    let is_called = service.traffic.total() > 0 || !service.clients.is_empty() || service.is_dns();
    // Before an overview scrolls, it does without the rate of requests that succeed.
    let is_spared = pen.picture.show.overview
        && pen.plan.density >= Density::Folded
        && service.traffic.lost == 0;
    service.picked.len() == 1 && (!is_called || is_spared) && (service.is_well() || waits_for_pods)
}

/// The height of [`draw_shared`].
pub(super) fn shared_rows(pen: &Pen<'_>, group: &Group) -> u16 {
    let plan = pen.plan;
    let services = group.services.iter().filter(|service| !shares_row(pen, service, group));
    let claims = group.workloads.iter().map(|workload| claim_rows(plan, &workload.claims));
    let claims = if plan.has_names() { claims.sum() } else { 0 };
    (services.count() + group.workloads.len() + claims) as u16
}

/// A Service is only a tag or a wire in the row of its workload.
pub(super) fn draw_shared(pen: &mut Pen<'_>, group: &Group) {
    let (sharing, others): (Vec<&Service>, _) =
        group.services.iter().partition(|service| shares_row(pen, service, group));
    others.into_iter().for_each(|service| draw_service(pen, service, group));

    for workload in &group.workloads {
        let (y, indent) = (pen.y, pen.indent);
        let service = sharing.iter().find(|service| service.picked.contains(&workload.id));
        let has_tag = pen.plan.has_names() && pen.look.vocabulary == Vocabulary::Whole;
        if let Some(service) = service.filter(|_| has_tag) {
            let tag = pen.write(pen.label(y), Ink::Link.say("svc"));
            pen.write_at(tag.right() + 1, y, Ink::Faint.say(pen.look.symbols.pick("▸", ">")));
            pen.place(tag, &service.id);
            pen.indent += KIND_WIDTH as u16;
        }

        draw_workload(pen, workload, group, Form::Shared);
        pen.indent = indent;
        if let Some(service) = service.filter(|_| !has_tag) {
            draw_shared_wire(pen, service, workload, y);
        }
        if pen.plan.has_names() {
            draw_claims(pen, &workload.claims);
        }
    }
}

/// `cart 1/1 ──▸●`.
fn draw_shared_wire(pen: &mut Pen<'_>, service: &Service, workload: &Workload, y: u16) {
    let start = pen.plan.left - u16::from(!pen.plan.has_cards);
    pen.place(Rect::new(start, y, 1, 1), &service.id);

    for lane in (0..pen.picture.lanes.len()).filter(|lane| workload.spread.lanes[*lane].well > 0) {
        let cell = pen.mark_cell(lane, y);
        let wire = requests::own_wire(pen, service, lane).unwrap_or(Wire::Slim);
        pen.sheet.across(y, start, cell.x, wire);
        if cell.width >= WORDS_WIDTH_MIN {
            pen.write_at(cell.x - 1, y, requests::arrow(pen.look));
        }
    }
}

fn draw_service(pen: &mut Pen<'_>, service: &Service, group: &Group) {
    let (look, y) = (pen.look, pen.y);
    let mut calls = pen.picture.workloads().flat_map(|workload| &workload.calls);
    let has_failed_call =
        calls.any(|call| call.failed.as_ref().is_some_and(|failed| failed.service == service.id));
    let only_calls_fail = has_failed_call && service.traffic.lost == 0;

    let figure = if has_clients(pen, group) && !service.clients.is_empty() {
        Phrase::default()
    } else if only_calls_fail {
        Ink::Bad.say(look.word("dashboard-calls-fail")).or(look.mark(Mark::Broken))
    } else {
        rate(look, service.traffic)
    };
    let id = (service.gap != Some(Gap::Missing)).then_some(&service.id);
    draw_label(pen, short_title(pen, &service.id, Ink::Link), figure, id);
    pen.y += 1;

    if let Some(gap) = service.gap {
        pen.write(pen.plan.across(y), look.broken_by(gap));
        return;
    }
    if let Some(obstacle) = requests::failed_lookup(pen.picture).filter(|_| service.is_dns()) {
        pen.write(pen.plan.across(y), look.broken(look.obstacle(obstacle)));
        return;
    }

    let is_unreached = only_calls_fail && service.traffic.answered == 0;
    let wire =
        if is_unreached { Wire::Dashed(Ink::Bad) } else { requests::wire_to_pods(service, group) };
    for lane in 0..pen.picture.lanes.len() {
        if service.links.iter().any(|link| link.lane == Some(lane)) {
            draw_drop(
                pen,
                service,
                lane,
                y,
                requests::own_wire(pen, service, lane).unwrap_or(wire),
            );
        }
    }
}

/// The wire of a Service into one lane.
fn draw_drop(pen: &mut Pen<'_>, service: &Service, lane: usize, y: u16, wire: Wire) {
    let (look, cell) = (pen.look, pen.mark_cell(lane, y));
    let end = match requests::stub(service, lane) {
        None if pen.plan.has_names() => {
            pen.sheet.branch_down(cell.x, y, wire);
            cell
        }
        None => write_cell(pen, cell, Ink::Link.say(look.symbols.pick("▾", "v"))),
        Some(LinkState::Veiled) => write_cell(pen, cell, Ink::Yours.say("?")),
        Some(state) => {
            let reason = look.broken(look.break_in(state).unwrap_or_default());
            write_cell(pen, cell, reason.or(look.mark(Mark::Broken)))
        }
    };
    pen.sheet.across(y, pen.plan.left - 1, end.x, wire);
}

/// In the form `Cards`, each Pod has [a row of its own](pod_rows).
fn draw_workload(pen: &mut Pen<'_>, workload: &Workload, group: &Group, form: Form) {
    let (look, y) = (pen.look, pen.y);
    let has_more_rows = form >= Form::Rows && pen.plan.density <= Density::Marks;
    let has_sets = has_more_rows && form < Form::Cards && !workload.sets.is_empty();
    let has_second_row = form >= Form::Rows && pen.plan.is_roomy() && !has_sets;
    draw_workload_label(pen, workload, form, has_second_row);

    let mut height = 1;
    if form < Form::Cards && !has_sets {
        height = pod_lines::draw(pen, workload, None, group, form);
    }
    if form <= Form::Rows {
        draw_refusals(pen, workload, y);
    }
    pen.y += height;

    for (index, set) in workload.sets.iter().enumerate().filter(|_| has_sets) {
        let height = pod_lines::draw(pen, workload, Some(index), group, form);
        let title = set_title(look, set, index).each(|title| Ink::Plain.say(" ").join(title));
        pen.line(title, Some(&set.id));
        pen.y += height - 1;
    }
    match form {
        Form::Cards => workload.pods.iter().for_each(|pod| pod_rows::draw(pen, pod)),
        Form::Lines | Form::Tall => draw_absent(pen, workload),
        _ => {}
    }
    for attachment in workload.attachments.iter().filter(|_| has_more_rows) {
        if let Some(budget) = attachment.budget {
            pen.write(pen.plan.across(pen.y), look.budget(budget));
            pen.line(short_title(pen, &attachment.id, Ink::Muted), Some(&attachment.id));
        }
    }
}

fn draw_workload_label(pen: &mut Pen<'_>, workload: &Workload, form: Form, has_second_row: bool) {
    let look = pen.look;
    let ink = if workload.mark.is_well() { Ink::Muted } else { Ink::of(workload.mark) };
    let figure = match workload.progress {
        Progress::Ready { ready: some, wanted } | Progress::Done { done: some, wanted, .. } => {
            ink.say(format!("{some}/{wanted}"))
        }
        _ => Phrase::default(),
    };

    // What is in no lane, and has no row, has its mark on the left.
    let has_marks = !matches!(form, Form::Lines | Form::Tall);
    let waiting = workload.pods.iter().filter(|pod| pod.node.is_none());
    let missing = std::iter::repeat_n(Mark::Missing, workload.missing as usize);
    let absent = waiting.clone().map(|pod| pod.mark).chain(missing).filter(|_| has_marks);
    let marks =
        absent.take(ABSENT_MAX).fold(Phrase::default(), |all, mark| all.join(look.mark(mark)));
    let marked = marks.and(figure.clone());
    let width = marked.width();

    let label = pen.label(pen.y);
    let name = if pen.plan.has_names() { Ink::Strong } else { Ink::Plain }.say(&*workload.id.name);
    // The marks say that all is well, so the name may have the room of the figure.
    let is_cramped = workload.mark.is_well() && name.width() + 1 + width > label.width;
    let figure = if is_cramped { Phrase::default() } else { marked.or(figure) };
    let has_kind = match pen.plan.has_names() {
        true => usize::from(pen.indent) < KIND_WIDTH,
        false => {
            pen.picture.show.overview || form >= Form::Rows && pen.plan.density < Density::Folded
        }
    };

    let has_column = pen.plan.has_names() && label.width >= ALIGNED_LABEL_MIN;
    let mut title = if has_kind { short_title(pen, &workload.id, Ink::Muted) } else { name };
    if has_second_row {
        draw_calls(pen, workload);
    } else if has_column && !workload.calls.iter().any(|call| call.is_failing) {
        // Only a call that fails is worth moving the name out of its column.
        title = with_calls(look, workload, title.clone().fit(u16::MAX, look.symbols)).or(title);
    } else {
        title = with_calls(look, workload, title);
    }
    draw_label(pen, title, figure, Some(&workload.id));

    let can_be_chosen = form <= Form::Rows && width <= label.width / 2;
    if let Some(pod) = waiting.take(1).find(|_| can_be_chosen) {
        pen.place(Rect { x: label.right() - width, width, ..label }, &pod.id);
    }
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
    let aligned = Ink::Plain.say(" ".repeat(KIND_WIDTH)).join(words.clone());
    pen.write(pen.label(pen.y + 1), aligned.or(words));
}

/// A lane without a Pod of the workload has room to say why it has refused one.
fn draw_refusals(pen: &mut Pen<'_>, workload: &Workload, y: u16) {
    for lane in (0..pen.picture.lanes.len()).filter(|lane| workload.spread.lanes[*lane].count == 0)
    {
        let mut refusals = workload.pods.iter().flat_map(|pod| &pod.refusals);
        if let Some(refusal) = refusals.find(|refusal| refusal.lane == lane) {
            let cell = pen.mark_cell(lane, y);
            let words = Ink::Bad.say(pen.look.misfit(&refusal.why)).whole(cell.width);
            pen.write(cell, words.unwrap_or_default());
        }
    }
}

/// The Pods that have no node, and those that the API server has rejected.
fn draw_absent(pen: &mut Pen<'_>, workload: &Workload) {
    let look = pen.look;
    let waiting = Vec::from_iter(workload.pods.iter().filter(|pod| pod.node.is_none()));
    let shown = if waiting.len() > WAITING_MAX { 1 } else { waiting.len() };
    waiting[..shown].iter().for_each(|pod| pod_rows::draw(pen, pod));
    if waiting.len() > shown {
        let more = look.counted("picture-more", (waiting.len() - shown) as u64);
        pen.line(Ink::Plain.say(" ").join(look.mark(Mark::Waiting)).and(Ink::Busy.say(more)), None);
    }

    if let Some(denial) = workload.denial {
        let count = Ink::Bad.say(look.counted("picture-refused", workload.missing.max(1).into()));
        // It stands in the first lane, and must not read as that node's fault.
        let (reason, short) = (look.denial(denial), look.broken(look.denial(denial)));
        let whole = look.broken(look.with("picture-refused-by-api", &[("reason", &reason)]));
        pen.write(pen.plan.across(pen.y), whole.or(short));
        pen.line(Ink::Plain.say(" ").join(look.mark(Mark::Missing)).and(count), None);
    }
}

fn claim_rows(plan: Plan, claims: &[Claim]) -> usize {
    if plan.has_names() && claims.len() <= CLAIM_ROWS_MAX {
        claims.len()
    } else {
        claims.len().min(1)
    }
}

pub(super) fn draw_claims(pen: &mut Pen<'_>, claims: &[Claim]) {
    if pen.plan.has_names() && claims.len() <= CLAIM_ROWS_MAX {
        claims.iter().for_each(|claim| claims::draw_line(pen, claim));
    } else {
        claims::draw_marks(pen, claims);
    }
}
