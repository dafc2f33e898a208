//! The flags that every command knows. Most override the kubeconfig, and so choose the server and
//! as whom the command runs.

use std::sync::Arc;

use podlab_apiserver::User;

use super::warn_ignored;
use crate::failure::Failure;
use crate::flags::{FlagSet, Ignored, List, Text, flags};
use crate::kubeconfig::{CLUSTER, ConfigError, Host, Kubeconfig, Overrides, Source};
use crate::session::Session;

flags! {
    pub(crate) struct GlobalFlags {
        namespace: NamespaceFlag,
        pub(super) help: bool as 'h',
        context: Text,
        cluster: Text,
        user: Text,
        kubeconfig: Text,
        server: Text as 's',
        request_timeout: Text,
        r#as: Text,
        as_group: List,
        as_uid: Text,
        token: Text,
        username: Text,
        password: Text,
        certificates: CertificateFlags,
        tls_server_name: Text,
        insecure_skip_tls_verify: Option<bool>,
        _v: Ignored<Text> as 'v',
        _warnings_as_errors: Ignored<bool>,
        _cache_dir: Ignored<Text>,
        _disable_compression: Ignored<bool>,
        _kuberc: Ignored<Text>,
        _log_flush_frequency: Ignored<Text>,
        _match_server_version: Ignored<bool>,
        _profile: Ignored<Text>,
        _profile_output: Ignored<Text>,
        _vmodule: Ignored<Text>,
    }
}

flags! {
    /// The one global flag that the help of every command lists.
    pub(super) struct NamespaceFlag {
        namespace: Text as 'n',
    }
}

flags! {
    /// The flags that name certificates and keys. `kubectl config` has some as its own.
    struct CertificateFlags {
        certificate_authority: Text,
        client_certificate: Text,
        client_key: Text,
    }
}

impl CertificateFlags {
    fn paths(&self) -> Vec<&str> {
        let flags = [&self.certificate_authority, &self.client_certificate, &self.client_key];
        flags.into_iter().filter_map(Text::non_empty).collect()
    }
}

flags! {
    struct ClientOnlyFlag {
        client: bool,
    }
}

impl GlobalFlags {
    fn overrides(&self) -> Overrides {
        Overrides {
            kubeconfig: self.kubeconfig.or_empty().to_owned(),
            context: self.context.or_empty().to_owned(),
            cluster: self.cluster.or_empty().to_owned(),
            user: self.user.or_empty().to_owned(),
            namespace: self.namespace.namespace.or_empty().to_owned(),
            server: self.server.or_empty().to_owned(),
            tls_server_name: self.tls_server_name.or_empty().to_owned(),
            certificate_authority: self.certificates.certificate_authority.or_empty().to_owned(),
            insecure_skip_tls_verify: self.insecure_skip_tls_verify == Some(true),
            client_certificate: self.certificates.client_certificate.or_empty().to_owned(),
            client_key: self.certificates.client_key.or_empty().to_owned(),
            token: self.token.or_empty().to_owned(),
            username: self.username.or_empty().to_owned(),
            password: self.password.or_empty().to_owned(),
            as_user: self.r#as.or_empty().to_owned(),
            as_uid: self.as_uid.or_empty().to_owned(),
            as_groups: self.as_group.all().to_vec(),
            request_timeout: self.request_timeout.or_empty().to_owned(),
            is_kubectl: true,
        }
    }
}

/// Reads as much of the kubeconfig as the command on this line needs.
pub(crate) fn load_kubeconfig(host: &mut dyn Host, line: &str) -> Kubeconfig {
    let Some((command, flags)) = super::parse(line) else {
        return Kubeconfig::load(host, &Overrides::default());
    };
    let overrides = GlobalFlags::from_parsed(&flags.without(&command.own_flags())).overrides();

    // Only the files know the names of their clusters.
    if super::is_completion(line) && is_typing_a_cluster(line) {
        return Kubeconfig::load_files(host, &overrides, &[]);
    }

    match command.path.split(' ').next().unwrap_or_default() {
        "config" => {
            Kubeconfig::load_files(host, &overrides, &CertificateFlags::from_parsed(&flags).paths())
        }
        "completion" | "kustomize" | "options" | "plugin" => {
            Kubeconfig::from_source(Source::Unread)
        }
        "version" if ClientOnlyFlag::from_parsed(&flags).client => {
            Kubeconfig::from_source(Source::Unread)
        }
        _ => Kubeconfig::load(host, &overrides),
    }
}

fn is_typing_a_cluster(line: &str) -> bool {
    match crate::words::split(line).as_deref() {
        Ok([.., flag, last]) => flag == "--cluster" || last.starts_with("--cluster="),
        _ => false,
    }
}

/// Gives the session its credentials and its namespace.
pub(super) fn apply(session: &mut Session<'_>, flags: &GlobalFlags) -> Result<(), Failure> {
    let config = &session.defaults().kubeconfig;
    if config.source == Source::Memory {
        return apply_in_memory(session, flags);
    }

    // The flags took effect when the files were read.
    let Some(client) = config.client() else { return Ok(()) };
    let client = client.map_err(ConfigError::failure)?;
    session.set_credentials(client.credentials.clone());
    session.set_namespace(&client.namespace);
    if let Some(namespace) = flags.namespace.namespace.non_empty() {
        session.override_namespace(namespace);
    }
    Ok(())
}

/// For a kubeconfig that is only a value. It has one cluster, and no files.
fn apply_in_memory(session: &mut Session<'_>, flags: &GlobalFlags) -> Result<(), Failure> {
    for (name, flag) in [
        ("--kubeconfig", &flags.kubeconfig),
        ("--username", &flags.username),
        ("--password", &flags.password),
        ("--certificate-authority", &flags.certificates.certificate_authority),
        ("--client-certificate", &flags.certificates.client_certificate),
        ("--client-key", &flags.certificates.client_key),
        ("--tls-server-name", &flags.tls_server_name),
    ] {
        if flag.is_given() {
            return Err(Failure::not_modelled(name));
        }
    }
    if let Some(cluster) = flags.cluster.get().filter(|cluster| *cluster != CLUSTER) {
        return Err(not_found_error("cluster", cluster));
    }

    let config = &session.defaults().kubeconfig;
    let name = flags.context.get().unwrap_or(&config.current);
    let context = config.contexts.get(name).ok_or_else(|| not_found_error("context", name))?;
    let mut user = match flags.user.get() {
        Some(name) => {
            config.users.get(name).cloned().ok_or_else(|| not_found_error("auth info", name))?
        }
        None => config.user(&context.user),
    };

    user.token = flags.token.get().map(str::to_owned).or(user.token);
    let mut credentials = user.credentials();
    credentials.impersonate = impersonated(flags)?.or(credentials.impersonate);

    session.set_credentials(credentials);
    session.set_namespace(&context.namespace);
    if let Some(namespace) = flags.namespace.namespace.get() {
        session.override_namespace(namespace);
    }

    for (name, is_given) in [
        ("server", flags.server.is_given()),
        ("request-timeout", flags.request_timeout.is_given()),
        ("insecure-skip-tls-verify", flags.insecure_skip_tls_verify.is_some()),
    ] {
        if is_given {
            warn_ignored(session, name);
        }
    }
    Ok(())
}

fn not_found_error(what: &str, name: &str) -> Failure {
    Failure::client(format!("{what} {name:?} does not exist"))
}

fn impersonated(flags: &GlobalFlags) -> Result<Option<Arc<User>>, Failure> {
    let groups = flags.as_group.all().iter().map(|group| group.as_str().into()).collect();
    let name = flags.r#as.or_empty();
    let uid = flags.as_uid.or_empty();
    let user = User { name: name.into(), groups, uid: uid.into(), ..User::default() };

    if name.is_empty() && user != User::default() {
        return Err(Failure::client(
            "requesting uid, groups or user-extra for  without impersonating a user",
        ));
    }
    Ok((!name.is_empty()).then(|| Arc::new(user)))
}
