//! The values of `hall()`, `racks()` and `servers()`.

use std::collections::BTreeSet;

use podlab_cluster::hall::{Hall, Part, Rack, Server, Unit};
use podlab_model::cel::value::{Any, List, count, flag, number, text};

use super::resolver::map;

pub(super) const HALL_FIELDS: &[&str] =
    &["failed", "off", "down", "broken", "repaired", "autoRepair", "boards", "disks"];
pub(super) const RACK_FIELDS: &[&str] =
    &["number", "row", "pdu", "powered", "cooled", "celsius", "load", "loss"];
pub(super) const SERVER_FIELDS: &[&str] = &["name", "rack", "state", "kernel", "load"];

pub(super) fn hall(hall: &Hall) -> Any {
    let down = hall.servers.iter().filter(|server| !server.state.is_up());
    map([
        ("failed", unit_names(&hall.failed)),
        ("off", unit_names(&hall.switched_off)),
        ("down", Box::new(List::new(down.map(|server| text(&*server.name))))),
        ("broken", count(hall.repairs.tickets.len() as u64)),
        ("repaired", count(u64::from(hall.repairs.repaired))),
        ("autoRepair", flag(hall.repairs.is_automatic)),
        ("boards", count(u64::from(hall.repairs.spares(Part::Board)))),
        ("disks", count(u64::from(hall.repairs.spares(Part::Disk)))),
    ])
}

fn unit_names(units: &BTreeSet<Unit>) -> Any {
    Box::new(List::new(units.iter().map(|unit| text(unit.to_string()))))
}

pub(super) fn racks(hall: &Hall) -> Any {
    Box::new(List::new(hall.racks.iter().map(|rack| rack_value(hall, rack))))
}

fn rack_value(hall: &Hall, rack: &Rack) -> Any {
    map([
        ("number", count(u64::from(rack.number))),
        ("row", count(u64::from(rack.row))),
        ("pdu", count(u64::from(rack.pdu))),
        ("powered", flag(hall.has_power(rack))),
        ("cooled", flag(hall.works(Unit::Cooling(rack.cooling_zone)))),
        ("celsius", number(rack.celsius())),
        ("load", count(u64::from(rack.load))),
        ("loss", count(u64::from(rack.loss))),
    ])
}

pub(super) fn servers(hall: &Hall) -> Any {
    Box::new(List::new(hall.servers.iter().map(|server| server_value(hall, server))))
}

fn server_value(hall: &Hall, server: &Server) -> Any {
    map([
        ("name", text(&*server.name)),
        ("rack", count(u64::from(hall.racks[server.rack].number))),
        ("state", text(server.state.as_str())),
        ("kernel", text(&*server.kernel)),
        ("load", count(u64::from(server.load))),
    ])
}
