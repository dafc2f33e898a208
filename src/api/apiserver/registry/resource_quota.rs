//! ResourceQuotas. Source: `pkg/registry/core/resourcequota/strategy.go`,
//! `validation.ValidateResourceQuota`.

use podlab_engine::{SimTime, SortedSet};
use podlab_model::core::{ResourceQuota, ResourceQuotaSpec, ResourceQuotaStatus};
use podlab_model::{Quantity, names};

use super::{Strategy, internal_form, is_native};
use crate::field_errors::Errors;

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
            validate_name(resource, &field, errors);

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
        let [now, before] = [self, old].map(|one| scopes(one).iter().collect::<SortedSet<_>>());
        if now != before {
            errors.invalid("spec.scopes", scopes(self), "field is immutable");
        }
    }
}

fn validate_name(resource: &str, field: &str, errors: &mut Errors) {
    let messages = names::label_key(resource);
    let is_known = is_standard(resource) || resource.contains('/');
    if messages.is_empty() && !is_known {
        errors.invalid(field, resource, "must be a standard resource type or fully qualified");
    }
    errors.all_invalid(field, resource, messages);

    // The size of claims is limited as `requests.storage`.
    if !is_known || resource == "storage" {
        errors.invalid(field, resource, "must be a standard resource for quota");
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

    if has_opposites(&scopes.iter().collect::<Vec<_>>()) {
        errors.invalid("spec.scopes", scopes, "conflicting scopes");
    }
}

/// An object must be in every scope, and none can be in two opposite ones.
fn has_opposites(scopes: &[&String]) -> bool {
    let pairs = [["BestEffort", "NotBestEffort"], ["Terminating", "NotTerminating"]];
    pairs.iter().any(|pair| pair.iter().all(|one| scopes.iter().any(|scope| scope == one)))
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

    let selected: Vec<_> =
        selector.match_expressions.iter().flatten().map(|one| &one.scope_name).collect();
    if has_opposites(&selected) {
        errors.invalid(FIELD, spec.scopes.as_deref(), "conflicting scopes");
    }
}

/// Whether the quota limits a standard resource that objects in `scope` do not use.
fn has_unsupported_resource(spec: &ResourceQuotaSpec, scope: &str) -> bool {
    let mut resources = spec.hard.iter().flatten().map(|(name, _)| name.as_str());
    resources.any(|name| is_standard(name) && name != "storage" && !is_scope_valid_for(scope, name))
}

/// Source: `IsResourceQuotaScopeValidForResource`.
fn is_scope_valid_for(scope: &str, resource: &str) -> bool {
    match scope {
        "BestEffort" => resource == "pods",
        "VolumeAttributesClass" => CLAIM_RESOURCES.contains(&resource),
        _ => POD_RESOURCES.contains(&resource) || !SCOPES.contains(&scope),
    }
}

fn counts_objects(resource: &str) -> bool {
    // `count/pods` has the form of an extended resource, which counts whole devices.
    let is_extended = !is_native(resource) && !resource.starts_with("requests.");
    is_extended || COUNTED_RESOURCES.contains(&resource)
}

fn is_standard(resource: &str) -> bool {
    MEASURED_RESOURCES.contains(&resource)
        || COUNTED_RESOURCES.contains(&resource)
        || resource.trim_prefix("requests.").starts_with("hugepages-")
}
