//! Jobs. Source: `pkg/registry/batch/job/strategy.go`, `pkg/apis/batch/v1/defaults.go`,
//! `validation.ValidateJobSpec`.

use std::collections::BTreeMap;

use podlab_engine::SimTime;
use podlab_model::batch::{Job, JobSpec, JobStatus};
use podlab_model::core::{Affinity, Container, PodTemplateSpec};
use podlab_model::metav1::LabelSelector;
use podlab_model::selector::{Labels, Selector};
use podlab_model::{Meta, names, well_known};
use serde_json::json;

use super::{Strategy, internal_form, job_spec, label_selector, pod_template};
use crate::field_errors::Errors;
use crate::field_path::Path;

/// Set on the Pods beside the UID of the Job. Source: `batch.JobNameLabel` and its legacy form.
const JOB_NAME: &str = "batch.kubernetes.io/job-name";
const LEGACY_JOB_NAME: &str = "job-name";

impl Strategy for Job {
    has_generation!();

    fn set_defaults(&mut self) {
        let spec = self.spec.get_or_insert_default();
        // With only `parallelism` set, `completions` stays unset: the Job is a work queue.
        if spec.completions.is_none() && spec.parallelism.is_none() {
            spec.completions = Some(1);
        }
        spec.parallelism.get_or_insert(1);

        // With a limit for each index, the limit of the whole Job is out of the way by default.
        let backoff_limit = if spec.backoff_limit_per_index.is_some() { i32::MAX } else { 6 };
        spec.backoff_limit.get_or_insert(backoff_limit);

        spec.completion_mode.get_or_insert_with(|| "NonIndexed".into());
        spec.suspend.get_or_insert(false);
        spec.manual_selector.get_or_insert(false);
        // A failure policy allows no other value; see `job_spec::validate`.
        let replacement =
            if spec.pod_failure_policy.is_some() { "Failed" } else { "TerminatingOrFailed" };
        spec.pod_replacement_policy.get_or_insert_with(|| replacement.into());

        let rules = spec.pod_failure_policy.iter_mut().flat_map(|policy| &mut policy.rules);
        for condition in rules.flat_map(|rule| rule.on_pod_conditions.iter_mut().flatten()) {
            condition.status.get_or_insert_with(|| "True".into());
        }

        pod_template::set_defaults(&mut spec.template);
        default_labels(self);
    }

    fn prepare_for_create(&mut self, _now: SimTime) {
        self.status = Some(JobStatus::default());

        // The selector needs the UID, so it is generated here and not among the defaults.
        let uid = self.metadata.uid().to_owned();
        let name = self.metadata.name().to_owned();
        let spec = self.spec.get_or_insert_default();
        if spec.manual_selector != Some(true) {
            generate_selector(spec, &uid, &name);
        }

        // Again, because the template may only now have got labels. Upstream does that after
        // validation, so a name that is no label value is not reported for these too.
        if names::label_value(&name).is_empty() {
            default_labels(self);
        }
    }

    fn prepare_for_update(&mut self, old: &Self) {
        self.status.clone_from(&old.status);
    }

    fn take_status(&mut self, from: &Self) {
        self.status.clone_from(&from.status);
    }

    fn validate(&self, errors: &mut Errors) {
        let Some(spec) = &self.spec else { return };
        job_spec::validate(spec, "spec", errors);
        if spec.selector.is_none() {
            errors.required("spec.selector", "");
        }
        label_selector::validate(spec.selector.as_ref(), Path::new("spec.selector"), errors);

        // A missing selector matches nothing.
        if let Ok(selector) = Selector::from_typed(spec.selector.as_ref()) {
            pod_template::require_selected(
                &spec.template,
                |labels| selector.matches(labels),
                errors,
            );
        }
    }

    fn validate_create(&self, errors: &mut Errors) {
        let Some(spec) = &self.spec else { return };
        let name = self.metadata.name();
        if spec.manual_selector != Some(true) {
            validate_generated_selector(spec, self.metadata.uid(), name, errors);
        }

        // The host name of an Indexed Job's Pod is NAME-INDEX.
        if spec.completion_mode.as_deref() == Some("Indexed")
            && let Some(completions @ 1..) = spec.completions
        {
            let longest = format!("{name}-{}", completions - 1);
            if !names::dns1123_label(&longest).is_empty() {
                let detail =
                    format!("will not able to create pod with invalid DNS label: {longest}");
                errors.invalid("metadata.name", name, detail);
            }
        }
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        const IMMUTABLE: &str = "field is immutable";
        let allows_template_update = allows_template_update(old);
        let (Some(new), Some(old)) = (&self.spec, &old.spec) else { return };

        // An Indexed Job can be resized, if `completions` and `parallelism` change together.
        let is_indexed = new.completion_mode.as_deref() == Some("Indexed");
        let is_elastic =
            is_indexed && new.completions.is_none_or(|all| Some(all) == new.parallelism);
        if new.completions != old.completions && !is_elastic {
            let detail = if is_indexed {
                "can only be modified in tandem with spec.parallelism"
            } else {
                IMMUTABLE
            };
            errors.invalid("spec.completions", json!(new.completions), detail);
        }

        label_selector::validate_unchanged(
            new.selector.as_ref(),
            old.selector.as_ref(),
            "spec.selector",
            errors,
        );

        if allows_template_update {
            // With the allowed changes copied into the old template, any difference left is
            // forbidden.
            if with_mutable_fields(&old.template, &new.template).spec != new.template.spec {
                let rendered = internal_form::template_spec_json(&new.template);
                errors.invalid_preformatted("spec.template.spec", &rendered, IMMUTABLE);
            }
        } else if new.template != old.template {
            errors.invalid_preformatted(
                "spec.template",
                &internal_form::template_json(&new.template),
                IMMUTABLE,
            );
        }

        if new.completion_mode != old.completion_mode {
            errors.invalid("spec.completionMode", json!(new.completion_mode), IMMUTABLE);
        }
        if new.pod_failure_policy != old.pod_failure_policy {
            let rendered = internal_form::field_json("*PodFailurePolicy", &new.pod_failure_policy);
            errors.invalid_preformatted("spec.podFailurePolicy", &rendered, IMMUTABLE);
        }
        if new.backoff_limit_per_index != old.backoff_limit_per_index {
            errors.invalid(
                "spec.backoffLimitPerIndex",
                json!(new.backoff_limit_per_index),
                IMMUTABLE,
            );
        }
        if new.managed_by != old.managed_by {
            errors.invalid("spec.managedBy", json!(new.managed_by), IMMUTABLE);
        }
        if new.success_policy != old.success_policy {
            let rendered = internal_form::field_json("*SuccessPolicy", &new.success_policy);
            errors.invalid_preformatted("spec.successPolicy", &rendered, IMMUTABLE);
        }
    }
}

/// Whether the Job is suspended and has no active Pods. Source: `shouldAllowMutablePodTemplate`.
fn allows_template_update(job: &Job) -> bool {
    let is_suspended = job.spec.as_ref().is_some_and(|spec| spec.suspend == Some(true));
    let status = job.status.clone().unwrap_or_default();
    let mut conditions = status.conditions.iter().flatten();
    let has_suspended_condition =
        conditions.any(|condition| condition.type_ == "Suspended" && condition.status == "True");

    is_suspended
        && status.active.unwrap_or(0) == 0
        && (status.start_time.is_none() || has_suspended_condition)
}

/// `old` with the fields that a suspended Job may change copied from `new`: scheduling directives,
/// resources and metadata.
/// Source: `validatePodTemplateUpdate`, `AllowMutableSchedulingDirectives`,
/// `validatePodResourceUpdatesOnly`.
fn with_mutable_fields(old: &PodTemplateSpec, new: &PodTemplateSpec) -> PodTemplateSpec {
    let mut template = old.clone();
    template.metadata.clone_from(&new.metadata);
    if let (Some(spec), Some(new)) = (&mut template.spec, &new.spec) {
        // Of the affinity, only that to nodes may change.
        let nodes = new.affinity.as_ref().and_then(|affinity| affinity.node_affinity.clone());
        if new.affinity.is_some() || spec.affinity.is_some() {
            spec.affinity.get_or_insert_default().node_affinity = nodes;
        }
        // An affinity that held nothing but the removed node affinity goes with it.
        spec.affinity
            .take_if(|affinity| new.affinity.is_none() && *affinity == Affinity::default());

        spec.node_selector.clone_from(&new.node_selector);
        spec.tolerations.clone_from(&new.tolerations);
        spec.scheduling_gates.clone_from(&new.scheduling_gates);

        copy_resources(&mut spec.containers, &new.containers);
        copy_resources(
            spec.init_containers.as_deref_mut().unwrap_or_default(),
            new.init_containers.as_deref().unwrap_or_default(),
        );
    }
    template
}

/// Containers that were added, removed or renamed are left alone, so that they show as a change.
fn copy_resources(old: &mut [Container], new: &[Container]) {
    if old.len() == new.len() {
        for (old, new) in old.iter_mut().zip(new).filter(|(old, new)| old.name == new.name) {
            old.resources.clone_from(&new.resources);
        }
    }
}

/// A Job without labels has those of its template.
fn default_labels(job: &mut Job) {
    let labels = job.spec.as_ref().and_then(|spec| spec.template.metadata.as_ref()?.labels.clone());
    if job.metadata.labels.as_ref().is_none_or(BTreeMap::is_empty) {
        job.metadata.labels = labels;
    }
}

/// The labels that the server gives the template, unless the Job has a manual selector.
fn generated_labels<'a>(uid: &'a str, name: &'a str) -> [(&'static str, &'a str); 4] {
    [
        (well_known::LEGACY_JOB_CONTROLLER_UID_LABEL, uid),
        (LEGACY_JOB_NAME, name),
        (well_known::JOB_CONTROLLER_UID_LABEL, uid),
        (JOB_NAME, name),
    ]
}

/// Makes sure that the Job finds its own Pods and no others. Values that were given stay, for
/// validation to refuse. Source: `generateSelector`.
fn generate_selector(spec: &mut JobSpec, uid: &str, name: &str) {
    let labels = spec.template.metadata.get_or_insert_default().labels.get_or_insert_default();
    for (key, value) in generated_labels(uid, name) {
        labels.entry(key.to_owned()).or_insert_with(|| value.to_owned());
    }

    // Only the UID is selected: a later Job of the same name must not adopt these Pods.
    let selector = spec.selector.get_or_insert_with(LabelSelector::default);
    let labels = selector.match_labels.get_or_insert_default();
    labels.entry(well_known::JOB_CONTROLLER_UID_LABEL.into()).or_insert_with(|| uid.to_owned());
}

/// Refuses what is left of another Job in a copy of it. Source: `validateGeneratedSelector`.
fn validate_generated_selector(spec: &JobSpec, uid: &str, name: &str, errors: &mut Errors) {
    let labels = spec.template.metadata.as_ref().and_then(|meta| meta.labels.as_ref());
    let generated = generated_labels(uid, name);
    for (key, value) in generated {
        if labels.and_then(|labels| labels.get(key)).is_some_and(|given| given != value) {
            let field = format_args!("spec.template.metadata.labels[{key}]");
            errors.invalid(field, json!(labels), format_args!("must be '{value}'"));
        }
    }

    let generated: Labels = generated.map(|(key, value)| (key.into(), value.into())).into();
    if let Some(selector) = &spec.selector
        && Selector::from_typed(Some(selector)).is_ok_and(|parsed| !parsed.matches(&generated))
    {
        let rendered = label_selector::to_json(selector);
        errors.invalid_preformatted("spec.selector", &rendered, "`selector` not auto-generated");
    }
}
