//! Single-member configuration changes and leadership transfer.

use podlab_engine::SimTime;

use super::configuration::{Change, Configuration};
use super::entry::{Payload, ProposalId};
use super::message::Body;
use super::node::{Output, Raft, Role};
use super::progress::Progress;
use super::state_machine::StateMachine;
use crate::member_id::MemberId;

impl<M: StateMachine> Raft<M> {
    /// Appends a membership change. As in etcd, it is silently dropped while an earlier one may be
    /// unapplied.
    pub(super) fn append_change(&mut self, origin: MemberId, number: u64, change: Change) {
        let Some(leadership) = &mut self.leadership else { return };
        if leadership.configuration_pending > self.applied {
            return;
        }

        let configuration = self.configuration.with_change(change);
        // The proposer may have checked the change against an older configuration.
        if configuration.voters.is_empty() {
            return;
        }

        let proposal = Some(ProposalId { origin, number });
        leadership.configuration_pending =
            self.log.append(self.term, Payload::Configuration { configuration, proposal });
    }

    pub(super) fn apply_configuration(
        &mut self,
        now: SimTime,
        configuration: Configuration,
        out: &mut Vec<Output<M>>,
    ) {
        let was_member = self.configuration.contains(self.id);
        self.configuration = configuration;

        if let Some(leadership) = &mut self.leadership {
            let next = self.log.last_index() + 1;
            leadership.progress.retain(|id, _| self.configuration.contains(*id));
            // A leader without followers runs no timers, so they start from now.
            if leadership.progress.is_empty() {
                leadership.heartbeat_due = now;
                leadership.quorum_check_due = now + self.settings.election_timeout;
            }

            for id in self.configuration.members().filter(|id| *id != self.id) {
                // A new member counts as active until the next quorum check.
                leadership
                    .progress
                    .entry(id)
                    .or_insert_with(|| Progress { active: true, ..Progress::probing(next) });
            }
        }

        if was_member && !self.configuration.contains(self.id) {
            self.become_follower(now, self.term, None);
            out.push(Output::Removed);
        } else if self.role == Role::Leader {
            // With fewer voters, a round that has been waiting may now have its quorum.
            self.confirm_reads();
        }
    }

    /// Transfers leadership to `to`, as etcd does on graceful shutdown. New proposals are queued
    /// meanwhile.
    pub(crate) fn transfer_leadership(
        &mut self,
        now: SimTime,
        to: MemberId,
        out: &mut Vec<Output<M>>,
    ) {
        if let Some(leadership) = &mut self.leadership
            && self.configuration.is_voter(to)
            && to != self.id
        {
            leadership.transferee = Some(to);
            self.maybe_send_timeout_now(to);
        }

        self.process_ready(now, out);
    }

    /// Makes a stopped survivor the only member (`--force-new-cluster`): what was not committed is
    /// lost, and the other members must never come back.
    pub(crate) fn force_new_cluster(&mut self) {
        self.crash();
        self.log.truncate(self.commit + 1);

        let configuration = Configuration::from_voters([self.id]);
        let payload =
            Payload::Configuration { configuration: configuration.clone(), proposal: None };
        self.commit = self.log.append(self.term, payload);
        self.disk.reset_to(self.commit, self.hard_state());
    }

    /// Tells the transferee to campaign once its log has caught up.
    pub(super) fn maybe_send_timeout_now(&mut self, id: MemberId) {
        let last_index = self.log.last_index();
        let Some(leadership) = &self.leadership else { return };
        let caught_up =
            leadership.progress.get(&id).is_some_and(|progress| progress.matched == last_index);
        if leadership.transferee == Some(id) && caught_up {
            self.send(id, Body::TimeoutNow);
        }
    }
}
