//! Connects the hall to the cluster: carries its tick, its faults and `dcim` to it, and applies
//! what follows to the machines.

use podlab_engine::CauseId;

use super::dcim::Command;
use super::heat::THROTTLE_PERCENT;
use super::machines::StateChange;
use super::{Hall, ServerState, TICK, Unit};
use crate::fault::target::Targets;
use crate::nodes::Nodes;
use crate::signal::Signal;
use crate::state::Cluster;

impl Cluster {
    #[must_use]
    pub fn hall(&self) -> Option<&Hall> {
        self.hall.as_deref()
    }

    pub(crate) fn build_hall(&mut self) {
        let Some(spec) = &self.spec.hall else { return };
        let control_planes = self.spec.control_plane_names();
        self.hall = Some(Box::new(Hall::new(spec, control_planes, &self.nodes, self.seed)));
        self.schedule_after(TICK, Signal::HallTick);
    }

    pub(crate) fn on_hall_tick(&mut self) {
        let now = self.now;
        self.schedule_after(TICK, Signal::HallTick);
        self.change_hall(CauseId::NONE, |hall, nodes| hall.tick(nodes, now));
    }

    pub(crate) fn dcim(&mut self, args: &[String], cause: CauseId) -> Result<String, String> {
        let hall = Targets::of(self).require_hall().map_err(|error| error.to_string())?;
        let now = self.now;
        let args: Vec<&str> = args.iter().map(String::as_str).collect();
        match Command::parse(&args)? {
            Command::Show(report) => hall.show(report, now),
            Command::Change(change) => {
                self.change_hall(cause, |hall, nodes| hall.execute(change, nodes, now))
            }
        }
    }

    pub(crate) fn repair_equipment(&mut self, unit: Unit, cause: CauseId) {
        self.change_hall(cause, |hall, _| hall.repair(unit));
        if let Unit::Switch(rack) = unit {
            self.set_switch_loss(rack, 0, cause);
        }
    }

    pub(crate) fn set_switch_loss(&mut self, rack: u32, percent: u32, cause: CauseId) {
        let percent = percent.min(100);
        let hall = self.hall.as_mut().expect("callers check that there is a hall");
        for server in hall.set_switch_loss(rack, percent) {
            self.networking.fabric.set_switch_loss(&server.name, percent);
        }
        self.change_hall(cause, |_, _| ());
    }

    /// Changes the hall, and then every machine whose state follows from the change.
    pub(crate) fn change_hall<R>(
        &mut self,
        cause: CauseId,
        change: impl FnOnce(&mut Hall, &mut Nodes) -> R,
    ) -> R {
        let mut hall = self.hall.take().expect("callers check that there is a hall");
        let result = change(&mut hall, &mut self.nodes);

        let settled = hall.settle(&self.nodes);
        for change in &settled.changes {
            self.change_state(change, cause);
        }
        if self.networking.isolate(settled.isolated, self.now) {
            self.transport().time_out_partitioned_connections();
        }

        // Last, because the registry's containers may have just lost their power.
        if let Some((host, state)) = hall.sync_registry(&mut self.nodes) {
            self.record(cause, "hall", "report", host, state);
        }

        self.hall = Some(hall);
        result
    }

    fn change_state(&mut self, change: &StateChange, cause: CauseId) {
        let StateChange { name, old, new } = change;
        let cause = self.timeline().record_with(cause, "hall", "report", name, new.as_str(), *new);

        if let Some(node) = self.nodes.find(name) {
            let percent = if *new == ServerState::Throttled { THROTTLE_PERCENT } else { 0 };
            self.nodes[node].machine.throttle_cpu(self.now, percent);
        }

        if !new.is_on() && self.is_on(name) {
            self.power_off(name, cause);
        } else if new.is_on() && !old.is_on() {
            self.power_on(name);
        }
    }
}
