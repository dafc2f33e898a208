//! The Node object: whether its heartbeats arrive, what its status says, and what keeps Pods away.

use podlab_cluster::{Cluster, ClusterNode, ComponentName};
use podlab_controllers::node_lifecycle::health::{MONITOR_GRACE, renew_time};
use podlab_engine::SimDuration;
use podlab_model::coordination::Lease;
use podlab_model::core::{Node, Taint};
use podlab_model::node::NodeExt;
use podlab_model::well_known::{NOT_READY_TAINT, OUT_OF_SERVICE_TAINT, UNREACHABLE_TAINT};
use podlab_model::{Meta, time};

use super::host::{anywhere, component_on, is_reachable, machine};
use super::{kube_proxy, kubelet, machine as computer, plugin};
use crate::diagnosis::lookup::{kubectl, node_key, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Field, Health, Remedy, control_plane};

findings! {
    enum Finding {
        "node-healthy" => Healthy { node: String, pods: usize },
        "node-repels" => Repels { taints: Vec<String> },
        "node-without-machine" => WithoutMachine { node: String },
        "node-delete" => Delete {},
        "node-looks-ready" => LooksReady { node: String, grace: SimDuration },
        "node-stays-ready" => StaysReady { node: String },
        "node-silent" => Silent { node: String },
        "node-last-heartbeat" => LastHeartbeat { node: String, ago: SimDuration },
        "node-evicts-later" => EvictsLater { node: String },
        "node-not-ready" => NotReady { node: String },
        "node-without-range" => WithoutRange { node: String },
        "node-becoming-ready" => BecomingReady { node: String, message: String },
        "node-under-pressure" => UnderPressure { node: String, condition: &'static str },
        "node-pressure-over" => PressureOver {
            node: String,
            condition: &'static str,
            period: SimDuration,
        },
        "node-machine-unwell" => MachineUnwell { node: String },
        "node-component-unwell" => ComponentUnwell { node: String, component: ComponentName },
        "node-cordoned" => Cordoned { node: String },
        "node-uncordon" => Uncordon {},
        "node-taint-stays" => TaintStays { node: String, taint: String },
        "node-evicting-taint" => EvictingTaint { node: String, taint: String },
        "node-untaint" => Untaint {},
    }
}

const PRESSURES: [&str; 3] = ["MemoryPressure", "DiskPressure", "PIDPressure"];

pub(in crate::diagnosis) fn examine(cluster: &Cluster, node: &Node) -> Verdict {
    let name = node.metadata.name();
    let Some(host) = cluster.node(name) else {
        let key = node_key(name);
        return Verdict::unwell(Finding::WithoutMachine { node: name.into() })
            .at_field(Field::new(&key, "/metadata/name"))
            .remedy(Remedy::advice(Finding::Delete {}));
    };

    silent(cluster, node, host)
        .or_else(|| not_ready(cluster, node, host))
        .or_else(|| unwell_machine(cluster, node))
        .or_else(|| evicting_taint(node, host))
        .or_else(|| cordoned(node))
        .or_else(|| unwell_component(cluster, host))
        .or_else(|| aftermath(node, host))
        .unwrap_or_else(|| healthy(cluster, node))
}

/// The heartbeats do not arrive, whether or not the status says so yet.
fn silent(cluster: &Cluster, node: &Node, host: &ClusterNode) -> Option<Verdict> {
    let name = &*host.name;
    let suspect = if is_reachable(cluster, name) {
        kubelet::silence(cluster, host)?;
        component_on(ComponentName::Kubelet, name)
    } else {
        machine(name)
    };

    // It is the controller manager that marks a Node whose heartbeats have stopped.
    let is_watched = control_plane::works(cluster, ComponentName::KubeControllerManager);
    let finding = match (node.is_ready(), is_watched) {
        (true, true) => Finding::LooksReady { node: name.into(), grace: MONITOR_GRACE },
        (true, false) => Finding::StaysReady { node: name.into() },
        (false, _) => Finding::Silent { node: name.into() },
    };

    let lease = read::<Lease>(cluster, "kube-node-lease", name);
    let renewed = lease.as_deref().and_then(renew_time).map(|at| time::sim_time(at.0));
    let heartbeat = renewed
        .map(|at| Finding::LastHeartbeat { node: name.into(), ago: cluster.now().since(at) });
    let is_evicting = node.taints().iter().any(is_lifecycle_eviction);
    let verdict = Verdict::unwell(finding).note_if(heartbeat).because_of(suspect);
    Some(verdict.note_if(is_evicting.then_some(Finding::EvictsLater { node: name.into() })))
}

fn not_ready(cluster: &Cluster, node: &Node, host: &ClusterNode) -> Option<Verdict> {
    if node.is_ready() {
        return None;
    }

    let name = &*host.name;
    let has_range = node.spec.as_ref().is_some_and(|spec| spec.pod_cidr.is_some());
    if !has_range && plugin::problem(cluster, host).is_none() {
        let verdict = Verdict::progressing(Finding::WithoutRange { node: name.into() });
        return Some(verdict.because_of(anywhere(ComponentName::KubeControllerManager)));
    }
    if computer::problem(cluster, name).is_some() {
        let verdict = Verdict::unwell(Finding::NotReady { node: name.into() });
        return Some(verdict.because_of(machine(name)));
    }

    let message = node.condition("Ready").and_then(|ready| ready.message.clone());
    let message = message.unwrap_or_default();
    Some(Verdict::progressing(Finding::BecomingReady { node: name.into(), message }))
}

fn unwell_machine(cluster: &Cluster, node: &Node) -> Option<Verdict> {
    let name = node.metadata.name();
    computer::problem(cluster, name)?;

    let finding = match pressure_of(node) {
        Some(condition) => Finding::UnderPressure { node: name.into(), condition },
        None => Finding::MachineUnwell { node: name.into() },
    };
    Some(Verdict::unwell(finding).because_of(machine(name)))
}

fn pressure_of(node: &Node) -> Option<&'static str> {
    PRESSURES.into_iter().find(|type_| node.condition(type_).is_some_and(|it| it.status == "True"))
}

/// A taint with which the node has registered is its purpose, and no fault.
fn evicting_taint(node: &Node, host: &ClusterNode) -> Option<Verdict> {
    let (index, taint) = node.taints().iter().enumerate().find(|(_, taint)| {
        let is_own = host.config.taints.iter().any(|own| own.key == taint.key);
        let is_harsh = taint.effect == "NoExecute" || taint.key == OUT_OF_SERVICE_TAINT;
        is_harsh && !is_own && !is_lifecycle_eviction(taint)
    })?;

    let key = node_key(&host.name);
    let command = format!("kubectl taint node {} {}:{}-", host.name, taint.key, taint.effect);
    let finding = Finding::EvictingTaint { node: host.name.to_string(), taint: text_of(taint) };
    let verdict = Verdict::unwell(finding).remedy(Remedy::commands(Finding::Untaint {}, command));
    Some(verdict.at_field(Field::new(&key, format!("/spec/taints/{index}"))))
}

fn cordoned(node: &Node) -> Option<Verdict> {
    if !node.is_unschedulable() {
        return None;
    }

    let key = node_key(node.metadata.name());
    let verdict = Verdict::unwell(Finding::Cordoned { node: key.name.to_string() })
        .at_field(Field::new(&key, "/spec/unschedulable"))
        .remedy(Remedy::commands(Finding::Uncordon {}, kubectl("uncordon", &key)));
    Some(verdict)
}

/// What else should run on the machine.
fn unwell_component(cluster: &Cluster, host: &ClusterNode) -> Option<Verdict> {
    let name = &*host.name;
    let component = if kubelet::examine(cluster, host).health == Health::Unwell {
        ComponentName::Kubelet
    } else if kube_proxy::stopped(cluster, host).is_some() {
        ComponentName::KubeProxy
    } else {
        control_plane::broken_on(cluster, name)?
    };

    let suspect = component_on(component, name);
    let finding = Finding::ComponentUnwell { node: name.into(), component };
    Some(Verdict::unwell(finding).because_of(suspect))
}

/// What a problem that is over has left in the Node.
fn aftermath(node: &Node, host: &ClusterNode) -> Option<Verdict> {
    let name = host.name.to_string();
    if let Some(condition) = pressure_of(node) {
        let period = host.config.settings.pressure_transition;
        return Some(Verdict::progressing(Finding::PressureOver { node: name, condition, period }));
    }

    let taint = node.taints().iter().find(|taint| is_lifecycle(taint))?;
    let verdict = Verdict::progressing(Finding::TaintStays { node: name, taint: text_of(taint) });
    Some(verdict.because_of(anywhere(ComponentName::KubeControllerManager)))
}

fn healthy(cluster: &Cluster, node: &Node) -> Verdict {
    let name = node.metadata.name();
    let pods = cluster.pods_on(name).iter().filter(|pod| !pod.is_terminal()).count();
    let taints: Vec<String> = node.taints().iter().map(text_of).collect();
    let repels = (!taints.is_empty()).then_some(Finding::Repels { taints });
    Verdict::healthy(Finding::Healthy { node: name.into(), pods }).note_if(repels)
}

/// Whether the node lifecycle controller sets and removes it.
fn is_lifecycle(taint: &Taint) -> bool {
    [NOT_READY_TAINT, UNREACHABLE_TAINT].contains(&taint.key.as_str())
}

fn is_lifecycle_eviction(taint: &Taint) -> bool {
    is_lifecycle(taint) && taint.effect == "NoExecute"
}

fn text_of(taint: &Taint) -> String {
    match taint.value.as_deref() {
        None | Some("") => format!("{}:{}", taint.key, taint.effect),
        Some(value) => format!("{}={value}:{}", taint.key, taint.effect),
    }
}
