//! Client requests: transactions, linearizable reads, compaction and alarms, with their timeouts.

use podlab_engine::SimTime;

use super::Member;
use super::request::{Kind, request_timeout};
use crate::command::{Action, Command};
use crate::effect::{Effect, RequestId};
use crate::error::EtcdError;
use crate::raft::{Proposal, ProposalId};
use crate::store::{Alarm, AlarmKind, Revision, Txn, Value};

/// The largest request. Source: `server/embed/config.go`, `DefaultMaxRequestBytes`.
pub(crate) const REQUEST_BYTES_MAX: u64 = 3 * 512 * 1024;
/// How far applying may lag behind committing. Source: `server/etcdserver/v3_server.go`,
/// `maxGapBetweenApplyAndCommitIndex`.
const APPLY_GAP_MAX: u64 = 5000;

impl<V: Value> Member<V> {
    /// Proposes a transaction. [`Effect::TxnDone`] follows once it is applied on this member, or
    /// after the 7 s timeout.
    pub fn propose(
        &mut self,
        now: SimTime,
        request: RequestId,
        txn: Txn<V>,
        out: &mut Vec<Effect<V>>,
    ) {
        if let Err(error) = self.admit(now, &txn) {
            out.push(Effect::TxnDone { request, result: Err(error) });
        } else {
            let number = self.requests.add(now, request, Kind::Txn);
            self.propose_numbered(now, number, Action::Txn(txn));
        }
        self.process_outputs(now, out);
    }

    /// Starts a linearizable read. After [`Effect::ReadReady`], read [`Member::store`].
    pub fn read_index(&mut self, now: SimTime, request: RequestId, out: &mut Vec<Effect<V>>) {
        if !self.raft.is_running() {
            return out.push(Effect::ReadReady { request, result: Err(EtcdError::Stopped) });
        }

        let number = self.requests.add(now, request, Kind::Read);
        self.raft.read_index(now, number, &mut self.outputs);
        self.process_outputs(now, out);
    }

    /// Compacts history before `revision` on all members. Completes with [`Effect::AdminDone`].
    pub fn compact(
        &mut self,
        now: SimTime,
        request: RequestId,
        revision: Revision,
        out: &mut Vec<Effect<V>>,
    ) {
        self.propose_for_client(now, request, Action::Compact(revision), out);
    }

    /// Disarms all alarms. Completes with [`Effect::AdminDone`].
    pub fn alarm_disarm(&mut self, now: SimTime, request: RequestId, out: &mut Vec<Effect<V>>) {
        self.propose_for_client(now, request, Action::DisarmAlarms, out);
    }

    /// Whether a transaction may be proposed.
    fn admit(&mut self, now: SimTime, txn: &Txn<V>) -> Result<(), EtcdError> {
        if !self.raft.is_running() {
            return Err(EtcdError::Stopped);
        }
        if self.raft.commit() > self.raft.applied() + APPLY_GAP_MAX {
            return Err(EtcdError::TooManyRequests);
        }

        let size = txn.size();
        if size > REQUEST_BYTES_MAX {
            return Err(EtcdError::RequestTooLarge);
        }
        // The request that would cross the quota raises the alarm for the whole group.
        if txn.has_put() && !self.store().backend().fits_quota(size) {
            self.raise_no_space(now);
            return Err(EtcdError::NoSpace);
        }
        Ok(())
    }

    pub(super) fn raise_no_space(&mut self, now: SimTime) {
        if !self.store().is_read_only() {
            let alarm = Alarm { member: self.id(), kind: AlarmKind::NoSpace };
            self.propose_internal(now, Action::RaiseAlarm(alarm));
        }
    }

    /// Returns whether the request was rejected.
    pub(super) fn reject_if_stopped(&self, request: RequestId, out: &mut Vec<Effect<V>>) -> bool {
        if !self.raft.is_running() {
            out.push(Effect::AdminDone { request, result: Err(EtcdError::Stopped) });
        }
        !self.raft.is_running()
    }

    pub(super) fn propose_for_client(
        &mut self,
        now: SimTime,
        request: RequestId,
        action: Action<V>,
        out: &mut Vec<Effect<V>>,
    ) {
        if self.reject_if_stopped(request, out) {
            return;
        }

        let number = self.requests.add(now, request, Kind::Maintenance);
        self.propose_numbered(now, number, action);
        self.process_outputs(now, out);
    }

    /// Proposes an action that no client waits for.
    pub(super) fn propose_internal(&mut self, now: SimTime, action: Action<V>) {
        let number = self.requests.next_number();
        self.propose_numbered(now, number, action);
    }

    fn propose_numbered(&mut self, now: SimTime, number: u64, action: Action<V>) {
        let proposal = ProposalId { origin: self.id(), number };
        let command = Proposal::Command(Command { proposal, action });
        self.raft.propose(now, number, command, &mut self.outputs);
    }

    pub(super) fn retry_reads(&mut self, now: SimTime) {
        if self.requests.poll_read_retry(now) {
            let reads: Vec<_> =
                self.requests.iter().filter(|(_, kind)| *kind == Kind::Read).collect();
            for (number, _) in reads {
                self.raft.read_index(now, number, &mut self.outputs);
            }
        }
    }

    pub(super) fn expire_requests(&mut self, now: SimTime, out: &mut Vec<Effect<V>>) {
        let timeout = request_timeout(self.raft.settings().election_timeout);
        while let Some((number, pending)) = self.requests.take_expired(now, timeout) {
            self.raft.withdraw(number);
            let error = match pending.kind {
                Kind::Read => EtcdError::Timeout,
                Kind::Txn | Kind::Maintenance => self.timeout_error(now, pending.started),
            };
            out.push(pending.error_effect(error));
        }
    }

    pub(super) fn fail(&mut self, number: u64, error: EtcdError, out: &mut Vec<Effect<V>>) {
        self.raft.withdraw(number);
        out.extend(self.requests.take(number).map(|pending| pending.error_effect(error)));
    }
}
