//! The state of a cluster as one value: its components, scheduled signals and causal trace.

use std::sync::Arc;

use podlab_client::Incoming;
use podlab_engine::{Agenda, CauseId, Seed, SimDuration, SimTime, SortedMap, Trace};
use podlab_host::state::Hosts;

use crate::actor::{ActorId, Actors};
use crate::channels::Peer;
use crate::control_plane::ControlPlane;
use crate::external::ExternalClients;
use crate::fast_start::FastStart;
use crate::hall::Hall;
use crate::host::sshd::SshServers;
use crate::host::tools::RunningTool;
use crate::kubectl::Kubectl;
use crate::limits::Limits;
use crate::monitoring::Monitoring;
use crate::networking::Networking;
use crate::networking::connection_path::Router;
use crate::networking::load_clients::LoadClients;
use crate::networking::reverse_proxy::ReverseProxy;
use crate::nodes::Nodes;
use crate::nodes::machines::Machines;
use crate::pki::Pki;
use crate::signal::Signal;
use crate::spec::ClusterSpec;
use crate::storage::Storage;
use crate::timeline::Timeline;
use crate::trace::contacts::Contacts;
use crate::trace::last_request::LastRequest;
use crate::trace::rehearsal::Stage;
use crate::workstation::{Workplace, WorkstationState};

/// A whole simulated cluster. A clone is a checkpoint, which runs on independently.
#[derive(Clone)]
pub struct Cluster {
    pub(crate) now: SimTime,
    pub(crate) agenda: Agenda<Signal>,
    pub(crate) seed: Seed,
    pub(crate) trace: Trace,
    pub(crate) spec: Arc<ClusterSpec>,
    pub(crate) steps: u64,
    pub(crate) fast_start: FastStart,
    pub(crate) actors: Actors,
    pub(crate) control_plane: ControlPlane,
    pub(crate) nodes: Nodes,
    pub(crate) hall: Option<Box<Hall>>,
    pub(crate) pki: Pki,
    pub(crate) hosts: Hosts,
    pub(crate) tools: SortedMap<Peer, RunningTool>,
    pub(crate) sshd: SshServers,
    pub(crate) networking: Networking,
    pub(crate) loads: LoadClients,
    pub(crate) reverse_proxy: ReverseProxy,
    pub(crate) last_request: LastRequest,
    pub(crate) contacts: Contacts,
    /// Only a copy has one.
    pub(crate) rehearsal: Option<Box<Stage>>,
    pub(crate) monitoring: Monitoring,
    pub(crate) storage: Storage,
    pub(crate) workstation: WorkstationState,
    pub(crate) workplace: Workplace,
    pub(crate) kubectl: Kubectl,
    pub(crate) external: ExternalClients,
    pub(crate) limits: Limits,
}

impl Cluster {
    #[must_use]
    pub fn now(&self) -> SimTime {
        self.now
    }

    #[must_use]
    pub fn trace(&self) -> &Trace {
        &self.trace
    }

    #[must_use]
    pub fn spec(&self) -> &ClusterSpec {
        &self.spec
    }

    /// The number of signals handled since boot.
    #[must_use]
    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// When the next signal is due.
    #[must_use]
    pub fn next_at(&self) -> Option<SimTime> {
        self.agenda.next_at()
    }

    /// The namespace of the learner's kubectl context.
    #[must_use]
    pub fn namespace(&self) -> &str {
        &self.kubectl.config().current().namespace
    }

    pub(crate) fn timeline(&mut self) -> Timeline<'_> {
        Timeline::new(self.now, &mut self.agenda, &mut self.trace)
    }

    pub(crate) fn machines(&mut self) -> Machines<'_> {
        let timeline = Timeline::new(self.now, &mut self.agenda, &mut self.trace);
        Machines::new(&mut self.nodes, &mut self.limits, timeline)
    }

    pub(crate) fn schedule_after(&mut self, delay: SimDuration, signal: Signal) {
        self.agenda.push(self.now + delay, signal);
    }

    pub(crate) fn router(&self) -> Router<'_> {
        Router {
            nodes: &self.nodes,
            control_plane: &self.control_plane,
            networking: &self.networking,
            now: self.now,
        }
    }

    pub(crate) fn record(
        &mut self,
        parent: CauseId,
        actor: &str,
        verb: &'static str,
        object: &str,
        text: &str,
    ) -> CauseId {
        self.timeline().record(parent, actor, verb, object, text)
    }

    /// Delivers a message after `delay`, unless the actor has stopped by then.
    pub(crate) fn deliver(
        &mut self,
        actor: ActorId,
        cause: CauseId,
        incoming: Incoming,
        delay: SimDuration,
    ) {
        let mut timeline = Timeline::new(self.now, &mut self.agenda, &mut self.trace);
        timeline.deliver(&self.actors[actor], cause, incoming, delay);
    }
}
