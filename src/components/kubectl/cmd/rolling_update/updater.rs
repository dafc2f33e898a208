//! The rolling-update loop: scale up, pause, scale down, within the availability and surge limits.
//!
//! Source: `RollingUpdater.Update`, `scaleUp`, `scaleDown`; the command always passes
//! maxUnavailable 0 and maxSurge 1.

use podlab_apiserver::Reason;
use podlab_model::{Kind, Meta, Object, Pod};

use super::Timing;
use super::controller::{
    Controller, DESIRED_REPLICAS_ANNOTATION, ORIGINAL_REPLICAS_ANNOTATION, SOURCE_ID_ANNOTATION,
};
use crate::cmd::raw;
use crate::failure::Failure;
use crate::session::Session;

const MAX_SURGE: i64 = 1;

/// Moves all replicas from `old` to `new` and returns the final state of both.
pub(super) fn update(
    session: &mut Session<'_>,
    timing: &Timing,
    old: Controller,
    new: Controller,
) -> Result<(Controller, Controller), Failure> {
    let mut new = get_or_create(session, &old, new)?;
    let text = new.annotation(DESIRED_REPLICAS_ANNOTATION).unwrap_or_default();
    let desired: i64 = text.parse().map_err(|_| {
        Failure::client(format!(
            "Unable to parse annotation for {}: {DESIRED_REPLICAS_ANNOTATION}={text}",
            new.name()
        ))
    })?;

    let mut old = record_original_replicas(session, old)?;
    let min_available = desired.max(0);
    let max_pods = desired + MAX_SURGE;
    session.line(&format!(
        "Scaling up {} from {} to {desired}, scaling down {} from {} to 0 (keep {min_available} \
         pods available, don't exceed {max_pods} pods)",
        new.name(),
        new.replicas(),
        old.name(),
        old.replicas()
    ));

    // The timeout is for a standstill, not for the whole update.
    let mut progress_at = session.now();
    while new.replicas() != desired || old.replicas() != 0 {
        let before = (new.replicas(), old.replicas());
        new = scale_up(session, timing, new, &old, desired)?;
        session.sleep(timing.update_period)?;
        old = scale_down(session, timing, &new, old, desired)?;
        if (new.replicas(), old.replicas()) != before {
            progress_at = session.now();
        } else if session.now() > progress_at + timing.timeout {
            return Err(Failure::client("timed out waiting for any update progress to be made"));
        }
    }
    Ok((old, new))
}

/// Resumes with the new controller if it exists; otherwise creates it with zero replicas.
fn get_or_create(
    session: &mut Session<'_>,
    old: &Controller,
    mut new: Controller,
) -> Result<Controller, Failure> {
    let source = old.source_id();
    let existing =
        if new.is_name_generated() { Err(raw::not_found()) } else { new.refetch(session) };
    match existing {
        // The annotations prove that it is from an interrupted run of this same update.
        Ok(found)
            if found.annotation(SOURCE_ID_ANNOTATION) == Some(&source)
                && found.annotation(DESIRED_REPLICAS_ANNOTATION).is_some() =>
        {
            session.line(&format!("Continuing update with existing controller {}.", found.name()));
            Ok(found)
        }
        Ok(found) => Err(Failure::client(format!(
            "Missing/unexpected annotations for controller {}, expected {source} : {}",
            found.name(),
            found.format_annotations()
        ))),
        Err(failure) if failure.is(Reason::NotFound) => {
            let replicas = new.replicas();
            if replicas <= 0 {
                return Err(Failure::client(format!(
                    "Invalid controller spec for {}; required: > 0 replicas, actual: {replicas}\n",
                    new.name()
                )));
            }

            // The state of the update is kept on the controller, so that another run can resume it.
            new.annotate(DESIRED_REPLICAS_ANNOTATION, &replicas.to_string());
            new.annotate(SOURCE_ID_ANNOTATION, &source);
            new.set_replicas(0);
            let new = new.create(session)?;
            session.line(&format!("Created {}", new.name()));
            Ok(new)
        }
        Err(failure) => Err(failure),
    }
}

/// A rollback needs the original replica count.
fn record_original_replicas(
    session: &mut Session<'_>,
    old: Controller,
) -> Result<Controller, Failure> {
    if old.annotation(ORIGINAL_REPLICAS_ANNOTATION).is_some() {
        return Ok(old);
    }
    let current = old.refetch(session)?;
    let replicas = current.replicas().to_string();
    current
        .update_with_retries(session, |old| old.annotate(ORIGINAL_REPLICAS_ANNOTATION, &replicas))
}

/// Scales `new` up as far as the surge allows.
fn scale_up(
    session: &mut Session<'_>,
    timing: &Timing,
    new: Controller,
    old: &Controller,
    desired: i64,
) -> Result<Controller, Failure> {
    if new.replicas() == desired {
        return Ok(new);
    }

    // Once the old controller is empty, all remaining Pods may start at once.
    let increment = match old.replicas() {
        0 => desired - new.replicas(),
        old_replicas => desired + MAX_SURGE - (old_replicas + new.replicas()),
    };
    if increment <= 0 {
        return Ok(new);
    }

    let wanted = (new.replicas() + increment).min(desired);
    session.line(&format!("Scaling {} up to {wanted}", new.name()));
    scale_and_wait(session, timing, &new, wanted)
}

/// Scales `old` down as far as availability allows.
fn scale_down(
    session: &mut Session<'_>,
    timing: &Timing,
    new: &Controller,
    old: Controller,
    desired: i64,
) -> Result<Controller, Failure> {
    if old.replicas() == 0 {
        return Ok(old);
    }

    let available = count_available(session, new)?;
    // With zero desired replicas, all old Pods may go at once.
    let floor = desired.max(0);
    // New Pods that are not available yet do not count toward the floor.
    let surplus = old.replicas() + new.replicas() - floor - (new.replicas() - available);
    if surplus <= 0 {
        return Ok(old);
    }

    let is_done = new.replicas() == desired && available == desired;
    let wanted = if is_done { 0 } else { (old.replicas() - surplus).max(0) };
    session.line(&format!("Scaling {} down to {wanted}", old.name()));
    scale_and_wait(session, timing, &old, wanted)
}

fn count_available(session: &mut Session<'_>, controller: &Controller) -> Result<i64, Failure> {
    let namespace = session.namespace();
    let list = session.list(Kind::Pod, &namespace, &controller.selector_text(), "")?;
    let pods = list.items.iter().filter_map(Object::get::<Pod>);
    let count = pods.filter(|pod| is_available(pod)).count();
    Ok(i64::try_from(count).unwrap_or(i64::MAX))
}

fn is_available(pod: &Pod) -> bool {
    let is_ready = pod.condition("Ready").is_some_and(|condition| condition.status == "True");
    is_ready && !pod.metadata.is_terminating()
}

/// Scales, then polls until the replica count is reached.
fn scale_and_wait(
    session: &mut Session<'_>,
    timing: &Timing,
    controller: &Controller,
    replicas: i64,
) -> Result<Controller, Failure> {
    controller.scale(session, replicas)?;
    let late = session.now() + timing.timeout;
    while !controller.is_scaled_to(session, replicas)? {
        if session.now() >= late {
            return Err(Failure::client(format!(
                "timed out waiting for {:?} to be synced",
                controller.name()
            )));
        }
        session.sleep(timing.poll_interval)?;
    }
    controller.refetch(session)
}
