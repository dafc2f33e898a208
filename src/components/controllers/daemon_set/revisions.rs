//! The hashes of a DaemonSet's ControllerRevisions, and the repair of revisions that somebody has
//! edited or copied.
//!
//! Models `constructHistory` and `dedupCurHistories` of `pkg/controller/daemon/update.go`.

use std::sync::Arc;

use podlab_client::{Body, Caches, Ctx, Delta, PatchType, Request, Verb};
use podlab_model::apps::ControllerRevision;
use podlab_model::{Kind, Meta, Pod};
use serde_json::json;

use crate::controller_history::REVISION_LABEL;

/// The value that labels the Pods of a revision. One without the label gets its name.
pub(super) fn hash(revision: &ControllerRevision) -> &str {
    revision.metadata.label(REVISION_LABEL).unwrap_or(revision.metadata.name())
}

/// Whether somebody has added a copy of a DaemonSet's revision. That starts no sync, so both stay
/// until the next one. Source: `addHistory`.
pub(super) fn is_new_copy(delta: &Delta, caches: &Caches) -> bool {
    let added = delta.object().get::<ControllerRevision>().filter(|_| delta.old.is_none());
    let Some(added) = added else { return false };
    let Some(owner) = added.metadata.controller() else { return false };

    let mut siblings = caches.controlled_by::<ControllerRevision>(&owner.uid);
    siblings.any(|one| one.metadata.name() != added.metadata.name() && one.data == added.data)
}

/// The requests that restore missing labels, or else delete the copies of `current`, after all Pods
/// have got its hash.
pub(super) fn repairs<'p>(
    current: &ControllerRevision,
    all: &[Arc<ControllerRevision>],
    pods: impl Iterator<Item = &'p Arc<Pod>>,
    ctx: &Ctx<'_>,
) -> Vec<Request> {
    let mut requests = Vec::new();
    for revision in all.iter().filter(|one| one.metadata.label(REVISION_LABEL).is_none()) {
        let mut labelled = (**revision).clone();
        let labels = labelled.metadata.labels.get_or_insert_default();
        labels.insert(REVISION_LABEL.into(), hash(revision).into());
        requests.push(ctx.request_with(Verb::Update, labelled));
    }

    let copies: Vec<_> = all
        .iter()
        .filter(|one| one.metadata.name() != current.metadata.name() && one.data == current.data)
        .collect();
    if !requests.is_empty() || copies.is_empty() {
        return requests;
    }

    let hash = hash(current);
    for pod in pods.filter(|pod| pod.metadata.label(REVISION_LABEL) != Some(hash)) {
        let patch = json!({"metadata": {"labels": {REVISION_LABEL: hash}}});
        let request = ctx.request(Verb::Patch, Kind::Pod, pod.metadata.namespace());
        requests
            .push(request.named(pod.metadata.name()).body(Body::Patch(PatchType::Merge, patch)));
    }
    for copy in copies {
        requests.push(ctx.deletion(Kind::ControllerRevision, &copy.metadata));
    }
    requests
}
