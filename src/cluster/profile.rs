//! The cluster of another playground: its machines' names and addresses, its add-ons, and the learner
//! as root on its control plane.

use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use podlab_machine::fs::{File, Node, path};
use podlab_model::Object;
use podlab_network::Plugin;

use crate::addon::{self, Addon};
use crate::control_plane::balancer;
use crate::index::{ControlPlaneIndex, NodeIndex};
use crate::networking::connection_path::API_PORT;
use crate::spec::{ClusterSpec, NetworkSpec, NodePool, SpecError};
use crate::state::Cluster;

pub(crate) const CONTROL_PLANE: &str = "controlplane";
/// The names that kubeadm gives the cluster and the administrator's context.
pub(crate) const CLUSTER: &str = "kubernetes";
pub(crate) const CONTEXT: &str = "kubernetes-admin@kubernetes";

/// Their names have two digits.
const WORKERS_MAX: u64 = 99;
/// Scripts put a port in the place of `PORT` to get a link for the learner.
const HOST_ADDRESS: &str = "http://localhost:PORT\n";
const UPLINK: &str = "enp1s0";
const ADDONS: [Addon; 3] = [Addon::CoreDns, Addon::KubeProxy, Addon::FlowControl];
const KUBECONFIGS: [&str; 3] = [
    "/etc/kubernetes/admin.conf",
    "/etc/kubernetes/super-admin.conf",
    "/etc/kubernetes/kubelet.conf",
];

/// A playground whose cluster podlab can imitate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Profile {
    /// Killercoda's kubeadm clusters. The learner is root on `controlplane`, which is untainted if
    /// there is no worker; the workers are `node01`, `node02` and so on. It has Calico, CoreDNS,
    /// kube-proxy as Pods, the default StorageClass `local-path`, and placeholders for unknown images.
    Killercoda,
}

impl Profile {
    /// The control plane is machine 0.
    pub(crate) fn address(self, machine: u32) -> IpAddr {
        let subnet = u8::try_from(machine + 1).expect("the spec has been checked");
        match self {
            Self::Killercoda => Ipv4Addr::new(172, 30, subnet, 2).into(),
        }
    }

    /// The machines of pools that have the default name are numbered in the playground's way.
    pub(crate) fn workers(self, pools: &[NodePool]) -> Vec<NodePool> {
        let unnamed = NodePool::default().name;
        let mut numbers = 1..=WORKERS_MAX;
        let mut workers = Vec::new();

        for pool in pools {
            if pool.name != unnamed {
                workers.push(pool.clone());
                continue;
            }
            for number in numbers.by_ref().take(pool.count as usize) {
                let name = match self {
                    Self::Killercoda => format!("node{number:02}"),
                };
                workers.push(NodePool { name, count: 1, ..pool.clone() });
            }
        }
        workers
    }

    /// What it has besides its add-ons.
    #[must_use]
    pub fn objects(self) -> Vec<Object> {
        let mut objects = match self {
            Self::Killercoda => addon::parse_manifest(addon::LOCAL_PATH),
        };
        for object in &mut objects {
            if let Object::StorageClass(class) = object {
                let annotations = &mut Arc::make_mut(class).metadata.annotations;
                let key = podlab_model::well_known::DEFAULT_STORAGE_CLASS_ANNOTATION;
                annotations.get_or_insert_default().insert(key.into(), "true".into());
            }
        }
        objects
    }
}

impl ClusterSpec {
    pub(crate) fn check_profile(&self) -> Result<(), SpecError> {
        let why = if self.profile.is_none() {
            return Ok(());
        } else if self.control_planes != 1 || !self.control_plane_nodes {
            "it has one control plane node; leave out controlPlanes and controlPlaneNodes"
        } else if self.hall.is_some() {
            "it has no hall; leave one of them out"
        } else if self.worker_count() > WORKERS_MAX {
            "it has at most 99 workers"
        } else {
            return Ok(());
        };
        Err(SpecError::Profile(why))
    }

    pub fn add_defaults_of_profile(&mut self) {
        if self.profile.is_none() {
            return;
        }
        self.stand_in_images = true;
        if self.is_bare() {
            return;
        }

        self.network.get_or_insert(NetworkSpec { plugin: Some(Plugin::Calico), mtu: None });
        for addon in ADDONS {
            if !self.addons.contains(&addon) {
                self.addons.push(addon);
            }
        }
    }

    /// Where kubeconfigs point.
    pub(crate) fn server_url(&self) -> String {
        match self.profile {
            Some(_) => {
                format!("https://{}:{API_PORT}", self.control_plane_address(ControlPlaneIndex(0)))
            }
            None => balancer::URL.to_owned(),
        }
    }
}

impl Cluster {
    /// Writes the playground's files, and seats the learner on the control plane.
    pub(crate) fn set_up_profile(&mut self) {
        if self.spec.profile.is_none() {
            return;
        }

        let entries =
            self.nodes.iter().map(|node| format!("{} {}\n", node.config.address, node.name));
        let hosts = format!("127.0.0.1 localhost\n{}", entries.collect::<String>());
        let server = self.spec.server_url();

        for index in self.nodes.indices() {
            let node = &mut self.nodes[index];
            node.machine.host_system_mut().uplink = Some(UPLINK);
            for file in KUBECONFIGS {
                if let Some(text) = node.read_file(file) {
                    node.write_file(file, &text.replace(balancer::URL, &server), self.now);
                }
            }

            let file = |text: &str| Node::File(File::new(text, 0o644));

            for (name, entry) in
                [("/etc/hosts", file(&hosts)), ("/etc/killercoda/host", file(HOST_ADDRESS))]
            {
                let root = node.machine.host_files_mut();
                root.put(&path::parts("/", name), entry).expect("only folders are above");
            }
        }

        self.move_workstation_to(NodeIndex(0));
        if !self.spec.is_bare() {
            self.kubeconfig_file().install();
        }
    }
}
