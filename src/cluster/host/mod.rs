//! Administering a machine: logging in with `ssh`, and the tools that act on its packages, kubelet
//! and control plane.
//!
//! Each tool is given the machine and what else it reads, and none knows the cluster. `link` and
//! `ssh_link` carry calls to them, and apply what they ask for.
//!
//! Reading order: this file, `systemd`, `journal`, `kube_proxy`, `apt`, `kubeadm`, `link`; `ssh`,
//! `scp`, `sshd`, `ssh_link`.

mod apt;
mod journal;
mod kube_proxy;
mod kubeadm;
mod link;
mod scp;
pub(crate) mod ssh;
mod ssh_link;
pub(crate) mod sshd;
pub(crate) mod systemd;

use std::sync::Arc;

use podlab_engine::{SimTime, SortedMap};
use podlab_machine::data::host::HostReply;
use podlab_machine::kernel::host_system::{HAIRPIN_MODE, SystemService};
use podlab_model::yaml;

use crate::host::apt::Packages;
use crate::host::journal::Journal;
use crate::nodes::node::ClusterNode;

const KUBELET_CONFIGURATION: &str = "/var/lib/kubelet/config.yaml";

/// What the machines have besides their files: packages, and the state and journal of the kubelet's
/// service.
#[derive(Clone, Debug, Default)]
pub(crate) struct Hosts {
    /// By name; only machines that differ from a fresh installation.
    changed: SortedMap<Arc<str>, Host>,
}

#[derive(Clone, Debug)]
struct Host {
    packages: Packages,
    /// As the running kubelet has read it.
    rotates_certificate: bool,
    journal: Journal,
}

impl Host {
    fn new(node: &ClusterNode) -> Self {
        let service = node.machine.host_system().kubelet.expect("installed with the machine");
        let mut journal = Journal::default();
        // Of the flags that a kubelet logs, the page "Debug Services" looks for this one.
        let flag = format!("FLAG: --hairpin-mode=\"{HAIRPIN_MODE}\"");
        journal.push(journal::line(&node.name, service.started_at, "kubelet", &flag));

        Self { packages: Packages::new(node.config.version), rotates_certificate: true, journal }
    }
}

impl Hosts {
    fn host(&mut self, node: &ClusterNode) -> &mut Host {
        self.changed.entry(Arc::clone(&node.name)).or_insert_with(|| Host::new(node))
    }

    fn install_kubelet_configuration(
        &mut self,
        node: &mut ClusterNode,
        rotates: bool,
        now: SimTime,
    ) {
        let text = format!(
            "# podlab reads only rotateCertificates from this file.\napiVersion: kubelet.config.k8s.io/v1beta1\n\
             kind: KubeletConfiguration\nrotateCertificates: {rotates}\n"
        );
        node.write_file(KUBELET_CONFIGURATION, &text, now);
        if !rotates {
            self.host(node).rotates_certificate = false;
        }
    }

    /// A restart runs the installed package with the present configuration.
    pub(crate) fn prepare_kubelet(&mut self, node: &mut ClusterNode, now: SimTime) {
        node.machine.host_system_mut().kubelet =
            Some(SystemService { started_at: now, is_running: true });

        let text = node.read_file(KUBELET_CONFIGURATION);
        let documents = text.and_then(|text| yaml::read(KUBELET_CONFIGURATION, &text).ok());
        let host = self.host(node);
        host.rotates_certificate =
            documents.iter().flatten().any(|document| document.value["rotateCertificates"] == true);

        let version = host.packages.version("kubelet");
        Arc::make_mut(&mut node.config).version = version;
        self.log_kubelet(node, now, &format!("\"Kubelet version\" kubeletVersion=\"{version}\""));
    }

    pub(crate) fn rotates_certificate(&self, node: &ClusterNode) -> bool {
        self.changed.get(&node.name).is_none_or(|host| host.rotates_certificate)
    }

    pub(crate) fn log_kubelet(&mut self, node: &ClusterNode, now: SimTime, text: &str) {
        self.host(node).journal.push(journal::line(&node.name, now, "kubelet", text));
    }
}

fn only_modelled(usage: &str) -> HostReply {
    HostReply::failed(1, &format!("podlab models only: {usage}"))
}
