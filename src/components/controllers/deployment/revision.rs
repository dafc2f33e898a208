//! Creates the ReplicaSet of the current template, or updates its annotations.
//!
//! Models `pkg/controller/deployment/sync.go`, `getNewReplicaSet`.

use std::sync::Arc;

use podlab_model::apps::{Deployment, ReplicaSet, ReplicaSetSpec};
use podlab_model::meta::controller_reference;
use podlab_model::metav1::ObjectMeta;
use podlab_model::{Kind, Meta};

use super::annotations::{self, REVISION, annotate_new, next_revision};
use super::conditions::{self, PROGRESSING, condition, reason};
use super::replica_sets::View;
use super::status::progress_deadline;
use super::step::Step;
use super::{hash, rolling};

/// The longest name of a ReplicaSet. Source: `apimachinery/pkg/util/validation`, DNS-1123
/// subdomain.
const NAME_LIMIT: usize = 253;

/// Updates the annotations of the new ReplicaSet, or else those of the Deployment: at most one
/// write.
#[must_use]
pub fn sync(view: &mut View) -> Vec<Step> {
    let Some(found) = view.new.clone() else { return Vec::new() };

    // A rollback is no special case: the old ReplicaSet with that template gets the next revision.
    let revision = next_revision(view.old.iter().map(|rs| &**rs));
    let min_ready =
        view.deployment.spec.as_ref().and_then(|spec| spec.min_ready_seconds).unwrap_or(0);
    let same_min_ready =
        found.spec.as_ref().is_none_or(|spec| spec.min_ready_seconds.unwrap_or(0) == min_ready);
    if !same_min_ready || !annotations::is_annotated(&view.deployment, &found, revision) {
        let mut rs = (*found).clone();
        annotate_new(&view.deployment, &mut rs, revision, true);
        if !same_min_ready {
            rs.spec_mut().min_ready_seconds = Some(min_ready).filter(|seconds| *seconds != 0);
        }

        let rs = Arc::new(rs);
        view.replace(&rs);
        return vec![Step::Update(rs)];
    }

    // The Deployment mirrors the revision of its new ReplicaSet.
    let revision = found.metadata.annotation(REVISION).unwrap_or_default();
    let same_revision =
        view.deployment.metadata.annotation(REVISION).unwrap_or_default() == revision;
    let lacks_condition = progress_deadline(&view.deployment).is_some()
        && conditions::of(&view.deployment, PROGRESSING).is_none();
    if same_revision && !lacks_condition {
        return Vec::new();
    }

    let deployment = Arc::make_mut(&mut view.deployment);
    if !same_revision {
        set_revision(deployment, revision);
    }
    if lacks_condition {
        let message = format!("Found new replica set \"{}\"", found.metadata.name());
        let found = condition(PROGRESSING, "True", reason::FOUND, &message, view.now);
        conditions::set(deployment.status.get_or_insert_default(), found);
    }
    vec![Step::Write(Arc::clone(&view.deployment))]
}

/// The ReplicaSet to create for the current template.
#[must_use]
pub fn new_replica_set(view: &View) -> ReplicaSet {
    let deployment = &view.deployment;
    let spec = deployment.spec.clone().unwrap_or_default();
    let collisions = deployment.status.as_ref().and_then(|status| status.collision_count);
    let hash = hash::hash(&spec.template, collisions);

    // The hash goes into the template and the selector, so that the ReplicaSets of one Deployment
    // do not select each other's Pods.
    let mut template = spec.template.clone();
    let label = (hash::LABEL.to_owned(), hash.clone());
    let labels = template.metadata.get_or_insert_default().labels.get_or_insert_default();
    labels.extend([label.clone()]);
    let labels = Some(labels.clone());

    let mut selector = spec.selector.clone();
    selector.match_labels.get_or_insert_default().extend([label]);

    let metadata = ObjectMeta {
        name: Some(name(deployment.metadata.name(), &hash)),
        namespace: deployment.metadata.namespace.clone(),
        owner_references: Some(vec![controller_reference(Kind::Deployment, &deployment.metadata)]),
        labels,
        ..ObjectMeta::default()
    };

    let replicas = Some(rolling::new_size(view));
    let min_ready_seconds = spec.min_ready_seconds;
    let spec = ReplicaSetSpec { replicas, min_ready_seconds, selector, template: Some(template) };
    let mut rs = ReplicaSet { metadata, spec: Some(Arc::new(spec)), status: None };

    annotate_new(deployment, &mut rs, next_revision(view.old.iter().map(|rs| &**rs)), false);
    rs
}

/// `DEPLOYMENT-HASH`. A long name of a Deployment is cut, never the hash.
fn name(deployment: &str, hash: &str) -> String {
    let room = NAME_LIMIT.saturating_sub(hash.len() + 1).min(deployment.len());
    format!("{}-{hash}", deployment.get(..room).unwrap_or(deployment))
}

/// The Deployment after its ReplicaSet was created; `None` when nothing changed.
#[must_use]
pub(crate) fn after_creation(view: &View, created: &ReplicaSet) -> Option<Deployment> {
    let mut deployment = (*view.deployment).clone();
    let mut dirty = set_revision(&mut deployment, &annotations::revision(created).to_string());
    if progress_deadline(&deployment).is_some() {
        let message = format!("Created new replica set \"{}\"", created.metadata.name());
        let new = condition(PROGRESSING, "True", reason::CREATED, &message, view.now);
        conditions::set(deployment.status.get_or_insert_default(), new);
        dirty = true;
    }
    dirty.then_some(deployment)
}

/// The Deployment after its ReplicaSet could not be created.
#[must_use]
pub(crate) fn after_failure(view: &View, message: &str) -> Option<Deployment> {
    progress_deadline(&view.deployment)?;
    let mut deployment = (*view.deployment).clone();
    let failed = condition(PROGRESSING, "False", reason::CREATE_ERROR, message, view.now);
    conditions::set(deployment.status.get_or_insert_default(), failed);
    Some(deployment)
}

/// The Deployment after a hash collision: the next hash is different.
#[must_use]
pub(crate) fn after_collision(deployment: &Deployment) -> Deployment {
    let mut deployment = deployment.clone();
    let status = deployment.status.get_or_insert_default();
    status.collision_count = Some(status.collision_count.unwrap_or(0).wrapping_add(1));
    deployment
}

/// Returns whether the annotation has changed.
fn set_revision(deployment: &mut Deployment, revision: &str) -> bool {
    let annotations = deployment.metadata.annotations.get_or_insert_default();
    annotations.insert(REVISION.to_owned(), revision.to_owned()).as_deref() != Some(revision)
}
