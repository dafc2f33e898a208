//! Decides what to do with an object from the state of its owners.
//!
//! Models `pkg/controller/garbagecollector/garbagecollector.go`, `attemptToDeleteItem`.

use podlab_client::Propagation;
use podlab_model::Meta;
use podlab_model::metav1::ObjectMeta;

use super::graph::{FOREGROUND, ORPHAN};

/// The state of an owner. The names are those of the original.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OwnerState {
    Solid,
    Dangling,
    /// Being deleted in the foreground: it waits for its dependents.
    WaitingForDependents,
}

/// What to do with a dependent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    Keep,
    /// Keep it, but remove the references to the owners with these UIDs.
    RemoveOwners(Vec<String>),
    /// The dependents form a cycle: it stops blocking its owners, and is deleted in the foreground.
    UnblockAndDelete,
    Delete(Propagation),
}

/// Decides about `dependent`. `owners` are in the order of its references. `has_dependents`: it has
/// dependents of its own; `in_cycle`: one of them waits for its dependents, too.
#[must_use]
pub(crate) fn choose_action(
    dependent: &ObjectMeta,
    owners: &[OwnerState],
    has_dependents: bool,
    in_cycle: bool,
) -> Action {
    if owners.is_empty() {
        return Action::Keep;
    }

    // One owner that exists is enough to keep the dependent.
    if owners.contains(&OwnerState::Solid) {
        let found = dependent.owners().iter().zip(owners);
        let gone: Vec<_> = found
            .filter(|(_, owner)| **owner != OwnerState::Solid)
            .map(|(owner, _)| owner.uid.clone())
            .collect();
        return if gone.is_empty() { Action::Keep } else { Action::RemoveOwners(gone) };
    }

    // Foreground deletion is passed down, so that the owner also waits for the dependents of this
    // one.
    if owners.contains(&OwnerState::WaitingForDependents) && has_dependents {
        return if in_cycle {
            Action::UnblockAndDelete
        } else {
            Action::Delete(Propagation::Foreground)
        };
    }

    // Otherwise the object's own finalizers choose the policy.
    Action::Delete(if dependent.has_finalizer(ORPHAN) {
        Propagation::Orphan
    } else if dependent.has_finalizer(FOREGROUND) {
        Propagation::Foreground
    } else {
        Propagation::Background
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use podlab_model::metav1::OwnerReference;

    fn dependent(owners: &[&str]) -> ObjectMeta {
        let owner =
            |uid: &&str| OwnerReference { uid: (*uid).to_owned(), ..OwnerReference::default() };
        ObjectMeta {
            owner_references: Some(owners.iter().map(owner).collect()),
            ..ObjectMeta::default()
        }
    }

    #[test]
    fn an_object_is_deleted_with_its_last_owner() {
        let meta = dependent(&["a", "b"]);
        let judged = |owners: &[OwnerState]| choose_action(&meta, owners, false, false);
        assert_eq!(judged(&[OwnerState::Solid, OwnerState::Solid]), Action::Keep);
        assert_eq!(
            judged(&[OwnerState::Dangling, OwnerState::Solid]),
            Action::RemoveOwners(vec!["a".into()])
        );
        assert_eq!(
            judged(&[OwnerState::Dangling, OwnerState::Dangling]),
            Action::Delete(Propagation::Background)
        );
    }

    #[test]
    fn foreground_deletion_deletes_dependents_first() {
        let meta = dependent(&["a"]);
        assert_eq!(
            choose_action(&meta, &[OwnerState::WaitingForDependents], true, false),
            Action::Delete(Propagation::Foreground)
        );
        assert_eq!(
            choose_action(&meta, &[OwnerState::WaitingForDependents], false, false),
            Action::Delete(Propagation::Background)
        );
        assert_eq!(
            choose_action(&meta, &[OwnerState::WaitingForDependents], true, true),
            Action::UnblockAndDelete
        );
    }
}
