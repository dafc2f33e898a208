//! The owner references of a StatefulSet's claims, which decide when they are deleted.
//!
//! Models `updateClaimOwnerRefForSetAndPod` of `pkg/controller/statefulset/stateful_set_utils.go`.

use podlab_model::apps::StatefulSet;
use podlab_model::core::PersistentVolumeClaim;
use podlab_model::meta::controller_reference;
use podlab_model::metav1::{ObjectMeta, OwnerReference};
use podlab_model::{Kind, Meta, Pod};

/// When claims are deleted.
struct Policy {
    when_scaled: bool,
    when_deleted: bool,
}

impl Policy {
    fn of(set: &StatefulSet) -> Self {
        let spec = set.spec.as_ref();
        let policy = spec.and_then(|spec| spec.persistent_volume_claim_retention_policy.as_ref());
        Self {
            when_scaled: policy.and_then(|policy| policy.when_scaled.as_deref()) == Some("Delete"),
            when_deleted: policy.and_then(|policy| policy.when_deleted.as_deref())
                == Some("Delete"),
        }
    }
}

/// The claim of `pod` with the right owners; `None` when it has them. `is_surplus`: the Pod is
/// beyond `spec.replicas`.
#[must_use]
pub(crate) fn with_owners(
    claim: &PersistentVolumeClaim,
    set: &StatefulSet,
    pod: &Pod,
    is_surplus: bool,
) -> Option<PersistentVolumeClaim> {
    // The garbage collector is about to delete a claim of an earlier set or Pod of the same name.
    let mut owners = claim.metadata.owners().iter();
    if owners.any(|owner| {
        is_stale(owner, Kind::StatefulSet, &set.metadata)
            || is_stale(owner, Kind::Pod, pod.metadata.expanded())
    }) {
        return None;
    }

    let Policy { when_scaled, when_deleted } = Policy::of(set);
    // A claim that something else controls is left to that.
    let has_another = claim
        .metadata
        .controller()
        .is_some_and(|owner| owner.uid != set.metadata.uid() && owner.uid != pod.metadata.uid());

    // This controller never deletes a claim. It names the owner whose deletion should take the
    // claim along, and the garbage collector does the rest.
    let mut owners = claim.metadata.owners().to_vec();
    owners.retain(|owner| {
        !is_about(owner, Kind::StatefulSet, &set.metadata)
            && !is_about(owner, Kind::Pod, pod.metadata.expanded())
    });
    if !has_another {
        if when_scaled && is_surplus {
            owners.push(controller_reference(Kind::Pod, pod.metadata.expanded()));
        } else if when_deleted {
            owners.push(controller_reference(Kind::StatefulSet, &set.metadata));
        }
    }

    // Neither the order nor `blockOwnerDeletion` matters. Source: `isClaimOwnerUpToDate`.
    let present = claim.metadata.owners();
    let is_present = |owner: &OwnerReference| {
        present.iter().any(|one| one.uid == owner.uid && one.controller == owner.controller)
    };
    if owners.len() == present.len() && owners.iter().all(is_present) {
        return None;
    }
    let mut claim = claim.clone();
    claim.metadata.owner_references = Some(owners).filter(|owners| !owners.is_empty());
    Some(claim)
}

fn is_about(owner: &OwnerReference, kind: Kind, meta: &ObjectMeta) -> bool {
    owner.kind == kind.name() && owner.name == meta.name()
}

fn is_stale(owner: &OwnerReference, kind: Kind, meta: &ObjectMeta) -> bool {
    is_about(owner, kind, meta) && owner.uid != meta.uid()
}

/// Whether the claim still belongs to the Pod of this name that was scaled away. The next one must
/// not get its data. Source: `PodClaimIsStale`.
pub(super) fn awaits_deletion(claim: &PersistentVolumeClaim, set: &StatefulSet, pod: &str) -> bool {
    let mut owners = claim.metadata.owners().iter();
    Policy::of(set).when_scaled
        && owners.any(|owner| owner.kind == Kind::Pod.name() && owner.name == pod)
}

/// Whether the policy asks for deletions, but something else controls the claim, or an earlier set
/// or Pod of the same name owns it. Source: `hasUnexpectedController`.
pub(super) fn is_ignored(claim: &PersistentVolumeClaim, set: &StatefulSet, pod: &Pod) -> bool {
    let is_foreign = |owner: &OwnerReference| {
        let pod = pod.metadata.expanded();
        let is_own = owner.uid == set.metadata.uid() || owner.uid == pod.uid();
        is_stale(owner, Kind::StatefulSet, &set.metadata)
            || is_stale(owner, Kind::Pod, pod)
            || (owner.controller == Some(true) && !is_own)
    };
    let policy = Policy::of(set);
    (policy.when_scaled || policy.when_deleted) && claim.metadata.owners().iter().any(is_foreign)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn owners(policy: serde_json::Value, is_surplus: bool) -> Vec<String> {
        let set: StatefulSet = podlab_model::from_value(json!({
            "metadata": {"name": "db", "uid": "s"},
            "spec": {"selector": {}, "template": {}, "persistentVolumeClaimRetentionPolicy": policy}}))
        .unwrap();
        let mut pod = Pod::default();
        pod.metadata.make_mut().name = Some("db-1".into());
        pod.metadata.make_mut().uid = Some("p".into());
        let claim = PersistentVolumeClaim::default();
        let claim = with_owners(&claim, &set, &pod, is_surplus).unwrap_or(claim);
        claim
            .metadata
            .owners()
            .iter()
            .map(|owner| format!("{}/{}", owner.kind, owner.name))
            .collect()
    }

    #[test]
    fn claims_are_deleted_according_to_the_retention_policy() {
        let none: [&str; 0] = [];
        assert_eq!(owners(json!({"whenDeleted": "Retain", "whenScaled": "Retain"}), true), none);
        assert_eq!(
            owners(json!({"whenDeleted": "Delete", "whenScaled": "Retain"}), true),
            ["StatefulSet/db"]
        );
        assert_eq!(
            owners(json!({"whenDeleted": "Retain", "whenScaled": "Delete"}), true),
            ["Pod/db-1"]
        );
        assert_eq!(owners(json!({"whenDeleted": "Retain", "whenScaled": "Delete"}), false), none);
        assert_eq!(
            owners(json!({"whenDeleted": "Delete", "whenScaled": "Delete"}), false),
            ["StatefulSet/db"]
        );
    }
}
