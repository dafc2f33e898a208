//! `kubectl attach`: connects to the standard streams of a running container. Without a terminal,
//! `-i` sends kubectl's own standard input.
//!
//! Source: `kubectl/pkg/cmd/attach/attach.go`.

use podlab_engine::SimDuration;
use podlab_model::{Meta, Pod};

use super::{containers, streams, target_pods};
use crate::failure::Failure;
use crate::flags::{Args, Ignored, Text, flags};
use crate::resources;
use crate::session::Session;

pub(super) const RECORDING_NOTICE: &str = "All commands and output from this session will be recorded in \
    container logs, including credentials and sensitive information passed through the command \
    prompt.\n\
    If you don't see a command prompt, try pressing enter.";

flags! {
    pub(crate) struct AttachFlags {
        args: Args,
        container: Text as 'c',
        terminal: TerminalFlags,
        pod_running_timeout: Option<SimDuration>,
        _detach_keys: Ignored<Text>,
    }
}

flags! {
    /// The flags of every verb that connects to a container.
    pub(crate) struct TerminalFlags {
        pub(super) stdin: bool as 'i',
        pub(super) tty: bool as 't',
        pub(super) quiet: bool as 'q',
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &AttachFlags) -> Result<(), Failure> {
    check_timeout("attach", flags.pod_running_timeout)?;
    let target = match &flags.args[..] {
        [] => return Err(Failure::client("at least 1 argument is required for attach")),
        [target] => target.clone(),
        [_, target] if target.contains('/') => target.clone(),
        [type_, name] => format!("{type_}/{name}"),
        all => {
            let message = format!(
                "expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) saw {}: [{}]",
                all.len(),
                all.join(" ")
            );
            return Err(Failure::client(message));
        }
    };

    let key = target_pods::resolve_key(session, &target)?;
    let object = resources::get_named(session, &key)?;
    let pod = target_pods::attachable(session, &object, flags.pod_running_timeout)?;
    if pod.is_terminal() {
        let phase = pod.phase();
        let message =
            format!("cannot attach a container in a completed pod; current phase is {phase}");
        return Err(Failure::client(message));
    }

    let container = containers::choose(session, &pod, flags.container.get(), flags.terminal.quiet)
        .map_err(|failure| failure.with_context("cannot attach to the container"))?;
    streams::attach(session, &flags.terminal, &pod, &container).map_err(super::exec::upgrade_error)
}

/// Refuses a bad `--pod-running-timeout`.
pub(super) fn check_timeout(command: &str, given: Option<SimDuration>) -> Result<(), Failure> {
    let timeout = target_pods::running_timeout(given, SimDuration::ZERO);
    timeout.map(drop).map_err(|failure| Failure::usage(command, &failure.message()))
}

pub(super) fn session_ended(pod: &Pod, container: &str) -> String {
    let name = pod.metadata.name();
    let namespace = pod.metadata.namespace();
    let command = format!("'kubectl attach {name} -c {container} -n {namespace} -i -t'");

    if pod.spec.ephemeral_containers.iter().flatten().any(|own| own.name == *container) {
        format!(
            "Session ended, the ephemeral container will not be restarted but may be reattached \
             using {command} if it is still running"
        )
    } else {
        format!("Session ended, resume using {command} command")
    }
}
