//! CronJobs. Source: `pkg/registry/batch/cronjob/strategy.go`, `pkg/apis/batch/v1/defaults.go`,
//! `validation.go`.

use podlab_engine::SimTime;
use podlab_model::batch::{CronJob, CronJobStatus};
use podlab_model::cron::Schedule;
use podlab_model::{Meta, time};
use serde_json::json;

use super::{Strategy, job_spec, label_selector, pod_template};
use crate::field_errors::Errors;

/// The names of Jobs add eleven characters. Source: `validateCronJobSpec`,
/// `apimachineryvalidation.DNS1035LabelMaxLength - 11`.
const NAME_LENGTH_MAX: usize = 52;

impl Strategy for CronJob {
    has_generation!();
    has_status!(starts_as CronJobStatus::default());

    fn set_defaults(&mut self) {
        let spec = &mut self.spec;
        spec.concurrency_policy.get_or_insert_with(|| "Allow".into());
        spec.suspend.get_or_insert(false);
        spec.successful_jobs_history_limit.get_or_insert(3);
        spec.failed_jobs_history_limit.get_or_insert(1);
        if let Some(job) = &mut spec.job_template.spec {
            pod_template::set_defaults(&mut job.template);
        }
    }

    fn validate(&self, errors: &mut Errors) {
        let spec = &self.spec;
        if spec.schedule.is_empty() {
            errors.required("spec.schedule", "");
        } else {
            validate_schedule(&spec.schedule, errors);
        }
        errors.non_negative("spec.startingDeadlineSeconds", spec.starting_deadline_seconds);
        if let Some(zone) = spec.time_zone.as_deref() {
            validate_time_zone(zone, errors);
        }

        errors.one_of(
            "spec.concurrencyPolicy",
            spec.concurrency_policy.as_deref(),
            &["Allow", "Forbid", "Replace"],
        );

        // Each Job gets a selector of its own, so the template may not have one.
        let job = spec.job_template.spec.clone().unwrap_or_default();
        job_spec::validate(&job, "spec.jobTemplate.spec", errors);
        if let Some(selector) = &job.selector {
            errors.invalid_preformatted(
                "spec.jobTemplate.spec.selector",
                &label_selector::to_json(selector),
                "`selector` will be auto-generated",
            );
        }
        if job.manual_selector == Some(true) {
            errors.unsupported_value(
                "spec.jobTemplate.spec.manualSelector",
                &json!(true),
                &["nil", "false"],
            );
        }

        errors.non_negative("spec.successfulJobsHistoryLimit", spec.successful_jobs_history_limit);
        errors.non_negative("spec.failedJobsHistoryLimit", spec.failed_jobs_history_limit);

        let name = self.metadata.name();
        if name.len() > NAME_LENGTH_MAX {
            errors.invalid(
                "metadata.name",
                name,
                format!("must be no more than {NAME_LENGTH_MAX} characters"),
            );
        }
    }
}

/// Source: `validateTimeZone`.
fn validate_time_zone(zone: &str, errors: &mut Errors) {
    const FIELD: &str = "spec.timeZone";
    if zone.is_empty() {
        return errors.invalid(FIELD, zone, "timeZone must be nil or non-empty string");
    }

    if zone.eq_ignore_ascii_case("Local") {
        let detail =
            "timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones";
        errors.invalid(FIELD, zone, detail);
    }
    if zone != "Local" && time::zone(zone).is_none() {
        errors.invalid(FIELD, zone, format_args!("unknown time zone {zone}"));
    }
}

fn validate_schedule(text: &str, errors: &mut Errors) {
    if text.contains("TZ") {
        let detail = "cannot use TZ or CRON_TZ in schedule, use timeZone field instead";
        errors.invalid("spec.schedule", text, detail);
    } else if let Err(error) = Schedule::parse(text) {
        errors.invalid("spec.schedule", text, error);
    }
}
