//! Validation of topology spread constraints. Source: `validateTopologySpreadConstraints`.

use podlab_model::core::{PodSpec, TopologySpreadConstraint};

use super::label_keys;
use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::label_selector;

const ACTIONS: [&str; 2] = ["DoNotSchedule", "ScheduleAnyway"];
const POLICIES: [&str; 2] = ["Honor", "Ignore"];
const NOT_POSITIVE: &str = "must be greater than zero";

pub(super) fn validate(spec: &PodSpec, field: Path<'_>, errors: &mut Errors) {
    let constraints = spec.topology_spread_constraints.as_deref().unwrap_or_default();
    for (index, constraint) in constraints.iter().enumerate() {
        let field = field.index(index);
        if constraint.max_skew <= 0 {
            errors.invalid(field.child("maxSkew"), constraint.max_skew, NOT_POSITIVE);
        }
        if constraint.topology_key.is_empty() {
            errors.required(field.child("topologyKey"), "can not be empty");
        }

        let action = constraint.when_unsatisfiable.as_str();
        errors.one_of(field.child("whenUnsatisfiable"), Some(action), &ACTIONS);
        if constraints[index + 1..].iter().any(|other| is_duplicate(other, constraint)) {
            let pair = format!("{{{}, {action}}}", constraint.topology_key);
            errors.duplicate(field.child("{topologyKey, whenUnsatisfiable}"), pair);
        }

        if let Some(domains) = constraint.min_domains {
            if domains <= 0 {
                errors.invalid(field.child("minDomains"), domains, NOT_POSITIVE);
            }
            if action != "DoNotSchedule" {
                let detail = format!(
                    "can only use minDomains if whenUnsatisfiable=DoNotSchedule, not {action}"
                );
                errors.invalid(field.child("minDomains"), domains, detail);
            }
        }

        errors.one_of(
            field.child("nodeAffinityPolicy"),
            constraint.node_affinity_policy.as_deref(),
            &POLICIES,
        );
        errors.one_of(
            field.child("nodeTaintsPolicy"),
            constraint.node_taints_policy.as_deref(),
            &POLICIES,
        );

        let selector = constraint.label_selector.as_ref();
        label_keys::validate(selector, constraint.match_label_keys.as_deref(), None, field, errors);
        label_selector::validate(
            constraint.label_selector.as_ref(),
            field.child("labelSelector"),
            errors,
        );
    }
}

fn is_duplicate(one: &TopologySpreadConstraint, other: &TopologySpreadConstraint) -> bool {
    one.topology_key == other.topology_key && one.when_unsatisfiable == other.when_unsatisfiable
}
