//! Draws the card of a Pod: its mark and name, and as many facts as there is room for.

use ratatui::layout::Rect;

use podlab_app::picture::ink::Ink;
use podlab_app::picture::look::Look;
use podlab_app::picture::phrase::Phrase;
use podlab_app::picture::{echo, lanes, words};
use podlab_app::text;
use podlab_app::topology_item::TopologyItem;
use podlab_picture::Mark;
use podlab_picture::pod::{ContainerLine, ContainerRole, Hindrance, PodCard};
use podlab_picture::service::{Gap, Service};

use super::palette::Tint;
use super::pen::Pen;
use super::sheet::Wire;
use crate::memory::Density;

const CONTAINERS_MAX: usize = 4;
/// The columns of `● …m2pqg`.
const NARROW: u16 = 8;
/// Those of ` 10/s`. A name leaves them free, so that its form does not change with the rate.
pub(super) const RATE_COLUMNS: u16 = 5;

/// What the first line of a card says at its right end, and the others need not repeat.
#[derive(Clone, Copy, PartialEq)]
enum Corner {
    Rate,
    Status,
    Other,
}

/// The rows of the card of a Pod that is well.
pub(super) fn usual_height(density: Density) -> u16 {
    1 + u16::from(density.has_details()) + u16::from(density == Density::Airy)
}

/// `services` are those above it. Returns its area.
pub(super) fn draw(pen: &mut Pen<'_>, pod: &PodCard, first: Rect, services: &[Service]) -> Rect {
    let look = pen.look;
    let density = pen.plan.density;
    let inner = first.width.saturating_sub(2);
    let (head, corner) = head(pen, pod, inner);

    let is_blamed = services.iter().any(Service::has_wrong_port);
    let mut facts = troubles(pen, pod, inner);
    let needed = facts.len() + usize::from(is_blamed || pod.node.is_none());
    let count = match density {
        Density::Airy => 2,
        Density::Full | Density::Plain => needed.clamp(1, 2),
        Density::Brief => needed.min(2),
        Density::Lean | Density::Flat if pod.mark <= Mark::Terminating && !is_blamed => 0,
        _ => needed.min(1),
    };

    if pod.mark != Mark::Veiled {
        // Half an address is of no use.
        let room = inner + u16::from(look.symbols.has_tints);
        let details = details(pen, pod, !services.is_empty(), corner).into_iter();
        facts.extend(details.filter(|fact| fact.clone().whole(room).is_some()));
    }
    facts.truncate(count);
    // A card keeps its height while its Pod starts.
    if density.has_details() {
        facts.resize(count, Phrase::default());
    }
    if pod.containers.len() > 1 && density.has_details() {
        facts.retain(|fact| fact.width() > 0);
        facts.extend(pod.containers.iter().take(CONTAINERS_MAX).map(|it| container(look, it)));
    }

    facts.insert(0, head);
    let area = pen.card(first, tint(pen, pod), facts);
    pen.place(area, &pod.id);
    area
}

/// The name gets shorter before the fact does.
pub(super) fn followed_by(name: &Phrase, fact: Phrase) -> Phrase {
    fact.each(|fact| name.clone().each(|name| name.and(fact.clone())))
}

pub(super) fn tint(pen: &Pen<'_>, pod: &PodCard) -> Tint {
    let is_touched = pen.picture.echo.as_ref().is_some_and(|echo| echo.touches(&pod.id));
    if is_touched && pod.mark.is_well() { Tint::Yours } else { Tint::of(pod.mark) }
}

/// The learner's request comes from the left, if it has passed no Service. It is drawn last, as far
/// as the row of its Pod is free.
pub(super) fn draw_straight_request(pen: &mut Pen<'_>) -> Option<()> {
    let journey = pen.picture.journey()?;
    let pod = journey.pod.as_ref().filter(|pod| journey.goes_straight_to(pod))?;
    let item = TopologyItem::Pod(pod.0.clone());
    let mut places = pen.sheet.places.iter().filter(|place| place.area.x >= pen.plan.left);
    let Rect { x, y, .. } = places.find(|place| place.item() == Some(&item))?.area;

    let start = pen.sheet.free_before(x, y) + 1;
    (start < x).then(|| {
        pen.sheet.across(y, start, x - 1, Wire::Yours);
        pen.write_at(x - 1, y, Ink::Yours.say(pen.look.symbols.pick("▸", ">")));
    })
}

/// The card of a Pod whose role matters, and not its details.
pub(super) fn draw_as(pen: &mut Pen<'_>, pod: &PodCard, first: Rect, role: Phrase) -> Rect {
    let mut lines = vec![head(pen, pod, first.width.saturating_sub(2)).0];
    if pen.plan.density <= Density::Brief {
        lines.push(role);
    }
    let area = pen.card(first, Tint::of(pod.mark), lines);
    pen.place(area, &pod.id);
    area
}

/// The first line, and what stands at its right end.
fn head(pen: &Pen<'_>, pod: &PodCard, width: u16) -> (Phrase, Corner) {
    let look = pen.look;
    let mark = look.mark(pod.mark);
    let named = |name: &str| mark.clone().and(Ink::Strong.say(name));
    let room = usize::from(width).saturating_sub(2);
    let least = text::squeeze(
        pod.suffix.as_ref().map_or(&*pod.id.name, |it| it),
        room,
        look.symbols.ellipsis(),
    );

    let change = look.changes.iter().find(|change| change.pod == *pod.id);
    let change = change.map(|it| Ink::Yours.say(&it.word).or(Ink::Yours.say(it.sign)));
    let echo = echo::note(pen.picture, look, &pod.id);
    let note = if pod.mark.is_well() { echo.or(change) } else { change.or(echo) };

    let short = named(&look.short_name(pod));
    let beside_short = width.saturating_sub(short.width() + 1);
    let reserved = match note.clone().and_then(|note| note.whole(beside_short)) {
        Some(note) => note.width() + 1,
        None if pod.traffic.answered > 0 => RATE_COLUMNS,
        None => 0,
    };
    let head = pen.pod_name(pod, Ink::Strong).whole(width.saturating_sub(reserved));
    let mut head = head.unwrap_or_else(|| short.or(named(&least)));
    // The whole name is what has to be typed, but a card of one line needs its room for the rate.
    if pen.plan.density.has_details() {
        head = named(&pod.id.name).or(head);
    }
    // Where the margin holds no bracket, a name may take it rather than lose its ellipsis.
    let spare = u16::from(look.symbols.has_tints && width < NARROW);
    let head = head.fit(width + spare, look.symbols);

    let (note, corner) = match note {
        Some(note) => (note, Corner::Other),
        None if pod.traffic.answered > 0 => {
            (Ink::Muted.say(words::per_second(pod.traffic.answered)), Corner::Rate)
        }
        None if pod.mark == Mark::Ready && width >= 20 => {
            (Ink::Good.say(&pod.status), Corner::Status)
        }
        None => return (head, Corner::Other),
    };

    let room = width.saturating_sub(head.width() + 1);
    let Some(note) = note.whole(room).filter(|_| room > 0) else {
        return (head, Corner::Other);
    };
    let space = " ".repeat(usize::from(width - head.width() - note.width()));
    (head.join(Ink::Plain.say(space)).join(note), corner)
}

/// What is said even where room is short.
fn troubles(pen: &Pen<'_>, pod: &PodCard, width: u16) -> Vec<Phrase> {
    let look = pen.look;
    let ink = if pod.mark == Mark::Unknown { Ink::Muted } else { Ink::of(pod.mark) };
    let mut facts = Vec::new();

    match pod.mark {
        Mark::Ready | Mark::Done => {}
        // With room for one fact, the doubt matters more than the stale status.
        Mark::Unknown if pen.plan.density >= Density::Tight => {}
        Mark::Veiled => facts.push(Ink::Muted.say(look.word("picture-veiled"))),
        _ => facts.push(look.pod_status(pod, ink)),
    }
    facts.extend(pod.hindrance.map(|hindrance| look.hindrance(hindrance)));
    // With room for one fact, these tell more than the status, which the mark repeats.
    let tells_more = matches!(
        pod.hindrance,
        Some(Hindrance::Fails(_) | Hindrance::FailedMount | Hindrance::Preempted)
    );
    if tells_more && pen.plan.density >= Density::Tight {
        facts.reverse();
    }

    if let Some(grace) =
        pod.grace.filter(|it| pod.mark == Mark::Terminating && it.until > pen.picture.now)
    {
        let left = grace.until.since(pen.picture.now).as_millis();
        let seconds = Ink::Busy.say(format!("{}s", left.div_ceil(1_000)));
        let whole = grace.until.since(grace.from).as_millis();
        let columns = width.saturating_sub(seconds.width().max(3) + 1);
        facts.push(look.meter(left as i64, whole as i64, columns, Ink::Busy).and(seconds));
    }
    if pod.traffic.lost > 0 && pod.traffic.answered > 0 {
        let lost = look.counted("picture-lost", pod.traffic.lost);
        facts.push(look.broken(lost));
    }
    facts
}

/// The most telling first.
fn details(pen: &Pen<'_>, pod: &PodCard, is_behind_service: bool, corner: Corner) -> Vec<Phrase> {
    let look = pen.look;
    let show = pen.picture.show;
    let labelled =
        |label, value: String| Ink::Muted.say(look.word(label)).and(Ink::Strong.say(value));
    let mut facts = Vec::new();

    if pod.mark == Mark::Done {
        facts.push(Ink::Muted.say(&pod.status));
    }
    if show.ports && is_behind_service && pod.mark == Mark::Ready {
        let ports = words::ports(&pod.listens);
        let long =
            labelled("picture-listens", ports.clone()).or(labelled("picture-on", ports.clone()));
        facts.push(match pod.listens[..] {
            [] => Ink::Muted.say(look.word("picture-no-ports")),
            _ if look.symbols.has_tints => long,
            // Brackets take the room of the last word.
            _ => long.or(Ink::Strong.say(ports)),
        });
    }
    if show.meters {
        facts.extend(look.request(pod, lanes::is_about_memory(pen.picture)));
    }
    facts.extend(look.restarts(pod));
    if pod.traffic.answered > 0 && corner != Corner::Rate {
        facts.push(Ink::Muted.say(words::per_second(pod.traffic.answered)));
    }

    let image_at = facts.len();
    if let [only] = &pod.containers[..]
        && !only.image.is_empty()
        && !(show.ports && is_behind_service)
    {
        let short = words::short_image(&only.image);
        facts.push(Ink::Muted.say(&only.image).or(Ink::Muted.say(short)));
    }
    if let Some(ip) = &pod.ip {
        // Without a Service, the address is the only way to a Pod. A ReplicaSet names its image.
        let is_first = is_behind_service && (pod.set.is_some() || lacks_service(pen));
        facts.insert(if is_first { image_at } else { facts.len() }, Ink::Muted.say(ip));
    }
    if pod.mark == Mark::Ready && corner != Corner::Status {
        facts.push(Ink::Muted.say(&pod.status));
    }
    facts
}

pub(super) fn lacks_service(pen: &Pen<'_>) -> bool {
    pen.picture.services().any(|service| service.gap == Some(Gap::Missing))
}

/// `● nginx`, with its role or its probes if there is room.
fn container(look: &Look<'_>, container: &ContainerLine) -> Phrase {
    let bare = look.mark(container.mark).and(Ink::Plain.say(&container.name));
    let note = match container.role {
        ContainerRole::Init => "init".to_owned(),
        ContainerRole::Sidecar => "sidecar".to_owned(),
        ContainerRole::App => container
            .probes
            .iter()
            .map(|probe| words::probe_name(*probe))
            .collect::<Vec<_>>()
            .join(","),
    };
    let indented = Ink::Plain.say(" ").join(bare.clone());
    indented.clone().and(Ink::Muted.say(note)).or(indented).or(bare)
}
