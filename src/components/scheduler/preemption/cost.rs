//! Compares nodes for preemption: the one with the least important victims has the lowest cost.
//!
//! Models `pickOneNodeForPreemption` of `pkg/scheduler/framework/preemption/preemption.go`.

use std::cmp::Reverse;
use std::sync::Arc;

use podlab_engine::SimTime;

use super::Candidate;
use super::dry_run::started_at;

/// The fields are compared in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Cost {
    /// The number of victims that violate a budget.
    pub(super) violations: usize,
    highest_priority: i32,
    priority_sum: i64,
    victims: usize,
    /// The start of the most important victim: the later, the less work is lost.
    started_at: Reverse<SimTime>,
}

pub(super) fn cost(candidate: &Candidate) -> Cost {
    let victims = &candidate.victims;
    let highest = victims.iter().map(|victim| victim.priority()).max().unwrap_or(i32::MIN);
    // The offset makes every victim count, even with a negative priority.
    let sum = victims.iter().map(|victim| i64::from(victim.priority()) + (1 << 31)).sum();
    let top = victims.iter().filter(|victim| victim.priority() == highest);
    let earliest = top.map(|victim| started_at(victim)).min().unwrap_or(SimTime::MAX);

    Cost {
        violations: candidate.violations,
        highest_priority: highest,
        priority_sum: sum,
        victims: victims.len(),
        started_at: Reverse(earliest),
    }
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
    pub(super) fn of(candidate: &Candidate, chosen: Cost, other: Cost) -> Self {
        let measure = if chosen.violations != other.violations {
            PreemptionCriterion::Budgets
        } else if chosen.highest_priority != other.highest_priority {
            PreemptionCriterion::HighestPriority
        } else if chosen.priority_sum != other.priority_sum && chosen.victims == other.victims {
            PreemptionCriterion::SumOfPriorities
        } else if chosen.victims != other.victims {
            PreemptionCriterion::Pods
        } else if chosen.started_at != other.started_at {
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
    pub(crate) fn victims_with_priority(&self) -> Vec<(String, i32)> {
        self.victims.iter().map(|victim| (victim.full_name(), victim.priority())).collect()
    }
}
