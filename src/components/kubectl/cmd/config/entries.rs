//! `kubectl config set-cluster` and `set-context`.

use super::{save, set_file, unexpected_args};
use crate::failure::Failure;
use crate::flags::{Args, Text, flags};
use crate::kubeconfig::document::Section;
use crate::kubeconfig::loading::{Files, Paths};
use crate::session::Session;

const AUTHORITY: &str = "certificate-authority";
const INSECURE: &str = "insecure-skip-tls-verify";

flags! {
    pub(crate) struct SetClusterFlags {
        args: Args,
        server: Text,
        tls_server_name: Text,
        insecure_skip_tls_verify: Option<bool>,
        certificate_authority: Text,
        embed_certs: bool,
        proxy_url: Text,
    }
}

pub(crate) fn set_cluster(
    session: &mut Session<'_>,
    files: &Files,
    flags: &SetClusterFlags,
) -> Result<(), Failure> {
    let [name] = &flags.args[..] else {
        return Err(unexpected_args(session, "set-cluster", &flags.args));
    };
    check_cluster_flags(name, flags).map_err(Failure::client)?;

    let mut new = files.merged.clone();
    let cluster = new.entry(Section::Clusters, name);
    if let Some(server) = flags.server.get() {
        cluster.set("server", server);
        cluster.set("tls-server-name", "");
    }
    if let Some(server_name) = flags.tls_server_name.get() {
        cluster.set("tls-server-name", server_name);
    }
    if let Some(url) = flags.proxy_url.get() {
        cluster.set("proxy-url", url);
    }

    // An authority and the insecure mode replace each other.
    if let Some(is_insecure) = flags.insecure_skip_tls_verify {
        cluster.set_switch(INSECURE, is_insecure);
        if is_insecure {
            cluster.refer_to(AUTHORITY, "");
        }
    }
    if let Some(path) = flags.certificate_authority.get() {
        set_file(cluster, AUTHORITY, path, flags.embed_certs, files)?;
        cluster.set_switch(INSECURE, false);
    }
    save(session, files, &new, Paths::Relative, &format!("Cluster {name:?} set."))
}

fn check_cluster_flags(name: &str, flags: &SetClusterFlags) -> Result<(), &'static str> {
    let has_authority = flags.certificate_authority.non_empty().is_some();
    if name.is_empty() {
        Err("you must specify a non-empty cluster name")
    } else if has_authority && flags.insecure_skip_tls_verify == Some(true) {
        Err("you cannot specify a certificate authority and insecure mode at the same time")
    } else if !has_authority && flags.embed_certs {
        Err("you must specify a --certificate-authority to embed")
    } else {
        Ok(())
    }
}

flags! {
    pub(crate) struct SetContextFlags {
        args: Args,
        current: bool,
        cluster: Text,
        user: Text,
        namespace: Text as 'n',
    }
}

pub(crate) fn set_context(
    session: &mut Session<'_>,
    files: &Files,
    flags: &SetContextFlags,
) -> Result<(), Failure> {
    if flags.args.len() > 1 {
        return Err(unexpected_args(session, "set-context", &flags.args));
    }

    let old = &files.merged;
    let name = match (flags.args.first().filter(|name| !name.is_empty()), flags.current) {
        (Some(name), false) => Ok(name),
        (Some(_), true) => Err("you cannot specify both a context name and --current"),
        (None, false) => Err("you must specify a non-empty context name or --current"),
        (None, true) if old.current.is_empty() => Err("no current context is set"),
        (None, true) => Ok(&old.current),
    };
    let name = name.map_err(Failure::client)?;

    let mut new = old.clone();
    let context = new.entry(Section::Contexts, name);
    for (key, flag) in
        [("cluster", &flags.cluster), ("user", &flags.user), ("namespace", &flags.namespace)]
    {
        if let Some(value) = flag.get() {
            context.set(key, value);
        }
    }

    let outcome =
        if old.entries(Section::Contexts).contains_key(name) { "modified" } else { "created" };
    save(session, files, &new, Paths::Relative, &format!("Context {name:?} {outcome}."))
}
