//! Creates the Job of a CronJob for one scheduled time.
//!
//! Models `pkg/controller/cronjob/utils.go`, `getJobFromTemplate2`.

use podlab_engine::SimTime;
use podlab_model::batch::{CronJob, Job};
use podlab_model::meta::controller_reference;
use podlab_model::metav1::ObjectMeta;
use podlab_model::time::TimeZone;
use podlab_model::{Kind, Meta, time};

/// Source: `batch.CronJobScheduledTimestampAnnotation`.
const SCHEDULED: &str = "batch.kubernetes.io/cronjob-scheduled-timestamp";

/// The name of the Job for a scheduled time: the name of the CronJob and the minutes since 1970. A
/// second attempt for the same time therefore fails with AlreadyExists.
#[must_use]
pub fn name(cron: &CronJob, due: SimTime) -> String {
    format!("{}-{}", cron.metadata.name(), time::timestamp(due).as_second() / 60)
}

/// The Job for a scheduled time.
#[must_use]
pub fn job(cron: &CronJob, due: SimTime) -> Job {
    let template = cron.spec.job_template.clone();
    let own = template.metadata.unwrap_or_default();

    let mut annotations = own.annotations.unwrap_or_default();
    let zone = cron.spec.time_zone.as_deref().and_then(time::zone).unwrap_or(TimeZone::UTC);
    annotations.insert(SCHEDULED.into(), time::rfc3339_in(due, zone));

    Job {
        metadata: ObjectMeta {
            name: Some(name(cron, due)),
            namespace: Some(cron.metadata.namespace().to_owned()),
            labels: own.labels,
            annotations: Some(annotations),
            creation_timestamp: Some(time::time(due)),
            owner_references: Some(vec![controller_reference(Kind::CronJob, &cron.metadata)]),
            ..ObjectMeta::default()
        },
        spec: template.spec,
        status: None,
    }
}
