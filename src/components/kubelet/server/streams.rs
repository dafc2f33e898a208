//! Streams between users and containers: followed logs, commands, attached terminals.
//!
//! Models `pkg/kubelet/server/server.go` and `pkg/kubelet/kubelet_pods.go`. The error messages are
//! those that kubectl shows.

use podlab_client::{ExecOptions, LogOptions, StreamChunk, Timer};
use podlab_engine::{SimDuration, SimTime, SortedMap, SortedSet};
use podlab_machine::{
    ContainerId, ExecConfig, ExecId, LogLine, LogStream, Machine, MachineEventKind, StreamOptions,
};
use podlab_model::{Meta, time};

use crate::container::slot::{ContainerSlot, Role};
use crate::pod::worker::{PodWorker, Stage};
use crate::shared::{Requester, Scope, purpose};

/// How often a followed log is read. Upstream (`k8s.io/cri-client/pkg/logs`) reacts to inotify;
/// this is the delay that a user sees.
const FOLLOW_PERIOD: SimDuration = SimDuration::from_millis(100);

/// Identifies a stream for the caller that opened it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct StreamId(pub u64);

impl StreamId {
    /// The stream of a request, from the numbers of caller and request.
    #[must_use]
    pub fn of(caller: u32, call_id: u64) -> Self {
        Self(u64::from(caller) << 32 | call_id)
    }
}

/// Open streams and their output.
#[derive(Clone, Debug, Default)]
pub struct Streams {
    followed_logs: SortedMap<StreamId, FollowedLog>,
    /// Commands, and users that are attached to a container.
    sessions: SortedMap<StreamId, ExecId>,
    /// Attached users whose connection ends with their input.
    detachable: SortedSet<StreamId>,
    output: Vec<(StreamId, Result<OutputPiece, String>)>,
}

/// Output that has not been taken yet.
#[derive(Clone, Debug, Default)]
struct OutputPiece {
    stdout: Vec<u8>,
    stderr: Vec<u8>,
    exit_code: Option<i32>,
}

impl OutputPiece {
    /// Whether `next` can be appended without changing the order in which the output is read.
    fn can_take(&self, next: &Self) -> bool {
        self.exit_code.is_none() && (self.stderr.is_empty() || next.stdout.is_empty())
    }

    fn into_chunk(self) -> StreamChunk {
        StreamChunk {
            stdout: self.stdout.into(),
            stderr: self.stderr.into(),
            exit_code: self.exit_code,
        }
    }
}

/// What a user sends to a command or container.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StreamInput {
    Bytes(Vec<u8>),
    Eof,
    /// Columns and rows of the terminal.
    Resize(u16, u16),
    Closed,
}

#[derive(Clone, Debug)]
struct FollowedLog {
    container: ContainerId,
    timestamps: bool,
    lines_sent: u64,
    /// What remains of `limitBytes`.
    bytes_left: Option<usize>,
}

impl Streams {
    /// Takes the output since the last call, in order. A chunk with an exit code, or an error, is
    /// the last one of its stream.
    pub(crate) fn take(&mut self) -> Vec<(StreamId, Result<StreamChunk, String>)> {
        let output = std::mem::take(&mut self.output);
        output
            .into_iter()
            .map(|(stream, result)| (stream, result.map(OutputPiece::into_chunk)))
            .collect()
    }

    /// Joins output of the same instant into one piece. Standard output of a piece is read before
    /// standard error, so pieces are not joined if that would change the order.
    fn push(&mut self, stream: StreamId, piece: OutputPiece) {
        match self.output.last_mut() {
            Some((last, Ok(before))) if *last == stream && before.can_take(&piece) => {
                before.stdout.extend(piece.stdout);
                before.stderr.extend(piece.stderr);
                before.exit_code = piece.exit_code;
            }
            _ => self.output.push((stream, Ok(piece))),
        }
    }

    /// A command has written something, or has ended.
    pub(crate) fn on_exec(&mut self, stream: StreamId, event: &MachineEventKind) {
        let piece = match event {
            MachineEventKind::ExecOutput { stream: LogStream::Stdout, bytes, .. } => {
                OutputPiece { stdout: bytes.to_vec(), ..OutputPiece::default() }
            }
            MachineEventKind::ExecOutput { bytes, .. } => {
                OutputPiece { stderr: bytes.to_vec(), ..OutputPiece::default() }
            }
            MachineEventKind::ExecFinished { stdout, stderr, exit_code, .. } => OutputPiece {
                stdout: stdout.clone(),
                stderr: stderr.clone(),
                exit_code: Some(*exit_code),
            },
            MachineEventKind::ExecFailed { error, .. } => {
                let text = format!(
                    "Internal error occurred: Internal error occurred: error executing command in container: {error}"
                );
                self.forget(stream);
                return self.output.push((stream, Err(text)));
            }
            _ => return,
        };

        if piece.exit_code.is_some() {
            self.forget(stream);
        }
        self.push(stream, piece);
    }

    fn forget(&mut self, stream: StreamId) -> Option<ExecId> {
        self.detachable.remove(&stream);
        self.sessions.remove(&stream)
    }
}

/// The named container, or the only one.
///
/// # Errors
/// The message of the API server.
fn find_container<'a>(
    worker: &'a PodWorker,
    name: Option<&str>,
) -> Result<(usize, &'a ContainerSlot), String> {
    let pod = worker.pod.metadata.expanded().name.as_deref().unwrap_or_default();
    let Some(name) = name.filter(|name| !name.is_empty()) else {
        let mut apps = worker.slots.iter().enumerate().filter(|(_, slot)| slot.role == Role::App);
        return match (apps.next(), apps.next()) {
            (Some(only), None) => Ok(only),
            _ => {
                let names: Vec<_> = worker
                    .pod
                    .spec
                    .containers
                    .iter()
                    .map(|container| container.name.as_str())
                    .collect();
                Err(format!(
                    "a container name must be specified for pod {pod}, choose one of: [{}]",
                    names.join(" ")
                ))
            }
        };
    };

    let found =
        worker.slots.iter().enumerate().find(|(_, slot)| slot.spec(&worker.pod).name == name);
    found.ok_or_else(|| format!("container {name} is not valid for pod {pod}"))
}

/// The instance whose log is requested.
///
/// # Errors
/// The message of the kubelet if there is no log.
fn log_container(
    worker: &PodWorker,
    options: &LogOptions,
    machine: &Machine,
) -> Result<ContainerId, String> {
    let (_, slot) = find_container(worker, options.container.as_deref())?;
    let name = &slot.spec(&worker.pod).name;
    let pod = worker.pod.metadata.expanded().name.as_deref().unwrap_or_default();

    if options.previous {
        // While a container waits for its restart, its last instance is the previous one.
        let waits = slot.reason.is_some() && slot.exit_code(machine).is_some();
        let previous = if waits { slot.current } else { slot.last };
        return previous.filter(|id| machine.container(*id).is_some()).ok_or_else(|| {
            format!("previous terminated container \"{name}\" in pod \"{pod}\" not found")
        });
    }

    // An instance that was only created has no log yet, so the one before it is shown.
    if let Some(id) = slot.current.filter(|id| {
        machine
            .container(*id)
            .is_some_and(|instance| instance.started_at.is_some() || instance.exit.is_some())
    }) {
        return Ok(id);
    }
    if let Some(last) = slot.last {
        return Ok(last);
    }

    let reason = waiting_reason(worker, name);
    if reason.is_none() && worker.stage == Stage::Terminated {
        return Err(format!("container \"{name}\" in pod \"{pod}\" is terminated"));
    }

    let why = match reason.unwrap_or("ContainerCreating") {
        "ErrImagePull" => "image can't be pulled",
        "ImagePullBackOff" => "trying and failing to pull image",
        reason => reason,
    };

    Err(format!("container \"{name}\" in pod \"{pod}\" is waiting to start: {why}"))
}

/// Why a container waits, according to the last status.
fn waiting_reason<'a>(worker: &'a PodWorker, name: &str) -> Option<&'a str> {
    let status = &worker.report.status;
    let lists = [
        &status.expanded().container_statuses,
        &status.expanded().init_container_statuses,
        &status.expanded().ephemeral_container_statuses,
    ];
    let status = lists.into_iter().flatten().flatten().find(|status| status.name == name)?;
    status.state.as_ref()?.waiting.as_ref()?.reason.as_deref()
}

/// The requested part of a log.
///
/// # Errors
/// The message of the kubelet, such as `container "c" in pod "p" is waiting to start:
/// ContainerCreating`.
pub(crate) fn logs(
    worker: &PodWorker,
    options: &LogOptions,
    machine: &Machine,
    now: SimTime,
) -> Result<String, String> {
    let id = log_container(worker, options, machine)?;
    // The runtime keeps only one terminated instance. Source: `pod_container_deletor.go`,
    // `MaxPerPodContainerCount`.
    let newest = worker.slots.iter().find(|slot| slot.last == Some(id));
    if newest.is_some_and(|slot| slot.exit_code(machine).is_some()) {
        return Ok(format!("unable to retrieve container logs for containerd://{id}"));
    }

    if machine.container(id).is_some_and(|container| container.log.is_rotated_by(now)) {
        return Ok(String::new());
    }

    let since = match options.since_time.as_deref().and_then(|text| text.parse().ok()) {
        Some(at) => Some(time::sim_time(at)),
        None => {
            options.since_seconds.map(|seconds| now.saturating_sub(SimDuration::from_secs(seconds)))
        }
    };

    let mut lines: Vec<&LogLine> =
        machine.logs(id).filter(|line| since.is_none_or(|since| line.at >= since)).collect();
    if let Some(tail) = options.tail {
        lines.drain(..lines.len().saturating_sub(tail));
    }

    let mut text: String =
        lines.into_iter().map(|line| format_line(line, options.timestamps)).collect();
    if let Some(limit) = options.limit_bytes {
        text.truncate(text.floor_char_boundary(limit));
    }
    Ok(text)
}

fn format_line(line: &LogLine, timestamps: bool) -> String {
    if timestamps {
        format!("{:.9} {}{}", time::timestamp(line.at), line.text, line.ending())
    } else {
        format!("{}{}", line.text, line.ending())
    }
}

/// Follows a log. Returns what has been written so far.
///
/// # Errors
/// As [`logs`].
pub fn follow(
    worker: &PodWorker,
    stream: StreamId,
    options: &LogOptions,
    scope: &mut Scope<'_, '_>,
) -> Result<String, String> {
    let text = logs(worker, options, scope.machine, scope.ctx.now)?;
    let container = log_container(worker, options, scope.machine)?;
    let lines_sent =
        scope.machine.container(container).map_or(0, |container| container.log.lines_written());
    let bytes_left = options.limit_bytes.map(|limit| limit.saturating_sub(text.len()));
    let follow = FollowedLog { container, timestamps: options.timestamps, lines_sent, bytes_left };
    scope.shared.streams.followed_logs.insert(stream, follow);
    scope.ctx.timer(FOLLOW_PERIOD, Timer::new(purpose::FOLLOW, stream.0));
    Ok(text)
}

/// Sends the new lines of a followed log, and ends the stream if the container has ended or the
/// limit is reached.
pub(crate) fn on_follow_timer(stream: StreamId, scope: &mut Scope<'_, '_>) {
    let Some(follow) = scope.shared.streams.followed_logs.get_mut(&stream) else { return };
    let machine = &*scope.machine;
    let mut stdout = String::new();
    if let Some(container) = machine.container(follow.container) {
        stdout.extend(
            container
                .log
                .lines_from(follow.lines_sent)
                .map(|line| format_line(line, follow.timestamps)),
        );
        follow.lines_sent = container.log.lines_written();
    }

    let mut stdout = stdout.into_bytes();
    if let Some(left) = &mut follow.bytes_left {
        stdout.truncate(*left);
        *left -= stdout.len();
    }

    let has_ended = follow.bytes_left == Some(0)
        || machine.container(follow.container).is_none_or(|container| container.exit.is_some());
    if !stdout.is_empty() || has_ended {
        let piece = OutputPiece { stdout, stderr: Vec::new(), exit_code: has_ended.then_some(0) };
        scope.shared.streams.push(stream, piece);
    }

    if has_ended {
        scope.shared.streams.followed_logs.remove(&stream);
    } else {
        scope.ctx.timer(FOLLOW_PERIOD, Timer::new(purpose::FOLLOW, stream.0));
    }
}

/// The running container for a command, and its index in `slots`.
///
/// # Errors
/// The message of the kubelet if it does not run.
pub(crate) fn exec_target(
    worker: &PodWorker,
    options: &ExecOptions,
    machine: &Machine,
) -> Result<(usize, ContainerId), String> {
    let (index, slot) = find_container(worker, options.container.as_deref())?;
    let name = &slot.spec(&worker.pod).name;
    if worker.pod.is_terminal() {
        return Err(format!(
            "cannot exec into a container in a completed pod; current phase is {}",
            worker.pod.phase()
        ));
    }

    let running = slot.current.filter(|_| slot.is_running(machine));
    running.map(|id| (index, id)).ok_or_else(|| {
        format!("Internal error occurred: unable to upgrade connection: container not found (\"{name}\")")
    })
}

/// Runs a command in a container.
///
/// # Errors
/// The message of the kubelet if the command cannot be started.
pub(crate) fn exec(
    worker: &PodWorker,
    stream: StreamId,
    options: &ExecOptions,
    scope: &mut Scope<'_, '_>,
) -> Result<(), String> {
    let (index, id) = exec_target(worker, options, scope.machine)?;
    let argv: Vec<String> = options.command.iter().map(ToString::to_string).collect();
    let stdin = options.stdin.as_ref().map(|text| text.as_bytes().to_vec()).unwrap_or_default();
    let live =
        options.live.then_some(StreamOptions { stdin: options.takes_stdin, tty: options.tty });

    let cause = scope.ctx.record("exec", worker.container_path(index), argv.join(" "));
    let now = scope.now();
    let exec = scope.machine.exec(now, id, ExecConfig { argv, stdin, timeout: None, live }, cause);

    scope.shared.owners.execs.insert(exec, Requester::Session(stream));
    scope.shared.streams.sessions.insert(stream, exec);
    Ok(())
}

/// Attaches a user to the standard streams of a container.
///
/// # Errors
/// The message of the kubelet if the container does not run.
pub(crate) fn attach(
    worker: &PodWorker,
    stream: StreamId,
    options: &ExecOptions,
    scope: &mut Scope<'_, '_>,
) -> Result<(), String> {
    let (index, slot) = find_container(worker, options.container.as_deref())?;
    let spec = slot.spec(&worker.pod);
    let Some(id) = slot.current.filter(|_| slot.is_running(scope.machine)) else {
        let meta = &worker.pod.metadata;
        return Err(format!(
            "unable to upgrade connection: container {} not found in pod {}_{}",
            spec.name,
            meta.name(),
            meta.namespace()
        ));
    };

    let takes_input = options.takes_stdin && spec.stdin == Some(true);
    let cause = scope.ctx.record("attach", worker.container_path(index), "");
    let now = scope.now();
    let exec =
        scope.machine.attach(now, id, takes_input, cause).map_err(|error| error.to_string())?;

    scope.shared.owners.execs.insert(exec, Requester::Session(stream));
    scope.shared.streams.sessions.insert(stream, exec);

    // The connection ends with the input of the user, unless the container waits for the end of its
    // input (containerd's `internal/cri/io/container_io.go`, `Attach`).
    let closes_input = spec.stdin_once == Some(true) && spec.tty != Some(true);
    if takes_input && !closes_input {
        scope.shared.streams.detachable.insert(stream);
    }

    if let Some(text) = options.stdin.as_ref().filter(|_| takes_input) {
        scope.machine.write_stdin(now, exec, text.as_bytes(), cause);
        if closes_input {
            scope.machine.close_stdin(now, exec);
        }
    }
    Ok(())
}

pub(crate) fn write_input(stream: StreamId, input: &StreamInput, scope: &mut Scope<'_, '_>) {
    if *input == StreamInput::Closed {
        scope.shared.streams.followed_logs.remove(&stream);
    }

    let Some(exec) = scope.shared.streams.sessions.get(&stream).copied() else { return };
    let now = scope.now();
    let cause = scope.cause();
    match input {
        StreamInput::Bytes(bytes) => scope.machine.write_stdin(now, exec, bytes, cause),
        StreamInput::Eof if scope.shared.streams.detachable.contains(&stream) => {
            scope.shared.streams.forget(stream);
            scope.machine.hang_up(now, exec, cause);
            scope
                .shared
                .streams
                .push(stream, OutputPiece { exit_code: Some(0), ..OutputPiece::default() });
        }
        StreamInput::Eof => scope.machine.close_stdin(now, exec),
        StreamInput::Resize(columns, rows) => {
            scope.machine.resize(now, exec, (*columns, *rows), cause)
        }
        StreamInput::Closed => {
            scope.shared.streams.forget(stream);
            scope.machine.hang_up(now, exec, cause);
        }
    }
}
