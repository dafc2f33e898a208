//! Selects the finished Jobs of a CronJob that are beyond its history limits.
//!
//! Models `pkg/controller/cronjob/cronjob_controllerv2.go`, `cleanupFinishedJobs`.

use std::sync::Arc;

use podlab_engine::Sort;
use podlab_model::batch::{CronJob, Job};
use podlab_model::time::Timestamp;

use crate::job::conditions::holding;

/// The finished Jobs beyond the history limits, oldest first. Source of the defaults:
/// `pkg/apis/batch/v1/defaults.go`.
#[must_use]
pub(crate) fn surplus(cron: &CronJob, jobs: &[Arc<Job>]) -> Vec<Arc<Job>> {
    let spec = &cron.spec;
    let succeeded = spec.successful_jobs_history_limit.unwrap_or(3);
    let failed = spec.failed_jobs_history_limit.unwrap_or(1);

    let mut surplus = oldest(jobs, "Complete", succeeded);
    surplus.extend(oldest(jobs, "Failed", failed));
    surplus
}

/// The Jobs with the condition `ending`, except for the `limit` that started last.
fn oldest(jobs: &[Arc<Job>], ending: &str, limit: i32) -> Vec<Arc<Job>> {
    let mut ended: Vec<_> =
        jobs.iter().filter(|job| holding(job, ending).is_some()).cloned().collect();
    // A Job that never started counts as the newest. Source: `byJobStartTime`.
    ended.stable_sort_by_key(|job| {
        (start_time(job).is_none(), start_time(job), job.metadata.name.clone())
    });

    let count = ended.len().saturating_sub(usize::try_from(limit).unwrap_or(0));
    ended.truncate(count);
    ended
}

fn start_time(job: &Job) -> Option<Timestamp> {
    Some(job.status.as_ref()?.start_time.as_ref()?.0)
}
