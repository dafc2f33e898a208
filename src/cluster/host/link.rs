//! Connects the tools of a machine to the cluster: gives each what it reads, and applies what it
//! asks for.

use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration};
use podlab_machine::cri::{HttpResponse, OutgoingResult};
use podlab_machine::data::host::{HostCall, HostReply};
use podlab_model::core::Node;
use podlab_model::{Kind, ObjectKey, Resource as _};

use super::kube_proxy::KubeProxy;
use super::kubeadm::{self, Health, Kubeadm};
use super::{installation, only_modelled};
use crate::addon::Addon;
use crate::control_plane::etcd_data::{self, DATA_DIR};
use crate::control_plane::static_pods::COMPONENTS;
use crate::index::NodeIndex;
use crate::networking::hop::Origin;
use crate::networking::plugins;
use crate::node_pool::NodePool;
use crate::state::Cluster;

/// What a tool takes for each stage; also how often kubeadm looks at a component that it waits for.
const STAGE_TIME: SimDuration = SimDuration::from_millis(500);

impl Cluster {
    /// Makes a machine a node, apart from the manifests.
    pub(crate) fn install_host_files(&mut self, index: NodeIndex, pool: &NodePool) {
        self.install_packages(index);
        self.install_kubeadm_files(index, pool);
    }

    /// What a machine has before kubeadm has run. Its kubelet fails every ten seconds.
    fn install_packages(&mut self, index: NodeIndex) {
        let has_kube_proxy = !self.spec.addons.contains(&Addon::KubeProxy) && !self.spec.is_bare();
        let node = &mut self.nodes[index];
        installation::install_packages(&mut node.machine, has_kube_proxy, self.now);

        // The plugin that is built in needs no DaemonSet.
        if let Some(plugin) = self.networking.fabric.plugin(&node.name) {
            node.install_network_devices(plugin);
            plugins::write_configuration(&mut node.machine, plugin);
        }
    }

    /// What `kubeadm init` and `kubeadm join` write, apart from the manifests.
    fn install_kubeadm_files(&mut self, index: NodeIndex, pool: &NodePool) {
        let node = &mut self.nodes[index];
        self.hosts.write_kubelet_files(node, pool.kubelet.as_ref(), self.pki.authority(), self.now);
        node.install_kubelet_certificate(&self.pki, self.now);

        if let Some(host) = self.control_plane_of(index) {
            self.nodes[index].install_control_plane_certificates(self.now);
            etcd_data::write(&self.control_plane[host], &mut self.nodes[index], DATA_DIR, self.now);
        }
    }

    /// Stands for inotify.
    pub(crate) fn notice_changed_files(&mut self, node: NodeIndex) {
        self.check_manifests(node);
        self.notice_network_file(node, CauseId::NONE);
        if let Some(server) = self.control_plane_of(node) {
            self.pki.load_serving(server, &self.nodes[node]);
        }
    }

    pub(crate) fn on_host_call(
        &mut self,
        origin: Origin,
        index: NodeIndex,
        call: &HostCall,
        cause: CauseId,
    ) {
        let args: Vec<&str> = call.args.iter().map(String::as_str).collect();
        let node = &self.nodes[index];
        let proxy = KubeProxy { network: &self.networking.services, node, now: self.now };

        let reply = match call.tool.as_str() {
            "kubeadm" => self.kubeadm(index, &args, call),
            "systemctl" | "service" | "reboot" => self.control_services(index, call, cause),
            "journalctl" => self.journalctl(index, call),
            "containerd" if args == ["--version"] || args == ["-v"] => {
                let version = node.config.info.runtime.trim_start_matches("containerd://");
                HostReply::done(format!(
                    "containerd github.com/containerd/containerd/v2 {version}\n"
                ))
            }
            "containerd" => only_modelled("containerd --version; systemctl starts containerd"),
            "iptables" => proxy.iptables(&args),
            "iptables-save" => proxy.iptables_save(&args),
            "ipvsadm" => proxy.ipvsadm(&args),
            "kubelet" if args == ["--version"] => {
                let version = self.hosts.host(node).packages.version("kubelet");
                HostReply::done(format!("Kubernetes {version}\n"))
            }
            "kubelet" => only_modelled("kubelet --version; systemctl starts the kubelet"),
            _ => self.hosts.host(node).packages.run(&call.tool, &args),
        };
        self.notice_changed_files(index);

        let body = serde_json::to_vec(&reply).expect("plain data is valid JSON");
        let response = HttpResponse::plain(200, Vec::new(), body.into());
        self.timeline().send_result(origin, OutgoingResult::Http(response), STAGE_TIME);
    }

    fn kubeadm(&mut self, node: NodeIndex, args: &[&str], call: &HostCall) -> HostReply {
        if args.iter().any(|arg| matches!(*arg, "--help" | "-h" | "help")) {
            return HostReply::done(format!("The commands of this kubeadm:{}\n", kubeadm::USAGE));
        }
        let Some(options) = kubeadm::Options::parse(args) else {
            return only_modelled(kubeadm::USAGE);
        };

        let mut kubeadm = Kubeadm {
            version: self.hosts.host(&self.nodes[node]).packages.version("kubeadm"),
            health: self.health_seen_from(node),
            node,
            nodes: &mut self.nodes,
            control_planes: &self.control_plane.nodes,
            cluster_version: &mut self.control_plane.version,
            spec: &self.spec,
            now: self.now,
        };
        kubeadm.run(&options, call)
    }

    fn health_seen_from(&self, node: NodeIndex) -> Health {
        let api_error = match self.control_plane.nodes.position(|host| host.is_server_running()) {
            None => Some("dial tcp balancer:6443: connect: connection refused".to_owned()),
            Some(_) if !self.etcd_summary().has_quorum() => {
                Some("etcdserver: request timed out".to_owned())
            }
            Some(server) => self.pki.serving_error(server, self.now),
        };

        let mut not_ready: Vec<_> =
            self.control_plane.nodes.iter().map(|host| Arc::clone(&host.name)).collect();
        not_ready.retain(|name| {
            let object = self.object(&ObjectKey::new(Kind::Node, "", &**name));
            object.as_ref().and_then(Node::of).is_some_and(|node| !is_ready(node))
        });

        let mut running = Vec::new();
        if let Some(host) = self.control_plane_of(node).map(|host| &self.control_plane[host]) {
            running.extend(COMPONENTS.into_iter().filter(|component| {
                host.is_up(*component, &self.actors)
                    && self.nodes.find_component(&host.name, *component).is_some()
            }));
        }
        Health { api_error, not_ready, running }
    }
}

fn is_ready(node: &Node) -> bool {
    let mut conditions = node.status.iter().flat_map(|status| status.conditions.iter().flatten());
    conditions.any(|condition| condition.type_ == "Ready" && condition.status == "True")
}
