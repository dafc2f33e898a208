//! # InterPodAffinity
//! A Pod can require or prefer to run near other Pods with certain labels, or away from them.
//! "Near" means in the same topology domain, such as a zone or a node. The terms of existing Pods
//! count, too.
//!
//! Models `pkg/scheduler/framework/plugins/interpodaffinity`.
//!
//! Reading order: this file, `filtering`, `scoring`, `bulk`.

mod bulk;
mod filtering;
mod scoring;

use podlab_engine::SortedMap;

use crate::demand::Term;
use crate::framework::{Bulk, ClusterEvent, Enqueue, Filter, Hint, Plugin, PreFilter, Score};
use crate::namespaces::Namespaces;
use crate::node_info::NodeInfo;
use crate::pod_info::PodInfo;

/// A required affinity term does not match.
pub const REASON_AFFINITY: &str = "node(s) didn't match pod affinity rules";
/// A required anti-affinity term matches.
pub const REASON_ANTI_AFFINITY: &str = "node(s) didn't match pod anti-affinity rules";
/// A required anti-affinity term of an existing Pod matches.
pub(crate) const REASON_EXISTING: &str = "node(s) didn't satisfy existing pods anti-affinity rules";

/// Source: `pkg/scheduler/apis/config/v1/defaults.go`, `DefaultHardPodAffinityWeight`.
const HARD_AFFINITY_WEIGHT: i32 = 1;

#[derive(Clone, Copy, Debug)]
pub struct InterPodAffinity {
    /// The weight of required affinity terms of existing Pods that match the new one.
    pub hard_affinity_weight: i32,
    /// Whether preferred terms of existing Pods are ignored if the new Pod has none.
    pub ignores_preferences_of_existing_pods: bool,
}

impl Default for InterPodAffinity {
    fn default() -> Self {
        Self {
            hard_affinity_weight: HARD_AFFINITY_WEIGHT,
            ignores_preferences_of_existing_pods: false,
        }
    }
}

/// A number for each topology key and value.
type Domains = SortedMap<(String, String), i64>;

impl Plugin for InterPodAffinity {
    fn name(&self) -> &'static str {
        "InterPodAffinity"
    }
    fn as_pre_filter(&self) -> Option<&dyn PreFilter> {
        Some(self)
    }
    fn as_filter(&self) -> Option<&dyn Filter> {
        Some(self)
    }
    fn as_score(&self) -> Option<&dyn Score> {
        Some(self)
    }
    fn as_bulk(&self) -> Option<&dyn Bulk> {
        Some(self)
    }
    fn as_enqueue(&self) -> Option<&dyn Enqueue> {
        Some(self)
    }
}

impl Enqueue for InterPodAffinity {
    /// The namespaces are not known here, so a namespace selector is assumed to match.
    fn hint(&self, event: &ClusterEvent, pod: &PodInfo) -> Hint {
        let terms = &pod.demand.terms;
        match event {
            // A new Pod can only satisfy an affinity, and a deleted one only lift an anti-affinity.
            ClusterEvent::PodAssigned(other) => any_may_match(&terms.affinity, other).into(),
            ClusterEvent::PodDeleted(other) => Hint::from(
                any_may_match(&terms.anti_affinity, other)
                    || any_may_match(&other.demand.terms.anti_affinity, pod),
            ),
            ClusterEvent::PodUpdated(old, new) => {
                let has_changed = [&terms.affinity, &terms.anti_affinity]
                    .into_iter()
                    .any(|terms| any_may_match(terms, old) != any_may_match(terms, new));
                Hint::from(has_changed || any_may_match(&old.demand.terms.anti_affinity, pod))
            }
            ClusterEvent::NodeUpdated(old, new) if old.labels() == new.labels() => Hint::Skip,
            ClusterEvent::NodeUpdated(old, new) => {
                let mut keys =
                    terms.affinity.iter().chain(&terms.anti_affinity).map(|term| &term.key);
                let has_moved = keys.any(|key| old.labels().get(key) != new.labels().get(key));
                Hint::from(has_moved || terms.affinity.is_empty())
            }
            ClusterEvent::NodeAdded(_) | ClusterEvent::UnscheduledPodUpdated(..) => Hint::Queue,
            ClusterEvent::NodeDeleted | ClusterEvent::Storage(..) => Hint::Skip,
        }
    }
}

fn any_may_match(terms: &[Term], pod: &PodInfo) -> bool {
    let unknown = Namespaces::default();
    terms.iter().any(|term| term.may_match(&pod.pod, &unknown))
}

/// The key with the node's value for it.
fn domain(key: &str, node: &NodeInfo) -> Option<(String, String)> {
    Some((key.to_owned(), node.labels().get(key)?.clone()))
}

/// Removes a domain when its count becomes 0.
fn raise(domains: &mut Domains, key: &str, node: &NodeInfo, change: i64) {
    let Some(domain) = domain(key, node) else { return };
    let count = domains.entry(domain.clone()).or_default();
    *count += change;
    if *count == 0 {
        domains.remove(&domain);
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use crate::fixture::{PodFixture, message, node, pod, snapshot};

    fn terms(kind: &str, app: &str, key: &str) -> Value {
        json!({kind: {"requiredDuringSchedulingIgnoredDuringExecution":
            [{"labelSelector": {"matchLabels": {"app": app}}, "topologyKey": key}]}})
    }

    fn labelled(name: &str, app: &str) -> PodFixture {
        pod(name).meta("labels", json!({"app": app}))
    }

    const HOST: &str = "kubernetes.io/hostname";

    #[test]
    fn required_affinity_without_a_matching_pod() {
        let nodes = [
            node("node-1", "2", "4Gi").label("zone", "a"),
            node("node-2", "2", "4Gi").label("zone", "a"),
        ];
        let wanted = pod("near-cache").spec("affinity", terms("podAffinity", "cache", "zone"));
        insta::assert_snapshot!(message(&snapshot(&nodes, &[]), &wanted), @"0/2 nodes are available: 2 node(s) didn't match pod affinity rules. no new claims to deallocate, preemption: 0/2 nodes are available: 2 Preemption is not helpful for scheduling.");
        let itself =
            labelled("cache", "cache").spec("affinity", terms("podAffinity", "cache", "zone"));
        assert!(message(&snapshot(&nodes, &[]), &itself).starts_with("placed on"));
        let there = snapshot(
            &[nodes[0].clone(), node("node-3", "2", "4Gi")],
            &[labelled("c", "cache").on("node-1")],
        );
        assert_eq!(message(&there, &wanted), "placed on node-1");
    }

    #[test]
    fn anti_affinity_between_three_pods_on_two_nodes() {
        let nodes = [node("node-1", "2", "4Gi"), node("node-2", "2", "4Gi")];
        let lonely = |name: &str| {
            labelled(name, "lonely").spec("affinity", terms("podAntiAffinity", "lonely", HOST))
        };
        let two = [lonely("a").on("node-1"), lonely("b").on("node-2")];
        insta::assert_snapshot!(message(&snapshot(&nodes, &two), &lonely("c")), @"0/2 nodes are available: 2 node(s) didn't match pod anti-affinity rules. no new claims to deallocate, preemption: 0/2 nodes are available: 2 No preemption victims found for incoming pod.");
        insta::assert_snapshot!(message(&snapshot(&nodes, &two), &labelled("d", "lonely")), @"0/2 nodes are available: 2 node(s) didn't satisfy existing pods anti-affinity rules. no new claims to deallocate, preemption: 0/2 nodes are available: 2 No preemption victims found for incoming pod.");
        assert!(message(&snapshot(&nodes, &two), &labelled("e", "other")).starts_with("placed on"));
    }
}
