//! What the picture says about NetworkPolicies.

use podlab_model::Kind;
use podlab_picture::gate::{Direction, Gate, Namespaces, Passage, Peer};
use podlab_picture::obstacle::{LookupFault, Obstacle};
use podlab_picture::workload::Workload;
use podlab_picture::{Id, Mark, Picture};

use super::ink::Ink;
use super::look::Look;
use super::phrase::Phrase;
use super::words;

/// `✘ drops shop`, for the names of the clients whose requests end at the gate.
pub fn verdict(look: &Look<'_>, gate: &Gate, dropped: &[String]) -> Phrase {
    match dropped {
        _ if !gate.is_enforced => Ink::Busy.say(look.word("picture-not-enforced")),
        [] => Phrase::default(),
        names => {
            let long = look.broken(look.with("picture-drops", &[("names", &names.join(", "))]));
            long.or(look.broken(words::first_of(names))).or(look.mark(Mark::Broken))
        }
    }
}

pub fn title(gate: &Gate) -> Phrase {
    let names = names(&gate.policies);
    let with = |kind, names: String| Ink::Link.say(kind).and(Ink::Strong.say(names));
    let short = words::short_kind(Kind::NetworkPolicy);
    with(Kind::NetworkPolicy.name(), names.join(","))
        .or(with(short, names.join(",")))
        .or(with(short, words::first_of(&names)))
        .or(with("", words::first_of(&names)))
}

pub fn names(ids: &[Id]) -> Vec<String> {
    ids.iter().map(|id| id.name.to_string()).collect()
}

/// The clients whose requests end at a gate.
pub fn dropped(picture: &Picture, workload: &Workload, gate: &Gate) -> Vec<String> {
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
    pub fn allows(&self, gate: &Gate) -> Phrase {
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

    pub(crate) fn passage(&self, Passage { peer, ports }: &Passage) -> String {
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
    pub fn obstacle(&self, obstacle: &Obstacle) -> String {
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
