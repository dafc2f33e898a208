//! Some controllers give up on a key whose syncs fail again and again. They try anew when something
//! changes.
//!
//! Source: `maxRetries` and `handleErr` of each.

use podlab_client::{Plan, Verdict};
use podlab_engine::SortedMap;
use podlab_model::ObjectKey;

/// How many syncs of each key have failed in a row. With the usual back-off, the 15th retry comes
/// after 164 seconds.
#[derive(Clone, Debug, Default)]
pub(crate) struct RetryLimit<const RETRIES_MAX: u8 = 15>(SortedMap<ObjectKey, u8>);

impl<const RETRIES_MAX: u8> RetryLimit<RETRIES_MAX> {
    /// The verdict on the outcome of a call: `Drop` in place of a retry too many.
    pub(crate) fn limit(&self, key: &ObjectKey, verdict: Verdict) -> Verdict {
        let is_spent = verdict == Verdict::Retry && self.0.get(key) == Some(&RETRIES_MAX);
        if is_spent { Verdict::Drop } else { verdict }
    }

    /// Whether the present sync is a retry.
    pub(crate) fn has_failed(&self, key: &ObjectKey) -> bool {
        self.0.contains_key(key)
    }

    /// Ends and counts a sync that has failed, whatever the verdicts on its calls were.
    pub(crate) fn fail(&mut self, key: &ObjectKey) -> Plan {
        let verdict = self.limit(key, Verdict::Retry);
        self.count(key, verdict);
        if verdict == Verdict::Retry { Plan::failed() } else { Plan::none() }
    }

    /// Counts a sync that has ended with this verdict.
    pub(crate) fn count(&mut self, key: &ObjectKey, verdict: Verdict) {
        let before = self.0.remove(key).unwrap_or(0);
        if verdict == Verdict::Retry {
            self.0.insert(key.clone(), (before + 1).min(RETRIES_MAX));
        }
    }
}
