//! The state of a cluster as one value: its components, scheduled signals and causal trace.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use podlab_apiserver::{CallId, Request};
use podlab_engine::{Agenda, Cause, CauseId, Seed, SimDuration, SimTime, Stream, Trace};
use podlab_machine::program::prometheus::AlertInstance;
use podlab_monitoring::ApiServices;
use podlab_network::{Load, Network};
use podlab_storage::VolumeBackend;

use super::actor::{Actor, ActorId};
use super::aggregation::MetricsProcess;
use super::balancer::Balancer;
use super::bootstrap::Bootstrap;
use super::control_plane_node::ControlPlaneNode;
use super::dns::BuiltInDns;
use super::etcd_link::EffectBuffers;
use super::etcdctl::EtcdctlRequests;
use super::external::ExternalClients;
use super::fabric::Fabric;
use super::heapster::HeapsterProcess;
use super::invocations::RunningInvocation;
use super::network_addons::NetworkAddons;
use super::node::ClusterNode;
use super::prometheus::PrometheusProcess;
use super::signal::Signal;
use super::spec::ClusterSpec;

#[derive(Clone)]
pub struct Cluster {
    pub(super) now: SimTime,
    pub(super) agenda: Agenda<Signal>,
    pub(super) seed: Seed,
    pub(super) trace: Trace,
    pub(super) spec: Arc<ClusterSpec>,
    pub(super) control_plane_nodes: Vec<ControlPlaneNode>,
    pub(super) nodes: Vec<Arc<ClusterNode>>,
    pub(super) node_by_name: BTreeMap<Arc<str>, usize>,
    pub(super) actors: Vec<Actor>,
    pub(super) balancer: Balancer,
    pub(super) effect_buffers: EffectBuffers,
    pub(super) network: (ActorId, Network),
    pub(super) provisioner: (ActorId, podlab_storage::Provisioner),
    pub(super) bootstrap: Bootstrap,
    pub(super) api_services: ApiServices,
    /// Every metrics server that was ever started.
    pub(super) metrics_servers: Vec<MetricsProcess>,
    /// Every Heapster that was ever started.
    pub(super) heapsters: Vec<HeapsterProcess>,
    /// Every Prometheus that was ever started.
    pub(super) prometheuses: Vec<PrometheusProcess>,
    /// The alerts that paged someone, oldest first.
    pub(super) pages: Vec<AlertInstance>,
    pub(super) volumes: VolumeBackend,
    pub(super) loads: Vec<Load>,
    pub(super) traffic_random: Stream,
    pub(super) fabric: Fabric,
    pub(super) network_addons: NetworkAddons,
    pub(super) dns: BuiltInDns,
    /// The machines on one side of a partition; empty if there is none.
    pub(super) partitioned: BTreeSet<Arc<str>>,
    /// Open requests and watches.
    pub(super) open_requests: BTreeMap<(ActorId, CallId), OpenRequest>,
    /// The namespace of the learner's kubectl context.
    pub(super) namespace: Arc<str>,
    pub(super) invocations: BTreeMap<u64, RunningInvocation>,
    /// Files that commands have written for the learner.
    pub(super) written_files: Vec<(String, String)>,
    pub(super) external: ExternalClients,
    pub(super) etcdctl_requests: EtcdctlRequests,
    pub(super) steps: u64,
}

#[derive(Clone, Debug)]
pub(super) struct OpenRequest {
    pub(super) server: usize,
    pub(super) is_watch: bool,
    pub(super) cause: CauseId,
    /// Stored only for requests that are proxied to a kubelet or an aggregated API.
    pub(super) request: Option<Box<Request>>,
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
        &self.namespace
    }

    pub(super) fn schedule_after(&mut self, delay: SimDuration, signal: Signal) {
        self.agenda.push(self.now + delay, signal);
    }

    /// One-way latency between two machines; loopback is faster.
    pub(super) fn latency(&self, from: &str, to: &str) -> SimDuration {
        let base = self.spec.delays.network;
        if from == to {
            return SimDuration::from_micros(base / 10);
        }
        // Latency is constant per pair, so that messages arrive in order.
        let hash = from.bytes().chain(to.bytes()).fold(17_u64, |hash, byte| hash.wrapping_mul(31) ^ u64::from(byte));
        let link_delay = self.fabric.link(from).delay + self.fabric.link(to).delay;
        SimDuration::from_micros(base + hash % (base / 2 + 1)) + link_delay
    }

    /// Whether two machines are on the same side of any partition. The empty name means outside the cluster, including the load
    /// balancer.
    pub(super) fn can_reach(&self, from: &str, to: &str) -> bool {
        self.partitioned.contains(from) == self.partitioned.contains(to)
    }

    pub(super) fn record(
        &mut self,
        parent: CauseId,
        actor: &str,
        verb: &'static str,
        object: &str,
        text: &str,
    ) -> CauseId {
        let (object, text) = (object.into(), text.into());
        self.trace.record(Cause { parent, at: self.now, actor: actor.into(), verb, object, text })
    }

    pub(super) fn node_mut(&mut self, index: usize) -> &mut ClusterNode {
        Arc::make_mut(&mut self.nodes[index])
    }
}
