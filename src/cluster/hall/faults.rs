//! Faults of the hall's equipment and servers.

use super::{Hall, Server, Unit};
use crate::fault::FaultError;

impl Hall {
    pub(crate) fn find_equipment(&self, name: &str) -> Result<Unit, FaultError> {
        self.find_unit(name).map_err(FaultError::Hall)
    }

    /// What the failure of a unit affects.
    pub(crate) fn preview_failure(&self, name: &str) -> Result<String, FaultError> {
        let unit = self.find_equipment(name)?;
        Ok(format!("{unit} with {} servers", self.servers_behind(unit).count()))
    }

    pub(crate) fn find_sound_server(&self, name: &str) -> Result<usize, FaultError> {
        let found = self.find_server(name).filter(|index| !self.servers[*index].is_broken);
        found.ok_or_else(|| {
            FaultError::Hall(format!("{name} is no server of the hall, or is already broken"))
        })
    }

    /// The power button does not help a machine that is broken, hot or without power.
    pub(crate) fn check_can_start(&self, name: &str) -> Result<(), FaultError> {
        let of_server = self.find_server(name).map(|index| self.state_of(&self.servers[index]));
        let control_plane = self.control_planes.iter().find(|server| *server.name == *name);

        match of_server.or(control_plane.map(|server| server.state)) {
            Some(state) if !state.is_on() => Err(FaultError::Hall(format!(
                "{name} cannot start ({}); see `dcim status`",
                state.as_str()
            ))),
            _ => Ok(()),
        }
    }

    pub(crate) fn fail(&mut self, unit: Unit) {
        self.failed.insert(unit);
    }

    pub(super) fn repair(&mut self, unit: Unit) {
        self.failed.remove(&unit);
    }

    /// Returns the servers behind the switch.
    pub(super) fn set_switch_loss(&mut self, number: u32, percent: u32) -> &[Server] {
        let rack = &mut self.racks[(number - self.spec.first_rack) as usize];
        rack.loss = percent;
        &self.servers[rack.servers.clone()]
    }
}
