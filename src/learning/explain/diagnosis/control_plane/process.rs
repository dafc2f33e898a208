//! Whether the process of a static Pod runs, and can talk to the others.

use std::sync::Arc;

use podlab_cluster::{Cluster, ComponentName, ControlPlaneNode, ControlPlaneProblem, Fault};

use super::{certificates, manifest, start};
use crate::diagnosis::message::findings;
use crate::diagnosis::node::host::{component_on, is_fault, machine, stop_of};
use crate::diagnosis::node::{kubelet, service};
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Remedy};

findings! {
    enum Finding {
        "component-not-here" => NotHere { component: ComponentName, node: String },
        "component-machine-off" => MachineOff { component: ComponentName, node: Arc<str> },
        "component-cut-off" => CutOff { component: ComponentName, node: Arc<str> },
        "component-stopped" => Stopped { component: ComponentName, node: Arc<str> },
        "component-start" => Start { component: ComponentName },
        "component-needs-kubelet" => NeedsKubelet { component: ComponentName, node: Arc<str> },
    }
}

pub(super) fn not_meant_to_run(component: ComponentName, name: &str) -> Verdict {
    Verdict::healthy(Finding::NotHere { component, node: name.into() })
}

/// What is wrong with this very process. One that has exited and will be restarted has nothing.
pub(super) fn problem(
    cluster: &Cluster,
    component: ComponentName,
    host: &ControlPlaneNode,
) -> Option<Verdict> {
    let node = Arc::clone(&host.name);
    if !host.is_on {
        let verdict = Verdict::unwell(Finding::MachineOff { component, node });
        return Some(verdict.because_of(machine(&host.name)));
    }
    if let Some(error) = start_error(cluster, component, host) {
        return Some(start::cannot_start(cluster, component, host, error));
    }
    if let Some(verdict) = stopped(cluster, component, host) {
        return Some(verdict);
    }

    if cluster.is_partitioned(&node) {
        let verdict = Verdict::unwell(Finding::CutOff { component, node });
        return Some(verdict.because_of(machine(&host.name)));
    }
    certificates::problem(cluster, component, &node)
}

pub(super) fn start_error(
    cluster: &Cluster,
    wanted: ComponentName,
    host: &ControlPlaneNode,
) -> Option<String> {
    // The list of all problems is costly while certificates have expired.
    if is_up(cluster, wanted, host) {
        return None;
    }

    cluster.control_plane_problems().into_iter().find_map(|problem| match problem {
        ControlPlaneProblem::CannotStart { component, node, error } => {
            (component == wanted && node == host.name).then_some(error)
        }
        _ => None,
    })
}

pub(super) fn is_up(cluster: &Cluster, component: ComponentName, host: &ControlPlaneNode) -> bool {
    let mut states = cluster.components().into_iter();
    states.any(|state| state.component == component && state.node == host.name && state.is_up)
}

fn stopped(
    cluster: &Cluster,
    component: ComponentName,
    host: &ControlPlaneNode,
) -> Option<Verdict> {
    if is_up(cluster, component, host) {
        return None;
    }

    let node = Arc::clone(&host.name);
    let stop = stop_of(cluster, component, &node);
    let fault = stop.filter(|id| is_fault(cluster, *id)).map(Culprit::Action);
    let start = Fault::StartComponent { component, node: Some(node.to_string()) };

    // Without a machine there is no manifest, and only a fault stops a component for good.
    let Some(machine) = cluster.node(&node) else {
        let latest = Culprit::injection(cluster, &|fault, _| match fault {
            Fault::NodeUp { node: name } => **name == *node,
            Fault::StopComponent { component: named, node: name }
            | Fault::StartComponent { component: named, node: name } => {
                *named == component && name.as_deref().is_none_or(|name| *name == *node)
            }
            _ => false,
        });
        let fault = fault.filter(|fault| latest.as_ref() == Some(fault))?;
        let verdict = Verdict::unwell(Finding::Stopped { component, node }).rooted_in(fault);
        return Some(verdict.remedy(Remedy::repair(Finding::Start { component }, start)));
    };

    if machine.machine.host_files().text(&manifest::path(component)).is_none() {
        return Some(manifest::missing(cluster, component, machine, fault, start));
    }
    if kubelet::is_running(machine) {
        return service::other_manifests(machine, component);
    }
    let verdict = Verdict::unwell(Finding::NeedsKubelet { component, node });
    Some(verdict.because_of(component_on(ComponentName::Kubelet, &host.name)))
}
