//! Compares nodes for preemption: the one with the least important victims has the lowest cost.
//!
//! Models `pickOneNodeForPreemption` of `pkg/scheduler/framework/preemption/preemption.go`.

use std::cmp::Reverse;
use std::sync::Arc;

use podlab_engine::SimTime;

use super::Candidate;
use super::dry_run::started_at;

/// In this order: the number of violated budgets, the highest priority of the victims, the sum of
/// their priorities, their number, and the start time of the most important one.
pub(super) type Cost = (usize, i32, i64, usize, Reverse<SimTime>);

pub(super) fn cost(candidate: &Candidate) -> Cost {
    let victims = &candidate.victims;
    let highest = victims.iter().map(|victim| victim.priority()).max().unwrap_or(i32::MIN);
    // The offset makes every victim count, even with a negative priority.
    let sum = victims.iter().map(|victim| i64::from(victim.priority()) + (1 << 31)).sum();
    let top = victims.iter().filter(|victim| victim.priority() == highest);
    let earliest = top.map(|victim| started_at(victim)).min().unwrap_or(SimTime::MAX);

    (candidate.violations, highest, sum, victims.len(), Reverse(earliest))
}

/// Why one node was preferred to another, in the order of comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PreemptionCriterion {
    /// It violates fewer budgets.
    Budgets,
    /// The highest priority of its victims is lower.
    HighestPriority,
    /// The sum of the priorities of its victims is lower.
    SumOfPriorities,
    /// It has fewer victims.
    Pods,
    /// Its most important victim was started later.
    RunningTime,
    /// It was tried first.
    Order,
}

/// Another node where preemption was possible.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AlternativeNode {
    pub node: Arc<str>,
    /// As `namespace/name`, each with its priority.
    pub victims: Vec<(String, i32)>,
    /// Why the chosen node is better.
    pub measure: PreemptionCriterion,
}

impl AlternativeNode {
    pub(super) fn of(candidate: &Candidate, chosen: Cost, other_cost: Cost) -> Self {
        let measure = if chosen.0 != other_cost.0 {
            PreemptionCriterion::Budgets
        } else if chosen.1 != other_cost.1 {
            PreemptionCriterion::HighestPriority
        } else if chosen.2 != other_cost.2 && chosen.3 == other_cost.3 {
            PreemptionCriterion::SumOfPriorities
        } else if chosen.3 != other_cost.3 {
            PreemptionCriterion::Pods
        } else if chosen.4 != other_cost.4 {
            PreemptionCriterion::RunningTime
        } else {
            PreemptionCriterion::Order
        };

        Self {
            node: Arc::clone(&candidate.node),
            victims: candidate.victims_with_priority(),
            measure,
        }
    }
}

impl Candidate {
    /// As `namespace/name`.
    #[must_use]
    pub fn victims_with_priority(&self) -> Vec<(String, i32)> {
        self.victims.iter().map(|victim| (victim.full_name(), victim.priority())).collect()
    }
}
