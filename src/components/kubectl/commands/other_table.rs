//! The rows of the command table that concern kubectl's own machine.

use super::{CommandSpec, command};
use crate::cmd::{complete, options, plugin, proxy};
use crate::flags::{Args, FlagSet};

pub(super) static COMMANDS: &[CommandSpec] = &[
    command!(
        "proxy",
        [],
        "Run a proxy to the Kubernetes API server",
        "[--port=PORT] [--api-prefix=prefix]",
        proxy::ProxyFlags,
        proxy::run
    ),
    command!(
        "completion",
        [],
        "Output shell completion code for the specified shell",
        "SHELL",
        Args,
        complete::script
    ),
    command!(
        "plugin list",
        [],
        "List all visible plugin executables on a user's PATH",
        "",
        plugin::ListFlags,
        plugin::list
    ),
    command!(
        "options",
        [],
        "Print the list of flags inherited by all commands",
        "",
        Args,
        options::run
    ),
];
