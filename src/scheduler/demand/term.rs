//! Parsed terms of affinity and anti-affinity between Pods.
//!
//! Models `AffinityTerm` of `pkg/scheduler/framework/types.go`.

use std::collections::BTreeMap;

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

        let read = |typed: Option<&LabelSelector>| {
            Selector::from_typed(typed).unwrap_or_else(|_| Selector::nothing())
        };
        Self {
            key: term.topology_key.clone(),
            selector: read(typed.as_ref()),
            namespaces,
            namespace_selector: read(term.namespace_selector.as_ref()),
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
    pub fn may_match(&self, pod: &Pod, namespaces: &Namespaces) -> bool {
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

        let required = |terms: Option<&Vec<PodAffinityTerm>>| {
            terms.into_iter().flatten().map(|term| Term::new(term, pod)).collect()
        };
        let weighted = |terms: Option<&Vec<WeightedPodAffinityTerm>>, sign: i32| {
            let read = |one: &WeightedPodAffinityTerm| {
                (sign * one.weight, Term::new(&one.pod_affinity_term, pod))
            };
            terms.into_iter().flatten().map(read).collect::<Vec<_>>()
        };

        let mut preferred = weighted(
            affinity
                .and_then(|one| one.preferred_during_scheduling_ignored_during_execution.as_ref()),
            1,
        );
        preferred.extend(weighted(
            anti_affinity
                .and_then(|one| one.preferred_during_scheduling_ignored_during_execution.as_ref()),
            -1,
        ));

        Self {
            affinity: required(
                affinity.and_then(|one| {
                    one.required_during_scheduling_ignored_during_execution.as_ref()
                }),
            ),
            anti_affinity: required(
                anti_affinity.and_then(|one| {
                    one.required_during_scheduling_ignored_during_execution.as_ref()
                }),
            ),
            preferred,
        }
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.affinity.is_empty() && self.anti_affinity.is_empty() && self.preferred.is_empty()
    }
}

/// Adds `matchLabelKeys` or `mismatchLabelKeys` to a selector. Source: feature
/// MatchLabelKeysInPodAffinity, which upstream applies when the Pod is created.
fn require(
    typed: &mut LabelSelector,
    keys: Option<&[String]>,
    operator: &str,
    labels: &BTreeMap<String, String>,
) {
    let own = |labels: &Labels, key: &String| {
        let values = Some(vec![labels.get(key)?.clone()]);
        Some(LabelSelectorRequirement { key: key.clone(), operator: operator.to_owned(), values })
    };
    let added = keys.unwrap_or_default().iter().filter_map(|key| own(labels, key));
    let expressions = typed.match_expressions.get_or_insert_default();
    for one in added {
        if !expressions.contains(&one) {
            expressions.push(one);
        }
    }
}
