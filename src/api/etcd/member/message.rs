//! Peer messages: Raft messages and forwarded lease renewals.

use crate::raft::node::MessageOf;
use crate::store::{Store, Value};

#[derive(Clone, Debug)]
pub enum Message<V: Value> {
    Raft(MessageOf<Store<V>>),
}

impl<V: Value> Message<V> {
    /// The kind of message, by etcd's name for it.
    #[must_use]
    pub fn kind(&self) -> &'static str {
        match self {
            Self::Raft(message) => message.kind(),
        }
    }
}
