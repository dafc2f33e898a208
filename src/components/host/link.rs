//! The one channel from a machine's tools to the cluster around it.
//!
//! It is a trait, because a request takes effect at once: `systemctl restart` has stopped the old
//! kubelet before it starts the new one, and that writes to the journal as it starts.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_kubelet::{KubeletConfig, KubeletConfiguration};
use podlab_machine::data::etcd::Call;
use podlab_model::version::Version;
use podlab_model::{Object, ObjectKey};
use podlab_network::Network;

use crate::component::ComponentName;
use crate::node::NodeRef;
use crate::state::{Hosts, System};
use crate::systemd::Unit;

/// What one machine can see.
pub trait View {
    fn now(&self) -> SimTime;
    fn hosts(&self) -> &Hosts;

    /// The machine itself.
    fn node(&self) -> NodeRef<'_>;
    /// Whether the process of a component runs on the machine.
    fn runs(&self, component: ComponentName) -> bool;
    /// What the scenario says about the kubelets of the machine's pool.
    fn pool_settings(&self) -> Option<KubeletConfiguration>;

    /// All machines that have a kubelet.
    fn nodes(&self) -> Vec<NodeRef<'_>>;
    /// The address of a machine, or of the balancer.
    fn address_of(&self, name: &str) -> Option<IpAddr>;
    /// What the kube-proxies know.
    fn network(&self) -> &Network;
    fn control_plane(&self) -> ControlPlaneState;
    /// An object as etcd has it, whether the API answers or not.
    fn object(&self, key: &ObjectKey) -> Option<Object>;
}

/// What one machine can change.
pub trait Link: View {
    /// The machine itself.
    fn system(&mut self) -> System<'_>;

    fn request(&mut self, request: Request);

    /// Proposes a change of members to etcd's leader, and does not wait for it.
    ///
    /// # Errors
    /// What etcd's client says if it reaches no leader, or if that refuses.
    fn change_etcd_members(&mut self, call: &Call) -> Result<(), String>;
}

/// What only the cluster can do for a machine.
#[derive(Debug)]
pub enum Request {
    /// Starts a fresh kubelet, which recovers the running containers from its machine.
    StartKubelet(Box<KubeletConfig>),
    StartProxy,
    StartRuntime,
    Stop(Unit),
    /// kube-proxy has not come back with the machine.
    LoseProxy,
    /// The kubelet has read its certificate and found it expired.
    LoadKubeletCertificate,
    /// Asks for [`on_restart_due`](crate::services::on_restart_due) at this time.
    RestartAt(Unit, SimTime),
    ShutDownAfter(SimDuration),
    PowerOnAfter(SimDuration),

    /// The machine has got a manifest of the control plane.
    InstallControlPlane,
    /// Stops the four static Pods for good, and lets the machine forget its etcd member.
    UninstallControlPlane,
    /// The next etcd that starts without data on the machine begins a new cluster.
    FoundCluster,
    RemovePods,
    /// Sets [`ControlPlaneState::version`].
    SetVersion(Version),
    /// The API server itself replaces this object.
    Update(Object),
}

/// What kubeadm finds out by asking the API, etcd and the container runtime.
pub struct ControlPlaneState {
    /// `kubernetesVersion` of the `ClusterConfiguration`.
    pub version: Version,
    /// Why the API cannot be read.
    pub api_error: Option<String>,
    /// In the order of the [`Blueprint`](crate::blueprint::Blueprint).
    pub servers: Vec<ServerState>,
    /// The voters first.
    pub etcd: Vec<EtcdMember>,
}

pub struct ServerState {
    pub name: Arc<str>,
    pub address: IpAddr,
    /// Whether it has a part of the control plane.
    pub is_installed: bool,
    /// Whether the balancer sends it new connections.
    pub is_in_rotation: bool,
    /// The components that run, and have a container.
    pub running: Vec<ComponentName>,
    /// The release with which each component but etcd was last started.
    pub versions: SortedMap<ComponentName, Version>,
}

/// A member that has been added, whether it has started or not.
pub struct EtcdMember {
    pub id: u64,
    pub address: String,
    pub is_voter: bool,
    /// Whether it runs and answers the machine that asks.
    pub is_reachable: bool,
}

impl ControlPlaneState {
    pub(crate) fn installed(&self) -> impl Iterator<Item = &ServerState> {
        self.servers.iter().filter(|server| server.is_installed)
    }

    pub(crate) fn etcd_member_at(&self, address: IpAddr) -> Option<&EtcdMember> {
        self.etcd.iter().find(|member| member.address == address.to_string())
    }
}
