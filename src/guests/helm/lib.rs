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
//! other storage than Secrets; each says so. `docs/helm.md` has the details.
//!
//! Reading order: `arguments`, `commands`, `chart`, `values`, `render`, `functions`, `release`,
//! `cluster`, `repositories`.

mod archive;
mod arguments;
mod chart;
mod clock;
mod cluster;
mod commands;
mod encoding;
mod error;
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
    let Ok(mut arguments) = Arguments::parse(words) else { return Overrides::default() };
    arguments.take_variables(host);

    Overrides {
        kubeconfig: arguments.text("kubeconfig").to_owned(),
        context: arguments.text("kube-context").to_owned(),
        namespace: arguments.text("namespace").to_owned(),
        server: arguments.text("kube-apiserver").to_owned(),
        tls_server_name: arguments.text("kube-tls-server-name").to_owned(),
        certificate_authority: arguments.text("kube-ca-file").to_owned(),
        insecure_skip_tls_verify: arguments.is_on("kube-insecure-skip-tls-verify"),
        token: arguments.text("kube-token").to_owned(),
        as_user: arguments.text("kube-as-user").to_owned(),
        as_groups: arguments.all("kube-as-group").into_iter().map(str::to_owned).collect(),
        ..Overrides::default()
    }
}

/// The commands or flags that can follow `arguments`, for completion.
#[must_use]
pub fn completions(arguments: &[String], start: &str) -> Vec<String> {
    help::Manual::read().completions(arguments, start)
}

/// What a command starts from. It is the same in every replay.
struct Start {
    arguments: Arguments,
    now: Timestamp,
    seed: Seed,
}

/// A running command.
struct Helm<'h> {
    arguments: &'h Arguments,
    files: Files<'h>,
    started: Timestamp,
    seed: Seed,
}

fn start(words: &[String], session: &mut Session<'_>, host: &dyn Host) -> Result<()> {
    let start = session.once(|session| {
        let mut arguments = Arguments::parse(words)?;
        arguments.take_variables(host);
        session.err(&arguments.warnings);
        Ok(Arc::new(Start { arguments, now: cluster::now(session), seed: host.seed() }))
    })?;

    let helm = Helm {
        arguments: &start.arguments,
        files: Files::new(host),
        started: start.now,
        seed: start.seed,
    };
    choose_identity(helm.arguments, session)?;
    commands::run(&helm, session)
}

/// Applies the flags that choose a context, a namespace and a user.
fn choose_identity(arguments: &Arguments, session: &mut Session<'_>) -> Result<()> {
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
            let namespace = arguments.given("namespace").filter(|name| !name.is_empty());
            session.set_namespace(namespace.unwrap_or("default"));
            return Ok(());
        }
        None => {}
    }

    let name = arguments.given("kube-context").unwrap_or(kubeconfig.current_name());
    let Some(context) = kubeconfig.contexts().get(name) else {
        bail!("{}: context {name:?} does not exist", cluster::UNREACHABLE)
    };

    let mut user = kubeconfig.user(&context.user);
    user.token = arguments.given("kube-token").map(str::to_owned).or(user.token);

    let mut credentials = user.credentials();
    if let Some(user) = arguments.given("kube-as-user") {
        credentials.impersonate = Some(Arc::new(User::new(user, &arguments.all("kube-as-group"))));
    }

    session.set_credentials(credentials);
    session.set_namespace(
        arguments.given("namespace").filter(|name| !name.is_empty()).unwrap_or(&context.namespace),
    );
    Ok(())
}
