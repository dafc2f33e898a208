//! Draws NetworkPolicies as gates across the wires, and says what stops a client.

use ratatui::layout::Rect;

use podlab_model::Kind;
use podlab_picture::gate::{Direction, Gate, Namespaces, Passage, Peer};
use podlab_picture::obstacle::{LookupFault, Obstacle};
use podlab_picture::workload::Workload;
use podlab_picture::{Id, Mark, Picture};

use super::palette::{Ink, Tint};
use super::pen::Pen;
use super::phrase::Phrase;
use super::plan::Density;
use super::sheet::Wire;
use super::{Look, words};

const TITLE_WIDTH: u16 = 16;

/// The way in lies above the Pods, where the wires of Services pass it. The way out lies below.
pub(super) fn draw(pen: &mut Pen<'_>, workload: &Workload, direction: Direction) {
    let look = pen.look;
    let Some(gate) = workload.gates.iter().find(|gate| gate.direction == direction) else { return };
    let dropped = dropped(pen.picture, workload, gate);
    if dropped.is_empty() && pen.plan.density >= Density::Folded {
        return;
    }

    let y = pen.y;
    let bar = Rect::new(pen.indent, y, pen.plan.width.saturating_sub(pen.indent), 1);
    pen.sheet.fills.push((bar, Tint::Band));
    // Beside marks, the left column is wider than a title needs.
    let left = if pen.plan.has_cards { pen.plan.left } else { pen.plan.left.min(TITLE_WIDTH) };
    let across = Rect::new(left + 1, y, pen.plan.width.saturating_sub(left + 1), 1);
    let label = pen.label(y);
    let label = pen.write(Rect { width: label.width.min(left - 1), ..label }, title(gate));
    pen.place(label, &gate.policies[0]);

    let verdict = verdict(look, gate, &dropped).fit(across.width * 2 / 5, look.theme);
    let taken = pen.write_right(across, verdict).width;

    // The fence passes behind the wires, and its words leave room for that of the first lane.
    let end = across.right().saturating_sub(taken + u16::from(taken > 0));
    pen.sheet.across(y, across.x - 1, end.saturating_sub(1), Wire::Dashed(Ink::Link));
    let space = || Ink::Plain.say(" ");
    let allows = look.allows(gate).each(|wording| space().join(wording).join(space()));
    pen.write(Rect::new(across.x + 1, y, end.saturating_sub(across.x + 1), 1), allows);
    pen.y += 1;
}

/// `✘ drops shop`, for the names of the clients whose requests end at the gate.
pub(super) fn verdict(look: &Look<'_>, gate: &Gate, dropped: &[String]) -> Phrase {
    match dropped {
        _ if !gate.is_enforced => Ink::Busy.say(look.word("picture-not-enforced")),
        [] => Phrase::default(),
        names => {
            let long = look.broken(look.with("picture-drops", &[("names", &names.join(", "))]));
            long.or(look.broken(words::first_of(names))).or(look.mark(Mark::Broken))
        }
    }
}

pub(super) fn title(gate: &Gate) -> Phrase {
    let names = names(&gate.policies);
    let with = |kind, names: String| Ink::Link.say(kind).and(Ink::Strong.say(names));
    let short = words::short_kind(Kind::NetworkPolicy);
    with(Kind::NetworkPolicy.name(), names.join(","))
        .or(with(short, names.join(",")))
        .or(with(short, words::first_of(&names)))
        .or(with("", words::first_of(&names)))
}

pub(super) fn names(ids: &[Id]) -> Vec<String> {
    ids.iter().map(|id| id.name.to_string()).collect()
}

/// The clients whose requests end at a gate.
pub(super) fn dropped(picture: &Picture, workload: &Workload, gate: &Gate) -> Vec<String> {
    let stopped = picture.clients().filter(|client| match &client.obstacle {
        Some(Obstacle::Policy(it)) => {
            it.direction == gate.direction && workload.pods.iter().any(|pod| pod.id == it.pod)
        }
        _ => false,
    });
    stopped.map(|client| client.name.to_string()).collect()
}

impl Look<'_> {
    /// `lets in only app=api`, down to `in: app=api`.
    pub(super) fn allows(&self, gate: &Gate) -> Phrase {
        let (long, short, shut) = match gate.direction {
            Direction::In => ("picture-lets-in", "picture-way-in", "picture-lets-none-in"),
            Direction::Out => ("picture-lets-out", "picture-way-out", "picture-lets-none-out"),
        };
        let with = |text, peers: String| Ink::Muted.say(self.word(text)).and(Ink::Plain.say(peers));
        if gate.passages.is_empty() {
            return Ink::Plain.say(self.word(shut)).or(with(short, self.word("picture-nobody")));
        }

        let peers: Vec<String> = gate.passages.iter().map(|it| self.passage(it)).collect();
        with(long, peers.join(", "))
            .or(with(short, peers.join(", ")))
            .or(with(short, words::first_of(&peers)))
    }

    fn passage(&self, Passage { peer, ports }: &Passage) -> String {
        let peer = match peer {
            Peer::Anyone => self.word("picture-anyone"),
            Peer::Dns => "DNS".to_owned(),
            Peer::Addresses { range, except } if except.is_empty() => range.clone(),
            Peer::Addresses { range, except } => {
                self.with("picture-except", &[("range", range), ("except", &except.join(","))])
            }
            Peer::Pods { labels, namespaces } => {
                let pods = labels.clone().unwrap_or_else(|| self.word("picture-all-pods"));
                let scope = match namespaces {
                    Namespaces::Own if labels.is_some() => String::new(),
                    Namespaces::Own => self.word("picture-own-namespace"),
                    Namespaces::All => self.word("picture-any-namespace"),
                    Namespaces::Some(name) => self.scope(name),
                };
                format!("{pods} {scope}").trim_end().to_owned()
            }
        };
        if ports.is_empty() { peer } else { format!("{peer} :{}", ports.join(",")) }
    }

    /// `dropped by the policy db`.
    pub(super) fn obstacle(&self, obstacle: &Obstacle) -> String {
        match obstacle {
            Obstacle::Policy(it) => {
                let text = if it.is_lookup { "picture-lookup-dropped" } else { "picture-dropped" };
                self.with(text, &[("names", &names(&it.policies).join(","))])
            }
            Obstacle::Lookup(fault) => self.word(match fault {
                LookupFault::NoSuchName => "picture-dns-name",
                LookupFault::NoAnswer => "picture-dns-silent",
                LookupFault::ServerFailure => "picture-dns-fails",
                LookupFault::TooSlow => "picture-dns-slow",
            }),
        }
    }
}
