//! The annotations of Deployments and ReplicaSets with revisions and sizes.
//!
//! Models `pkg/controller/deployment/util/deployment_util.go`, `SetNewReplicaSetAnnotations`.

use podlab_model::apps::{Deployment, ReplicaSet};
use podlab_model::{Meta, well_known};

use super::bounds;

/// The revision number of a rollout.
pub(crate) const REVISION: &str = well_known::REVISION_ANNOTATION;
/// Earlier revision numbers of the same template.
pub(crate) const REVISION_HISTORY: &str = well_known::REVISION_HISTORY_ANNOTATION;
/// `spec.replicas` of the Deployment when the ReplicaSet was last scaled.
pub(crate) const DESIRED_REPLICAS: &str = well_known::DESIRED_REPLICAS_ANNOTATION;
/// `spec.replicas` and the surge at that time.
pub(crate) const MAX_REPLICAS: &str = well_known::MAX_REPLICAS_ANNOTATION;
/// Annotations of a Deployment that are not copied to its ReplicaSets.
const NOT_COPIED: &[&str] = &[
    well_known::LAST_APPLIED_ANNOTATION,
    REVISION,
    REVISION_HISTORY,
    DESIRED_REPLICAS,
    MAX_REPLICAS,
    "deprecated.deployment.rollback.to",
];
/// The longest history in characters. Source: `deployment/sync.go`, `maxRevHistoryLengthInChars`.
const HISTORY_LIMIT: usize = 2000;

/// The revision annotation; 0 if there is none.
#[must_use]
pub fn revision(rs: &ReplicaSet) -> i64 {
    valid_revision(rs).unwrap_or(0)
}

/// `None` if the annotation is no number.
fn valid_revision(rs: &ReplicaSet) -> Option<i64> {
    match rs.metadata.annotation(REVISION) {
        None | Some("") => Some(0),
        Some(text) => text.parse().ok(),
    }
}

/// An annotation with a number that is not negative. Source: `getNonNegativeInt32FromAnnotation`.
#[must_use]
pub fn number(rs: &ReplicaSet, key: &str) -> Option<i32> {
    rs.metadata.annotation(key).filter(|text| !text.starts_with(['+', '-']))?.parse().ok()
}

/// The highest revision of `old`, plus one.
pub(crate) fn next_revision<'a>(old: impl Iterator<Item = &'a ReplicaSet>) -> i64 {
    old.map(revision).fold(0, i64::max).wrapping_add(1)
}

/// The annotations that are copied to ReplicaSets.
fn copied(deployment: &Deployment) -> impl Iterator<Item = (&String, &String)> {
    deployment
        .metadata
        .annotations
        .iter()
        .flatten()
        .filter(|(key, _)| !NOT_COPIED.contains(&key.as_str()))
}

/// Whether this ReplicaSet needs no [`annotate_new`]. One whose revision is no number is left alone.
#[must_use]
pub(crate) fn is_annotated(deployment: &Deployment, rs: &ReplicaSet, new_revision: i64) -> bool {
    valid_revision(rs).is_none_or(|revision| {
        revision >= new_revision
            && copied(deployment).all(|(key, value)| rs.metadata.annotation(key) == Some(value))
    })
}

/// Sets the annotations of the new ReplicaSet; `exists` is false while it is being created. Returns
/// whether anything changed.
pub(crate) fn annotate_new(
    deployment: &Deployment,
    rs: &mut ReplicaSet,
    new_revision: i64,
    exists: bool,
) -> bool {
    let mut changed = false;
    for (key, value) in copied(deployment) {
        changed |= set(rs, key, value);
    }

    let Some(revision) = valid_revision(rs) else { return false };
    let before = rs.metadata.annotation(REVISION).map(str::to_owned);
    // Revisions only increase. A lower number comes from an old cache.
    if revision < new_revision {
        changed |= set(rs, REVISION, &new_revision.to_string());
        // An old ReplicaSet becomes the new one again: this is a rollback.
        if let Some(before) = before {
            let history = rs.metadata.annotation(REVISION_HISTORY).unwrap_or_default();
            let history = append_revision(history, &before);
            set(rs, REVISION_HISTORY, &history);
        }
    }

    if !exists {
        changed |= set_sizes(deployment, rs);
    }
    changed
}

/// Sets the annotations with the desired and the maximal size. Returns whether they changed.
pub(crate) fn set_sizes(deployment: &Deployment, rs: &mut ReplicaSet) -> bool {
    let desired_changed = set(rs, DESIRED_REPLICAS, &bounds::replicas(deployment).to_string());
    let max_changed = set(rs, MAX_REPLICAS, &bounds::max_total(deployment).to_string());
    desired_changed || max_changed
}

/// Returns whether the value has changed.
fn set(rs: &mut ReplicaSet, key: &str, value: &str) -> bool {
    let annotations = rs.metadata.annotations.get_or_insert_default();
    annotations.insert(key.to_owned(), value.to_owned()).as_deref() != Some(value)
}

/// Adds a revision at the end, and drops the oldest ones when the text gets too long.
fn append_revision(history: &str, revision: &str) -> String {
    if history.is_empty() || history.starts_with(',') {
        return revision.to_owned();
    }

    let mut rest = history;
    while rest.len() + revision.len() + 1 > HISTORY_LIMIT {
        let Some((_, shorter)) = rest.split_once(',') else { return revision.to_owned() };
        rest = shorter;
    }
    format!("{rest},{revision}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reused_template_keeps_its_revision_history() {
        let mut deployment = Deployment::default();
        deployment.metadata.annotations = Some([("team".to_owned(), "blue".to_owned())].into());
        let mut rs = ReplicaSet::default();
        assert!(annotate_new(&deployment, &mut rs, 1, false));
        assert!(!annotate_new(&deployment, &mut rs, 1, true));
        assert!(annotate_new(&deployment, &mut rs, 3, true));
        assert!(annotate_new(&deployment, &mut rs, 5, true));
        assert!(!annotate_new(&deployment, &mut rs, 4, true));
        let annotations: Vec<_> = rs
            .metadata
            .annotations
            .iter()
            .flatten()
            .map(|(key, value)| format!("{key}={value}"))
            .collect();
        assert_eq!(
            annotations,
            [
                "deployment.kubernetes.io/desired-replicas=1",
                "deployment.kubernetes.io/max-replicas=2",
                "deployment.kubernetes.io/revision=5",
                "deployment.kubernetes.io/revision-history=1,3",
                "team=blue"
            ]
        );
    }
}
