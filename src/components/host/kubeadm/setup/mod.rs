//! The commands of kubeadm.
//!
//! A run is a queue of steps, most of which come from a table of phases. Unlike the other tools it
//! is a client of the API. Source: `cmd/kubeadm/app`.
//!
//! Reading order:
//! 1. `workflow` carries out steps; `client` connects it to the API.
//! 2. From words to steps: `arguments`, `configuration` with `documents`, `fields` and `validation`,
//!    `commands`.
//! 3. The commands: `init`, `join` with `discovery`, `reset`, `token`, `certs`, `upgrade` with
//!    `replacement`, and `plan`. The last two commands begin with `health`.
//! 4. What they share: `stored`, `preflight`, `addons`, `certificates`, `shared_keys`, `control_plane` with
//!    `static_pods`, `kubelet` with `kubelet_config`, `objects`.
//! 5. Before and after a run: [`bare`].

mod addons;
mod arguments;
pub mod bare;
mod certificates;
mod certs;
mod client;
mod commands;
mod configuration;
mod control_plane;
mod discovery;
mod documents;
mod fields;
mod health;
mod init;
mod join;
mod kubelet;
mod kubelet_config;
pub mod objects;
mod plan;
mod preflight;
mod replacement;
mod reset;
mod shared_keys;
mod static_pods;
mod stored;
mod token;
mod upgrade;
mod validation;
pub(crate) mod workflow;

/// Whether the command in these arguments of kubeadm gets a connection to the API.
pub(crate) fn is_client(args: &[String]) -> bool {
    let Ok(parsed) = arguments::Arguments::parse(args) else { return false };
    let words: Vec<&str> = parsed.words.iter().map(String::as_str).collect();
    matches!(
        words[..],
        ["config" | "init" | "join" | "reset" | "token" | "upgrade", ..]
            | ["certs", "certificate-key", ..]
    )
}
