//! ResourceQuotas. Source: `pkg/registry/core/resourcequota/strategy.go`,
//! `validation.ValidateResourceQuota`.

use crate::field_errors::Errors;
use podlab_engine::SimTime;
use podlab_model::core::{ResourceQuota, ResourceQuotaSpec, ResourceQuotaStatus};
use podlab_model::{Quantity, names};

use super::{Strategy, internal_form};

/// The amounts without a prefix that a quota may limit. Source: `standardQuotaResources`,
/// `standardResources`.
const MEASURED_RESOURCES: [&str; 11] = [
    "cpu",
    "memory",
    "ephemeral-storage",
    "requests.cpu",
    "requests.memory",
    "requests.storage",
    "requests.ephemeral-storage",
    "limits.cpu",
    "limits.memory",
    "limits.ephemeral-storage",
    "storage",
];
/// The numbers of objects without a prefix that a quota may limit.
const COUNTED_RESOURCES: [&str; 9] = [
    "pods",
    "resourcequotas",
    "services",
    "replicationcontrollers",
    "secrets",
    "persistentvolumeclaims",
    "configmaps",
    "services.nodeports",
    "services.loadbalancers",
];

impl Strategy for ResourceQuota {
    has_status!(starts_as ResourceQuotaStatus::default());

    fn set_defaults(&mut self) {
        self.spec.get_or_insert_default();
    }

    fn validate(&self, errors: &mut Errors) {
        let Some(spec) = &self.spec else { return };
        for (resource, amount) in spec.hard.iter().flatten() {
            let field = format!("spec.hard[{resource}]");
            let is_known = is_standard(resource) || resource.contains('/');
            errors.all_invalid(&field, resource, names::label_key(resource));
            if !is_known {
                errors.invalid(
                    &field,
                    resource.as_str(),
                    "must be a standard resource type or fully qualified",
                );
                errors.invalid(&field, resource.as_str(), "must be a standard resource for quota");
            }

            let Ok(quantity) = Quantity::parse(&amount.0) else { continue };
            if quantity.sign() < 0 {
                errors.invalid(&field, amount.0.as_str(), "must be greater than or equal to 0");
            }
            if counts_objects(resource) && quantity.milli_value() % 1000 != 0 {
                errors.invalid(&field, amount.0.as_str(), "must be an integer");
            }
        }

        validate_scopes(spec, errors);
        validate_scope_selector(spec, errors);
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        if scopes(self) != scopes(old) {
            errors.invalid("spec.scopes", scopes(self), "field is immutable");
        }
    }
}

fn scopes(quota: &ResourceQuota) -> &[String] {
    quota.spec.as_ref().and_then(|spec| spec.scopes.as_deref()).unwrap_or_default()
}

const SCOPES: [&str; 7] = [
    "Terminating",
    "NotTerminating",
    "BestEffort",
    "NotBestEffort",
    "PriorityClass",
    "CrossNamespacePodAffinity",
    "VolumeAttributesClass",
];

/// Resources allowed with a Pod scope. Source: `podComputeQuotaResources`,
/// `podObjectCountQuotaResources`.
const POD_RESOURCES: [&str; 7] =
    ["pods", "cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory"];
/// Resources allowed with the `VolumeAttributesClass` scope.
const CLAIM_RESOURCES: [&str; 2] = ["persistentvolumeclaims", "requests.storage"];

/// Source: `validateResourceQuotaScopes`.
fn validate_scopes(spec: &ResourceQuotaSpec, errors: &mut Errors) {
    let scopes = spec.scopes.as_deref().unwrap_or_default();
    for scope in scopes {
        if !SCOPES.contains(&scope.as_str()) {
            errors.invalid("spec.scopes", scopes, "unsupported scope");
        }
        if has_unsupported_resource(spec, scope) {
            errors.invalid("spec.scopes", scopes, "unsupported scope applied to resource");
        }
    }

    // An object must be in every scope, and none can be in two opposite ones.
    for opposites in [["BestEffort", "NotBestEffort"], ["Terminating", "NotTerminating"]] {
        if opposites.iter().all(|opposite| scopes.iter().any(|scope| scope == opposite)) {
            errors.invalid("spec.scopes", scopes, "conflicting scopes");
        }
    }
}

/// Source: `validateScopedResourceSelectorRequirement`.
fn validate_scope_selector(spec: &ResourceQuotaSpec, errors: &mut Errors) {
    const FIELD: &str = "spec.scopeSelector.matchExpressions";
    let Some(selector) = &spec.scope_selector else { return };

    for expression in selector.match_expressions.iter().flatten() {
        let scope = expression.scope_name.as_str();
        if !SCOPES.contains(&scope) {
            errors.invalid(format_args!("{FIELD}.scopeName"), scope, "unsupported scope");
        }
        if has_unsupported_resource(spec, scope) {
            let rendered = internal_form::to_json("ScopeSelector", selector);
            errors.invalid_preformatted(FIELD, &rendered, "unsupported scope applied to resource");
        }

        // Only the scopes that name a class have values to compare.
        let operator = expression.operator.as_str();
        let names_class = matches!(scope, "PriorityClass" | "VolumeAttributesClass");
        if !names_class && SCOPES.contains(&scope) && operator != "Exists" {
            let detail = "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, \
                ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, \
                ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity";
            errors.invalid(format_args!("{FIELD}.operator"), operator, detail);
        }

        let values = expression.values.as_deref().unwrap_or_default();
        match operator {
            "In" | "NotIn" if values.is_empty() => {
                let detail = "must be at least one value when `operator` is 'In' or 'NotIn' for \
                    scope selector";
                errors.required(format_args!("{FIELD}.values"), detail);
            }
            "Exists" | "DoesNotExist" if !values.is_empty() => {
                let detail = "must be no value when `operator` is 'Exist' or 'DoesNotExist' for \
                    scope selector";
                errors.invalid(format_args!("{FIELD}.values"), values, detail);
            }
            "In" | "NotIn" | "Exists" | "DoesNotExist" => {}
            _ => {
                let detail = "not a valid selector operator";
                errors.invalid(format_args!("{FIELD}.operator"), operator, detail);
            }
        }
    }
}

/// Whether the quota limits a standard resource that objects in `scope` do not use.
fn has_unsupported_resource(spec: &ResourceQuotaSpec, scope: &str) -> bool {
    let mut resources = spec.hard.iter().flatten().map(|(name, _)| name.as_str());
    resources.any(|name| is_standard(name) && !is_scope_valid_for(scope, name))
}

/// Source: `IsResourceQuotaScopeValidForResource`.
fn is_scope_valid_for(scope: &str, resource: &str) -> bool {
    match scope {
        "BestEffort" => resource == "pods",
        "VolumeAttributesClass" => CLAIM_RESOURCES.contains(&resource),
        _ => POD_RESOURCES.contains(&resource),
    }
}

fn counts_objects(resource: &str) -> bool {
    resource.starts_with("count/") || COUNTED_RESOURCES.contains(&resource)
}

fn is_standard(resource: &str) -> bool {
    MEASURED_RESOURCES.contains(&resource)
        || COUNTED_RESOURCES.contains(&resource)
        || resource.strip_prefix("requests.").unwrap_or(resource).starts_with("hugepages-")
}
