//! Machines that are no part of the cluster: those that a scenario leaves bare, and those that have
//! been reset.

use std::sync::Arc;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use podlab_apiserver::Verb;
use podlab_engine::CauseId;
use podlab_machine::fs::{Directory, Node, path};
use podlab_model::{Kind, Object};

use super::init::SUPER_ADMIN_CONF;
use super::kubelet::BOOTSTRAP_CONF;
use super::pod_network::Subnet;
use super::{fields, objects};
use crate::actor::Role;
use crate::control_plane::balancer;
use crate::control_plane::etcd_data::DATA_DIR;
use crate::fault::ComponentName;
use crate::host::installation::kubelet_configuration;
use crate::index::{ControlPlaneIndex, NodeIndex};
use crate::nodes::node::ClusterNode;
use crate::pki::files::{ADMIN_CONF, KUBELET_CONF, MANAGER_CONF, SCHEDULER_CONF};
use crate::spec::{ClusterSpec, SpecError};
use crate::state::Cluster;

/// What `kubeadm reset` empties, and what it deletes.
pub(super) const CLEARED_FOLDERS: [&str; 3] =
    ["/etc/kubernetes/manifests", "/var/lib/kubelet", fields::PKI];
pub(super) const KUBECONFIGS: [&str; 6] =
    [ADMIN_CONF, SUPER_ADMIN_CONF, KUBELET_CONF, BOOTSTRAP_CONF, MANAGER_CONF, SCHEDULER_CONF];

/// How far a machine has been set up.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Setup {
    /// It is a node of the cluster.
    #[default]
    Joined,
    /// It is ready for `kubeadm init` or `kubeadm join`.
    Prepared,
    /// Only the packages are installed: swap is on, forwarding is off, `br_netfilter` is not loaded.
    Bare,
}

impl Setup {
    pub(crate) fn is_joined(&self) -> bool {
        *self == Self::Joined
    }
}

/// A machine on which `kubeadm init` or `kubeadm join` has still to be run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BareMachine {
    /// Why the last of them has failed there, or is still trying.
    pub error: Option<Arc<str>>,
}

impl ClusterSpec {
    pub(crate) fn setup_of(&self, host: ControlPlaneIndex) -> Setup {
        let setups = &self.control_plane_setup;
        setups.get(host.0).or(setups.last()).copied().unwrap_or_default()
    }

    /// How many control plane nodes run from the start. They are the first ones.
    pub(crate) fn joined_control_planes(&self) -> usize {
        (0..self.control_planes as usize)
            .filter(|index| self.setup_of(ControlPlaneIndex(*index)).is_joined())
            .count()
    }

    /// Whether there is no cluster until somebody runs `kubeadm init`.
    #[must_use]
    pub fn is_bare(&self) -> bool {
        !self.setup_of(ControlPlaneIndex(0)).is_joined()
    }

    pub(crate) fn check_setup(&self) -> Result<(), SpecError> {
        let setups = &self.control_plane_setup;
        let why = if setups.len() > self.control_planes as usize {
            "it has more entries than there are control plane machines"
        } else if setups.windows(2).any(|pair| !pair[0].is_joined() && pair[1].is_joined()) {
            "the machines that have joined must come first"
        } else if !self.control_plane_nodes && setups.iter().any(|setup| !setup.is_joined()) {
            "kubeadm needs machines to run on; leave controlPlaneNodes on"
        } else if self.is_bare()
            && self.pools().any(|pool| pool.count > 0 && pool.setup.is_joined())
        {
            "without a control plane no worker can have joined; give each pool setup: bare or prepared"
        } else {
            return Ok(());
        };
        Err(SpecError::Setup(why))
    }
}

/// Returns whether there was anything in it.
pub(super) fn clear_folder(node: &mut ClusterNode, folder: &str) -> bool {
    match node.machine.host_files_mut().get_mut(&path::parts("/", folder)) {
        Some(Node::Directory(content)) if !content.is_empty() => {
            *content = Directory::default();
            true
        }
        _ => false,
    }
}

impl Cluster {
    /// `None` for a machine whose kubelet has been set up, and for an unknown name.
    #[must_use]
    pub fn bare_machine(&self, name: &str) -> Option<BareMachine> {
        let node = self.nodes.find(name).filter(|node| self.is_bare(*node))?;
        Some(BareMachine { error: self.installer.errors.get(&node).cloned() })
    }

    fn is_bare(&self, node: NodeIndex) -> bool {
        self.installer.bare.contains(&node)
    }

    /// Whether a process has no place in the cluster at its start.
    pub(crate) fn waits_for_kubeadm(&self, role: Role) -> bool {
        match role {
            Role::Kubelet(node) => self.is_bare(node),
            Role::Scheduler(host) | Role::ControllerManager(host) => {
                !self.control_plane[host].is_installed()
            }
            _ => self.spec.is_bare(),
        }
    }

    /// Undoes the installation of the machines that the specification leaves to the learner.
    pub(crate) fn leave_machines_bare(&mut self) {
        let spec = Arc::clone(&self.spec);
        let hosts = self.control_plane.nodes.indices().filter(|_| spec.control_plane_nodes);
        let workers =
            spec.pools().flat_map(|pool| std::iter::repeat_n(pool.setup, pool.count as usize));
        let setups: Vec<Setup> = hosts.map(|host| spec.setup_of(host)).chain(workers).collect();

        for (node, setup) in
            self.nodes.indices().zip(setups).filter(|(_, setup)| !setup.is_joined())
        {
            let name = Arc::clone(&self.nodes[node].name);
            self.stop_component(ComponentName::Kubelet, &name, CauseId::NONE);
            for leftover in [DATA_DIR, fields::PKI, "/root/.kube"] {
                self.nodes[node].machine.host_files_mut().remove(&path::parts("/", leftover));
            }
            self.make_bare(node, CauseId::NONE);
            if spec.is_bare() {
                self.networking.services.stop_proxy(&name, self.now);
            }

            let is_control_plane = self.control_plane_of(node).is_some();
            let machine = &mut self.nodes[node].machine;
            if is_control_plane {
                machine.remove_all_images();
            }
            if setup == Setup::Bare {
                machine.install_plain_system();
            }
        }

        if spec.is_bare() {
            self.remove_learners_kubeconfig();
        } else if !self.installer.bare.is_empty() {
            let objects = self.kubeadm_objects();
            self.control_plane.bootstrap.add(objects);
        }
        self.installer.has_objects = !self.installer.bare.is_empty();
    }

    pub(super) fn remove_pods_of(&mut self, node: NodeIndex, cause: CauseId) {
        let machine = &mut self.nodes[node].machine;
        let pods =
            machine.sandboxes().filter(|sandbox| !sandbox.is_login()).map(|sandbox| sandbox.id);
        for sandbox in pods.collect::<Vec<_>>() {
            machine.remove_sandbox(self.now, sandbox, cause);
        }
        self.machines().wake(node);
    }

    /// Removes kubeadm's files from a machine whose kubelet is stopped.
    pub(super) fn make_bare(&mut self, node: NodeIndex, cause: CauseId) {
        self.installer.bare.insert(node);
        for folder in CLEARED_FOLDERS {
            clear_folder(&mut self.nodes[node], folder);
        }
        for file in KUBECONFIGS {
            self.nodes[node].machine.host_files_mut().remove(&path::parts("/", file));
        }

        let Some(host) = self.control_plane_of(node) else { return };
        self.uninstall_control_plane(host, cause);

        // From now on it is kubeadm that marks the Node, as on a real cluster.
        let config = Arc::make_mut(&mut self.nodes[node].config);
        config.labels.remove("node-role.kubernetes.io/control-plane");
        config.taints.clear();
    }

    /// A cluster that podlab has built gets kubeadm's objects only when kubeadm is first used, so
    /// that the others have no more objects than they need.
    pub(super) fn publish_kubeadm_objects(&mut self) {
        if !std::mem::replace(&mut self.installer.has_objects, true) {
            for object in self.kubeadm_objects() {
                self.write_as_api_server(Verb::Create, object);
            }
        }
    }

    /// What `kubeadm init` would have left in the cluster that podlab has built.
    pub(crate) fn kubeadm_objects(&self) -> Vec<Object> {
        let mut cluster =
            fields::cluster_defaults(self.control_plane.version, &self.spec.dns.domain);
        cluster["controlPlaneEndpoint"] = balancer::URL.trim_start_matches("https://").into();
        cluster["networking"]["podSubnet"] = Subnet::of(&self.spec).to_string().into();

        let first = self.nodes.first().expect("kubeadm runs on a machine");
        let mut kubelet = kubelet_configuration(&first.config, None);
        kubelet.as_object_mut().expect("it is an object").remove("maxPods");

        let mut all = objects::cluster_configuration(&cluster);
        all.extend(objects::kubelet_configuration(&kubelet));
        all.extend(objects::joining_rules().into_iter().flat_map(|rule| rule.objects));
        all.extend(objects::cluster_info(
            balancer::URL,
            &String::from_utf8_lossy(self.pki.authority()),
        ));
        all.into_iter().map(to_object).collect()
    }

    /// The next etcd that starts without data on this machine begins a new cluster.
    pub(super) fn expect_new_cluster(&mut self, host: ControlPlaneIndex) {
        self.installer.is_home_made = true;
        self.installer.has_objects = true;
        self.allow_new_etcd(host);
    }
}

fn to_object(value: Value) -> Object {
    let kind = value["apiVersion"].as_str().zip(value["kind"].as_str());
    let kind =
        kind.and_then(|(version, name)| Kind::from_gvk(version, name)).expect("it is built in");
    Object::from_value(kind, value, &mut Vec::new()).expect("podlab has written it")
}
