//! The fault that ends another.

use super::target::Targets;
use crate::networking::fabric::Link;
use crate::{Cluster, Fault};

/// `None` for one that leaves nothing to take back, or takes more than a fault to repair.
#[must_use]
pub fn of(fault: &Fault) -> Option<Fault> {
    Some(match fault.clone() {
        Fault::NodeDown { node } | Fault::NodeShutdown { node } => Fault::NodeUp { node },
        Fault::EquipmentDown { unit } => Fault::EquipmentUp { unit },
        Fault::LossySwitch { rack, .. } => Fault::LossySwitch { rack, percent: 0 },
        Fault::Cordon { node } => Fault::Uncordon { node },
        Fault::Partition { .. } => Fault::Heal,
        Fault::SlowNetwork { nodes, .. } => Fault::SlowNetwork { nodes, millis: 0 },
        Fault::LossyNetwork { nodes, .. } => Fault::LossyNetwork { nodes, percent: 0 },
        Fault::SmallPackets { nodes, .. } => {
            Fault::SmallPackets { nodes, mtu: Link::default().mtu }
        }
        Fault::LoseNetworkPlugin { node } | Fault::BreakNetworkPlugin { node } => {
            Fault::MendNetworkPlugin { node }
        }
        Fault::StopComponent { component, node } => Fault::StartComponent { component, node },
        Fault::FillDisk { node } | Fault::FillInodes { node } => Fault::FreeDisk { node },
        Fault::SlowDisk { node, .. } => Fault::SlowDisk { node, millis: 1 },
        Fault::RegistryDown { registry }
        | Fault::RegistryTimesOut { registry }
        | Fault::RegistrySlow { registry, .. }
        | Fault::RegistryRateLimited { registry }
        | Fault::RegistryPrivate { registry } => Fault::RegistryUp { registry },
        _ => return None,
    })
}

/// The same for the machine that the fault strikes now, since a Pod that stands for it may move.
/// `None` too if it has no target.
#[must_use]
pub fn in_cluster(fault: &Fault, cluster: &Cluster) -> Option<Fault> {
    let mut opposite = of(&Targets::of(cluster).resolve(fault).ok()?)?;
    if let Fault::SlowDisk { millis, .. } = &mut opposite {
        *millis = cluster.spec.delays.disk.div_ceil(1_000);
    }
    Some(opposite)
}
