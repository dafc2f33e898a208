//! kube-proxy, as a service of a machine or as a Pod.

use std::sync::Arc;

use podlab_cluster::{Cluster, ClusterNode, ComponentName};
use podlab_engine::SimDuration;
use podlab_model::{Kind, Meta, ObjectKey};

use super::host::{is_fault, is_reachable, machine, ssh, stop_of};
use crate::diagnosis::lookup::{kubectl, pod_key};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Remedy};

findings! {
    enum Finding {
        "kube-proxy-healthy" => Healthy { node: Arc<str> },
        "kube-proxy-all-healthy" => AllHealthy { count: usize },
        "kube-proxy-machine-down" => MachineDown { node: Arc<str> },
        "kube-proxy-not-running" => Stopped { node: Arc<str>, ago: SimDuration },
        "kube-proxy-start-service" => Start {},
        "kube-proxy-restart-pod" => RestartPod {},
    }
}

pub(in crate::diagnosis) fn examine(cluster: &Cluster, host: &ClusterNode) -> Verdict {
    let node = Arc::clone(&host.name);
    if !is_reachable(cluster, &node) {
        return Verdict::unwell(Finding::MachineDown { node }).because_of(machine(&host.name));
    }
    stopped(cluster, host).unwrap_or_else(|| Verdict::healthy(Finding::Healthy { node }))
}

/// One that is unwell speaks for all.
pub(in crate::diagnosis) fn examine_all(cluster: &Cluster) -> Verdict {
    let unwell = cluster.nodes().iter().find(|host| {
        cluster.network().proxy_stopped_at(&host.name).is_some()
            || !is_reachable(cluster, &host.name)
    });
    match unwell {
        Some(host) => examine(cluster, host),
        None => Verdict::healthy(Finding::AllHealthy { count: cluster.nodes().len() }),
    }
}

pub(super) fn stopped(cluster: &Cluster, host: &ClusterNode) -> Option<Verdict> {
    let name = &*host.name;
    let stopped_at = cluster.network().proxy_stopped_at(name)?;
    let ago = cluster.now().since(stopped_at);
    let verdict = Verdict::unwell(Finding::Stopped { node: name.into(), ago });
    let stop = stop_of(cluster, ComponentName::KubeProxy, name);

    if host.machine.host_system().kube_proxy.is_some() {
        let remedy = Remedy::commands(Finding::Start {}, ssh(name, "systemctl start kube-proxy"));
        return Some(verdict.blame(stop.map(Culprit::Action)).remedy(remedy));
    }

    let mut pods = cluster.pods_on(name).into_iter();
    let Some(pod) = pods.find(|pod| pod.metadata.label("k8s-app") == Some("kube-proxy")) else {
        return Some(verdict.because_of(ObjectKey::new(
            Kind::DaemonSet,
            "kube-system",
            "kube-proxy",
        )));
    };

    // A fault stops the work of the Pod, and leaves its container running.
    let fault = stop.filter(|id| {
        is_fault(cluster, *id) && cluster.trace().get(*id).is_some_and(|it| it.at == stopped_at)
    });
    Some(match fault {
        Some(fault) => verdict
            .rooted_in(Culprit::Action(fault))
            .remedy(Remedy::commands(Finding::RestartPod {}, kubectl("delete", &pod_key(&pod)))),
        None => verdict.because_of(pod_key(&pod)),
    })
}
