//! The link of a machine: cut, lossy, narrow or slow.

use podlab_cluster::{Cluster, Fault, MachineNetwork};
use podlab_engine::SimDuration;
use podlab_network::plugin::{ETHERNET_MTU, Plugin};

use crate::diagnosis::message::findings;
use crate::diagnosis::root::{FaultKind, fault_kind};
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Remedy};

findings! {
    enum Finding {
        "machine-partitioned" => Partitioned { node: String },
        "machine-loses-packets" => LosesPackets { node: String, percent: u32 },
        "machine-small-packets" => SmallPackets { node: String, mtu: u32, needed: u32 },
        "machine-slow-link" => Slow { node: String, delay: SimDuration },
        "machine-repair-link" => Repair {},
        "machine-lower-mtu" => LowerMtu { mtu: u32 },
    }
}

pub(super) fn partition(cluster: &Cluster, name: &str) -> Option<Verdict> {
    let is_cut_off = cluster.is_partitioned(name);
    is_cut_off.then(|| {
        faulty(cluster, name, fault_kind!(Partition), Finding::Partitioned { node: name.into() })
    })
}

/// The machine can be reached, but badly.
pub(super) fn impairment(cluster: &Cluster, name: &str) -> Option<Verdict> {
    let network = cluster.network_of(name);
    let node = name.to_owned();
    if network.loss > 0 {
        let finding = Finding::LosesPackets { node, percent: network.loss };
        return Some(faulty(cluster, name, fault_kind!(LossyNetwork), finding));
    }

    let overhead = overhead(&network);
    if network.mtu + overhead > network.link_mtu {
        let mtu = network.link_mtu;
        let finding = Finding::SmallPackets { node, mtu, needed: network.mtu + overhead };

        // On a sound link it is the MTU of the Pods that leaves no room for the tunnel's header.
        let verdict = if mtu < ETHERNET_MTU {
            faulty(cluster, name, fault_kind!(SmallPackets), finding)
        } else {
            Verdict::unwell(finding)
        };
        let lower = Finding::LowerMtu { mtu: mtu.saturating_sub(overhead) };
        return Some(verdict.remedy(Remedy::advice(lower)));
    }

    let is_slow = network.delay > SimDuration::ZERO;
    let finding = Finding::Slow { node, delay: network.delay };
    is_slow.then(|| faulty(cluster, name, fault_kind!(SlowNetwork), finding))
}

/// The bytes that the network plugin adds to a packet between two machines.
fn overhead(network: &MachineNetwork) -> u32 {
    let mut models = Plugin::ALL.into_iter().map(Plugin::model);
    models.find(|model| Some(model.title) == network.plugin).map_or(0, |model| model.overhead)
}

fn faulty(cluster: &Cluster, name: &str, fault: FaultKind, finding: Finding) -> Verdict {
    Verdict::unwell(finding)
        .blame(Culprit::fault(cluster, fault, name))
        .remedy(Remedy::repair(Finding::Repair {}, Fault::Heal))
}
