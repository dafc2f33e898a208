//! The flags that every command knows. Most choose as whom it runs: `--context`, `--user`,
//! `--token` and `--as`.

use std::sync::Arc;

use podlab_apiserver::User;

use crate::failure::Failure;
use crate::flags::{Ignored, List, Text, flags};
use crate::kubeconfig::CLUSTER;
use crate::session::Session;

flags! {
    pub(crate) struct GlobalFlags {
        namespace: NamespaceFlag,
        pub(super) help: bool as 'h',
        context: Text,
        cluster: Text,
        user: Text,
        kubeconfig: Text,
        _server: Ignored<Text> as 's',
        _request_timeout: Ignored<Text>,
        r#as: Text,
        as_group: List,
        as_uid: Text,
        token: Text,
        _insecure_skip_tls_verify: Ignored<bool>,
        _v: Ignored<Text> as 'v',
        _warnings_as_errors: Ignored<bool>,
    }
}

flags! {
    /// The one global flag that the help of every command lists.
    pub(super) struct NamespaceFlag {
        namespace: Text as 'n',
    }
}

/// Gives the session its credentials and its namespace.
pub(super) fn apply(session: &mut Session<'_>, flags: &GlobalFlags) -> Result<(), Failure> {
    if flags.kubeconfig.is_given() {
        return Err(Failure::not_modelled("--kubeconfig"));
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
