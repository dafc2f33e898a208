//! The exchange between an etcd member and the API server on its machine: proposals one way,
//! results and watch events the other. Raft messages leave for the member's peers.

use podlab_apiserver::{ApiServer, Ctx, Effect as ServerEffect, Stored};
use podlab_engine::CauseId;
use podlab_etcd::{Effect, MemberId, Message, Role};

use super::etcd_membership::Members;
use super::etcdctl::Etcdctl;
use crate::index::ControlPlaneIndex;
use crate::limits::Limits;
use crate::signal::Signal;
use crate::timeline::Timeline;

/// Reused between calls to avoid an allocation at almost every step.
#[derive(Debug, Default)]
pub(super) struct EffectBuffers {
    pub(super) from_etcd: Vec<Effect<Stored>>,
    pub(super) from_server: Vec<podlab_apiserver::Effect>,
}

/// The buffers are empty between steps, so there is nothing to copy.
impl Clone for EffectBuffers {
    fn clone(&self) -> Self {
        Self::default()
    }
}

/// The member and the API server of one machine, borrowed while they work.
pub(super) struct Exchange<'a> {
    pub(super) host: ControlPlaneIndex,
    pub(super) members: Members<'a>,
    pub(super) etcdctl: &'a mut Etcdctl,
    pub(super) limits: &'a mut Limits,
    pub(super) timeline: Timeline<'a>,
}

impl Exchange<'_> {
    pub(super) fn call_server(
        &mut self,
        effects: &mut Vec<ServerEffect>,
        call: impl FnOnce(&mut ApiServer, &mut Ctx<'_>),
    ) {
        let host = &mut self.members.hosts[self.host];
        let now = self.timeline.now();
        let mut ctx = Ctx { now, store: host.etcd.store(), trace: self.timeline.trace(), effects };
        call(&mut host.server, &mut ctx);

        if let Some(limit) = host.server.take_exceeded_limit() {
            self.limits.note_exceeded(limit, &mut self.timeline);
        }
    }

    /// Applies an effect of the member. What the API server makes of it goes to `out`.
    pub(super) fn on_etcd_effect(&mut self, effect: Effect<Stored>, out: &mut Vec<ServerEffect>) {
        let Some(effect) =
            self.etcdctl.intercept(effect, self.host, &mut self.members, &mut self.timeline)
        else {
            return;
        };

        let host = &self.members.hosts[self.host];
        match effect {
            Effect::Send { to, message } => self.send_to_peer(to, message),
            Effect::RoleChanged { role, term, leader } => {
                let actor = format!("etcd {}", host.name);
                let text = format!(
                    "{} in term {term}, {}",
                    format!("{role:?}").to_lowercase(),
                    self.describe_leader(leader)
                );
                self.timeline.record(CauseId::NONE, &actor, "election", "", &text);
                if role == Role::Leader {
                    self.members.on_elected(self.host);
                }
            }
            Effect::Removed => self.members.peers.get_mut(host.etcd.id()).is_removed = true,
            // The effects below are for the API server, and are lost while it is down.
            _ if !host.is_server_running() => {}
            Effect::TxnDone { request, result } => {
                self.call_server(out, |server, ctx| server.on_txn_result(request, result, ctx))
            }
            Effect::ReadReady { request, result } => {
                self.call_server(out, |server, ctx| server.on_read_ready(request, result, ctx))
            }
            Effect::AdminDone { request, result } => {
                self.call_server(out, |server, ctx| server.on_etcd_response(request, result, ctx))
            }
            Effect::Applied { revision, events } => {
                self.call_server(out, |server, ctx| server.on_applied(revision, &events, ctx))
            }
            Effect::SnapshotInstalled { .. } => self.call_server(out, ApiServer::on_snapshot),
            Effect::WatchesCancelled => self.call_server(out, ApiServer::on_watches_cancelled),
        }
    }

    /// Passes an effect of the API server to the member, whose own effects go to `out`. Returns an
    /// effect that is not for etcd.
    pub(super) fn on_server_effect(
        &mut self,
        effect: ServerEffect,
        out: &mut Vec<Effect<Stored>>,
    ) -> Option<ServerEffect> {
        let now = self.timeline.now();
        let member = &mut self.members.hosts[self.host].etcd;
        match effect {
            ServerEffect::Propose { request, txn } => member.propose(now, request, txn, out),
            ServerEffect::ReadIndex { request } => member.read_index(now, request, out),
            ServerEffect::GrantLease { request, lease, ttl } => {
                member.lease_grant(now, request, (lease, ttl), out)
            }
            ServerEffect::Compact { request, revision } => {
                member.compact(now, request, revision, out)
            }
            other => return Some(other),
        }
        None
    }

    fn describe_leader(&self, leader: Option<MemberId>) -> String {
        let Some(id) = leader else { return "no leader".to_owned() };
        match self.members.host_of(id) {
            Some(host) => format!("leader {}", self.members.hosts[host].name),
            None => format!("leader {id}"),
        }
    }

    fn send_to_peer(&mut self, to: MemberId, message: Message<Stored>) {
        // A member that was added, but never started, has no machine.
        let Some(peer) = self.members.host_of(to) else { return };
        let Members { hosts, fabric, .. } = &self.members;
        let source = &hosts[self.host];
        let target = &hosts[peer];

        if fabric.can_reach(&source.name, &target.name) {
            let signal = Signal::EtcdMessage {
                from: source.etcd.id(),
                to: peer.etcd(),
                message: Box::new(message),
            };
            self.timeline.schedule_after(fabric.latency(&source.name, &target.name), signal);
        }
    }

    /// Schedules the next wake-ups of the member and its API server, unless earlier ones are
    /// pending.
    pub(super) fn schedule_wakes(&mut self) {
        let host = &mut self.members.hosts[self.host];
        self.timeline.schedule_wake(
            &mut host.etcd_wake_at,
            host.etcd.next_wake(),
            Signal::EtcdWake(self.host.etcd()),
        );
        self.timeline.schedule_wake(
            &mut host.server_wake_at,
            host.server.next_wake(),
            Signal::ServerWake(self.host),
        );
    }
}
