//! Rows of admission webhooks and policies, APIServices and CustomResourceDefinitions.

use podlab_engine::SimTime;
use podlab_model::admissionregistration::{
    MutatingAdmissionPolicy, MutatingAdmissionPolicyBinding, MutatingWebhookConfiguration,
    ParamKind, ParamRef, ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding,
    ValidatingWebhookConfiguration,
};
use podlab_model::apiregistration::APIService;
use podlab_model::metav1::ObjectMeta;
use podlab_model::selector::format_typed;

use super::{Column, age, column, name};
use crate::field::{OptionalField, UNSET};

pub(super) const WEBHOOK_COLUMNS: &[Column] = &[column("Name"), column("Webhooks"), column("Age")];

pub(super) fn mutating_webhook_cells(
    webhooks: &MutatingWebhookConfiguration,
    now: SimTime,
) -> Vec<String> {
    webhook_cells(&webhooks.metadata, webhooks.webhooks.as_ref().map_or(0, Vec::len), now)
}

pub(super) fn validating_webhook_cells(
    webhooks: &ValidatingWebhookConfiguration,
    now: SimTime,
) -> Vec<String> {
    webhook_cells(&webhooks.metadata, webhooks.webhooks.as_ref().map_or(0, Vec::len), now)
}

fn webhook_cells(meta: &ObjectMeta, count: usize, now: SimTime) -> Vec<String> {
    vec![name(meta), count.to_string(), age(meta, now)]
}

pub(super) const VALIDATING_POLICY_COLUMNS: &[Column] =
    &[column("Name"), column("Validations"), column("ParamKind"), column("Age")];
pub(super) const MUTATING_POLICY_COLUMNS: &[Column] =
    &[column("Name"), column("Mutations"), column("ParamKind"), column("Age")];

pub(super) fn validating_policy_cells(
    policy: &ValidatingAdmissionPolicy,
    now: SimTime,
) -> Vec<String> {
    let spec = policy.spec.clone().unwrap_or_default();
    let count = spec.validations.map_or(0, |all| all.len()).to_string();
    vec![
        name(&policy.metadata),
        count,
        param_kind(spec.param_kind.as_ref()),
        age(&policy.metadata, now),
    ]
}

pub(super) fn mutating_policy_cells(policy: &MutatingAdmissionPolicy, now: SimTime) -> Vec<String> {
    let spec = policy.spec.clone().unwrap_or_default();
    let count = spec.mutations.map_or(0, |all| all.len()).to_string();
    vec![
        name(&policy.metadata),
        count,
        param_kind(spec.param_kind.as_ref()),
        age(&policy.metadata, now),
    ]
}

fn param_kind(kind: Option<&ParamKind>) -> String {
    match kind {
        Some(kind) => format!("{}/{}", kind.api_version.or_empty(), kind.kind.or_empty()),
        None => UNSET.into(),
    }
}

pub(super) const POLICY_BINDING_COLUMNS: &[Column] =
    &[column("Name"), column("PolicyName"), column("ParamRef"), column("Age")];

pub(super) fn validating_binding_cells(
    binding: &ValidatingAdmissionPolicyBinding,
    now: SimTime,
) -> Vec<String> {
    let spec = &binding.spec;
    let reference = param_ref(spec.param_ref.as_ref());
    vec![name(&binding.metadata), spec.policy_name.clone(), reference, age(&binding.metadata, now)]
}

pub(super) fn mutating_binding_cells(
    binding: &MutatingAdmissionPolicyBinding,
    now: SimTime,
) -> Vec<String> {
    let spec = binding.spec.clone().unwrap_or_default();
    let reference = param_ref(spec.param_ref.as_ref());
    vec![
        name(&binding.metadata),
        spec.policy_name.unwrap_or_default(),
        reference,
        age(&binding.metadata, now),
    ]
}

fn param_ref(reference: Option<&ParamRef>) -> String {
    let Some(reference) = reference else { return UNSET.into() };
    match (&reference.name, &reference.namespace) {
        (Some(name), Some(namespace)) => format!("{namespace}/{name}"),
        (Some(name), None) => format!("*/{name}"),
        (None, _) => format_typed(reference.selector.as_ref()),
    }
}

pub(super) const API_SERVICE_COLUMNS: &[Column] =
    &[column("Name"), column("Service"), column("Available"), column("Age")];

pub(super) fn api_service_cells(service: &APIService, now: SimTime) -> Vec<String> {
    // An API without a Service is served by the API server itself.
    let backend = match service.spec.as_ref().and_then(|spec| spec.service.as_ref()) {
        Some(backend) => format!("{}/{}", backend.namespace.or_empty(), backend.name.or_empty()),
        None => "Local".into(),
    };

    let mut conditions = service.status.iter().flat_map(|status| status.conditions.or_empty());
    let available = match conditions.find(|condition| condition.type_ == "Available") {
        Some(condition) if condition.status == "True" => "True".into(),
        Some(condition) => format!("{} ({})", condition.status, condition.reason.or_empty()),
        None => "Unknown".into(),
    };

    vec![name(&service.metadata), backend, available, age(&service.metadata, now)]
}

pub(super) const CREATED_COLUMNS: &[Column] = &[column("Name"), column("Created At")];

/// For kinds that show the creation time instead of an age.
pub(super) fn created_at_cells(meta: &ObjectMeta) -> Vec<String> {
    vec![
        name(meta),
        meta.creation_timestamp.as_ref().map(|at| at.0.to_string()).unwrap_or_default(),
    ]
}
