//! Faults of the hall's equipment and servers.

use podlab_engine::CauseId;

use super::{Hall, Part, Unit};
use crate::fault::FaultError;
use crate::state::Cluster;

impl Cluster {
    pub(super) fn require_hall(&self) -> Result<&Hall, FaultError> {
        self.hall().ok_or_else(|| {
            FaultError::Hall("this cluster has no hall; `podlab play hall` opens one".into())
        })
    }

    /// The unit, and what its failure affects.
    pub(crate) fn find_equipment(&self, name: &str) -> Result<(Unit, String), FaultError> {
        let hall = self.require_hall()?;
        let unit = hall.find_unit(name).map_err(FaultError::Hall)?;
        Ok((unit, format!("{unit} with {} servers", hall.servers_behind(unit).count())))
    }

    pub(crate) fn find_sound_server(&self, name: &str) -> Result<usize, FaultError> {
        let hall = self.require_hall()?;
        let found = hall.find_server(name).filter(|index| !hall.servers[*index].is_broken);
        found.ok_or_else(|| {
            FaultError::Hall(format!("{name} is no server of the hall, or is already broken"))
        })
    }

    /// The power button does not help a machine that is broken, hot or without power.
    pub(crate) fn check_can_start(&self, name: &str) -> Result<(), FaultError> {
        let Some(hall) = self.hall() else { return Ok(()) };
        let of_control_plane = || {
            let rack =
                hall.spec.control_plane_racks.get(self.find_control_plane_node(name).ok()?.0)?;
            Some(hall.state_in(hall.rack(*rack)?))
        };
        match hall
            .find_server(name)
            .map(|index| hall.state_of(&hall.servers[index]))
            .or_else(of_control_plane)
        {
            Some(state) if !state.is_on() => Err(FaultError::Hall(format!(
                "{name} cannot start ({}); see `dcim status`",
                state.as_str()
            ))),
            _ => Ok(()),
        }
    }

    pub(crate) fn fail_equipment(&mut self, unit: Unit, cause: CauseId) {
        self.change_hall(cause, |_, hall| hall.failed.insert(unit));
    }

    pub(crate) fn repair_equipment(&mut self, unit: Unit, cause: CauseId) {
        self.change_hall(cause, |_, hall| hall.failed.remove(&unit));
        if let Unit::Switch(rack) = unit {
            self.set_switch_loss(rack, 0, cause);
        }
    }

    pub(crate) fn set_switch_loss(&mut self, number: u32, percent: u32, cause: CauseId) {
        self.change_hall(cause, |cluster, hall| {
            let rack = &mut hall.racks[(number - hall.spec.first_rack) as usize];
            rack.loss = percent.min(100);
            for server in &hall.servers[rack.servers.clone()] {
                cluster.networking.fabric.set_switch_loss(&server.name, rack.loss);
            }
        });
    }

    pub(crate) fn fail_server(&mut self, server: usize, part: Part, cause: CauseId) {
        self.change_hall(cause, |cluster, hall| cluster.break_server(hall, server, part));
    }
}
