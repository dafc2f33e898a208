//! Explanations drawn from component internals: scheduling decisions, preemption, rollout status
//! and scale-down order.

use std::sync::Arc;

use podlab_controllers::replicaset::deletion_order;
use podlab_controllers::replicaset::flavor::Flavor;
use podlab_controllers::replicaset::ranking::DeletionCriterion;
use podlab_controllers::{ControllerManager, RolloutStatus, rollout_status};
use podlab_engine::SimTime;
use podlab_model::apps::ReplicaSet;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};
use podlab_scheduler::{AttemptOutcome, Counterfactual, Decision, PreemptionInfo, Scheduler};

use crate::control_plane::ControlPlane;
use crate::control_plane::node::ControlPlaneNode;
use crate::state::Cluster;

impl Cluster {
    /// The scheduler that leads, or else the first one.
    #[must_use]
    pub fn leading_scheduler(&self) -> Option<&Scheduler> {
        Some(&self.control_plane.leader(|host| host.scheduler.1.leads())?.scheduler.1)
    }

    /// The controller manager that leads, or else the first one.
    #[must_use]
    pub fn leading_manager(&self) -> Option<&ControllerManager> {
        Some(&self.control_plane.leader(|host| host.manager.1.leads())?.manager.1)
    }

    /// The scheduler's recent decision about a Pod.
    #[must_use]
    pub fn decision(&self, namespace: &str, name: &str) -> Option<&Decision> {
        self.control_plane
            .nodes
            .iter()
            .find_map(|control_plane| control_plane.scheduler.1.decision(namespace, name))
    }

    /// Changes that would make a pending Pod schedulable, found by running the filters again.
    #[must_use]
    pub fn counterfactuals(&self, pod: &Pod) -> Vec<Counterfactual> {
        let namespace = pod.metadata.namespace();
        let name = pod.metadata.name();
        self.leading_scheduler()
            .map(|scheduler| scheduler.counterfactuals(namespace, name))
            .unwrap_or_default()
    }

    /// A recent preemption in which this Pod was the preemptor or a victim, with the preemptor's
    /// name.
    #[must_use]
    pub fn recent_preemption(&self, pod: &ObjectKey) -> Option<(String, Arc<PreemptionInfo>)> {
        self.control_plane.recent_preemption(pod)
    }

    /// What the controller of a workload waits for.
    #[must_use]
    pub fn rollout_status(&self, key: &ObjectKey) -> Option<RolloutStatus> {
        rollout_status::of(key, self.leading_manager()?.caches(), self.now)
    }

    /// The Pods of a Deployment, ReplicaSet or ReplicationController (or a Pod and its siblings) in
    /// scale-down order, each with the criterion that ranks it before the next.
    #[must_use]
    pub fn deletion_order(&self, key: &ObjectKey) -> Vec<(String, Option<DeletionCriterion>)> {
        let found = self.leading_manager().zip(self.object(key));
        found.map_or_else(Vec::new, |(it, object)| rank_pods(key, &object, it, self.now))
    }
}

impl ControlPlane {
    /// The machine that is on and `leads`, or else the first one.
    fn leader(&self, leads: fn(&ControlPlaneNode) -> bool) -> Option<&ControlPlaneNode> {
        self.nodes.iter().find(|host| host.is_on && leads(host)).or(self.nodes.first())
    }

    fn recent_preemption(&self, pod: &ObjectKey) -> Option<(String, Arc<PreemptionInfo>)> {
        let name = pod.namespaced_name();
        for control_plane in self.nodes.iter() {
            for (namespace, preemptor, decision) in control_plane.scheduler.1.decisions().iter() {
                let preemptor = format!("{namespace}/{preemptor}");
                let latest = decision.attempts().rev().find_map(|attempt| match &attempt.outcome {
                    AttemptOutcome::Preempting { room: preemption, .. } => Some(preemption),
                    _ => None,
                });
                if let Some(preemption) = latest
                    && (preemptor == name
                        || preemption.victims.iter().any(|(victim, _)| *victim == name))
                {
                    return Some((preemptor, Arc::clone(preemption)));
                }
            }
        }
        None
    }
}

fn rank_pods(
    key: &ObjectKey,
    object: &Object,
    manager: &ControllerManager,
    now: SimTime,
) -> Vec<(String, Option<DeletionCriterion>)> {
    let caches = manager.caches();
    let (flavor, name) = match (key.kind, object.controller()) {
        (Kind::ReplicaSet, _) => (Flavor::ReplicaSet, key.name.to_string()),
        (Kind::ReplicationController, _) => (Flavor::ReplicationController, key.name.to_string()),
        (Kind::Pod, Some(owner)) if owner.kind == Kind::ReplicaSet.name() => {
            (Flavor::ReplicaSet, owner.name.clone())
        }
        (Kind::Pod, Some(owner)) if owner.kind == Kind::ReplicationController.name() => {
            (Flavor::ReplicationController, owner.name.clone())
        }
        (Kind::Deployment, _) => {
            // With several ReplicaSets, as during a rollout, use the largest.
            let sets = caches.controlled_by::<ReplicaSet>(object.uid());
            let largest =
                sets.max_by_key(|set| set.status.as_ref().map_or(0, |status| status.replicas));
            let Some(largest) = largest else { return Vec::new() };
            (Flavor::ReplicaSet, largest.metadata.name().to_owned())
        }
        _ => return Vec::new(),
    };

    let Some(rs) = flavor.get(caches, &key.namespace, &name) else { return Vec::new() };
    let order = deletion_order(&rs, caches, now);
    order.into_iter().map(|(pod, criterion)| (pod.metadata.name().to_owned(), criterion)).collect()
}
