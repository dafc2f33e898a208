//! The commands in the Raft log, and how the store applies them.

use podlab_engine::SimDuration;

use super::error::EtcdError;
use super::raft::{ProposalId, StateMachine};
use super::store::{Alarm, Event, KeyRange, LeaseId, Op, Revision, Store, Txn, TxnResponse, Value};

#[derive(Clone, Debug)]
pub struct Command<V> {
    pub proposal: ProposalId,
    pub action: Action<V>,
}

#[derive(Clone, Debug)]
pub enum Action<V> {
    Txn(Txn<V>),
    /// Discard the history before a revision.
    Compact(Revision),
    /// Grant a lease with a TTL.
    Grant(LeaseId, SimDuration),
    /// Revoke a lease and delete its keys.
    Revoke(LeaseId),
    RaiseAlarm(Alarm),
    DisarmAlarms,
}

/// The result of applying a command, with the watch events that it caused.
#[derive(Clone, Debug)]
pub struct Outcome<V> {
    pub proposal: ProposalId,
    pub result: Result<ApplyResponse<V>, EtcdError>,
    pub events: Vec<Event<V>>,
}

/// The response to a successful [`Action`].
#[derive(Clone, Debug)]
pub enum ApplyResponse<V> {
    Txn(TxnResponse<V>, Puts),
    Compacted(Revision),
    Granted(LeaseId, SimDuration),
    Revoked(LeaseId),
    /// Alarms were raised or disarmed.
    Alarms,
}

/// Whether either branch of a transaction has a put, which counts against the quota.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Puts {
    Some,
    None,
}

impl<V> Command<V> {
    /// A short description for displaying the log: `put /registry/pods/default/web`.
    #[must_use]
    pub fn summary(&self) -> String {
        match &self.action {
            Action::Txn(txn) => txn.success.iter().map(op_summary).collect::<Vec<_>>().join(", "),
            Action::Compact(revision) => format!("compact {revision}"),
            Action::Grant(id, ttl) => format!("lease grant {id} for {ttl}"),
            Action::Revoke(id) => format!("lease revoke {id}"),
            Action::RaiseAlarm(alarm) => format!("alarm raise {alarm}"),
            Action::DisarmAlarms => "alarm disarm".to_owned(),
        }
    }
}

fn op_summary<V>(op: &Op<V>) -> String {
    match op {
        Op::Put { key, .. } => format!("put {key}"),
        Op::Delete(range) => format!("delete {}", range_summary(range)),
        Op::Range { range, .. } => format!("range {}", range_summary(range)),
    }
}

fn range_summary(range: &KeyRange) -> String {
    match range {
        KeyRange::Key(key) => key.to_string(),
        KeyRange::Prefix { prefix, .. } => format!("{prefix}*"),
    }
}

impl<V: Value> StateMachine for Store<V> {
    type Command = Command<V>;
    type Outcome = Outcome<V>;

    fn apply(&mut self, command: &Command<V>) -> Outcome<V> {
        let mut events = Vec::with_capacity(1);
        let result = match &command.action {
            Action::Txn(txn) => {
                let puts = if txn.has_put() { Puts::Some } else { Puts::None };
                self.txn(txn, &mut events).map(|response| ApplyResponse::Txn(response, puts))
            }
            Action::Compact(revision) => {
                self.compact(*revision).map(|()| ApplyResponse::Compacted(*revision))
            }
            Action::Grant(id, ttl) => {
                self.grant(*id, *ttl).map(|()| ApplyResponse::Granted(*id, *ttl))
            }
            Action::Revoke(id) => {
                self.revoke(*id, &mut events).map(|()| ApplyResponse::Revoked(*id))
            }
            Action::RaiseAlarm(alarm) => {
                self.raise_alarm(*alarm);
                Ok(ApplyResponse::Alarms)
            }
            Action::DisarmAlarms => {
                self.disarm_alarms();
                Ok(ApplyResponse::Alarms)
            }
        };

        Outcome { proposal: command.proposal, result, events }
    }
}
