//! Revisions of a DaemonSet or StatefulSet: its ControllerRevisions, each a patch that puts a
//! template back.
//!
//! Source: `kubectl/pkg/polymorphichelpers/{history,rollback}.go`.

use std::sync::Arc;

use serde_json::Value;

use podlab_apiserver::PatchType;
use podlab_engine::SortedMap;
use podlab_model::apps::ControllerRevision;
use podlab_model::core::PodTemplateSpec;
use podlab_model::metav1::LabelSelector;
use podlab_model::{Kind, Meta, Object, Selector};
use podlab_printers::describe::pod_template;
use podlab_printers::manifest as printed;

use super::UndoFlags;
use super::revision::{restore_error, unknown_revision_error};
use crate::cmd::change::Patcher;
use crate::failure::Failure;
use crate::output::DryRun;
use crate::session::Session;

/// The revisions of a set, by number.
pub(super) fn revisions(
    session: &mut Session<'_>,
    set: &Object,
) -> Result<SortedMap<i64, Arc<ControllerRevision>>, Failure> {
    let selector = Selector::from_typed(selector_of(set));
    let selector = selector.map_err(Failure::from_error)?.to_string();
    let list = session.list(Kind::ControllerRevision, set.namespace(), &selector, "");
    let list = list.map_err(|failure| {
        let owner = format!("{} {}", set.kind().name(), set.name());
        let why = failure.message();
        Failure::client(format!("unable to find history controlled by {owner}: {why}"))
    })?;

    let uid = set.uid();
    let owned = list.items.iter().filter_map(Object::get::<ControllerRevision>);
    let owned = owned.filter(|one| one.metadata.controller().is_some_and(|owner| owner.uid == uid));
    Ok(owned.map(|one| (one.revision, Arc::clone(one))).collect())
}

fn selector_of(set: &Object) -> Option<&LabelSelector> {
    match set {
        Object::DaemonSet(set) => Some(&set.spec.as_ref()?.selector),
        Object::StatefulSet(set) => Some(&set.spec.as_ref()?.selector),
        _ => None,
    }
}

/// The set with the template of a revision.
pub(super) fn with_revision(set: &Object, revision: &ControllerRevision) -> Value {
    let mut value = printed::value(set);
    if let Some(template) = stored_template(revision) {
        value["spec"]["template"] = template;
    }
    value
}

/// The template of a revision.
///
/// # Errors
/// When the revision holds none.
pub(super) fn template_of(revision: &ControllerRevision) -> Result<PodTemplateSpec, Failure> {
    stored_template(revision)
        .and_then(|template| podlab_model::from_value(template).ok())
        .ok_or_else(|| {
            Failure::client(format!("unable to parse history {}", revision.metadata.name()))
        })
}

fn stored_template(revision: &ControllerRevision) -> Option<Value> {
    let mut template = revision.data.as_ref()?.0.pointer("/spec/template")?.clone();
    template.as_object_mut()?.remove("$patch");
    Some(template)
}

/// Restores an earlier template and returns the result to print.
pub(super) fn roll_back(
    session: &mut Session<'_>,
    flags: &UndoFlags,
    set: &Object,
) -> Result<String, Failure> {
    let wanted = flags.to_revision.unwrap_or(0);
    if wanted < 0 {
        return Err(unknown_revision_error(wanted));
    }

    let revisions = revisions(session, set)?;
    let target = if wanted > 0 {
        revisions.get(&wanted).ok_or_else(|| unknown_revision_error(wanted))?
    } else {
        // Without `--to-revision`, the target is the revision before the newest.
        revisions
            .values()
            .rev()
            .nth(1)
            .ok_or_else(|| Failure::client("no last revision to roll back to"))?
    };

    let dry_run = flags.dry_run.parse()?;
    if dry_run == DryRun::Client {
        return Ok(format!("will roll back to {}", pod_template(&template_of(target)?)));
    }
    if with_revision(set, target) == printed::value(set) {
        return Ok(format!(
            "skipped rollback (current template already matches revision {wanted})"
        ));
    }

    let patch = target.data.as_ref().map(|data| data.0.clone()).unwrap_or_default();
    Patcher::new(dry_run)
        .send_patch(session, &set.key(), PatchType::Strategic, patch)
        .map_err(|failure| restore_error(wanted, &failure))?;
    Ok("rolled back".into())
}
