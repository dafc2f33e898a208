//! Machines that are no part of the cluster: those that a scenario leaves bare, and those that have
//! been reset.

use std::sync::Arc;

use serde_json::Value;

use podlab_machine::Machine;
use podlab_machine::fs::{Directory, Node, path};
use podlab_model::version::Version;
use podlab_model::{Kind, Object};

use super::init::SUPER_ADMIN_CONF;
use super::kubelet::BOOTSTRAP_CONF;
use super::{fields, kubelet_config, objects};
use crate::link::{Link, Request, View};
use crate::manifests::DATA_DIR;
use crate::node::NodeRef;
use crate::pki::files::{ADMIN_CONF, KUBELET_CONF, MANAGER_CONF, SCHEDULER_CONF};
use crate::state::Hosts;
use crate::systemd::Unit;
use crate::{balancer, services};

/// What `kubeadm reset` empties, and what it deletes.
pub(super) const CLEARED_FOLDERS: [&str; 3] =
    ["/etc/kubernetes/manifests", "/var/lib/kubelet", fields::PKI];
pub(super) const KUBECONFIGS: [&str; 6] =
    [ADMIN_CONF, SUPER_ADMIN_CONF, KUBELET_CONF, BOOTSTRAP_CONF, MANAGER_CONF, SCHEDULER_CONF];

/// A machine on which `kubeadm init` or `kubeadm join` has still to be run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BareMachine {
    /// Why the last of them has failed there, or is still trying.
    pub error: Option<Arc<str>>,
}

/// Returns whether there was anything in it.
pub(super) fn clear_folder(machine: &mut Machine, folder: &str) -> bool {
    match machine.host_files_mut().get_mut(&path::parts("/", folder)) {
        Some(Node::Directory(content)) if !content.is_empty() => {
            *content = Directory::default();
            true
        }
        _ => false,
    }
}

impl Hosts {
    /// `None` for a machine whose kubelet has been set up.
    #[must_use]
    pub fn bare_machine(&self, node: NodeRef<'_>) -> Option<BareMachine> {
        let host = self.find(node).filter(|host| host.is_bare)?;
        Some(BareMachine { error: host.setup_error.clone() })
    }
}

/// Undoes the installation of a machine that a scenario leaves to the learner.
pub fn uninstall(link: &mut dyn Link) {
    services::stop(link, Unit::Kubelet);
    for leftover in [DATA_DIR, fields::PKI, "/root/.kube"] {
        link.system().node.remove(leftover);
    }
    make_bare(link);

    if is_server(link) {
        link.system().node.machine.remove_all_images();
    }
}

/// Removes kubeadm's files from a machine whose kubelet is stopped.
pub(super) fn make_bare(link: &mut dyn Link) {
    link.system().host().is_bare = true;
    let mut node = link.system().node;
    for folder in CLEARED_FOLDERS {
        clear_folder(node.machine, folder);
    }
    for file in KUBECONFIGS {
        node.remove(file);
    }

    if is_server(link) {
        link.request(Request::UninstallControlPlane);

        // From now on it is kubeadm that marks the Node, as on a real cluster.
        let config = Arc::make_mut(link.system().node.config);
        config.labels.remove("node-role.kubernetes.io/control-plane");
        config.taints.clear();
    }
}

fn is_server(view: &dyn View) -> bool {
    view.hosts().blueprint.server_named(view.node().name).is_some()
}

/// What `kubeadm init` on the machine `first` would have left in the cluster that podlab has built.
#[must_use]
pub fn kubeadm_objects(hosts: &Hosts, first: NodeRef<'_>, version: Version) -> Vec<Object> {
    let mut cluster = fields::cluster_defaults(version, &hosts.blueprint.dns_domain);
    cluster["controlPlaneEndpoint"] = balancer::URL.trim_start_matches("https://").into();
    cluster["networking"]["podSubnet"] = hosts.blueprint.pod_subnet.to_string().into();

    let kubelet = kubelet_config::of_cluster(first, &Value::Null);

    let mut all = objects::cluster_configuration(&cluster);
    all.extend(objects::kubelet_configuration(&kubelet, false));
    all.extend(objects::joining_rules().into_iter().flat_map(|rule| rule.objects));
    all.extend(objects::cluster_info(balancer::URL, &String::from_utf8_lossy(&hosts.authority)));
    all.into_iter().map(to_object).collect()
}

fn to_object(value: Value) -> Object {
    let kind = value["apiVersion"].as_str().zip(value["kind"].as_str());
    let kind =
        kind.and_then(|(version, name)| Kind::from_gvk(version, name)).expect("it is built in");
    Object::from_value(kind, value, &mut Vec::new()).expect("podlab has written it")
}
