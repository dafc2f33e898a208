//! The hall's entries in the fault palette.

use podlab_session::Fault;
use podlab_session::hall::{Hall, Part, ServerState, Unit};

use crate::screen::fault::FaultOption;

/// Source: Jeff Dean's figures for Google, where five racks a year lose half their packets.
const LOSS_PERCENT: u32 = 50;

/// The faults of all equipment, and of the servers among `named`.
pub(crate) fn add(hall: &Hall, named: &[&str], options: &mut Vec<FaultOption>) {
    for unit in hall.units() {
        let mut push = |fault, is_repair| {
            options.push(FaultOption { fault, target: unit.to_string(), is_repair })
        };
        let has_failed = hall.failed.contains(&unit);
        let is_lossy =
            matches!(unit, Unit::Switch(rack) if hall.rack(rack).is_some_and(|rack| rack.loss > 0));
        if !has_failed {
            push(Fault::EquipmentDown { unit: unit.to_string() }, false);
        }
        if has_failed || is_lossy {
            push(Fault::EquipmentUp { unit: unit.to_string() }, true);
        } else if let Unit::Switch(rack) = unit {
            push(Fault::LossySwitch { rack, percent: LOSS_PERCENT }, false);
        }
    }

    let servers =
        named.iter().filter_map(|name| hall.find_server(name)).map(|index| &hall.servers[index]);
    for server in servers.filter(|server| server.state != ServerState::Broken) {
        for part in [Part::Board, Part::Disk] {
            let fault = Fault::BreakServer { node: server.name.to_string(), part };
            options.push(FaultOption { fault, target: server.name.to_string(), is_repair: false });
        }
    }
}
