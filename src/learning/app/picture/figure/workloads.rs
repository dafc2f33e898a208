//! The row of a workload: what it asks for on the left, and its Pods in their lanes.

use podlab_engine::Sort;
use podlab_picture::Mark;
use podlab_picture::band::Group;
use podlab_picture::gate::Direction;
use podlab_picture::placement::Misfit;
use podlab_picture::pod::{ContainerRole, PodCard};
use podlab_picture::service::Service;
use podlab_picture::workload::{Progress, Workload};

use super::bands::tally_card;
use super::parts::{Card, Flow, Icon, Line, Port, Row, Shape, Share};
use super::{Sketch, disks, overview};
use crate::picture::ink::Ink;
use crate::picture::look::Look;
use crate::picture::phrase::Phrase;
use crate::picture::{echo, gates, lanes, words, workload};

/// More Pods without a node are only counted.
const WAITING_MAX: usize = 2;
const LABELS_MAX: usize = 2;
const CONTAINERS_MAX: usize = 4;
/// A workload with more Pods has no mark for each before its count.
const MARKS_MAX: usize = 8;

pub(super) fn add(sketch: &mut Sketch<'_>, workload: &Workload, group: &Group) {
    let (picture, look) = (sketch.picture, sketch.look);
    add_gate(sketch, workload, Direction::In);

    let sets = if overview::is_crowded(picture) { &[] } else { &workload.sets[..] };
    let mut row = sketch.row(vec![label(sketch, workload, group)]);
    // An overview uses the room beside the Pods.
    let mut denial = denial_card(look, workload);
    row.left.extend(denial.take_if(|_| picture.show.overview));
    if !workload.has_all_cards() {
        for (lane, tally) in workload.spread.lanes.iter().enumerate() {
            row.cells[lane].extend(tally_card(look, &workload.id.path(), lane, *tally));
        }
    }
    if sets.is_empty() {
        add_pods(sketch, row, workload, workload.pods.iter().collect(), group);
    } else {
        sketch.rows.push(row);
    }

    for (index, set) in sets.iter().enumerate() {
        let mut label =
            Card::new(set.id.path(), Shape::Label, workload::set_title(look, set, index));
        label.say(Ink::Muted.say(look.counted("picture-wants", set.wanted.into())));
        let pods = workload.pods.iter().filter(|pod| pod.set.unwrap_or(0) == index);
        let row = sketch.row(vec![label.about(&set.id)]);
        add_pods(sketch, row, workload, pods.collect(), group);
    }

    sketch.rows.extend(denial.map(|card| Row { left: vec![card], ..Row::default() }));
    workload.claims.iter().for_each(|claim| disks::add_claim(sketch, claim, &workload.id.path()));
    add_gate(sketch, workload, Direction::Out);
}

/// The first labels behind the text `id`, without the prefixes of their keys.
pub(super) fn labels(look: &Look<'_>, id: &str, all: &[String]) -> Option<Line> {
    let short =
        all.iter().take(LABELS_MAX).map(|it| it.rsplit('/').next().unwrap_or(it).to_owned());
    let chip = words::labels(&Vec::from_iter(short), Ink::Yours);
    (!all.is_empty()).then(|| Line { chip, ..Line::of(Ink::Muted.say(look.word(id))) })
}

fn label(sketch: &Sketch<'_>, workload: &Workload, group: &Group) -> Card {
    let look = sketch.look;
    // A Pod without a controller is its own workload, and its card has the plain key.
    let mut card = Card::of(&workload.id, Shape::Label, Ink::Muted).within("row");
    // The page would rather keep the kind than the calls, so it gets no wording without them.
    card.name = card.name.each(|name| name.and(workload::calls(look, workload)));
    card.lines.extend(progress(look, workload));
    card.lines.extend(workload.failure.iter().map(|it| Line::of(Ink::Bad.say(it))));
    if let Some(owner) = &workload.owner {
        let long = Ink::Muted.say(look.with("picture-owned-by", &[("owner", owner)]));
        card.say(long.or(Ink::Muted.say(owner)));
    }
    if overview::shows_labels(sketch.picture, &group.services) {
        card.lines.extend(labels(look, "picture-label", &workload.labels));
    }
    if let Some(autoscaler) = &workload.autoscaler {
        card.lines.extend(workload::autoscaler_lines(look, autoscaler).into_iter().map(Line::of));
    }

    let is_detail = !sketch.picture.show.uses;
    for name in workload.empty_dirs.iter().take(2) {
        card.lines.push(Line { is_detail, ..Line::of(workload::empty_dir_line(name)) });
    }
    for attachment in workload.attachments.iter().take(workload::ATTACHMENTS_MAX) {
        let is_detail = is_detail && !attachment.is_missing() && attachment.budget.is_none();
        card.lines
            .push(Line { is_detail, ..Line::of(workload::attachment_line(look, attachment)) });
        card.lines.extend(attachment.budget.map(|budget| Line::of(look.budget(budget))));
    }
    card
}

/// `●●◌ 2 of 3 ready`.
fn progress(look: &Look<'_>, workload: &Workload) -> Option<Line> {
    let text = workload::progress_text(look, workload)?;
    let (some, all) = match workload.progress {
        Progress::Done { has_failed: true, .. } => {
            return Some(Line::marked(Mark::Broken, Ink::Alarm.say(text)));
        }
        Progress::Ready { ready: some, wanted } | Progress::Done { done: some, wanted, .. } => {
            (some, wanted)
        }
        _ => return Some(Line::of(Ink::Muted.say(text))),
    };

    let ink = if some >= all { Ink::Muted } else { Ink::of(workload.mark.max(Mark::Starting)) };
    let words = ink.say(text).or(ink.say(format!("{some}/{all}")));
    Some(Line { marks: workload::marks_of(workload, MARKS_MAX), ..Line::of(words) })
}

/// Fills the lanes of `row`. A Pod without a node gets a row of its own below it.
fn add_pods(
    sketch: &mut Sketch<'_>,
    mut row: Row,
    workload: &Workload,
    mut pods: Vec<&PodCard>,
    group: &Group,
) {
    let look = sketch.look;
    let keeps_slots = workload.has_all_cards() && !sketch.picture.show.overview;
    pods.stable_sort_by_key(|pod| pod.slot);
    for pod in &pods {
        let Some(cell) = pod.lane.map(|lane| &mut row.cells[lane]) else { continue };
        let card = member_card(sketch, workload, pod, &group.services);
        while keeps_slots && cell.len() < pod.slot {
            let key = format!("hole {} before {}", cell.len(), card.key);
            cell.push(Card { key, shape: Shape::Hole, spot: None, ..card.clone() });
        }
        cell.push(card);

        // A request that has passed no Service comes straight from the left.
        let journey = sketch.picture.journey().filter(|it| it.goes_straight_to(&pod.id));
        if let Some((journey, label)) = journey.zip(row.left.first()) {
            sketch.wire(&label.key, &pod.id.path(), Flow::of_fate(journey.fate));
        }
    }
    sketch.rows.push(row);

    pods.retain(|pod| pod.node.is_none());
    for pod in pods.iter().take(WAITING_MAX) {
        let mut row = sketch.row(vec![member_card(sketch, workload, pod, &[])]);
        for refusal in &pod.refusals {
            let key = format!("{} refused in {}", pod.id.path(), refusal.lane);
            let mut note = Card::note(key, look.broken(look.misfit(&refusal.why)));
            note.lines.extend(room_left(sketch, refusal.lane, &refusal.why).map(Line::of));
            row.cells[refusal.lane].push(note);
        }
        sketch.rows.push(row);
    }
    if let Some(next) = pods.get(WAITING_MAX) {
        let more = look.counted("picture-more", (pods.len() - WAITING_MAX) as u64);
        let words = look.mark(Mark::Waiting).and(Ink::Busy.say(more));
        let left = vec![Card::note(format!("after {}", next.id.path()), words)];
        sketch.rows.push(Row { left, ..Row::default() });
    }
}

fn room_left(sketch: &Sketch<'_>, lane: usize, why: &Misfit) -> Option<Phrase> {
    let left = workload::room_left(&sketch.picture.lanes[lane], why)?;
    Some(Ink::Muted.say(sketch.look.with("picture-left", &[("amount", &left)])))
}

/// In an overview, a Pod's name is shortened to `web…v6vhx` before it is to `…v6vhx`.
fn member_card(
    sketch: &Sketch<'_>,
    workload: &Workload,
    pod: &PodCard,
    services: &[Service],
) -> Card {
    let mut card = pod_card(sketch, pod, services);
    if sketch.picture.show.overview && pod.suffix.is_some() {
        let short = sketch.look.short_name(pod);
        let with_workload = Ink::Strong.say(format!("{}{short}", workload.id.name));
        card.name = Ink::Strong.say(&*pod.id.name).or(with_workload).or(Ink::Strong.say(short));
    }
    card
}

/// `services` are those above it.
pub(super) fn pod_card(sketch: &Sketch<'_>, pod: &PodCard, services: &[Service]) -> Card {
    let (picture, look) = (sketch.picture, sketch.look);
    let ink = if pod.mark == Mark::Unknown { Ink::Muted } else { Ink::of(pod.mark) };
    let least = Ink::Strong.say(pod.suffix.as_deref().unwrap_or(&pod.id.name));
    let name = Ink::Strong.say(&*pod.id.name).or(Ink::Strong.say(look.short_name(pod))).or(least);
    let mut card =
        Card::new(pod.id.path(), Shape::Pod, name).with_icon(Icon::Pod, ink).about(&pod.id);
    card.is_dashed = matches!(pod.mark, Mark::Unknown | Mark::Veiled | Mark::Terminating);

    if pod.mark == Mark::Veiled {
        card.lines.push(Line::marked(pod.mark, Ink::Muted.say(look.word("picture-veiled"))));
        return card;
    }
    let rate = Some(pod.traffic.answered).filter(|rate| *rate > 0).map(words::per_second);
    let note = echo::note(picture, look, &pod.id);
    if note.is_some() && pod.mark.is_well() {
        card.ink = Ink::Yours;
    }
    let end = note.or(rate.map(|it| Ink::Muted.say(it))).unwrap_or_default();
    card.lines.push(Line { end, ..Line::marked(pod.mark, look.pod_status(pod, ink)) });
    card.lines.extend(pod.hindrance.map(|it| Line::of(look.hindrance(it))));

    if let Some(grace) =
        pod.grace.filter(|it| pod.mark == Mark::Terminating && it.until > picture.now)
    {
        let left = grace.until.since(picture.now).as_millis().div_ceil(1_000);
        let share =
            Share::of(left as i64, grace.until.since(grace.from).as_secs() as i64, Ink::Busy);
        let countdown = Ink::Busy.say(format!("{left} s"));
        if picture.show.overview {
            let status = &mut card.lines[0];
            (status.end, status.meter) = (countdown, vec![share]);
        } else {
            card.lines.push(Line { meter: vec![share], ..Line::of(countdown) });
        }
    }
    if pod.traffic.lost > 0 && pod.traffic.answered > 0 {
        let lost = Ink::Alarm.say(look.counted("picture-lost", pod.traffic.lost));
        if picture.show.overview {
            // It comes and goes, and a line of its own would move the rows below it each time.
            card.lines[0].end = lost.or(look.mark(Mark::Broken));
        } else {
            card.say(lost);
        }
    }
    if overview::shows_meters(picture) {
        card.lines.extend(look.request(pod, lanes::is_about_memory(picture)).map(Line::of));
    }
    card.lines.extend(look.restarts(pod).map(Line::of));
    card.lines.extend(containers(pod));

    // A card keeps its height while its Pod starts.
    if let ([_], [only]) = (&card.lines[..], &pod.containers[..]) {
        let image = Ink::Muted.say(&only.image).or(Ink::Muted.say(words::short_image(&only.image)));
        let ip = pod.ip.as_ref().filter(|_| !services.is_empty() || pod.set.is_some());
        match ip.or(pod.ip.as_ref().filter(|_| only.image.is_empty())) {
            Some(ip) => card.add_detail(Ink::Muted.say(ip)),
            None => card.add_detail(image),
        }
    }
    if picture.show.ports && !services.is_empty() && pod.mark == Mark::Ready {
        card.ports = ports(pod, services);
    }
    card
}

fn containers(pod: &PodCard) -> impl Iterator<Item = Line> {
    let several = pod.containers.iter().filter(|_| pod.containers.len() > 1);
    several.take(CONTAINERS_MAX).map(|container| {
        let role = match container.role {
            ContainerRole::Init => "init",
            ContainerRole::Sidecar => "sidecar",
            ContainerRole::App => "",
        };
        let line = Line::marked(container.mark, Ink::Plain.say(&container.name));
        Line { end: Ink::Muted.say(role), is_detail: pod.mark.is_well(), ..line }
    })
}

/// The port to which a Service sends in vain, and then those on which the Pod listens.
fn ports(pod: &PodCard, services: &[Service]) -> Vec<Port> {
    let mut links = services.iter().flat_map(|it| &it.links).filter(|link| link.pod == pod.id);
    let wrong = links.find(|link| link.state.is_wrong_port()).and_then(|link| link.port);
    let wrong = wrong.map(|port| Port { text: format!(":{port}"), ink: Ink::Bad });
    let open = Port { text: words::ports(&pod.listens), ink: Ink::Good };
    wrong.into_iter().chain((!pod.listens.is_empty()).then_some(open)).collect()
}

/// The Pods that the API server has refused to create.
fn denial_card(look: &Look<'_>, workload: &Workload) -> Option<Card> {
    let denial = workload.denial?;
    let count = look.counted("picture-refused", workload.missing.max(1).into());
    let card =
        Card::new(format!("refused {}", workload.id.path()), Shape::Box, Ink::Strong.say(count));
    Some(Card {
        lines: vec![Line::marked(Mark::Missing, Ink::Bad.say(look.denial(denial)))],
        is_dashed: true,
        ..card.with_icon(Icon::Pod, Ink::Bad).about(&workload.id)
    })
}

/// The way in lies above the Pods, where the wires of Services pass it. The way out lies below.
fn add_gate(sketch: &mut Sketch<'_>, workload: &Workload, direction: Direction) {
    let look = sketch.look;
    let Some(gate) = workload.gates.iter().find(|gate| gate.direction == direction) else { return };
    let key = format!("gate {direction:?} {}", workload.id.path());

    let label =
        Card::new(&key, Shape::Label, gates::title(gate)).with_icon(Icon::Shield, Ink::Link);
    let mut note = Card::note(format!("{key} allows"), look.allows(gate));
    note.corner = gates::verdict(look, gate, &gates::dropped(sketch.picture, workload, gate));
    let left = vec![label.about(&gate.policies[0])];
    sketch.rows.push(Row { left, across: vec![note], is_band: true, ..Row::default() });
}
