//! The Score of InterPodAffinity: the sum of the weights of all matching terms.
//!
//! Models `scoring.go`.

use crate::demand::Term;
use crate::framework::{CycleState, Score};
use crate::namespaces::Namespaces;
use crate::node_info::NodeInfo;
use crate::pod_info::PodInfo;
use crate::snapshot::Snapshot;

use super::{Domains, InterPodAffinity};

/// The score of each domain.
struct DomainScores(Domains);

impl InterPodAffinity {
    /// The terms of both Pods that match, with their weights.
    pub(super) fn weighted_terms<'a>(
        &self,
        pod: &'a PodInfo,
        other: &'a PodInfo,
        namespaces: &Namespaces,
    ) -> Vec<(&'a Term, i32)> {
        let own = &pod.demand.terms;
        let others = &other.demand.terms;
        let preferences = own.preferred.iter().map(|(weight, term)| (term, *weight, other));
        // Another Pod's required affinity for this one counts as a preference to run near it.
        let required = others.affinity.iter().map(|term| (term, self.hard_affinity_weight, pod));
        let others_preferences = others.preferred.iter().map(|(weight, term)| (term, *weight, pod));
        let all = preferences
            .chain(required.filter(|(_, weight, _)| *weight > 0))
            .chain(others_preferences);
        all.filter(|(term, _, target)| term.matches(&target.pod, namespaces))
            .map(|(term, weight, _)| (term, weight))
            .collect()
    }

    /// Whether there is anything to score.
    pub(super) fn has_preferences(&self, pod: &PodInfo, snapshot: &Snapshot) -> bool {
        let has_own = !pod.demand.terms.preferred.is_empty();
        has_own || (!self.ignores_preferences_of_existing_pods && snapshot.has_affinity())
    }
}

impl Score for InterPodAffinity {
    fn pre_score(
        &self,
        state: &mut CycleState,
        pod: &PodInfo,
        snapshot: &Snapshot,
        _: &[usize],
    ) -> bool {
        if !self.has_preferences(pod, snapshot) {
            return false;
        }

        let has_own = !pod.demand.terms.preferred.is_empty();
        let mut scores = Domains::new();
        for node in snapshot.nodes() {
            for other in node.pods.iter().filter(|other| has_own || !other.demand.terms.is_empty())
            {
                for (term, weight) in self.weighted_terms(pod, other, &snapshot.namespaces) {
                    if let Some(value) = node.labels().get(&term.key) {
                        *scores.entry((term.key.clone(), value.clone())).or_default() +=
                            i64::from(weight);
                    }
                }
            }
        }

        let is_any = !scores.is_empty();
        state.write(DomainScores(scores));
        is_any
    }

    fn score(&self, state: &CycleState, _: &PodInfo, node: &NodeInfo) -> i64 {
        let Some(DomainScores(scores)) = state.read() else { return 0 };
        let here = scores.iter().filter(|((key, value), _)| node.labels().get(key) == Some(value));
        here.map(|(_, score)| score).sum()
    }

    fn normalize(&self, _: &CycleState, scores: &mut [i64]) {
        normalize(scores);
    }
}

/// The lowest score becomes 0 and the highest 100. If all are equal, they become 0.
pub(super) fn normalize(scores: &mut [i64]) {
    let min = scores.iter().copied().min().unwrap_or(0);
    let max = scores.iter().copied().max().unwrap_or(0);
    for score in scores {
        let share =
            if max > min { 100.0 * ((*score - min) as f64 / (max - min) as f64) } else { 0.0 };
        *score = share as i64;
    }
}
