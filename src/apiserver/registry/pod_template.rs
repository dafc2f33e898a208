//! Pod templates of workloads, and the PodTemplate kind.

use std::sync::LazyLock;

use crate::field_errors::Errors;
use crate::field_path::Path;
use podlab_model::Object;
use podlab_model::core::{PodSpec, PodTemplate, PodTemplateSpec};
use podlab_model::metav1::{LabelSelector, ObjectMeta};
use podlab_model::selector::{Labels, Selector};
use serde_json::json;

use super::{Strategy, label_selector, pod_spec};

/// The Pod template of a workload.
pub(crate) struct Template<'a> {
    /// Its field path in the workload.
    pub(crate) path: &'static str,
    pub(crate) meta: &'a ObjectMeta,
    pub(crate) spec: &'a PodSpec,
}

impl<'a> Template<'a> {
    /// `None` for a kind without a template, and for a template without a spec.
    pub(crate) fn of(object: &'a Object) -> Option<Self> {
        const PATH: &str = "spec.template";
        static NO_METADATA: LazyLock<ObjectMeta> = LazyLock::new(ObjectMeta::default);

        let (path, template) = match object {
            Object::ReplicationController(one) => (PATH, one.spec.as_ref()?.template.as_ref()?),
            Object::ReplicaSet(one) => (PATH, one.spec.as_ref()?.template.as_ref()?),
            Object::Deployment(one) => (PATH, &one.spec.as_ref()?.template),
            Object::DaemonSet(one) => (PATH, &one.spec.as_ref()?.template),
            Object::StatefulSet(one) => (PATH, &one.spec.as_ref()?.template),
            Object::Job(one) => (PATH, &one.spec.as_ref()?.template),
            Object::CronJob(one) => {
                ("spec.jobTemplate.spec.template", &one.spec.job_template.spec.as_ref()?.template)
            }
            Object::PodTemplate(one) => ("template", one.template.as_ref()?),
            _ => return None,
        };

        let meta = template.metadata.as_ref().unwrap_or(&NO_METADATA);
        Some(Self { path, meta, spec: template.spec.as_ref()? })
    }
}

pub(super) fn set_defaults(template: &mut PodTemplateSpec) {
    if let Some(spec) = &mut template.spec {
        pod_spec::set_defaults(spec);
    }
}

/// Validates a workload's selector and template, in upstream's order.
pub(super) fn validate(
    workload: &str,
    selector: &LabelSelector,
    template: Option<&PodTemplateSpec>,
    errors: &mut Errors,
) {
    let empty = selector.match_labels.as_ref().is_none_or(Labels::is_empty)
        && selector.match_expressions.as_ref().is_none_or(Vec::is_empty);
    let before = errors.count();
    label_selector::validate(Some(selector), Path::new("spec.selector"), errors);
    let is_valid = errors.count() == before;
    if empty {
        errors.invalid(
            "spec.selector",
            json!(selector),
            format!("empty selector is invalid for {workload}"),
        );
    }
    // Only the validation of a Deployment or ReplicaSet stops at an invalid selector.
    if !is_valid && workload == "deployment" {
        return errors.invalid("spec.selector", json!(selector), "invalid label selector");
    }

    let Some(template) = template else { return errors.required("spec.template", "") };
    let none = Labels::new();
    let labels = template.metadata.as_ref().and_then(|meta| meta.labels.as_ref()).unwrap_or(&none);
    if !empty
        && Selector::from_typed(Some(selector)).is_ok_and(|selector| !selector.matches(labels))
    {
        let detail = "`selector` does not match template `labels`";
        errors.invalid("spec.template.metadata.labels", json!(labels), detail);
    }

    validate_template(template, "spec.template", errors);
    validate_long_running(template, "spec.template", workload, errors);
}

pub(super) fn validate_template(template: &PodTemplateSpec, field: &str, errors: &mut Errors) {
    let none = Labels::new();
    let labels = template.metadata.as_ref().and_then(|meta| meta.labels.as_ref()).unwrap_or(&none);
    super::metadata::validate_labels(Path::new(field).child("labels"), labels, errors);
    match &template.spec {
        Some(spec) => pod_spec::validate(spec, Path::new(field).child("spec"), false, errors),
        None => errors.required(format_args!("{field}.spec.containers"), ""),
    }
}

/// Requires `restartPolicy: Always` and forbids `activeDeadlineSeconds`.
pub(super) fn validate_long_running(
    template: &PodTemplateSpec,
    field: &str,
    workload: &str,
    errors: &mut Errors,
) {
    let Some(spec) = &template.spec else { return };
    if let Some(policy) =
        spec.restart_policy.as_deref().filter(|policy| matches!(*policy, "OnFailure" | "Never"))
    {
        errors.unsupported(format_args!("{field}.spec.restartPolicy"), policy, &["Always"]);
    }
    if spec.active_deadline_seconds.is_some() {
        let workload = match workload {
            "deployment" => "ReplicaSet",
            "statefulset" => "StatefulSet",
            "daemonset" => "DaemonSet",
            other => other,
        };
        let detail = format!("activeDeadlineSeconds in {workload} is not Supported");
        errors.forbidden(format_args!("{field}.spec.activeDeadlineSeconds"), &detail);
    }
}

/// The selector of a workload may not change.
pub(super) fn validate_selector_update(
    new: &LabelSelector,
    old: &LabelSelector,
    errors: &mut Errors,
) {
    if new != old {
        errors.invalid("spec.selector", json!(new), "field is immutable");
    }
}

impl Strategy for PodTemplate {
    const HAS_GENERATION: bool = true;

    fn set_defaults(&mut self) {
        if let Some(template) = &mut self.template {
            set_defaults(template);
        }
    }

    fn validate(&self, errors: &mut Errors) {
        validate_template(&self.template.clone().unwrap_or_default(), "template", errors);
    }

    fn spec_differs(&self, old: &Self) -> bool {
        self.template != old.template
    }
}
