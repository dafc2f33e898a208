//! A control plane node: etcd, kube-apiserver, kube-scheduler and kube-controller-manager on one
//! machine.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_apiserver::{ApiServer, Stored};
use podlab_controllers::ControllerManager;
use podlab_engine::SimTime;
use podlab_etcd::Member;
use podlab_host::subnet::{NODE_LENGTH, Subnet};
use podlab_model::version::Version;
use podlab_scheduler::Scheduler;

use crate::actor::{ActorId, Actors};
use crate::control_plane::installation::Installation;
use crate::control_plane::launch::failure::Blame;
use crate::control_plane::server_files::AuditSink;
use crate::control_plane::static_pods::StaticPods;
use crate::fault::ComponentName;
use crate::index::ControlPlaneIndex;
use crate::spec::ClusterSpec;

#[derive(Clone)]
pub struct ControlPlaneNode {
    pub name: Arc<str>,
    pub(crate) address: IpAddr,
    pub etcd: Member<Stored>,
    pub server: ApiServer,
    pub scheduler: (ActorId, Scheduler),
    pub manager: (ActorId, ControllerManager),
    pub(crate) is_installed: bool,
    /// Whether the machine has power.
    pub is_on: bool,
    /// Whether etcd is meant to run.
    pub etcd_is_up: bool,
    /// Whether kube-apiserver is meant to run.
    pub server_is_up: bool,
    /// Incremented when the API server stops, which invalidates its connections.
    pub server_incarnation: u32,
    /// The earliest scheduled wake-up of etcd.
    pub etcd_wake_at: Option<SimTime>,
    /// The earliest scheduled wake-up of the API server.
    pub server_wake_at: Option<SimTime>,
    /// The Raft group of its etcd member. A restore begins a new one.
    pub(crate) etcd_group: u64,
    pub(crate) static_pods: StaticPods,
    pub(crate) audit_sink: AuditSink,
}

impl ControlPlaneNode {
    /// False until kubeadm has written a manifest on a bare machine, and again after its `reset`.
    #[must_use]
    pub fn is_installed(&self) -> bool {
        self.is_installed
    }

    #[must_use]
    pub fn server_version(&self) -> Version {
        self.static_pods.version(ComponentName::KubeApiserver)
    }

    #[must_use]
    pub fn is_etcd_running(&self) -> bool {
        self.is_on && self.etcd_is_up
    }

    #[must_use]
    pub fn is_server_running(&self) -> bool {
        self.is_on && self.server_is_up
    }

    /// etcd's data directory on the machine; `None` without a manifest that can be read.
    #[must_use]
    pub fn etcd_data_dir(&self) -> Option<String> {
        Some(self.static_pods.pod(ComponentName::Etcd)?.ok()?.data_dir())
    }

    /// The manifest that kubeadm would write for a component of this machine.
    #[must_use]
    pub fn kubeadm_manifest(&self, component: ComponentName, spec: &ClusterSpec) -> String {
        self.installation(spec).manifest(component).text
    }

    /// What keeps a component from working, if its start has failed.
    #[must_use]
    pub fn blame(&self, component: ComponentName) -> Option<&Blame> {
        self.static_pods.failures().get(&component).map(|failure| &failure.blame)
    }

    pub(crate) fn installation<'a>(&self, spec: &'a ClusterSpec) -> Installation<'a> {
        let index = spec.control_plane_names().position(|name| name == *self.name);
        let host = ControlPlaneIndex(index.expect("the machines are those of the specification"));
        Installation { host, version: self.server_version(), spec }
    }

    /// The range that the controller manager divides among the nodes; `None` if it leaves that to
    /// the network plugin.
    pub(crate) fn pod_subnet(&self) -> Option<Subnet> {
        let pod = self.static_pods.pod(ComponentName::KubeControllerManager)?.ok()?;
        pod.flag("allocate-node-cidrs").filter(|value| *value != "false")?;
        Subnet::parse(pod.flag("cluster-cidr")?).filter(|subnet| subnet.length <= NODE_LENGTH)
    }

    /// The actor of the scheduler or the controller manager, which alone are clients of the API.
    pub(crate) fn actor_of(&self, component: ComponentName) -> ActorId {
        match component {
            ComponentName::KubeScheduler => self.scheduler.0,
            ComponentName::KubeControllerManager => self.manager.0,
            _ => unreachable!("only these two static Pods are clients of the API"),
        }
    }

    pub(crate) fn is_up(&self, component: ComponentName, actors: &Actors) -> bool {
        match component {
            ComponentName::Etcd => self.etcd_is_up,
            ComponentName::KubeApiserver => self.server_is_up,
            _ => actors[self.actor_of(component)].is_up,
        }
    }
}
