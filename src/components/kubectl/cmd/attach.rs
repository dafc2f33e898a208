//! `kubectl attach`: connects to the standard streams of a running container. Without a terminal,
//! `-i` sends kubectl's own standard input.
//!
//! Source: `kubectl/pkg/cmd/attach/attach.go`.

use podlab_apiserver::{Body, ExecOptions, Subresource, Verb};
use podlab_engine::SimDuration;
use podlab_model::{Kind, Meta, Pod};

use super::{containers, exec, target_pods};
use crate::failure::Failure;
use crate::flags::{Args, Ignored, Text, flags};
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
        _pod_running_timeout: Ignored<Option<SimDuration>>,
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
    let target = match &flags.args[..] {
        [] => return Err(Failure::client("at least 1 argument is required for attach")),
        [target] => target.clone(),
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

    let key = target_pods::parse_key(session, &target)?;
    let object = session.get(&key)?;
    let pods = target_pods::for_object(session, &object, "attach to")?;
    let Some(pod) = target_pods::best(pods) else {
        return Err(Failure::client("no Pod is there to attach to"));
    };
    if pod.is_terminal() {
        let phase = pod.phase();
        let message =
            format!("cannot attach a container in a completed pod; current phase is {phase}");
        return Err(Failure::client(message));
    }

    let container = containers::choose(session, &pod, flags.container.get(), flags.terminal.quiet)?;
    to_container(session, &flags.terminal, &pod, &container)
}

/// Attaches to a container of a Pod until it ends.
pub(super) fn to_container(
    session: &mut Session<'_>,
    flags: &TerminalFlags,
    pod: &Pod,
    container: &str,
) -> Result<(), Failure> {
    if session.is_process() {
        return super::process::streams::attach(session, flags, pod, container);
    }

    let takes_stdin = flags.stdin;
    let has_terminal = session.workspace().has_terminal && takes_stdin;
    let tty = has_terminal && containers::has_tty(pod, container);

    if flags.tty && !has_terminal {
        session.err_line("Unable to use a TTY - input is not a terminal or the right kind of file");
    } else if flags.tty && !tty && !flags.quiet {
        session.err_line(&format!(
            "error: Unable to use a TTY - container {container} did not allocate one"
        ));
    }
    if !flags.quiet {
        session.err_line(RECORDING_NOTICE);
    }

    let options = ExecOptions {
        container: Some(container.into()),
        stdin: session.workspace().stdin.clone().filter(|_| takes_stdin),
        live: true,
        takes_stdin,
        tty,
        ..ExecOptions::default()
    };
    let request = session
        .request(Verb::Create, Kind::Pod, pod.metadata.namespace())
        .named(pod.metadata.name());
    let handle = session.send(request.part(Subresource::Attach).body(Body::Attach(options)));
    exec::stream_output(session, handle)?;

    if tty && !flags.quiet {
        session.line(&session_ended(pod, container));
    }
    Ok(())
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
