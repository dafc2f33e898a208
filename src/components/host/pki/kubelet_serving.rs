//! The files of a kubelet's self-signed serving certificate.
//!
//! Source: `InitializeTLS` in `cmd/kubelet/app/server.go`.

use podlab_engine::SimTime;
use podlab_x509::kubeadm::Key;
use podlab_x509::kubelet::self_signed;
use podlab_x509::{KeyPairError, check_key_pair};

use super::loading::read;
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

/// A file of the pair that the kubelet cannot load, with Go's error.
pub(crate) struct Unusable {
    pub file: &'static str,
    pub error: String,
}

/// A pair that does not exist passes, since [`ensure`] will make it.
/// Source: `loadCertKeyPair` in `apiserver/pkg/server/dynamiccertificates`.
pub(crate) fn check_contents(node: NodeRef<'_>) -> Result<(), Unusable> {
    if !has(node, CERTIFICATE) {
        return Ok(());
    }

    let (certificate, key) = (contents(node, CERTIFICATE)?, contents(node, KEY)?);
    check_key_pair(certificate.as_bytes(), key.as_bytes()).map(drop).map_err(|error| {
        let file = match error {
            KeyPairError::NoCertificate
            | KeyPairError::KeyAsCertificate
            | KeyPairError::MalformedCertificate => CERTIFICATE,
            _ => KEY,
        };
        Unusable { file, error: error.to_string() }
    })
}

fn contents(node: NodeRef<'_>, file: &'static str) -> Result<String, Unusable> {
    let text = read(node, file).map_err(|error| Unusable { file, error })?;
    if text.is_empty() {
        let name = format!("kubelet-server-cert-files::{CERTIFICATE}::{KEY}");
        return Err(Unusable { file, error: format!("missing content for serving cert {name:?}") });
    }
    Ok(text)
}

fn has(node: NodeRef<'_>, file: &str) -> bool {
    node.machine.host_files().follow(file).is_some()
}
