//! What goes wrong between two machines: power, partitions, loss, delay and MTU.

use std::sync::Arc;

use podlab_cluster::hall::Unit;
use podlab_cluster::trace::PathEnd;
use podlab_cluster::{Cluster, Fault};
use podlab_engine::SimDuration;
use podlab_network::ETHERNET_MTU;

use super::walk::{Failure, Symptom, Walk, Way};
use crate::diagnosis::message::findings;
use crate::diagnosis::root::fault_kind;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Remedy, Subject};

findings! {
    enum Finding {
        "link-no-power" => NoPower { machine: Arc<str> },
        "link-cut" => Cut { machine: Arc<str> },
        "link-segment" => Segment { plugin: &'static str, from: Arc<str>, target: Arc<str> },
        "link-encapsulate" => Encapsulate {},
        "link-loss" => Loss { machine: Arc<str>, percent: u32 },
        "link-switch-loss" => SwitchLoss { switch: String, machine: Arc<str>, percent: u32 },
        "link-delay" => Delay { machine: Arc<str>, delay: SimDuration },
        "link-mtu" => Mtu { bytes: u64, machine: Arc<str>, link: u32, pods: u32 },
        "link-lower-mtu" => LowerMtu {},
        "link-repair" => Repair {},
        "link-repair-switch" => RepairSwitch {},
    }
}

/// A machine that has no power, or that nobody reaches.
pub(super) fn absent_machine(cluster: &Cluster, name: &str) -> Option<Subject> {
    let is_absent =
        cluster.node(name).is_some() && (!cluster.is_on(name) || cluster.is_partitioned(name));
    is_absent.then(|| Subject::Machine(name.into()))
}

pub(super) fn powered_off(machine: &Arc<str>) -> Box<Failure> {
    let verdict = Verdict::unwell(Finding::NoPower { machine: Arc::clone(machine) });
    Failure::new(Symptom::Timeout, verdict.because_of(Subject::Machine(Arc::clone(machine))))
}

pub(super) fn partitioned(cluster: &Cluster, from: &Arc<str>, target: &Arc<str>) -> Box<Failure> {
    let machine = if cluster.is_partitioned(target) { target } else { from };
    let verdict = Verdict::unwell(Finding::Cut { machine: Arc::clone(machine) });
    Failure::new(Symptom::Timeout, verdict.because_of(Subject::Machine(Arc::clone(machine))))
}

pub(super) fn other_segment(cluster: &Cluster, from: &Arc<str>, target: &Arc<str>) -> Box<Failure> {
    let plugin = cluster.network_of(from).plugin.unwrap_or_default();
    let finding = Finding::Segment { plugin, from: Arc::clone(from), target: Arc::clone(target) };
    let verdict = Verdict::unwell(finding).remedy(Remedy::advice(Finding::Encapsulate {}));
    Failure::new(Symptom::Timeout, verdict)
}

/// A machine on the way whose link loses packets, or is too slow for the client.
pub(super) fn impaired_machine(walk: &Walk<'_>, way: &Way) -> Option<Arc<str>> {
    let cluster = walk.cluster;
    let PathEnd::Arrives(node, _) = &way.path.end else { return None };
    let ends = [&cluster.node_at(*node).name, &way.path.routing_node];
    if walk.client.node() == Some(ends[0]) && ends[0] == ends[1] {
        return None;
    }

    let links = ends.map(|name| (name, cluster.network_of(name)));
    let is_too_slow = (links[0].1.delay + links[1].1.delay) * 2 >= walk.patience;
    let mut links = links.into_iter();
    let found =
        links.find(|(_, link)| link.loss > 0 || is_too_slow && link.delay > SimDuration::ZERO);
    found.map(|(name, _)| Arc::clone(name))
}

pub(super) fn impaired(cluster: &Cluster, machine: Arc<str>) -> Box<Failure> {
    let link = cluster.network_of(&machine);
    let hall = cluster.hall();
    let rack = hall.and_then(|hall| hall.racks.get(hall.servers[hall.find_server(&machine)?].rack));
    if let Some(rack) = rack.filter(|rack| rack.loss > 0) {
        let unit = Unit::Switch(rack.number);
        let switch = unit.to_string();
        let finding = Finding::SwitchLoss { switch: switch.clone(), machine, percent: rack.loss };
        let repair = Fault::LossySwitch { rack: rack.number, percent: 0 };
        let verdict =
            Verdict::unwell(finding).remedy(Remedy::repair(Finding::RepairSwitch {}, repair));
        let verdict = verdict.blame(Culprit::fault(cluster, fault_kind!(LossySwitch), &switch));
        return Failure::at(Symptom::Flaky, Subject::Equipment(unit), verdict);
    }

    let name = Arc::clone(&machine);
    let (symptom, fault, finding) = match link.loss {
        0 => (
            Symptom::Timeout,
            fault_kind!(SlowNetwork),
            Finding::Delay { machine, delay: link.delay },
        ),
        percent => (Symptom::Flaky, fault_kind!(LossyNetwork), Finding::Loss { machine, percent }),
    };
    let verdict = Verdict::unwell(finding).remedy(Remedy::repair(Finding::Repair {}, Fault::Heal));
    Failure::at(
        symptom,
        Subject::Machine(Arc::clone(&name)),
        verdict.blame(Culprit::fault(cluster, fault, &name)),
    )
}

/// An answer of this size does not get from the server's machine to the client's.
pub(super) fn too_large(walk: &Walk<'_>, server: &Arc<str>, bytes: u64) -> Option<Box<Failure>> {
    let cluster = walk.cluster;
    let client = walk.client.node()?;
    if cluster.fits_mtu(server, client, bytes) {
        return None;
    }

    let machine =
        [server, client].into_iter().min_by_key(|name| cluster.network_of(name).link_mtu)?;
    let link = cluster.network_of(machine).link_mtu;
    let pods = cluster.network_of(server).mtu;
    let mut verdict =
        Verdict::unwell(Finding::Mtu { bytes, machine: Arc::clone(machine), link, pods });
    if link < ETHERNET_MTU {
        verdict = verdict
            .blame(Culprit::fault(cluster, fault_kind!(SmallPackets), machine))
            .remedy(Remedy::repair(Finding::Repair {}, Fault::Heal));
    }
    let verdict = verdict.remedy(Remedy::advice(Finding::LowerMtu {}));
    Some(Failure::at(Symptom::Timeout, Subject::Machine(Arc::clone(machine)), verdict))
}
