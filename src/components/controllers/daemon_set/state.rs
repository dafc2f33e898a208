//! The Pods of a DaemonSet by node, and the next steps: create missing Pods, delete surplus ones,
//! replace old revisions.
//!
//! Models `pkg/controller/daemon/daemon_controller.go`, `podsShouldBeOnNode`, and `update.go`,
//! `rollingUpdate`.

use std::sync::Arc;

use podlab_client::Caches;
use podlab_engine::{SimDuration, SimTime, Sort, SortedMap, SortedSet};
use podlab_model::apps::{DaemonSet, RollingUpdateDaemonSet};
use podlab_model::core::Node;
use podlab_model::metav1::IntOrString;
use podlab_model::{Meta, Pod, PodPhase, Selector};

use super::node::{self, NodeFit};
use super::node_groups::{Group, NodeGroups};
use super::pods;
use crate::controller_history::REVISION_LABEL;
use crate::deployment::bounds::scaled;
use crate::replicaset::status::until_available;

/// The most Pods that one sync creates or deletes. Source: `BurstReplicas`.
const BURST: usize = 250;

/// The nodes and Pods of a DaemonSet at its last sync, and what has changed since.
#[derive(Clone, Debug)]
pub struct DaemonSetState {
    set: Arc<DaemonSet>,
    now: SimTime,
    /// The hash of the current revision.
    pub hash: String,
    /// All nodes, including deleted ones that still have a Pod.
    nodes: Arc<SortedMap<Arc<str>, NodePods>>,
    pub(super) groups: Arc<NodeGroups>,
    /// The nodes to read again, each with the names of Pods that may have come to it.
    dirty: SortedMap<Arc<str>, SortedSet<String>>,
}

/// One node with the Pods of the set.
#[derive(Clone, Debug)]
pub(crate) struct NodePods {
    pub fit: NodeFit,
    /// Oldest first.
    pub pods: Vec<Arc<Pod>>,
    groups: Vec<Group>,
}

/// What one sync does.
#[derive(Clone, Debug, Default)]
pub struct Steps {
    /// The nodes that need a Pod.
    pub create: Vec<String>,
    pub delete: Vec<Arc<Pod>>,
    /// Failed Pods with their nodes. They are deleted after a back-off.
    pub failed: Vec<(Arc<Pod>, String)>,
    /// Succeeded Pods with their nodes. They are deleted, too.
    pub succeeded: Vec<(Arc<Pod>, String)>,
}

impl DaemonSetState {
    #[must_use]
    pub fn new(
        set: &Arc<DaemonSet>,
        hash: &str,
        daemons: &[Arc<Pod>],
        caches: &Caches,
        now: SimTime,
    ) -> Self {
        // Nodes without a Pod are entered too: they are where Pods may be missing.
        let mut by_node: SortedMap<&str, Vec<Arc<Pod>>> =
            caches.all::<Node>().map(|node| (node.metadata.name(), Vec::new())).collect();
        for pod in daemons {
            let Some(name) = pods::target_node(pod) else { continue };
            by_node.entry(name).or_default().push(Arc::clone(pod));
        }

        let mut state = Self {
            set: Arc::clone(set),
            now,
            hash: hash.to_owned(),
            nodes: Arc::default(),
            groups: Arc::default(),
            dirty: SortedMap::new(),
        };

        for (name, pods) in by_node {
            state.set_node(name.into(), pods, caches);
        }
        state
    }

    pub(super) fn observe_node(&mut self, name: &str) {
        self.dirty.entry(name.into()).or_default();
    }

    pub(super) fn observe_pod(&mut self, pod: &Pod) {
        if self.owns(pod) {
            let node = pods::target_node(pod).unwrap_or_default();
            self.dirty.entry(node.into()).or_default().insert(pod.metadata.name().to_owned());
        }
    }

    fn owns(&self, pod: &Pod) -> bool {
        pod.metadata.controller().is_some_and(|owner| owner.uid == self.set.metadata.uid())
    }

    /// The same as [`Self::new`], reading only what has changed; `None` if the set has changed or a
    /// Pod must be released.
    pub(super) fn refreshed(
        mut self,
        set: &DaemonSet,
        hash: &str,
        selector: &Selector,
        caches: &Caches,
        now: SimTime,
    ) -> Option<Self> {
        if self.set.metadata.uid != set.metadata.uid
            || self.set.spec != set.spec
            || self.hash != hash
        {
            return None;
        }

        // Time alone makes a ready Pod available, so these nodes are read again without an event.
        self.now = now;
        for name in self.groups.nodes(Group::BecomingAvailable) {
            self.dirty.entry(Arc::clone(name)).or_default();
        }

        for (node, mut names) in std::mem::take(&mut self.dirty) {
            let known = self.nodes.get(&node).into_iter().flat_map(|node_pods| &node_pods.pods);
            names.extend(known.map(|pod| pod.metadata.name().to_owned()));

            let current =
                names.iter().filter_map(|name| caches.get::<Pod>(set.metadata.namespace(), name));
            let mut owned: Vec<_> = current.filter(|pod| self.owns(pod)).cloned().collect();
            // A Pod that the selector no longer matches must be released, which takes a full sync.
            if !owned.iter().all(|pod| selector.matches(pod.metadata.label_map())) {
                return None;
            }

            owned.retain(|pod| pods::target_node(pod) == Some(&*node));
            self.set_node(node, owned, caches);
        }
        Some(self)
    }

    fn set_node(&mut self, name: Arc<str>, mut pods: Vec<Arc<Pod>>, caches: &Caches) {
        pods.retain(|pod| !is_held_by_finalizer(pod));
        pods.stable_sort_by_key(|pod| (pod.metadata.created_at(), pod.metadata.shared_name()));
        let node = caches.get::<Node>("", &name);
        let fit = node.map_or(NodeFit::ShouldNotRun, |node| node::fit(&self.set, node));
        let mut groups = self.groups_of(fit, &pods);
        // The status does not count the Pods of a deleted node, but a rolling update does.
        if node.is_none() && !pods.is_empty() {
            groups.retain(|group| *group != Group::Misscheduled);
            groups.push(Group::Deleted);
        }

        let nodes = Arc::make_mut(&mut self.nodes);
        let old_groups = nodes.remove(&name).map(|old| old.groups).unwrap_or_default();
        Arc::make_mut(&mut self.groups).move_node(&name, &old_groups, &groups);

        nodes.insert(name, NodePods { fit, pods, groups });
    }

    fn groups_of(&self, fit: NodeFit, pods: &[Arc<Pod>]) -> Vec<Group> {
        let is_desired = fit == NodeFit::ShouldRun;
        let Some(oldest) = pods.first() else {
            return if is_desired { vec![Group::Desired, Group::Missing] } else { Vec::new() };
        };

        // Only one Pod of each node counts: the oldest one that is bound. Source:
        // `podByCreationTimestampAndPhase`.
        let counted = pods.iter().find(|pod| pod.node().is_some()).unwrap_or(oldest);
        let may_be_deleted = !oldest.metadata.is_terminating()
            && (fit == NodeFit::ShouldNotRun || oldest.is_terminal());
        let (old, new) = self.old_and_new(pods);

        let has_active = pods.iter().any(|pod| pod.is_active());

        let memberships = [
            (Group::Desired, is_desired),
            // With a surge, the replacement does not wait until a deleted or ended Pod is gone.
            (Group::Missing, is_desired && !has_active && self.allows_surge()),
            (Group::Misscheduled, !is_desired),
            (Group::Scheduled, is_desired),
            (Group::Ready, is_desired && counted.is_ready()),
            (Group::Available, is_desired && self.is_available(counted)),
            (Group::Updated, is_desired && self.is_updated(counted)),
            (Group::Surplus, pods.len() > 1 || may_be_deleted),
            (
                Group::BecomingAvailable,
                pods.iter().any(|pod| self.until_available(pod) > Some(SimDuration::ZERO)),
            ),
            (Group::OldAvailable, new.is_none() && old.is_some_and(|old| self.is_available(old))),
            (
                Group::OldUnavailable,
                new.is_none() && old.is_some_and(|old| !self.is_available(old)),
            ),
            (Group::OldAndNew, old.is_some() && new.is_some()),
            (Group::Replacing, old.is_none() && new.is_none_or(|new| !self.is_available(new))),
        ];

        memberships
            .into_iter()
            .filter_map(|(group, is_member)| is_member.then_some(group))
            .collect()
    }

    /// The first Pod of an old revision and the first of the current one that are not being
    /// deleted.
    fn old_and_new<'p>(
        &self,
        pods: &'p [Arc<Pod>],
    ) -> (Option<&'p Arc<Pod>>, Option<&'p Arc<Pod>>) {
        let mut staying = pods.iter().filter(|pod| !pod.metadata.is_terminating());
        (
            staying.clone().find(|pod| !self.is_updated(pod)),
            staying.find(|pod| self.is_updated(pod)),
        )
    }

    fn pods_in(&self, group: Group) -> impl Iterator<Item = &[Arc<Pod>]> {
        self.groups.nodes(group).map(|name| &*self.nodes[name].pods)
    }

    fn names_in(&self, group: Group) -> impl Iterator<Item = String> {
        self.groups.nodes(group).take(BURST).map(ToString::to_string)
    }

    /// Whether a Pod has the current revision, or the current generation of the template. So a set
    /// that was created anew does not replace the first Pods of its predecessor. Source:
    /// `IsPodUpdated`.
    #[must_use]
    pub(crate) fn is_updated(&self, pod: &Pod) -> bool {
        pod.metadata.label(REVISION_LABEL) == Some(&self.hash)
            || self.set.metadata.annotation(pods::GENERATION).is_some_and(|generation| {
                pod.metadata.label(pods::GENERATION_LABEL) == Some(generation)
            })
    }

    /// The time until a Pod has been ready for `minReadySeconds`; `None` when it is not ready.
    #[must_use]
    pub(crate) fn until_available(&self, pod: &Pod) -> Option<SimDuration> {
        let min_ready = self.set.spec.as_ref().and_then(|spec| spec.min_ready_seconds).unwrap_or(0);
        until_available(pod, min_ready, self.now)
    }

    #[must_use]
    pub(crate) fn is_available(&self, pod: &Pod) -> bool {
        self.until_available(pod) == Some(SimDuration::ZERO)
    }

    /// The time until the next ready Pod becomes available.
    #[must_use]
    pub(crate) fn next_check(&self) -> Option<SimDuration> {
        let waits = self
            .pods_in(Group::BecomingAvailable)
            .flatten()
            .filter_map(|pod| self.until_available(pod));
        waits.filter(|wait| *wait > SimDuration::ZERO).min()
    }

    /// The number of nodes that should run a Pod.
    #[must_use]
    pub(crate) fn desired(&self) -> usize {
        self.groups.count(Group::Desired)
    }

    /// The steps that give every node the Pods that it should have.
    pub(super) fn placement(&self) -> Steps {
        let mut steps =
            Steps { create: self.names_in(Group::Missing).collect(), ..Steps::default() };
        for name in self.groups.nodes(Group::Surplus) {
            self.manage_node(name, &self.nodes[name], &mut steps);
        }
        steps
    }

    /// Adds the steps of a rolling update, if there are no others, and limits their number.
    pub(super) fn continue_rollout(&self, steps: &mut Steps) {
        if steps.create.is_empty() && steps.delete.is_empty() && !self.is_on_delete() {
            self.rolling_update(steps);
        }
        steps.create.truncate(BURST);
        steps.delete.truncate(BURST);
    }

    /// Deletes the surplus Pods of a node. Source: `podsShouldBeOnNode`.
    fn manage_node(&self, name: &str, node_pods: &NodePods, steps: &mut Steps) {
        let staying = node_pods.pods.iter().filter(|pod| !pod.metadata.is_terminating());
        // Pods that are bound to a deleted node are left to the Pod garbage collector.
        if node_pods.groups.contains(&Group::Deleted) {
            steps.delete.extend(staying.filter(|pod| pod.node().is_none()).cloned());
            return;
        }
        if node_pods.fit == NodeFit::ShouldNotRun {
            steps.delete.extend(staying.cloned());
            return;
        }

        let mut running = Vec::new();
        for pod in staying {
            if pod.has_phase(PodPhase::Failed) {
                steps.failed.push((Arc::clone(pod), name.to_owned()));
            } else if pod.is_terminal() {
                steps.succeeded.push((Arc::clone(pod), name.to_owned()));
            } else {
                running.push(pod);
            }
        }

        // The oldest Pod stays, and a bound one counts as older than any other.
        running.stable_sort_by_key(|pod| pod.node().is_none());
        if !self.allows_surge() {
            steps.delete.extend(running.into_iter().skip(1).cloned());
            return;
        }

        // With a surge, one old Pod may stay while it is ready and the new one is not available.
        let (new, old): (Vec<_>, Vec<_>) = running
            .into_iter()
            .partition(|pod| pod.metadata.label(REVISION_LABEL) == Some(&self.hash));
        let keeps_old = new.first().is_none_or(|new| {
            !self.is_available(new) && old.first().is_some_and(|old| old.is_ready())
        });
        steps.delete.extend(new.into_iter().skip(1).cloned());
        steps.delete.extend(old.into_iter().skip(usize::from(keeps_old)).cloned());
    }

    fn allows_surge(&self) -> bool {
        scaled(self.rolling_update_spec().and_then(|rolling| rolling.max_surge.as_ref()), 1, true)
            > 0
    }

    fn is_on_delete(&self) -> bool {
        let strategy = self.set.spec.as_ref().and_then(|spec| spec.update_strategy.as_ref());
        strategy.and_then(|strategy| strategy.type_.as_deref()) == Some("OnDelete")
    }

    fn max_surge(&self) -> usize {
        self.limit(self.rolling_update_spec().and_then(|rolling| rolling.max_surge.as_ref()))
    }

    /// At least 1: it is used only without a surge, and the rollout could not begin otherwise.
    fn max_unavailable(&self) -> usize {
        let limit = self.rolling_update_spec().and_then(|rolling| rolling.max_unavailable.as_ref());
        self.limit(limit).max(1)
    }

    fn rolling_update_spec(&self) -> Option<&RollingUpdateDaemonSet> {
        let strategy = self.set.spec.as_ref()?.update_strategy.as_ref()?;
        strategy.rolling_update.as_ref().filter(|_| !self.is_on_delete())
    }

    /// A number, or a percentage of the nodes that should run a Pod, rounded up.
    fn limit(&self, value: Option<&IntOrString>) -> usize {
        match value {
            None => 0,
            Some(IntOrString::Int(number)) => usize::try_from(*number).unwrap_or(0),
            Some(IntOrString::String(text)) => {
                let percent: usize =
                    text.strip_suffix('%').and_then(|digits| digits.parse().ok()).unwrap_or(0);
                self.desired().saturating_mul(percent).div_ceil(100)
            }
        }
    }

    fn old_pods_in(&self, group: Group) -> impl Iterator<Item = Arc<Pod>> {
        self.pods_in(group).take(BURST).filter_map(|pods| {
            let (old, _) = self.old_and_new(pods);
            old.cloned()
        })
    }

    /// Replaces Pods of old revisions: unavailable ones at once, the others within `maxUnavailable`
    /// or `maxSurge`.
    fn rolling_update(&self, steps: &mut Steps) {
        let surge = self.max_surge();
        if surge > 0 {
            return self.surge(surge, steps);
        }

        // Nodes without a Pod do not count: one is being created, or none should run there.
        let unavailable = self.groups.count(Group::OldUnavailable)
            + self.groups.count(Group::OldAndNew)
            + self.groups.count(Group::Replacing);
        let allowed = self.max_unavailable().saturating_sub(unavailable);

        // Deleting a Pod that is unavailable anyway costs no availability.
        steps.delete.extend(self.old_pods_in(Group::OldUnavailable));
        steps.delete.extend(self.old_pods_in(Group::OldAvailable).take(allowed));
    }

    fn surge(&self, max_surge: usize, steps: &mut Steps) {
        // Upstream fails to look up a deleted node, until its old Pod is collected.
        if self
            .pods_in(Group::Deleted)
            .any(|pods| matches!(self.old_and_new(pods), (Some(_), None)))
        {
            return;
        }

        // An old Pod goes only when the new one beside it is available.
        let mut surging = 0;
        for pods in self.pods_in(Group::OldAndNew) {
            match self.old_and_new(pods) {
                (Some(old), Some(new)) if self.is_available(new) => {
                    steps.delete.push(Arc::clone(old))
                }
                _ => surging += 1,
            }
        }

        // An unavailable Pod is replaced without using the surge.
        steps.create.extend(self.desired_in(Group::OldUnavailable));
        let allowed = max_surge.saturating_sub(surging);
        steps.create.extend(self.desired_in(Group::OldAvailable).take(allowed));

        // A node that takes no new Pod only loses its old one, as far as that can be spared.
        let spare = self.available_nodes().saturating_sub(self.desired());
        steps.delete.extend(self.misscheduled_in(Group::OldUnavailable));
        steps.delete.extend(self.misscheduled_in(Group::OldAvailable).take(spare));
    }

    /// The nodes of a group that should run a Pod.
    fn desired_in(&self, group: Group) -> impl Iterator<Item = String> {
        let names = self.groups.nodes(group);
        names
            .filter(|name| self.nodes[*name].fit == NodeFit::ShouldRun)
            .take(BURST)
            .map(ToString::to_string)
    }

    /// The old Pods on the other nodes of a group.
    fn misscheduled_in(&self, group: Group) -> impl Iterator<Item = Arc<Pod>> {
        let nodes = self.groups.nodes(Group::Misscheduled).map(|name| &self.nodes[name]);
        nodes
            .filter(move |node| node.groups.contains(&group))
            .filter_map(|node| self.old_and_new(&node.pods).0.cloned())
    }

    /// The number of nodes with an available Pod, whether they should run one or not.
    fn available_nodes(&self) -> usize {
        let misscheduled = self.pods_in(Group::Misscheduled).filter(|pods| {
            pods.iter().any(|pod| !pod.metadata.is_terminating() && self.is_available(pod))
        });
        self.groups.count(Group::Available) + misscheduled.count()
    }
}

/// Whether a deleted Pod has ended and only a finalizer keeps it, so that its node needs a new one.
/// Source: `getNodesToDaemonPods`. Without a finalizer such a Pod is gone within milliseconds.
fn is_held_by_finalizer(pod: &Pod) -> bool {
    pod.is_terminal()
        && pod.metadata.is_terminating()
        && pod.metadata.common().finalizers.as_ref().is_some_and(|all| !all.is_empty())
}
