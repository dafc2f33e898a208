//! Pod templates of workloads, and the PodTemplate kind.

use std::sync::LazyLock;

use podlab_model::core::{PodSpec, PodTemplate, PodTemplateSpec};
use podlab_model::metav1::{LabelSelector, ObjectMeta};
use podlab_model::selector::{Labels, Selector};
use podlab_model::{Kind, Object};
use serde_json::json;

use super::pod_spec::{self, Owner, annotations};
use super::{Strategy, label_selector, metadata};
use crate::field_errors::Errors;
use crate::field_path::Path;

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

/// Validates the selector and template of a Deployment, ReplicaSet, StatefulSet or DaemonSet, in
/// upstream's order.
pub(super) fn validate(
    kind: Kind,
    selector: &LabelSelector,
    template: &PodTemplateSpec,
    errors: &mut Errors,
) {
    const FIELD: &str = "spec.selector";
    let selector = given_selector(selector);
    if selector.is_none() && kind != Kind::DaemonSet {
        errors.required(FIELD, "");
    }
    label_selector::validate(selector, Path::new(FIELD), errors);

    // Upstream's messages name a ReplicaSet here as a Deployment, and below the other way round.
    let is_replica_set = matches!(kind, Kind::Deployment | Kind::ReplicaSet);
    if let Some(selector) = selector.filter(|selector| is_empty(selector)) {
        let name = if is_replica_set { "deployment".into() } else { kind.name().to_lowercase() };
        let detail = format!("empty selector is invalid for {name}");
        errors.invalid_preformatted(FIELD, &label_selector::to_json(selector), detail);
    }

    match (Selector::from_typed(selector), selector) {
        (Err(_), Some(selector)) if is_replica_set => {
            let rendered = label_selector::to_json(selector);
            return errors.invalid_preformatted(FIELD, &rendered, "invalid label selector");
        }
        (Err(_), Some(selector)) if kind == Kind::StatefulSet => {
            errors.invalid_without_value(FIELD, &label_selector::to_json(selector));
        }
        (parsed, _) => {
            if let Ok(parsed) = parsed {
                require_selected(template, |labels| parsed.matches(labels), errors);
            }
            validate_template(template, "spec.template", errors);
        }
    }
    validate_long_running(template, if is_replica_set { Kind::ReplicaSet } else { kind }, errors);
}

/// The wire types have a selector without fields for an absent one. Decoding gives `selector: {}`
/// empty `matchLabels`, so that the two can be told apart.
fn given_selector(selector: &LabelSelector) -> Option<&LabelSelector> {
    Some(selector).filter(|selector| **selector != LabelSelector::default())
}

fn is_empty(selector: &LabelSelector) -> bool {
    selector.match_labels.as_ref().is_none_or(Labels::is_empty)
        && selector.match_expressions.as_ref().is_none_or(Vec::is_empty)
}

/// A workload must select the Pods that it makes.
pub(super) fn require_selected(
    template: &PodTemplateSpec,
    selects: impl FnOnce(&Labels) -> bool,
    errors: &mut Errors,
) {
    let labels = template.metadata.as_ref().and_then(|meta| meta.labels.as_ref());
    if !selects(labels.unwrap_or(&Labels::new())) {
        let detail = "`selector` does not match template `labels`";
        errors.invalid("spec.template.metadata.labels", json!(labels), detail);
    }
}

/// Source: `ValidatePodTemplateSpec`.
pub(super) fn validate_template(template: &PodTemplateSpec, field: &str, errors: &mut Errors) {
    static NO_SPEC: LazyLock<PodSpec> = LazyLock::new(PodSpec::default);
    let spec = template.spec.as_ref().unwrap_or(&NO_SPEC);
    let field = Path::new(field);

    // Upstream leaves `metadata` out of these paths.
    let meta = template.metadata.as_ref();
    if let Some(meta) = meta {
        metadata::validate_labels_and_annotations(meta, field, errors);
    }
    let given = meta.and_then(|meta| meta.annotations.as_ref());
    if let Some(all) = given {
        annotations::validate(all, spec, field.child("annotations"), errors);
    }

    let field = field.child("spec");
    pod_spec::validate(spec, field, Owner::Template, errors);
    if let Some(all) = given {
        annotations::validate_profiles_match(all, spec, field, errors);
    }
    if spec.ephemeral_containers.is_some() {
        let detail = "ephemeral containers not allowed in pod template";
        errors.forbidden(field.child("ephemeralContainers"), detail);
    }
}

/// Requires `restartPolicy: Always` and forbids `activeDeadlineSeconds` in `spec.template`.
pub(super) fn validate_long_running(template: &PodTemplateSpec, kind: Kind, errors: &mut Errors) {
    let Some(spec) = &template.spec else { return };
    errors.one_of("spec.template.spec.restartPolicy", spec.restart_policy.as_deref(), &["Always"]);
    if spec.active_deadline_seconds.is_some() {
        let detail = format!("activeDeadlineSeconds in {} is not Supported", kind.name());
        errors.forbidden("spec.template.spec.activeDeadlineSeconds", &detail);
    }
}

/// The selector of a workload may not change.
pub(super) fn validate_selector_update(
    new: &LabelSelector,
    old: &LabelSelector,
    errors: &mut Errors,
) {
    label_selector::validate_unchanged(given_selector(new), Some(old), "spec.selector", errors);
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
