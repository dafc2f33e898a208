//! What the machines have besides their files: packages, the state of their services, and a journal.

use std::sync::Arc;

use podlab_apiserver::Status;
use podlab_engine::{Seed, SimTime, SortedMap, Stream};
use podlab_kubelet::KubeletConfiguration;
use podlab_kubelet::log::Line;
use podlab_machine::fs::File;
use podlab_machine::kernel::host_system::HAIRPIN_MODE;

use crate::apt::Packages;
use crate::balancer;
use crate::blueprint::Blueprint;
use crate::installation::SharedFiles;
use crate::journal::{Journal, Message};
use crate::kubelet;
use crate::kubelet::access::Access;
use crate::node::{NodeMut, NodeRef};
use crate::pki::files::CA;
use crate::pki::kubeconfig::Target;
use crate::pki::{unix_seconds, x509};
use crate::systemd::{Service, Systemd, Unit};

/// All machines of a cluster.
#[derive(Clone, Debug)]
pub struct Hosts {
    pub(crate) blueprint: Arc<Blueprint>,
    /// By name; only machines that differ from a fresh installation. Shared with checkpoints.
    changed: SortedMap<Arc<str>, Arc<Host>>,
    pub(crate) shared_files: SharedFiles,
    /// The certificate of the cluster's authority, in PEM.
    pub authority: Arc<[u8]>,
    /// The same on every machine but the first, and they share its bytes.
    pub(crate) kubelet_conf: File,
    /// Whether some machine is, or was, left for the learner to set up.
    pub has_bare_machines: bool,
    /// Whether somebody has made the cluster with `kubeadm init`.
    pub is_home_made: bool,
    seed: Seed,
    /// How many tokens and keys kubeadm has made.
    secrets: u64,
}

#[derive(Clone, Debug)]
pub(crate) struct Host {
    pub(crate) packages: Packages,
    /// In the order of [`Unit::ALL`].
    services: [Service; 3],
    pub(crate) kubelet: kubelet::Process,
    pub(crate) journal: Journal,
    /// No `kubeadm init` or `join` has got as far as the kubelet.
    pub(crate) is_bare: bool,
    /// Why the last `init` or `join` has failed, or is still trying.
    pub(crate) setup_error: Option<Arc<str>>,
}

/// One machine with all that it has, for changing.
pub struct System<'a> {
    pub hosts: &'a mut Hosts,
    pub node: NodeMut<'a>,
    pub now: SimTime,
}

impl<'a> System<'a> {
    pub(crate) fn host(self) -> &'a mut Host {
        self.hosts.host(self.node.view())
    }

    pub(crate) fn systemd(self) -> Systemd<'a> {
        Systemd { host: self.hosts.host(self.node.view()), node: self.node, now: self.now }
    }
}

impl Host {
    /// As it has been since the installation.
    fn new(node: NodeRef<'_>) -> Self {
        let installed = node.machine.host_system().kubelet.expect("installed with the machine");
        let at = installed.started_at;
        let mut host = Self {
            packages: Packages::new(node.config.version),
            services: Unit::ALL.map(|unit| Service::installed(unit, at)),
            kubelet: kubelet::Process::default(),
            journal: Journal::default(),
            is_bare: false,
            setup_error: None,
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

    pub(crate) fn service(&self, unit: Unit) -> &Service {
        &self.services[unit as usize]
    }

    pub(crate) fn service_mut(&mut self, unit: Unit) -> &mut Service {
        &mut self.services[unit as usize]
    }

    pub(crate) fn log_kubelet(&mut self, now: SimTime, line: Line) {
        let pid = self.service(Unit::Kubelet).pid;
        self.journal.push_unless_recent(now, Message::of_kubelet(pid, line));
    }
}

impl Hosts {
    #[must_use]
    pub fn new(blueprint: Blueprint, seed: Seed) -> Self {
        let authority = x509::to_pem(&CA.certificate(unix_seconds(blueprint.born)));
        Self {
            blueprint: Arc::new(blueprint),
            changed: SortedMap::new(),
            shared_files: SharedFiles::default(),
            kubelet_conf: File::new(
                Target::new(balancer::URL, &authority).of_joined_kubelet(),
                0o600,
            ),
            authority: authority.as_bytes().into(),
            has_bare_machines: false,
            is_home_made: false,
            seed,
            secrets: 0,
        }
    }

    /// For one token or key.
    pub(crate) fn next_random(&mut self) -> Stream {
        self.secrets += 1;
        self.seed.stream(&format!("kubeadm {}", self.secrets))
    }

    pub(crate) fn host(&mut self, node: NodeRef<'_>) -> &mut Host {
        let entry = self.changed.entry(Arc::clone(node.name));
        Arc::make_mut(entry.or_insert_with(|| Arc::new(Host::new(node))))
    }

    /// `None` for a machine that is as it was installed.
    pub(crate) fn find(&self, node: NodeRef<'_>) -> Option<&Host> {
        self.changed.get(node.name).map(Arc::as_ref)
    }

    #[must_use]
    pub fn rotates_certificate(&self, node: NodeRef<'_>) -> bool {
        self.find(node).is_none_or(|host| host.kubelet.rotates_certificate)
    }

    /// Whom the running kubelet lets use its port.
    #[must_use]
    pub fn kubelet_access(&self, node: NodeRef<'_>) -> Access {
        self.find(node).map_or_else(Access::default, |host| host.kubelet.access)
    }

    /// The configuration of the running kubelet, in JSON. `settings` are those of its pool.
    #[must_use]
    pub fn kubelet_configz(
        &self,
        node: NodeRef<'_>,
        settings: Option<&KubeletConfiguration>,
    ) -> String {
        let read = self.find(node).and_then(|host| host.kubelet.configz.clone());
        read.unwrap_or_else(|| kubelet::first_configz(node, settings))
    }

    /// What every request of a kubelet ends in, because of the kubeconfig that it has read.
    #[must_use]
    pub fn kubelet_obstacle(&self, node: NodeRef<'_>) -> Option<&Status> {
        self.find(node)?.kubelet.obstacle.as_ref().map(|obstacle| &obstacle.status)
    }

    /// The socket of the container runtime, as the running kubelet has read it.
    pub fn runtime_socket(&mut self, node: NodeRef<'_>) -> &str {
        &self.host(node).kubelet.runtime_socket
    }

    pub fn log_kubelet(&mut self, node: NodeRef<'_>, now: SimTime, line: Line) {
        self.host(node).log_kubelet(now, line);
    }
}
