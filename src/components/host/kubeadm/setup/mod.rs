//! Setting machines up with kubeadm: `init`, `join`, `reset`, `token`, `config` and `upgrade`.
//!
//! A run is a queue of steps, most of which come from a table of phases. Unlike the other tools it
//! is a client of the API. Source: `cmd/kubeadm/app`.
//!
//! Reading order:
//! 1. `workflow` carries out steps; `client` connects it to the API.
//! 2. From words to steps: `arguments`, `configuration` with `documents`, `fields` and `validation`,
//!    `commands`.
//! 3. The commands: `init`, `join` with `discovery`, `reset`, `token`, `upgrade` with
//!    `replacement`, and `plan`. The last two commands begin with `health`.
//! 4. What they share: `stored`, `preflight`, `addons`, `certificates`, `shared_keys`, `control_plane` with
//!    `static_pods`, `kubelet` with `kubelet_config`, `objects`.
//! 5. Before and after a run: [`bare`].

mod addons;
pub(super) mod arguments;
pub mod bare;
mod certificates;
mod client;
mod commands;
mod configuration;
mod control_plane;
mod discovery;
pub(super) mod documents;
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

/// Whether these arguments of kubeadm are for this module.
pub(crate) fn has_command(args: &[String]) -> bool {
    const COMMANDS: [&str; 7] =
        ["certificate-key", "config", "init", "join", "reset", "token", "upgrade"];

    // Before the command there may be `-v 5`, or the word `certs`.
    let mut words = args.iter().map(String::as_str);
    let command = words.find(|word| {
        word.starts_with(char::is_alphabetic) && !["certs", "certificates"].contains(word)
    });
    command.is_some_and(|command| COMMANDS.contains(&command))
}
