//! An etcd member: a Raft node, the store that it applies to, and pending client requests.
//!
//! Reading order: [`client`], `request`, `raft_output`, `timeout`, `lease`, [`membership`],
//! [`message`], [`status`].

use podlab_engine::time::earliest;
use podlab_engine::{Seed, SimDuration, SimTime};

use super::effect::Effect;
use super::error::EtcdError;
use super::member_id::MemberId;
use super::raft::{Configuration, Output, Raft, Role, Settings};
use super::store::{Store, Value};

pub mod client;
mod lease;
mod lessor;
pub mod membership;
pub mod message;
mod peer_connections;
mod raft_output;
mod request;
pub mod status;
mod timeout;

#[cfg(test)]
mod tests;

pub use message::Message;
pub(crate) use request::request_timeout;
pub use status::{Health, Status};

/// A passive state machine: the caller must call [`Member::wake`] at [`Member::next_wake`].
#[derive(Clone, Debug)]
pub struct Member<V: Value> {
    raft: Raft<Store<V>>,
    requests: request::Requests,
    peers: peer_connections::PeerConnections,
    lessor: lessor::Lessor,
    /// When the present leader was elected, as far as this member knows.
    leader_elected: SimTime,
    leader: Option<MemberId>,
    role: Role,
    /// Set while there is no leader.
    cancel_watches_at: Option<SimTime>,
    /// In bytes. Local to this member, so it survives the installation of a snapshot.
    quota: u64,
    outputs: Vec<Output<Store<V>>>,
}

impl<V: Value> Member<V> {
    /// A member of a new group. Every member is made with the same `members` and the same `store`:
    /// an empty one, or a snapshot ([`Store::restored`]). It does nothing before [`Member::start`].
    #[must_use]
    pub fn bootstrap(
        id: MemberId,
        members: &[MemberId],
        store: Store<V>,
        settings: Settings,
        seed: Seed,
    ) -> Self {
        let configuration = Configuration::from_voters(members.iter().copied());
        let random = seed.stream(&format!("etcd {id}"));
        // Only a store from a snapshot has a past.
        let is_restored = store.revision() > Store::<V>::new().revision();
        let mut raft = Raft::bootstrap(id, configuration, store, settings, random);
        if is_restored {
            // The restored keys are in no log entry, so a member that joins later has to get a
            // snapshot.
            raft.compact_log();
        }

        Self::from_raft(raft)
    }

    /// A member that joins a group that exists, after [`crate::Change::AddVoter`] or
    /// [`crate::Change::AddLearner`].
    #[must_use]
    pub fn joining(id: MemberId, settings: Settings, seed: Seed) -> Self {
        let random = seed.stream(&format!("etcd {id}"));
        Self::from_raft(Raft::joining(id, Store::new(), settings, random))
    }

    fn from_raft(raft: Raft<Store<V>>) -> Self {
        Self {
            quota: raft.machine().backend().quota(),
            raft,
            requests: request::Requests::new(),
            peers: peer_connections::PeerConnections::default(),
            lessor: lessor::Lessor::default(),
            leader_elected: SimTime::ZERO,
            leader: None,
            role: Role::Follower,
            cancel_watches_at: None,
            outputs: Vec::new(),
        }
    }

    /// Starts the member, for the first time or again after [`Member::crash`]. A group of one leads
    /// at once.
    pub fn start(&mut self, now: SimTime, out: &mut Vec<Effect<V>>) {
        self.raft.start(now, &mut self.outputs);
        // Watches that require a leader are cancelled if none is known by then.
        self.cancel_watches_at =
            Some(now + self.raft.settings().election_timeout * raft_output::NO_LEADER_MAX);
        self.process_outputs(now, out);
    }

    /// Simulates a power failure: unsynced state is lost and pending requests get no response.
    pub fn crash(&mut self) {
        self.raft.crash();
        self.requests.clear();
        self.peers.clear();
        self.lessor.clear();
        self.outputs.clear();
        self.leader = None;
        self.role = Role::Follower;
        self.cancel_watches_at = None;
    }

    /// Stops gracefully: pending requests fail with [`EtcdError::Stopped`].
    pub fn stop(&mut self, out: &mut Vec<Effect<V>>) {
        let waiting: Vec<_> = self.requests.iter().map(|(number, _)| number).collect();
        for number in waiting {
            self.fail(number, EtcdError::Stopped, out);
        }
        self.crash();
    }

    /// Makes a stopped survivor of a lost quorum the only member (`--force-new-cluster`). Start it
    /// afterwards.
    pub fn force_new_cluster(&mut self) {
        self.crash();
        self.raft.force_new_cluster();
    }

    /// Gives the free pages of this member's database back to its file system; returns how many
    /// bytes.
    pub fn defragment(&mut self) -> u64 {
        self.raft.machine_mut().defragment()
    }

    /// Sets the size in bytes at which this member raises the NOSPACE alarm.
    pub fn set_quota(&mut self, bytes: u64) {
        self.quota = bytes;
        self.raft.machine_mut().set_quota(bytes);
    }

    /// Sets the fsync latency. A slow disk delays acknowledgements, commits and, on the leader,
    /// heartbeats.
    pub fn set_fsync(&mut self, fsync: SimDuration) {
        self.raft.set_fsync(fsync);
    }

    pub fn receive(
        &mut self,
        now: SimTime,
        from: MemberId,
        message: Message<V>,
        out: &mut Vec<Effect<V>>,
    ) {
        if !self.raft.is_running() {
            return;
        }

        self.peers.record_message(now, from);
        match message {
            Message::Raft(message) => self.raft.receive(now, from, message, &mut self.outputs),
        }
        self.process_outputs(now, out);
    }

    /// Fires the timers that are due by `now`. An early call is harmless.
    pub fn wake(&mut self, now: SimTime, out: &mut Vec<Effect<V>>) {
        if !self.raft.is_running() {
            return;
        }

        self.raft.wake(now, &mut self.outputs);
        self.process_outputs(now, out);
        // Revocations and retries are new input for Raft, so its outputs are handled twice.
        self.revoke_expired(now);
        self.retry_reads(now);
        self.process_outputs(now, out);

        self.expire_requests(now, out);
        if self.cancel_watches_at.take_if(|end| *end <= now).is_some() {
            out.push(Effect::WatchesCancelled);
        }
    }

    /// When to call [`Member::wake`] next. `None` for an idle member without peers.
    #[must_use]
    pub fn next_wake(&self) -> Option<SimTime> {
        if !self.raft.is_running() {
            return None;
        }

        let requests =
            self.requests.next_due(request_timeout(self.raft.settings().election_timeout));
        let own = earliest(requests, earliest(self.lessor.next_due(), self.cancel_watches_at));
        earliest(self.raft.next_wake(), own)
    }

    #[must_use]
    pub fn id(&self) -> MemberId {
        self.raft.id()
    }

    #[must_use]
    #[cfg(test)]
    pub(crate) fn is_running(&self) -> bool {
        self.raft.is_running()
    }

    #[must_use]
    pub fn is_leader(&self) -> bool {
        self.raft.role() == Role::Leader
    }

    /// While this is `None`, watches that require a leader are rejected with
    /// [`EtcdError::NoLeader`].
    #[must_use]
    pub fn leader(&self) -> Option<MemberId> {
        self.raft.leader()
    }

    /// The applied state. Reading it without [`Member::read_index`] is a serializable read and may
    /// be stale. A clone is a snapshot.
    #[must_use]
    pub fn store(&self) -> &Store<V> {
        self.raft.machine()
    }

    /// The Raft log and state, for lessons.
    #[must_use]
    pub fn raft(&self) -> &Raft<Store<V>> {
        &self.raft
    }
}
