//! A parsed topology spread constraint.
//!
//! Models `topologySpreadConstraint` of
//! `pkg/scheduler/framework/plugins/podtopologyspread/common.go`.

use podlab_model::core::TopologySpreadConstraint;
use podlab_model::{Meta, Pod, Selector};

use super::term::parse_selector;

/// A topology spread constraint.
#[derive(Clone, Debug)]
pub struct Constraint {
    /// The topology key.
    pub key: String,
    pub max_skew: i64,
    /// If there are fewer domains, the minimum counts as 0.
    pub min_domains: usize,
    pub selector: Selector,
    /// Whether the selector matches the Pod itself.
    pub counts_itself: bool,
    /// Whether nodes that do not match the Pod's node affinity are ignored.
    pub honors_affinity: bool,
    /// Whether nodes with taints that the Pod does not tolerate are ignored.
    pub honors_taints: bool,
    /// `DoNotSchedule`.
    pub is_hard: bool,
}

impl Constraint {
    pub(super) fn new(constraint: &TopologySpreadConstraint, pod: &Pod) -> Self {
        let labels = pod.metadata.label_map();
        let mut typed = constraint.label_selector.clone();
        // With `pod-template-hash` among the keys, each revision of a Deployment spreads on its
        // own.
        if let Some(typed) = &mut typed {
            let keys = constraint.match_label_keys.iter().flatten();
            let own = keys.filter_map(|key| Some((key.clone(), labels.get(key)?.clone())));
            typed.match_labels.get_or_insert_default().extend(own);
        }
        let selector = parse_selector(typed.as_ref());

        Self {
            key: constraint.topology_key.clone(),
            max_skew: i64::from(constraint.max_skew),
            min_domains: constraint
                .min_domains
                .map_or(1, |number| usize::try_from(number).unwrap_or(1)),
            counts_itself: selector.matches(labels),
            selector,
            honors_affinity: constraint.node_affinity_policy.as_deref() != Some("Ignore"),
            honors_taints: constraint.node_taints_policy.as_deref() == Some("Honor"),
            is_hard: constraint.when_unsatisfiable == "DoNotSchedule",
        }
    }

    /// A default constraint, which is only a preference.
    #[must_use]
    pub fn built_in(key: &str, max_skew: i64, selector: Selector) -> Self {
        Self {
            key: key.to_owned(),
            max_skew,
            min_domains: 1,
            selector,
            counts_itself: true,
            honors_affinity: true,
            honors_taints: false,
            is_hard: false,
        }
    }

    /// Whether another Pod counts. It must be in the same namespace and not terminating, and an
    /// empty selector matches nothing. Source: `countPodsMatchSelector`.
    #[must_use]
    pub(crate) fn counts(&self, namespace: &str, other: &Pod) -> bool {
        !other.metadata.is_terminating() && self.selects(namespace, other)
    }

    /// As [`counts`](Self::counts), but a terminating Pod counts too.
    pub(crate) fn selects(&self, namespace: &str, other: &Pod) -> bool {
        !self.selector.is_empty()
            && other.metadata.namespace() == namespace
            && self.selector.matches(other.metadata.label_map())
    }
}
