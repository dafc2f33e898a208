//! The bindings of admission policies. Source:
//! `pkg/apis/admissionregistration/{v1/defaults.go,validation}`.

use podlab_model::admissionregistration::{
    MatchResources, MutatingAdmissionPolicyBinding, ParamRef, ValidatingAdmissionPolicyBinding,
};
use podlab_model::names;

use super::admission_policy::{default_match, validate_mutating_operations};
use super::{Strategy, admission_match, label_selector};
use crate::field_errors::Errors;
use crate::field_path::Path;

impl Strategy for ValidatingAdmissionPolicyBinding {
    has_generation!();

    fn set_defaults(&mut self) {
        if let Some(resources) = &mut self.spec.match_resources {
            default_match(resources);
        }
    }

    fn validate(&self, errors: &mut Errors) {
        let spec = &self.spec;
        let resources = spec.match_resources.as_ref();
        validate_binding(&spec.policy_name, spec.param_ref.as_ref(), resources, errors);
        validate_actions(&spec.validation_actions, errors);
    }
}

impl Strategy for MutatingAdmissionPolicyBinding {
    has_generation!();

    fn set_defaults(&mut self) {
        if let Some(resources) = self.spec.as_mut().and_then(|spec| spec.match_resources.as_mut()) {
            default_match(resources);
        }
    }

    fn validate(&self, errors: &mut Errors) {
        let spec = self.spec.clone().unwrap_or_default();
        let policy = spec.policy_name.as_deref().unwrap_or_default();
        let resources = spec.match_resources.as_ref();
        validate_binding(policy, spec.param_ref.as_ref(), resources, errors);
        validate_mutating_operations(resources, "spec.matchResources", errors);
    }
}

fn validate_binding(
    policy: &str,
    params: Option<&ParamRef>,
    resources: Option<&MatchResources>,
    errors: &mut Errors,
) {
    if policy.is_empty() {
        errors.required("spec.policyName", "");
    } else {
        errors.all_invalid("spec.policyName", policy, names::dns1123_subdomain(policy));
    }

    if let Some(params) = params {
        validate_param_ref(params, Path::new("spec.paramRef"), errors);
    }
    if let Some(resources) = resources {
        admission_match::validate_resources(resources, Path::new("spec.matchResources"), errors);
    }
}

fn validate_param_ref(params: &ParamRef, field: Path<'_>, errors: &mut Errors) {
    const EXCLUSIVE: &str = "name and selector are mutually exclusive";
    let name = params.name.as_deref().unwrap_or_default();
    let has_both = !name.is_empty() && params.selector.is_some();

    if !name.is_empty() {
        errors.all_invalid(field.child("name"), name, names::path_segment_name(name));
    }
    if has_both {
        errors.forbidden(field.child("name"), EXCLUSIVE);
    }

    label_selector::validate(params.selector.as_ref(), field.child("selector"), errors);
    if has_both {
        errors.forbidden(field.child("selector"), EXCLUSIVE);
    }
    if name.is_empty() && params.selector.is_none() {
        errors.required(field, "one of name or selector must be specified");
    }

    let field = field.child("parameterNotFoundAction");
    match params.parameter_not_found_action.as_deref() {
        None | Some("") => errors.required(field, ""),
        action => errors.one_of(field, action, &["Deny", "Allow"]),
    }
}

fn validate_actions(actions: &[String], errors: &mut Errors) {
    let field = Path::new("spec.validationActions");
    if actions.is_empty() {
        errors.required(field, "at least one validation action is required");
    }

    for (index, action) in actions.iter().enumerate() {
        errors.one_of(field.index(index), Some(action), &["Audit", "Deny", "Warn"]);
        if actions[..index].contains(action) {
            errors.duplicate(field.index(index), action.as_str());
        }
    }

    if ["Deny", "Warn"].iter().all(|action| actions.iter().any(|one| one == action)) {
        let detail = "must not contain both Deny and Warn (repeating the same validation \
            failure information in the API response and headers serves no purpose)";
        errors.invalid(field, serde_json::json!(actions), detail);
    }
}
