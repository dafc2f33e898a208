//! `etcdctl member add`, `promote`, `remove` and `move-leader`, with the checks that etcd makes
//! before it lets a change of membership into the log (`server/etcdserver/server.go`,
//! `--strict-reconfig-check`).

use podlab_engine::SimTime;

use super::Member;
use super::request::Kind;
use crate::effect::{Effect, RequestId};
use crate::error::EtcdError;
use crate::member_id::MemberId;
use crate::raft::{Change, Configuration, Proposal, Role};
use crate::store::Value;

impl<V: Value> Member<V> {
    /// Completes with [`crate::AdminResponse::Members`] once the change is applied on this member.
    /// While an earlier change is pending, the request is dropped and times out.
    pub fn change_membership(
        &mut self,
        now: SimTime,
        request: RequestId,
        change: Change,
        out: &mut Vec<Effect<V>>,
    ) {
        if let Err(error) = self.check_change(change) {
            return out.push(Effect::AdminDone { request, result: Err(error) });
        }

        let number = self.requests.add(now, request, Kind::Maintenance);
        self.raft.propose(now, number, Proposal::Change(change), &mut self.outputs);
        self.process_outputs(now, out);
    }

    /// Transfers leadership, as a leader does on graceful shutdown.
    ///
    /// # Errors
    /// [`EtcdError::NotLeader`] on a follower, [`EtcdError::BadLeaderTransferee`] if `to` is not a
    /// voter.
    pub fn move_leader(
        &mut self,
        now: SimTime,
        to: MemberId,
        out: &mut Vec<Effect<V>>,
    ) -> Result<(), EtcdError> {
        if self.raft.role() != Role::Leader {
            return Err(EtcdError::NotLeader);
        }
        if !self.raft.configuration().is_voter(to) {
            return Err(EtcdError::BadLeaderTransferee);
        }

        self.raft.transfer_leadership(now, to, &mut self.outputs);
        self.process_outputs(now, out);
        Ok(())
    }

    fn check_change(&self, change: Change) -> Result<(), EtcdError> {
        let configuration = self.raft.configuration();
        match change {
            Change::AddVoter(id) | Change::AddLearner(id) if configuration.contains(id) => {
                Err(EtcdError::MemberExists)
            }
            Change::AddLearner(_) if !configuration.learners.is_empty() => {
                Err(EtcdError::TooManyLearners)
            }
            Change::Promote(id) if configuration.is_voter(id) => Err(EtcdError::MemberNotLearner),
            Change::Promote(id) | Change::Remove(id) if !configuration.contains(id) => {
                Err(EtcdError::MemberNotFound)
            }
            Change::Remove(_) if configuration.with_change(change).voters.is_empty() => {
                Err(EtcdError::NotEnoughStarted)
            }
            Change::Promote(id) if !self.is_learner_ready(id) => Err(EtcdError::LearnerNotReady),
            Change::AddVoter(_) | Change::Remove(_) => {
                self.check_quorum_after(configuration, change)
            }
            _ => Ok(()),
        }
    }

    /// Whether the learner `id` has 90 % of the leader's log; only the leader can tell.
    fn is_learner_ready(&self, id: MemberId) -> bool {
        let last_index = self.raft.status().last_index;
        self.raft.progress(id).is_none_or(|progress| progress.matched * 10 >= last_index * 9)
    }

    /// Refuses a change after which the members that are known to run would not be a quorum; only
    /// the leader can tell.
    fn check_quorum_after(
        &self,
        configuration: &Configuration,
        change: Change,
    ) -> Result<(), EtcdError> {
        if self.raft.role() != Role::Leader {
            return Ok(());
        }

        let started = |id| {
            id == self.id() || self.raft.progress(id).is_some_and(|progress| progress.matched > 0)
        };
        let next = configuration.with_change(change);
        // Growing from one member to two always needs the new one for a quorum, so it is exempt.
        let from_one_to_two =
            matches!(change, Change::AddVoter(_)) && configuration.voters.len() == 1;
        if !from_one_to_two && !next.has_quorum(started) {
            return Err(EtcdError::NotEnoughStarted);
        }
        Ok(())
    }
}
