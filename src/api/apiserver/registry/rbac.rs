//! Roles and their bindings. Source: `pkg/apis/rbac/validation/validation.go`,
//! `pkg/apis/rbac/v1/defaults.go`.

use podlab_model::names;
use podlab_model::rbac::{
    ClusterRole, ClusterRoleBinding, PolicyRule, Role, RoleBinding, RoleRef, Subject,
};
use serde_json::json;

use super::{Strategy, label_selector};
use crate::field_errors::Errors;
use crate::field_path::Path;

const API_GROUP: &str = "rbac.authorization.k8s.io";

impl Strategy for Role {
    fn validate_name(name: &str) -> Vec<String> {
        names::path_segment_name(name)
    }

    fn validate(&self, errors: &mut Errors) {
        validate_rules(self.rules.as_deref(), true, errors);
    }
}

impl Strategy for ClusterRole {
    fn validate_name(name: &str) -> Vec<String> {
        names::path_segment_name(name)
    }

    fn validate(&self, errors: &mut Errors) {
        validate_rules(self.rules.as_deref(), false, errors);

        let Some(aggregation) = &self.aggregation_rule else { return };
        let selectors = aggregation.cluster_role_selectors.as_deref().unwrap_or_default();
        let field = "aggregationRule.clusterRoleSelectors";
        if selectors.is_empty() {
            errors.required(
                field,
                "at least one clusterRoleSelector required if aggregationRule is non-nil",
            );
        }

        for (index, selector) in selectors.iter().enumerate() {
            let field = Path::new(field);
            let before = errors.count();
            label_selector::validate(Some(selector), field.index(index), errors);
            if errors.count() > before {
                errors.invalid(
                    field.index(index),
                    serde_json::Value::Null,
                    "invalid label selector.",
                );
            }
        }
    }
}

impl Strategy for RoleBinding {
    fn validate_name(name: &str) -> Vec<String> {
        names::path_segment_name(name)
    }

    fn set_defaults(&mut self) {
        default_api_groups(&mut self.role_ref, self.subjects.as_deref_mut());
    }

    fn validate(&self, errors: &mut Errors) {
        validate_role_ref(&self.role_ref, &["Role", "ClusterRole"], errors);
        validate_subjects(self.subjects.as_deref(), true, errors);
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        validate_role_ref_update(&self.role_ref, &old.role_ref, errors);
    }
}

impl Strategy for ClusterRoleBinding {
    fn validate_name(name: &str) -> Vec<String> {
        names::path_segment_name(name)
    }

    fn set_defaults(&mut self) {
        default_api_groups(&mut self.role_ref, self.subjects.as_deref_mut());
    }

    fn validate(&self, errors: &mut Errors) {
        validate_role_ref(&self.role_ref, &["ClusterRole"], errors);
        validate_subjects(self.subjects.as_deref(), false, errors);
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        validate_role_ref_update(&self.role_ref, &old.role_ref, errors);
    }
}

fn default_api_groups(role: &mut RoleRef, subjects: Option<&mut [Subject]>) {
    if role.api_group.as_ref().is_none_or(String::is_empty) {
        role.api_group = Some(API_GROUP.into());
    }
    for subject in subjects.into_iter().flatten() {
        let is_unset = subject.api_group.as_ref().is_none_or(String::is_empty);
        if is_unset && matches!(subject.kind.as_str(), "User" | "Group") {
            subject.api_group = Some(API_GROUP.into());
        }
    }
}

fn is_empty(texts: &Option<Vec<String>>) -> bool {
    texts.as_ref().is_none_or(Vec::is_empty)
}

fn validate_rules(rules: Option<&[PolicyRule]>, is_namespaced: bool, errors: &mut Errors) {
    let list = Path::new("rules");
    for (index, rule) in rules.unwrap_or_default().iter().enumerate() {
        let field = list.index(index);
        if rule.verbs.is_empty() {
            errors.required(field.child("verbs"), "verbs must contain at least one value");
        }

        // A rule is either for URLs or for resources.
        if !is_empty(&rule.non_resource_urls) {
            let urls = json!(rule.non_resource_urls);
            if is_namespaced {
                let detail = "namespaced rules cannot apply to non-resource URLs";
                errors.invalid(field.child("nonResourceURLs"), urls.clone(), detail);
            }
            if !is_empty(&rule.api_groups)
                || !is_empty(&rule.resources)
                || !is_empty(&rule.resource_names)
            {
                let detail = "rules cannot apply to both regular resources and non-resource URLs";
                errors.invalid(field.child("nonResourceURLs"), urls, detail);
            }
            continue;
        }

        if is_empty(&rule.api_groups) {
            errors.required(
                field.child("apiGroups"),
                "resource rules must supply at least one api group",
            );
        }
        if is_empty(&rule.resources) {
            errors.required(
                field.child("resources"),
                "resource rules must supply at least one resource",
            );
        }
    }
}

fn validate_role_ref(role: &RoleRef, kinds: &[&str], errors: &mut Errors) {
    errors.one_of("roleRef.apiGroup", role.api_group.as_deref(), &[API_GROUP]);
    errors.one_of("roleRef.kind", Some(&role.kind), kinds);
    if role.name.is_empty() {
        errors.required("roleRef.name", "");
    } else {
        errors.all_invalid("roleRef.name", &role.name, names::path_segment_name(&role.name));
    }
}

fn validate_subjects(subjects: Option<&[Subject]>, is_namespaced: bool, errors: &mut Errors) {
    let list = Path::new("subjects");
    for (index, subject) in subjects.unwrap_or_default().iter().enumerate() {
        let field = list.index(index);
        let group = subject.api_group.as_deref().unwrap_or_default();
        if subject.name.is_empty() {
            errors.required(field.child("name"), "");
        }

        match subject.kind.as_str() {
            "ServiceAccount" => {
                if !subject.name.is_empty() {
                    errors.all_invalid(
                        field.child("name"),
                        &subject.name,
                        names::dns1123_subdomain(&subject.name),
                    );
                }
                errors.one_of(field.child("apiGroup"), Some(group), &[""]);
                // In a RoleBinding the namespace defaults to that of the binding.
                if !is_namespaced && subject.namespace.as_ref().is_none_or(String::is_empty) {
                    errors.required(field.child("namespace"), "");
                }
            }
            "User" | "Group" => errors.one_of(field.child("apiGroup"), Some(group), &[API_GROUP]),
            other => {
                errors.unsupported(field.child("kind"), other, &["ServiceAccount", "User", "Group"])
            }
        }
    }
}

fn validate_role_ref_update(new: &RoleRef, old: &RoleRef, errors: &mut Errors) {
    // The subjects were chosen for the old role, so a new role takes a new binding.
    if new != old {
        // The internal type has no JSON names.
        let value = json!({"APIGroup": new.api_group, "Kind": new.kind, "Name": new.name});
        errors.invalid("roleRef", value, "cannot change roleRef");
    }
}
