//! The objects that a cluster has besides those of `bootstrap_objects` and of its specification:
//! the defaults of flow control, and what kubeadm leaves.

use podlab_apiserver::flow_control;
use podlab_host::kubeadm::setup::{bare, objects};
use podlab_model::{Kind, Object};

use crate::addon::Addon;
use crate::state::Cluster;

/// For a cluster that is being booted.
pub(crate) fn install(cluster: &mut Cluster) {
    install_flow_control(cluster);
    // On bare machines, the learner's `kubeadm init` creates its objects.
    if cluster.spec.is_bare() {
        return;
    }

    let kind = Kind::ClusterRoleBinding;
    let administrators = Object::from_value(kind, objects::administrators(), &mut Vec::new());
    let mut all = vec![administrators.expect("podlab has written it")];
    // The others are there for the kubelets, and are made from the settings of the first one.
    if let Some(first) = cluster.nodes.first() {
        let version = cluster.control_plane.version;
        all.extend(bare::kubeadm_objects(&cluster.hosts, first.view(), version));
    }
    cluster.control_plane.bootstrap.install(all, cluster.seed);
}

/// The add-on has objects of the same names, which turn flow control on.
pub(super) fn install_flow_control(cluster: &mut Cluster) {
    if !cluster.spec.addons.contains(&Addon::FlowControl) {
        let defaults = flow_control::default_objects().iter().cloned();
        cluster.control_plane.bootstrap.install(defaults, cluster.seed);
    }
}
