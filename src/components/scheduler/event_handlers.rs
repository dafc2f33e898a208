//! Handles the changes of watched objects: updates the cache and the queue, and retries Pods that a
//! change may help.
//!
//! Models `pkg/scheduler/eventhandlers.go`.

use std::sync::Arc;

use podlab_client::{Ctx, Delta};
use podlab_model::apps::ReplicaSet;
use podlab_model::core::{ContainerImage, Node, PodSpec};
use podlab_model::{Kind, Meta, Object, Pod};

use super::component::Scheduler;
use super::framework::ClusterEvent;
use super::node_info::NodeInfo;
use super::plugins::{node_declared_features, real_use};

impl Scheduler {
    pub(super) fn on_delta(&mut self, kind: Kind, delta: Delta, ctx: &mut Ctx<'_>) {
        ctx.cause = delta.cause;
        match kind {
            Kind::Pod => self.on_pod(&delta, ctx),
            Kind::Node => self.on_node(&delta, ctx),
            Kind::Namespace => match &delta.new {
                Some(object) => self.cache.snapshot.namespaces.set(object),
                None => self.cache.snapshot.namespaces.remove(delta.object().name()),
            },
            Kind::PodDisruptionBudget => match &delta.new {
                Some(object) => self.cache.snapshot.budgets.set(object),
                None => self
                    .cache
                    .snapshot
                    .budgets
                    .remove(delta.object().namespace(), delta.object().name()),
            },
            Kind::ReplicaSet if keeps_replica_set_spec(&delta) => {}
            Kind::Service | Kind::ReplicationController | Kind::ReplicaSet | Kind::StatefulSet => {
                match &delta.new {
                    Some(object) => self.cache.snapshot.workloads.set(object),
                    None => self.cache.snapshot.workloads.remove(delta.object()),
                }
            }
            _ => self.on_storage(kind, delta, ctx),
        }
    }

    /// Moves the Pods that `event` may help out of the unschedulable queue.
    pub(super) fn requeue_pods(&mut self, event: &ClusterEvent, ctx: &Ctx<'_>) {
        if self.queue.has_unschedulable() {
            self.queue.on_event(event, ctx.cause, &self.algorithm.profiles, ctx.now);
        }
    }

    /// If a Pod was replaced by another one of the same name, the old one is removed first.
    fn on_pod(&mut self, delta: &Delta, ctx: &mut Ctx<'_>) {
        let mut old = live_pod(delta.old.as_ref());
        let new = live_pod(delta.new.as_ref());

        if let (Some(before), Some(after)) = (&old, &new)
            && !before.metadata.has_same_uid(&after.metadata)
        {
            self.pod_removed(before, ctx);
            old = None;
        }

        match (old, new) {
            (None, Some(pod)) => self.pod_changed(None, pod, ctx),
            (Some(old), Some(pod)) => self.pod_changed(Some(&old), pod, ctx),
            (Some(old), None) => self.pod_removed(&old, ctx),
            (None, None) => {}
        }
    }

    fn pod_changed(&mut self, old: Option<&Arc<Pod>>, pod: Arc<Pod>, ctx: &mut Ctx<'_>) {
        if !pod.node_name().is_empty() {
            self.bound_pod_changed(old, pod, ctx);
            return;
        }

        // An assumed Pod has its node already; the API just does not show it yet.
        let info = Arc::new(self.demands.info(pod));
        if !self.is_responsible_for(&info.pod) || self.cache.is_assumed(&info.uid) {
            return;
        }

        // Nominations are read from the API too, so that a new leader knows them.
        let nominated = info.nominated_node();
        if !nominated.is_empty() {
            self.cache.snapshot.nominate(nominated, Arc::clone(&info));
        } else if old
            .is_some_and(|old| old.status.nominated_node().is_some_and(|node| !node.is_empty()))
        {
            self.cache.snapshot.withdraw(&info.uid);
        }

        self.queue.update(info, ctx.cause, &self.algorithm.profiles, ctx.now);
    }

    /// A Pod with a node counts there, whichever scheduler has put it there.
    fn bound_pod_changed(&mut self, old: Option<&Arc<Pod>>, pod: Arc<Pod>, ctx: &mut Ctx<'_>) {
        let counted = self.cache.get(pod.metadata.uid());
        let known = counted
            .filter(|(_, is_assumed)| !is_assumed)
            .map(|(known, _)| Arc::clone(&known.demand));
        // Confirmed Pods have already left the queue.
        if known.is_none() {
            self.queue.remove(pod.metadata.uid());
        }

        let info = Arc::new(match counted {
            Some((before, _)) => self.demands.renewed(before, pod),
            None => self.demands.info(pod),
        });
        // A Pod that has its node needs no nomination any more.
        self.cache.snapshot.withdraw(&info.uid);
        self.cache.confirm(Arc::clone(&info));

        // Most updates of a bound Pod are of its status, and cannot help a waiting Pod.
        let event = match old.filter(|old| !old.node_name().is_empty()) {
            None => ClusterEvent::PodAssigned(info),
            Some(old)
                if is_same(&old.spec, &info.pod.spec)
                    && old.metadata.has_same_labels(&info.pod.metadata)
                    && known.is_none_or(|known| known.requests == info.demand.requests) =>
            {
                return;
            }
            Some(old) => {
                ClusterEvent::PodUpdated(Arc::new(self.demands.info(Arc::clone(old))), info)
            }
        };
        self.requeue_pods(&event, ctx);
    }

    fn pod_removed(&mut self, pod: &Arc<Pod>, ctx: &mut Ctx<'_>) {
        let info = Arc::new(self.demands.info(Arc::clone(pod)));
        let was_waiting = self.queue.remove(&info.uid).is_some();
        let was_nominated = self.cache.snapshot.withdraw(&info.uid);
        self.cache.remove(&info.uid);
        self.cancel_binding(&info.uid);

        // A Pod that only waited in the queue held no resources.
        if !was_waiting || was_nominated {
            self.requeue_pods(&ClusterEvent::PodDeleted(info), ctx);
        }
    }

    fn is_responsible_for(&self, pod: &Pod) -> bool {
        let name = pod.spec.scheduler_name.as_deref().unwrap_or("default-scheduler");
        self.algorithm.profiles.named(name).is_some()
    }

    fn on_node(&mut self, delta: &Delta, ctx: &mut Ctx<'_>) {
        let old = delta.old.as_ref().and_then(node_info);
        let new = delta.new.as_ref().and_then(node_info);

        let event = match (old, new) {
            (old, Some(new)) => {
                let node = new.node.clone().expect("`node_info` sets it");

                // A heartbeat must neither invalidate cached results nor wake unschedulable Pods.
                if old.as_ref().is_some_and(|old| !is_relevant_change(old, &new)) {
                    self.cache.snapshot.renew_node(node);
                    return;
                }
                self.cache.snapshot.set_node(node);
                match old {
                    None => ClusterEvent::NodeAdded(new),
                    Some(old) => ClusterEvent::NodeUpdated(old, new),
                }
            }
            (Some(old), None) => {
                self.cache.snapshot.remove_node(&old.name);
                ClusterEvent::NodeDeleted
            }
            (None, None) => return,
        };

        self.requeue_pods(&event, ctx);
    }

    /// A claim, volume or other storage object has changed. That may help Pods in the queue, and
    /// those that wait for their volumes.
    fn on_storage(&mut self, kind: Kind, delta: Delta, ctx: &mut Ctx<'_>) {
        match delta.new {
            Some(object) => {
                self.cache.snapshot.volumes.set(&object);
                self.requeue_pods(&ClusterEvent::Storage(kind, object), ctx);
                self.advance_bindings(ctx);
            }
            None => self.cache.snapshot.volumes.remove(delta.object()),
        }
    }
}

/// A Pod that has ended holds no resources, so it counts as deleted.
fn live_pod(object: Option<&Object>) -> Option<Arc<Pod>> {
    object?.get::<Pod>().filter(|pod| !pod.is_terminal()).cloned()
}

/// A node without its Pods, as events carry it.
fn node_info(object: &Object) -> Option<Arc<NodeInfo>> {
    let node = object.get::<Node>()?;
    let mut info = NodeInfo::new(node.metadata.name().into());
    info.set_node(Arc::clone(node));
    Some(Arc::new(info))
}

/// True for the many changes of the status, which leave the selector as it is.
fn keeps_replica_set_spec(delta: &Delta) -> bool {
    let [old, new] =
        [&delta.old, &delta.new].map(|side| side.as_ref()?.get::<ReplicaSet>()?.spec.as_ref());
    old.zip(new).is_some_and(|(old, new)| Arc::ptr_eq(old, new))
}

/// Most specs are identical, so pointers are compared first.
fn is_same(one: &Arc<PodSpec>, other: &Arc<PodSpec>) -> bool {
    Arc::ptr_eq(one, other) || one == other
}

/// Whether a change of a node matters to the scheduler. Heartbeats do not.
fn is_relevant_change(old: &NodeInfo, new: &NodeInfo) -> bool {
    old.labels() != new.labels()
        || old.taints() != new.taints()
        || old.is_unschedulable != new.is_unschedulable
        || old.allocatable != new.allocatable
        || images(old) != images(new)
        || node_declared_features::declared(old) != node_declared_features::declared(new)
        || real_use::annotations(old) != real_use::annotations(new)
}

fn images(node: &NodeInfo) -> Option<&Vec<ContainerImage>> {
    node.node.as_ref()?.status.as_ref()?.images.as_ref()
}
