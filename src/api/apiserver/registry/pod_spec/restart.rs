//! Validation of when a container restarts: `restartPolicy`, `restartPolicyRules` and
//! `resizePolicy`.

use podlab_model::core::{Container, PodSpec};

use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::name_set::NameSet;

const RULES_MAX: usize = 20;
const EXIT_CODES_MAX: usize = 255;

/// `field` is the container's path. Source: `validateContainerRestartPolicy`.
pub(super) fn validate_policy(container: &Container, field: Path<'_>, errors: &mut Errors) {
    let policy = container.restart_policy.as_deref();
    if policy.is_none() && container.restart_policy_rules.is_some() {
        let detail = "must specify restartPolicy when restart rules are used";
        errors.required(field.child("restartPolicy"), detail);
    }
    errors.one_of(field.child("restartPolicy"), policy, &["Always", "Never", "OnFailure"]);
}

/// `field` is the container's path.
pub(super) fn validate_rules(container: &Container, field: Path<'_>, errors: &mut Errors) {
    let rules = container.restart_policy_rules.as_deref().unwrap_or_default();
    let list = field.child("restartPolicyRules");
    errors.exceeds(list, rules.len(), RULES_MAX);
    for (index, rule) in rules.iter().enumerate() {
        let field = list.index(index);
        let actions = ["Restart", "RestartAllContainers"];
        errors.one_of(field.child("action"), Some(&rule.action), &actions);

        let field = field.child("exitCodes");
        let Some(codes) = &rule.exit_codes else {
            errors.required(field, "must be specified");
            continue;
        };
        errors.one_of(field.child("operator"), Some(&codes.operator), &["In", "NotIn"]);
        let count = codes.values.as_ref().map_or(0, Vec::len);
        errors.exceeds(field.child("values"), count, EXIT_CODES_MAX);
    }
}

/// Upstream reports all but duplicates at the list. Source: `validateResizePolicy`.
pub(super) fn validate_resize_policy(
    container: &Container,
    spec: &PodSpec,
    list: Path<'_>,
    errors: &mut Errors,
) {
    let mut resources = NameSet::default();
    for (index, policy) in container.resize_policy.iter().flatten().enumerate() {
        if !resources.insert(&policy.resource_name) {
            errors.duplicate(list.index(index), policy.resource_name.as_str());
        }
        errors.required_choice(list, &policy.resource_name, &["cpu", "memory"]);

        let restart = policy.restart_policy.as_str();
        errors.required_choice(list, restart, &["NotRequired", "RestartContainer"]);
        if spec.restart_policy.as_deref() == Some("Never") && restart != "NotRequired" {
            let detail = "must be 'NotRequired' when pod `restartPolicy` is 'Never'";
            errors.invalid(list, restart, detail);
        }
    }
}

/// For init containers that are not sidecars. `field` is the container's path.
pub(super) fn forbid_restart_on_resize(
    container: &Container,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let list = field.child("resizePolicy");
    for (index, policy) in container.resize_policy.iter().flatten().enumerate() {
        if policy.restart_policy == "RestartContainer" {
            let detail = "must not be set to 'RestartContainer' for non-sidecar initContainers";
            errors.invalid(list.index(index).child("restartPolicy"), "RestartContainer", detail);
        }
    }
}
