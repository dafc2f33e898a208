//! The controllers that make up kube-controller-manager.

use podlab_controllers::certificate_signing::{CertificateApprover, CertificateSigner};
use podlab_controllers::{BootstrapSigner, ControllerManager, TokenCleaner};
use podlab_engine::Seed;
use podlab_host::subnet::Subnet;
use podlab_model::time::EPOCH_UNIX_SECONDS;
use podlab_storage::attach_detach::AttachDetach;
use podlab_x509::kubeadm::Authority;

use super::launch::Controllers;
use crate::boot::{manager_options, signing_key};
use crate::spec::ClusterSpec;

/// A manager with the `wanted` controllers. Nodes get their Pod addresses from `pods`, if any.
pub(crate) fn new_manager(
    spec: &ClusterSpec,
    seed: Seed,
    wanted: &Controllers,
    pods: Option<Subnet>,
) -> ControllerManager {
    let mut options = manager_options(spec);
    options.cluster_cidr = pods.map_or(options.cluster_cidr, |pods| (pods.address, pods.length));
    options.root_ca = Authority::CLUSTER.certificate(EPOCH_UNIX_SECONDS).to_pem().into();
    options.signing_key = signing_key(spec, seed);
    let mut controllers = podlab_controllers::all(&options);
    controllers.retain(|controller| pods.is_some() || controller.name() != "node-ipam-controller");
    // Defined in the storage crate, but runs in kube-controller-manager as upstream does, sharing
    // its Pod cache.
    controllers.push(Box::new(AttachDetach::default()));
    controllers.push(Box::new(CertificateSigner::new(Authority::CLUSTER)));
    controllers.push(Box::new(CertificateApprover::default()));
    controllers.push(Box::new(BootstrapSigner));
    controllers.push(Box::new(TokenCleaner));

    controllers.retain(|controller| wanted.includes(controller.name()));
    ControllerManager::with(controllers)
}
