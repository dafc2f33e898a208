//! The state that all parts of a kubelet share, and the `Scope` with which they use it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use podlab_client::{CallId, Ctx, EventType, Informer, Recorder, Timer};
use podlab_engine::{CauseId, SimDuration, SimTime, VecMap};
use podlab_machine::{
    ContainerId, DnsConfig, ExecId, Machine, PullId, SandboxId, SocketId, VolumePlugins,
};
use podlab_model::core::{Node, ObjectReference};
use podlab_model::{Kind, Pod};

use crate::config::{KubeletConfig, NodeNetwork};
use crate::container::service_env::ServiceEnvCache;
use crate::container::slot::ContainerSlot;
use crate::eviction::Pressure;
use crate::image::gc::ImageGc;
use crate::log::Line;
use crate::node::ipam::Ipam;
use crate::object_cache::ObjectCache;
use crate::pod::pleg::Pleg;
use crate::probe::ProbeKind;
use crate::probe::control_plane::Components;
use crate::probe::redirect::Redirect;
use crate::resources::admission::Room;
use crate::resources::cpu_manager::CpuManager;
use crate::runtime::Outage;
use crate::server::streams::{StreamId, Streams};

/// The timers of a kubelet.
pub mod purpose {
    /// Something is due for a Pod. The timer has the number of the Pod.
    pub const POD: u16 = 1;
    pub(crate) const PLEG: u16 = 2;
    pub(crate) const LEASE: u16 = 3;
    pub(crate) const NODE_STATUS: u16 = 4;
    /// A probe is due or has timed out.
    pub(crate) const PROBE: u16 = 5;
    pub(crate) const FOLLOW: u16 = 6;
    pub(crate) const SHUTDOWN: u16 = 7;
    pub(crate) const CSI_NODE: u16 = 8;
    /// Pods that have held back their first status must report it.
    pub(crate) const FIRST_STATUS: u16 = 9;
}

/// Identifies a Pod within its kubelet.
pub type PodNumber = u64;

/// The purpose of a request, to find out what its outcome belongs to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Call {
    Node,
    CsiNode,
    Lease,
    Status(PodNumber),
    Delete(PodNumber),
    Mirror(PodNumber),
}

/// Who started a command or connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Requester {
    /// With the index of the container's slot, as for a hook.
    Probe(PodNumber, usize, ProbeKind),
    Hook(PodNumber, usize),
    /// A user, with `kubectl exec`.
    Session(StreamId),
}

/// Which Pod or requester each object of the container runtime belongs to.
#[derive(Clone, Debug, Default)]
pub struct Owners {
    pub sandboxes: VecMap<SandboxId, PodNumber>,
    pub containers: VecMap<ContainerId, PodNumber>,
    pub pulls: VecMap<PullId, PodNumber>,
    pub execs: BTreeMap<ExecId, Requester>,
    pub sockets: BTreeMap<SocketId, Requester>,
}

/// What all parts of a kubelet share.
#[derive(Clone, Debug)]
pub struct Shared {
    pub config: Arc<KubeletConfig>,
    pub recorder: Recorder,
    pub ipam: Ipam,
    /// All Services, for environment variables.
    pub services: Informer,
    pub service_env: ServiceEnvCache,
    pub node: Informer,
    /// The Node in the store of `node`.
    pub own_node: Option<Arc<Node>>,
    /// The DNS configuration of the newest sandbox, which the next one shares if it is equal.
    pub last_dns: Option<Arc<DnsConfig>>,
    /// Secrets, claims, volumes and other objects that its Pods refer to.
    pub objects: ObjectCache,
    /// The requests that wait for their answers.
    pub calls: VecMap<CallId, Call>,
    pub owners: Owners,
    pub pleg: Pleg,
    pub streams: Streams,
    /// Pods with a pending resize.
    pub resizes: BTreeSet<PodNumber>,
    /// Pods that hold back their first status, each with its deadline.
    pub silent: VecMap<PodNumber, SimTime>,
    /// Volumes with a device were mounted or unmounted, so the Node status must be updated.
    pub disks_changed: bool,
    /// Set to the default, which holds nothing, when the requests of a Pod change.
    pub room: Room,
    pub network: NodeNetwork,
    pub cpus: CpuManager,
    pub pressure: Pressure,
    /// The machine is being shut down. New Pods are rejected.
    pub is_shutting_down: bool,
    /// `Some` while the container runtime does not answer.
    pub(crate) outage: Option<Box<Outage>>,
    /// What the journal has not taken yet.
    pub(crate) log: Vec<Line>,
    pub(crate) control_plane: Components,
    /// The requests of probes that follow a redirect.
    pub(crate) redirects: VecMap<SocketId, Redirect>,
    pub(crate) image_gc: ImageGc,
}

/// What a part of the kubelet can use during one call.
pub struct Scope<'a, 'c> {
    pub shared: &'a mut Shared,
    pub machine: &'a mut Machine,
    pub volumes: &'a mut dyn VolumePlugins,
    pub ctx: &'a mut Ctx<'c>,
}

impl Scope<'_, '_> {
    #[must_use]
    pub fn now(&self) -> SimTime {
        self.ctx.now
    }

    #[must_use]
    pub(crate) fn cause(&self) -> CauseId {
        self.ctx.cause
    }

    #[must_use]
    pub(crate) fn node_name(&self) -> Arc<str> {
        Arc::clone(&self.shared.config.node)
    }

    /// The Node as last read.
    #[must_use]
    pub fn node(&self) -> Option<&Arc<Node>> {
        self.shared.own_node.as_ref()
    }

    /// Wakes the worker of a Pod at `at`.
    pub(crate) fn wake(&mut self, number: PodNumber, at: SimTime) {
        let span = at.since(self.ctx.now);
        self.ctx.timer(span, Timer::new(purpose::POD, number));
    }

    /// Adds up to a half, as `wait.Jitter(…, 0.5)`.
    pub(crate) fn jittered(&mut self, span: SimDuration) -> SimDuration {
        self.ctx.random.jitter(span, 50)
    }

    pub(crate) fn pod_event(
        &mut self,
        pod: &Arc<Pod>,
        event_type: EventType,
        reason: &str,
        message: impl AsRef<str>,
    ) {
        self.shared.recorder.pod_event(self.ctx, (pod, ""), event_type, reason, message.as_ref());
    }

    /// An event about a field of a Pod, such as `spec.containers{web}`.
    pub(crate) fn field_event(
        &mut self,
        pod: &Arc<Pod>,
        field: String,
        event_type: EventType,
        reason: &str,
        message: impl AsRef<str>,
    ) {
        self.shared.recorder.pod_event(
            self.ctx,
            (pod, &field),
            event_type,
            reason,
            message.as_ref(),
        );
    }

    /// An event about a container of a Pod.
    pub(crate) fn container_event(
        &mut self,
        pod: &Arc<Pod>,
        slot: &ContainerSlot,
        event_type: EventType,
        reason: &str,
        message: impl AsRef<str>,
    ) {
        self.field_event(pod, slot.field_path(pod), event_type, reason, message);
    }

    /// An event about the Node. The kubelet uses the name of the Node as its UID.
    pub(crate) fn node_event(
        &mut self,
        event_type: EventType,
        reason: &str,
        message: impl AsRef<str>,
    ) {
        // Checked early, to save building the reference.
        if !self.ctx.writes_events(event_type) {
            return;
        }
        let node = self.node_name().to_string();
        let about = ObjectReference {
            api_version: Some("v1".to_owned()),
            kind: Some(Kind::Node.name().to_owned()),
            name: Some(node.clone()),
            uid: Some(node),
            ..ObjectReference::default()
        };
        self.shared.recorder.event_about(self.ctx, about, event_type, reason, message);
    }
}
