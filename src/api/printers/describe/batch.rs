//! `kubectl describe` for Jobs and CronJobs.

use podlab_model::Meta;
use podlab_model::age::human_seconds;
use podlab_model::batch::{CronJob, Job, JobStatus};
use podlab_model::selector::format_typed;

use super::pod::write_controlled_by;
use super::pod_template;
use super::writer::{DescribeWriter, or_none, title_bool};
use crate::date::rfc1123;
use crate::field::{OptionalField, UNSET, shown_or};

/// Maximum printed length of an index list, in characters. Source: `capIndexesListOrNone`.
const INDEXES_MAX: usize = 50;

pub(super) fn describe_job(text: &mut DescribeWriter, job: &Job) {
    let meta = &job.metadata;
    let spec = job.spec.clone().unwrap_or_default();
    let status = job.status.clone().unwrap_or_default();

    text.field(0, "Name", meta.name());
    text.field(0, "Namespace", meta.namespace());
    if let Some(selector) = &spec.selector {
        text.field(0, "Selector", format_typed(Some(selector)));
    }
    text.labels("Labels", meta.labels.as_ref());
    text.annotations("Annotations", meta.annotations.as_ref());
    write_controlled_by(text, meta);

    if let Some(parallelism) = spec.parallelism {
        text.field(0, "Parallelism", parallelism);
    }
    text.field(0, "Completions", shown_or(spec.completions, UNSET));
    text.optional(0, "Completion Mode", spec.completion_mode.as_deref());
    text.if_set(0, "Suspend", spec.suspend);
    text.if_set(0, "Backoff Limit", spec.backoff_limit);
    text.if_set(0, "TTL Seconds After Finished", spec.ttl_seconds_after_finished);

    write_times(text, &status);
    text.if_set(0, "Active Deadline Seconds", spec.active_deadline_seconds.map(seconds));

    let ready = status.ready.map_or_else(String::new, |ready| format!(" ({ready} Ready)"));
    let active = status.active.unwrap_or(0);
    let succeeded = status.succeeded.unwrap_or(0);
    let failed = status.failed.unwrap_or(0);
    let counts = format!("{active} Active{ready} / {succeeded} Succeeded / {failed} Failed");
    text.field(0, "Pods Statuses", counts);

    if spec.completion_mode.as_deref() == Some("Indexed") {
        text.field(0, "Completed Indexes", capped_indexes(status.completed_indexes.or_empty()));
    }

    pod_template::describe(text, &spec.template);
}

fn seconds(count: i64) -> String {
    format!("{count}s")
}

fn capped_indexes(indexes: &str) -> String {
    match indexes.get(..INDEXES_MAX) {
        Some(start) if indexes.len() > INDEXES_MAX => {
            // The list is cut at a comma, so that no index is cut in two.
            let whole = start.rsplit_once(',').map_or(start, |(whole, _)| whole);
            format!("{whole}...")
        }
        _ => or_none(indexes).to_owned(),
    }
}

fn write_times(text: &mut DescribeWriter, status: &JobStatus) {
    if status.start_time.is_some() {
        text.field(0, "Start Time", rfc1123(status.start_time.as_ref()));
    }
    if status.completion_time.is_some() {
        text.field(0, "Completed At", rfc1123(status.completion_time.as_ref()));
    }
    if let (Some(start), Some(end)) = (&status.start_time, &status.completion_time) {
        text.field(0, "Duration", human_seconds(end.0.as_second() - start.0.as_second()));
    }
}

pub(super) fn describe_cron_job(text: &mut DescribeWriter, job: &CronJob) {
    let meta = &job.metadata;
    let spec = &job.spec;

    text.header(meta);
    text.field(0, "Schedule", &spec.schedule);
    text.field(0, "Concurrency Policy", spec.concurrency_policy.or_empty());
    text.field(0, "Suspend", spec.suspend.map_or(UNSET, title_bool));
    text.field(0, "Time Zone", spec.time_zone.as_deref().unwrap_or(UNSET));
    text.field(
        0,
        "Successful Job History Limit",
        shown_or(spec.successful_jobs_history_limit, UNSET),
    );
    text.field(0, "Failed Job History Limit", shown_or(spec.failed_jobs_history_limit, UNSET));
    let deadline = shown_or(spec.starting_deadline_seconds.map(seconds), UNSET);
    text.field(0, "Starting Deadline Seconds", deadline);

    let template = spec.job_template.spec.clone().unwrap_or_default();
    let selector = template.selector.as_ref().map(|selector| format_typed(Some(selector)));
    text.field(0, "Selector", shown_or(selector, UNSET));
    text.field(0, "Parallelism", shown_or(template.parallelism, UNSET));
    text.field(0, "Completions", shown_or(template.completions, UNSET));
    text.if_set(0, "Active Deadline Seconds", template.active_deadline_seconds.map(seconds));
    pod_template::describe(text, &template.template);

    let status = job.status.clone().unwrap_or_default();
    let last =
        status.last_schedule_time.as_ref().map_or_else(|| UNSET.into(), |at| rfc1123(Some(at)));
    text.field(0, "Last Schedule Time", last);

    let active: Vec<String> =
        status.active.into_iter().flatten().filter_map(|job| job.name).collect();
    text.field(0, "Active Jobs", or_none(&active.join(", ")));
}
