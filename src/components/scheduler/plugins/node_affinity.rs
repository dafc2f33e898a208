//! # NodeAffinity
//! A Pod can require labels of its node (`nodeSelector`, required affinity) or prefer them
//! (preferred affinity). Try it: `kubectl label node node-2 disk=ssd`
//!
//! Models `pkg/scheduler/framework/plugins/nodeaffinity/node_affinity.go`.

use std::collections::BTreeSet;
use std::sync::Arc;

use podlab_model::core::NodeAffinity as Affinity;
use podlab_model::node_selector::NodeTerms;

use super::{Order, normalize_by_greatest};
use crate::framework::{
    ClusterEvent, CycleState, Enqueue, Filter, Hint, Plugin, PreFilter, PreFilterOutcome,
    Rejection, Score,
};
use crate::node_info::NodeInfo;
use crate::pod_info::PodInfo;
use crate::snapshot::Snapshot;

pub(crate) const REASON: &str = "node(s) didn't match Pod's node affinity/selector";
/// The `addedAffinity` of the profile does not match.
pub(crate) const REASON_ENFORCED: &str = "node(s) didn't match scheduler-enforced node affinity";
/// The terms name different nodes.
pub(crate) const REASON_CONFLICT: &str = "pod affinity terms conflict";

#[derive(Clone, Debug, Default)]
pub struct NodeAffinity {
    /// The `addedAffinity` of the profile, which applies to all its Pods.
    pub added: Option<Affinity>,
}

/// The required terms of the Pod.
struct Required(Option<NodeTerms>);

/// The preferred terms of the Pod, with their weights.
struct Preferred(Vec<(i64, NodeTerms)>);

impl Plugin for NodeAffinity {
    fn name(&self) -> &'static str {
        "NodeAffinity"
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
    fn as_enqueue(&self) -> Option<&dyn Enqueue> {
        Some(self)
    }
}

impl PreFilter for NodeAffinity {
    fn pre_filter(&self, state: &mut CycleState, pod: &PodInfo, _: &Snapshot) -> PreFilterOutcome {
        let required = required_terms(pod);
        if required.is_none() && !has_selector(pod) && self.added_terms().is_none() {
            return PreFilterOutcome::Skip;
        }

        // Terms that name their nodes, as those of DaemonSet Pods do, save filtering all the
        // others.
        let named = required.as_ref().and_then(NodeTerms::explicit_node_names);
        state.write(Required(required));
        match named {
            None => PreFilterOutcome::Run,
            Some(names) if names.is_empty() => {
                PreFilterOutcome::Reject(Rejection::unresolvable(REASON_CONFLICT))
            }
            Some(names) => {
                let mut nodes = BTreeSet::new();
                nodes.extend(names.into_iter().map(Arc::from));
                PreFilterOutcome::Nodes(nodes)
            }
        }
    }
}

impl Filter for NodeAffinity {
    fn filter(&self, state: &CycleState, pod: &PodInfo, node: &NodeInfo) -> Result<(), Rejection> {
        if self.added_terms().is_some_and(|terms| !terms.matches(&node.name, node.labels())) {
            return Err(Rejection::unresolvable(REASON_ENFORCED));
        }

        let terms_match = match state.read::<Required>() {
            Some(Required(Some(terms))) => terms.matches(&node.name, node.labels()),
            Some(Required(None)) => true,
            // PreFilter has not stored them, so they are parsed here.
            None => {
                required_terms(pod).is_none_or(|terms| terms.matches(&node.name, node.labels()))
            }
        };
        // A Pod with both `nodeSelector` and required affinity must satisfy both.
        if terms_match && selector_matches(pod, node) {
            Ok(())
        } else {
            Err(Rejection::unresolvable(REASON))
        }
    }

    fn is_local(&self) -> bool {
        true
    }
}

impl Score for NodeAffinity {
    fn pre_score(&self, state: &mut CycleState, pod: &PodInfo, _: &Snapshot, _: &[usize]) -> bool {
        let affinities = self.added.iter().chain(affinity(pod));
        let terms: Vec<_> = affinities
            .filter_map(|one| one.preferred_during_scheduling_ignored_during_execution.as_ref())
            .flatten()
            .map(|term| (i64::from(term.weight), NodeTerms::new([&term.preference])))
            .collect();

        let has_any = !terms.is_empty();
        state.write(Preferred(terms));
        has_any
    }

    /// The sum of the weights of the matching terms.
    fn score(&self, state: &CycleState, _: &PodInfo, node: &NodeInfo) -> i64 {
        let Some(Preferred(terms)) = state.read() else { return 0 };
        let matching = terms.iter().filter(|(_, terms)| terms.matches(&node.name, node.labels()));
        matching.map(|(weight, _)| weight).sum()
    }

    fn normalize(&self, _: &CycleState, scores: &mut [i64]) {
        normalize_by_greatest(scores, Order::HighestFirst);
    }

    fn is_local(&self) -> bool {
        true
    }
}

impl Enqueue for NodeAffinity {
    fn hint(&self, event: &ClusterEvent, pod: &PodInfo) -> Hint {
        match event {
            ClusterEvent::NodeAdded(node) => fits(pod, node).into(),
            // Only a change that makes the node match is worth another attempt.
            ClusterEvent::NodeUpdated(old, new) => (!fits(pod, old) && fits(pod, new)).into(),
            _ => Hint::Skip,
        }
    }
}

impl NodeAffinity {
    fn added_terms(&self) -> Option<NodeTerms> {
        let required =
            self.added.as_ref()?.required_during_scheduling_ignored_during_execution.as_ref()?;
        Some(NodeTerms::new(&required.node_selector_terms))
    }
}

/// Whether a node matches the node selector and the required affinity.
#[must_use]
pub(crate) fn fits(pod: &PodInfo, node: &NodeInfo) -> bool {
    selector_matches(pod, node)
        && required_terms(pod).is_none_or(|terms| terms.matches(&node.name, node.labels()))
}

fn affinity(pod: &PodInfo) -> Option<&Affinity> {
    pod.pod.spec.affinity.as_ref()?.node_affinity.as_ref()
}

fn required_terms(pod: &PodInfo) -> Option<NodeTerms> {
    let required = affinity(pod)?.required_during_scheduling_ignored_during_execution.as_ref()?;
    Some(NodeTerms::new(&required.node_selector_terms))
}

fn has_selector(pod: &PodInfo) -> bool {
    pod.pod.spec.node_selector.as_ref().is_some_and(|selector| !selector.is_empty())
}

fn selector_matches(pod: &PodInfo, node: &NodeInfo) -> bool {
    pod.pod
        .spec
        .node_selector
        .iter()
        .flatten()
        .all(|(key, value)| node.labels().get(key) == Some(value))
}
