//! The computer under a node: its power, and then its network, disk and memory.

use podlab_cluster::{Cluster, ComponentName, Fault};
use podlab_model::core::Node;
use podlab_model::node::NodeExt;

use super::host::component_on;
use super::{kubelet, link, plugin, pressure, service};
use crate::diagnosis::lookup::read;
use crate::diagnosis::message::findings;
use crate::diagnosis::root::fault_kind;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Remedy, control_plane, hall};

findings! {
    enum Finding {
        "machine-healthy" => Healthy { node: String },
        "machine-no-power" => NoPower { node: String },
        "machine-shut-down" => ShutDown { node: String },
        "machine-shutting-down" => ShuttingDown { node: String },
        "machine-power-on" => PowerOn { node: String },
        "machine-power-on-later" => PowerOnLater {},
        "machine-component-unwell" => ComponentUnwell { node: String, component: ComponentName },
    }
}

pub(in crate::diagnosis) fn examine(cluster: &Cluster, name: &str) -> Verdict {
    if let Some(verdict) = problem(cluster, name) {
        return verdict;
    }

    let has_stopped = cluster.node(name).is_some_and(|host| !kubelet::is_running(host));
    let kubelet = has_stopped.then_some(ComponentName::Kubelet);
    match kubelet.or_else(|| control_plane::broken_on(cluster, name)) {
        Some(component) => {
            Verdict::unwell(Finding::ComponentUnwell { node: name.into(), component })
                .because_of(component_on(component, name))
        }
        None => Verdict::healthy(Finding::Healthy { node: name.into() }),
    }
}

/// What is wrong with the machine itself, whatever runs on it.
pub(super) fn problem(cluster: &Cluster, name: &str) -> Option<Verdict> {
    let host = cluster.node(name);
    hall::outage(cluster, name)
        .or_else(|| power(cluster, name))
        .or_else(|| link::partition(cluster, name))
        .or_else(|| service::runtime_problem(cluster, host?))
        // No plugin can be installed or repaired without a kubelet.
        .or_else(|| plugin::problem(cluster, host.filter(|host| kubelet::is_running(host))?))
        .or_else(|| hall::impairment(cluster, name))
        .or_else(|| link::impairment(cluster, name))
        .or_else(|| pressure::problem(cluster, host?))
}

fn power(cluster: &Cluster, name: &str) -> Option<Verdict> {
    let node = name.to_owned();
    if cluster.is_on(name) {
        let verdict = Verdict::unwell(Finding::ShuttingDown { node })
            .rooted_in(shutdown_under_way(cluster, name)?);
        return Some(verdict.remedy(Remedy::advice(Finding::PowerOnLater {})));
    }

    let fault = Culprit::fault(cluster, fault_kind!(NodeDown | NodeShutdown), name);
    let was_graceful =
        fault.is_some() && fault == Culprit::fault(cluster, fault_kind!(NodeShutdown), name);
    let finding = if was_graceful { Finding::ShutDown { node } } else { Finding::NoPower { node } };
    let repair = Fault::NodeUp { node: name.into() };
    let remedy = Remedy::repair(Finding::PowerOn { node: name.into() }, repair);
    Some(Verdict::unwell(finding).blame(fault).remedy(remedy))
}

/// A graceful shutdown waits for the Pods, and the Node is not ready meanwhile. A kubelet that has
/// started since knows nothing of it.
fn shutdown_under_way(cluster: &Cluster, name: &str) -> Option<Culprit> {
    read::<Node>(cluster, "", name).filter(|node| !node.is_ready())?;
    let started_at = cluster.node(name)?.machine.host_system().kubelet?.started_at;
    Culprit::injection(cluster, &|fault, cause| {
        matches!(fault, Fault::NodeShutdown { .. })
            && *cause.object == *name
            && cause.at > started_at
    })
}
