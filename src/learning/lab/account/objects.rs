//! The objects that an account keeps an eye on, and what they say about health and waits.

use std::sync::Arc;

use serde_json::Value;

use podlab_apiserver::{Stored, storage_key};
use podlab_cluster::{Cluster, ComponentName, is_system_namespace};
use podlab_controllers::node_lifecycle::health::MONITOR_GRACE;
use podlab_engine::{SimDuration, SimTime, Sort, SortedMap, SortedSet};
use podlab_etcd::Revision;
use podlab_model::core::Node;
use podlab_model::discovery::EndpointSlice;
use podlab_model::node::NodeExt;
use podlab_model::time::sim_time;
use podlab_model::toleration::tolerates;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};
use podlab_scenario::failure::{budgets_of, is_of_application, workload_of};

use super::fact::Fact;

const KEPT: [Kind; 5] =
    [Kind::Pod, Kind::Node, Kind::Deployment, Kind::StatefulSet, Kind::EndpointSlice];
/// Only the changes of these matter.
const PASSING: [Kind; 3] = [Kind::Event, Kind::PersistentVolumeClaim, Kind::PersistentVolume];

/// One write to the store.
pub(super) struct Write {
    pub(super) at: SimTime,
    revision: Revision,
    /// `None` for a creation.
    pub(super) old: Option<Object>,
    /// `None` for a deletion.
    pub(super) new: Option<Object>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Objects {
    revision: u64,
    pods: SortedMap<ObjectKey, Arc<Pod>>,
    /// The Pods that were deleted since the last observation, of which the trace may still speak.
    just_deleted: SortedMap<ObjectKey, Arc<Pod>>,
    nodes: SortedMap<Arc<str>, Arc<Node>>,
    /// By Service and by the name of its slice.
    ready_endpoints: SortedMap<ObjectKey, SortedMap<String, usize>>,
    /// The workloads of the application that run in a namespace of the cluster.
    lodgers: SortedSet<ObjectKey>,
    /// Workloads that lack Pods, Services without endpoints, and Pods that nothing replaces.
    unwell: SortedMap<ObjectKey, Lack>,
    /// What is unwell without the failure too is not its fault.
    pub(super) excused: SortedSet<ObjectKey>,
}

/// How far a workload is from what it should be. Other objects are simply well or not.
#[derive(Clone, Debug, Default)]
struct Lack {
    unavailable: i64,
    /// Its Pods that are not of the newest template, whether they exist or not.
    outdated: i64,
    spec: Value,
}

impl Lack {
    /// `None` if it has all its Pods, of the newest template, and no others.
    fn of(workload: &Object) -> Option<Self> {
        let mut value = workload.to_value();
        // The API leaves out a count of zero.
        let count = |part: &str, name: &str| value[part][name].as_i64().unwrap_or(0);
        let wanted = count("spec", "replicas");
        let counts @ [existing, updated, available] =
            ["replicas", "updatedReplicas", "availableReplicas"].map(|it| count("status", it));

        let is_rolled_out = counts == [wanted; 3]
            && count("status", "observedGeneration") >= count("metadata", "generation");
        (!is_rolled_out).then(|| Self {
            unavailable: wanted - available,
            outdated: wanted.max(existing) - updated,
            spec: value["spec"].take(),
        })
    }

    /// Another `spec` that is not reached either is a failure of its own.
    fn exceeds(&self, other: &Self) -> bool {
        self.unavailable > other.unavailable
            || self.outdated > other.outdated
            || self.spec != other.spec
    }
}

impl Objects {
    pub(super) fn of(cluster: &Cluster) -> Self {
        let mut objects = Self { revision: cluster.revision(), ..Self::default() };
        for object in KEPT.into_iter().flat_map(|kind| cluster.objects(kind)) {
            objects.put(&object);
        }
        objects.excused = objects.all_unwell().cloned().collect();
        objects
    }

    /// The writes since the last call, oldest first. Each has to be [applied](Self::apply).
    pub(super) fn take_writes(&mut self, cluster: &Cluster) -> Vec<Write> {
        self.just_deleted.clear();
        let Some(store) = cluster.store().filter(|it| it.revision().0 != self.revision) else {
            return Vec::new();
        };

        // After a compaction or a restore the changes are lost, and any watcher has to list anew.
        let from = Revision(self.revision + 1);
        if from < store.compacted() || store.revision() < from {
            *self = Self { excused: self.excused.clone(), ..Self::of(cluster) };
            return Vec::new();
        }
        self.revision = store.revision().0;

        let mut writes = Vec::new();
        for kind in KEPT.into_iter().chain(PASSING) {
            let range = storage_key::range(kind, "");
            for event in store.events(&range, from).expect("they are not compacted") {
                let cause =
                    event.current.as_ref().and_then(|it| cluster.trace().get(it.value.cause()));
                let [old, new] =
                    [&event.previous, &event.current].map(|it| Stored::read(it.as_ref()?));
                let at = cause.map_or(cluster.now(), |cause| cause.at);
                writes.push(Write { at, revision: event.revision, old, new });
            }
        }
        writes.stable_sort_by_key(|write| write.revision);
        writes
    }

    pub(super) fn apply(&mut self, write: &Write) {
        match (&write.old, &write.new) {
            (_, Some(object)) => self.put(object),
            (Some(object), None) => self.remove(object),
            (None, None) => {}
        }
    }

    fn put(&mut self, object: &Object) {
        if let Some(pod) = object.get::<Pod>() {
            self.pods.insert(object.key(), Arc::clone(pod));
            if pod.metadata.controller().is_none() {
                self.judge(object.key(), pod.is_ready() || !is_meant_to_last(pod));
            }
        } else if let Some(node) = object.get::<Node>() {
            self.nodes.insert(object.name().into(), Arc::clone(node));
        } else if let Some(service) = service_of(object) {
            let slices = self.ready_endpoints.entry(service.clone()).or_default();
            slices.insert(object.name().to_owned(), ready_pods(object).len());
            self.judge(service.clone(), self.endpoints_of(&service) > 0);
        } else if matches!(object.kind(), Kind::Deployment | Kind::StatefulSet) {
            if is_of_application(object) && is_system_namespace(object.namespace()) {
                self.lodgers.insert(object.key());
            }
            match Lack::of(object).filter(|_| is_of_application(object)) {
                Some(lack) => _ = self.unwell.insert(object.key(), lack),
                None => self.judge(object.key(), true),
            }
        }
    }

    fn remove(&mut self, object: &Object) {
        if let Some(pod) = self.pods.remove(&object.key()) {
            self.judge(
                object.key(),
                pod.metadata.controller().is_some() || !is_meant_to_last(&pod),
            );
            self.just_deleted.insert(object.key(), pod);
        } else if object.kind() == Kind::Node {
            self.nodes.remove(object.name());
        } else if let Some(service) = service_of(object) {
            let slices = self.ready_endpoints.entry(service.clone()).or_default();
            slices.remove(object.name());
            let is_deleted = slices.is_empty();
            self.judge(service.clone(), is_deleted || self.endpoints_of(&service) > 0);
        } else {
            self.judge(object.key(), true);
        }
    }

    fn judge(&mut self, key: ObjectKey, is_well: bool) {
        if is_well {
            self.unwell.remove(&key);
            self.excused.remove(&key);
        } else {
            self.unwell.insert(key, Lack::default());
        }
    }

    /// Counts a workload as hit by the failure, even if it was not well before.
    pub(super) fn blame(&mut self, key: &ObjectKey) {
        self.excused.remove(key);
    }

    /// Excuses what is no worse off than in the control, and nothing else.
    pub(super) fn excuse_like(&mut self, control: &Self) {
        let is_no_worse = |(key, lack): &(&ObjectKey, &Lack)| {
            control.unwell.get(*key).is_some_and(|anyway| !lack.exceeds(anyway))
        };
        self.excused = self.unwell.iter().filter(is_no_worse).map(|(key, _)| key.clone()).collect();
    }

    /// Those for which the failure is to blame.
    pub(super) fn unwell(&self) -> impl Iterator<Item = &ObjectKey> {
        self.all_unwell().filter(|key| !self.excused.contains(*key))
    }

    pub(super) fn all_unwell(&self) -> impl Iterator<Item = &ObjectKey> {
        self.unwell.keys()
    }

    pub(super) fn has_unwell(&self) -> bool {
        !self.unwell.is_empty()
    }

    pub(super) fn unready_pods(&self) -> SortedSet<ObjectKey> {
        self.pods.iter().filter(|(_, pod)| !pod.is_ready()).map(|(key, _)| key.clone()).collect()
    }

    pub(super) fn pod(&self, key: &ObjectKey) -> Option<&Arc<Pod>> {
        self.pods.get(key).or_else(|| self.just_deleted.get(key))
    }

    pub(super) fn pods(&self) -> impl Iterator<Item = &Arc<Pod>> {
        self.pods.values()
    }

    pub(super) fn endpoints_of(&self, service: &ObjectKey) -> usize {
        self.ready_endpoints.get(service).map_or(0, |slices| slices.values().sum())
    }

    /// A Pod on a dead node is ready in the API for a while, but does not count.
    pub(super) fn has_ready_pod(
        &self,
        cluster: &Cluster,
        workload: &ObjectKey,
        counts_leaving: bool,
    ) -> bool {
        let mut near = self.pods().filter(|pod| *pod.metadata.namespace() == *workload.namespace);
        near.any(|pod| {
            pod.is_ready()
                && (counts_leaving || !pod.metadata.is_terminating())
                && workload_of(pod) == *workload
                && cluster.is_on(pod.node_name())
        })
    }

    /// The lasting workloads of the application that have such a Pod.
    pub(super) fn serving(&self, cluster: &Cluster) -> SortedSet<ObjectKey> {
        let own = self.pods().filter(|pod| {
            !is_system_namespace(pod.metadata.namespace())
                || self.lodgers.contains(&workload_of(pod))
        });
        let up = own.filter(|pod| {
            is_meant_to_last(pod) && pod.is_ready() && cluster.is_on(pod.node_name())
        });
        up.map(|pod| workload_of(pod)).collect()
    }

    /// For how long a Pod tolerates the taints of its node; `None` if no taint will evict it.
    pub(super) fn toleration_of(&self, pod: &Pod) -> Option<Toleration> {
        let taints = self.nodes.get(pod.node_name())?.taints().iter();
        let tolerated = taints.filter(|taint| taint.effect == "NoExecute").filter_map(|taint| {
            let own = pod.spec.tolerations.iter().flatten().find(|it| tolerates(it, taint))?;
            let seconds = own.toleration_seconds?.max(0);
            let until = sim_time(taint.time_added.as_ref()?.0)
                + SimDuration::from_secs(seconds.unsigned_abs());
            Some(Toleration { seconds, until })
        });
        tolerated.min_by_key(|it| it.until)
    }

    /// A budget that wants every Pod of a workload, one of which is on a cordoned node.
    pub(super) fn blocking_budget(&self, cluster: &Cluster) -> Option<Fact> {
        let is_cordoned = |name| self.nodes.get(name).is_some_and(|it| it.is_unschedulable());
        self.pods().filter(|pod| pod.is_active() && is_cordoned(pod.node_name())).find_map(|pod| {
            let budget = budgets_of(cluster, pod).into_iter().find(|budget| {
                budget.status.as_ref().is_some_and(|it| {
                    it.current_healthy == it.expected_pods && it.desired_healthy >= it.expected_pods
                })
            })?;
            let budget = budget.metadata.shared_name();
            Some(Fact::BudgetBlocks { budget, name: workload_of(pod).name })
        })
    }

    /// The nodes that are silent, and still Ready in the API.
    pub(super) fn waits_for_heartbeats(&self, cluster: &Cluster) -> Vec<Fact> {
        let kubelets =
            cluster.components().into_iter().filter(|it| it.component == ComponentName::Kubelet);
        let silent = kubelets.filter(|it| {
            (!it.is_up || cluster.is_partitioned(&it.node))
                && self.nodes.get(&it.node).is_some_and(|node| node.is_ready())
        });
        let seconds = MONITOR_GRACE.as_secs();
        silent.map(|it| Fact::WaitsForHeartbeat { node: it.node, seconds }).collect()
    }

    /// The eviction that comes next, preferably that of the focus.
    pub(super) fn wait_for_eviction(
        &self,
        now: SimTime,
        focus: Option<&ObjectKey>,
    ) -> Option<Fact> {
        let staying = self.pods().filter(|pod| pod.is_active());
        let tolerating = staying.filter_map(|pod| Some((pod, self.toleration_of(pod)?)));
        // A taint is dated to the second, and evictions are made one after the other.
        let due = tolerating.filter(|(_, it)| now < it.until + SimDuration::from_secs(15));
        let (pod, toleration) =
            due.min_by_key(|(pod, it)| (Some(&workload_of(pod)) != focus, it.until))?;
        Some(Fact::WaitsForNode { node: pod.node_name().into(), seconds: toleration.seconds })
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Toleration {
    pub(super) seconds: i64,
    pub(super) until: SimTime,
}

pub(super) fn is_meant_to_last(pod: &Pod) -> bool {
    pod.spec.restart_policy.as_deref() == Some("Always")
}

/// The Service of an EndpointSlice. Of the cluster's own Services, applications need only DNS.
pub(super) fn service_of(object: &Object) -> Option<ObjectKey> {
    let name = object.get::<EndpointSlice>()?.metadata.label("kubernetes.io/service-name")?;
    let is_internal = matches!(object.namespace(), "kube-system" | "metallb-system");
    let matters = name == "kube-dns" || name != "kubernetes" && !is_internal;
    matters.then(|| ObjectKey::new(Kind::Service, object.namespace(), name))
}

/// Those that an EndpointSlice lists as ready.
pub(super) fn ready_pods(slice: &Object) -> Vec<ObjectKey> {
    let endpoints = slice.get::<EndpointSlice>().into_iter().flat_map(|it| &it.endpoints).flatten();
    // The API says that an endpoint without the condition counts as ready.
    let ready =
        endpoints.filter(|it| it.conditions.as_ref().and_then(|it| it.ready) != Some(false));
    let names = ready.filter_map(|endpoint| endpoint.target_ref.as_ref()?.name.as_deref());
    names.map(|name| ObjectKey::new(Kind::Pod, slice.namespace(), name)).collect()
}

/// Whether a workload has all its Pods, of the newest template, and no others.
pub(crate) fn is_rolled_out(workload: &Object) -> bool {
    Lack::of(workload).is_none()
}
