//! The outputs of a member. The cluster delivers `Send` to the peer (or drops it) and passes
//! everything else to the API server connected to this member.

use std::sync::Arc;

use podlab_engine::SimDuration;

use super::error::EtcdError;
use super::member::Message;
use super::member_id::MemberId;
use super::raft::{Role, Term};
use super::store::{Alarm, Event, LeaseId, Revision, TxnResponse, Value};

/// Chosen by the client to match responses to requests. Never reused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RequestId(pub u64);

/// An output of a member, in order of occurrence. When one is handled, the store may already
/// reflect later effects of the same call.
#[derive(Clone, Debug)]
pub enum Effect<V: Value> {
    /// Deliver `message` to a peer. It may be lost, delayed, duplicated or reordered, but a healthy
    /// network should preserve order, as TCP does.
    Send { to: MemberId, message: Message<V> },
    /// A transaction was applied on this member, or failed. One that timed out may still be applied
    /// later.
    TxnDone { request: RequestId, result: Result<TxnResponse<V>, EtcdError> },
    /// A linearizable read may proceed: the store holds everything committed before the read was
    /// requested.
    ReadReady {
        request: RequestId,
        /// The revision of the store.
        result: Result<Revision, EtcdError>,
    },
    /// A lease, compaction, alarm or membership request completed.
    AdminDone { request: RequestId, result: Result<AdminResponse, EtcdError> },
    /// The store advanced to `revision`; this feeds watches. Precedes the `TxnDone` of the
    /// transaction.
    Applied { revision: Revision, events: Arc<[Event<V>]> },
    /// This member lagged too far and its store was replaced by the leader's snapshot. Consumers of
    /// `Applied` catch up with `store().events(..)`, or relist.
    SnapshotInstalled { revision: Revision },
    /// The role, term or leader changed.
    RoleChanged { role: Role, term: Term, leader: Option<MemberId> },
    /// For three election timeouts there was no leader: watches that require one end, with
    /// [`EtcdError::NoLeader`].
    WatchesCancelled,
    /// This member was removed from the group, and should be stopped.
    Removed,
}

/// The response to a lease, compaction, alarm or membership request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AdminResponse {
    /// History was compacted up to the revision.
    Compacted(Revision),
    /// The lease was granted or renewed with this TTL.
    Lease(LeaseId, SimDuration),
    Revoked(LeaseId),
    /// The active alarms.
    Alarms(Vec<Alarm>),
    /// The membership after a change.
    Members {
        voters: Vec<MemberId>,
        learners: Vec<MemberId>,
    },
}
