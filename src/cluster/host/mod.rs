//! Administering a machine: logging in with `ssh`, and the tools that act on its packages, services
//! and control plane.
//!
//! Each tool is given the machine and what else it reads, and none knows the cluster. `link` and
//! `service_link` carry calls to them, and apply what they ask for.
//!
//! Reading order: this file, `installation`, `systemd`, `kubelet`, `journal`, `service_link`;
//! `kube_proxy`, `apt`, `kubeadm`, `link`; `sshd`, `scp`.

pub(crate) mod apt;
pub(crate) mod installation;
mod journal;
mod kube_proxy;
pub(crate) mod kubeadm;
mod kubelet;
mod link;
pub(crate) mod problem;
mod scp;
mod service_link;
pub(crate) mod sshd;
pub(crate) mod systemd;

use std::sync::Arc;

use podlab_apiserver::Status;
use podlab_engine::{SimTime, SortedMap};
use podlab_kubelet::log::Line;
use podlab_machine::data::host::HostReply;
use podlab_machine::kernel::host_system::HAIRPIN_MODE;

use crate::host::apt::Packages;
use crate::host::installation::SharedFiles;
use crate::host::journal::{Journal, Message};
use crate::host::systemd::{Service, Unit};
use crate::nodes::node::ClusterNode;

const KUBELET_CONFIGURATION: &str = "/var/lib/kubelet/config.yaml";

/// What the machines have besides their files: packages, the state of their services, and a journal.
#[derive(Clone, Debug, Default)]
pub(crate) struct Hosts {
    /// By name; only machines that differ from a fresh installation. Shared with checkpoints.
    changed: SortedMap<Arc<str>, Arc<Host>>,
    shared_files: SharedFiles,
}

#[derive(Clone, Debug)]
struct Host {
    packages: Packages,
    /// In the order of [`Unit::ALL`].
    services: [Service; 3],
    kubelet: kubelet::Process,
    journal: Journal,
}

impl Host {
    /// As it has been since the installation.
    fn new(node: &ClusterNode) -> Self {
        let installed = node.machine.host_system().kubelet.expect("installed with the machine");
        let at = installed.started_at;
        let mut host = Self {
            packages: Packages::new(node.config.version),
            services: Unit::ALL.map(|unit| Service::installed(unit, at)),
            kubelet: kubelet::Process::default(),
            journal: Journal::default(),
        };

        for unit in [Unit::Containerd, Unit::Kubelet] {
            host.journal.push(at, Message::started(unit, &host.service(unit).file));
        }
        // Of the flags that a kubelet can log, the page "Debug Services" looks for this one.
        let flag = Line::info("flags.go:64", format!("FLAG: --hairpin-mode=\"{HAIRPIN_MODE}\""));
        for line in [flag, kubelet::version_line(node.config.version), kubelet::started_line()] {
            host.log_kubelet(at, line);
        }
        host
    }

    fn service(&self, unit: Unit) -> &Service {
        &self.services[unit as usize]
    }

    fn service_mut(&mut self, unit: Unit) -> &mut Service {
        &mut self.services[unit as usize]
    }

    fn log_kubelet(&mut self, now: SimTime, line: Line) {
        let pid = self.service(Unit::Kubelet).pid;
        self.journal.push_unless_recent(now, Message::of_kubelet(pid, line));
    }
}

impl Hosts {
    fn host(&mut self, node: &ClusterNode) -> &mut Host {
        let entry = self.changed.entry(Arc::clone(&node.name));
        Arc::make_mut(entry.or_insert_with(|| Arc::new(Host::new(node))))
    }

    /// `None` for a machine that is as it was installed.
    fn find(&self, node: &ClusterNode) -> Option<&Host> {
        self.changed.get(&node.name).map(Arc::as_ref)
    }

    pub(crate) fn rotates_certificate(&self, node: &ClusterNode) -> bool {
        self.find(node).is_none_or(|host| host.kubelet.rotates_certificate)
    }

    /// What every request of a kubelet ends in, because of the kubeconfig that it has read.
    pub(crate) fn kubelet_obstacle(&self, node: &ClusterNode) -> Option<&Status> {
        self.find(node)?.kubelet.obstacle.as_ref().map(|obstacle| &obstacle.status)
    }

    pub(crate) fn log_kubelet(&mut self, node: &ClusterNode, now: SimTime, line: Line) {
        self.host(node).log_kubelet(now, line);
    }
}

fn only_modelled(usage: &str) -> HostReply {
    HostReply::failed(1, &format!("podlab models only: {usage}"))
}
