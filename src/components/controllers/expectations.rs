//! The creations and deletions that a controller has requested and not yet observed. Until then it
//! requests no others, so an old cache does not make it act twice.
//!
//! Models `pkg/controller/controller_utils.go`, `UIDTrackingControllerExpectations`.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime, SortedMap, SortedSet};
use podlab_model::ObjectKey;

/// After this time an expectation counts as fulfilled. Source: `controller_utils.go`,
/// `ExpectationsTimeout`.
const TIMEOUT: SimDuration = SimDuration::from_secs(300);

/// The expectations of one controller by the key of the owner.
#[derive(Clone, Debug, Default)]
pub struct Expectations(SortedMap<ObjectKey, Expected>);

#[derive(Clone, Debug)]
struct Expected {
    creations: usize,
    /// UIDs of the objects whose deletion is expected.
    deletions: SortedSet<Arc<str>>,
    since: SimTime,
}

impl Expectations {
    /// Expects this many creations, and the deletions of the objects with these UIDs.
    pub fn expect(
        &mut self,
        key: &ObjectKey,
        creations: usize,
        deletions: impl IntoIterator<Item = Arc<str>>,
        now: SimTime,
    ) {
        let deletions = deletions.into_iter().collect();
        self.0.insert(key.clone(), Expected { creations, deletions, since: now });
    }

    /// A creation was observed, or has failed.
    pub(crate) fn creation_observed(&mut self, key: &ObjectKey) {
        if let Some(expected) = self.0.get_mut(key) {
            expected.creations = expected.creations.saturating_sub(1);
        }
    }

    /// A deletion was observed, or has failed.
    pub(crate) fn deletion_observed(&mut self, key: &ObjectKey, uid: &str) {
        if let Some(expected) = self.0.get_mut(key) {
            expected.deletions.remove(uid);
        }
    }

    /// Whether all expected changes were observed, or the timeout has passed.
    #[must_use]
    pub(crate) fn satisfied(&self, key: &ObjectKey, now: SimTime) -> bool {
        self.0.get(key).is_none_or(|expected| {
            let met = expected.creations == 0 && expected.deletions.is_empty();
            met || now.since(expected.since) > TIMEOUT
        })
    }

    pub(crate) fn forget(&mut self, key: &ObjectKey) {
        self.0.remove(key);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use podlab_model::Kind;

    #[test]
    fn expectations_are_satisfied_when_all_changes_were_observed() {
        let key = ObjectKey::new(Kind::ReplicaSet, "default", "web");
        let mut expectations = Expectations::default();
        assert!(expectations.satisfied(&key, SimTime::ZERO));
        expectations.expect(&key, 2, [], SimTime::ZERO);
        expectations.creation_observed(&key);
        assert!(!expectations.satisfied(&key, SimTime::ZERO));
        assert!(expectations.satisfied(&key, SimTime::from_secs(301)));
        expectations.creation_observed(&key);
        assert!(expectations.satisfied(&key, SimTime::ZERO));
    }

    #[test]
    fn a_deletion_that_is_observed_twice_counts_once() {
        let key = ObjectKey::new(Kind::ReplicaSet, "default", "web");
        let mut expectations = Expectations::default();
        expectations.expect(&key, 0, ["a".into(), "b".into()], SimTime::ZERO);
        expectations.deletion_observed(&key, "a");
        expectations.deletion_observed(&key, "a");
        assert!(!expectations.satisfied(&key, SimTime::ZERO));
    }
}
