//! `matchLabelKeys` and `mismatchLabelKeys` of Pod affinity terms and topology spread constraints.
//!
//! Source: `applyLabelKeysToLabelSelector`, `validateMatchLabelKeysAndMismatchLabelKeys`.

use std::collections::BTreeMap;

use podlab_engine::SortedSet;
use podlab_model::core::{Affinity, PodAffinityTerm};
use podlab_model::metav1::{LabelSelector, LabelSelectorRequirement};
use podlab_model::{Meta, Pod, names};

use crate::field_errors::Errors;
use crate::field_path::Path;

/// Whether [`fill_in`] may change the Pod.
pub(in crate::registry) fn are_used(pod: &Pod) -> bool {
    let mut spreads = pod.spec.topology_spread_constraints.iter().flatten();
    let mut affinity = pod.spec.affinity.clone();
    let mut terms = affinity.iter_mut().flat_map(terms);
    spreads.any(|spread| spread.match_label_keys.is_some())
        || terms.any(|term| term.match_label_keys.is_some() || term.mismatch_label_keys.is_some())
}

/// Adds the Pod's label values for the listed keys to the selectors.
pub(in crate::registry) fn fill_in(pod: &mut Pod) {
    let labels = pod.metadata.label_map();
    let mut spreads = pod.spec.topology_spread_constraints.clone();
    for spread in spreads.iter_mut().flatten() {
        add_requirements(
            spread.label_selector.as_mut(),
            spread.match_label_keys.as_deref(),
            "In",
            labels,
        );
    }

    let mut affinity = pod.spec.affinity.clone();
    for term in affinity.iter_mut().flat_map(terms) {
        add_requirements(
            term.label_selector.as_mut(),
            term.match_label_keys.as_deref(),
            "In",
            labels,
        );
        add_requirements(
            term.label_selector.as_mut(),
            term.mismatch_label_keys.as_deref(),
            "NotIn",
            labels,
        );
    }

    // Pods of one template share their spec; copy it only on a change.
    if spreads != pod.spec.topology_spread_constraints || affinity != pod.spec.affinity {
        let spec = pod.spec_mut();
        spec.topology_spread_constraints = spreads;
        spec.affinity = affinity;
    }
}

/// All preferred and required terms of Pod affinity and anti-affinity.
fn terms(affinity: &mut Affinity) -> impl Iterator<Item = &mut PodAffinityTerm> {
    let affinity_terms = affinity.pod_affinity.iter_mut().map(|one| {
        (
            &mut one.preferred_during_scheduling_ignored_during_execution,
            &mut one.required_during_scheduling_ignored_during_execution,
        )
    });
    let anti_affinity_terms = affinity.pod_anti_affinity.iter_mut().map(|one| {
        (
            &mut one.preferred_during_scheduling_ignored_during_execution,
            &mut one.required_during_scheduling_ignored_during_execution,
        )
    });

    affinity_terms.chain(anti_affinity_terms).flat_map(|(preferred, required)| {
        let preferred =
            preferred.iter_mut().flatten().map(|weighted| &mut weighted.pod_affinity_term);
        preferred.chain(required.iter_mut().flatten())
    })
}

fn add_requirements(
    selector: Option<&mut LabelSelector>,
    keys: Option<&[String]>,
    operator: &str,
    labels: &BTreeMap<String, String>,
) {
    let Some(selector) = selector else { return };
    for (key, value) in keys.into_iter().flatten().filter_map(|key| Some((key, labels.get(key)?))) {
        selector.match_expressions.get_or_insert_default().push(LabelSelectorRequirement {
            key: key.clone(),
            operator: operator.to_owned(),
            values: Some(vec![value.clone()]),
        });
    }
}

/// For a Pod, `selector` already contains the requirements added by [`fill_in`].
pub(super) fn validate(
    selector: Option<&LabelSelector>,
    matching: Option<&[String]>,
    mismatching: Option<&[String]>,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let matching = matching.unwrap_or_default();
    let mismatching = mismatching.unwrap_or_default();
    for (part, keys) in [("matchLabelKeys", matching), ("mismatchLabelKeys", mismatching)] {
        if !keys.is_empty() && selector.is_none() {
            errors.forbidden(
                field.child(part),
                "must not be specified when labelSelector is not set",
            );
            continue;
        }
        for (index, key) in keys.iter().enumerate() {
            errors.all_invalid(field.child(part).index(index), key, names::label_key(key));
        }
    }

    // `fill_in` adds one expression per key, so a second one came from the user.
    let labels = selector.iter().flat_map(|selector| selector.match_labels.iter().flatten());
    let mut seen: SortedSet<&str> = labels.map(|(key, _)| key.as_str()).collect();
    for expression in
        selector.iter().flat_map(|selector| selector.match_expressions.iter().flatten())
    {
        let key = expression.key.as_str();
        if !seen.insert(key)
            && let Some(index) = matching.iter().rposition(|one| one == key)
        {
            errors.invalid(
                field.index(index),
                key,
                "exists in both matchLabelKeys and labelSelector",
            );
        }
    }

    for (index, key) in matching.iter().enumerate().filter(|(_, key)| mismatching.contains(key)) {
        let detail = "exists in both matchLabelKeys and mismatchLabelKeys";
        errors.invalid(field.child("matchLabelKeys").index(index), key.as_str(), detail);
    }
}
