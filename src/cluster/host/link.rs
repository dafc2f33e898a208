//! The cluster as the tools of one machine see it, and what it does when they ask.

use std::net::IpAddr;
use std::ops::Deref;
use std::sync::Arc;

use podlab_apiserver::server::CauseVerb;
use podlab_engine::{CauseId, SimDuration, SimTime};
use podlab_host::link::{ControlPlaneState, Link, Request, ServerState, View};
use podlab_host::node::NodeRef;
use podlab_host::problem::ServiceProblem;
use podlab_host::services;
use podlab_host::state::{Hosts, System};
use podlab_host::systemd::Unit;
use podlab_kubelet::config::STATIC_POD_PATH;
use podlab_kubelet::{Kubelet, KubeletConfig, KubeletConfiguration};
use podlab_machine::data::etcd::Call;
use podlab_model::{Object, ObjectKey};
use podlab_network::Network;

use crate::control_plane::static_pods::COMPONENTS;
use crate::fault::{ComponentName, Fault};
use crate::index::{ControlPlaneIndex, NodeIndex};
use crate::input::Input;
use crate::signal::Signal;
use crate::state::Cluster;

const ONLY_SERVERS: &str = "kubeadm has checked that the machine is no worker";

/// `C` is `&Cluster` for a [`View`], and `&mut Cluster` for a [`Link`].
pub(crate) struct HostLink<C> {
    cluster: C,
    node: NodeIndex,
    /// Of everything that is requested.
    cause: CauseId,
}

impl Cluster {
    pub(crate) fn host_link(&mut self, node: NodeIndex, cause: CauseId) -> HostLink<&mut Self> {
        HostLink { cluster: self, node, cause }
    }

    /// What keeps a service of a machine from its work. `None` if nothing does, or there is none.
    #[must_use]
    pub fn service_problem(&self, machine: &str, unit: Unit) -> Option<ServiceProblem> {
        let node = self.nodes.find(machine)?;
        services::problem(&HostLink { cluster: self, node, cause: CauseId::NONE }, unit)
    }

    /// Stands for inotify.
    pub(crate) fn notice_changed_files(&mut self, node: NodeIndex) {
        self.check_manifests(node);
        self.notice_network_file(node, CauseId::NONE);
        if let Some(server) = self.control_plane_of(node) {
            self.pki.load_serving(server, &self.nodes[node]);
        }
    }
}

impl<C: Deref<Target = Cluster>> View for HostLink<C> {
    fn now(&self) -> SimTime {
        self.cluster.now
    }

    fn hosts(&self) -> &Hosts {
        &self.cluster.hosts
    }

    fn node(&self) -> NodeRef<'_> {
        self.cluster.nodes[self.node].view()
    }

    fn runs(&self, component: ComponentName) -> bool {
        let Cluster { actors, nodes, control_plane, .. } = &*self.cluster;
        if component == ComponentName::Kubelet {
            return actors[nodes[self.node].actor].is_up;
        }
        self.server().is_some_and(|host| control_plane[host].is_up(component, actors))
    }

    fn pool_settings(&self) -> Option<KubeletConfiguration> {
        let name = self.node().name;
        self.cluster.spec.pools().find(|pool| pool.names().any(|own| own == **name))?.kubelet
    }

    fn nodes(&self) -> Vec<NodeRef<'_>> {
        self.cluster.nodes.iter().map(|node| node.view()).collect()
    }

    fn address_of(&self, name: &str) -> Option<IpAddr> {
        self.cluster.router().address_of(name)
    }

    fn network(&self) -> &Network {
        &self.cluster.networking.services
    }

    fn object(&self, key: &ObjectKey) -> Option<Object> {
        self.cluster.object(key)
    }

    fn control_plane(&self) -> ControlPlaneState {
        let Cluster { control_plane, networking, pki, now, .. } = &*self.cluster;
        let etcd = self.cluster.etcd_summary();
        let api_error = match control_plane.nodes.position(|host| host.is_server_running()) {
            None => Some("dial tcp balancer:6443: connect: connection refused".to_owned()),
            Some(_) if !etcd.has_quorum() => Some("etcdserver: request timed out".to_owned()),
            Some(server) => pki.serving_error(server, *now),
        };

        ControlPlaneState {
            version: control_plane.version,
            api_error,
            servers: control_plane.nodes.indices().map(|host| self.server_state(host)).collect(),
            etcd: control_plane.etcd_members(&etcd, self.node().name, &networking.fabric),
        }
    }
}

impl<C: Deref<Target = Cluster>> HostLink<C> {
    /// `None` for a worker.
    fn server(&self) -> Option<ControlPlaneIndex> {
        self.cluster.control_plane_of(self.node)
    }

    fn server_state(&self, index: ControlPlaneIndex) -> ServerState {
        let Cluster { actors, nodes, control_plane, .. } = &*self.cluster;
        let host = &control_plane[index];
        let running = COMPONENTS.into_iter().filter(|component| {
            host.is_up(*component, actors) && nodes.find_component(&host.name, *component).is_some()
        });

        ServerState {
            name: Arc::clone(&host.name),
            address: host.address,
            is_installed: host.is_installed,
            is_in_rotation: control_plane.is_in_rotation(index),
            running: running.collect(),
            versions: host.static_pods.versions().collect(),
        }
    }
}

impl Link for HostLink<&mut Cluster> {
    fn system(&mut self) -> System<'_> {
        let Cluster { hosts, nodes, now, .. } = &mut *self.cluster;
        System { hosts, node: nodes[self.node].view_mut(), now: *now }
    }

    fn request(&mut self, request: Request) {
        let Self { node, cause, .. } = *self;
        let name = Arc::clone(self.node().name);
        let server = self.server();
        let cluster = &mut *self.cluster;

        match request {
            Request::StartKubelet(config) => self.start_kubelet(*config),
            Request::StartProxy => cluster.networking.services.start_proxy(&name),
            Request::StartRuntime => {
                if cluster.actors[cluster.nodes[node].actor].is_up {
                    cluster.with_kubelet(node, cause, Kubelet::regain_runtime);
                }
            }
            Request::Stop(unit) => self.stop(unit),
            Request::LoseProxy => cluster.networking.services.stop_proxy(&name, cluster.now),
            Request::LoadKubeletCertificate => {
                let actor = cluster.nodes[node].actor;
                cluster.pki.load_client(&mut cluster.actors[actor], &cluster.nodes);
            }
            Request::RestartAt(unit, at) => {
                cluster.schedule_after(at.since(cluster.now), Signal::ServiceRestart { node, unit })
            }
            Request::ShutDownAfter(delay) => {
                self.schedule_fault(delay, Fault::NodeShutdown { node: name.to_string() })
            }
            Request::PowerOnAfter(delay) => {
                self.schedule_fault(delay, Fault::NodeUp { node: name.to_string() })
            }

            Request::InstallControlPlane => {
                cluster.control_plane[server.expect(ONLY_SERVERS)].is_installed = true
            }
            Request::UninstallControlPlane => {
                cluster.uninstall_control_plane(server.expect(ONLY_SERVERS), cause)
            }
            Request::FoundCluster => {
                cluster.control_plane.allow_new_etcd(server.expect(ONLY_SERVERS))
            }
            Request::RemovePods => cluster.machines().remove_pods(node, cause),
            Request::SetVersion(version) => cluster.control_plane.version = version,
            Request::Update(object) => cluster.transport().update_as_api_server(object),
        }
    }

    fn change_etcd_members(&mut self, call: &Call) -> Result<(), String> {
        self.cluster.change_etcd_members(self.server().expect(ONLY_SERVERS), call)
    }
}

impl HostLink<&mut Cluster> {
    fn start_kubelet(&mut self, mut config: KubeletConfig) {
        let cluster = &mut *self.cluster;
        cluster.notice_network_file(self.node, CauseId::NONE);

        let node = &mut cluster.nodes[self.node];
        config.network = node.config.network.clone();
        let has_usual_manifests = config.static_pod_path == STATIC_POD_PATH;
        node.kubelet = Kubelet::new(config);

        // Only a later incarnation reads its certificate.
        let id = node.actor;
        if cluster.actors[id].incarnation == 0 {
            cluster.actors[id].stop();
        }
        cluster.on_start(id, cluster.actors[id].incarnation);
        if !has_usual_manifests {
            cluster.sync_components_with_manifests(self.node);
        }
    }

    fn stop(&mut self, unit: Unit) {
        let cluster = &mut *self.cluster;
        let node = &mut cluster.nodes[self.node];
        let name = Arc::clone(&node.name);
        let kubelet = node.actor;

        match unit {
            Unit::Kubelet => cluster.transport().stop_actor(kubelet),
            Unit::KubeProxy => cluster.networking.services.stop_proxy(&name, cluster.now),
            Unit::Containerd => {
                let socket = cluster.hosts.runtime_socket(node.view());
                node.kubelet.lose_runtime(socket, cluster.now);
            }
        }
        cluster.record(self.cause, unit.name(), CauseVerb::Stop.as_str(), &name, "");
    }

    fn schedule_fault(&mut self, delay: SimDuration, fault: Fault) {
        self.cluster.schedule_after(delay, Signal::Input(Box::new(Input::Fault(fault))));
    }
}
