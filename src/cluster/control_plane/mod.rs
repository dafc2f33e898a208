//! The control plane: its nodes, the load balancer in front of the API servers, and the open
//! requests.
//!
//! Reading order: `node`, `bootstrap`, `balancer`, `transport`, `open_requests`, `etcd_link`,
//! `etcdctl`, `etcd_membership`, `etcd_data`, `static_pods`, `processes`, `problem`, `webhooks`,
//! `discovery`, `https`.

pub(crate) mod balancer;
pub(crate) mod bootstrap;
pub mod discovery;
pub(crate) mod etcd_data;
pub(crate) mod etcd_link;
pub(crate) mod etcd_membership;
pub(crate) mod etcdctl;
pub(crate) mod https;
pub(crate) mod node;
mod non_resource;
pub(crate) mod open_requests;
pub(crate) mod problem;
pub(crate) mod processes;
pub(crate) mod server_options;
pub(crate) mod static_pods;
pub(crate) mod transport;
pub(crate) mod webhooks;

use std::net::IpAddr;
use std::ops::{Index, IndexMut};

use podlab_apiserver::Stored;
use podlab_etcd::Member;
use podlab_model::version::Version;
use podlab_monitoring::ApiServices;

use crate::control_plane::balancer::Balancer;
use crate::control_plane::bootstrap::Bootstrap;
use crate::control_plane::etcd_link::EffectBuffers;
use crate::control_plane::etcdctl::EtcdctlRequests;
use crate::control_plane::node::ControlPlaneNode;
use crate::control_plane::open_requests::OpenRequests;
use crate::index::{ControlPlaneIndex, EtcdIndex, IndexVec};
use crate::networking::plugins;
use crate::nodes::hardware::control_plane_address;
use crate::spec::ClusterSpec;

#[derive(Clone)]
pub(crate) struct ControlPlane {
    pub(crate) nodes: IndexVec<ControlPlaneIndex, ControlPlaneNode>,
    pub(crate) balancer: Balancer,
    pub(crate) bootstrap: Bootstrap,
    pub(crate) api_services: ApiServices,
    pub(crate) open_requests: OpenRequests,
    pub(crate) https_clients: https::HttpsClients,
    /// `kubernetesVersion` of kubeadm's `ClusterConfiguration`.
    pub(crate) version: Version,
    pub(crate) etcd_peers: etcd_membership::Peers,
    etcd_disks: etcd_data::Disks,
    effect_buffers: EffectBuffers,
    etcdctl_requests: EtcdctlRequests,
}

impl ControlPlane {
    pub(crate) fn new(spec: &ClusterSpec) -> Self {
        Self {
            nodes: IndexVec::default(),
            balancer: Balancer::new(spec.control_planes as usize),
            bootstrap: Bootstrap::new(
                (0..spec.control_planes as usize)
                    .map(ControlPlaneIndex)
                    .map(control_plane_address)
                    .collect(),
                spec.network
                    .iter()
                    .filter_map(|network| network.plugin)
                    .flat_map(plugins::objects)
                    .chain(spec.addons.iter().flat_map(|addon| addon.objects(&spec.dns.domain)))
                    .chain(spec.users.iter().filter_map(crate::UserSpec::binding))
                    .collect(),
            ),
            api_services: ApiServices::default(),
            open_requests: OpenRequests::default(),
            https_clients: https::HttpsClients::default(),
            version: spec.release(None),
            etcd_peers: etcd_membership::Peers::new(spec.control_planes),
            etcd_disks: etcd_data::Disks::default(),
            effect_buffers: EffectBuffers::default(),
            etcdctl_requests: EtcdctlRequests::default(),
        }
    }

    /// The version of the API server that gets the next connection.
    pub(crate) fn served_version(&self) -> Version {
        self.balancer.clone().pick().map_or(self.version, |server| self[server].server_version())
    }

    pub(crate) fn find(&self, name: &str) -> Option<ControlPlaneIndex> {
        self.nodes.position(|node| *node.name == *name)
    }

    pub(crate) fn find_by_ip(&self, ip: IpAddr) -> Option<ControlPlaneIndex> {
        self.nodes.indices().find(|index| control_plane_address(*index) == ip)
    }
}

impl Index<ControlPlaneIndex> for ControlPlane {
    type Output = ControlPlaneNode;

    fn index(&self, index: ControlPlaneIndex) -> &ControlPlaneNode {
        &self.nodes[index]
    }
}

impl IndexMut<ControlPlaneIndex> for ControlPlane {
    fn index_mut(&mut self, index: ControlPlaneIndex) -> &mut ControlPlaneNode {
        &mut self.nodes[index]
    }
}

impl Index<EtcdIndex> for ControlPlane {
    type Output = Member<Stored>;

    fn index(&self, index: EtcdIndex) -> &Member<Stored> {
        &self.nodes[index.host()].etcd
    }
}

impl IndexMut<EtcdIndex> for ControlPlane {
    fn index_mut(&mut self, index: EtcdIndex) -> &mut Member<Stored> {
        &mut self.nodes[index.host()].etcd
    }
}
