//! The Score of PodTopologySpread: prefers domains with few matching Pods. The more domains there
//! are, the more each Pod counts.
//!
//! Models `scoring.go`, including its floating-point arithmetic and rounding.

use podlab_engine::SortedMap;

use crate::demand::Constraint;
use crate::framework::{CycleState, Score};
use crate::node_info::NodeInfo;
use crate::pod_info::PodInfo;
use crate::snapshot::Snapshot;

use super::weight::normalizing_weight;
use super::{HOSTNAME, PodTopologySpread, has_all_labels, includes};

/// What the scores depend on.
struct Counted {
    constraints: Vec<Constraint>,
    /// For each constraint, the Pod counts of all domains with a feasible node.
    domains: Vec<SortedMap<String, i64>>,
    weights: Vec<f64>,
    /// Whether a feasible node does not have all labels.
    ignored: Vec<bool>,
    requires_all: bool,
}

impl Score for PodTopologySpread {
    fn pre_score(
        &self,
        state: &mut CycleState,
        pod: &PodInfo,
        snapshot: &Snapshot,
        feasible: &[usize],
    ) -> bool {
        let constraints = self.constraints(pod, false, snapshot);
        if constraints.is_empty() {
            return false;
        }

        let requires_all = self.requires_all_labels(pod);
        let is_ignored = |node: &NodeInfo| requires_all && !has_all_labels(&constraints, node);
        let nodes = feasible.iter().map(|node_index| snapshot.at(*node_index));
        let ignored: Vec<bool> = nodes.clone().map(|node| is_ignored(node)).collect();

        // Only domains with a feasible node are compared.
        let mut domains = vec![SortedMap::<String, i64>::new(); constraints.len()];
        for (node, _) in nodes.zip(&ignored).filter(|(_, ignored)| !**ignored) {
            for (constraint, domains) in constraints.iter().zip(&mut domains) {
                // Each host is a domain of its own, whose Pods `score` counts.
                if constraint.key == HOSTNAME {
                    continue;
                }

                let domain = domain_of(node, constraint);
                if !domains.contains_key(domain) {
                    domains.insert(domain.to_owned(), 0);
                }
            }
        }

        let hosts = ignored.iter().filter(|ignored| !**ignored).count();
        let sizes = constraints
            .iter()
            .zip(&domains)
            .map(|(one, all)| if one.key == HOSTNAME { hosts } else { all.len() });
        let weights = sizes.map(normalizing_weight).collect();

        // Their Pods count on all their nodes, feasible or not.
        for node in snapshot.nodes().filter(|node| !is_ignored(node)) {
            for (constraint, domains) in constraints.iter().zip(&mut domains) {
                if includes(constraint, pod, node)
                    && let Some(held) = domains.get_mut(domain_of(node, constraint))
                {
                    *held += held_on(node, constraint, pod);
                }
            }
        }

        state.write(Counted { constraints, domains, weights, ignored, requires_all });
        true
    }

    fn score(&self, state: &CycleState, pod: &PodInfo, node: &NodeInfo) -> i64 {
        let Some(counted) = state.read::<Counted>() else { return 0 };
        if counted.requires_all && !has_all_labels(&counted.constraints, node) {
            return 0;
        }

        let mut score = 0.0;
        for ((constraint, domains), weight) in
            counted.constraints.iter().zip(&counted.domains).zip(&counted.weights)
        {
            let Some(domain) = node.labels().get(&constraint.key) else { continue };
            let held = match &*constraint.key {
                HOSTNAME => held_on(node, constraint, pod),
                _ => domains.get(domain).copied().unwrap_or(0),
            };
            score += part(held, constraint, *weight);
        }
        score.round() as i64
    }

    fn normalize(&self, state: &CycleState, scores: &mut [i64]) {
        let Some(counted) = state.read::<Counted>() else { return };
        normalize(scores, |index| counted.ignored[index]);
    }
}

/// The part of the score for one constraint.
pub(super) fn part(held: i64, constraint: &Constraint, weight: f64) -> f64 {
    held as f64 * weight + (constraint.max_skew - 1) as f64
}

/// The lowest score becomes 100. Ignored nodes get 0.
pub(super) fn normalize(scores: &mut [i64], is_ignored: impl Fn(usize) -> bool) {
    let counted = scores.iter().enumerate().filter(|(index, _)| !is_ignored(*index));
    let counted = counted.map(|(_, score)| *score);
    let least = counted.clone().min().unwrap_or(0);
    let most = counted.max().unwrap_or(0).max(0);

    for (index, score) in scores.iter_mut().enumerate() {
        *score = match (is_ignored(index), most) {
            (true, _) => 0,
            (false, 0) => 100,
            // Below 2^53 the truncated quotient equals Go's integer division, and the compiler can
            // vectorize it.
            (false, most) => ((100 * (most + least - *score)) as f64 / most as f64) as i64,
        };
    }
}

/// A missing label counts as an empty value. This occurs only with the system defaults.
fn domain_of<'a>(node: &'a NodeInfo, constraint: &Constraint) -> &'a str {
    node.labels().get(&constraint.key).map_or("", String::as_str)
}

/// The number of matching Pods on one node.
pub(super) fn held_on(node: &NodeInfo, constraint: &Constraint, pod: &PodInfo) -> i64 {
    node.pods.iter().filter(|other| constraint.counts(pod.namespace(), &other.pod)).count() as i64
}
