//! Finds feasible nodes: the nominated node if it is feasible, or else as many nodes as are enough,
//! starting where the last search ended.
//!
//! Models `findNodesThatFitPod` of `pkg/scheduler/schedule_one.go`.

use std::collections::BTreeSet;
use std::sync::Arc;

use podlab_engine::SortedSet;

use crate::framework::{CycleState, Diagnosis, Profile, Rejection};
use crate::pod_info::PodInfo;
use crate::snapshot::Snapshot;

use super::Algorithm;

/// Smaller clusters are searched completely. Source: `schedule_one.go`, `minFeasibleNodesToFind`.
const MIN_FEASIBLE_NODES: usize = 100;
/// Source: `schedule_one.go`, `minFeasibleNodesPercentageToFind`.
const MIN_FEASIBLE_PERCENT: usize = 5;

/// How many feasible nodes are enough. A percentage of 0 adapts to the size of the cluster. Source:
/// `schedule_one.go`, `numFeasibleNodesToFind`.
#[must_use]
pub(super) fn feasible_nodes_to_find(percentage: usize, nodes: usize) -> usize {
    if nodes < MIN_FEASIBLE_NODES {
        return nodes;
    }
    let percent = match percentage {
        0 => 50_usize.saturating_sub(nodes / 125).max(MIN_FEASIBLE_PERCENT),
        fixed => fixed.min(100),
    };
    (nodes * percent / 100).max(MIN_FEASIBLE_NODES)
}

impl Algorithm {
    /// Indexes of the feasible nodes.
    pub(super) fn find_nodes(
        &mut self,
        profile: &Profile,
        state: &CycleState,
        pod: &Arc<PodInfo>,
        snapshot: &Snapshot,
        diagnosis: &mut Diagnosis,
    ) -> Vec<usize> {
        // Pods were evicted from the nominated node to make room, so it is taken without a look at
        // others.
        if let Some(node_index) = snapshot.index_of(pod.nominated_node())
            && profile.filter_with_nominated(state, pod, snapshot.at(node_index), snapshot).is_ok()
        {
            diagnosis.accept(node_index);
            return vec![node_index];
        }

        self.search(profile, snapshot.len(), snapshot.len(), |node_index| {
            check_node(profile, state, pod, snapshot, node_index, diagnosis)
        })
    }

    /// The same for the nodes that the PreFilter plugins in `by` have selected.
    #[expect(clippy::too_many_arguments, reason = "the parts of a cycle, each of another kind")]
    pub(super) fn find_nodes_among(
        &mut self,
        nodes: &BTreeSet<Arc<str>>,
        by: &[&'static str],
        profile: &Profile,
        state: &CycleState,
        pod: &PodInfo,
        snapshot: &Snapshot,
        diagnosis: &mut Diagnosis,
    ) -> Vec<usize> {
        let node_indexes: SortedSet<usize> =
            nodes.iter().filter_map(|node| snapshot.index_of(node)).collect();

        let reason = format!("node(s) didn't satisfy plugin(s) [{}]", by.join(" "));

        // The nodes that were not selected count as rejected, so that the message adds up to all
        // nodes.
        let mut pattern = None;
        for node_index in
            (0..snapshot.len()).filter(|node_index| !node_indexes.contains(node_index))
        {
            match pattern {
                Some(number) => diagnosis.reject_again(node_index, number),
                None => {
                    pattern = Some(diagnosis.reject(
                        node_index,
                        None,
                        Rejection::unresolvable(reason.clone()),
                    ))
                }
            }
        }
        for (index, _) in profile.plugins().filter(|(_, plugin)| by.contains(&plugin.name())) {
            diagnosis.rejected_by.insert(index);
        }

        let node_indexes: Vec<usize> =
            nodes.iter().filter_map(|node| snapshot.index_of(node)).collect();
        let found = self.search(profile, node_indexes.len(), snapshot.len(), |index| {
            check_node(profile, state, pod, snapshot, node_indexes[index], diagnosis)
        });
        found.into_iter().map(|index| node_indexes[index]).collect()
    }

    /// Searches from where the last search ended, until enough nodes are feasible.
    fn search(
        &mut self,
        profile: &Profile,
        candidates: usize,
        nodes: usize,
        mut is_feasible: impl FnMut(usize) -> bool,
    ) -> Vec<usize> {
        let wanted = feasible_nodes_to_find(profile.percentage_of_nodes_to_score, candidates);
        let mut feasible = Vec::with_capacity(wanted);
        let mut examined = 0;
        let mut node_index = self.next_start % candidates.max(1);
        while examined < candidates && feasible.len() < wanted {
            if is_feasible(node_index) {
                feasible.push(node_index);
            }
            examined += 1;
            node_index = if node_index + 1 == candidates { 0 } else { node_index + 1 };
        }

        // The next search starts where this one ended, which gives all nodes the same chance.
        self.next_start = (self.next_start + examined) % nodes;
        feasible
    }
}

fn check_node(
    profile: &Profile,
    state: &CycleState,
    pod: &PodInfo,
    snapshot: &Snapshot,
    node_index: usize,
    diagnosis: &mut Diagnosis,
) -> bool {
    match profile.filter_with_nominated(state, pod, snapshot.at(node_index), snapshot) {
        Ok(()) => diagnosis.accept(node_index),
        Err((plugin, rejection)) => {
            diagnosis.reject(node_index, Some(plugin), rejection);
            return false;
        }
    }
    true
}
