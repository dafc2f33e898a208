//! Administering a machine: logging in with `ssh`, and the tools that act on its packages, kubelet
//! and control plane.
//!
//! Reading order: `ssh`, `scp`, `systemd`, `kube_proxy`, `apt`, `kubeadm`.

mod apt;
mod kube_proxy;
mod kubeadm;
mod scp;
pub(crate) mod ssh;
mod systemd;

use std::collections::{BTreeMap, VecDeque};

use podlab_engine::{CauseId, SimDuration};
use podlab_machine::cri::{HttpResponse, OutgoingResult};
use podlab_machine::data::host::{HostCall, HostReply};

use crate::actor::ActorId;
use crate::control_plane::etcd_data::DATA_DIR;
use crate::index::NodeIndex;
use crate::networking::traffic::Origin;
use crate::spec::NodePool;
use crate::state::Cluster;

/// What a tool takes for each stage; also how often kubeadm looks at a component that it waits for.
const STAGE_TIME: SimDuration = SimDuration::from_millis(500);

#[derive(Clone, Debug, Default)]
pub(crate) struct Hosts {
    /// Only machines that differ from a fresh installation.
    changed: BTreeMap<NodeIndex, Host>,
    /// By the actor of the `ssh` command.
    sessions: BTreeMap<ActorId, ssh::Session>,
}

#[derive(Clone, Debug)]
struct Host {
    packages: apt::Packages,
    /// As the running kubelet has read it.
    rotates_certificate: bool,
    journal: VecDeque<String>,
}

fn only_modelled(usage: &str) -> HostReply {
    HostReply::failed(1, &format!("podlab models only: {usage}"))
}

impl Cluster {
    fn host(&mut self, node: NodeIndex) -> &mut Host {
        if !self.hosts.changed.contains_key(&node) {
            let packages = apt::Packages::new(self.nodes[node].config.version);
            let journal = VecDeque::from([self.kubelet_flags_line(node)]);
            self.hosts.changed.insert(node, Host { packages, rotates_certificate: true, journal });
        }
        self.hosts.changed.get_mut(&node).expect("inserted above")
    }

    /// Names the devices that the network plugin of a machine creates.
    pub(crate) fn install_network_devices(&mut self, node: NodeIndex) {
        if let Some(plugin) = self.networking.fabric.plugin(&self.nodes[node].name) {
            let system = self.nodes[node].machine.host_system_mut();
            (system.veth_prefix, system.bridge) = (plugin.model().host_side, plugin.model().bridge);
        }
    }

    /// What `kubeadm init` and `kubeadm join` leave on a machine, apart from the manifests.
    pub(crate) fn install_host_files(&mut self, node: NodeIndex, pool: &NodePool) {
        self.install_services(node);
        self.install_network_devices(node);
        self.install_kubelet_configuration(
            node,
            pool.kubelet.as_ref().is_none_or(|kubelet| kubelet.rotate_certificates),
        );
        self.nodes[node].install_kubelet_certificate(self.now);
        if let Some(host) = self.control_plane_of(node) {
            self.nodes[node].install_control_plane_certificates(self.now);
            self.write_etcd_data(host, node, DATA_DIR);
        }
    }

    /// Stands for inotify.
    pub(crate) fn notice_changed_files(&mut self, node: NodeIndex) {
        self.check_manifests(node);
        self.reload_serving_certificate(node);
    }

    pub(crate) fn on_host_call(
        &mut self,
        origin: Origin,
        node: NodeIndex,
        call: &HostCall,
        cause: CauseId,
    ) {
        let args: Vec<&str> = call.args.iter().map(String::as_str).collect();
        let reply = match call.tool.as_str() {
            "kubeadm" => self.kubeadm(node, &args, call),
            "systemctl" => self.systemctl(node, &args, cause),
            "journalctl" => self.journalctl(node, &args),
            "iptables" => self.iptables(node, &args),
            "iptables-save" => self.iptables_save(node, &args),
            "ipvsadm" => self.ipvsadm(node, &args),
            "kubelet" if args == ["--version"] => HostReply::done(format!(
                "Kubernetes {}\n",
                self.host(node).packages.version("kubelet")
            )),
            "kubelet" => only_modelled("kubelet --version; systemctl starts the kubelet"),
            _ => self.host(node).packages.run(&call.tool, &args),
        };
        self.notice_changed_files(node);
        let body = serde_json::to_vec(&reply).expect("plain data is valid JSON");
        self.send_result(
            origin,
            OutgoingResult::Http(HttpResponse::plain(200, Vec::new(), body.into())),
            STAGE_TIME,
        );
    }
}
