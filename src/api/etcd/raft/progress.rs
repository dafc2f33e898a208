//! The leader's view of each follower's replication progress.

use podlab_engine::SimTime;

use super::entry::Index;

/// The replication mode of a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProgressState {
    /// Searching for the last matching index, one append at a time.
    Probe {
        /// Waiting for the reply to an append or a heartbeat.
        paused: bool,
    },
    /// The logs agree, and entries are sent as they come.
    Replicate,
    /// A snapshot is on its way.
    Snapshot {
        /// The last entry in it.
        index: Index,
        /// When it was sent.
        since: SimTime,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The highest index known to match the leader's log.
    pub matched: Index,
    /// The next entry to send.
    pub next: Index,
    pub state: ProgressState,
    /// Whether the follower has sent a message since the last quorum check.
    pub active: bool,
    /// The last ReadIndex round that the follower confirmed.
    pub(super) read_round: u64,
    /// The last commit index sent to the follower.
    pub(super) commit_sent: Index,
    /// Send an append even without new entries, to detect lost messages.
    pub(super) force_send: bool,
}

impl Progress {
    pub(super) fn probing(next: Index) -> Self {
        let state = ProgressState::Probe { paused: false };
        Self {
            matched: 0,
            next,
            state,
            active: false,
            read_round: 0,
            commit_sent: 0,
            force_send: false,
        }
    }

    /// The member has everything up to `index`.
    pub(super) fn on_accepted(&mut self, index: Index) {
        self.matched = self.matched.max(index);
        self.next = self.next.max(self.matched + 1);
        match self.state {
            ProgressState::Probe { .. } => self.become_replicate(),
            ProgressState::Snapshot { index, .. } if self.matched >= index => {
                self.become_replicate()
            }
            _ => {}
        }
    }

    /// The member does not have the entry at `previous`, but may agree at `hint`.
    pub(super) fn on_rejected(&mut self, previous: Index, hint: Index) {
        match self.state {
            ProgressState::Replicate if previous > self.matched => self.become_probe(),
            // Replies to older probes are ignored.
            ProgressState::Probe { .. } if previous + 1 == self.next => {
                self.next = previous.min(hint + 1).max(self.matched + 1);
                self.state = ProgressState::Probe { paused: false };
            }
            _ => {}
        }
    }

    /// The member answered a heartbeat: if it still lacks something, a message was lost.
    pub(super) fn on_heartbeat_reply(&mut self, last_index: Index) {
        if let ProgressState::Probe { paused } = &mut self.state {
            *paused = false;
        }
        self.force_send = self.matched < last_index;
    }

    pub(super) fn become_probe(&mut self) {
        self.next = self.matched + 1;
        self.state = ProgressState::Probe { paused: false };
    }

    fn become_replicate(&mut self) {
        self.next = self.matched + 1;
        self.state = ProgressState::Replicate;
    }

    /// Whether there is something to send, given the leader's last entry and commit index.
    pub(super) fn should_send(&self, last_index: Index, commit: Index) -> bool {
        match self.state {
            ProgressState::Probe { paused } => !paused,
            ProgressState::Replicate => {
                self.force_send || self.next <= last_index || self.commit_sent < commit
            }
            ProgressState::Snapshot { .. } => false,
        }
    }

    /// Entries up to `last_index` and the commit index were sent.
    pub(super) fn on_sent(&mut self, last_index: Index, commit: Index) {
        self.force_send = false;
        self.commit_sent = commit;
        match &mut self.state {
            ProgressState::Probe { paused } => *paused = true,
            _ => self.next = last_index + 1,
        }
    }
}
