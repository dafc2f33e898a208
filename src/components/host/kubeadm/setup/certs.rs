//! `kubeadm certs` and `kubeadm kubeconfig`. They need only the files of the machine.
//!
//! Source: `cmd/certs.go`, `cmd/kubeconfig.go`, `phases/certs/renewal/manager.go`.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;

use podlab_engine::{SimDuration, SimTime, go_parse};
use podlab_machine::cri::Certificate;
use podlab_machine::fs::path;
use podlab_model::age::human_duration;
use podlab_model::yaml;

use super::configuration::span;
use super::documents::notes_on_certificates;
use super::stored;
use super::workflow::{Attempt, Failure, Workflow};
use crate::kubeadm::table;
use crate::node::{NodeMut, NodeRef};
use crate::pki::files::{ADMIN_CONF, AUTHORITIES, Authority, CA, LEAVES, Leaf};
use crate::pki::{YEAR, kubeconfig, loading, unix_seconds, x509};

/// Takes the file of `--config`, or else looks at the cluster, which need not answer. Source:
/// `getInternalCfg`.
fn configure(workflow: &mut Workflow<'_>, prefix: &str) -> Attempt {
    workflow.configure_for_files()?;
    let flags = &workflow.run.arguments.flags;
    let file = flags.kubeconfig.get().unwrap_or(ADMIN_CONF);
    let file = path::absolute(&workflow.run.launch.folder, file);
    if flags.config.non_empty().is_some() || workflow.node().read_file(&file).is_none() {
        return Ok(());
    }

    stored::announce(workflow, prefix);
    let certificate = workflow.node().read_certificate(&file);
    let is_expired = certificate.is_some_and(|it| it.valid.1 < unix_seconds(workflow.now()));
    if is_expired || workflow.link.control_plane().api_error.is_some() {
        workflow.say(&format!(
            "[{prefix}] Error reading configuration from the Cluster. Falling back to default configuration"
        ));
    } else {
        workflow.complain(&notes_on_certificates(&*workflow.link));
    }
    workflow.say("");
    Ok(())
}

pub(super) fn check_expiration(workflow: &mut Workflow<'_>) -> Attempt {
    if let Some(format) = workflow.run.arguments.flags.output.get().filter(|it| *it != "text") {
        let text = format!("kubeadm certs check-expiration --output={format} is not modelled");
        return Err(Failure::NotModelled(text));
    }
    configure(workflow, "check-expiration")?;

    let (node, now) = (workflow.node(), workflow.now());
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
    workflow.print(&table(&text));
    Ok(())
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
    x509::from_pem(&pem).ok_or_else(|| {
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

pub(super) fn renew(workflow: &mut Workflow<'_>) -> Attempt {
    let words = workflow.run.arguments.words[2..].to_vec();
    let names = ["all"].into_iter().chain(LEAVES.iter().map(|leaf| leaf.name));
    let names: Vec<String> = names.map(str::to_owned).collect();
    let name = match &words[..] {
        [name] if names.contains(name) => name,
        _ => return workflow.refuse_incomplete("kubeadm certs renew", &words, &names),
    };
    configure(workflow, "renew")?;

    let now = workflow.now();
    for leaf in LEAVES.iter().filter(|leaf| name == "all" || name == leaf.name) {
        let line = if workflow.node().read_file(leaf.file).is_none() {
            format!("MISSING! {}", leaf.about)
        } else if renew_one(&mut workflow.node_mut(), leaf, now)? {
            format!("{} renewed", leaf.about)
        } else {
            let base = loading::base_name(leaf.authority.file);
            format!("Detected external {base}, {} can't be renewed", leaf.about)
        };
        workflow.say(&line);
    }

    if name == "all" {
        workflow.say(
            "\nDone renewing certificates. You must restart the kube-apiserver, kube-controller-manager, \
             kube-scheduler and etcd, so that they can use the new certificates.",
        );
    }
    Ok(())
}

pub(super) fn print_kubeconfig(workflow: &mut Workflow<'_>) -> Attempt {
    let flags = workflow.run.arguments.flags.clone();
    let name = flags.client_name.get();
    let name = name.ok_or_else(|| "required flag(s) \"client-name\" not set".to_owned())?;

    // Without a file kubeadm does not know the endpoint of the cluster, and names this machine.
    workflow.configure_for_files()?;
    if workflow.run.configuration.endpoint().is_none() {
        workflow.refuse_other_address()?;
    }

    let seconds = validity_period(workflow);
    loading::check_pair(workflow.node(), CA.file).map_err(|why| {
        format!("couldn't create a kubeconfig; the CA files couldn't be loaded: {why}")
    })?;

    let server = workflow.endpoint_url();
    let text = if let Some(token) = flags.token.non_empty() {
        workflow.kubeconfig_for(&server, |it| it.with_credentials(name, &json!({"token": token})))
    } else {
        let subject = subject_to_sign(workflow.node(), name, &flags.org.split())?;
        let certificate = workflow.client_certificate(&subject, seconds)?;
        workflow.kubeconfig_for(&server, |it| it.with_certificate(&certificate))
    };
    workflow.say(&text);
    Ok(())
}

/// In seconds.
fn validity_period(workflow: &mut Workflow<'_>) -> i64 {
    let Some(flag) = workflow.run.arguments.setting("validity-period") else { return YEAR };
    let seconds = go_parse::duration(&flag.value).expect("it has been checked") / 1_000_000_000;
    if seconds > YEAR {
        let text = format!(
            "WARNING: the specified certificate validity period {} is longer than the default \
             duration 8760h0m0s, this may increase security risks.",
            span(&flag.value)
        );
        workflow.log('W', "kubeconfig.go:94", &text);
    }
    seconds
}

fn subject_to_sign(node: NodeRef<'_>, name: &str, groups: &[&str]) -> Result<String, Failure> {
    let context = format!("failure while creating {name} client certificate");
    if name.is_empty() {
        return Err(format!("{context}: must specify a CommonName").into());
    }
    loading::check_signing_key(node, CA).map_err(|why| why.behind(&context))?;

    // A subject is kept as one text, in which these would begin another part.
    if let Some(odd) = groups
        .iter()
        .chain([&name])
        .find(|it| [", ", " + O=", "CN="].iter().any(|mark| it.contains(mark)))
    {
        return Err(Failure::NotModelled(format!(
            "the name {odd:?} in a certificate is not modelled"
        )));
    }
    let organizations: String = groups.iter().map(|group| format!("O={group}, ")).collect();
    Ok(format!("{organizations}CN={name}"))
}
