//! The Raft consensus algorithm.
//!
//! Inputs are proposals, reads, messages, time and crashes. Outputs are [`node::Output`]s. A node
//! has no clock or thread.
//!
//! **Invariants** (from the Raft paper; the tests check them after every step): Election Safety,
//! Leader Append-Only, Log Matching, Leader Completeness and State Machine Safety.
//!
//! As in etcd: PreVote, check-quorum, ReadIndex, learners, and single membership changes that take
//! effect when applied. **Not modelled**: joint consensus, lease-based reads, limits on in-flight
//! messages.
//!
//! Reading order: [`entry`], [`configuration`], [`message`], [`node`], `ready`, `election`,
//! `replication`, `read`, `membership`, `disk`, [`status`].

pub mod configuration;
mod dedup;
mod disk;
mod election;
pub mod entry;
mod leadership;
mod log;
mod membership;
pub mod message;
pub mod node;
pub mod progress;
mod read;
mod ready;
mod replication;
pub mod settings;
pub mod state_machine;
pub mod status;
mod timers;

pub use configuration::{Change, Configuration};
pub use entry::{Entry, Index, Payload, Proposal, ProposalId, Term};
pub use message::{Body, Message, Snapshot};
pub use node::{Output, Raft, Role};
pub use progress::{Progress, ProgressState};
pub use settings::Settings;
pub use state_machine::StateMachine;
pub use status::Status;

#[cfg(test)]
mod tests;
