//! The files of a kubelet's self-signed serving certificate.
//!
//! Source: `InitializeTLS` in `cmd/kubelet/app/server.go`.

use podlab_engine::SimTime;
use podlab_x509::kubeadm::Key;
use podlab_x509::kubelet::self_signed;

use super::unix_seconds;
use crate::node::{NodeMut, NodeRef};

pub(crate) const CERTIFICATE: &str = "/var/lib/kubelet/pki/kubelet.crt";
pub(crate) const KEY: &str = "/var/lib/kubelet/pki/kubelet.key";

/// Makes the pair unless it exists, or the kubelet asks the cluster for a certificate.
pub fn ensure(node: &mut NodeMut<'_>, now: SimTime) {
    if !node.config.settings.server_tls_bootstrap && !has(node.view(), CERTIFICATE) {
        node.write_file(CERTIFICATE, &self_signed(node.name, unix_seconds(now)), now);
        node.write_file(KEY, Key::Kubelet.pem(), now);
    }
}

/// The file whose absence keeps the kubelet from starting, because the other one is still there.
pub(crate) fn missing_half(node: NodeRef<'_>) -> Option<&'static str> {
    match (has(node, CERTIFICATE), has(node, KEY)) {
        (false, true) => Some(CERTIFICATE),
        (true, false) => Some(KEY),
        _ => None,
    }
}

fn has(node: NodeRef<'_>, file: &str) -> bool {
    node.machine.host_files().follow(file).is_some()
}
