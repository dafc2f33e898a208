//! A simulated etcd: Raft, an MVCC store and leases.
//!
//! Inputs are transactions, linearizable reads, lease and maintenance requests, peer messages and
//! time. Outputs are [`Effect`]s; the crate has no transport. The caller passes the current time to
//! a [`Member`], delivers its [`Effect::Send`]s, and calls [`Member::wake`] at
//! [`Member::next_wake`], which may change after every call.
//!
//! **Invariants.** Committed entries are never lost while a quorum of disks survives. Two members
//! that have applied the same number of log entries hold the same keys. No clock is read. Values
//! are opaque.
//!
//! **Why no library.** The `raft` crate draws its election timeouts from the thread's random
//! numbers, and a run has to repeat exactly.
//!
//! **Not modelled.** etcd's authentication and roles, its v2 API, downgrades, corruption checks,
//! `fragment` and progress messages of watch streams (the API server reads [`Effect::Applied`]
//! instead), lease checkpoints, limits on in-flight messages. The caller must return `NoLeader`
//! itself when [`Member::leader`] is `None`.
//!
//! Reading order: [`store`], [`raft`], [`command`], [`member`], [`effect`], [`error`].

pub mod command;
pub mod effect;
pub mod error;
pub mod member;
pub mod member_id;
pub mod raft;
mod shared_list;
pub mod store;

pub use effect::{AdminResponse, Effect, RequestId};
pub use error::EtcdError;
pub use member::{Health, Member, Message, Status};
pub use member_id::MemberId;
pub use raft::{Change, Configuration, Role, Settings, Term};
pub use store::{
    Alarm, AlarmKind, Compare, Condition, Event, Key, KeyRange, KeyValue, Lease, LeaseId, Op,
    OpResponse, QUOTA_DEFAULT, RangeResponse, Revision, Store, Txn, TxnResponse, Value,
};
