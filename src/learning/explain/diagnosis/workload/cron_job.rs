//! CronJobs: whether the last run was started, and how it went.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_controllers::cron_job::job::job as job_for;
use podlab_controllers::cron_job::times::{self, ZonedSchedule};
use podlab_controllers::job::conditions;
use podlab_engine::{SimDuration, SimTime};
use podlab_model::batch::{CronJob, Job};
use podlab_model::cron::Schedule;
use podlab_model::{Meta, Object, ObjectKey, time};
use serde_json::json;

use super::controller::{self, Wanted};
use super::job;
use crate::diagnosis::lookup::{in_namespace, kubectl};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Field, Health, Remedy};

findings! {
    enum Finding {
        "cron-job-on-schedule" => OnSchedule { object: ObjectKey, wait: SimDuration },
        "cron-job-suspended" => Suspended { object: ObjectKey },
        "cron-job-never-due" => NeverDue { object: ObjectKey, schedule: String },
        "cron-job-overdue" => Overdue { object: ObjectKey, ago: SimDuration },
        "cron-job-blocked" => Blocked { job: ObjectKey, age: SimDuration },
        "cron-job-missed" => Missed { deadline: i64 },
        "cron-job-last-unwell" => LastUnwell { object: ObjectKey, job: ObjectKey },
        "cron-job-changed" => Changed { object: ObjectKey, job: ObjectKey, wait: SimDuration },
        "cron-job-resume" => Resume {},
        "cron-job-end-job" => EndJob { job: ObjectKey },
        "cron-job-drop-deadline" => DropDeadline {},
    }
}

/// The controller starts a Job well within this time.
const START_TIME: SimDuration = SimDuration::from_secs(2);

pub(super) fn examine(cluster: &Cluster, object: &Object, cron: &CronJob) -> Verdict {
    let key = object.key();
    if cron.spec.suspend == Some(true) {
        let field = Field::new(&key, "/spec/suspend");
        let remedy = Remedy::set(Finding::Resume {}, cluster, &field, json!(false));
        return Verdict::unwell(Finding::Suspended { object: key }).at_field(field).remedy(remedy);
    }

    let now = cluster.now();
    let Some((due, next)) = times_around(cron, now) else {
        let field = Field::new(&key, "/spec/schedule");
        let schedule = cron.spec.schedule.clone();
        return Verdict::unwell(Finding::NeverDue { object: key, schedule }).at_field(field);
    };

    let mut jobs = in_namespace::<Job>(cluster, object.namespace());
    jobs.retain(|job| job.metadata.controller().is_some_and(|it| it.uid == object.meta().uid()));
    if let Some(due) = due {
        return overdue(cluster, object, cron, due, &jobs);
    }

    let wait = next.since(now);
    let healthy = Verdict::healthy(Finding::OnSchedule { object: key.clone(), wait });
    let Some(last) = telling_job(cluster, &jobs) else {
        return controller::with_warning(cluster, healthy);
    };

    let job = key_of(last);
    let spec = last.spec.as_ref();
    let template = cron.spec.job_template.spec.as_ref();
    let is_same = spec.map(|it| (&it.template.spec, it.active_deadline_seconds))
        == template.map(|it| (&it.template.spec, it.active_deadline_seconds));
    if is_same || !conditions::is_finished(last) {
        Verdict::unwell(Finding::LastUnwell { object: key, job: job.clone() }).because_of(job)
    } else {
        Verdict::progressing(Finding::Changed { object: key, job, wait })
    }
}

/// The last time that was due and got no Job, and the next time; `None` if there is never one.
fn times_around(cron: &CronJob, now: SimTime) -> Option<(Option<SimTime>, SimTime)> {
    let schedule = Schedule::parse(&cron.spec.schedule).ok()?;
    let zone = time::zone(cron.spec.time_zone.as_deref().unwrap_or("UTC"))?;
    let schedule = ZonedSchedule { schedule: &schedule, zone };

    let earliest = times::earliest(cron, &cron.status.clone().unwrap_or_default(), None, now);
    let missed = times::missed(&schedule, earliest, now.saturating_sub(START_TIME));
    Some((missed.last().copied(), times::upcoming(&schedule, cron, now)?))
}

fn key_of(job: &Arc<Job>) -> ObjectKey {
    Object::from(Arc::clone(job)).key()
}

fn health_of(cluster: &Cluster, job: &Arc<Job>) -> Health {
    job::examine(cluster, &Object::from(Arc::clone(job)), job).health
}

/// The Job that shows that something is wrong; `None` if the last run has gone well so far.
fn telling_job<'a>(cluster: &Cluster, jobs: &'a [Arc<Job>]) -> Option<&'a Arc<Job>> {
    /// Until then a Job that is not healthy is only starting.
    const STARTING: SimDuration = SimDuration::from_secs(15);

    let telling = jobs.iter().filter(|job| {
        conditions::is_finished(job)
            || cluster.now().since(job.metadata.created_at()) > STARTING
            || health_of(cluster, job) == Health::Unwell
    });
    let last = telling.max_by_key(|job| job.metadata.created_at())?;
    (health_of(cluster, last) != Health::Healthy).then_some(last)
}

fn overdue(
    cluster: &Cluster,
    object: &Object,
    cron: &CronJob,
    due: SimTime,
    jobs: &[Arc<Job>],
) -> Verdict {
    let key = object.key();
    let ago = cluster.now().since(due);
    let symptom = Verdict::unwell(Finding::Overdue { object: key.clone(), ago });
    let wanted = Wanted { objects: vec![job_for(cron, due).into()], count: 1 };
    if let Some(verdict) = controller::obstacle(cluster, object, &symptom, wanted) {
        return verdict;
    }

    let forbids = cron.spec.concurrency_policy.as_deref() == Some("Forbid");
    if let Some(running) = jobs.iter().find(|job| forbids && !conditions::is_finished(job)) {
        let job = key_of(running);
        let age = cluster.now().since(running.metadata.created_at());
        let verdict = symptom.then(job.clone(), Finding::Blocked { job: job.clone(), age });
        if health_of(cluster, running) != Health::Healthy {
            return verdict.because_of(job);
        }

        let remedy =
            Remedy::commands(Finding::EndJob { job: job.clone() }, kubectl("delete", &job));
        return verdict.at_field(Field::new(&key, "/spec/concurrencyPolicy")).remedy(remedy);
    }

    match cron.spec.starting_deadline_seconds {
        Some(deadline) if ago.as_secs() >= deadline.unsigned_abs() => {
            let field = Field::new(&key, "/spec/startingDeadlineSeconds");
            let remedy = Remedy::remove(Finding::DropDeadline {}, cluster, &field);
            symptom.then(key, Finding::Missed { deadline }).at_field(field).remedy(remedy)
        }
        _ => Verdict { health: Health::Progressing, ..symptom },
    }
}
