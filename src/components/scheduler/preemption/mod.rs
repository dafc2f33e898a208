//! Preemption: finds the node and the Pods of lower priority to evict, so that a Pod can be
//! scheduled.
//!
//! Models `pkg/scheduler/framework/preemption/preemption.go`.
//!
//! A node where PodDisruptionBudgets are violated is chosen only if there is no other.
//!
//! Reading order: this file, [`dry_run`], [`cost`].

mod cost;
mod dry_run;
#[cfg(test)]
mod tests;

use std::cell::RefCell;
use std::sync::Arc;

use podlab_engine::Sort;
use podlab_model::{Meta, Pod};

use cost::Cost;
pub use cost::{AlternativeNode, PreemptionCriterion};

use super::framework::diagnosis::histogram;
use super::framework::{Code, PostFilterContext, PostFilterFailure, Rejection};
use super::pod_info::PodInfo;

pub use dry_run::DryRuns;

const NOT_HELPFUL: &str = "Preemption is not helpful for scheduling";
const NO_VICTIMS: &str = "No preemption victims found for incoming pod";
const NEVER: &str = "not eligible due to preemptionPolicy=Never.";
const TERMINATING: &str = "not eligible due to a terminating pod on the nominated node.";

/// With more nodes, alternatives are not kept.
const MAX_COMPARED: usize = 100;

/// The reason of the victim's condition `DisruptionTarget`.
pub(crate) const VICTIM_REASON: &str = "PreemptionByScheduler";

/// A node with the Pods to evict.
#[derive(Clone, Debug)]
pub struct Candidate {
    pub node: Arc<str>,
    /// The most important one first.
    pub victims: Vec<Arc<PodInfo>>,
    /// The number of victims that violate a budget.
    pub violations: usize,
    /// The other possible nodes, best first. Empty in large clusters.
    pub rivals: Vec<AlternativeNode>,
}

/// Finds the node where preemption has the lowest cost. `enough` returns how many candidates are
/// enough, given the number of possible nodes.
///
/// # Errors
/// Why preemption is not possible.
pub(crate) fn preempt(
    context: &PostFilterContext<'_>,
    enough: impl Fn(usize) -> usize,
) -> Result<Candidate, PostFilterFailure> {
    if let Some(text) = ineligible(context) {
        return Err(PostFilterFailure { text: text.to_owned(), is_nomination_kept: true });
    }

    let potential = context.diagnosis.resolvable();
    let wanted = enough(potential.len());
    let own = RefCell::default();
    let mut tried = context.dry_runs.unwrap_or(&own).borrow_mut();
    tried.resize(context.snapshot.len(), context.snapshot.budgets.epoch);

    let mut best: Option<(Cost, usize)> = None;
    let mut found = 0;
    let mut has_no_violation = false;
    let mut state = None;
    let (before, after) = potential.split_at(context.offset % potential.len().max(1));
    for node_index in after.iter().chain(before).copied() {
        if let Some(cost) = tried.cost_at(context, &mut state, node_index) {
            found += 1;
            has_no_violation |= cost.violations == 0;
            if best.is_none_or(|(least, _)| cost < least) {
                best = Some((cost, node_index));
            }
        }
        // The search continues while every node violates a budget. Source: `DryRunPreemption`.
        if found >= wanted && has_no_violation {
            break;
        }
    }

    if let Some((cost, node_index)) = best
        && let Some(chosen) = tried.candidate(node_index)
    {
        let others = potential.iter().filter(|other| **other != node_index);
        let rivals =
            if potential.len() <= MAX_COMPARED { rivals(&tried, cost, others) } else { Vec::new() };
        return Ok(Candidate { rivals, ..chosen.clone() });
    }

    let refusals: Vec<&Rejection> =
        potential.iter().filter_map(|node_index| tried.rejection(*node_index)).collect();
    Err(PostFilterFailure {
        text: summary(context.snapshot.len(), &refusals),
        is_nomination_kept: false,
    })
}

fn rivals<'a>(
    tried: &DryRuns,
    cost: Cost,
    others: impl Iterator<Item = &'a usize>,
) -> Vec<AlternativeNode> {
    let mut others: Vec<_> = others.filter_map(|other| tried.result_at(*other)).collect();
    others.stable_sort_by_key(|(other_cost, _)| *other_cost);
    others
        .into_iter()
        .map(|(other_cost, other)| AlternativeNode::of(other, cost, other_cost))
        .collect()
}

/// Why the Pod must not preempt others.
fn ineligible(context: &PostFilterContext<'_>) -> Option<&'static str> {
    let pod = context.pod;
    if pod.pod.spec.preemption_policy.as_deref() == Some("Never") {
        return Some(NEVER);
    }

    // While its victims are still terminating, a Pod must not evict more for the same room.
    let nominated = context.snapshot.node(pod.nominated_node())?;
    let index = context.snapshot.index_of(&nominated.name)?;
    let is_unresolvable = context
        .diagnosis
        .rejection(index)
        .is_some_and(|pattern| pattern.rejection.code == Code::UnschedulableAndUnresolvable);
    let mut lower = nominated.pods.iter().filter(|other| other.priority() < pod.priority());
    let has_victims_left = lower.any(|other| is_leaving_for_another(&other.pod));
    (!is_unresolvable && has_victims_left).then_some(TERMINATING)
}

fn is_leaving_for_another(pod: &Pod) -> bool {
    pod.metadata.is_terminating()
        && pod.condition("DisruptionTarget").is_some_and(|condition| {
            condition.status == "True" && condition.reason.as_deref() == Some(VICTIM_REASON)
        })
}

/// `0/3 nodes are available: …`. Nodes that were not tried count as not helpful.
fn summary(nodes: usize, refusals: &[&Rejection]) -> String {
    let untried = nodes - refusals.len();
    let not_helpful = Rejection::unresolvable(NOT_HELPFUL);
    let tried = refusals.iter().map(|rejection| (&rejection.reasons[..], 1));
    let untried = (untried > 0).then_some((&not_helpful.reasons[..], untried));
    format!("0/{nodes} nodes are available:{}", histogram(tried.chain(untried)))
}
