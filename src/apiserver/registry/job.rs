//! Jobs. Source: `pkg/registry/batch/job/strategy.go`, `pkg/apis/batch/v1/defaults.go`,
//! `validation.ValidateJobSpec`.

use std::collections::BTreeMap;

use serde_json::json;

use crate::field_errors::Errors;
use crate::field_path::Path;
use podlab_engine::SimTime;
use podlab_model::batch::{Job, JobSpec, JobStatus};
use podlab_model::core::{Affinity, Container, PodTemplateSpec};
use podlab_model::metav1::LabelSelector;
use podlab_model::selector::Selector;
use podlab_model::{Meta, well_known};

use super::{Strategy, internal_form, pod_failure_policy, pod_template};

/// Set on the Pods beside the UID of the Job. Source: `batch.JobNameLabel` and its legacy form.
const JOB_NAME: &str = "batch.kubernetes.io/job-name";
const LEGACY_JOB_NAME: &str = "job-name";
/// Source: `maxParallelismForIndexedJob`.
const INDEXED_PARALLELISM_MAX: i32 = 100_000;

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

        let uid = self.metadata.uid().to_owned();
        let name = self.metadata.name().to_owned();
        let spec = self.spec.get_or_insert_default();
        if spec.manual_selector != Some(true) {
            generate_selector(spec, &uid, &name);
        }

        default_labels(self);
    }

    fn prepare_for_update(&mut self, old: &Self) {
        self.status.clone_from(&old.status);
    }

    fn take_status(&mut self, from: &Self) {
        self.status.clone_from(&from.status);
    }

    fn validate(&self, errors: &mut Errors) {
        let Some(spec) = &self.spec else { return };
        validate_spec(spec, "spec", errors);
        if spec.selector.is_none() {
            errors.required("spec.selector", "");
        }

        let none = Default::default();
        let labels =
            spec.template.metadata.as_ref().and_then(|meta| meta.labels.as_ref()).unwrap_or(&none);
        // A missing selector matches nothing.
        if Selector::from_typed(spec.selector.as_ref())
            .is_ok_and(|selector| !selector.matches(labels))
        {
            let detail = "`selector` does not match template `labels`";
            errors.invalid("spec.template.metadata.labels", json!(labels), detail);
        }
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        const IMMUTABLE: &str = "field is immutable";
        let allows_template_update = allows_template_update(old);
        let (Some(new), Some(old)) = (&self.spec, &old.spec) else { return };

        // An Indexed Job can be resized, if `completions` and `parallelism` change together.
        let is_indexed = new.completion_mode.as_deref() == Some("Indexed");
        let is_elastic = is_indexed && new.completions == new.parallelism;
        if new.completions != old.completions && !is_elastic {
            let detail = if is_indexed {
                "can only be modified in tandem with spec.parallelism"
            } else {
                IMMUTABLE
            };
            errors.invalid("spec.completions", json!(new.completions), detail);
        }

        if new.selector != old.selector {
            errors.invalid("spec.selector", json!(new.selector), IMMUTABLE);
        }

        if allows_template_update {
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
            let rendered = new
                .pod_failure_policy
                .as_ref()
                .map(|policy| internal_form::to_json("PodFailurePolicy", policy));
            errors.invalid_preformatted(
                "spec.podFailurePolicy",
                rendered.as_deref().unwrap_or("null"),
                IMMUTABLE,
            );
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

/// Makes sure that the Job finds its own Pods and no others. Source: `generateSelector`.
fn generate_selector(spec: &mut JobSpec, uid: &str, name: &str) {
    let labels = spec.template.metadata.get_or_insert_default().labels.get_or_insert_default();
    for (key, value) in [
        (LEGACY_JOB_NAME, name),
        (JOB_NAME, name),
        (well_known::LEGACY_JOB_CONTROLLER_UID_LABEL, uid),
        (well_known::JOB_CONTROLLER_UID_LABEL, uid),
    ] {
        labels.insert(key.to_owned(), value.to_owned());
    }

    let selector = spec.selector.get_or_insert_with(LabelSelector::default);
    selector
        .match_labels
        .get_or_insert_default()
        .insert(well_known::JOB_CONTROLLER_UID_LABEL.into(), uid.to_owned());
}

/// Also used for the `jobTemplate` of CronJobs.
pub(super) fn validate_spec(spec: &JobSpec, field: &str, errors: &mut Errors) {
    let field = Path::new(field);
    errors.non_negative(field.child("parallelism"), spec.parallelism);
    errors.non_negative(field.child("completions"), spec.completions);
    errors.non_negative(field.child("activeDeadlineSeconds"), spec.active_deadline_seconds);
    errors.non_negative(field.child("backoffLimit"), spec.backoff_limit);
    errors.non_negative(field.child("ttlSecondsAfterFinished"), spec.ttl_seconds_after_finished);
    errors.non_negative(field.child("backoffLimitPerIndex"), spec.backoff_limit_per_index);
    errors.non_negative(field.child("maxFailedIndexes"), spec.max_failed_indexes);

    if spec.max_failed_indexes.is_some() && spec.backoff_limit_per_index.is_none() {
        errors.required(field.child("backoffLimitPerIndex"), "when maxFailedIndexes is specified");
    }
    if let Some(name) = spec.managed_by.as_deref().filter(|name| !name.contains('/')) {
        errors.invalid(
            field.child("managedBy"),
            name,
            "must be a domain-prefixed path (such as \"acme.io/foo\")",
        );
    }

    errors.one_of(
        field.child("completionMode"),
        spec.completion_mode.as_deref(),
        &["Indexed", "NonIndexed"],
    );
    let is_indexed = spec.completion_mode.as_deref() == Some("Indexed");
    if is_indexed {
        validate_indexed(spec, field, errors);
    } else {
        let only = "requires indexed completion mode";
        for (name, number) in [
            ("backoffLimitPerIndex", spec.backoff_limit_per_index),
            ("maxFailedIndexes", spec.max_failed_indexes),
        ] {
            if let Some(number) = number {
                errors.invalid(field.child(name), number, only);
            }
        }
    }

    pod_failure_policy::validate(spec, field.child("podFailurePolicy"), errors);
    if !is_indexed && let Some(policy) = &spec.success_policy {
        errors.invalid_preformatted(
            field.child("successPolicy"),
            &internal_form::to_json("SuccessPolicy", policy),
            "requires indexed completion mode",
        );
    }

    // A failure policy needs the final state of a Pod, so it is not replaced earlier.
    let policies: &[&str] = if spec.pod_failure_policy.is_some() {
        &["Failed"]
    } else {
        &["Failed", "TerminatingOrFailed"]
    };
    errors.one_of(
        field.child("podReplacementPolicy"),
        spec.pod_replacement_policy.as_deref(),
        policies,
    );

    let template = field.child("template").to_string();
    pod_template::validate_template(&spec.template, &template, errors);
    validate_restart_policy(&spec.template, spec.pod_failure_policy.is_some(), &template, errors);
}

fn validate_indexed(spec: &JobSpec, field: Path<'_>, errors: &mut Errors) {
    if spec.completions.is_none() {
        errors.required(field.child("completions"), "when completion mode is Indexed");
    }

    if let Some(parallelism) =
        spec.parallelism.filter(|parallelism| *parallelism > INDEXED_PARALLELISM_MAX)
    {
        let detail = format!(
            "must be less than or equal to {INDEXED_PARALLELISM_MAX} when completion mode is \
             Indexed"
        );
        errors.invalid(field.child("parallelism"), parallelism, detail);
    }
    if let (Some(failed), Some(all)) = (spec.max_failed_indexes, spec.completions)
        && failed > all
    {
        errors.invalid(
            field.child("maxFailedIndexes"),
            failed,
            "must be less than or equal to completions",
        );
    }
}

/// The Pods of a Job must be able to terminate.
fn validate_restart_policy(
    template: &PodTemplateSpec,
    has_policy: bool,
    field: &str,
    errors: &mut Errors,
) {
    let policy =
        template.spec.as_ref().and_then(|spec| spec.restart_policy.as_deref()).unwrap_or_default();
    match policy {
        "" | "Always" => {
            let detail = "valid values: \"OnFailure\", \"Never\"";
            errors.required(format_args!("{field}.spec.restartPolicy"), detail);
        }
        "OnFailure" if has_policy => {
            let detail = "only \"Never\" is supported when podFailurePolicy is specified";
            errors.invalid(format_args!("{field}.spec.restartPolicy"), policy, detail);
        }
        policy => {
            errors.one_of(
                format_args!("{field}.spec.restartPolicy"),
                Some(policy),
                &["OnFailure", "Never"],
            );
        }
    }
}
