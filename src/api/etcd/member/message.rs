//! Peer messages: Raft messages and forwarded lease renewals.

use podlab_engine::SimDuration;

use crate::error::EtcdError;
use crate::raft::{Body, node::MessageOf};
use crate::store::{LeaseId, Store, Value};

#[derive(Clone, Debug)]
pub enum Message<V: Value> {
    Raft(MessageOf<Store<V>>),
    /// A lease renewal forwarded to the leader.
    Renew {
        /// The number of the request at the sender.
        number: u64,
        lease: LeaseId,
    },
    /// The leader's reply, with the lease's TTL.
    Renewed {
        /// The number of the request at the receiver.
        number: u64,
        result: Result<SimDuration, EtcdError>,
    },
}

impl<V: Value> Message<V> {
    /// The kind of message, by etcd's name for it.
    #[must_use]
    pub fn kind(&self) -> &'static str {
        match self {
            Self::Raft(message) => message.kind(),
            Self::Renew { .. } => "LeaseRenew",
            Self::Renewed { .. } => "LeaseRenewResp",
        }
    }

    /// Bytes of the database that a snapshot carries; 0 for other messages, which are small.
    #[must_use]
    pub fn snapshot_size(&self) -> u64 {
        match self {
            Self::Raft(MessageOf::<Store<V>> { body: Body::Snapshot(snapshot), .. }) => {
                snapshot.state.backend().in_use()
            }
            _ => 0,
        }
    }
}
