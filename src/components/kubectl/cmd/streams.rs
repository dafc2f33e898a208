//! Joins the standard streams of kubectl to those of a command or a container.
//!
//! Source: `kubectl/pkg/cmd/exec/exec.go` (`SetupTTY`), `kubectl/pkg/cmd/attach/attach.go`.

use podlab_apiserver::{Body, ExecOptions, Subresource, Verb};
use podlab_model::{Kind, Meta, Pod};

use crate::cmd::attach::{self, TerminalFlags};
use crate::cmd::{containers, exec};
use crate::failure::Failure;
use crate::journal::Handle;
use crate::session::Session;
use crate::system::JoinedInput;

/// Runs a command to its end.
pub(crate) fn exec(
    session: &mut Session<'_>,
    flags: &TerminalFlags,
    pod: &Pod,
    container: &str,
    command: &[String],
) -> Result<(), Failure> {
    let input = choose_input(session, flags, flags.tty);
    exec_with(session, pod, container, command, input)
}

pub(super) fn exec_with(
    session: &mut Session<'_>,
    pod: &Pod,
    container: &str,
    command: &[String],
    input: JoinedInput,
) -> Result<(), Failure> {
    let command = command.iter().map(|word| word.as_str().into()).collect();
    let body = Body::Exec(ExecOptions { command, ..options(container, &input) });
    let stream = open(session, pod, Subresource::Exec, body);

    session.join(stream, input);
    exec::stream_output(session, stream)
}

/// Attaches to a container until it ends.
pub(crate) fn attach(
    session: &mut Session<'_>,
    flags: &TerminalFlags,
    pod: &Pod,
    container: &str,
) -> Result<(), Failure> {
    // The container decides whether there is a terminal, whatever `-t` says.
    let has_tty = containers::has_tty(pod, container);
    if flags.tty && !has_tty && !flags.quiet {
        session.err_line(&format!(
            "error: Unable to use a TTY - container {container} did not allocate one"
        ));
    }

    let input = choose_input(session, flags, has_tty);
    let is_raw = matches!(input, JoinedInput::Terminal);
    if !flags.quiet {
        session.err_line(attach::RECORDING_NOTICE);
    }

    let body = Body::Attach(options(container, &input));
    let stream = open(session, pod, Subresource::Attach, body);
    session.join(stream, input);
    exec::stream_output(session, stream)?;

    if is_raw && !flags.quiet {
        session.line(&attach::session_ended(pod, container));
    }
    Ok(())
}

fn choose_input(session: &mut Session<'_>, flags: &TerminalFlags, wants_tty: bool) -> JoinedInput {
    if !flags.stdin {
        return JoinedInput::Nothing;
    }
    if wants_tty && session.workspace().has_terminal {
        return JoinedInput::Terminal;
    }

    if wants_tty && !flags.quiet {
        session.err_line("Unable to use a TTY - input is not a terminal or the right kind of file");
    }
    JoinedInput::StandardInput
}

fn options(container: &str, input: &JoinedInput) -> ExecOptions {
    ExecOptions {
        container: Some(container.into()),
        live: true,
        takes_stdin: !matches!(input, JoinedInput::Nothing),
        tty: matches!(input, JoinedInput::Terminal),
        ..ExecOptions::default()
    }
}

pub(super) fn open(session: &mut Session<'_>, pod: &Pod, part: Subresource, body: Body) -> Handle {
    let request = session.request(Verb::Create, Kind::Pod, pod.metadata.namespace());
    session.send(request.named(pod.metadata.name()).part(part).body(body))
}
