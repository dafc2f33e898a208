//! Cleanup, renaming and rollback for `kubectl rolling-update`.
//!
//! Source: `cleanupWithClients`, `Rename`, `AbortRollingUpdate`, `FindSourceController`.

use podlab_apiserver::{Propagation, Reason};
use podlab_engine::SimDuration;
use podlab_model::{Kind, Meta};
use podlab_printers::manifest as printed;

use super::controller::{
    Controller, DESIRED_REPLICAS_ANNOTATION, ORIGINAL_REPLICAS_ANNOTATION, SOURCE_ID_ANNOTATION,
};
use super::{Cleanup, Timing};
use crate::failure::Failure;
use crate::session::Session;

const RENAME_POLL_INTERVAL: SimDuration = SimDuration::from_secs(5);
const RENAME_TIMEOUT: SimDuration = SimDuration::from_secs(60);
/// The error message of `wait.Poll`.
const TIMED_OUT: &str = "timed out waiting for the condition";

/// Removes the update annotations from the new controller and deletes the old one.
pub(super) fn finish(
    session: &mut Session<'_>,
    timing: &Timing,
    old: &Controller,
    new: &Controller,
    cleanup: Cleanup,
) -> Result<(), Failure> {
    let new = new.refetch(session)?.update_with_retries(session, |new| {
        new.remove_annotations(&[SOURCE_ID_ANNOTATION, DESIRED_REPLICAS_ANNOTATION])
    })?;

    let deadline = session.now() + timing.timeout;
    let new = loop {
        session.sleep(timing.poll_interval)?;
        let current = new.refetch(session)?;
        if current.has_desired_replicas(new.generation()) {
            break current;
        } else if session.now() >= deadline {
            return Err(Failure::client(TIMED_OUT));
        }
    };

    if cleanup == Cleanup::Delete {
        session.line(&format!("Update succeeded. Deleting {}", old.name()));
        return Controller::delete(old.name(), session, None);
    }

    session.line(&format!("Update succeeded. Deleting old controller: {}", old.name()));
    Controller::delete(old.name(), session, None)?;
    session.line(&format!("Renaming {} to {}", new.name(), old.name()));
    rename(session, &new, old.name())
}

/// Deletes the controller but not its Pods, and creates it again under another name.
pub(super) fn rename(
    session: &mut Session<'_>,
    controller: &Controller,
    name: &str,
) -> Result<(), Failure> {
    match Controller::delete(controller.name(), session, Some(Propagation::Orphan)) {
        Err(failure) if !failure.is(Reason::NotFound) => return Err(failure),
        _ => {}
    }

    // The new controller cannot adopt the Pods until the old one has released them and is gone.
    let deadline = session.now() + RENAME_TIMEOUT;
    loop {
        session.sleep(RENAME_POLL_INTERVAL)?;
        match controller.refetch(session) {
            Err(failure) if failure.is(Reason::NotFound) => break,
            Err(failure) => return Err(failure),
            Ok(_) if session.now() >= deadline => return Err(Failure::client(TIMED_OUT)),
            Ok(_) => {}
        }
    }

    let mut renamed = controller.clone();
    renamed.rename(name);
    renamed.create(session).map(|_| ())
}

/// The controller whose source annotation refers to `name`.
pub(super) fn find_successor(session: &mut Session<'_>, name: &str) -> Result<Controller, Failure> {
    let namespace = session.namespace();
    let list = session.list(Kind::ReplicationController, &namespace, "", "")?;
    for object in &list.items {
        let source = object.annotation(SOURCE_ID_ANNOTATION);
        if source.is_some_and(|source| source.starts_with(name)) {
            return Ok(Controller::from_value(printed::value(object)));
        }
    }

    Err(Failure::client(format!(
        "couldn't find a replication controller with source id == {namespace}/{name}"
    )))
}

/// Swaps the roles of the old and new controllers.
pub(super) fn swap_for_rollback(
    session: &mut Session<'_>,
    old: Controller,
    new: Controller,
) -> Result<(Controller, Controller), Failure> {
    let (old, mut new) = (new, old);
    let Some(original) = new.annotation(ORIGINAL_REPLICAS_ANNOTATION).map(str::to_owned) else {
        let name = new.name();
        return Err(Failure::client(format!("couldn't find original replica count of {name:?}")));
    };

    session.line(&format!("Setting {:?} replicas to {original}", new.name()));
    new.annotate(SOURCE_ID_ANNOTATION, &old.source_id());
    new.annotate(DESIRED_REPLICAS_ANNOTATION, &original);

    // kubectl ignores an error here; the next step notices it.
    let new = new.update(session).unwrap_or(new);
    Ok((old, new))
}
