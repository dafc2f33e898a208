//! Validation of node affinity and Pod (anti-)affinity. Source: `validateAffinity`,
//! `ValidateNodeSelector`.

use podlab_model::core::{
    Affinity, NodeAffinity, NodeSelector, NodeSelectorRequirement, NodeSelectorTerm,
    PodAffinityTerm, WeightedPodAffinityTerm,
};
use podlab_model::names;

use super::label_keys;
use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::label_selector;

const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";
const PREFERRED: &str = "preferredDuringSchedulingIgnoredDuringExecution";
const INVALID_OPERATOR: &str = "not a valid selector operator";

pub(super) fn validate(affinity: &Affinity, field: Path<'_>, errors: &mut Errors) {
    if let Some(nodes) = &affinity.node_affinity {
        validate_node_affinity(nodes, field.child("nodeAffinity"), errors);
    }
    if let Some(pods) = &affinity.pod_affinity {
        let required = pods.required_during_scheduling_ignored_during_execution.as_deref();
        let preferred = pods.preferred_during_scheduling_ignored_during_execution.as_deref();
        validate_pod_affinity(required, preferred, field.child("podAffinity"), errors);
    }
    if let Some(pods) = &affinity.pod_anti_affinity {
        let required = pods.required_during_scheduling_ignored_during_execution.as_deref();
        let preferred = pods.preferred_during_scheduling_ignored_during_execution.as_deref();
        validate_pod_affinity(required, preferred, field.child("podAntiAffinity"), errors);
    }
}

fn validate_node_affinity(affinity: &NodeAffinity, field: Path<'_>, errors: &mut Errors) {
    if let Some(selector) = &affinity.required_during_scheduling_ignored_during_execution {
        validate_node_selector(selector, field.child(REQUIRED), errors);
    }
    let field = field.child(PREFERRED);
    for (index, weighted) in
        affinity.preferred_during_scheduling_ignored_during_execution.iter().flatten().enumerate()
    {
        validate_weight(weighted.weight, field.index(index), errors);
        validate_term(&weighted.preference, false, field.index(index).child("preference"), errors);
    }
}

/// Used for Pods and PersistentVolumes.
pub(in crate::registry) fn validate_node_selector(
    selector: &NodeSelector,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let field = field.child("nodeSelectorTerms");
    // Terms are alternatives, so a list without any would match no node.
    if selector.node_selector_terms.is_empty() {
        errors.required(field, "must have at least one node selector term");
    }
    for (index, term) in selector.node_selector_terms.iter().enumerate() {
        validate_term(term, true, field.index(index), errors);
    }
}

fn validate_weight(weight: i32, field: Path<'_>, errors: &mut Errors) {
    if !(1..=100).contains(&weight) {
        errors.invalid(field.child("weight"), weight, "must be in the range 1-100");
    }
}

/// Label values are validated only in required terms.
fn validate_term(term: &NodeSelectorTerm, is_required: bool, field: Path<'_>, errors: &mut Errors) {
    let expressions = field.child("matchExpressions");
    for (index, requirement) in term.match_expressions.iter().flatten().enumerate() {
        validate_expression(requirement, is_required, expressions.index(index), errors);
    }
    let fields = field.child("matchFields");
    for (index, requirement) in term.match_fields.iter().flatten().enumerate() {
        validate_match_field(requirement, fields.index(index), errors);
    }
}

fn validate_expression(
    requirement: &NodeSelectorRequirement,
    is_required: bool,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let values = requirement.values.as_deref().unwrap_or_default();
    match requirement.operator.as_str() {
        "In" | "NotIn" if values.is_empty() => {
            errors.required(
                field.child("values"),
                "must be specified when `operator` is 'In' or 'NotIn'",
            );
        }
        "Exists" | "DoesNotExist" if !values.is_empty() => {
            let detail = "may not be specified when `operator` is 'Exists' or 'DoesNotExist'";
            errors.forbidden(field.child("values"), detail);
        }
        "Gt" | "Lt" if values.len() != 1 => {
            errors.required(
                field.child("values"),
                "must be specified single value when `operator` is 'Lt' or 'Gt'",
            );
        }
        "In" | "NotIn" | "Exists" | "DoesNotExist" | "Gt" | "Lt" => {}
        other => errors.invalid(field.child("operator"), other, INVALID_OPERATOR),
    }

    errors.all_invalid(field.child("key"), &requirement.key, names::label_key(&requirement.key));
    if is_required {
        for (index, value) in values.iter().enumerate() {
            errors.all_invalid(
                field.child("values").index(index),
                value,
                names::label_value(value),
            );
        }
    }
}

/// `matchFields` can select a node only by its name. DaemonSets use it to pin their Pods.
fn validate_match_field(
    requirement: &NodeSelectorRequirement,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let values = requirement.values.as_deref().unwrap_or_default();
    match requirement.operator.as_str() {
        "In" | "NotIn" if values.len() != 1 => {
            let detail =
                "must be only one value when `operator` is 'In' or 'NotIn' for node field selector";
            errors.required(field.child("values"), detail);
        }
        "In" | "NotIn" => {}
        other => errors.invalid(field.child("operator"), other, INVALID_OPERATOR),
    }

    if requirement.key != "metadata.name" {
        return errors.invalid(
            field.child("key"),
            requirement.key.as_str(),
            "not a valid field selector key",
        );
    }

    for (index, value) in values.iter().enumerate() {
        errors.all_invalid(
            field.child("values").index(index),
            value,
            names::dns1123_subdomain(value),
        );
    }
}

fn validate_pod_affinity(
    required: Option<&[PodAffinityTerm]>,
    preferred: Option<&[WeightedPodAffinityTerm]>,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let terms = field.child(REQUIRED);
    for (index, term) in required.unwrap_or_default().iter().enumerate() {
        validate_pod_term(term, terms.index(index), errors);
    }

    let terms = field.child(PREFERRED);
    for (index, weighted) in preferred.unwrap_or_default().iter().enumerate() {
        validate_weight(weighted.weight, terms.index(index), errors);
        validate_pod_term(
            &weighted.pod_affinity_term,
            terms.index(index).child("podAffinityTerm"),
            errors,
        );
    }
}

fn validate_pod_term(term: &PodAffinityTerm, field: Path<'_>, errors: &mut Errors) {
    label_selector::validate(term.label_selector.as_ref(), field.child("labelSelector"), errors);
    label_selector::validate(
        term.namespace_selector.as_ref(),
        field.child("namespaceSelector"),
        errors,
    );
    for name in term.namespaces.iter().flatten() {
        // Upstream reports `namespace`, in the singular and without an index.
        errors.all_invalid(field.child("namespace"), name, names::dns1123_label(name));
    }

    let matching = term.match_label_keys.as_deref();
    let mismatching = term.mismatch_label_keys.as_deref();
    label_keys::validate(term.label_selector.as_ref(), matching, mismatching, field, errors);

    if term.topology_key.is_empty() {
        errors.required(field.child("topologyKey"), "can not be empty");
    }
    errors.all_invalid(
        field.child("topologyKey"),
        &term.topology_key,
        names::label_key(&term.topology_key),
    );
}
