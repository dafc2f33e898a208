//! Parsed terms of affinity and anti-affinity between Pods.
//!
//! Models `AffinityTerm` of `pkg/scheduler/framework/types.go`.

use podlab_model::core::{PodAffinityTerm, WeightedPodAffinityTerm};
use podlab_model::metav1::{LabelSelector, LabelSelectorRequirement};
use podlab_model::selector::Labels;
use podlab_model::{Meta, Pod, Selector};

use crate::namespaces::Namespaces;

/// An affinity term.
#[derive(Clone, Debug)]
pub struct Term {
    /// The topology key.
    pub key: String,
    pub selector: Selector,
    namespaces: Vec<String>,
    namespace_selector: Selector,
}

#[derive(Clone, Debug, Default)]
pub struct PodTerms {
    /// Required affinity: all terms must match.
    pub affinity: Vec<Term>,
    /// Required anti-affinity: no term may match.
    pub anti_affinity: Vec<Term>,
    /// Preferred terms with their weights, which are negative for anti-affinity.
    pub preferred: Vec<(i32, Term)>,
}

impl Term {
    fn new(term: &PodAffinityTerm, pod: &Pod) -> Self {
        let mut namespaces = term.namespaces.clone().unwrap_or_default();
        // A term that names no namespace means the Pod's own.
        if namespaces.is_empty() && term.namespace_selector.is_none() {
            namespaces.push(pod.metadata.namespace().to_owned());
        }

        let labels = pod.metadata.label_map();
        let mut typed = term.label_selector.clone();
        if let Some(typed) = &mut typed {
            require(typed, term.match_label_keys.as_deref(), "In", labels);
            require(typed, term.mismatch_label_keys.as_deref(), "NotIn", labels);
        }

        Self {
            key: term.topology_key.clone(),
            selector: parse_selector(typed.as_ref()),
            namespaces,
            namespace_selector: parse_selector(term.namespace_selector.as_ref()),
        }
    }

    /// Whether the term matches a Pod.
    #[must_use]
    pub fn matches(&self, pod: &Pod, namespaces: &Namespaces) -> bool {
        let namespace = pod.metadata.namespace();
        let is_there = self.namespaces.iter().any(|one| one == namespace)
            || self.namespace_selector.matches(namespaces.labels(namespace));
        is_there && self.selector.matches(pod.metadata.label_map())
    }

    /// As [`matches`](Self::matches), but assumes that a namespace selector matches all namespaces.
    #[must_use]
    pub(crate) fn may_match(&self, pod: &Pod, namespaces: &Namespaces) -> bool {
        let selects_namespaces = !self.namespace_selector.requirements().is_empty();
        (selects_namespaces && self.selector.matches(pod.metadata.label_map()))
            || self.matches(pod, namespaces)
    }
}

impl PodTerms {
    pub(super) fn of(pod: &Pod) -> Self {
        let spec = pod.spec.affinity.as_ref();
        let affinity = spec.and_then(|spec| spec.pod_affinity.as_ref());
        let anti_affinity = spec.and_then(|spec| spec.pod_anti_affinity.as_ref());

        let mut terms = Self::default();
        if let Some(affinity) = affinity {
            let required = affinity.required_during_scheduling_ignored_during_execution.iter();
            let preferred = affinity.preferred_during_scheduling_ignored_during_execution.iter();
            terms.affinity.extend(required.flatten().map(|term| Term::new(term, pod)));
            terms.preferred.extend(preferred.flatten().map(|term| weighted(term, 1, pod)));
        }
        if let Some(anti) = anti_affinity {
            let required = anti.required_during_scheduling_ignored_during_execution.iter();
            let preferred = anti.preferred_during_scheduling_ignored_during_execution.iter();
            terms.anti_affinity.extend(required.flatten().map(|term| Term::new(term, pod)));
            terms.preferred.extend(preferred.flatten().map(|term| weighted(term, -1, pod)));
        }
        terms
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.affinity.is_empty() && self.anti_affinity.is_empty() && self.preferred.is_empty()
    }
}

fn weighted(term: &WeightedPodAffinityTerm, sign: i32, pod: &Pod) -> (i32, Term) {
    (sign * term.weight, Term::new(&term.pod_affinity_term, pod))
}

/// A selector that is absent or invalid matches nothing.
pub(crate) fn parse_selector(typed: Option<&LabelSelector>) -> Selector {
    Selector::from_typed(typed).unwrap_or_else(|_| Selector::nothing())
}

/// Adds `matchLabelKeys` or `mismatchLabelKeys` to a selector. Source: feature
/// MatchLabelKeysInPodAffinity, which upstream applies when the Pod is created.
fn require(typed: &mut LabelSelector, keys: Option<&[String]>, operator: &str, labels: &Labels) {
    let expressions = typed.match_expressions.get_or_insert_default();
    for key in keys.unwrap_or_default() {
        // A key that the Pod has no label for is ignored.
        let Some(value) = labels.get(key) else { continue };
        let requirement = LabelSelectorRequirement {
            key: key.clone(),
            operator: operator.to_owned(),
            values: Some(vec![value.clone()]),
        };
        if !expressions.contains(&requirement) {
            expressions.push(requirement);
        }
    }
}
