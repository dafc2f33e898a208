//! The way of requests: clients, Ingresses and routes, Services, and their wires to Pods.

use podlab_picture::Mark;
use podlab_picture::band::{Band, Group};
use podlab_picture::client::{Client, Loss, Traffic};
use podlab_picture::entrance::{Acceptance, Entrance};
use podlab_picture::obstacle::{LookupFault, Obstacle};
use podlab_picture::service::{Gap, LinkState, Service};

use super::bands::tally_key;
use super::parts::{Card, Flow, Icon, Line, Port, Row, Shape};
use super::{Sketch, overview, workloads};
use crate::picture::ink::Ink;
use crate::picture::look::Look;
use crate::picture::phrase::Phrase;
use crate::picture::spot::Spot;
use crate::picture::{requests, words};

fn client_card(look: &Look<'_>, client: &Client) -> Card {
    let key = format!("client {}", client.name);
    let card = Card::new(key, Shape::Box, Ink::Strong.say(&*client.name));
    let home = client.pod.iter().map(|pod| look.with("picture-in", &[("pod", pod)]));
    Card {
        kind: Vec::from_iter([look.word("picture-client")].into_iter().chain(home)).join(" "),
        corner: look.traffic(client.traffic, client.rate.into()),
        spot: Some(Spot::Client),
        ..card.with_icon(Icon::Person, Ink::Muted)
    }
}

fn address(client: &Client) -> String {
    format!("{}:{}", client.host, client.port)
}

/// A client whose address leads nowhere that the picture knows.
pub(super) fn add_stray(sketch: &mut Sketch<'_>, client: &Client) {
    let look = sketch.look;
    let card = client_card(look, client);
    let obstacle = client.obstacle.as_ref().map(|it| look.obstacle(it));
    let reason = obstacle.or(client.traffic.total_loss().map(|loss| look.loss(loss)));
    let fate = reason.map(|it| look.broken(it)).unwrap_or_default();

    let note = Card::note(format!("{} calls", card.key), Ink::Muted.say(address(client)).and(fate));
    sketch.wire(&card.key, &note.key, Flow::of(client.traffic));
    sketch.rows.push(Row { left: vec![card], across: vec![note], ..Row::default() });
}

/// The clients above the card with the key `callee`.
fn add_clients(sketch: &mut Sketch<'_>, clients: &[Client], callee: &str) {
    let look = sketch.look;
    for client in clients {
        let card = client_card(look, client);
        // Of a name that does not exist, the row of its Service says so.
        let obstacle = client.obstacle.as_ref();
        let obstacle = obstacle.filter(|it| **it != Obstacle::Lookup(LookupFault::NoSuchName));
        let note = obstacle.map(|it| look.broken(look.obstacle(it)));
        let across = Vec::from_iter(note.map(|it| Card::note(format!("{} stops", card.key), it)));
        if sketch.picture.show.overview && across.is_empty() {
            continue;
        }

        sketch.wire(&card.key, callee, Flow::of(client.traffic)).label = Some(address(client));
        sketch.rows.push(Row { left: vec![card], across, ..Row::default() });
    }
}

pub(super) fn add_entrance(sketch: &mut Sketch<'_>, entrance: &Entrance) {
    let look = sketch.look;
    let is_accepted = entrance.acceptance == Acceptance::Accepted;
    let ink = if is_accepted { Ink::Link } else { Ink::Bad };
    let mut card = Card::of(&entrance.id, Shape::Tinted, ink).with_icon(Icon::Door, ink);
    let key = card.key.clone();
    add_clients(sketch, &entrance.clients, &key);
    entrance.address.iter().for_each(|it| card.add_detail(Ink::Muted.say(it)));
    if sketch.picture.show.overview {
        card.corner = traffic_of_clients(look, &entrance.clients);
    }

    // Only one controller is drawn, since the wire would pass behind the others.
    let mut row = sketch.row(vec![card]);
    let placed = entrance.controllers.iter().filter_map(|pod| Some((pod.lane?, pod)));
    if let Some((lane, pod)) = placed.max_by_key(|(_, pod)| pod.mark == Mark::Ready) {
        let mut traffic = Traffic::default();
        entrance.clients.iter().for_each(|client| traffic.add(client.traffic));
        let role = match traffic.total_loss() {
            Some(Loss::Untrusted) => Ink::Alarm.say(look.loss(Loss::Untrusted)),
            _ => Ink::Muted.say(look.word("picture-controller")),
        };
        let lines = vec![Line::marked(pod.mark, role)];
        let controller = Card { lines, ..workloads::pod_card(sketch, pod, &[]).within(&key) };
        sketch.wire(&key, &controller.key, Flow::of(traffic));
        row.cells[lane].push(controller);
    }
    let gateways = requests::gateways(look, entrance);
    row.across.extend(gateways.map(|words| Card::note(format!("{key} gateways"), words)));
    sketch.rows.push(row);

    for route in &entrance.routes {
        let to = route.service.path();
        let flow = if is_accepted { Flow::of(route.traffic) } else { Flow::Broken };
        match sketch.wires.iter_mut().find(|wire| wire.from == key && wire.to == to) {
            Some(wire) if wire.flow == Flow::Idle => wire.flow = flow,
            Some(_) => {}
            None => drop(sketch.wire(&key, &to, flow)),
        }
    }
}

pub(super) fn add_group(sketch: &mut Sketch<'_>, band: &Band, group: &Group) {
    for service in &group.services {
        add_clients(sketch, &service.clients, &service.id.path());
        add_service(sketch, band, service);
        if service.gap.is_none() {
            add_wires(sketch, service, group);
        }
    }
    group.workloads.iter().for_each(|workload| workloads::add(sketch, workload, group));
}

fn add_service(sketch: &mut Sketch<'_>, band: &Band, service: &Service) {
    let (look, show) = (sketch.look, sketch.picture.show);
    let is_missing = service.gap == Some(Gap::Missing);
    let mut card =
        Card::of(&service.id, Shape::Tinted, if is_missing { Ink::Bad } else { Ink::Link });
    card.is_dashed = is_missing;
    card.spot.take_if(|_| is_missing);

    let has_no_port = matches!(service.gap, Some(Gap::NoPort(_)));
    if (show.ports || has_no_port) && !service.ports.is_empty() {
        card.ports.push(Port { text: words::ports(&service.ports), ink: Ink::Link });
    }
    let routes = band.entrances.iter().flat_map(|entrance| &entrance.routes);
    let routes = Vec::from_iter(routes.filter(|route| route.service == service.id));
    for (label, traffic) in requests::paths(&routes) {
        let fate = (traffic.total() > 0).then_some(look.traffic(traffic, traffic.total()));
        card.lines.push(Line { end: fate.unwrap_or_default(), ..Line::of(Ink::Plain.say(label)) });
    }
    if overview::shows_labels(sketch.picture, std::slice::from_ref(service)) {
        card.lines.extend(workloads::labels(look, "picture-picks", &service.selector));
    }
    if service.stale_endpoints > 0 {
        let stale = |text| look.broken(look.counted(text, service.stale_endpoints as u64));
        card.say(stale("picture-stale-endpoints").or(stale("picture-stale-count")));
    }
    let exposure = requests::exposure(look, &service.exposure);
    card.lines.extend(exposure.map(|words| Line { is_detail: show.overview, ..Line::of(words) }));
    if show.overview {
        card.corner = traffic_of_clients(look, &service.clients);
    }

    let lookup = requests::failed_lookup(sketch.picture).filter(|_| service.is_dns());
    let trouble = service.gap.map(|gap| look.gap(gap)).or(lookup.map(|it| look.obstacle(it)));
    let note = trouble.map(|words| Card::note(format!("{} ends", card.key), look.broken(words)));
    if let Some(note) = note.as_ref().filter(|_| service.gap.is_some()) {
        let flow = if is_missing { Flow::Broken } else { Flow::of(service.traffic) };
        sketch.wire(&card.key, &note.key, flow);
    }
    sketch.rows.push(Row { left: vec![card], across: Vec::from_iter(note), ..Row::default() });
}

/// In an overview, this stands for the rows of the clients.
fn traffic_of_clients(look: &Look<'_>, clients: &[Client]) -> Phrase {
    if clients.is_empty() {
        return Phrase::default();
    }

    let mut traffic = Traffic::default();
    clients.iter().for_each(|client| traffic.add(client.traffic));
    let rate = clients.iter().map(|client| u64::from(client.rate)).sum();
    match look.lost(traffic, rate) {
        Some(words) if traffic.lost > 0 => Ink::Bad.say(words),
        _ => look.traffic(traffic, rate),
    }
}

fn add_wires(sketch: &mut Sketch<'_>, service: &Service, group: &Group) {
    let look = sketch.look;
    let from = service.id.path();
    let is_busy = service.traffic.total() > 0;

    for workload in group.workloads.iter().filter(|it| service.picked.contains(&it.id)) {
        let counted =
            workload.spread.lanes.iter().enumerate().filter(|_| !workload.has_all_cards());
        for (lane, _) in counted.filter(|(_, tally)| tally.well > 0) {
            sketch.wire(&from, &tally_key(&workload.id.path(), lane), Flow::of(service.traffic));
        }
    }

    let pods = group.workloads.iter().filter(|it| it.has_all_cards()).flat_map(|it| &it.pods);
    for pod in pods {
        let Some(link) = service.links.iter().find(|link| link.pod == pod.id) else { continue };
        let flow = match sketch.picture.journey() {
            Some(journey) if journey.passes(&service.id, &pod.id) => Flow::of_fate(journey.fate),
            _ if is_busy => Flow::of(pod.traffic),
            _ => Flow::Idle,
        };
        let wire = sketch.wire(&from, &pod.id.path(), flow);

        if link.state == LinkState::Veiled {
            wire.flow = Flow::Faint;
            wire.cut.push(Ink::Yours.say(look.word("picture-guess-first")));
        } else if let Some(reason) = look.break_in(link.state) {
            wire.cut.push(Ink::Alarm.say(reason));
            let lost = Some(pod.traffic.lost).filter(|lost| *lost > 0);
            wire.cut.extend(lost.map(|it| Ink::Bad.say(look.counted("picture-lost", it))));
        }
    }
}
