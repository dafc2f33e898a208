//! The Filter of PodTopologySpread: rejects nodes where another Pod would exceed `maxSkew`.
//!
//! Models `filtering.go`.

use podlab_engine::SortedMap;
use podlab_model::Meta;

use super::scoring::held_on;
use super::{PodTopologySpread, REASON, REASON_LABEL, has_all_labels, includes};
use crate::demand::Constraint;
use crate::framework::{CycleState, Filter, PreFilter, PreFilterOutcome, Rejection};
use crate::node_info::NodeInfo;
use crate::pod_info::PodInfo;
use crate::snapshot::Snapshot;

/// The constraints of the Pod, with the Pod counts of their domains.
#[derive(Clone)]
struct Counted {
    constraints: Vec<Constraint>,
    domains: Vec<SortedMap<String, i64>>,
}

impl PreFilter for PodTopologySpread {
    fn pre_filter(
        &self,
        state: &mut CycleState,
        pod: &PodInfo,
        snapshot: &Snapshot,
    ) -> PreFilterOutcome {
        let constraints = self.constraints(pod, true, snapshot);
        if constraints.is_empty() {
            return PreFilterOutcome::Skip;
        }

        // A domain without matching Pods is entered with 0: it is the minimum that the skew is
        // measured against.
        let mut domains = vec![SortedMap::new(); constraints.len()];
        for node in snapshot.nodes().filter(|node| has_all_labels(&constraints, node)) {
            for (constraint, domains) in constraints.iter().zip(&mut domains) {
                if includes(constraint, pod, node) {
                    let counted = held_on(node, constraint, pod);
                    *domains.entry(node.labels()[&constraint.key].clone()).or_default() += counted;
                }
            }
        }

        state.write(Counted { constraints, domains });
        PreFilterOutcome::Run
    }

    fn add_pod(&self, state: &mut CycleState, pod: &PodInfo, added: &PodInfo, node: &NodeInfo) {
        recount(state, pod, added, node, 1);
    }

    fn remove_pod(
        &self,
        state: &mut CycleState,
        pod: &PodInfo,
        removed: &PodInfo,
        node: &NodeInfo,
    ) {
        recount(state, pod, removed, node, -1);
    }
}

impl Filter for PodTopologySpread {
    fn filter(&self, state: &CycleState, _: &PodInfo, node: &NodeInfo) -> Result<(), Rejection> {
        let Some(Counted { constraints, domains }) = state.read() else { return Ok(()) };
        for (constraint, domains) in constraints.iter().zip(domains) {
            let Some(domain) = node.labels().get(&constraint.key) else {
                return Err(Rejection::unresolvable(REASON_LABEL));
            };

            // With fewer domains than `minDomains` the minimum counts as 0, so Pods stay pending
            // until another domain appears.
            let too_few = domains.len() < constraint.min_domains;
            let min = if too_few { 0 } else { domains.values().copied().min().unwrap_or(0) };
            let count = domains.get(domain).copied().unwrap_or(0);
            if count + i64::from(constraint.counts_itself) - min > constraint.max_skew {
                return Err(Rejection::unschedulable(REASON));
            }
        }
        Ok(())
    }
}

/// Updates the counts for a Pod that preemption adds or removes. Unlike the first count, this one
/// includes terminating Pods, as upstream's `updateWithPod` does.
fn recount(state: &mut CycleState, pod: &PodInfo, other: &PodInfo, node: &NodeInfo, change: i64) {
    let Some(counted) = state.read::<Counted>() else { return };
    if other.namespace() != pod.namespace() || !has_all_labels(&counted.constraints, node) {
        return;
    }

    let mut counted = counted.clone();
    for (constraint, domains) in counted.constraints.iter().zip(&mut counted.domains) {
        if constraint.selector.matches(other.pod.metadata.label_map())
            && includes(constraint, pod, node)
        {
            *domains.entry(node.labels()[&constraint.key].clone()).or_default() += change;
        }
    }
    state.write(counted);
}
