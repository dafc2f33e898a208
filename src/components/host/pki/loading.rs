//! Reads the certificates and keys of a machine as kubeadm does, with its errors.
//!
//! Source: `util/pkiutil/pki_helpers.go` and `phases/certs/certs.go` of kubeadm.

use podlab_engine::SimTime;
use podlab_machine::cri::Certificate;
use podlab_x509::{ExtensionValue, PrivateKey, PublicKey, oid};

use super::files::{Authority, LEAVES, Leaf};
use super::{unix_seconds, x509};
use crate::kubeadm::setup::workflow::{Attempt, Failure};
use crate::node::NodeRef;

pub(crate) const PKI: &str = "/etc/kubernetes/pki";

/// `etcd/server` for `/etc/kubernetes/pki/etcd/server.crt`.
pub(crate) fn base_name(file: &str) -> &str {
    file.trim_start_matches(PKI).trim_start_matches('/').trim_end_matches(".crt")
}

pub(crate) fn key_file(certificate_file: &str) -> String {
    certificate_file.replace(".crt", ".key")
}

pub(super) fn read(node: NodeRef<'_>, file: &str) -> Result<String, String> {
    node.read_file(file).ok_or_else(|| format!("open {file}: no such file or directory"))
}

pub(crate) fn certificate(node: NodeRef<'_>, file: &str) -> Result<Certificate, String> {
    let found = read(node, file).and_then(|_| {
        node.read_certificate(file).ok_or_else(|| {
            format!(
                "error reading {file}: data does not contain any valid RSA or ECDSA certificates"
            )
        })
    });
    found.map_err(|why| format!("couldn't load the certificate file {file}: {why}"))
}

/// All certificates of a file, with their keys and signatures.
pub(crate) fn chain(node: NodeRef<'_>, file: &str) -> Vec<podlab_x509::Certificate> {
    podlab_x509::Certificate::all_in(node.read_file(file).unwrap_or_default().as_bytes())
}

fn may_sign(certificate: &podlab_x509::Certificate) -> bool {
    let constraints = certificate.fields.extension(oid::BASIC_CONSTRAINTS);
    matches!(constraints, Some(ExtensionValue::BasicConstraints { is_authority: true, .. }))
}

/// Whether the machine has the certificate of an authority that may sign others.
pub(crate) fn is_authority(node: NodeRef<'_>, authority: &Authority) -> bool {
    chain(node, authority.file).first().is_some_and(may_sign)
}

/// Fails unless the certificate is valid, and its authority has signed it, itself or through others
/// in the same file. A name proves nothing: the authorities of all clusters have the same. Source:
/// `VerifyCertChain`.
pub(crate) fn verify(node: NodeRef<'_>, leaf: &Leaf, now: SimTime) -> Result<(), String> {
    const UNKNOWN: &str = "x509: certificate signed by unknown authority";
    let root = chain(node, leaf.authority.file).into_iter().next().ok_or(UNKNOWN)?;
    let mut others = chain(node, leaf.file);

    // Each round takes one certificate out of the list, beginning with the leaf.
    let mut position = (!others.is_empty()).then_some(0);
    while let Some(index) = position {
        let certificate = others.remove(index);
        check_period(&certificate, now)?;
        if certificate == root || may_sign(&root) && certificate.is_issued_by(&root) {
            return check_period(&root, now);
        }
        position = others.iter().position(|it| may_sign(it) && certificate.is_issued_by(it));
    }
    Err(UNKNOWN.to_owned())
}

fn check_period(certificate: &podlab_x509::Certificate, now: SimTime) -> Result<(), String> {
    let now = unix_seconds(now);
    let (side, bound) = match &certificate.fields {
        fields if now < fields.not_before => ("before", fields.not_before),
        fields if now > fields.not_after => ("after", fields.not_after),
        _ => return Ok(()),
    };
    Err(format!(
        "x509: certificate has expired or is not yet valid: current time {} is {side} {}",
        x509::timestamp(now),
        x509::timestamp(bound)
    ))
}

/// The error is that of client-go's `PrivateKeyFromFile`.
pub(crate) fn check_key_file(node: NodeRef<'_>, file: &str) -> Result<(), String> {
    match PrivateKey::from_pem(read(node, file)?.as_bytes()) {
        Some(_) => Ok(()),
        None => Err(format!(
            "error reading private key file {file}: data does not contain a valid RSA or ECDSA \
             private key"
        )),
    }
}

pub(crate) fn check_key(node: NodeRef<'_>, file: &str) -> Result<(), String> {
    check_key_file(node, file)
        .map_err(|why| format!("couldn't load the private key file {file}: {why}"))
}

pub(crate) fn check_public_key(node: NodeRef<'_>, file: &str) -> Result<(), String> {
    let found = read(node, file).and_then(|text| {
        PublicKey::from_pem(text.as_bytes()).map(drop).ok_or_else(|| {
            format!(
                "error reading public key file {file}: data does not contain any valid RSA or ECDSA \
                 public keys"
            )
        })
    });
    found.map_err(|why| format!("couldn't load the public key file {file}: {why}"))
}

/// Source: `TryLoadCertAndKeyFromDisk`.
pub(crate) fn check_pair(node: NodeRef<'_>, file: &str) -> Result<(), String> {
    certificate(node, file).map_err(|why| format!("failed to load certificate: {why}"))?;
    check_key(node, &key_file(file)).map_err(|why| format!("failed to load key: {why}"))
}

/// Whether an authority can sign. Source: `LoadCertificateAuthority`.
pub(crate) fn check_signer(node: NodeRef<'_>, authority: &Authority) -> Result<(), String> {
    let base = base_name(authority.file);
    if node.read_file(authority.file).or(node.read_file(&key_file(authority.file))).is_none() {
        return Err(format!("couldn't load {base} certificate authority from {PKI}"));
    }
    check_pair(node, authority.file)
        .map_err(|why| format!("failure loading {base} certificate authority: {why}"))?;
    if !is_authority(node, authority) {
        return Err(format!("{base} certificate is not a certificate authority"));
    }
    Ok(())
}

/// For an authority that is about to sign, and whose files can be loaded.
pub(crate) fn check_signing_key(node: NodeRef<'_>, authority: &Authority) -> Attempt {
    let file = key_file(authority.file);
    let key = PrivateKey::from_pem(read(node, &file)?.as_bytes()).map(|key| key.public());
    if chain(node, authority.file).first().map(|it| &it.fields.key) != key.as_ref() {
        return Err("x509: provided PrivateKey doesn't match parent's PublicKey".to_owned().into());
    }

    let own = x509::KEY_FILES.into_iter().find(|(known, _)| *known == file);
    if own.map(|(_, own)| own.private().public()) != key {
        return Err(Failure::NotModelled(format!(
            "an authority of your own is not modelled; kubeadm signs only with the key that podlab \
             has put into {file}"
        )));
    }
    Ok(())
}

/// How kubeadm's errors call an authority, or a certificate that an external one has to have signed.
fn title(name: &str) -> Option<&'static str> {
    Some(match name {
        "ca" => "CA",
        "front-proxy-ca" => "front-proxy CA",
        "etcd-ca" => "etcd CA",
        "apiserver" => "API server",
        "apiserver-kubelet-client" => "API server kubelet client",
        "front-proxy-client" => "front-proxy client",
        "apiserver-etcd-client" => "apiserver etcd client",
        "etcd-server" => "etcd server",
        "etcd-peer" => "etcd peer",
        "etcd-healthcheck-client" => "etcd health-check client",
        _ => return None,
    })
}

/// Source: `validateCACert`.
pub(crate) fn check_authority(node: NodeRef<'_>, authority: &Authority) -> Result<(), String> {
    let title = title(authority.name).expect("all three have one");
    certificate(node, authority.file)
        .map_err(|why| format!("failure loading certificate for {title}: {why}"))?;
    if is_authority(node, authority) {
        return Ok(());
    }
    Err(format!("certificate {title} is not a CA"))
}

/// Whether the machine has the certificate of an authority, and not its key.
pub(crate) fn is_external(node: NodeRef<'_>, authority: &Authority) -> bool {
    check_authority(node, authority).is_ok() && node.read_file(&key_file(authority.file)).is_none()
}

/// What an external authority has signed must be there. Source: `UsingExternalCA` and its like.
pub(crate) fn check_external(
    node: NodeRef<'_>,
    authority: &Authority,
    now: SimTime,
) -> Result<(), String> {
    let is_own = |leaf: &&Leaf| leaf.authority.name == authority.name;
    for leaf in LEAVES.iter().filter(is_own) {
        let Some(title) = title(leaf.name) else { continue };
        check_signed(node, leaf, title, now)?;
    }
    Ok(())
}

/// Source: `validateSignedCertWithCA`.
pub(crate) fn check_signed(
    node: NodeRef<'_>,
    leaf: &Leaf,
    title: &str,
    now: SimTime,
) -> Result<(), String> {
    check_key(node, &key_file(leaf.file))
        .map_err(|why| format!("failure loading key for {}: {why}", base_name(leaf.file)))?;
    certificate(node, leaf.file)
        .map_err(|why| format!("failure loading certificate for {title}: {why}"))?;
    verify(node, leaf, now)
        .map_err(|why| format!("certificate {title} is not signed by corresponding CA: {why}"))
}
