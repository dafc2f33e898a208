//! Tracks how long each peer has been connected, inferred from the messages received.

use podlab_engine::{SimDuration, SimTime, SortedMap};

use crate::member_id::MemberId;

/// A connection that is silent for longer counts as broken. Source:
/// `server/etcdserver/api/rafthttp`, `ConnReadTimeout`.
const READ_TIMEOUT: SimDuration = SimDuration::from_secs(5);

#[derive(Clone, Debug, Default)]
pub(super) struct PeerConnections(SortedMap<MemberId, Connection>);

#[derive(Clone, Copy, Debug)]
struct Connection {
    since: SimTime,
    last_message: SimTime,
}

impl PeerConnections {
    pub(super) fn record_message(&mut self, now: SimTime, from: MemberId) {
        let connection = self.0.entry(from).or_insert(Connection { since: now, last_message: now });
        if now.since(connection.last_message) > READ_TIMEOUT {
            connection.since = now;
        }
        connection.last_message = now;
    }

    /// Whether `peer` has been connected continuously since before `start`.
    pub(super) fn is_connected_since(&self, now: SimTime, start: SimTime, peer: MemberId) -> bool {
        self.0.get(&peer).is_some_and(|connection| {
            connection.since < start && now.since(connection.last_message) <= READ_TIMEOUT
        })
    }

    pub(super) fn clear(&mut self) {
        self.0.clear();
    }
}
