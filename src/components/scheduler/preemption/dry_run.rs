//! Tries preemption on a node: which Pods of lower priority must be evicted so that the new Pod
//! fits?

use std::cmp::Reverse;
use std::sync::Arc;

use podlab_engine::{SimTime, Sort};
use podlab_model::time::sim_time;

use super::cost::{Cost, cost};
use super::{Candidate, NO_VICTIMS};
use crate::framework::{CycleState, PostFilterContext, Rejection};
use crate::node_info::NodeInfo;
use crate::pod_info::PodInfo;

/// The result of trying preemption on a node.
#[derive(Clone, Debug)]
enum DryRun {
    Possible(Box<Candidate>, Cost),
    /// Preemption would not help.
    Rejected(Rejection),
}

/// The results for Pods of the same equivalence class, one per node.
#[derive(Debug, Default)]
pub struct DryRuns {
    by_node: Vec<Option<DryRun>>,
    budgets: u64,
}

impl DryRuns {
    /// The node has changed.
    pub(crate) fn forget(&mut self, node_index: usize) {
        if let Some(known) = self.by_node.get_mut(node_index) {
            *known = None;
        }
    }

    pub(crate) fn forget_all(&mut self) {
        self.by_node.clear();
    }

    /// The cost of preemption on a node. `None` if it would not help.
    pub(super) fn cost_at(
        &mut self,
        context: &PostFilterContext<'_>,
        state: &mut Option<CycleState>,
        node_index: usize,
    ) -> Option<Cost> {
        let known = &mut self.by_node[node_index];
        if known.is_none() {
            *known = Some(match select_victims(context, state, context.snapshot.at(node_index)) {
                Ok(candidate) => {
                    let cost = cost(&candidate);
                    DryRun::Possible(Box::new(candidate), cost)
                }
                Err(rejection) => DryRun::Rejected(rejection),
            });
        }
        match known {
            Some(DryRun::Possible(_, cost)) => Some(*cost),
            _ => None,
        }
    }

    pub(super) fn result_at(&self, node_index: usize) -> Option<(Cost, &Candidate)> {
        match self.by_node.get(node_index)? {
            Some(DryRun::Possible(candidate, cost)) => Some((*cost, candidate)),
            _ => None,
        }
    }

    pub(super) fn candidate(&self, node_index: usize) -> Option<&Candidate> {
        self.result_at(node_index).map(|(_, candidate)| candidate)
    }

    /// Why preemption would not help on a node.
    pub(super) fn rejection(&self, node_index: usize) -> Option<&Rejection> {
        match self.by_node.get(node_index)? {
            Some(DryRun::Rejected(rejection)) => Some(rejection),
            _ => None,
        }
    }

    /// Sets the number of nodes. All results are dropped if budgets have changed.
    pub(crate) fn resize(&mut self, nodes: usize, budgets: u64) {
        if self.budgets != budgets {
            self.by_node.clear();
            self.budgets = budgets;
        }
        self.by_node.resize(nodes, None);
    }
}

/// Removes all Pods with a lower priority, and then keeps as many of them as possible.
fn select_victims(
    context: &PostFilterContext<'_>,
    complete: &mut Option<CycleState>,
    node: &Arc<NodeInfo>,
) -> Result<Candidate, Rejection> {
    let pod = context.pod;
    let mut lower: Vec<_> =
        node.pods.iter().filter(|other| other.priority() < pod.priority()).cloned().collect();
    if lower.is_empty() {
        return Err(Rejection::unresolvable(NO_VICTIMS));
    }

    // If the Pod does not fit even without all of them, nothing is evicted here.
    let mut state = complete.get_or_insert_with(|| context.complete_state()).clone();
    let mut node = (**node).clone();
    for other in &lower {
        node.remove_pod(&other.uid);
        context.profile.remove_pod(&mut state, pod, other, &node);
    }
    context
        .profile
        .filter_with_nominated(&state, pod, &node, context.snapshot)
        .map_err(|(_, rejection)| rejection)?;

    // Then they are put back one by one: first those that a budget protects, and in each group the
    // most important first. Those that no longer fit are the victims.
    lower.stable_sort_by_key(|other| importance(other));
    let (violating, others) = context.snapshot.budgets.split(&lower);
    let mut victims = Vec::new();
    let mut violations = 0;
    let protected = violating.len();
    for (index, other) in violating.into_iter().chain(others).enumerate() {
        node.add_pod(Arc::clone(&other));
        context.profile.add_pod(&mut state, pod, &other, &node);
        if context.profile.filter_with_nominated(&state, pod, &node, context.snapshot).is_err() {
            node.remove_pod(&other.uid);
            context.profile.remove_pod(&mut state, pod, &other, &node);
            violations += usize::from(index < protected);
            victims.push(other);
        }
    }

    victims.stable_sort_by_key(|other| importance(other));
    Ok(Candidate { node: Arc::clone(&node.name), victims, violations, rivals: Vec::new() })
}

/// The most important Pod first: by priority, then by start time.
fn importance(pod: &PodInfo) -> (Reverse<i32>, SimTime) {
    (Reverse(pod.priority()), started_at(pod))
}

/// A Pod that was not started counts as the latest.
pub(super) fn started_at(pod: &PodInfo) -> SimTime {
    pod.pod.status.start_time().map_or(SimTime::MAX, |at| sim_time(at.0))
}
