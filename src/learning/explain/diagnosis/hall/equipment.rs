//! The equipment of the hall: broken, switched off, or without what it depends on.

use podlab_cluster::hall::{Hall, Rack, ServerState, Thermal, Unit};
use podlab_cluster::{Cluster, Fault};
use podlab_engine::{Cause, CauseId};

use crate::diagnosis::message::findings;
use crate::diagnosis::node::host::{is_fault, machine};
use crate::diagnosis::root::fault_kind;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Remedy, Subject};

findings! {
    enum Finding {
        "equipment-healthy" => Healthy { unit: String, servers: usize },
        "equipment-failed" => Failed { unit: String, kind: &'static str, servers: usize },
        "equipment-repair" => Repair { unit: String },
        "equipment-switched-off" => SwitchedOff { unit: String, servers: usize },
        "equipment-tripped" => Tripped { unit: String },
        "equipment-switch-on" => SwitchOn { units: Vec<String> },
        "equipment-without-feed" => WithoutFeed { unit: String },
        "equipment-loses-packets" => LosesPackets { unit: String, percent: u32 },
        "rack-no-power" => NoPower { unit: String, supply: String },
        "rack-no-network" => NoNetwork { unit: String, supply: String },
        "rack-hot" => Hot { unit: String, celsius: i64, off: bool },
        "rack-servers-down" => ServersDown { unit: String, down: usize, servers: usize },
    }
}

pub(in crate::diagnosis) fn examine(cluster: &Cluster, unit: Unit) -> Verdict {
    let hall = cluster.hall().expect("only a hall has equipment");
    let name = unit.to_string();
    let servers = racks_behind(hall, unit).map(|rack| rack.servers.len()).sum();
    if hall.failed.contains(&unit) {
        let fault = Culprit::fault(cluster, fault_kind!(EquipmentDown), &name);
        let finding = Finding::Failed { unit: name, kind: kind_of(unit), servers };
        return Verdict::unwell(finding).blame(fault).remedy(repair(unit));
    }
    if hall.switched_off.contains(&unit) {
        return switched_off(cluster, hall, unit, servers);
    }

    let problem = match unit {
        Unit::Rack(number) => hall.rack(number).and_then(|rack| rack_problem(cluster, hall, rack)),
        Unit::Switch(number) => {
            hall.rack(number).and_then(|rack| switch_problem(cluster, hall, rack))
        }
        _ => None,
    };
    problem.unwrap_or_else(|| Verdict::healthy(Finding::Healthy { unit: name, servers }))
}

/// The unit that keeps the power from a rack, the nearest to the rack first.
pub(super) fn dead_supply(hall: &Hall, rack: &Rack) -> Option<Unit> {
    let supplies = [Unit::Rack(rack.number), Unit::Pdu(rack.pdu), Unit::FeedA];
    supplies.into_iter().find(|unit| !hall.has_power(rack) && !hall.works(*unit))
}

/// The unit that keeps the network from a rack.
pub(super) fn dead_link(hall: &Hall, rack: &Rack) -> Option<Unit> {
    [Unit::Switch(rack.number), Unit::Uplink].into_iter().find(|unit| !hall.works(*unit))
}

/// The hall's last report that a machine has come into a state.
pub(super) fn report<'a>(
    cluster: &'a Cluster,
    name: &str,
    state: ServerState,
) -> Option<(CauseId, &'a Cause)> {
    let trace = cluster.trace();
    trace
        .iter()
        .rev()
        .find(|(id, cause)| *cause.object == *name && trace.detail(*id) == Some(&state))
}

fn racks_behind(hall: &Hall, unit: Unit) -> impl Iterator<Item = &Rack> {
    hall.racks.iter().filter(move |rack| {
        rack.units().contains(&unit) && (unit != Unit::FeedB || rack.has_both_feeds)
    })
}

fn kind_of(unit: Unit) -> &'static str {
    match unit {
        Unit::FeedA | Unit::FeedB => "feed",
        Unit::Uplink => "uplink",
        Unit::Cooling(_) => "cooling",
        Unit::Pdu(_) => "pdu",
        Unit::Rack(_) => "rack",
        Unit::Switch(_) => "switch",
    }
}

fn repair(unit: Unit) -> Remedy {
    let advice = Finding::Repair { unit: unit.to_string() };
    Remedy::repair(advice, Fault::EquipmentUp { unit: unit.to_string() })
}

fn switched_off(cluster: &Cluster, hall: &Hall, unit: Unit, servers: usize) -> Verdict {
    let name = unit.to_string();
    let can_trip = matches!(unit, Unit::Pdu(_) | Unit::Cooling(_));
    if can_trip && !hall.works(Unit::FeedA) && !hall.works(Unit::FeedB) {
        return Verdict::unwell(Finding::WithoutFeed { unit: name })
            .because_of(Subject::Equipment(Unit::FeedA));
    }

    // Servers that get power before their cooling overheat.
    let mut units = Vec::new();
    let coolings = racks_behind(hall, unit).map(|rack| Unit::Cooling(rack.cooling_zone));
    for other in coolings.filter(|_| matches!(unit, Unit::Pdu(_))).chain([unit]) {
        if hall.switched_off.contains(&other) && !units.contains(&other.to_string()) {
            units.push(other.to_string());
        }
    }
    let command = format!("dcim power on {}", units.join(" "));
    let remedy = Remedy::commands(Finding::SwitchOn { units }, command);

    let origin = origin_of_outage(cluster, hall, unit);
    let blackout = origin.filter(|id| {
        is_fault(cluster, *id)
            && cluster.trace().get(*id).is_some_and(|fault| fault.object.starts_with("feed"))
    });
    let verdict = match blackout.filter(|_| can_trip) {
        Some(fault) => {
            Verdict::unwell(Finding::Tripped { unit: name }).rooted_in(Culprit::Action(fault))
        }
        None => {
            // The servers notice at once that a unit is off, unless it is their cooling.
            let noticed = origin.filter(|_| !matches!(unit, Unit::Cooling(_))).map(Culprit::Action);
            let root = Culprit::command(cluster, &["dcim", "off", &name]).or(noticed);
            Verdict::unwell(Finding::SwitchedOff { unit: name, servers }).blame(root)
        }
    };
    verdict.remedy(remedy)
}

/// What last took the power or the network from the servers behind a unit.
fn origin_of_outage(cluster: &Cluster, hall: &Hall, unit: Unit) -> Option<CauseId> {
    let rack =
        racks_behind(hall, unit).max_by_key(|rack| rack.has_both_feeds == (unit != Unit::FeedA))?;
    let state = match unit {
        Unit::Switch(_) => ServerState::NoNetwork,
        Unit::Uplink | Unit::FeedB => return None,
        _ => ServerState::NoPower,
    };
    let (id, report) = report(cluster, &hall.servers_in(rack).first()?.name, state)?;
    Some(if report.parent.is_some() { report.parent } else { id })
}

fn without_power(hall: &Hall, rack: &Rack, unit: Unit) -> Option<Verdict> {
    let supply = dead_supply(hall, rack)?;
    let finding = Finding::NoPower { unit: unit.to_string(), supply: supply.to_string() };
    Some(Verdict::unwell(finding).because_of(Subject::Equipment(supply)))
}

fn switch_problem(cluster: &Cluster, hall: &Hall, rack: &Rack) -> Option<Verdict> {
    let unit = Unit::Switch(rack.number);
    without_power(hall, rack, unit).or_else(|| lossy(cluster, rack))
}

fn lossy(cluster: &Cluster, rack: &Rack) -> Option<Verdict> {
    let unit = Unit::Switch(rack.number);
    (rack.loss > 0).then(|| {
        Verdict::unwell(Finding::LosesPackets { unit: unit.to_string(), percent: rack.loss })
            .blame(Culprit::fault(cluster, fault_kind!(LossySwitch), &unit.to_string()))
            .remedy(repair(unit))
    })
}

fn rack_problem(cluster: &Cluster, hall: &Hall, rack: &Rack) -> Option<Verdict> {
    if let Some(verdict) = without_power(hall, rack, Unit::Rack(rack.number)) {
        return Some(verdict);
    }

    let unit = Unit::Rack(rack.number).to_string();
    let cooling = Unit::Cooling(rack.cooling_zone);
    if rack.thermal != Thermal::Normal || !hall.works(cooling) {
        let off = rack.thermal == Thermal::ShutDown;
        let verdict = Verdict::progressing(Finding::Hot { unit, celsius: rack.celsius(), off });
        return Some(verdict.because_of(Subject::Equipment(cooling)));
    }
    if let Some(link) = dead_link(hall, rack) {
        let verdict = Verdict::unwell(Finding::NoNetwork { unit, supply: link.to_string() });
        return Some(verdict.because_of(Subject::Equipment(link)));
    }

    let servers = hall.servers_in(rack);
    let down: Vec<_> =
        servers.iter().filter(|it| !it.state.is_up() || !cluster.is_on(&it.name)).collect();
    lossy(cluster, rack).or_else(|| {
        let finding = Finding::ServersDown { unit, down: down.len(), servers: servers.len() };
        Some(Verdict::unwell(finding).because_of(machine(&down.first()?.name)))
    })
}
