//! What the cell of a rack shows: health, load, heat or versions.

use podlab_engine::{SortedMap, SortedSet};
use podlab_model::core::Node;
use podlab_model::node::NodeExt;
use podlab_model::{Kind, Meta, Resource};
use podlab_session::hall::{Hall, Rack, ServerState, Thermal, Unit};

use crate::context::Context;
use crate::gauge;
use crate::symbols::Meaning;

/// A cell has two digits.
const FIGURE_MAX: u32 = 99;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Layer {
    #[default]
    Health,
    Load,
    Heat,
    Versions,
}

impl Layer {
    pub const ALL: [Self; 4] = [Self::Health, Self::Load, Self::Heat, Self::Versions];

    pub fn next(self) -> Self {
        Self::ALL[(self as usize + 1) % Self::ALL.len()]
    }

    pub fn caption(self) -> &'static str {
        match self {
            Self::Health => "hall-health",
            Self::Load => "hall-load",
            Self::Heat => "hall-heat",
            Self::Versions => "hall-versions",
        }
    }
}

pub fn state_meaning(state: ServerState) -> Meaning {
    match state {
        ServerState::Running => Meaning::Good,
        ServerState::Throttled => Meaning::Warning,
        _ => Meaning::Bad,
    }
}

pub fn is_ready(node: &Node) -> bool {
    node.condition("Ready").is_some_and(|condition| condition.status == "True")
}

/// The hardware's view of the servers, joined with that of Kubernetes.
pub struct Readings<'a> {
    pub hall: &'a Hall,
    /// One for each server; `None` if it is not registered.
    pub nodes: Vec<Option<&'a Node>>,
    /// The number of servers with each kernel.
    kernels: SortedMap<&'a str, usize>,
}

impl<'a> Readings<'a> {
    pub fn new(context: &Context<'a>, hall: &'a Hall) -> Self {
        let mut nodes = vec![None; hall.servers.len()];
        for node in context.objects(Kind::Node).iter().filter_map(Node::of) {
            if let Some(server) = hall.find_server(node.metadata.name()) {
                nodes[server] = Some(&**node);
            }
        }

        let mut kernels = SortedMap::new();
        for server in &hall.servers {
            *kernels.entry(&*server.kernel).or_default() += 1;
        }
        Self { hall, nodes, kernels }
    }

    pub fn health(&self, server: usize) -> Meaning {
        match (
            state_meaning(self.hall.servers[server].state),
            self.nodes[server].filter(|node| is_ready(node)),
        ) {
            (Meaning::Good, None) => Meaning::Warning,
            (Meaning::Good, Some(node)) if node.is_unschedulable() => Meaning::Busy,
            (meaning, _) => meaning,
        }
    }

    pub fn of_rack(&self, layer: Layer, rack: &Rack) -> (Option<String>, Meaning) {
        match layer {
            Layer::Health => self.rack_health(rack),
            Layer::Load => {
                (Some(rack.load.min(FIGURE_MAX).to_string()), gauge::meaning(rack.load.into(), 100))
            }
            Layer::Heat => {
                let meaning = match rack.thermal {
                    Thermal::Normal if self.hall.works(Unit::Cooling(rack.cooling_zone)) => {
                        Meaning::Good
                    }
                    Thermal::Normal => Meaning::Busy,
                    Thermal::Throttled => Meaning::Warning,
                    Thermal::ShutDown => Meaning::Bad,
                };
                (Some(rack.celsius().to_string()), meaning)
            }
            Layer::Versions => {
                let used: SortedSet<&str> =
                    self.hall.servers_in(rack).iter().map(|server| &*server.kernel).collect();
                let letters = ('A'..='Z')
                    .zip(self.kernels.keys())
                    .filter(|(_, kernel)| used.contains(*kernel));
                let letters: String = letters.map(|(letter, _)| letter).collect();
                let meaning = if letters == "A" { Meaning::Text } else { Meaning::Accent };
                (Some(letters), meaning)
            }
        }
    }

    fn rack_health(&self, rack: &Rack) -> (Option<String>, Meaning) {
        let healths: Vec<Meaning> =
            rack.servers.clone().map(|server| self.health(server)).collect();
        let worst = [Meaning::Bad, Meaning::Warning, Meaning::Busy]
            .into_iter()
            .find(|meaning| healths.contains(meaning));
        let worst = worst.unwrap_or(Meaning::Good);

        let count = healths.iter().filter(|health| **health == worst).count();
        ((count < healths.len()).then(|| count.to_string()), worst)
    }

    pub fn legend(&self, context: &Context<'_>, layer: Layer) -> String {
        match layer {
            Layer::Health => {
                let symbols = [
                    ("down", Meaning::Bad),
                    ("unwell", Meaning::Warning),
                    ("cordoned", Meaning::Busy),
                ];
                let symbols =
                    symbols.map(|(name, meaning)| (name, context.symbols.symbol(meaning).into()));
                context.locale.with("hall-legend-health", &symbols)
            }
            Layer::Load => context.text("hall-legend-load"),
            Layer::Heat => context.text("hall-legend-heat"),
            Layer::Versions => {
                let kernels = ('A'..='Z').zip(&self.kernels);
                let kernels =
                    kernels.map(|(letter, (kernel, count))| format!("{letter} {kernel} ({count})"));
                kernels.collect::<Vec<_>>().join("  ")
            }
        }
    }
}
