//! A machine in a rack: what the hall withholds from it, and the repair of its own parts.

use podlab_cluster::hall::{Hall, Rack, Server, ServerState, Thermal, Ticket, TicketState, Unit};
use podlab_cluster::{Cluster, Fault};
use podlab_engine::SimDuration;
use podlab_kubelet::NodeInfo;

use super::equipment::{dead_link, dead_supply, report};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Remedy, Subject};

findings! {
    enum Finding {
        "hall-server-no-power" => NoPower { node: String, supply: String },
        "hall-server-no-network" => NoNetwork { node: String, supply: String },
        "hall-server-loses-packets" => LosesPackets { node: String, supply: String },
        "hall-server-overheated" => Overheated { node: String, rack: String, celsius: i64 },
        "hall-server-throttled" => Throttled { node: String, rack: String, celsius: i64 },
        "hall-server-rebooting" => Rebooting { node: String, kernel: String },
        "hall-server-bad-kernel" => BadKernel { node: String, kernel: String },
        "hall-server-other-kernel" => OtherKernel { kernel: String },
        "hall-server-unreported" => Unreported { node: String, part: &'static str },
        "hall-server-awaits-part" => AwaitsPart { node: String, part: &'static str },
        "hall-server-awaits-technician" => AwaitsTechnician {
            node: String,
            part: &'static str,
            ahead: usize,
        },
        "hall-server-in-repair" => InRepair { node: String, part: &'static str, left: SimDuration },
        "hall-server-report" => Report {},
        "hall-server-order" => Order { delivery: SimDuration },
        "hall-server-await-repair" => AwaitRepair {},
    }
}

/// Why the hall keeps a machine from running or from being reached.
pub(in crate::diagnosis) fn outage(cluster: &Cluster, name: &str) -> Option<Verdict> {
    let hall = cluster.hall()?;
    let rack = rack_of(cluster, hall, name)?;
    let node = name.to_owned();
    let place = Unit::Rack(rack.number).to_string();

    if let Some(supply) = dead_supply(hall, rack) {
        let finding = Finding::NoPower { node, supply: supply.to_string() };
        return Some(Verdict::unwell(finding).because_of(Subject::Equipment(supply)));
    }
    if rack.thermal == Thermal::ShutDown {
        return Some(hot(rack, Finding::Overheated { node, rack: place, celsius: rack.celsius() }));
    }

    let index = hall.find_server(name);
    if let Some(ticket) = hall.repairs.tickets.iter().find(|ticket| Some(ticket.server) == index) {
        return Some(broken(cluster, hall, ticket));
    }
    if let Some(link) = dead_link(hall, rack).filter(|_| cluster.is_on(name)) {
        let finding = Finding::NoNetwork { node, supply: link.to_string() };
        return Some(Verdict::unwell(finding).because_of(Subject::Equipment(link)));
    }
    kernel_problem(cluster, hall, &hall.servers[index?])
}

/// Why a machine that runs is slow.
pub(in crate::diagnosis) fn impairment(cluster: &Cluster, name: &str) -> Option<Verdict> {
    let rack = rack_of(cluster, cluster.hall()?, name)?;
    let node = name.to_owned();

    // A switch loses only the packets of the servers, not those of a control plane node.
    if rack.loss > 0 && cluster.network_of(name).loss == rack.loss {
        let switch = Unit::Switch(rack.number);
        let finding = Finding::LosesPackets { node, supply: switch.to_string() };
        return Some(Verdict::unwell(finding).because_of(Subject::Equipment(switch)));
    }

    let place = Unit::Rack(rack.number).to_string();
    let finding = Finding::Throttled { node, rack: place, celsius: rack.celsius() };
    (rack.thermal == Thermal::Throttled).then(|| hot(rack, finding))
}

fn rack_of<'a>(cluster: &Cluster, hall: &'a Hall, name: &str) -> Option<&'a Rack> {
    if let Some(index) = hall.find_server(name) {
        return hall.racks.get(hall.servers[index].rack);
    }
    let position = cluster.control_plane_nodes().iter().position(|host| *host.name == *name)?;
    hall.rack(*hall.spec.control_plane_racks.get(position)?)
}

/// If the cooling works, the rack needs only time.
fn hot(rack: &Rack, finding: Finding) -> Verdict {
    Verdict::progressing(finding).because_of(Subject::Equipment(Unit::Cooling(rack.cooling_zone)))
}

fn kernel_problem(cluster: &Cluster, hall: &Hall, server: &Server) -> Option<Verdict> {
    let node = server.name.to_string();
    let kernel = server.kernel.to_string();
    match server.state {
        ServerState::Rebooting => Some(Verdict::progressing(Finding::Rebooting { node, kernel })),
        ServerState::NoNetwork => {
            let sound = hall.servers.iter().find(|other| other.state.is_up());
            let good = sound.map_or(NodeInfo::default().kernel, |other| other.kernel.to_string());
            let command = format!("dcim patch {good} {node}");

            let reboot = report(cluster, &node, ServerState::Rebooting);
            let reboot = reboot.map(|(id, _)| Culprit::Action(id));
            let patch = Culprit::command(cluster, &["dcim", "patch", &kernel]);
            let verdict =
                Verdict::unwell(Finding::BadKernel { node, kernel }).blame(patch.or(reboot));
            Some(verdict.remedy(Remedy::commands(Finding::OtherKernel { kernel: good }, command)))
        }
        _ => None,
    }
}

fn broken(cluster: &Cluster, hall: &Hall, ticket: &Ticket) -> Verdict {
    let name = &*hall.servers[ticket.server].name;
    let node = name.to_owned();
    let part = ticket.part.as_str();
    let queue = &hall.repairs;

    let (finding, remedy) = match ticket.state {
        TicketState::Unreported if !queue.is_automatic => (
            Finding::Unreported { node, part },
            Remedy::commands(Finding::Report {}, format!("dcim repair {name}")),
        ),
        TicketState::InRepair { until } => (
            Finding::InRepair { node, part, left: until.since(cluster.now()) },
            Remedy::advice(Finding::AwaitRepair {}),
        ),
        _ if queue.spares(ticket.part) == 0 => {
            let delivery = SimDuration::from_secs(hall.spec.repair.delivery_seconds.into());
            let command = format!("dcim order {part}s 1");
            (
                Finding::AwaitsPart { node, part },
                Remedy::commands(Finding::Order { delivery }, command),
            )
        }
        _ => {
            let earlier = queue.tickets.iter().take_while(|other| other.server != ticket.server);
            let ahead = earlier.filter(|other| other.state != TicketState::Unreported).count();
            (
                Finding::AwaitsTechnician { node, part, ahead },
                Remedy::advice(Finding::AwaitRepair {}),
            )
        }
    };

    // A part that has worn out has no fault behind it, only the hall's report.
    let fault = Culprit::injection(cluster, &|fault, cause| {
        matches!(fault, Fault::BreakServer { .. })
            && *cause.object == *name
            && cause.at == ticket.failed_at
    });
    let worn = report(cluster, name, ServerState::Broken).map(|(id, _)| Culprit::Action(id));
    Verdict::unwell(finding).blame(fault.or(worn)).remedy(remedy)
}
