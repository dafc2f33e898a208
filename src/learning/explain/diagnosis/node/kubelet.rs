//! The kubelet of a machine: whether it runs, and whether the API hears it.

use std::sync::Arc;

use podlab_cluster::{Cluster, ClusterNode, ComponentName, ControlPlaneProblem, Unit};

use super::host::{anywhere, is_reachable, machine, ssh, stop_of};
use super::service;
use crate::diagnosis::control_plane::{self, certificates, skew};
use crate::diagnosis::lookup::node_key;
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Remedy};

findings! {
    enum Finding {
        "kubelet-healthy" => Healthy { node: Arc<str>, version: String },
        "kubelet-all-healthy" => AllHealthy { count: usize },
        "kubelet-machine-down" => MachineDown { node: Arc<str> },
        "kubelet-stopped" => Stopped { node: Arc<str> },
        "kubelet-node-deleted" => NodeDeleted { node: Arc<str> },
        "kubelet-restart" => Restart {},
        "kubelet-start" => Start {},
        "kubelet-without-api" => WithoutApi { node: Arc<str> },
    }
}

pub(in crate::diagnosis) fn examine(cluster: &Cluster, host: &ClusterNode) -> Verdict {
    let node = Arc::clone(&host.name);
    if !is_reachable(cluster, &node) {
        return Verdict::unwell(Finding::MachineDown { node }).because_of(machine(&host.name));
    }

    let version = host.config.version.to_string();
    silence(cluster, host)
        .or_else(|| unregistered(cluster, &host.name))
        .or_else(|| skew::problem(cluster, ComponentName::Kubelet, &host.name))
        .unwrap_or_else(|| Verdict::healthy(Finding::Healthy { node, version }))
}

/// One kubelet that is unwell speaks for all.
pub(in crate::diagnosis) fn examine_all(cluster: &Cluster) -> Verdict {
    let hosts = cluster.nodes();
    let down = hosts.iter().find(|host| {
        !is_running(host)
            || !is_reachable(cluster, &host.name)
            || cluster.service_problem(&host.name, Unit::Kubelet).is_some()
    });
    let named = cluster.control_plane_problems().iter().find_map(|problem| {
        let (_, component, node) = ControlPlaneProblem::subject(problem);
        cluster.node(node).filter(|_| component == ComponentName::Kubelet.as_str())
    });

    let without_api = hosts.first().filter(|_| !control_plane::has_api(cluster));
    match down.or(without_api).map(Arc::as_ref).or(named) {
        Some(host) => examine(cluster, host),
        None => Verdict::healthy(Finding::AllHealthy { count: hosts.len() }),
    }
}

pub(in crate::diagnosis) fn is_running(host: &ClusterNode) -> bool {
    host.is_on && host.machine.host_system().kubelet.is_some_and(|service| service.is_running)
}

/// Why the reports of a kubelet do not arrive, although its machine can be reached.
pub(super) fn silence(cluster: &Cluster, host: &ClusterNode) -> Option<Verdict> {
    if let Some(verdict) = super::setup::bare(cluster, &host.name) {
        return Some(verdict);
    }

    let node = Arc::clone(&host.name);
    if let Some(verdict) = service::problem(cluster, &node, Unit::Kubelet) {
        return Some(verdict);
    }
    if !is_running(host) {
        let remedy = Remedy::commands(Finding::Start {}, ssh(&node, "systemctl start kubelet"));
        let stop = stop_of(cluster, ComponentName::Kubelet, &node).map(Culprit::Action);
        return Some(Verdict::unwell(Finding::Stopped { node }).blame(stop).remedy(remedy));
    }

    if !control_plane::has_api(cluster) {
        let verdict = Verdict::unwell(Finding::WithoutApi { node });
        return Some(verdict.because_of(anywhere(ComponentName::KubeApiserver)));
    }
    certificates::problem(cluster, ComponentName::Kubelet, &node)
}

/// A Node that was deleted although its kubelet runs, which registers only when it starts.
pub(in crate::diagnosis) fn unregistered(cluster: &Cluster, name: &str) -> Option<Verdict> {
    let key = node_key(name);
    cluster.node(name).filter(|host| is_running(host) && cluster.object(&key).is_none())?;

    let remedy = Remedy::commands(Finding::Restart {}, ssh(name, "systemctl restart kubelet"));
    let verdict = Verdict::unwell(Finding::NodeDeleted { node: name.into() });
    Some(verdict.rooted_in(Culprit::deletion(cluster, &key)?).remedy(remedy))
}
