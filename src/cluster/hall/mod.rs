//! The room in which the servers stand: power, cooling, switches, hardware failures and their
//! repair.
//!
//! [`Hall`] holds the state of the equipment and derives each server's state from it. It is given
//! the nodes and the time, and knows nothing else of the cluster; `link` applies the result.
//! Kubernetes sees only node labels and missing heartbeats.
//!
//! Reading order: `spec`, `unit`, `rack`, this file, `heat`, `wear`, `repair`, `machines`,
//! `registry`, `faults`, `dcim`, `reports`, `link`.

mod dcim;
mod faults;
mod heat;
mod link;
mod machines;
mod rack;
mod registry;
mod repair;
mod reports;
mod spec;
mod unit;
mod wear;

use std::collections::BTreeSet;

use podlab_engine::{Seed, SimDuration};

use crate::hall::machines::ControlPlaneServer;
use crate::nodes::Nodes;
use wear::Wear;

pub use heat::Thermal;
pub use rack::{Rack, Server, ServerState};
pub use repair::{Part, RepairQueue, Ticket, TicketState};
pub use spec::{HallSpec, RegistrySpec, RepairSpec};
pub use unit::Unit;

/// How often temperatures, wear and repairs advance.
const TICK: SimDuration = SimDuration::from_secs(5);

#[derive(Clone, Debug)]
pub struct Hall {
    pub spec: HallSpec,
    pub racks: Vec<Rack>,
    /// Rack by rack.
    pub servers: Vec<Server>,
    /// Equipment that a fault has broken.
    pub failed: BTreeSet<Unit>,
    /// Equipment that works once it is switched on.
    pub switched_off: BTreeSet<Unit>,
    pub repairs: RepairQueue,
    /// In the order of their names.
    control_planes: Vec<ControlPlaneServer>,
    /// `None` until the hall's own registry has run for the first time.
    registry_is_up: Option<bool>,
    wear: Wear,
}

impl Hall {
    fn new(
        spec: &HallSpec,
        control_planes: impl Iterator<Item = String>,
        nodes: &Nodes,
        seed: Seed,
    ) -> Self {
        let mut servers = Vec::new();
        for (rack, pool) in spec.pools().enumerate() {
            let indices =
                pool.names().map(|name| nodes.find(&name).expect("every pool has been built"));
            servers.extend(indices.map(|node| Server::new(rack, node, &nodes[node])));
        }

        let control_planes = control_planes.zip(&spec.control_plane_racks).map(|(name, number)| {
            ControlPlaneServer {
                name: name.into(),
                rack: (number - spec.first_rack) as usize,
                state: ServerState::Running,
            }
        });

        Self {
            spec: spec.clone(),
            control_planes: control_planes.collect(),
            racks: spec.racks().collect(),
            servers,
            failed: BTreeSet::new(),
            switched_off: BTreeSet::new(),
            repairs: RepairQueue::new(&spec.repair),
            registry_is_up: None,
            wear: Wear::new(seed.stream("hardware failures")),
        }
    }

    #[must_use]
    pub fn rack(&self, number: u32) -> Option<&Rack> {
        self.racks.get(number.checked_sub(self.spec.first_rack)? as usize)
    }

    #[must_use]
    pub fn servers_in(&self, rack: &Rack) -> &[Server] {
        &self.servers[rack.servers.clone()]
    }

    /// The position in [`Self::servers`], which follows from the name.
    #[must_use]
    pub fn find_server(&self, name: &str) -> Option<usize> {
        let (rack, slot) = name.strip_prefix('r')?.split_once('-')?;
        let index = self
            .rack(rack.parse().ok()?)?
            .servers
            .clone()
            .nth(slot.parse::<usize>().ok()?.checked_sub(1)?)?;
        (*self.servers[index].name == *name).then_some(index)
    }

    /// All equipment, that which serves most racks first.
    #[must_use]
    pub fn units(&self) -> BTreeSet<Unit> {
        let mut units = BTreeSet::new();
        units.extend(self.racks.iter().flat_map(Rack::units));
        units
    }

    fn find_unit(&self, name: &str) -> Result<Unit, String> {
        self.units().into_iter().find(|unit| unit.to_string() == name).ok_or_else(|| {
            let examples = self.racks[0].units().map(|unit| unit.to_string()).join(", ");
            format!("the hall has no \"{name}\"; its equipment has names like {examples}")
        })
    }

    /// The positions of the servers that depend on a unit.
    fn servers_behind(&self, unit: Unit) -> impl Iterator<Item = usize> {
        self.racks
            .iter()
            .filter(move |rack| rack.units().contains(&unit))
            .flat_map(|rack| rack.servers.clone())
    }

    #[must_use]
    pub fn works(&self, unit: Unit) -> bool {
        !self.failed.contains(&unit) && !self.switched_off.contains(&unit)
    }

    fn has_feed(&self) -> bool {
        self.works(Unit::FeedA) || self.works(Unit::FeedB)
    }

    #[must_use]
    pub fn has_power(&self, rack: &Rack) -> bool {
        let is_fed = if rack.has_both_feeds { self.has_feed() } else { self.works(Unit::FeedA) };
        is_fed && self.works(Unit::Pdu(rack.pdu)) && self.works(Unit::Rack(rack.number))
    }

    /// After a blackout, distribution units and cooling stay off until somebody starts them.
    fn trip_without_feed(&mut self) {
        if !self.has_feed() {
            self.switched_off.extend(
                self.racks
                    .iter()
                    .flat_map(|rack| [Unit::Pdu(rack.pdu), Unit::Cooling(rack.cooling_zone)]),
            );
        }
    }

    /// The state of a sound machine in this rack.
    fn state_in(&self, rack: &Rack) -> ServerState {
        match rack.thermal {
            _ if !self.has_power(rack) => ServerState::NoPower,
            Thermal::ShutDown => ServerState::Overheated,
            _ if !self.works(Unit::Switch(rack.number)) => ServerState::NoNetwork,
            Thermal::Throttled => ServerState::Throttled,
            Thermal::Normal => ServerState::Running,
        }
    }

    fn state_of(&self, server: &Server) -> ServerState {
        match self.state_in(&self.racks[server.rack]) {
            _ if server.is_broken => ServerState::Broken,
            state if !state.is_on() => state,
            _ if server.boots_at.is_some() => ServerState::Rebooting,
            _ if self.spec.faulty_kernels.iter().any(|kernel| **kernel == *server.kernel) => {
                ServerState::NoNetwork
            }
            state => state,
        }
    }
}
