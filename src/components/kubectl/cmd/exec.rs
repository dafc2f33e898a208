//! `kubectl exec`: runs a command in a running container.
//!
//! Source: `kubectl/pkg/cmd/exec/exec.go`.

use podlab_apiserver::{Payload, StreamChunk};
use podlab_engine::SimDuration;
use podlab_model::{Object, Pod};

use super::attach::{self, TerminalFlags};
use super::streams;
use super::{containers, target_pods};
use crate::failure::Failure;
use crate::flags::{Args, Ignored, List, Text, flags};
use crate::journal::{Arrival, Handle};
use crate::manifests::FileFlags;
use crate::resources::{self, Query};
use crate::session::Session;

flags! {
    pub(crate) struct ExecFlags {
        args: Args,
        container: Text as 'c',
        terminal: TerminalFlags,
        filename: List as 'f',
        _kustomize: Ignored<Text> as 'k',
        pod_running_timeout: Option<SimDuration>,
    }
}

/// Exits with the remote command's exit code.
pub(crate) fn run(session: &mut Session<'_>, flags: &ExecFlags) -> Result<(), Failure> {
    let targets_max = usize::from(!flags.filename.is_given());
    if flags.args.dash.is_none() && flags.args.len() > targets_max {
        let message =
            "exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead";
        return Err(Failure::usage("exec", message));
    }
    let (targets, command) = flags.args.split_at_dash();
    attach::check_timeout("exec", flags.pod_running_timeout)?;
    let target = targets.first().filter(|target| !target.is_empty());
    if target.is_none() && !flags.filename.is_given() {
        return Err(Failure::client("pod, type/name or --filename must be specified"));
    }
    if command.is_empty() {
        return Err(Failure::client("you must specify at least one command for the container"));
    }

    let object = match target {
        None => object_in_file(session, &flags.filename)?,
        Some(_) if flags.filename.is_given() => {
            let message = "resource/name arguments cannot be provided when a path is specified";
            return Err(Failure::client(message));
        }
        Some(target) => {
            let key = target_pods::resolve_key(session, target)?;
            resources::get_named(session, &key)?
        }
    };
    let pod = target_pods::attachable(session, &object, flags.pod_running_timeout)?;
    check_is_not_completed(&pod)?;

    let container = containers::choose(session, &pod, flags.container.get(), flags.terminal.quiet)?;
    streams::exec(session, &flags.terminal, &pod, &container, command).map_err(upgrade_error)
}

pub(super) fn check_is_not_completed(pod: &Pod) -> Result<(), Failure> {
    if !pod.is_terminal() {
        return Ok(());
    }
    let phase = pod.phase();
    let message =
        format!("cannot exec into a container in a completed pod; current phase is {phase}");
    Err(Failure::client(message))
}

/// The object is taken as it is written, and not from the server.
fn object_in_file(session: &mut Session<'_>, filename: &List) -> Result<Object, Failure> {
    let files = FileFlags::from_filename(filename, false);
    let found = Query::files(&files).read_targets(session, &[])?;
    Failure::aggregate(found.failures.clone())?;

    // A stream counts as a list, however many objects it has.
    match &found.items[..] {
        [only] if filename.split() != ["-"] => Ok(only.object.clone()),
        _ => Err(Failure::client("cannot exec into multiple objects at a time")),
    }
}

/// Prints what a command or a container writes until it ends.
pub(super) fn stream_output(session: &mut Session<'_>, handle: Handle) -> Result<(), Failure> {
    // At a terminal every keystroke is echoed in a chunk, so checkpoint the loop.
    session.restore_checkpoint::<()>();
    loop {
        let chunk = receive(session, handle)?;
        session.out(&chunk.stdout_text());
        session.err(&chunk.stderr_text());
        match chunk.exit_code {
            None => session.save_checkpoint(&()),
            Some(0) => return Ok(()),
            Some(code) => return Err(exit_failure(session, code)),
        }
    }
}

pub(super) fn exit_failure(session: &mut Session<'_>, code: i32) -> Failure {
    session.err_line(&format!("command terminated with exit code {code}"));
    Failure::Exit(code)
}

/// The last chunk carries the exit code.
pub(crate) fn next_chunk(
    session: &mut Session<'_>,
    handle: Handle,
) -> Result<StreamChunk, Failure> {
    receive(session, handle).map_err(upgrade_error)
}

fn receive(session: &mut Session<'_>, handle: Handle) -> Result<StreamChunk, Failure> {
    let (_, arrival) = session.next(&[handle])?;
    match &*arrival {
        // The kubelet's errors come inside the stream, as plain text.
        Arrival::Outcome(Err(status)) if status.code == 500 => {
            Err(Failure::client(status.message.clone()))
        }
        Arrival::Outcome(Err(status)) => Err(Failure::from_status(status)),
        Arrival::Outcome(Ok(response)) => match &response.payload {
            Payload::Stream(chunk) => Ok(chunk.clone()),
            _ => Ok(StreamChunk::default()),
        },
        Arrival::Chunk(chunk) => Ok(chunk.clone()),
        _ => Ok(StreamChunk { exit_code: Some(0), ..StreamChunk::default() }),
    }
}

/// What the API server refuses is a failed upgrade of the connection to kubectl, and no API error.
/// Source: `SpdyRoundTripper.NewConnection`.
pub(super) fn upgrade_error(failure: Failure) -> Failure {
    match failure {
        Failure::Server(status) if (400..500).contains(&status.code) => {
            Failure::client(format!("unable to upgrade connection: {}", status.message))
        }
        other => other,
    }
}
