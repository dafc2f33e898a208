//! helm 4.2: charts, repositories and releases.
//!
//! [`run`] is written like a verb of kubectl: an ordinary function that is replayed from a journal
//! whenever a reply arrives (see `podlab_kubectl`). Each stage of a command is remembered by the
//! session, so a replay neither renders nor sends anything again. Files, variables and the web come
//! from a [`Host`]; [`Repositories`] are the charts on that web.
//!
//! **Why no library.** helm is written in Go, and its SDK needs a real API server and real files.
//!
//! **Not modelled:** plugins and post-renderers, OCI registries, signatures, Artifact Hub, and
//! other storage than Secrets; each says so. `docs/reference/helm.md` has the details.
//!
//! Reading order: `arguments`, `flags`, `commands`, `chart`, `values`, `render`, `functions`,
//! `release`, `cluster`, `repositories`.

mod archive;
mod arguments;
mod chart;
mod clock;
mod cluster;
mod commands;
mod encoding;
mod error;
mod flags;
mod functions;
mod go_regex;
mod help;
mod host;
mod index;
mod limits;
mod output;
mod path;
mod release;
mod render;
mod repositories;
mod semver;
#[cfg(test)]
mod tests;
mod values;

use std::sync::Arc;

use jiff::Timestamp;
use podlab_apiserver::User;
use podlab_engine::Seed;
use podlab_kubectl::kubeconfig::Overrides;
use podlab_kubectl::{Failure, Session};

use arguments::Arguments;
use error::{Result, bail};
use flags::Flags;
use host::Files;
pub use host::{Change, FetchError, Host};
pub use repositories::Repositories;

/// Runs `helm ARGUMENTS`. An error has been printed, and is [`Failure::Exit`].
pub fn run(
    arguments: &[String],
    session: &mut Session<'_>,
    host: &dyn Host,
) -> std::result::Result<(), Failure> {
    match start(arguments, session, host) {
        Err(Failure::Suspended) => Err(Failure::Suspended),
        Err(failure) => {
            session.err_line(&format!("Error: {}", failure.message()));
            Err(Failure::Exit(1))
        }
        Ok(()) => Ok(()),
    }
}

/// What the flags and variables say about the kubeconfig. The caller loads it into the session.
#[must_use]
pub fn kubeconfig_overrides(words: &[String], host: &dyn Host) -> Overrides {
    let Ok(Arguments { flags, .. }) = Arguments::parse(words, host) else {
        return Overrides::default();
    };

    Overrides {
        kubeconfig: flags.kubeconfig.or_empty().to_owned(),
        context: flags.kube_context.or_empty().to_owned(),
        namespace: flags.namespace.or_empty().to_owned(),
        server: flags.kube_apiserver.or_empty().to_owned(),
        tls_server_name: flags.kube_tls_server_name.or_empty().to_owned(),
        certificate_authority: flags.kube_ca_file.or_empty().to_owned(),
        insecure_skip_tls_verify: flags.kube_insecure_skip_tls_verify,
        token: flags.kube_token.or_empty().to_owned(),
        as_user: flags.kube_as_user.or_empty().to_owned(),
        as_groups: flags.kube_as_group.all().to_vec(),
        ..Overrides::default()
    }
}

/// What a command starts from. It is the same in every replay.
struct Start {
    arguments: Arguments,
    now: Timestamp,
    seed: Seed,
}

/// A running command.
struct Helm<'h> {
    /// Such as `repo add`.
    command: &'static str,
    flags: &'h Flags,
    files: Files<'h>,
    started: Timestamp,
    seed: Seed,
}

fn start(words: &[String], session: &mut Session<'_>, host: &dyn Host) -> Result<()> {
    let start = session.once(|session| {
        let arguments = Arguments::parse(words, host)?;
        session.err(&arguments.warnings);
        Ok(Arc::new(Start { arguments, now: cluster::now(session), seed: host.seed() }))
    })?;

    let helm = Helm {
        command: start.arguments.command,
        flags: &start.arguments.flags,
        files: Files::new(host),
        started: start.now,
        seed: start.seed,
    };
    choose_identity(helm.flags, session)?;
    commands::run(&start.arguments, &helm, session)
}

/// Applies the flags that choose a context, a namespace and a user.
fn choose_identity(flags: &Flags, session: &mut Session<'_>) -> Result<()> {
    let kubeconfig = &session.defaults().kubeconfig;
    match kubeconfig.client() {
        // The flags took effect when the files were read.
        Some(Ok(client)) => {
            session.set_credentials(client.credentials.clone());
            session.set_namespace(&client.namespace);
            return Ok(());
        }
        // Many commands need no cluster. The others fail with their first request.
        Some(Err(_)) => {
            let namespace = flags.namespace.non_empty();
            session.set_namespace(namespace.unwrap_or("default"));
            return Ok(());
        }
        None => {}
    }

    let name = flags.kube_context.get().unwrap_or(kubeconfig.current_name());
    let Some(context) = kubeconfig.contexts().get(name) else {
        bail!("{}: context {name:?} does not exist", cluster::UNREACHABLE)
    };

    let mut user = kubeconfig.user(&context.user);
    user.token = flags.kube_token.get().map(str::to_owned).or(user.token);

    let mut credentials = user.credentials();
    if let Some(user) = flags.kube_as_user.get() {
        let groups: Vec<&str> = flags.kube_as_group.all().iter().map(String::as_str).collect();
        credentials.impersonate = Some(Arc::new(User::new(user, &groups)));
    }

    session.set_credentials(credentials);
    session.set_namespace(flags.namespace.non_empty().unwrap_or(&context.namespace));
    Ok(())
}
