//! Draws the way of requests: clients, Ingresses and routes, and the wires from Services to Pods.

use ratatui::layout::Rect;

use podlab_app::picture::ink::Ink;
use podlab_app::picture::look::Look;
use podlab_app::picture::phrase::Phrase;
use podlab_app::picture::requests::{exposure, paths};
use podlab_app::picture::spot::Spot;
use podlab_app::picture::words;
use podlab_picture::Mark;
use podlab_picture::band::{Band, Group};
use podlab_picture::client::{Client, Loss, Traffic};
use podlab_picture::entrance::{Acceptance, Entrance, Route};
use podlab_picture::obstacle::{LookupFault, Obstacle};
use podlab_picture::service::{Exposure, Gap, Link, LinkState, Service};

use super::card;
use super::palette::Tint;
use super::pen::Pen;
use super::sheet::Wire;
use super::workload::{self, Socket};
use crate::memory::Density;
pub(crate) use podlab_app::picture::requests::{failed_lookup, gateways};

/// The wire of an Ingress runs down the first column, and its arrows take the second.
pub(super) const TRUNK_INDENT: u16 = 2;

pub(super) fn wire_for(traffic: Traffic) -> Wire {
    match traffic {
        Traffic { answered: 1.., .. } => Wire::Busy(Ink::Good),
        Traffic { lost: 1.., .. } => Wire::Busy(Ink::Plain),
        _ => Wire::Idle,
    }
}

/// Requests that are lost before they come to any Pod, as in a lookup, do not move along it.
pub(super) fn wire_to_pods(service: &Service, group: &Group) -> Wire {
    let mut picked = group.workloads.iter().filter(|it| service.picked.contains(&it.id));
    let may_arrive = service.traffic.answered > 0
        || picked.any(|it| !it.has_all_cards() || it.pods.iter().any(|pod| pod.traffic.lost > 0));
    if may_arrive { wire_for(service.traffic) } else { Wire::Idle }
}

pub(super) fn arrow(look: &Look<'_>) -> Phrase {
    Ink::Link.say(look.symbols.pick("▸", ">"))
}

/// A client whose address leads nowhere that the picture knows.
pub(super) fn draw_stray(pen: &mut Pen<'_>, client: &Client) {
    let look = pen.look;
    let y = pen.y;
    let name = Ink::Strong.say(&*client.name);
    pen.line(Ink::Muted.say(look.word("picture-client")).and(name.clone()).or(name), None);
    pen.place_spot(pen.label(y), Spot::Client);

    let address = arrow(look).and(Ink::Muted.say(format!("{}:{}", client.host, client.port)));
    let obstacle = client.obstacle.as_ref().map(|it| look.obstacle(it));
    let fate = match obstacle.or(client.traffic.total_loss().map(|loss| look.loss(loss))) {
        Some(reason) => look.broken(reason),
        None => look.traffic(client.traffic, client.rate.into()),
    };
    pen.write(pen.plan.across(y), address.and(fate.clone()).or(fate));
}

/// What a client calls.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Callee {
    Entrance,
    Service,
    /// A Service to which an Ingress or a route leads too.
    RoutedService,
}

/// The clients above the card that they call.
pub(super) fn draw_clients(pen: &mut Pen<'_>, clients: &[Client], callee: Callee) {
    let look = pen.look;
    let density = pen.plan.density;
    let down = Ink::Link.say(look.symbols.pick(" ▼", " v"));
    let is_roomy = density <= if clients.len() == 1 { Density::Brief } else { Density::Airy };

    for client in clients {
        let top = pen.y;
        let name = Ink::Strong.say(&*client.name);
        let room = pen.label(top).width.saturating_sub(3);
        let traffic = look.traffic(client.traffic, client.rate.into());
        let port = Ink::Link.say(format!(":{}", client.port));

        // Of a name that does not exist, the row of its Service says so.
        let obstacle = client.obstacle.as_ref();
        let obstacle = obstacle.filter(|it| **it != Obstacle::Lookup(LookupFault::NoSuchName));
        let mut beside = obstacle.map(|it| look.broken(look.obstacle(it)));

        if is_roomy {
            let kind = Ink::Muted.say(look.word("picture-client"));
            let home = client
                .pod
                .as_ref()
                .map(|pod| Ink::Muted.say(look.with("picture-in", &[("pod", pod)])));
            let plain = kind.and(name.clone()).or(name.clone());
            pen.line(
                match home {
                    Some(home) => name.and(home).or(plain),
                    None => plain,
                },
                None,
            );
            let traffic = traffic.fit(room, look.symbols);
            if density == Density::Airy && clients.len() == 1 {
                pen.line(Ink::Link.say(look.symbols.pick(" ┃", " |")).and(traffic), None);
                let host = down.clone().and(Ink::Muted.say(&*client.host));
                let short = if callee == Callee::Entrance {
                    host.clone()
                } else {
                    down.clone().and(port.clone())
                };
                pen.line(host.join(port).or(short), None);
            } else {
                let with_port = down.clone().and(port).and(traffic.clone());
                pen.line(with_port.or(down.clone().and(traffic)), None);
            }
        } else {
            let head = down.clone().and(name);
            let room = pen.label(top).width.saturating_sub(head.width() + 1);
            // A loss is told in full. Other traffic reaches across the lanes only if no wording fits.
            let is_too_wide = match client.traffic.lost {
                0 => traffic.clone().whole(room).is_none(),
                _ => traffic.width() > room,
            };
            if is_too_wide && beside.is_none() {
                pen.sheet.fills.push((Rect::new(0, top, pen.plan.width, 1), Tint::Band));
                beside = Some(traffic);
                pen.line(head, None);
            } else {
                let cross = (client.traffic.lost > 0).then_some(look.mark(Mark::Broken));
                pen.line(head.and(traffic.whole(room).or(cross).unwrap_or_default()), None);
            }
        }
        let mut beside = beside.unwrap_or_default();
        if callee == Callee::RoutedService {
            let note = Ink::Muted.say(look.word("picture-direct"));
            beside = beside.clone().each(|it| it.and(note.clone())).or(beside);
        }
        pen.write(pen.plan.across(pen.y - 1), beside);
        pen.place_spot(Rect { height: pen.y - top, ..pen.label(top) }, Spot::Client);
    }
}

/// Returns the row in which its wire to the Services begins.
pub(super) fn draw_entrance(pen: &mut Pen<'_>, entrance: &Entrance) -> u16 {
    let look = pen.look;
    draw_clients(pen, &entrance.clients, Callee::Entrance);

    let y = pen.y;
    let mut lines = vec![look.title(&entrance.id, Ink::Link)];
    if pen.plan.density.has_details() {
        lines.extend(entrance.address.iter().map(|it| Ink::Muted.say(it)));
    }
    let tint = if entrance.acceptance == Acceptance::Accepted { Tint::Link } else { Tint::Bad };
    let area = pen.card(pen.left_card(y), tint, lines);
    pen.write(pen.plan.across(y), gateways(look, entrance).unwrap_or_default());
    pen.place(area, &entrance.id);
    pen.y = area.bottom();

    // The wire passes behind the cards of all controllers but the last, so only one is drawn.
    let placed = entrance.controllers.iter().filter_map(|pod| Some((pod.lane?, pod)));
    if let Some((lane, pod)) = placed.max_by_key(|(_, pod)| pod.mark == Mark::Ready) {
        let mut traffic = Traffic::default();
        entrance.clients.iter().for_each(|client| traffic.add(client.traffic));

        let first = pen.lane_card(lane, y);
        let role = match traffic.total_loss() {
            Some(Loss::Untrusted) => look.broken(look.loss(Loss::Untrusted)),
            _ => Ink::Muted.say(look.word("picture-controller")),
        };
        let card = card::draw_as(pen, pod, first, role);
        pen.sheet.across(y, area.right(), first.x - 1, wire_for(traffic));
        pen.write_at(first.x - 1, y, arrow(look));
        pen.y = pen.y.max(card.bottom());
    }
    area.bottom()
}

pub(super) fn routes_to<'b>(band: &'b Band, service: &Service) -> Vec<&'b Route> {
    let routes = band.entrances.iter().flat_map(|entrance| &entrance.routes);
    routes.filter(|route| route.service == service.id).collect()
}

/// The wire of an Ingress, from the row `top` down to a Service in the pen's row.
pub(super) fn draw_branch(pen: &mut Pen<'_>, band: &Band, service: &Service, top: u16) {
    let mut traffic = Traffic::default();
    routes_to(band, service).iter().for_each(|route| traffic.add(route.traffic));
    let accepted = band.entrances.iter().filter(|it| it.acceptance == Acceptance::Accepted);
    let is_open = accepted.flat_map(|it| &it.routes).any(|route| route.service == service.id);

    let wire = if is_open { wire_for(traffic) } else { Wire::Dashed(Ink::Bad) };
    pen.sheet.down(0, top, pen.y, wire);
    pen.sheet.across(pen.y, 0, 1, wire);
    pen.write_at(1, pen.y, if is_open { arrow(pen.look) } else { pen.look.mark(Mark::Broken) });
}

/// `trunk` is the row from which the wire of an Ingress comes down to this group.
pub(super) fn draw_group(pen: &mut Pen<'_>, band: &Band, group: &Group, trunk: Option<u16>) {
    let mut rows = Vec::new();
    for service in &group.services {
        let routes = routes_to(band, service);
        draw_routes(pen, &routes);
        let callee = if trunk.is_some() { Callee::RoutedService } else { Callee::Service };
        draw_clients(pen, &service.clients, callee);
        if service.is_dns() && pen.plan.density <= Density::Brief {
            draw_lookups(pen);
        }

        if let Some(top) = trunk.filter(|_| !routes.is_empty()) {
            draw_branch(pen, band, service, top);
        }
        rows.push(pen.y);
        draw_service(pen, service, group);
    }

    let mut sockets = Vec::new();
    for (index, workload) in group.workloads.iter().enumerate() {
        if index > 0 {
            pen.gap();
        }
        sockets.extend(workload::draw(pen, workload, group));
    }

    for (service, y) in group.services.iter().zip(rows).filter(|(it, _)| it.gap.is_none()) {
        let wire = wire_to_pods(service, group);
        for lane in 0..pen.picture.lanes.len() {
            draw_drop(pen, service, wire, y, lane, &sockets);
        }
    }
}

/// Above the Service of the DNS servers, in the place of a client.
fn draw_lookups(pen: &mut Pen<'_>) {
    let look = pen.look;
    if let Some(obstacle) = failed_lookup(pen.picture) {
        pen.write(pen.plan.across(pen.y), look.broken(look.obstacle(obstacle)));
    }
    let down = Ink::Link.say(look.symbols.pick(" ▼", " v"));
    let long = down.clone().and(Ink::Muted.say(look.word("picture-lookups")));
    pen.line(long.or(down.and(Ink::Muted.say("DNS"))), None);
}

/// `/cart 5/s served`, above the Service to which the path leads.
fn draw_routes(pen: &mut Pen<'_>, routes: &[&Route]) {
    let look = pen.look;
    for (label, traffic) in paths(routes) {
        let label = Ink::Plain.say(label);
        let room = pen.label(pen.y).width.saturating_sub(label.width() + 1);
        let fate = (traffic.total() > 0).then_some(look.traffic(traffic, traffic.total()));
        pen.line(label.and(fate.and_then(|fate| fate.whole(room)).unwrap_or_default()), None);
    }
}

/// Draws its card, and leaves the rows below its wire for what the lanes have to say.
fn draw_service(pen: &mut Pen<'_>, service: &Service, group: &Group) {
    let look = pen.look;
    let density = pen.plan.density;
    let show = pen.picture.show;
    let y = pen.y;
    let is_missing = service.gap == Some(Gap::Missing);

    let mut lines = vec![look.title(&service.id, if is_missing { Ink::Bad } else { Ink::Link })];
    let explains = service.gap == Some(Gap::PicksNoPod);
    let is_asked = show.labels && (workload::has_details(pen, group) || group.workloads.len() > 1);
    if !service.selector.is_empty() && (explains || is_asked) {
        let labels =
            words::labels(&service.selector, if explains { Ink::Alarm } else { Ink::Plain });
        let picks = Ink::Muted.say(look.word("picture-picks"));
        lines.push(labels.each(|wording| picks.clone().and(wording.clone()).or(wording)));
    }
    if matches!(service.gap, Some(Gap::NoPort(_))) {
        lines.push(
            Ink::Muted
                .say(look.word("picture-port"))
                .and(Ink::Strong.say(words::ports(&service.ports))),
        );
    }
    if service.stale_endpoints > 0 {
        let stale = |text| look.broken(look.counted(text, service.stale_endpoints as u64));
        lines.push(stale("picture-stale-endpoints").or(stale("picture-stale-count")));
    }
    let is_shown =
        density <= Density::Brief || matches!(service.exposure, Exposure::LoadBalancer(_));
    lines.extend(exposure(look, &service.exposure).filter(|_| is_shown));

    let area = pen.card(pen.left_card(y), if is_missing { Tint::Bad } else { Tint::Link }, lines);
    if !is_missing {
        pen.place(area, &service.id);
    }
    if let Some(gap) = service.gap {
        let across = pen.plan.across(y);
        let wire = if is_missing { Wire::Dashed(Ink::Bad) } else { wire_for(service.traffic) };
        pen.sheet.across(y, area.right(), across.x, wire);
        pen.write(across, look.broken_by(gap));
    }

    let has_stub = (0..pen.picture.lanes.len()).any(|lane| stub(service, lane).is_some());
    let said = u16::from(shows_port(pen, service)) + u16::from(has_stub);
    let below = match density {
        Density::Airy => said.max(1) + 1,
        Density::Tight | Density::Lean | Density::Flat => said,
        _ => said.max(1),
    };
    pen.y = (y + 1 + below).max(area.bottom() + u16::from(density == Density::Airy));
}

fn shows_port(pen: &Pen<'_>, service: &Service) -> bool {
    let has_room = pen.plan.density <= Density::Brief || service.has_wrong_port();
    pen.picture.show.ports && has_room && service.links.iter().any(|link| link.port.is_some())
}

fn links_in(service: &Service, lane: usize) -> impl Iterator<Item = &Link> {
    service.links.iter().filter(move |link| link.lane == Some(lane))
}

/// The wire into a lane, if the learner's request has gone there.
pub(super) fn own_wire(pen: &Pen<'_>, service: &Service, lane: usize) -> Option<Wire> {
    let journey = pen.picture.journey()?;
    links_in(service, lane).any(|it| journey.passes(&service.id, &it.pod)).then_some(Wire::Yours)
}

/// The state of the links into a lane, if none of them is open. The wire then stops short.
pub(super) fn stub(service: &Service, lane: usize) -> Option<LinkState> {
    let is_shut = links_in(service, lane).all(|link| link.state != LinkState::Open);
    links_in(service, lane).next().map(|link| link.state).filter(|_| is_shut)
}

/// The wire from the card of a Service in the row `y` into one lane.
fn draw_drop(
    pen: &mut Pen<'_>,
    service: &Service,
    wire: Wire,
    y: u16,
    lane: usize,
    sockets: &[Socket<'_>],
) {
    let look = pen.look;
    let x = pen.plan.wire(lane);
    let state_at = |socket: &Socket<'_>| match socket.pod {
        Some(pod) => links_in(service, lane).find(|it| it.pod == pod.id).map(|link| link.state),
        None => service.picked.contains(socket.workload).then_some(LinkState::Open),
    };
    let here = sockets.iter().filter(|socket| socket.lane == lane);
    let ends: Vec<(&Socket<'_>, LinkState)> =
        here.filter_map(|it| Some((it, state_at(it)?))).collect();
    if ends.is_empty() {
        return;
    }

    let stub = stub(service, lane);
    let wire = if stub == Some(LinkState::Veiled) { Wire::Thin } else { wire };
    let own = own_wire(pen, service, lane);
    pen.sheet.across(y, pen.left_card(y).right(), x, own.unwrap_or(wire));

    let beside = |pen: &Pen<'_>, x: u16, y| Rect::new(x, y, pen.plan.lane(lane, y).right() - x, 1);
    let mut row = y + 1;
    if shows_port(pen, service) {
        if let Some(port) = links_in(service, lane).find_map(|link| link.port) {
            let ink =
                if stub.is_some_and(LinkState::is_wrong_port) { Ink::Alarm } else { Ink::Muted };
            let words = Ink::Muted.say(look.word("picture-to")).and(ink.say(format!(":{port}")));
            pen.write(beside(pen, x + 2, row), words);
        }
        row += 1;
    }

    if let Some(state) = stub {
        pen.sheet.down(x, y, row, own.unwrap_or(wire));
        let veiled = || Ink::Yours.say(format!("? {}", look.word("picture-guess-first")));
        pen.write(
            beside(pen, x, row),
            look.break_in(state).map_or_else(veiled, |it| look.broken(it)),
        );
        return;
    }

    for (socket, state) in ends {
        let wire = match (socket.pod, pen.picture.journey()) {
            (Some(pod), Some(journey)) if journey.passes(&service.id, &pod.id) => Wire::Yours,
            (Some(pod), _) if pod.traffic.total() == 0 => Wire::Idle,
            (Some(_), _) => wire,
            (None, _) => own.unwrap_or(wire),
        };
        pen.sheet.down(x, y, socket.y, wire);
        pen.sheet.across(socket.y, x, x + 1, wire);
        // Two Services may lead to the same Pod.
        if !pen.sheet.texts.iter().any(|(at, _)| (at.x, at.y) == (x + 1, socket.y)) {
            let end = if state.is_broken() { look.mark(Mark::Broken) } else { arrow(look) };
            pen.write_at(x + 1, socket.y, end);
        }
    }
}
