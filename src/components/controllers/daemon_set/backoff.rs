//! The back-off before a failed Pod of a DaemonSet is replaced. It doubles with each failure on a
//! node.
//!
//! Models `failedPodsBackoff` of `pkg/controller/daemon/daemon_controller.go` and
//! `client-go/util/flowcontrol/backoff.go`.

use podlab_engine::{SimDuration, SimTime, SortedMap};

/// Source: `cmd/kube-controller-manager/app/apps.go`, `flowcontrol.NewBackOff`.
const INITIAL: SimDuration = SimDuration::from_secs(1);
const MAX: SimDuration = SimDuration::from_secs(15 * 60);

/// UID and observed generation of the DaemonSet, and the node.
pub(crate) type BackoffKey = (String, i64, String);

#[derive(Clone, Debug, Default)]
pub(crate) struct FailedPodsBackoff(SortedMap<BackoffKey, Backoff>);

#[derive(Clone, Copy, Debug)]
struct Backoff {
    delay: SimDuration,
    since: SimTime,
}

impl FailedPodsBackoff {
    /// How long a failed Pod must stay. `None` when it may be deleted now; then the next one has a
    /// longer back-off.
    pub(crate) fn wait(&mut self, key: BackoffKey, now: SimTime) -> Option<SimDuration> {
        // An entry expires after twice the longest back-off.
        let known = self.0.get(&key).filter(|backoff| now.since(backoff.since) <= MAX * 2);
        let delay = match known {
            Some(backoff) if now.since(backoff.since) < backoff.delay => {
                return Some(backoff.delay);
            }
            Some(backoff) => (backoff.delay * 2).min(MAX),
            None => INITIAL,
        };

        self.0.insert(key, Backoff { delay, since: now });
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_failure_doubles_the_wait() {
        let mut failed = FailedPodsBackoff::default();
        let mut at =
            |seconds| failed.wait(("u".into(), 1, "n".into()), SimTime::from_secs(seconds));
        assert_eq!([at(0), at(0)], [None, Some(INITIAL)]);
        assert_eq!([at(1), at(2)], [None, Some(INITIAL * 2)]);
        assert_eq!(at(3), None);
    }
}
