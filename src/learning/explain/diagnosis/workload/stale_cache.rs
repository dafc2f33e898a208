//! A controller manager whose cache differs from etcd for good, as after a restore of etcd that did
//! not bump the revision.

use podlab_cluster::{Cluster, ComponentName};
use podlab_engine::{Cause, SimDuration};
use podlab_model::apps::ReplicaSet;
use podlab_model::{Meta, Object, ObjectKey, Pod};

use super::controller;
use super::pods::{self, Pods};
use crate::CauseVerb;
use crate::diagnosis::lookup::pod_key;
use crate::diagnosis::message::findings;
use crate::diagnosis::refusal::written_at;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Remedy, Subject};

findings! {
    enum Finding {
        "stale-cache-counts" => Counts { object: ObjectKey, believed_wanted: usize, believed: usize, wanted: usize, pods: usize },
        "stale-cache-object" => Outdated { object: ObjectKey },
        "stale-cache-ahead" => Ahead { seen: u64, revision: u64 },
        "stale-cache-missed" => Missed {},
        "stale-cache-restart" => Restart {},
    }
}

/// A watch that works delivers a change much sooner, even if it has to connect again.
const LAG_MAX: SimDuration = SimDuration::from_secs(45);
/// A remedy visits no more machines than this.
const MACHINES_MAX: usize = 10;
/// The kubelet looks at its manifests every 20 seconds. Source: its `fileCheckFrequency`.
const RESTART_STATIC_PODS: &str = "cd /etc/kubernetes/manifests; \
    mv kube-controller-manager.yaml kube-scheduler.yaml ..; sleep 20; mv ../kube-*.yaml .";

/// Adds to a symptom what the controller believes; `None` if that is what etcd has.
pub(super) fn examine(
    cluster: &Cluster,
    object: &Object,
    pods: &Pods,
    symptom: &Verdict,
) -> Option<Verdict> {
    let caches = cluster.leading_manager().filter(|manager| manager.leads())?.caches();
    let is_ahead = caches.revision() > cluster.revision();
    let key = object.key();
    let believed = caches.store(key.kind)?.get(&key.namespace, &key.name);

    let uid = object.meta().uid();
    let sets = caches.controlled_by::<ReplicaSet>(uid).map(|set| set.metadata.uid());
    let believed_pods = sets.chain([uid]).flat_map(|owner| caches.controlled_by::<Pod>(owner));
    let believed_pods = Pods(believed_pods.cloned().collect());

    let unknown =
        pods.0.iter().find(|pod| caches.get::<Pod>(&key.namespace, pod.metadata.name()).is_none());
    let phantom = believed_pods.0.iter().find(|pod| cluster.object(&pod_key(pod)).is_none());
    let is_outdated = believed.is_none_or(|it| it.meta().revision() != object.meta().revision());
    let mut differing = unknown
        .into_iter()
        .chain(phantom)
        .map(|pod| pod_key(pod))
        .chain(is_outdated.then(|| key.clone()));
    let is_stale =
        differing.any(|key| is_ahead || cluster.now().since(written_at(cluster, &key)) > LAG_MAX);
    if !is_stale || !caches.have_synced() || !controller::is_running(cluster) {
        return None;
    }

    let belief = match (believed.and_then(pods::replicas), pods::replicas(object)) {
        (Some(believed_wanted), Some(wanted)) => Finding::Counts {
            object: key,
            believed_wanted,
            believed: believed_pods.active(),
            wanted,
            pods: pods.active(),
        },
        _ => Finding::Outdated { object: key },
    };
    let reason = if is_ahead {
        Finding::Ahead { seen: caches.revision(), revision: cluster.revision() }
    } else {
        Finding::Missed {}
    };

    let manager =
        Subject::Component { component: ComponentName::KubeControllerManager, node: None };
    let verdict = controller::unwell(symptom).then(manager, belief).note(reason);
    let verdict = verdict.remedy(restart(cluster));
    Some(match restore(cluster) {
        Some(culprit) => verdict.rooted_in(culprit),
        None => verdict,
    })
}

/// The command, if it was given to ssh, or else the stop of etcd by which it took effect.
fn restore(cluster: &Cluster) -> Option<Culprit> {
    let is_stop = |cause: &Cause| {
        CauseVerb::Stop.is_of(cause) && *cause.actor == *ComponentName::Etcd.as_str()
    };
    Culprit::command(cluster, &["snapshot", "restore"])
        .or_else(|| Culprit::action(cluster, &is_stop))
}

/// Source: "Operating etcd clusters for Kubernetes", which advises this after a restore.
fn restart(cluster: &Cluster) -> Remedy {
    let masters = cluster.control_plane_nodes().iter().filter(|node| node.is_on);
    let masters: Vec<&str> = masters.map(|node| &*node.name).collect();
    let has_machines = masters.iter().all(|name| cluster.node(name).is_some());
    if !has_machines || cluster.nodes().len() > MACHINES_MAX {
        return Remedy::advice(Finding::Restart {});
    }

    let nodes = cluster.nodes().iter().filter(|node| node.is_on);
    let nodes: Vec<&str> = nodes.map(|node| &*node.name).collect();
    let commands = format!(
        "for node in {}; do ssh $node '{RESTART_STATIC_PODS}'; done\n\
         for node in {}; do ssh $node systemctl restart kubelet; done",
        masters.join(" "),
        nodes.join(" ")
    );
    Remedy::commands(Finding::Restart {}, commands)
}
