//! `kubectl rollout status`: one line for every change until it is done.
//!
//! Source: `kubectl/pkg/polymorphichelpers/rollout_status.go`.

use podlab_engine::SimDuration;
use podlab_model::apps::{DaemonSet, Deployment, StatefulSet};
use podlab_model::{Meta, Object};

use super::revision::{
    Workload, WorkloadFlags, fetch_targets, report_if_empty, revision_number, wanted_revision,
};
use crate::cmd::informer::{self, Sighting};
use crate::failure::Failure;
use crate::flags::flags;
use crate::session::Session;

const UNSUPPORTED_KIND: &str = "no status viewer has been implemented for {}";
const ROLLING_UPDATE: &str = "RollingUpdate";

flags! {
    pub(crate) struct StatusFlags {
        workloads: WorkloadFlags,
        watch: Option<bool> as 'w',
        revision: Option<i64>,
        timeout: Option<SimDuration>,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &StatusFlags) -> Result<(), Failure> {
    wanted_revision(flags.revision)?;
    let found = fetch_targets(session, &flags.workloads)?;

    report_if_empty(session, &found);

    // A rollout that fails does not keep the others from being watched.
    let mut failures = found.failures.clone();
    for item in &found.items {
        let watched = Workload::from_object(&item.object, UNSUPPORTED_KIND)
            .and_then(|_| watch_rollout(session, flags, &item.object));
        session.check_suspended()?;
        failures.extend(watched.err());
    }
    Failure::aggregate(failures)
}

fn watch_rollout(
    session: &mut Session<'_>,
    flags: &StatusFlags,
    object: &Object,
) -> Result<(), Failure> {
    let timeout = flags.timeout.filter(|duration| *duration != SimDuration::ZERO);
    let deadline = session.deadline(timeout);

    let done = informer::until(session, &object.key(), deadline, &|session, seen| match seen {
        Sighting::Present(object) => Ok(print_status(session, flags, object)?.then_some(())),
        Sighting::Deleted => Err(Failure::client("object has been deleted")),
        Sighting::Missing => Ok(None),
    })?;
    done.ok_or_else(|| Failure::client("timed out waiting for the condition"))
}

/// The state of a rollout, with the line that says so.
enum Progress {
    Waiting(String),
    Done(String),
}

impl Progress {
    fn unobserved(kind: &str) -> Self {
        Self::Waiting(format!("Waiting for {kind} spec update to be observed..."))
    }
}

/// Returns whether to stop watching.
fn print_status(
    session: &mut Session<'_>,
    flags: &StatusFlags,
    object: &Object,
) -> Result<bool, Failure> {
    let progress = match Workload::from_object(object, UNSUPPORTED_KIND)? {
        Workload::Deployment(deployment) => deployment_status(deployment, flags.revision)?,
        Workload::DaemonSet(set) => daemon_set_status(set)?,
        Workload::StatefulSet(set) => stateful_set_status(set)?,
    };

    let (Progress::Waiting(line) | Progress::Done(line)) = &progress;
    session.line(line);
    Ok(matches!(progress, Progress::Done(_)) || flags.watch == Some(false))
}

fn deployment_status(deployment: &Deployment, revision: Option<i64>) -> Result<Progress, Failure> {
    let name = deployment.metadata.name();
    if let Some(wanted) = revision.filter(|&wanted| wanted > 0) {
        let running = revision_number(&deployment.metadata).map_err(|failure| {
            failure.with_context(&format!("cannot get the revision of deployment {name:?}"))
        })?;
        if wanted != running {
            let message = format!(
                "desired revision ({wanted}) is different from the running revision ({running})"
            );
            return Err(Failure::client(message));
        }
    }

    // Until the controller has seen the new spec, the status describes the old one.
    let status = deployment.status.clone().unwrap_or_default();
    if deployment.metadata.generation > status.observed_generation {
        return Ok(Progress::unobserved("deployment"));
    }

    let conditions = status.conditions.unwrap_or_default();
    let progressing = conditions.iter().find(|condition| condition.type_ == "Progressing");
    if progressing
        .is_some_and(|condition| condition.reason.as_deref() == Some("ProgressDeadlineExceeded"))
    {
        return Err(Failure::client(format!("deployment {name:?} exceeded its progress deadline")));
    }

    let updated = status.updated_replicas.unwrap_or(0);
    let available = status.available_replicas.unwrap_or(0);
    let all = status.replicas.unwrap_or(0);
    let desired = deployment.spec.as_ref().and_then(|spec| spec.replicas).unwrap_or(1);

    let missing = if updated < desired {
        format!("{updated} out of {desired} new replicas have been updated")
    } else if all > updated {
        format!("{} old replicas are pending termination", all - updated)
    } else if available < updated {
        format!("{available} of {updated} updated replicas are available")
    } else {
        return Ok(Progress::Done(format!("deployment {name:?} successfully rolled out")));
    };
    Ok(Progress::Waiting(format!(
        "Waiting for deployment {name:?} rollout to finish: {missing}..."
    )))
}

fn unsupported_strategy_error() -> Failure {
    Failure::client(format!("rollout status is only available for {ROLLING_UPDATE} strategy type"))
}

fn daemon_set_status(set: &DaemonSet) -> Result<Progress, Failure> {
    let name = set.metadata.name();
    let strategy =
        set.spec.as_ref().and_then(|spec| spec.update_strategy.as_ref()?.type_.as_deref());
    if strategy != Some(ROLLING_UPDATE) {
        return Err(unsupported_strategy_error());
    }

    let status = set.status.clone().unwrap_or_default();
    if set.metadata.generation > status.observed_generation {
        return Ok(Progress::unobserved("daemon set"));
    }

    let desired = status.desired_number_scheduled;
    let updated = status.updated_number_scheduled.unwrap_or(0);
    let available = status.number_available.unwrap_or(0);

    let missing = if updated < desired {
        format!("{updated} out of {desired} new pods have been updated")
    } else if available < desired {
        format!("{available} of {desired} updated pods are available")
    } else {
        return Ok(Progress::Done(format!("daemon set {name:?} successfully rolled out")));
    };
    Ok(Progress::Waiting(format!(
        "Waiting for daemon set {name:?} rollout to finish: {missing}..."
    )))
}

fn stateful_set_status(set: &StatefulSet) -> Result<Progress, Failure> {
    let spec = set.spec.clone().unwrap_or_default();
    let strategy = spec.update_strategy.unwrap_or_default();
    if strategy.type_.as_deref() != Some(ROLLING_UPDATE) {
        return Err(unsupported_strategy_error());
    }

    let status = set.status.clone().unwrap_or_default();
    if status.observed_generation.unwrap_or(0) == 0
        || set.metadata.generation > status.observed_generation
    {
        return Ok(Progress::unobserved("statefulset"));
    }

    let replicas = spec.replicas.unwrap_or(1);
    let ready = status.ready_replicas.unwrap_or(0);
    let updated = status.updated_replicas.unwrap_or(0);
    if ready < replicas {
        return Ok(Progress::Waiting(format!(
            "Waiting for {} pods to be ready...",
            replicas - ready
        )));
    }

    // Pods below the partition are not meant to be updated.
    if let Some(rolling) = strategy.rolling_update {
        let wanted = rolling.partition.map_or(0, |partition| replicas - partition);
        return Ok(if updated < wanted {
            let missing = format!("{updated} out of {wanted} new pods have been updated");
            Progress::Waiting(format!("Waiting for partitioned roll out to finish: {missing}..."))
        } else {
            Progress::Done(format!(
                "partitioned roll out complete: {updated} new pods have been updated..."
            ))
        });
    }

    let revision = status.update_revision.as_deref().unwrap_or_default();
    Ok(if status.update_revision == status.current_revision {
        let pods = format!("{} pods at revision {revision}", status.current_replicas.unwrap_or(0));
        Progress::Done(format!("statefulset rolling update complete {pods}..."))
    } else {
        let pods = format!("{updated} pods at revision {revision}");
        Progress::Waiting(format!("waiting for statefulset rolling update to complete {pods}..."))
    })
}
