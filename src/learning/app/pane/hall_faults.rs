//! The hall's entries in the fault palette.

use podlab_session::Fault;
use podlab_session::hall::{Hall, Part, ServerState, Unit};

use super::fault_options::FaultOption;

/// Source: Jeff Dean's figures for Google, where five racks a year lose half their packets.
const LOSS_PERCENT: u32 = 50;

/// The faults of all equipment, and of the servers among `named`.
pub(crate) fn add(hall: &Hall, named: &[&str], options: &mut Vec<FaultOption>) {
    for unit in hall.units() {
        let has_failed = hall.failed.contains(&unit);
        let is_lossy =
            matches!(unit, Unit::Switch(rack) if hall.rack(rack).is_some_and(|rack| rack.loss > 0));
        if !has_failed {
            options.push(FaultOption::fault(Fault::EquipmentDown { unit: unit.to_string() }, unit));
        }
        if has_failed || is_lossy {
            options.push(FaultOption::repair(Fault::EquipmentUp { unit: unit.to_string() }, unit));
        } else if let Unit::Switch(rack) = unit {
            options
                .push(FaultOption::fault(Fault::LossySwitch { rack, percent: LOSS_PERCENT }, unit));
        }
    }

    let servers =
        named.iter().filter_map(|name| hall.find_server(name)).map(|index| &hall.servers[index]);
    for server in servers.filter(|server| server.state != ServerState::Broken) {
        for part in [Part::Board, Part::Disk] {
            let fault = Fault::BreakServer { node: server.name.to_string(), part };
            options.push(FaultOption::fault(fault, &server.name));
        }
    }
}
