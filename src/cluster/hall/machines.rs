//! Applies the state of the hall to the cluster's machines: their power, speed and network.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_engine::CauseId;
use podlab_machine::{ContainerState, Machine};

use super::heat::THROTTLE_PERCENT;
use super::{Hall, Part, ServerState, TICK, Ticket, TicketState, Unit};
use crate::networking::Isolation;
use crate::signal::Signal;
use crate::state::Cluster;

fn load_percent(machine: &Machine) -> u32 {
    let running =
        machine.containers().filter(|container| container.state == ContainerState::Running);
    let requested =
        running.map(|container| container.config.cpu_request_milli).fold(0, u64::saturating_add);
    (requested.saturating_mul(100) / machine.config().cpu_milli.max(1)).min(100) as u32
}

impl Hall {
    fn control_plane_states(&self) -> Vec<ServerState> {
        let racks = self.spec.control_plane_racks.iter().filter_map(|number| self.rack(*number));
        racks.map(|rack| self.state_in(rack)).collect()
    }

    fn isolation(&self, state: ServerState) -> Option<Isolation> {
        match state {
            ServerState::NoNetwork => Some(Isolation::Alone),
            _ => (!self.works(Unit::Uplink)).then_some(Isolation::WithinHall),
        }
    }
}

impl Cluster {
    #[must_use]
    pub fn hall(&self) -> Option<&Hall> {
        self.hall.as_deref()
    }

    pub(crate) fn build_hall(&mut self) {
        let Some(spec) = &self.spec.hall else { return };
        self.hall = Some(Box::new(Hall::new(spec, &self.nodes, self.seed)));
        self.schedule_after(TICK, Signal::HallTick);
    }

    /// Changes the hall, and then every machine whose state follows from the change.
    pub(super) fn change_hall<R>(
        &mut self,
        cause: CauseId,
        change: impl FnOnce(&mut Self, &mut Hall) -> R,
    ) -> R {
        let mut hall = self.hall.take().expect("callers check that there is a hall");
        let control_planes = hall.control_plane_states();
        let result = change(self, &mut hall);
        hall.trip_without_feed();
        let mut isolated = BTreeMap::new();
        for (index, (old, new)) in
            control_planes.into_iter().zip(hall.control_plane_states()).enumerate()
        {
            let name = Arc::clone(&self.control_plane_nodes()[index].name);
            self.change_state(&name, old, new, cause);
            isolated.extend(hall.isolation(new).map(|isolation| (name, isolation)));
        }
        for index in 0..hall.servers.len() {
            let server = &hall.servers[index];
            let mut new = hall.state_of(server);
            let could_run = server.state.is_on() || server.state == ServerState::Off;
            isolated
                .extend(hall.isolation(new).map(|isolation| (Arc::clone(&server.name), isolation)));
            if could_run && new.is_on() && !self.nodes[server.node].is_on {
                new = ServerState::Off;
            }
            self.change_state(&server.name, server.state, new, cause);
            hall.servers[index].state = new;
        }
        if self.networking.isolate(isolated, self.now) {
            self.time_out_partitioned_connections();
        }
        self.sync_registry(&mut hall, cause);
        self.hall = Some(hall);
        result
    }

    fn change_state(&mut self, name: &str, old: ServerState, new: ServerState, cause: CauseId) {
        if old == new {
            return;
        }
        let cause = self.record(cause, "hall", "report", name, new.as_str());
        if let Some(node) = self.nodes.find(name) {
            let percent = if new == ServerState::Throttled { THROTTLE_PERCENT } else { 0 };
            self.nodes[node].machine.throttle_cpu(self.now, percent);
        }
        if !new.is_on() && self.is_on(name) {
            self.power_off(name, cause);
        } else if new.is_on() && !old.is_on() {
            self.power_on(name);
        }
    }

    pub(crate) fn on_hall_tick(&mut self) {
        self.schedule_after(TICK, Signal::HallTick);
        self.change_hall(CauseId::NONE, |cluster, hall| {
            for server in &mut hall.servers {
                server.load = load_percent(&cluster.nodes[server.node].machine);
                server.boots_at.take_if(|at| *at <= cluster.now);
            }
            hall.advance_temperatures();
            let running = (0..hall.servers.len())
                .filter(|index| hall.servers[*index].state.is_on())
                .collect();
            for (server, part) in
                hall.wear.advance(running, TICK.as_secs() * u64::from(hall.spec.ageing))
            {
                cluster.break_server(hall, server, part);
            }
            for ticket in hall.repairs.advance(&hall.spec.repair, cluster.now) {
                hall.servers[ticket.server].is_broken = false;
            }
        });
    }

    pub(super) fn break_server(&mut self, hall: &mut Hall, server: usize, part: Part) {
        hall.servers[server].is_broken = true;
        hall.repairs.tickets.push(Ticket {
            server,
            part,
            failed_at: self.now,
            state: TicketState::Unreported,
        });
        if part == Part::Disk {
            self.nodes[hall.servers[server].node].machine.remove_all_images();
        }
    }
}
