//! Connects each etcd member to its API server and its peers: proposals, results, watch events and
//! Raft messages.

use podlab_apiserver::{self, ApiServer, Stored};
use podlab_engine::{CauseId, SimTime};
use podlab_etcd::{Effect, MemberId, Message};

use crate::control_plane::ControlPlane;
use crate::index::{ControlPlaneIndex, EtcdIndex};
use crate::signal::Signal;
use crate::state::Cluster;

/// Reused between calls to avoid an allocation at almost every step.
#[derive(Debug, Default)]
pub(crate) struct EffectBuffers {
    from_etcd: Vec<Effect<Stored>>,
    from_server: Vec<podlab_apiserver::Effect>,
}

/// The buffers are empty between steps, so there is nothing to copy.
impl Clone for EffectBuffers {
    fn clone(&self) -> Self {
        Self::default()
    }
}

impl ControlPlane {
    fn member_name(&self, id: MemberId) -> String {
        let found = self.nodes.iter().find(|control_plane| control_plane.etcd.id() == id);
        found.map_or_else(|| id.to_string(), |control_plane| control_plane.name.to_string())
    }
}

impl Cluster {
    pub(crate) fn on_etcd_message(
        &mut self,
        from: MemberId,
        to: EtcdIndex,
        message: Message<Stored>,
    ) {
        let target = &self.control_plane[to.host()];
        if target.is_etcd_running()
            && self.control_plane.etcd_peers.get(from).group == target.etcd_group
        {
            self.with_etcd(to, |member, now, out| member.receive(now, from, message, out));
        }
    }

    pub(crate) fn on_etcd_wake(&mut self, etcd: EtcdIndex) {
        if !take_due_wake(&mut self.control_plane[etcd.host()].etcd_wake_at, self.now) {
            return;
        }
        if self.control_plane[etcd.host()].is_etcd_running() {
            self.with_etcd(etcd, |member, now, out| member.wake(now, out));
        }
    }

    pub(crate) fn on_server_wake(&mut self, server: ControlPlaneIndex) {
        if !take_due_wake(&mut self.control_plane[server].server_wake_at, self.now) {
            return;
        }
        if self.control_plane[server].is_server_running() {
            self.with_server(server, ApiServer::wake);
        }
    }

    /// Calls an etcd member and applies the resulting effects.
    pub(crate) fn with_etcd(
        &mut self,
        etcd: EtcdIndex,
        call: impl FnOnce(&mut podlab_etcd::Member<Stored>, SimTime, &mut Vec<Effect<Stored>>),
    ) {
        let mut buffers = std::mem::take(&mut self.control_plane.effect_buffers);
        call(&mut self.control_plane[etcd], self.now, &mut buffers.from_etcd);
        self.drain_effects(etcd.host(), buffers);
    }

    /// Calls an API server and applies the resulting effects.
    pub(crate) fn with_server(
        &mut self,
        server: ControlPlaneIndex,
        call: impl FnOnce(&mut ApiServer, &mut podlab_apiserver::Ctx<'_>),
    ) {
        let mut buffers = std::mem::take(&mut self.control_plane.effect_buffers);
        self.call_server(server, &mut buffers.from_server, call);
        self.drain_effects(server, buffers);
    }

    fn call_server(
        &mut self,
        server: ControlPlaneIndex,
        effects: &mut Vec<podlab_apiserver::Effect>,
        call: impl FnOnce(&mut ApiServer, &mut podlab_apiserver::Ctx<'_>),
    ) {
        let control_plane = &mut self.control_plane[server];
        let store = control_plane.etcd.store();
        let mut ctx =
            podlab_apiserver::Ctx { now: self.now, store, trace: &mut self.trace, effects };
        call(&mut control_plane.server, &mut ctx);

        if let Some(limit) = control_plane.server.take_exceeded_limit() {
            self.note_exceeded(limit);
        }
    }

    /// Exchanges effects between a member and its API server until neither produces more.
    fn drain_effects(&mut self, control_plane: ControlPlaneIndex, buffers: EffectBuffers) {
        let EffectBuffers { mut from_etcd, mut from_server } = buffers;
        while !(from_etcd.is_empty() && from_server.is_empty()) {
            for effect in from_etcd.drain(..) {
                self.on_etcd_effect(control_plane, effect, &mut from_server);
            }
            for effect in from_server.drain(..) {
                self.on_server_effect(control_plane, effect, &mut from_etcd);
            }
        }

        self.control_plane.effect_buffers = EffectBuffers { from_etcd, from_server };
        self.schedule_wakes(control_plane);
    }

    fn on_etcd_effect(
        &mut self,
        control_plane: ControlPlaneIndex,
        effect: Effect<Stored>,
        out: &mut Vec<podlab_apiserver::Effect>,
    ) {
        let Some(effect) = self.take_etcdctl_effect(control_plane, effect) else { return };
        match effect {
            Effect::Send { to, message } => self.send_etcd_message(control_plane, to, message),
            Effect::RoleChanged { role, term, leader } => {
                if role == podlab_etcd::Role::Leader {
                    self.control_plane.etcd_peers.current_group =
                        self.control_plane[control_plane].etcd_group;
                }

                let name = format!("etcd {}", self.control_plane[control_plane].name);
                let leader_text = leader.map_or_else(
                    || "no leader".to_owned(),
                    |leader| format!("leader {}", self.control_plane.member_name(leader)),
                );
                self.record(
                    CauseId::NONE,
                    &name,
                    "election",
                    "",
                    &format!(
                        "{} in term {term}, {leader_text}",
                        format!("{role:?}").to_lowercase()
                    ),
                );
            }
            Effect::Removed => {
                let id = self.control_plane[control_plane].etcd.id();
                self.control_plane.etcd_peers.get_mut(id).is_removed = true;
            }
            // The effects below are for the API server, and are lost while it is down.
            effect if !self.control_plane[control_plane].is_server_running() => drop(effect),
            Effect::TxnDone { request, result } => {
                self.call_server(control_plane, out, |server, ctx| {
                    server.on_txn_result(request, result, ctx)
                })
            }
            Effect::ReadReady { request, result } => {
                self.call_server(control_plane, out, |server, ctx| {
                    server.on_read_ready(request, result, ctx)
                });
            }
            Effect::AdminDone { request, result } => {
                self.call_server(control_plane, out, |server, ctx| {
                    server.on_etcd_response(request, result, ctx)
                });
            }
            Effect::Applied { revision, events } => {
                self.call_server(control_plane, out, |server, ctx| {
                    server.on_applied(revision, &events, ctx)
                });
            }
            Effect::SnapshotInstalled { .. } => {
                self.call_server(control_plane, out, ApiServer::on_snapshot)
            }
            Effect::WatchesCancelled => {
                self.call_server(control_plane, out, ApiServer::on_watches_cancelled)
            }
        }
    }

    fn on_server_effect(
        &mut self,
        control_plane: ControlPlaneIndex,
        effect: podlab_apiserver::Effect,
        out: &mut Vec<Effect<Stored>>,
    ) {
        let now = self.now;
        let member = &mut self.control_plane[control_plane].etcd;
        match effect {
            podlab_apiserver::Effect::Propose { request, txn } => {
                member.propose(now, request, txn, out)
            }
            podlab_apiserver::Effect::ReadIndex { request } => member.read_index(now, request, out),
            podlab_apiserver::Effect::GrantLease { request, lease, ttl } => {
                member.lease_grant(now, request, (lease, ttl), out)
            }
            podlab_apiserver::Effect::Compact { request, revision } => {
                member.compact(now, request, revision, out)
            }
            podlab_apiserver::Effect::CallWebhook(call) => self.call_webhook(control_plane, *call),
            other => self.send_to_caller(control_plane, other),
        }
    }

    fn send_etcd_message(
        &mut self,
        from: ControlPlaneIndex,
        to: MemberId,
        message: Message<Stored>,
    ) {
        let Some(index) =
            self.control_plane.nodes.position(|control_plane| control_plane.etcd.id() == to)
        else {
            return;
        };

        let source = &self.control_plane[from].name;
        let target = &self.control_plane[index].name;
        if self.networking.can_reach(source, target) {
            let delay = self.latency(source, target);
            let from = self.control_plane[from].etcd.id();
            self.schedule_after(
                delay,
                Signal::EtcdMessage { from, to: index.etcd(), message: Box::new(message) },
            );
        }
    }

    /// Schedules the next wake-ups of a member and its API server, unless earlier ones are pending.
    pub(crate) fn schedule_wakes(&mut self, control_plane: ControlPlaneIndex) {
        let now = self.now;
        let entry = &mut self.control_plane[control_plane];
        let etcd_at = entry.etcd.next_wake().map(|at| at.max(now));
        if let Some(at) = update_wake_if_earlier(&mut entry.etcd_wake_at, etcd_at) {
            self.agenda.push(at, Signal::EtcdWake(control_plane.etcd()));
        }

        let entry = &mut self.control_plane[control_plane];
        let server_at = entry.server.next_wake().map(|at| at.max(now));
        if let Some(at) = update_wake_if_earlier(&mut entry.server_wake_at, server_at) {
            self.agenda.push(at, Signal::ServerWake(control_plane));
        }
    }
}

/// Clears the pending wake-up and returns true if it is due. Superseded wake-ups stay queued and
/// must be ignored: each would schedule another, and their number would only grow.
pub(crate) fn take_due_wake(scheduled: &mut Option<SimTime>, now: SimTime) -> bool {
    scheduled.take_if(|at| *at <= now).is_some()
}

/// Records and returns `wanted`, unless a wake-up at least as early is already scheduled.
pub(crate) fn update_wake_if_earlier(
    scheduled: &mut Option<SimTime>,
    wanted: Option<SimTime>,
) -> Option<SimTime> {
    let at = wanted?;
    if scheduled.is_some_and(|scheduled| scheduled <= at) {
        return None;
    }
    *scheduled = Some(at);
    Some(at)
}
