//! Equivalence classes of Pods. Plugins that look at one node at a time give the same result for
//! all Pods of a class, until the node changes. So with a thousand similar Pods, only the node of
//! the last one must be evaluated again.
//!
//! **Invariant.** Cached results are always the same as new ones.

use std::sync::Arc;

use podlab_model::core::{ContainerRestartRule, NodeAffinity, PodSpec};

use crate::framework::profile::PreFilterResult;
use crate::framework::{CycleState, PluginSet, Profile, Rejection};
use crate::pod_info::PodInfo;
use crate::preemption::DryRuns;
use crate::snapshot::{Change, Snapshot};

/// The verdict for a feasible node.
pub(super) const FEASIBLE: u16 = u16::MAX;

/// What is known about the Pods of one class. Lists have one entry per node, in search order.
#[derive(Debug)]
pub(super) struct EquivalenceClass {
    /// A Pod of this class.
    pod: Arc<PodInfo>,
    /// The state that local PreFilter and PreScore plugins have written.
    pub state: CycleState,
    /// Whether these Pods need the slow path, because a PreFilter plugin has rejected them or
    /// selected nodes.
    pub needs_slow_path: bool,
    /// The last local Filter plugin that applies to these Pods.
    pub last_local: Option<usize>,
    /// For each node an index of `patterns`, or [`FEASIBLE`].
    pub verdicts: Vec<u16>,
    /// The rejections that occurred, each with its plugin.
    pub patterns: Vec<(usize, Rejection)>,
    /// The weighted sum of the scores that do not need to be normalized.
    pub absolute_scores: Vec<i64>,
    /// The scores that are normalized among the feasible nodes.
    pub relative: Vec<RelativeScores>,
    pub dry_runs: DryRuns,
    /// The plugins of `absolute_scores`, with their weights.
    absolute_scorers: Vec<(usize, i64)>,
    /// Filter plugins that depend on more than one node.
    non_local: PluginSet,
    order_epoch: u64,
    position: u64,
}

/// The raw scores of one plugin.
#[derive(Debug)]
pub(super) struct RelativeScores {
    pub plugin: usize,
    pub raw: Vec<i64>,
    /// No node has had another score, as with taints in most clusters.
    pub is_zero: bool,
}

impl EquivalenceClass {
    pub(super) fn new(profile: &Profile, pod: &Arc<PodInfo>, snapshot: &Snapshot) -> Self {
        let non_local = profile
            .plugins_where(|plugin| plugin.as_filter().is_some_and(|point| !point.is_local()));
        let mut state = CycleState::default();
        let result = profile.pre_filter_of(non_local.complement(), &mut state, pod, snapshot);

        // Scores that need no normalization can be summed once per node. The others depend on which
        // nodes are feasible, so they are kept raw.
        let mut absolute_scorers = Vec::new();
        let mut relative = Vec::new();
        for (index, plugin, weight) in profile.scorers() {
            let Some(point) = plugin.as_score().filter(|point| point.is_local()) else { continue };
            if point.pre_score(&mut state, pod, snapshot, &[]) {
                if point.is_absolute() {
                    absolute_scorers.push((index, weight));
                } else {
                    relative.push(RelativeScores { plugin: index, raw: Vec::new(), is_zero: true });
                }
            }
        }

        let local = profile
            .plugins_where(|plugin| plugin.as_filter().is_some_and(|point| point.is_local()));
        Self {
            pod: Arc::clone(pod),
            needs_slow_path: !matches!(result, PreFilterResult::All),
            last_local: local.intersection(state.skip_filter.complement()).last(),
            state,
            verdicts: Vec::new(),
            patterns: Vec::new(),
            absolute_scores: Vec::new(),
            relative,
            dry_runs: DryRuns::default(),
            absolute_scorers,
            non_local,
            order_epoch: 0,
            position: 0,
        }
    }

    pub(super) fn contains(&self, pod: &PodInfo) -> bool {
        have_same_class(&self.pod, pod)
    }

    /// Applies the changes of the snapshot since the last call.
    pub(super) fn update(&mut self, profile: &Profile, snapshot: &Snapshot) {
        let changes = snapshot.changes();
        let since =
            changes.since(self.position).filter(|_| self.order_epoch == snapshot.order_epoch());
        match since {
            Some(since) => {
                for (slot, change) in since {
                    let Some(node_index) = snapshot.node_index_of(slot) else { continue };
                    match change {
                        Change::PodStatus => self.dry_runs.forget(node_index),
                        _ => self.evaluate_node(profile, snapshot, node_index),
                    }
                }
            }
            // The log has a gap or the order of the nodes has changed, so all are evaluated.
            None => {
                let nodes = snapshot.len();
                self.order_epoch = snapshot.order_epoch();
                self.verdicts = vec![FEASIBLE; nodes];
                self.absolute_scores = vec![0; nodes];
                for scores in &mut self.relative {
                    scores.raw = vec![0; nodes];
                }
                self.dry_runs.forget_all();
                for node_index in 0..nodes {
                    self.evaluate_node(profile, snapshot, node_index);
                }
            }
        }

        self.position = changes.position();
    }

    fn evaluate_node(&mut self, profile: &Profile, snapshot: &Snapshot, node_index: usize) {
        let pod = &self.pod;
        let node = snapshot.at(node_index);
        self.dry_runs.forget(node_index);

        let skipped = self.state.skip_filter.union(self.non_local);
        let result =
            profile.filter_except_with_nominated(skipped, &self.state, pod, node, snapshot);
        self.verdicts[node_index] = match result {
            Ok(()) => FEASIBLE,
            Err(result) => {
                let known = self.patterns.iter().position(|one| *one == result);
                let number = known.unwrap_or_else(|| {
                    self.patterns.push(result);
                    self.patterns.len() - 1
                });
                u16::try_from(number).unwrap_or(FEASIBLE - 1)
            }
        };

        // Only feasible nodes are ever scored.
        if self.verdicts[node_index] != FEASIBLE {
            return;
        }

        let score = |plugin: usize| {
            profile.plugin(plugin).as_score().map_or(0, |point| point.score(&self.state, pod, node))
        };
        self.absolute_scores[node_index] =
            self.absolute_scorers.iter().map(|(plugin, weight)| weight * score(*plugin)).sum();
        for scores in &mut self.relative {
            scores.raw[node_index] = score(scores.plugin);
            scores.is_zero &= scores.raw[node_index] == 0;
        }
    }
}

/// Whether local plugins treat two Pods in the same way.
fn have_same_class(one: &PodInfo, other: &PodInfo) -> bool {
    let a = &one.pod.spec;
    let b = &other.pod.spec;
    let first = &one.demand;
    let second = &other.demand;
    first.requests == second.requests
        && first.non_zero == second.non_zero
        && first.host_ports == second.host_ports
        && one.priority() == other.priority()
        && one.scheduler_name() == other.scheduler_name()
        && a.preemption_policy == b.preemption_policy
        && a.node_selector == b.node_selector
        && a.tolerations == b.tolerations
        && node_affinity(a) == node_affinity(b)
        && restart_rules(a).eq(restart_rules(b))
}

fn node_affinity(spec: &PodSpec) -> Option<&NodeAffinity> {
    spec.affinity.as_ref()?.node_affinity.as_ref()
}

/// The rules that NodeDeclaredFeatures reads.
fn restart_rules(spec: &PodSpec) -> impl Iterator<Item = &Vec<ContainerRestartRule>> {
    let containers = spec.containers.iter().chain(spec.init_containers.iter().flatten());
    containers.filter_map(|container| container.restart_policy_rules.as_ref())
}
