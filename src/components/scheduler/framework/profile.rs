//! A scheduler profile: the plugins in order, with their weights.
//!
//! Models `pkg/scheduler/apis/config/v1/default_plugins.go` and
//! `pkg/scheduler/framework/runtime/framework.go`.

use std::collections::BTreeSet;
use std::sync::Arc;

use podlab_engine::Sort;

use crate::node_info::NodeInfo;
use crate::plugins;
use crate::pod_info::PodInfo;
use crate::snapshot::Snapshot;

use super::cycle_state::CycleState;
use super::event::{ClusterEvent, Hint};
use super::plugin::{
    Plugin, PostFilterContext, PostFilterFailure, PostFilterOutcome, PreFilterOutcome,
};
use super::status::Rejection;

/// A set of plugins, by their index in the profile.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct PluginSet(u64);

impl PluginSet {
    pub(crate) fn insert(&mut self, index: usize) {
        self.0 |= 1 << index;
    }

    #[must_use]
    pub fn contains(self, index: usize) -> bool {
        self.0 >> index & 1 == 1
    }

    #[must_use]
    pub(crate) fn complement(self) -> Self {
        Self(!self.0)
    }

    #[must_use]
    pub fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    #[must_use]
    pub(crate) fn intersection(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    #[must_use]
    pub fn first(self) -> Option<usize> {
        (self.0 != 0).then(|| self.0.trailing_zeros() as usize)
    }

    #[must_use]
    pub(crate) fn last(self) -> Option<usize> {
        (self.0 != 0).then(|| 63 - self.0.leading_zeros() as usize)
    }

    #[must_use]
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }
}

/// The plugins of a scheduler, in order.
#[derive(Clone, Debug)]
pub struct Profile {
    /// The `schedulerName` of its Pods.
    pub scheduler_name: Arc<str>,
    /// The share of feasible nodes that is enough. 0 adapts to the size of the cluster, as in
    /// Kubernetes.
    pub percentage_of_nodes_to_score: usize,
    plugins: Vec<(Arc<dyn Plugin>, i64)>,
}

/// Which nodes the PreFilter plugins leave for the Filter plugins.
pub enum PreFilterResult {
    All,
    /// Only these nodes are possible. With the names of the plugins that selected them.
    Only(BTreeSet<Arc<str>>, Vec<&'static str>),
    /// The index of the plugin that rejected the Pod.
    Rejected(usize, Rejection),
}

impl Profile {
    /// Plugins with their weights. A weight of 0 means that a plugin does not score.
    #[must_use]
    pub fn new(scheduler_name: &str, plugins: Vec<(Arc<dyn Plugin>, i64)>) -> Self {
        Self { scheduler_name: scheduler_name.into(), percentage_of_nodes_to_score: 0, plugins }
    }

    /// The profile of a cluster without a scheduler configuration.
    #[must_use]
    pub fn default_scheduler() -> Self {
        Self::new("default-scheduler", plugins::default_set())
    }

    #[must_use]
    pub fn name_of(&self, index: usize) -> &'static str {
        self.plugins[index].0.name()
    }

    #[must_use]
    pub(crate) fn plugin(&self, index: usize) -> &dyn Plugin {
        &*self.plugins[index].0
    }

    /// Each plugin with its index.
    pub(crate) fn plugins(&self) -> impl Iterator<Item = (usize, &dyn Plugin)> {
        self.plugins.iter().enumerate().map(|(index, (plugin, _))| (index, &**plugin))
    }

    /// The plugins with a score, with their indexes and weights.
    pub(crate) fn scorers(&self) -> impl Iterator<Item = (usize, &dyn Plugin, i64)> {
        let all = self.plugins.iter().enumerate();
        all.map(|(index, (plugin, weight))| (index, &**plugin, *weight))
            .filter(|(_, plugin, weight)| *weight > 0 && plugin.as_score().is_some())
    }

    /// Whether the Pod may enter the active queue.
    ///
    /// # Errors
    /// The plugin and its reason.
    pub(crate) fn pre_enqueue(&self, pod: &PodInfo) -> Result<(), (usize, Rejection)> {
        for (index, plugin) in self.plugins() {
            if let Some(point) = plugin.as_pre_enqueue() {
                point.pre_enqueue(pod).map_err(|rejection| (index, rejection))?;
            }
        }
        Ok(())
    }

    /// Runs the PreFilter plugins until one rejects the Pod.
    pub fn pre_filter(
        &self,
        state: &mut CycleState,
        pod: &PodInfo,
        snapshot: &Snapshot,
    ) -> PreFilterResult {
        self.pre_filter_of(PluginSet::default().complement(), state, pod, snapshot)
    }

    /// The same, but only with the plugins in `plugins`.
    pub(crate) fn pre_filter_of(
        &self,
        plugins: PluginSet,
        state: &mut CycleState,
        pod: &PodInfo,
        snapshot: &Snapshot,
    ) -> PreFilterResult {
        let mut only: Option<BTreeSet<Arc<str>>> = None;
        let mut by = Vec::new();
        for (index, plugin) in self.plugins().filter(|(index, _)| plugins.contains(*index)) {
            let Some(point) = plugin.as_pre_filter() else { continue };
            match point.pre_filter(state, pod, snapshot) {
                PreFilterOutcome::Run => {}
                PreFilterOutcome::Skip => state.skip_filter.insert(index),
                PreFilterOutcome::Reject(rejection) => {
                    return PreFilterResult::Rejected(index, rejection);
                }
                // A node must be allowed by every plugin that names nodes.
                PreFilterOutcome::Nodes(mut common) => {
                    if let Some(before) = &only {
                        common.retain(|node| before.contains(node));
                    }
                    by.push(plugin.name());
                    if common.is_empty() {
                        return PreFilterResult::Rejected(
                            index,
                            Rejection::unresolvable(no_common_node(&mut by)),
                        );
                    }
                    only = Some(common);
                }
            }
        }

        by.stable_sort();
        only.map_or(PreFilterResult::All, |nodes| PreFilterResult::Only(nodes, by))
    }

    /// The same without the plugins in `skipped`.
    ///
    /// # Errors
    /// The index of the plugin and its reason.
    pub(crate) fn filter_except(
        &self,
        skipped: PluginSet,
        state: &CycleState,
        pod: &PodInfo,
        node: &NodeInfo,
    ) -> Result<(), (usize, Rejection)> {
        for (index, (plugin, _)) in self.plugins.iter().enumerate() {
            if let Some(point) = plugin.as_filter()
                && !skipped.contains(index)
            {
                point.filter(state, pod, node).map_err(|rejection| (index, rejection))?;
            }
        }
        Ok(())
    }

    #[must_use]
    pub fn plugins_where(&self, holds: impl Fn(&dyn Plugin) -> bool) -> PluginSet {
        let mut set = PluginSet::default();
        for (index, _) in self.plugins().filter(|(_, plugin)| holds(*plugin)) {
            set.insert(index);
        }
        set
    }

    /// Runs the Filter plugins twice: with and without the Pods that are nominated for this node.
    ///
    /// # Errors
    /// The index of the plugin and its reason.
    pub(crate) fn filter_with_nominated(
        &self,
        state: &CycleState,
        pod: &PodInfo,
        node: &NodeInfo,
        snapshot: &Snapshot,
    ) -> Result<(), (usize, Rejection)> {
        self.filter_except_with_nominated(state.skip_filter, state, pod, node, snapshot)
    }

    /// The same without the plugins in `skipped`.
    ///
    /// # Errors
    /// The index of the plugin and its reason.
    pub fn filter_except_with_nominated(
        &self,
        skipped: PluginSet,
        state: &CycleState,
        pod: &PodInfo,
        node: &NodeInfo,
        snapshot: &Snapshot,
    ) -> Result<(), (usize, Rejection)> {
        // Room that was made for a nominated Pod is not given to one of lower priority.
        let nominated = snapshot.nominated_on(&node.name);
        if nominated.iter().any(|other| other.outranks(pod)) {
            let mut state = state.clone();
            let mut node = node.clone();
            for other in nominated.iter().filter(|other| other.outranks(pod)) {
                node.add_pod(Arc::clone(other));
                self.add_pod(&mut state, pod, other, &node);
            }
            self.filter_except(skipped, &state, pod, &node)?;
        }

        // A nominated Pod may never come, so an affinity must not rest on it.
        self.filter_except(skipped, state, pod, node)
    }

    /// Updates the state of the PreFilter plugins after a Pod was added to a node.
    pub(crate) fn add_pod(
        &self,
        state: &mut CycleState,
        pod: &PodInfo,
        added: &PodInfo,
        node: &NodeInfo,
    ) {
        for (_, plugin) in self.plugins() {
            if let Some(point) = plugin.as_pre_filter() {
                point.add_pod(state, pod, added, node);
            }
        }
    }

    /// Updates the state of the PreFilter plugins after a Pod was removed from a node.
    pub(crate) fn remove_pod(
        &self,
        state: &mut CycleState,
        pod: &PodInfo,
        removed: &PodInfo,
        node: &NodeInfo,
    ) {
        for (_, plugin) in self.plugins() {
            if let Some(point) = plugin.as_pre_filter() {
                point.remove_pod(state, pod, removed, node);
            }
        }
    }

    /// Runs the PostFilter plugins until one succeeds or fails with an error. Otherwise joins their
    /// messages.
    #[must_use]
    pub(crate) fn post_filter(&self, context: &PostFilterContext<'_>) -> PostFilterOutcome {
        let mut texts = Vec::new();
        let mut is_nomination_kept = false;
        for (_, plugin) in self.plugins() {
            let Some(point) = plugin.as_post_filter() else { continue };
            match point.post_filter(context) {
                PostFilterOutcome::Unschedulable(failure) => {
                    texts.push(failure.text);
                    is_nomination_kept |= failure.is_nomination_kept;
                }
                other => return other,
            }
        }
        PostFilterOutcome::Unschedulable(PostFilterFailure {
            text: texts.join(", "),
            is_nomination_kept,
        })
    }

    /// Whether `event` may help a Pod that was rejected by the plugins in `rejected_by`.
    #[must_use]
    pub(crate) fn may_help(
        &self,
        event: &ClusterEvent,
        pod: &PodInfo,
        rejected_by: PluginSet,
    ) -> bool {
        // Only the plugins that have rejected the Pod are asked, and one of them is enough.
        let concerned = self.plugins().filter(|(index, _)| rejected_by.contains(*index));
        concerned
            .filter_map(|(_, plugin)| plugin.as_enqueue())
            .any(|point| point.hint(event, pod) == Hint::Queue)
    }
}

fn no_common_node(by: &mut [&'static str]) -> String {
    by.stable_sort();
    match by {
        [only] => format!("node(s) didn't satisfy plugin {only}"),
        _ => format!("node(s) didn't satisfy plugin(s) [{}] simultaneously", by.join(" ")),
    }
}
