//! Draws rows of one line each, in which a Pod is a mark and many Pods are a number.

use ratatui::layout::Rect;

use podlab_app::picture::ink::{self, Ink};
use podlab_app::picture::look::Look;
use podlab_app::picture::phrase::Phrase;
use podlab_app::picture::words;
use podlab_app::picture::workload::{set_title, with_calls};
use podlab_engine::Sort;
use podlab_picture::band::Group;
use podlab_picture::claim::Claim;
use podlab_picture::client::{Loss, Traffic};
use podlab_picture::entrance::Entrance;
use podlab_picture::gate::Direction;
use podlab_picture::mark::Spread;
use podlab_picture::pod::PodCard;
use podlab_picture::service::{Gap, LinkState, Service};
use podlab_picture::workload::{Progress, Workload};
use podlab_picture::{Id, Mark, Tally};

use super::folding::Form;
use super::palette::Tint;
use super::pen::Pen;
use super::plan::Density;
use super::sheet::Wire;
use super::{claims, gates, pod_rows, requests};

/// From this width on, a cell is read from the left and may hold words.
const WORDS_WIDTH_MIN: u16 = 7;
/// So many Pods that are in no lane have a mark on the left.
const ABSENT_MAX: usize = 3;

/// Writes a label, and a figure at the right end of the left column.
pub(super) fn draw_label(pen: &mut Pen<'_>, label: Phrase, figure: Phrase, id: Option<&Id>) {
    let area = pen.label(pen.y);
    let figure = figure.whole(area.width / 2).unwrap_or_default();
    let taken = if figure.width() > 0 { pen.write_right(area, figure).width + 1 } else { 0 };

    let used = pen.write(Rect { width: area.width.saturating_sub(taken), ..area }, label);
    if let Some(id) = id {
        pen.place(used, id);
    }
}

pub(super) fn write_cell(pen: &mut Pen<'_>, cell: Rect, phrase: Phrase) -> Rect {
    if cell.width >= WORDS_WIDTH_MIN {
        pen.write(cell, phrase)
    } else {
        pen.write_centred(cell, phrase)
    }
}

/// `● 14`, `14`, or a mark if not even that fits. Trouble keeps its mark, since colour is not enough.
fn count(look: &Look<'_>, tally: Tally, well_ink: Ink) -> Phrase {
    let Some(worst) = tally.worst else { return Phrase::default() };
    let ink = if worst.is_well() { well_ink } else { Ink::of(worst) };
    let mark = ink.say(ink::symbol(look.symbols, worst));
    let number = ink.say(tally.count.to_string());
    let thousands = ink.say(format!("{}k", tally.count / 1_000));

    if worst.is_well() {
        let short = if tally.count >= 1_000 { thousands } else { mark.clone() };
        number.or(short).or(mark)
    } else {
        mark.clone().join(number).or(mark)
    }
}

/// A row for the Pods of several workloads.
pub(super) fn draw_count(pen: &mut Pen<'_>, label: Phrase, spread: &Spread, id: &Id) {
    let look = pen.look;
    let all = spread.all;
    let ink = all.worst.filter(|mark| !mark.is_well()).map_or(Ink::Muted, Ink::of);
    let figure =
        if pen.plan.has_cards { String::new() } else { format!("{}/{}", all.well, all.count) };
    draw_label(pen, label, ink.say(figure), Some(id));

    for (lane, tally) in spread.lanes.iter().enumerate().filter(|(_, tally)| tally.count > 0) {
        if pen.plan.has_cards {
            let ink = tally.worst.filter(|mark| !mark.is_well()).map_or(Ink::Faint, Ink::of);
            let mark = ink.say(ink::symbol(look.symbols, tally.worst.unwrap_or(Mark::Ready)));
            let words = mark.and(ink.say(look.counted("picture-pods", tally.count.into())));
            pen.write(pen.mark_cell(lane, pen.y), words.or(count(look, *tally, ink)));
        } else {
            write_cell(pen, pen.mark_cell(lane, pen.y), count(look, *tally, Ink::Muted));
        }
    }
    pen.y += 1;
}

/// The Pods of a workload in one lane, or those of one of its sets.
pub(super) fn draw_cell(
    pen: &mut Pen<'_>,
    workload: &Workload,
    set: Option<usize>,
    lane: usize,
    cell: Rect,
) {
    let look = pen.look;
    let tally = set.map_or(&workload.spread, |set| &workload.sets[set].spread).lanes[lane];
    let mut pods: Vec<&PodCard> = workload
        .pods
        .iter()
        .filter(|pod| pod.lane == Some(lane) && (set.is_none() || pod.set == set))
        .collect();
    // Each ReplicaSet has slots of its own, and the newer ones come behind the older.
    pods.stable_sort_by_key(|pod| (std::cmp::Reverse(pod.set), pod.slot));
    let worst = pods.iter().max_by_key(|pod| pod.mark).filter(|pod| !pod.mark.is_well());

    if pods.len() < tally.count as usize || pods.len() > usize::from(cell.width) {
        let used = write_cell(pen, cell, count(look, tally, Ink::Good));
        pen.place(used, worst.map_or(&workload.id, |pod| &pod.id));
        return;
    }

    // An empty slot stays blank while the cell has room for it.
    let keeps_slots =
        workload.sets.is_empty() && pods.iter().all(|pod| pod.slot < cell.width.into());
    let mut marks = Phrase::default();
    let mut columns = Vec::new();
    for pod in &pods {
        let holes = if keeps_slots { pod.slot.saturating_sub(marks.width().into()) } else { 0 };
        marks = marks.join(Ink::Plain.say(" ".repeat(holes)));
        columns.push(marks.width());
        marks = marks.join(look.mark(pod.mark));
    }
    let room = cell.width.saturating_sub(marks.width() + 1);
    let status = worst.and_then(|pod| look.pod_status(pod, Ink::of(pod.mark)).whole(room));
    let used = write_cell(pen, cell, marks.and(status.unwrap_or_default()));

    for (index, pod) in pods.iter().enumerate() {
        // The status belongs to the last mark.
        let x = used.x + columns[index];
        let width = if index + 1 == pods.len() { used.right().saturating_sub(x) } else { 1 };
        pen.place(Rect { x, width, ..used }, &pod.id);
        if pen.picture.echo.as_ref().is_some_and(|echo| echo.touches(&pod.id)) {
            pen.sheet.fills.push((Rect { x, width: 1, ..used }, Tint::Yours));
        }
    }
}

pub(super) fn rate(look: &Look<'_>, traffic: Traffic) -> Phrase {
    match traffic {
        Traffic { loss: Some(Loss::ErrorStatus(Some(status))), .. } => {
            look.broken(status.to_string()).or(look.mark(Mark::Broken))
        }
        Traffic { lost: lost @ 1.., .. } => {
            look.broken(words::per_second(lost)).or(look.mark(Mark::Broken))
        }
        Traffic { answered: 0, .. } => Phrase::default(),
        Traffic { answered, .. } => Ink::Good.say(words::per_second(answered)),
    }
}

/// `svc web`: in a list of many, the short kinds are easier to skim.
fn short_title(look: &Look<'_>, id: &Id, ink: Ink) -> Phrase {
    let name = Ink::Plain.say(&*id.name);
    ink.say(look.brief_kind(id.kind)).and(name.clone()).or(name)
}

pub(super) fn draw_entrance(pen: &mut Pen<'_>, entrance: &Entrance) {
    let mut traffic = Traffic::default();
    entrance.clients.iter().for_each(|client| traffic.add(client.traffic));
    draw_label(
        pen,
        short_title(pen.look, &entrance.id, Ink::Link),
        rate(pen.look, traffic),
        Some(&entrance.id),
    );
    pen.write(pen.plan.across(pen.y), requests::gateways(pen.look, entrance).unwrap_or_default());
    pen.y += 1;
}

/// Whether its clients have rows of their own.
fn has_clients(pen: &Pen<'_>, group: &Group) -> bool {
    group.is_subject && pen.plan.density < Density::Marks
}

pub(super) fn draw_group(pen: &mut Pen<'_>, group: &Group) {
    let form = if pod_rows::are_drawn(pen, group) { Form::Cards } else { Form::Rows };
    for service in &group.services {
        if has_clients(pen, group) {
            requests::draw_clients(pen, &service.clients, requests::Callee::Service);
        }
        draw_service(pen, service, group);
    }
    for workload in &group.workloads {
        gates::draw(pen, workload, Direction::In);
        draw_workload(pen, workload, form);
        gates::draw(pen, workload, Direction::Out);
        if !workload.claims.is_empty() {
            draw_claims(pen, &workload.claims);
        }
    }
}

/// Whether a Service has nothing to tell but that it leads to one workload, or would if that were well.
fn shares_row(service: &Service, group: &Group) -> bool {
    let waits_for_pods = matches!(service.gap, Some(Gap::NoneReady | Gap::NoEndpoints))
        && group.workloads.iter().all(|workload| workload.spread.all.well == 0);
    let is_called = service.traffic.total() > 0 || !service.clients.is_empty() || service.is_dns();
    service.picked.len() == 1 && !is_called && (service.is_well() || waits_for_pods)
}

/// The height of [`draw_shared`].
pub(super) fn shared_rows(group: &Group) -> u16 {
    let services = group.services.iter().filter(|service| !shares_row(service, group));
    (services.count() + group.workloads.len()) as u16
}

/// `cart 1/1 ──▸●`: a Service is only the wire in the row of its workload.
pub(super) fn draw_shared(pen: &mut Pen<'_>, group: &Group) {
    let (sharing, others): (Vec<&Service>, _) =
        group.services.iter().partition(|it| shares_row(it, group));
    others.into_iter().for_each(|service| draw_service(pen, service, group));

    for workload in &group.workloads {
        let (start, y) = (pen.plan.left - u16::from(!pen.plan.has_cards), pen.y);
        draw_workload(pen, workload, Form::Shared);
        let Some(service) = sharing.iter().find(|it| it.picked.contains(&workload.id)) else {
            continue;
        };

        pen.place(Rect::new(start, y, 1, 1), &service.id);
        for lane in (0..pen.picture.lanes.len()).filter(|it| workload.spread.lanes[*it].well > 0) {
            let cell = pen.mark_cell(lane, y);
            let wire = requests::own_wire(pen, service, lane).unwrap_or(Wire::Slim);
            pen.sheet.across(y, start, cell.x, wire);
            if cell.width >= WORDS_WIDTH_MIN {
                pen.write_at(cell.x - 1, y, requests::arrow(pen.look));
            }
        }
    }
}

fn draw_service(pen: &mut Pen<'_>, service: &Service, group: &Group) {
    let look = pen.look;
    let y = pen.y;
    let id = (service.gap != Some(Gap::Missing)).then_some(&service.id);
    let is_told = has_clients(pen, group) && !service.clients.is_empty();
    let figure = if is_told { Phrase::default() } else { rate(look, service.traffic) };
    draw_label(pen, short_title(pen.look, &service.id, Ink::Link), figure, id);
    pen.y += 1;

    if let Some(gap) = service.gap {
        pen.write(pen.plan.across(y), look.broken_by(gap));
        return;
    }
    if let Some(obstacle) = requests::failed_lookup(pen.picture).filter(|_| service.is_dns()) {
        pen.write(pen.plan.across(y), look.broken(look.obstacle(obstacle)));
        return;
    }

    for lane in 0..pen.picture.lanes.len() {
        if !service.links.iter().any(|link| link.lane == Some(lane)) {
            continue;
        }
        let cell = pen.mark_cell(lane, y);
        let end = match requests::stub(service, lane) {
            None => Ink::Link.say(look.symbols.pick("▾", "v")),
            Some(LinkState::Veiled) => Ink::Yours.say("?"),
            Some(state) => {
                look.broken(look.break_in(state).unwrap_or_default()).or(look.mark(Mark::Broken))
            }
        };
        let used = write_cell(pen, cell, end);
        let own = requests::own_wire(pen, service, lane);
        let wire = own.unwrap_or_else(|| requests::wire_to_pods(service, group));
        pen.sheet.across(y, pen.plan.left - 1, used.x, wire);
    }
}

fn draw_workload(pen: &mut Pen<'_>, workload: &Workload, form: Form) {
    let look = pen.look;
    let y = pen.y;

    let has_more_rows = form >= Form::Rows && pen.plan.density <= Density::Marks;
    let has_sets = has_more_rows && form == Form::Rows && !workload.sets.is_empty();
    for (lane, tally) in workload.spread.lanes.iter().enumerate().filter(|_| form < Form::Cards) {
        let cell = pen.mark_cell(lane, y);
        let mut refusals = workload.pods.iter().flat_map(|pod| &pod.refusals);
        if tally.count > 0 && has_sets {
            for set in 0..workload.sets.len() {
                draw_cell(pen, workload, Some(set), lane, Rect { y: y + 1 + set as u16, ..cell });
            }
        } else if tally.count > 0 {
            draw_cell(pen, workload, None, lane, cell);
        } else if let Some(refusal) = refusals.find(|refusal| refusal.lane == lane) {
            let words = Ink::Bad.say(look.misfit(&refusal.why)).whole(cell.width);
            pen.write(cell, words.unwrap_or_default());
        }
    }

    let ink = if workload.mark.is_well() { Ink::Muted } else { Ink::of(workload.mark) };
    let figure = match workload.progress {
        Progress::Ready { ready: some, wanted } | Progress::Done { done: some, wanted, .. } => {
            ink.say(format!("{some}/{wanted}"))
        }
        _ => Phrase::default(),
    };
    // What is in no lane has its mark on the left.
    let waiting = workload.pods.iter().find(|pod| pod.node.is_none());
    let homeless = workload.pods.iter().filter(|pod| pod.node.is_none()).map(|pod| pod.mark);
    let absent = homeless.chain(std::iter::repeat_n(Mark::Missing, workload.missing as usize));
    let marks = absent.take(ABSENT_MAX).fold(Phrase::default(), |all, it| all.join(look.mark(it)));
    let marked = marks.and(figure.clone());
    let width = marked.width();

    let label = pen.label(y);
    let name = Ink::Plain.say(&*workload.id.name);
    // The marks say that all is well, so the name may have the room of the figure.
    let is_cramped = workload.mark.is_well() && name.width() + 1 + width > label.width;
    let figure = if is_cramped { Phrase::default() } else { marked.or(figure) };
    let has_kind = form >= Form::Rows && pen.plan.density < Density::Folded;
    let title = if has_kind { short_title(look, &workload.id, Ink::Muted) } else { name };
    draw_label(pen, with_calls(look, workload, title), figure, Some(&workload.id));
    if let Some(pod) = waiting.filter(|_| form < Form::Cards && width <= label.width / 2) {
        pen.place(Rect { x: label.right() - width, width, ..label }, &pod.id);
    }
    pen.y += 1;

    if form == Form::Cards {
        workload.pods.iter().for_each(|pod| pod_rows::draw(pen, pod));
    }
    for (index, set) in workload.sets.iter().enumerate().filter(|_| has_sets) {
        let title = set_title(look, set, index).each(|it| Ink::Plain.say(" ").join(it));
        pen.line(title, Some(&set.id));
    }
    for attachment in workload.attachments.iter().filter(|_| has_more_rows) {
        if let Some(budget) = attachment.budget {
            pen.write(pen.plan.across(pen.y), look.budget(budget));
            pen.line(short_title(pen.look, &attachment.id, Ink::Muted), Some(&attachment.id));
        }
    }
}

pub(super) fn draw_claims(pen: &mut Pen<'_>, claims: &[Claim]) {
    let look = pen.look;
    let Some(worst) = claims.iter().max_by_key(|claim| claim.mark) else { return };
    let label = match claims {
        [only] => short_title(pen.look, &only.id, Ink::Link),
        _ => Ink::Muted.say(look.counted("picture-claims", claims.len() as u64)),
    };
    let ink = if worst.mark.is_well() { Ink::Muted } else { Ink::of(worst.mark) };
    let status = ink.say(look.claim_status(worst));
    let id = (worst.mark != Mark::Missing).then_some(&worst.id);
    draw_label(pen, label, status.or(look.mark(worst.mark)), id);

    for lane in 0..pen.picture.lanes.len() {
        let cell = pen.mark_cell(lane, pen.y);
        let mounts = claims.iter().flat_map(|claim| &claim.mounts);
        let fault =
            mounts.filter(|mount| mount.lane == Some(lane)).find_map(|it| it.fault.as_ref());
        let disks = claims.iter().filter(|claim| claim.lanes.contains(&lane)).count();

        let symbols = Ink::Link.say(claims::disk_symbol(look).repeat(disks.min(cell.width.into())));
        let broken = fault.map(|it| look.broken(look.disk_fault(it)).or(look.mark(Mark::Broken)));
        write_cell(pen, cell, broken.unwrap_or(symbols));
    }
    pen.y += 1;
}
