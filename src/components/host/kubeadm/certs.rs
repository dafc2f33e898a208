//! `kubeadm certs` and `kubeadm kubeconfig`. They need only the files of the machine.

use podlab_engine::{SimDuration, SimTime};
use podlab_model::age::human_duration;

use super::setup::arguments::Arguments;
use super::table;
use crate::node::{NodeMut, NodeRef};
use crate::pki::files::{AUTHORITIES, Authority, CA, LEAVES};
use crate::pki::{unix_seconds, x509};

pub(super) fn check_expiration(node: NodeRef<'_>, now: SimTime) -> String {
    let leaves: String = LEAVES
        .iter()
        .map(|leaf| row(node, now, leaf.name, leaf.file, &format!("{}\tno", leaf.authority.name)))
        .collect();
    let authorities: String = AUTHORITIES
        .iter()
        .map(|authority| row(node, now, authority.name, authority.file, "no"))
        .collect();

    table(&format!(
        "CERTIFICATE\tEXPIRES\tRESIDUAL TIME\tCERTIFICATE AUTHORITY\tEXTERNALLY MANAGED\n{leaves}\n\
         CERTIFICATE AUTHORITY\tEXPIRES\tRESIDUAL TIME\tEXTERNALLY MANAGED\n{authorities}"
    ))
}

/// A line of the table; `rest` has the cells after the time that is left.
fn row(node: NodeRef<'_>, now: SimTime, name: &str, file: &str, rest: &str) -> String {
    let Some(certificate) = node.read_certificate(file) else {
        return format!("!MISSING! {name}\t\t\t\n");
    };
    let left = u64::try_from(certificate.valid.1 - unix_seconds(now) - 1);
    let left = left.map_or_else(
        |_| "<invalid>".to_owned(),
        |left| human_duration(SimDuration::from_secs(left)),
    );
    format!(
        "{name}\t{}\t{left}\t{rest}\n",
        x509::timestamp(certificate.valid.1).strftime("%b %d, %Y %H:%M UTC")
    )
}

fn check_authority(node: NodeRef<'_>, authority: &Authority) -> Result<(), String> {
    match node.read_certificate(authority.file) {
        Some(_) => Ok(()),
        None => Err(format!("couldn't load the certificate file {}", authority.file)),
    }
}

pub(super) fn renew(node: &mut NodeMut<'_>, name: &str, now: SimTime) -> Result<String, String> {
    let mut text = String::new();
    for leaf in LEAVES.iter().filter(|leaf| name == "all" || name == leaf.name) {
        if node.view().read_certificate(leaf.file).is_none() {
            text += &format!("MISSING! {}\n", leaf.about);
            continue;
        }

        check_authority(node.view(), leaf.authority)?;
        node.issue_certificate(leaf, now);
        text += &format!("{} renewed\n", leaf.about);
    }

    if name == "all" {
        text += "\nDone renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler \
                 and etcd, so that they can use the new certificates.\n";
    }
    if text.is_empty() {
        Err(format!("unknown command {name:?} for \"kubeadm certs renew\""))
    } else {
        Ok(text)
    }
}

pub(super) fn user_kubeconfig(
    node: NodeRef<'_>,
    arguments: &Arguments,
    now: SimTime,
) -> Result<String, String> {
    let name =
        arguments.flags.client_name.get().ok_or("required flag(s) \"client-name\" not set")?;
    check_authority(node, CA)?;
    // A worker has only the certificate.
    let key = CA.file.replace(".crt", ".key");
    if node.read_file(&key).is_none() {
        return Err(format!(
            "couldn't create a kubeconfig; the CA files couldn't be loaded: failed to load key: \
             couldn't load the private key file {key}: open {key}: no such file or directory"
        ));
    }

    let subject: Vec<String> = arguments
        .flags
        .org
        .split()
        .iter()
        .map(|group| format!("O={group}"))
        .chain([format!("CN={name}")])
        .collect();
    Ok(node.kubeconfig_with(&CA.issue(&subject.join(", "), unix_seconds(now))))
}
