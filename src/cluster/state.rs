//! The state of a cluster as one value: its components, scheduled signals and causal trace.

use std::sync::Arc;

use podlab_engine::{Agenda, Cause, CauseId, Seed, SimDuration, SimTime, Trace};

use crate::actor::{Actor, ActorId};
use crate::control_plane::ControlPlane;
use crate::external::ExternalClients;
use crate::fast_start::FastStart;
use crate::hall::Hall;
use crate::host::Hosts;
use crate::host::ssh::Sessions;
use crate::index::IndexVec;
use crate::kubectl::Kubectl;
use crate::limits::Limits;
use crate::monitoring::Monitoring;
use crate::networking::Networking;
use crate::networking::connection_path::Router;
use crate::nodes::Nodes;
use crate::pki::Pki;
use crate::signal::Signal;
use crate::spec::ClusterSpec;
use crate::storage::Storage;

#[derive(Clone)]
pub struct Cluster {
    pub(crate) now: SimTime,
    pub(crate) agenda: Agenda<Signal>,
    pub(crate) seed: Seed,
    pub(crate) trace: Trace,
    pub(crate) spec: Arc<ClusterSpec>,
    pub(crate) steps: u64,
    pub(crate) fast_start: FastStart,
    pub(crate) actors: IndexVec<ActorId, Actor>,
    pub(crate) control_plane: ControlPlane,
    pub(crate) nodes: Nodes,
    pub(crate) hall: Option<Box<Hall>>,
    pub(crate) pki: Pki,
    pub(crate) hosts: Hosts,
    pub(crate) ssh: Sessions,
    pub(crate) networking: Networking,
    pub(crate) monitoring: Monitoring,
    pub(crate) storage: Storage,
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
        &self.kubectl.config.current().namespace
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

    /// One-way latency between two machines; loopback is faster.
    pub(crate) fn latency(&self, from: &str, to: &str) -> SimDuration {
        let base = self.spec.delays.network;
        if from == to {
            return SimDuration::from_micros(base / 10);
        }
        // Latency is constant per pair, so that messages arrive in order.
        let hash = from
            .bytes()
            .chain(to.bytes())
            .fold(17_u64, |hash, byte| hash.wrapping_mul(31) ^ u64::from(byte));
        let link_delay =
            self.networking.fabric.link(from).delay + self.networking.fabric.link(to).delay;
        SimDuration::from_micros(base + hash % (base / 2 + 1)) + link_delay
    }

    pub(crate) fn record(
        &mut self,
        parent: CauseId,
        actor: &str,
        verb: &'static str,
        object: &str,
        text: &str,
    ) -> CauseId {
        let object = object.into();
        let text = text.into();
        self.trace.record(Cause { parent, at: self.now, actor: actor.into(), verb, object, text })
    }
}
