//! The rows of `kubectl config` in the command table.

use super::{CommandSpec, help};
use crate::cmd::config::{credentials, entries, names, property, show};
use crate::failure::Failure;
use crate::flags::{Args, FlagSet};
use crate::kubeconfig::Source;

/// Like `command!`, for a function that is also given the files.
macro_rules! config_command {
    ($path:literal, $aliases:expr, $short:literal, $usage:literal, $flags:ty, $run:path) => {
        CommandSpec {
            path: $path,
            aliases: &$aliases,
            short: $short,
            usage: $usage,
            flags: <$flags>::specs,
            run: |session, parsed| match &session.defaults().kubeconfig.source {
                Source::Files(Ok(files)) => $run(session, files, &<$flags>::from_parsed(parsed)),
                Source::Files(Err(error)) => Err(error.failure()),
                _ => Err(Failure::not_modelled("kubectl config without a kubeconfig file")),
            },
        }
    };
}

/// The help of a subcommand, such as `set`.
pub(crate) fn help_of(subcommand: &str) -> String {
    help::for_path(&format!("config {subcommand}"))
}

pub(super) static COMMANDS: &[CommandSpec] = &[
    config_command!(
        "config current-context",
        [],
        "Display the current-context",
        "",
        Args,
        show::current_context
    ),
    config_command!(
        "config delete-cluster",
        [],
        "Delete the specified cluster from the kubeconfig",
        "NAME",
        Args,
        names::delete_cluster
    ),
    config_command!(
        "config delete-context",
        [],
        "Delete the specified context from the kubeconfig",
        "NAME",
        Args,
        names::delete_context
    ),
    config_command!(
        "config delete-user",
        [],
        "Delete the specified user from the kubeconfig",
        "NAME",
        Args,
        names::delete_user
    ),
    config_command!(
        "config get-clusters",
        [],
        "Display clusters defined in the kubeconfig",
        "",
        Args,
        show::get_clusters
    ),
    config_command!(
        "config get-contexts",
        [],
        "Describe one or many contexts",
        "[NAME]",
        show::GetContextsFlags,
        show::get_contexts
    ),
    config_command!(
        "config get-users",
        [],
        "Display users defined in the kubeconfig",
        "",
        Args,
        show::get_users
    ),
    config_command!(
        "config rename-context",
        [],
        "Rename a context from the kubeconfig file",
        "CONTEXT_NAME NEW_NAME",
        Args,
        names::rename_context
    ),
    config_command!(
        "config set",
        [],
        "Set an individual value in a kubeconfig file",
        "PROPERTY_NAME PROPERTY_VALUE",
        property::SetFlags,
        property::set
    ),
    config_command!(
        "config set-cluster",
        [],
        "Set a cluster entry in kubeconfig",
        "NAME [--server=server] [--certificate-authority=path/to/certificate/authority]",
        entries::SetClusterFlags,
        entries::set_cluster
    ),
    config_command!(
        "config set-context",
        [],
        "Set a context entry in kubeconfig",
        "[NAME | --current] [--cluster=cluster] [--user=user] [--namespace=namespace]",
        entries::SetContextFlags,
        entries::set_context
    ),
    config_command!(
        "config set-credentials",
        [],
        "Set a user entry in kubeconfig",
        "NAME [--client-certificate=certfile] [--client-key=keyfile] [--token=bearer_token]",
        credentials::SetCredentialsFlags,
        credentials::set_credentials
    ),
    config_command!(
        "config unset",
        [],
        "Unset an individual value in a kubeconfig file",
        "PROPERTY_NAME",
        Args,
        property::unset
    ),
    config_command!(
        "config use-context",
        ["use"],
        "Set the current-context in a kubeconfig file",
        "CONTEXT_NAME",
        Args,
        names::use_context
    ),
    config_command!(
        "config view",
        [],
        "Display merged kubeconfig settings or a specified kubeconfig file",
        "",
        show::ViewFlags,
        show::view
    ),
];
