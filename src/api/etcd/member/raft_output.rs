//! Translates Raft outputs into [`Effect`]s.

use podlab_engine::SimTime;

use super::Member;
use super::message::Message;
use super::request::Kind;
use crate::command::{ApplyResponse, Outcome, Puts};
use crate::effect::{AdminResponse, Effect};
use crate::error::EtcdError;
use crate::raft::{Configuration, Output, ProposalId};
use crate::store::Value;

/// Election timeouts without a leader after which watches that require one are cancelled.
/// Source: `server/etcdserver/api/v3rpc/interceptor.go`, `maxNoLeaderCnt`.
pub(super) const NO_LEADER_MAX: u64 = 3;

impl<V: Value> Member<V> {
    pub(super) fn process_outputs(&mut self, now: SimTime, out: &mut Vec<Effect<V>>) {
        // Handling an output can produce more, such as the proposal of an alarm.
        while !self.outputs.is_empty() {
            let mut outputs = std::mem::take(&mut self.outputs);
            for output in outputs.drain(..) {
                match output {
                    Output::Send(to, message) => {
                        out.push(Effect::Send { to, message: Message::Raft(message) })
                    }
                    Output::Applied(outcome) => self.on_applied(now, outcome, out),
                    Output::Readable(numbers) => self.on_readable(&numbers, out),
                    Output::Configured(proposal) => self.on_configured(proposal, out),
                    Output::Restored => {
                        // The snapshot brought the leader's quota with it.
                        self.raft.machine_mut().set_quota(self.quota);
                        self.reset_lease_timers(now);
                        out.push(Effect::SnapshotInstalled { revision: self.store().revision() });
                    }
                    Output::Removed => out.push(Effect::Removed),
                    Output::RoleChanged => self.on_role_changed(now, out),
                }
            }

            // Reuses the allocation.
            outputs.append(&mut self.outputs);
            self.outputs = outputs;
        }
    }

    fn on_applied(&mut self, now: SimTime, outcome: Outcome<V>, out: &mut Vec<Effect<V>>) {
        let Outcome { proposal, mut result, events } = outcome;
        if let Some(event) = events.first() {
            out.push(Effect::Applied { revision: event.revision, events: events.into() });
        }

        match &result {
            Ok(ApplyResponse::Granted(id, ttl)) if self.is_leader() => {
                self.lessor.set(*id, now + *ttl)
            }
            Ok(ApplyResponse::Revoked(id)) => self.lessor.remove(*id),
            // The put has been applied, yet the client is told that the database is full.
            Ok(ApplyResponse::Txn(_, Puts::Some)) if !self.store().backend().fits_quota(0) => {
                self.raise_no_space(now);
                result = Err(EtcdError::NoSpace);
            }
            _ => {}
        }

        // Every member applies the entry; only the one that took the request answers.
        if proposal.origin != self.id() {
            return;
        }
        let Some(pending) = self.requests.take(proposal.number) else { return };
        let request = pending.request;

        let admin_response = match result {
            Ok(ApplyResponse::Txn(response, _)) => {
                return out.push(Effect::TxnDone { request, result: Ok(response) });
            }
            Err(error) if pending.kind == Kind::Txn => {
                return out.push(Effect::TxnDone { request, result: Err(error) });
            }
            Ok(ApplyResponse::Compacted(revision)) => Ok(AdminResponse::Compacted(revision)),
            Ok(ApplyResponse::Granted(id, ttl)) => Ok(AdminResponse::Lease(id, ttl)),
            Ok(ApplyResponse::Revoked(id)) => Ok(AdminResponse::Revoked(id)),
            Ok(ApplyResponse::Alarms) => Ok(AdminResponse::Alarms(self.store().alarms().collect())),
            Err(error) => Err(error),
        };
        out.push(Effect::AdminDone { request, result: admin_response });
    }

    fn on_readable(&mut self, numbers: &[u64], out: &mut Vec<Effect<V>>) {
        for number in numbers {
            if let Some(pending) = self.requests.take(*number) {
                let result = Ok(self.store().revision());
                out.push(Effect::ReadReady { request: pending.request, result });
            }
        }
    }

    fn on_configured(&mut self, proposal: Option<ProposalId>, out: &mut Vec<Effect<V>>) {
        let own = proposal.filter(|proposal| proposal.origin == self.id());
        if let Some(pending) = own.and_then(|proposal| self.requests.take(proposal.number)) {
            let Configuration { voters, learners } = self.raft.configuration().clone();
            let members = AdminResponse::Members {
                voters: voters.into_iter().collect(),
                learners: learners.into_iter().collect(),
            };
            out.push(Effect::AdminDone { request: pending.request, result: Ok(members) });
        }
    }

    /// Role, term or leader may have changed.
    pub(super) fn on_role_changed(&mut self, now: SimTime, out: &mut Vec<Effect<V>>) {
        let role = self.raft.role();
        let leader = self.raft.leader();
        out.push(Effect::RoleChanged { role, term: self.raft.term(), leader });

        // Only the leader expires leases.
        if role != self.role {
            self.role = role;
            self.reset_lease_timers(now);
        }

        if leader == self.leader {
            return;
        }

        self.leader = leader;
        if leader.is_none() {
            self.cancel_watches_at =
                Some(now + self.raft.settings().election_timeout * NO_LEADER_MAX);
            return;
        }

        self.leader_elected = now;
        self.cancel_watches_at = None;
        // The old leader will not answer these reads.
        let reads = self.requests.iter().filter(|(_, kind)| *kind == Kind::Read);
        for number in reads.map(|(number, _)| number).collect::<Vec<_>>() {
            self.fail(number, EtcdError::LeaderChanged, out);
        }
    }
}
