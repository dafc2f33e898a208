//! Actors: the processes that are API clients, with their identity, host and run state.

use podlab_apiserver::Caller;
use podlab_client::{Ctx, EffectBuffer, Identity};
use podlab_engine::{CauseId, SimDuration, SimTime, Stream, Trace};

use crate::index::{
    AddonIndex, ControlPlaneIndex, IndexVec, MetricsServerIndex, NodeIndex, StorageAddonIndex,
    TypedIndex,
};

/// Initial and maximum restart back-off. Source: the kubelet's container back-off.
const RESTART_INITIAL: SimDuration = SimDuration::from_secs(10);
const RESTART_MAX: SimDuration = SimDuration::from_secs(300);
/// Uptime after which the back-off resets. Source: the kubelet resets its back-off after 10
/// minutes.
const RESTART_RESET: SimDuration = SimDuration::from_secs(600);

/// Index of an actor; also its [`Caller`] number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ActorId(pub u32);

impl ActorId {
    #[must_use]
    pub fn caller(self) -> Caller {
        Caller(self.0)
    }
}

impl TypedIndex for ActorId {
    fn from_usize(position: usize) -> Self {
        Self(u32::try_from(position).unwrap_or(u32::MAX))
    }

    fn to_usize(self) -> usize {
        self.0 as usize
    }
}

/// What kind of process is behind an actor.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    /// kube-scheduler.
    Scheduler(ControlPlaneIndex),
    /// kube-controller-manager.
    ControllerManager(ControlPlaneIndex),
    /// A kubelet.
    Kubelet(NodeIndex),
    /// The informers of kube-proxy and DNS, shared by all nodes.
    Network,
    /// The post-start hook that creates the initial objects.
    Bootstrap,
    /// The controller of the built-in CSI driver.
    Provisioner,
    /// The controller of a CSI driver that runs in a Pod, or the snapshot controller.
    StorageAddon(StorageAddonIndex),
    /// The APIService availability controller, a part of kube-apiserver.
    ApiServices,
    /// A metrics server.
    MetricsServer(MetricsServerIndex),
    /// A load-balancer controller, ingress controller or DNS server.
    NetworkAddon(AddonIndex),
    /// The network plugin's NetworkPolicy agent, shared by all nodes.
    PolicyAgent,
    /// The client that sends the request of a fault.
    Kubectl(u64),
    /// A kubectl or helm process on a machine.
    ApiClient,
    /// An API client outside the cluster.
    External,
}

impl Role {
    /// Whether it stands for something that all machines share, and runs as long as the cluster.
    pub(crate) fn is_shared(self) -> bool {
        matches!(self, Self::Bootstrap | Self::Network | Self::Provisioner | Self::ApiServices)
    }
}

/// Every actor there ever was; one that has exited keeps its number.
pub(crate) type Actors = IndexVec<ActorId, Actor>;

/// The cluster's bookkeeping for one process.
#[derive(Clone, Debug)]
pub struct Actor {
    pub id: ActorId,
    pub role: Role,
    pub identity: Identity,
    /// Effects that the process has requested and the cluster has yet to apply.
    pub effects: EffectBuffer,
    pub random: Stream,
    pub is_up: bool,
    /// Incremented on every stop, so that messages for an earlier incarnation are dropped.
    pub incarnation: u32,
    /// The API server it is connected to.
    pub server: Option<ControlPlaneIndex>,
    /// Exits since the last stable run; determines the restart back-off.
    pub crashes: u32,
    /// Time of the latest start.
    pub started_at: SimTime,
}

impl Actor {
    /// The context passed to the component's handlers.
    pub(crate) fn context<'a>(
        &'a mut self,
        now: SimTime,
        cause: CauseId,
        trace: &'a mut Trace,
    ) -> Ctx<'a> {
        Ctx {
            now,
            cause,
            random: &mut self.random,
            trace,
            identity: &self.identity,
            desk: &mut self.effects,
        }
    }

    /// Stops the process and invalidates the messages in flight to it.
    pub(crate) fn stop(&mut self) {
        self.is_up = false;
        self.incarnation += 1;
        self.server = None;
        self.effects.take();
    }

    /// Counts an exit, and returns how long to wait before the restart.
    pub(crate) fn back_off(&mut self, now: SimTime) -> SimDuration {
        if now.since(self.started_at) >= RESTART_RESET {
            self.crashes = 0;
        }
        let backoff = (RESTART_INITIAL * (1 << self.crashes.min(5))).min(RESTART_MAX);
        self.crashes += 1;
        backoff
    }
}
