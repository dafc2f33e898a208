//! The global flags that choose as whom a command runs: `--context`, `--user`, `--token` and
//! `--as`.

use std::sync::Arc;

use podlab_apiserver::User;

use super::Command;
use crate::failure::Failure;
use crate::flags::Flags;
use crate::kubeconfig::CLUSTER;
use crate::session::Session;

pub(super) fn select(
    session: &mut Session<'_>,
    command: &Command,
    flags: &Flags,
) -> Result<(), Failure> {
    // A command may declare a flag of the same name, such as `create rolebinding --user`.
    let global = |name: &str| {
        flags.text(name).filter(|_| !command.flags.iter().any(|own| own.get(1..) == Some(name)))
    };
    let missing =
        |what: &str, name: &str| Failure::client(format!("{what} {name:?} does not exist"));

    if flags.has("kubeconfig") {
        return Err(Failure::not_modelled("--kubeconfig"));
    }
    if let Some(cluster) = global("cluster").filter(|cluster| *cluster != CLUSTER) {
        return Err(missing("cluster", cluster));
    }

    let config = &session.defaults().kubeconfig;
    let name = global("context").unwrap_or(&config.current);
    let context = config.contexts.get(name).ok_or_else(|| missing("context", name))?;
    let mut user = match global("user") {
        Some(name) => config.users.get(name).cloned().ok_or_else(|| missing("auth info", name))?,
        None => config.user(&context.user),
    };

    user.token = global("token").map(str::to_owned).or(user.token);
    let mut credentials = user.credentials();
    credentials.impersonate = impersonated(flags)?.or(credentials.impersonate);

    session.set_credentials(credentials);
    session.set_namespace(&context.namespace);
    Ok(())
}

fn impersonated(flags: &Flags) -> Result<Option<Arc<User>>, Failure> {
    let groups = flags.all("as-group").iter().map(|group| group.as_str().into()).collect();
    let name = flags.text_or_empty("as");
    let uid = flags.text_or_empty("as-uid");
    let user = User { name: name.into(), groups, uid: uid.into(), ..User::default() };

    if name.is_empty() && user != User::default() {
        return Err(Failure::client(
            "requesting uid, groups or user-extra for  without impersonating a user",
        ));
    }
    Ok((!name.is_empty()).then(|| Arc::new(user)))
}
