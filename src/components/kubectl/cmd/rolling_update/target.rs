//! Determines the new controller of a rolling update: resumed from an earlier run, read from a
//! file, or copied from the old one with a new image and a distinguishing label.

use serde_json::json;
use sha2::{Digest, Sha256};

use podlab_apiserver::{Body, PatchType, Reason, Verb};
use podlab_engine::hex;
use podlab_model::{Kind, Object};

use super::controller::{Controller, NEXT_CONTROLLER_ANNOTATION};
use super::{RollingUpdateFlags, from_file, next_name};
use crate::failure::Failure;
use crate::session::Session;

/// The label that tells old and new apart, when none is named.
const DEFAULT_LABEL_KEY: &str = "deployment";

/// Returns the updated old controller and the new one, which may not exist on the server yet.
pub(super) fn find(
    session: &mut Session<'_>,
    flags: &RollingUpdateFlags,
    old: Controller,
) -> Result<(Controller, Controller), Failure> {
    if flags.rollback {
        let name = next_name(flags, &old).to_owned();
        let Some(new) = get_if_exists(session, &name)? else {
            return Err(Failure::client(format!("Could not find {name} to rollback.\n")));
        };
        return Ok((old, new));
    }

    if flags.filename.is_given() {
        let mut new = from_file(session, flags)?;
        if new.is_replicas_unset() {
            new.set_replicas(old.replicas());
        }
        return Ok((old, new));
    }

    let image = flags.image.or_empty();
    let name = next_name(flags, &old).to_owned();
    let new = match get_if_exists(session, &name)? {
        Some(in_progress) if in_progress.first_image() != image => {
            let current = in_progress.first_image();
            return Err(Failure::client(format!(
                "Found existing in-progress update to image ({current}).\n\
                 Either continue in-progress update with --image={current} or rollback with \
                 --rollback"
            )));
        }
        Some(in_progress) => {
            session.line(&format!(
                "Found existing update in progress ({}), resuming.",
                in_progress.name()
            ));
            in_progress
        }
        None => derive_from_old(session, flags, &old, &name)?,
    };

    // If the image is the same the hash may be, too.
    let label_value = format!("{}-orig", fingerprint(&old));
    let old = prepare_old_controller(session, old, new.name(), label_key(flags), &label_value)?;
    Ok((old, new))
}

fn label_key(flags: &RollingUpdateFlags) -> &str {
    flags.deployment_label_key.get().unwrap_or(DEFAULT_LABEL_KEY)
}

fn get_if_exists(session: &mut Session<'_>, name: &str) -> Result<Option<Controller>, Failure> {
    if name.is_empty() {
        return Ok(None);
    }
    match Controller::get(session, name) {
        Ok(found) => Ok(Some(found)),
        Err(failure) if failure.is(Reason::NotFound) => Ok(None),
        Err(failure) => Err(failure),
    }
}

/// Source: `CreateNewControllerFromCurrentController`.
fn derive_from_old(
    session: &mut Session<'_>,
    flags: &RollingUpdateFlags,
    old: &Controller,
    name: &str,
) -> Result<Controller, Failure> {
    let image = flags.image.or_empty();
    let policy = flags.image_pull_policy.or_empty();
    let is_same = old.first_image() == image;
    if is_same && policy.is_empty() {
        return Err(Failure::client(
            "--image-pull-policy (Always|Never|IfNotPresent) must be provided when --image is the \
             same as existing container image",
        ));
    }

    let mut new = old.refetch(session)?;
    let wanted = flags.container.or_empty();
    let index = new.containers().iter().position(|one| one["name"].as_str() == Some(wanted));
    if !wanted.is_empty() && index.is_none() {
        return Err(Failure::client(format!("container {wanted} not found in pod")));
    }
    if new.containers().len() > 1 && wanted.is_empty() {
        return Err(Failure::client(
            "must specify container to update when updating a multi-container pod",
        ));
    }

    if let Some(container) = new.containers().get_mut(index.unwrap_or(0)) {
        container["image"] = json!(image);
        if is_same {
            container["imagePullPolicy"] = json!(policy);
        }
    }

    let hash = fingerprint(&new);
    let name = if name.is_empty() { format!("{}-{hash}", new.name()) } else { name.to_owned() };
    new.rename(&name);
    new.set_selector_label(label_key(flags), &hash);
    new.set_template_label(label_key(flags), &hash);
    Ok(new)
}

/// A hash of the object in 32 hex digits. kubectl uses MD5 of its own encoding; that includes uid
/// and resourceVersion, so only the value's uniqueness matters.
fn fingerprint(controller: &Controller) -> String {
    let digest = Sha256::digest(controller.json().as_bytes());
    hex::encode(&digest[..16])
}

/// Annotates the old controller with its replacement and adds the distinguishing label.
/// Source: `UpdateExistingReplicationController`, `AddDeploymentKeyToReplicationController`.
fn prepare_old_controller(
    session: &mut Session<'_>,
    mut old: Controller,
    next: &str,
    key: &str,
    label_value: &str,
) -> Result<Controller, Failure> {
    let labels = old.selector_text();
    if old.selector().contains_key(key) {
        return old
            .update_with_retries(session, |old| old.annotate(NEXT_CONTROLLER_ANNOTATION, next));
    }

    old.annotate(NEXT_CONTROLLER_ANNOTATION, next);
    // Label the template first, so that new Pods carry the label.
    let old = old.update_with_retries(session, |old| old.set_template_label(key, label_value))?;

    for pod in list_pods(session, &labels)? {
        let patch =
            Body::Patch(PatchType::Merge, json!({"metadata": {"labels": {key: label_value}}}));
        session.write(Verb::Patch, &pod.key(), patch, false)?;
    }

    // The selector narrows only after the Pods have the label, or it would lose them.
    old.update_with_retries(session, |old| old.set_selector_label(key, label_value))
}

fn list_pods(session: &mut Session<'_>, labels: &str) -> Result<Vec<Object>, Failure> {
    let namespace = session.namespace();
    Ok(session.list(Kind::Pod, &namespace, labels, "")?.items)
}
