//! A Pod that is bound to a node whose kubelet does not look after it, or cannot report on it.

use podlab_cluster::{Cluster, ComponentName, Unit};
use podlab_engine::SimDuration;
use podlab_model::core::Node;
use podlab_model::node::NodeExt;
use podlab_model::time::sim_time;
use podlab_model::{Meta, Pod};
use serde_json::json;

use super::site::{age_of, field_of};
use crate::diagnosis::any_object::near_note;
use crate::diagnosis::lookup::{near_miss, node_key, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Remedy;
use crate::diagnosis::root::Culprit;
use crate::diagnosis::subject::Subject;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum ContactFinding {
        "pod-node-missing" => NoNode { node: String },
        "pod-node-off" => Off { node: String },
        "pod-kubelet-stopped" => KubeletStopped { node: String, is_running: bool },
        "pod-node-silent" => Silent { node: String, is_running: bool },
        "pod-no-runtime" => NoRuntime { node: String },
        "pod-not-taken-up" => NotTakenUp { node: String },
        "pod-status-stale" => Stale { phase: String, is_ready: bool },
        "use-node" => UseNode { node: String },
        "leave-to-scheduler" => LeaveToScheduler {},
    }
}

/// A kubelet that works hears of a new Pod much sooner.
const WATCH_MAX: SimDuration = SimDuration::from_secs(10);

/// `None` while the kubelet is at work and in touch.
pub(super) fn lost(cluster: &Cluster, pod: &Pod) -> Option<Verdict> {
    let name = pod.node_name();
    let node = name.to_owned();
    let Some(host) = cluster.node(name) else { return Some(no_machine(cluster, pod)) };

    let mut sandboxes = host.machine.sandboxes_of(pod.metadata.uid());
    let is_running = sandboxes.any(|it| it.containers.values().any(|it| it.init.is_some()));
    let is_kubelet_up = cluster.components().iter().any(|state| {
        state.component == ComponentName::Kubelet && *state.node == *name && state.is_up
    });
    let object = read::<Node>(cluster, "", name);
    let ready = object.as_ref().and_then(|object| object.condition("Ready"));
    let is_silent = cluster.is_partitioned(name)
        || cluster.service_problem(name, Unit::Kubelet).is_some()
        || ready.is_some_and(|it| it.status == "Unknown");

    let finding = if !host.is_on {
        ContactFinding::Off { node }
    } else if !is_kubelet_up {
        ContactFinding::KubeletStopped { node, is_running }
    } else if is_silent {
        ContactFinding::Silent { node, is_running }
    } else if !host.machine.host_system().has_runtime() {
        ContactFinding::NoRuntime { node }
    } else {
        return None;
    };

    let stale = ContactFinding::Stale { phase: pod.phase().to_owned(), is_ready: pod.is_ready() };
    let verdict = Verdict::unwell(finding).note_if((pod.phase() == "Running").then_some(stale));
    Some(match object {
        Some(_) => verdict.because_of(node_key(name)),
        None => verdict.because_of(Subject::Machine(name.into())),
    })
}

fn no_machine(cluster: &Cluster, pod: &Pod) -> Verdict {
    let key = node_key(pod.node_name());
    let node = pod.node_name().to_owned();
    // Somebody has made a Node for which there is no computer.
    if cluster.object(&key).is_some() {
        return Verdict::unwell(ContactFinding::NotTakenUp { node }).because_of(key);
    }

    let verdict = Verdict::unwell(ContactFinding::NoNode { node });
    if Culprit::deletion(cluster, &key).is_some() {
        return verdict.because_of(key);
    }

    let field = field_of(pod, "/spec/nodeName");
    let remedy = match near_miss(cluster, &key) {
        Some(near) => {
            let advice = ContactFinding::UseNode { node: near.name.to_string() };
            Remedy::set(advice, cluster, &field, json!(&*near.name))
        }
        None => Remedy::remove(ContactFinding::LeaveToScheduler {}, cluster, &field),
    };
    verdict.note_if(near_note(cluster, &key)).at_field(field).remedy(remedy)
}

/// For a Pod that the kubelet of its node does not have.
pub(super) fn not_taken_up(cluster: &Cluster, pod: &Pod) -> Verdict {
    let finding = ContactFinding::NotTakenUp { node: pod.node_name().to_owned() };
    let scheduled = pod.condition("PodScheduled").and_then(|it| it.last_transition_time.as_ref());
    let since = scheduled.map(|at| cluster.now().since(sim_time(at.0)));

    if since.unwrap_or_else(|| age_of(cluster, pod)) < WATCH_MAX {
        return Verdict::progressing(finding);
    }
    Verdict::unwell(finding).because_of(node_key(pod.node_name()))
}
