//! What the state of the hall means for each machine, and how the hall moves on in time.

use std::sync::Arc;

use podlab_engine::{SimTime, SortedMap};
use podlab_machine::{ContainerState, Machine};

use super::{Hall, Part, ServerState, TICK, Ticket, TicketState, Unit};
use crate::networking::fabric::Isolation;
use crate::nodes::Nodes;

/// A control plane node that stands in the hall.
#[derive(Clone, Debug)]
pub(super) struct ControlPlaneServer {
    pub(super) name: Arc<str>,
    /// The position in [`Hall::racks`].
    pub(super) rack: usize,
    pub(super) state: ServerState,
}

pub(super) struct StateChange {
    pub(super) name: Arc<str>,
    pub(super) old: ServerState,
    pub(super) new: ServerState,
}

/// What the cluster has to do to its machines after a change in the hall.
#[derive(Default)]
pub(super) struct Settled {
    /// Control plane nodes first.
    pub(super) changes: Vec<StateChange>,
    /// All machines that are cut off, and not only new ones.
    pub(super) isolated: SortedMap<Arc<str>, Isolation>,
}

impl Settled {
    fn add(
        &mut self,
        name: &Arc<str>,
        old: ServerState,
        new: ServerState,
        isolation: Option<Isolation>,
    ) {
        if old != new {
            self.changes.push(StateChange { name: Arc::clone(name), old, new });
        }
        if let Some(isolation) = isolation {
            self.isolated.insert(Arc::clone(name), isolation);
        }
    }
}

impl Hall {
    /// Derives the state of every machine from the equipment.
    pub(super) fn settle(&mut self, nodes: &Nodes) -> Settled {
        self.trip_without_feed();
        let mut settled = Settled::default();

        for index in 0..self.control_planes.len() {
            let server = &self.control_planes[index];
            let new = self.state_in(&self.racks[server.rack]);
            settled.add(&server.name, server.state, new, self.isolation(new));
            self.control_planes[index].state = new;
        }

        for index in 0..self.servers.len() {
            let server = &self.servers[index];
            let possible = self.state_of(server);

            // A machine that somebody has switched off stays off. One that the hall has stopped
            // starts again by itself.
            let could_run = server.state.is_on() || server.state == ServerState::Off;
            let is_switched_off = could_run && possible.is_on() && !nodes[server.node].is_on;
            let new = if is_switched_off { ServerState::Off } else { possible };

            settled.add(&server.name, server.state, new, self.isolation(possible));
            self.servers[index].state = new;
        }
        settled
    }

    fn isolation(&self, state: ServerState) -> Option<Isolation> {
        match state {
            ServerState::NoNetwork => Some(Isolation::Alone),
            _ => (!self.works(Unit::Uplink)).then_some(Isolation::WithinHall),
        }
    }

    /// Advances reboots, temperatures, wear and repairs by one [`TICK`].
    pub(super) fn tick(&mut self, nodes: &mut Nodes, now: SimTime) {
        for server in &mut self.servers {
            server.load = load_percent(&nodes[server.node].machine);
            server.boots_at.take_if(|at| *at <= now);
        }
        self.advance_temperatures();

        let running = (0..self.servers.len()).filter(|index| self.servers[*index].state.is_on());
        let seconds = TICK.as_secs() * u64::from(self.spec.ageing);
        for (server, part) in self.wear.advance(running.collect(), seconds) {
            self.break_server(server, part, nodes, now);
        }

        for ticket in self.repairs.advance(&self.spec.repair, now) {
            self.servers[ticket.server].is_broken = false;
        }
    }

    fn advance_temperatures(&mut self) {
        for index in 0..self.racks.len() {
            let is_cooled = self.works(Unit::Cooling(self.racks[index].cooling_zone));
            let rack = &mut self.racks[index];
            let servers = &self.servers[rack.servers.clone()];

            rack.load =
                servers.iter().map(|server| server.load).sum::<u32>() / self.spec.servers_per_rack;
            rack.air.advance(
                is_cooled,
                servers.iter().map(|server| server.state.is_on().then_some(server.load)),
            );
            rack.thermal = rack.air.effect(rack.thermal);
        }
    }

    pub(crate) fn break_server(
        &mut self,
        server: usize,
        part: Part,
        nodes: &mut Nodes,
        now: SimTime,
    ) {
        self.servers[server].is_broken = true;
        self.repairs.tickets.push(Ticket {
            server,
            part,
            failed_at: now,
            state: TicketState::Unreported,
        });
        if part == Part::Disk {
            nodes[self.servers[server].node].machine.remove_all_images();
        }
    }
}

fn load_percent(machine: &Machine) -> u32 {
    let running =
        machine.containers().filter(|container| container.state == ContainerState::Running);
    let requested =
        running.map(|container| container.config.cpu_request_milli).fold(0, u64::saturating_add);
    (requested.saturating_mul(100) / machine.config().cpu_milli.max(1)).min(100) as u32
}
