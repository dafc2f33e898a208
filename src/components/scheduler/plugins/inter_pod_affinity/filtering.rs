//! The Filter of InterPodAffinity: counts the matching Pods in each domain.
//!
//! Models `filtering.go`.

use crate::framework::{CycleState, Filter, PreFilter, PreFilterOutcome, Rejection};
use crate::namespaces::Namespaces;
use crate::node_info::NodeInfo;
use crate::pod_info::PodInfo;
use crate::snapshot::Snapshot;

use super::{
    Domains, InterPodAffinity, REASON_AFFINITY, REASON_ANTI_AFFINITY, REASON_EXISTING, domain,
    raise,
};

#[derive(Clone, Default)]
struct Counted {
    /// Pods that match all affinity terms of the incoming Pod.
    affinity: Domains,
    /// Pods that match an anti-affinity term of the incoming Pod.
    anti_affinity: Domains,
    /// Pods with an anti-affinity term that matches the incoming Pod.
    existing: Domains,
    namespaces: Namespaces,
}

impl PreFilter for InterPodAffinity {
    fn pre_filter(
        &self,
        state: &mut CycleState,
        pod: &PodInfo,
        snapshot: &Snapshot,
    ) -> PreFilterOutcome {
        let terms = &pod.demand.terms;

        // A Pod without terms only has to respect the anti-affinity of others, which saves reading
        // most Pods.
        let has_terms = !terms.affinity.is_empty() || !terms.anti_affinity.is_empty();
        if !has_terms && !snapshot.has_anti_affinity() {
            return PreFilterOutcome::Skip;
        }

        let mut counted = Counted { namespaces: snapshot.namespaces.clone(), ..Counted::default() };
        for node in snapshot.nodes() {
            for other in node
                .pods
                .iter()
                .filter(|other| has_terms || !other.demand.terms.anti_affinity.is_empty())
            {
                counted.count(pod, other, node, 1);
            }
        }

        if !has_terms && counted.existing.is_empty() {
            return PreFilterOutcome::Skip;
        }
        state.write(counted);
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

impl Filter for InterPodAffinity {
    fn filter(&self, state: &CycleState, pod: &PodInfo, node: &NodeInfo) -> Result<(), Rejection> {
        let Some(counted) = state.read::<Counted>() else { return Ok(()) };
        // Evicting Pods cannot create a match, so preemption does not help here. It does with
        // anti-affinity.
        if !counted.has_affinity_match(pod, node) {
            return Err(Rejection::unresolvable(REASON_AFFINITY));
        }

        let terms = pod.demand.terms.anti_affinity.iter();
        let mut domains = terms.filter_map(|term| domain(&term.key, node));
        if domains.any(|domain| has_pods(&counted.anti_affinity, &domain)) {
            return Err(Rejection::unschedulable(REASON_ANTI_AFFINITY));
        }

        // Anti-affinity is symmetric: the terms of the Pods that are there count too.
        let mut labels = node.labels().iter();
        if !counted.existing.is_empty()
            && labels.any(|(key, value)| has_pods(&counted.existing, &(key.clone(), value.clone())))
        {
            return Err(Rejection::unschedulable(REASON_EXISTING));
        }
        Ok(())
    }
}

impl Counted {
    fn count(&mut self, pod: &PodInfo, other: &PodInfo, node: &NodeInfo, change: i64) {
        let terms = &pod.demand.terms;
        let namespaces = &self.namespaces;
        if !terms.affinity.is_empty()
            && terms.affinity.iter().all(|term| term.matches(&other.pod, namespaces))
        {
            for term in &terms.affinity {
                raise(&mut self.affinity, &term.key, node, change);
            }
        }

        for term in terms.anti_affinity.iter().filter(|term| term.matches(&other.pod, namespaces)) {
            raise(&mut self.anti_affinity, &term.key, node, change);
        }

        for term in other
            .demand
            .terms
            .anti_affinity
            .iter()
            .filter(|term| term.matches(&pod.pod, namespaces))
        {
            raise(&mut self.existing, &term.key, node, change);
        }
    }

    /// The first Pod of a group that matches itself may use any domain.
    fn has_affinity_match(&self, pod: &PodInfo, node: &NodeInfo) -> bool {
        let affinity = &pod.demand.terms.affinity;
        let domains: Option<Vec<_>> = affinity.iter().map(|term| domain(&term.key, node)).collect();
        let Some(domains) = domains else { return false };
        domains.iter().all(|domain| has_pods(&self.affinity, domain))
            || (self.affinity.is_empty()
                && affinity.iter().all(|term| term.matches(&pod.pod, &self.namespaces)))
    }
}

fn has_pods(domains: &Domains, domain: &(String, String)) -> bool {
    domains.get(domain).is_some_and(|count| *count > 0)
}

fn recount(state: &mut CycleState, pod: &PodInfo, other: &PodInfo, node: &NodeInfo, change: i64) {
    if let Some(mut counted) = state.read::<Counted>().cloned() {
        counted.count(pod, other, node, change);
        state.write(counted);
    }
}
