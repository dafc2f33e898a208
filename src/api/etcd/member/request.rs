//! Pending client requests, their timeouts and read retries.

use podlab_engine::{SequenceMap, SimDuration, SimTime};

use crate::effect::{Effect, RequestId};
use crate::error::EtcdError;
use crate::store::Value;

/// The part of the request timeout that is added to two election timeouts. Source:
/// `server/config/config.go`, `ReqTimeout`.
const DISK_AND_NETWORK: SimDuration = SimDuration::from_secs(5);
/// Retry interval of ReadIndex requests. Source: `server/etcdserver/v3_server.go`,
/// `readIndexRetryTime`.
pub(super) const READ_RETRY: SimDuration = SimDuration::from_millis(500);

/// The request timeout: 7 s with etcd's election timeout of 1 s.
#[must_use]
pub(crate) fn request_timeout(election_timeout: SimDuration) -> SimDuration {
    DISK_AND_NETWORK + election_timeout * 2
}

#[derive(Clone, Debug)]
pub(super) struct Pending {
    pub(super) request: RequestId,
    pub(super) started: SimTime,
    pub(super) kind: Kind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Txn,
    Read,
    Maintenance,
}

/// Pending requests by sequence number. Numbers increase and are never reused, even after a crash.
#[derive(Clone, Debug)]
pub(super) struct Requests {
    pending: SequenceMap<Pending>,
    next: u64,
    reads: usize,
    read_retry_due: SimTime,
}

impl Requests {
    pub(super) fn new() -> Self {
        Self { pending: SequenceMap::default(), next: 0, reads: 0, read_retry_due: SimTime::MAX }
    }

    pub(super) fn next_number(&mut self) -> u64 {
        self.next += 1;
        self.next
    }

    /// Returns the request's sequence number.
    pub(super) fn add(&mut self, now: SimTime, request: RequestId, kind: Kind) -> u64 {
        let number = self.next_number();
        if kind == Kind::Read {
            if self.reads == 0 {
                self.read_retry_due = now + READ_RETRY;
            }
            self.reads += 1;
        }
        self.pending.push(number, Pending { request, started: now, kind });
        number
    }

    /// `None` if the request has already completed.
    pub(super) fn take(&mut self, number: u64) -> Option<Pending> {
        let pending = self.pending.remove(number)?;
        self.reads -= usize::from(pending.kind == Kind::Read);
        Some(pending)
    }

    /// Takes out a request that began `timeout` ago or earlier.
    pub(super) fn take_expired(
        &mut self,
        now: SimTime,
        timeout: SimDuration,
    ) -> Option<(u64, Pending)> {
        let (number, pending) = self.pending.first()?;
        if pending.started + timeout > now {
            return None;
        }
        Some((number, self.take(number)?))
    }

    /// Oldest first.
    pub(super) fn iter(&self) -> impl Iterator<Item = (u64, Kind)> {
        self.pending.iter().map(|(number, pending)| (number, pending.kind))
    }

    /// Whether pending reads are due for a retry; if so, restarts the retry timer.
    pub(super) fn poll_read_retry(&mut self, now: SimTime) -> bool {
        let due = self.reads > 0 && self.read_retry_due <= now;
        if due {
            self.read_retry_due = now + READ_RETRY;
        }
        due
    }

    /// The next timeout or read retry.
    pub(super) fn next_due(&self, timeout: SimDuration) -> Option<SimTime> {
        let expiry = self.pending.first().map(|(_, pending)| pending.started + timeout)?;
        Some(if self.reads > 0 { expiry.min(self.read_retry_due) } else { expiry })
    }

    pub(super) fn clear(&mut self) {
        self.pending.clear();
        self.reads = 0;
    }
}

impl Pending {
    pub(super) fn error_effect<V: Value>(&self, error: EtcdError) -> Effect<V> {
        let request = self.request;
        match self.kind {
            Kind::Txn => Effect::TxnDone { request, result: Err(error) },
            Kind::Read => Effect::ReadReady { request, result: Err(error) },
            Kind::Maintenance => Effect::AdminDone { request, result: Err(error) },
        }
    }
}
