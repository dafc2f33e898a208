//! `kubeadm certs` and `kubeadm kubeconfig`. They need only the files of the machine.
//!
//! Source: `cmd/certs.go`, `cmd/kubeconfig.go`, `phases/certs/renewal/manager.go`.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::cri::Certificate;
use podlab_model::age::human_duration;
use podlab_model::yaml;

use super::setup::arguments::Arguments;
use super::setup::workflow::{Attempt, Failure};
use super::table;
use crate::balancer::API_PORT;
use crate::node::{NodeMut, NodeRef};
use crate::pki::files::{AUTHORITIES, Authority, CA, LEAVES, Leaf};
use crate::pki::{kubeconfig, loading, unix_seconds, x509};

pub(super) fn check_expiration(node: NodeRef<'_>, now: SimTime) -> Result<String, String> {
    let mut text =
        "CERTIFICATE\tEXPIRES\tRESIDUAL TIME\tCERTIFICATE AUTHORITY\tEXTERNALLY MANAGED\n"
            .to_owned();
    for Leaf { name, file, authority, .. } in &LEAVES {
        text += &match cells(node, now, file, authority)? {
            Some((end, external)) => format!("{name}\t{end}\t{}\t{external}\n", authority.name),
            None => format!("!MISSING! {name}\t\t\t\t\n"),
        };
    }

    text += "\nCERTIFICATE AUTHORITY\tEXPIRES\tRESIDUAL TIME\tEXTERNALLY MANAGED\n";
    for authority in AUTHORITIES {
        text += &match cells(node, now, authority.file, authority)? {
            Some((end, external)) => format!("{}\t{end}\t{external}\n", authority.name),
            None => format!("!MISSING! {}\t\t\t\n", authority.name),
        };
    }
    Ok(table(&text))
}

/// The two cells about the end of a certificate, and the last one. `None` if the file is missing.
fn cells(
    node: NodeRef<'_>,
    now: SimTime,
    file: &str,
    authority: &Authority,
) -> Result<Option<(String, &'static str)>, String> {
    if node.read_file(file).is_none() {
        return Ok(None);
    }
    let external = if is_external(node, authority, now)? { "yes" } else { "no" };
    let end = read(node, file)?.valid.1;

    let left = u64::try_from(end - unix_seconds(now) - 1).map_or_else(
        |_| "<invalid>".to_owned(),
        |left| human_duration(SimDuration::from_secs(left)),
    );
    let date = x509::timestamp(end).strftime("%b %d, %Y %H:%M UTC").to_string();
    Ok(Some((format!("{date}\t{left}"), external)))
}

/// Source: `phases/certs/renewal/readwriter.go`.
fn read(node: NodeRef<'_>, file: &str) -> Result<Certificate, String> {
    if !file.ends_with(".crt") {
        return read_embedded(node, file);
    }
    node.read_certificate(file).ok_or_else(|| {
        let why = match node.read_file(file) {
            None => format!("open {file}: no such file or directory"),
            Some(_) => format!(
                "error reading {file}: data does not contain any valid RSA or ECDSA certificates"
            ),
        };
        format!("failed to load existing certificate {}: {why}", loading::base_name(file))
    })
}

/// The client certificate of the current context of a kubeconfig.
fn read_embedded(node: NodeRef<'_>, file: &str) -> Result<Certificate, String> {
    let mut document = kubeconfig::load(node, file)
        .map_err(|why| format!("failed to load kubeConfig file {file}: {why}"))?;
    let mut embedded = |what: &str, field: &str, owner: &str| {
        let settings = kubeconfig::current(&mut document, what)
            .map_err(|why| format!("invalid kubeConfig file {file}: {why}"))?;
        let data = settings[field].as_str().filter(|data| !data.is_empty()).ok_or_else(|| {
            format!("kubeConfig file {file} does not have an embedded {owner} certificate")
        })?;
        STANDARD
            .decode(data)
            .map_err(|_| format!("failed to load kubeConfig file {file}: illegal base64 data"))
    };

    embedded("cluster", "certificate-authority-data", "server")?;
    let pem = embedded("user", "client-certificate-data", "client")?;
    Certificate::parse_chain(&pem).into_iter().next().ok_or_else(|| {
        format!(
            "kubeConfig file {file} does not contain a valid client certificate: data does not \
             contain any valid RSA or ECDSA certificates"
        )
    })
}

/// Source: `IsExternallyManaged`.
fn is_external(node: NodeRef<'_>, authority: &Authority, now: SimTime) -> Result<bool, String> {
    let is_external = loading::is_external(node, authority);
    let checked = match is_external {
        true => loading::check_external(node, authority, now),
        false => loading::check_authority(node, authority),
    };
    checked.map(|()| is_external).map_err(|why| {
        let base = loading::base_name(authority.file);
        format!("Error checking external CA condition for {base} certificate authority: {why}")
    })
}

/// Returns false if the key of its authority is kept elsewhere.
pub(super) fn renew_one(
    node: &mut NodeMut<'_>,
    leaf: &Leaf,
    now: SimTime,
) -> Result<bool, Failure> {
    if is_external(node.view(), leaf.authority, now)? {
        return Ok(false);
    }
    let old = read(node.view(), leaf.file)?;
    loading::check_signer(node.view(), leaf.authority)?;
    loading::check_signing_key(node.view(), leaf.authority)
        .map_err(|why| why.behind(&format!("failed to renew certificate {}", leaf.name)))?;

    let renewed = leaf.authority.issue(&old.subject, unix_seconds(now));
    let renewed = Certificate { names: old.names, ..renewed };
    if leaf.file.ends_with(".crt") {
        node.write_pair(leaf.file, &renewed, now);
    } else {
        let mut document = kubeconfig::load(node.view(), leaf.file)?;
        let authority = loading::chain(node.view(), CA.file).remove(0).to_pem();
        kubeconfig::replace_pair(&mut document, &renewed, &authority)?;
        node.write_file(leaf.file, &yaml::write(&document), now);
    }
    Ok(true)
}

/// `text` gets the lines about the certificates before the first error.
pub(super) fn renew(
    node: &mut NodeMut<'_>,
    name: &str,
    now: SimTime,
    text: &mut String,
) -> Attempt {
    for leaf in LEAVES.iter().filter(|leaf| name == "all" || name == leaf.name) {
        *text += &if node.view().read_file(leaf.file).is_none() {
            format!("MISSING! {}\n", leaf.about)
        } else if renew_one(node, leaf, now)? {
            format!("{} renewed\n", leaf.about)
        } else {
            let base = loading::base_name(leaf.authority.file);
            format!("Detected external {base}, {} can't be renewed\n", leaf.about)
        };
    }

    if name == "all" {
        *text += "\nDone renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler \
                 and etcd, so that they can use the new certificates.\n";
    }
    if text.is_empty() {
        return Err(format!("unknown command {name:?} for \"kubeadm certs renew\"").into());
    }
    Ok(())
}

pub(super) fn user_kubeconfig(
    node: NodeRef<'_>,
    arguments: &Arguments,
    now: SimTime,
) -> Result<String, Failure> {
    let name = arguments.flags.client_name.get();
    let name = name.ok_or_else(|| "required flag(s) \"client-name\" not set".to_owned())?;
    loading::check_pair(node, CA.file).map_err(|why| {
        format!("couldn't create a kubeconfig; the CA files couldn't be loaded: {why}")
    })?;

    let context = format!("failure while creating {name} client certificate");
    if name.is_empty() {
        return Err(format!("{context}: must specify a CommonName").into());
    }
    loading::check_signing_key(node, CA).map_err(|why| why.behind(&context))?;

    // A subject is kept as one text, in which these would begin another part.
    let groups = arguments.flags.org.split();
    if let Some(odd) =
        groups.iter().chain([&name]).find(|it| it.contains(", ") || it.contains("CN="))
    {
        return Err(Failure::NotModelled(format!(
            "the name {odd:?} in a certificate is not modelled"
        )));
    }
    let subject: String = groups.iter().map(|group| format!("O={group}, ")).collect();
    let certificate = CA.issue(&format!("{subject}CN={name}"), unix_seconds(now));

    // Without a configuration file kubeadm does not know the endpoint of the cluster.
    let server = format!("https://{}:{API_PORT}", node.config.address);
    let authority = node.read_file(CA.file).unwrap_or_default();
    Ok(kubeconfig::Target::new(&server, &authority).with_certificate(&certificate) + "\n")
}
