//! The Pods of a workload: how many of them work, and which one to ask why the others do not.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::SimDuration;
use podlab_model::{Meta, Object, ObjectKey, Pod};

use crate::diagnosis::examine::examine;
use crate::diagnosis::lookup::{in_namespace, kubectl, pod_key};
use crate::diagnosis::message::findings;
use crate::diagnosis::pod::with_trouble_of;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Field, Health, Remedy};

findings! {
    enum Finding {
        "workload-ready" => Ready { object: ObjectKey, ready: usize },
        "workload-only-looks-ready" => OnlyLooksReady { object: ObjectKey },
        "workload-short" => Short { object: ObjectKey, ready: usize, wanted: usize },
        "workload-surplus" => Surplus { object: ObjectKey, pods: usize, wanted: usize },
        "workload-zero" => Zero { object: ObjectKey },
        "workload-scale-up" => ScaleUp {},
        "workload-status-stale" => StatusStale { claimed: usize },
        "workload-on-delete" => OnDelete { object: ObjectKey, old: usize },
        "workload-delete-old" => DeleteOld {},
    }
}

/// A remedy names no more Pods than this.
const NAMED_MAX: usize = 10;
/// Most Pods are ready within this time.
const STARTING_TIME: SimDuration = SimDuration::from_secs(60);

#[derive(Clone, Default)]
pub(super) struct Pods(pub(super) Vec<Arc<Pod>>);

impl Pods {
    /// The Pods that one of these objects controls, also those that have ended.
    pub(super) fn controlled_by(cluster: &Cluster, namespace: &str, uids: &[&str]) -> Self {
        let mut pods = in_namespace::<Pod>(cluster, namespace);
        pods.retain(|pod| pod.metadata.controller().is_some_and(|it| uids.contains(&&*it.uid)));
        Self(pods)
    }

    pub(super) fn of(cluster: &Cluster, owner: &Object) -> Self {
        Self::controlled_by(cluster, owner.namespace(), &[owner.meta().uid()])
    }

    pub(super) fn only(&self, is_wanted: &dyn Fn(&Pod) -> bool) -> Self {
        Self(self.0.iter().filter(|pod| is_wanted(pod)).cloned().collect())
    }

    /// Those that have neither ended nor been deleted.
    pub(super) fn active(&self) -> usize {
        self.0.iter().filter(|pod| pod.is_active()).count()
    }

    pub(super) fn ready(&self, cluster: &Cluster) -> usize {
        self.0.iter().filter(|pod| works(cluster, pod)).count()
    }

    /// Of the active Pods that do not work, the one that has had the most time.
    pub(super) fn unready(&self, cluster: &Cluster) -> Option<&Arc<Pod>> {
        let unready = self.0.iter().filter(|pod| pod.is_active() && !works(cluster, pod));
        unready.min_by_key(|pod| pod.metadata.created_at())
    }

    pub(super) fn terminating(&self) -> Option<&Arc<Pod>> {
        self.0.iter().find(|pod| pod.metadata.is_terminating() && !pod.is_terminal())
    }
}

/// A Pod stays Ready for most of a minute after its machine has gone.
pub(super) fn works(cluster: &Cluster, pod: &Pod) -> bool {
    let node = pod.node_name();
    let is_lost = cluster.node(node).is_some_and(|it| !it.is_on || cluster.is_partitioned(node));
    pod.is_active() && pod.is_ready() && !is_lost
}

/// Whether a Pod that does not work is past merely starting. Only then is a rollout worth undoing.
pub(super) fn is_in_trouble(cluster: &Cluster, pod: &Pod) -> bool {
    cluster.now().since(pod.metadata.created_at()) > STARTING_TIME
        || examine(cluster, &pod_key(pod).into()).health == Health::Unwell
}

/// A number of a spec or a status, which validation keeps from being negative.
pub(super) fn count(number: i32) -> usize {
    usize::try_from(number).unwrap_or(0)
}

/// `spec.replicas`; `None` for a kind without it.
pub(super) fn replicas(object: &Object) -> Option<usize> {
    let replicas = match object {
        Object::Deployment(it) => it.spec.as_ref()?.replicas,
        Object::ReplicaSet(it) => it.spec.as_ref()?.replicas,
        Object::ReplicationController(it) => it.spec.as_ref()?.replicas,
        Object::StatefulSet(it) => it.spec.as_ref()?.replicas,
        _ => return None,
    };
    Some(count(replicas.unwrap_or(1)))
}

/// It is healthy unless a Pod is in a trouble that its status does not show.
pub(super) fn all_ready(cluster: &Cluster, object: &Object, pods: &Pods, ready: usize) -> Verdict {
    let verdict = Verdict::healthy(Finding::Ready { object: object.key(), ready });
    let mut verdict =
        with_trouble_of(cluster, &pods.0, super::controller::with_warning(cluster, verdict));
    if verdict.health == Health::Unwell {
        verdict.finding = Finding::OnlyLooksReady { object: object.key() }.into();
    }
    verdict
}

/// It counts as progressing until something is found to be in its way.
pub(super) fn short(cluster: &Cluster, object: &Object, pods: &Pods, wanted: usize) -> Verdict {
    let ready = pods.ready(cluster);
    if ready >= wanted && pods.active() > wanted {
        let pods = pods.active();
        return Verdict::progressing(Finding::Surplus { object: object.key(), pods, wanted });
    }

    let claimed = pods.0.iter().filter(|pod| pod.is_active() && pod.is_ready()).count();
    let note = (claimed > ready).then_some(Finding::StatusStale { claimed });
    Verdict::progressing(Finding::Short { object: object.key(), ready, wanted }).note_if(note)
}

pub(super) fn scaled_to_zero(object: &Object) -> Verdict {
    let key = object.key();
    let command = format!("{} --replicas=1", kubectl("scale", &key));
    Verdict::unwell(Finding::Zero { object: key.clone() })
        .at_field(Field::new(&key, "/spec/replicas"))
        .remedy(Remedy::commands(Finding::ScaleUp {}, command))
}

/// With the strategy `OnDelete`, these Pods keep the old template.
pub(super) fn kept_until_deleted(object: &Object, old: &Pods) -> Verdict {
    let key = object.key();
    let commands: Vec<_> = old.0.iter().map(|pod| kubectl("delete", &pod_key(pod))).collect();
    let remedy = match commands.len() {
        ..=NAMED_MAX => Remedy::commands(Finding::DeleteOld {}, commands.join("\n")),
        _ => Remedy::advice(Finding::DeleteOld {}),
    };

    Verdict::unwell(Finding::OnDelete { object: key.clone(), old: old.0.len() })
        .at_field(Field::new(&key, "/spec/updateStrategy/type"))
        .remedy(remedy)
}
