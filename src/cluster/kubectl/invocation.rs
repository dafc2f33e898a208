//! One kubectl command: its program, what it has printed, and the requests that it waits for.

use podlab_apiserver::{Body, CallId, Request};
use podlab_client::Incoming;
use podlab_engine::{CauseId, SimTime};
use podlab_kubectl::ssh::SshRequest;
use podlab_kubectl::{Invocation, Reply, Step, StreamName};
use podlab_model::limits::OUTPUT_BYTES;

use super::request_ids::RequestIds;
use crate::actor::ActorId;
use crate::host::ssh;

/// The exit code after SIGINT.
const INTERRUPTED: i32 = 130;

/// A kubectl command, while it runs and after it has exited.
#[derive(Clone, Debug)]
pub struct RunningInvocation {
    pub(super) actor: ActorId,
    line: String,
    started_at: SimTime,
    program: Invocation,
    request_ids: RequestIds,
    output: String,
    /// Where in `output` each run of one stream begins.
    stream_starts: Vec<(StreamName, usize)>,
    editing: Option<String>,
    exit_code: Option<i32>,
    /// The exec or attach call that owns the terminal.
    foreground: Option<CallId>,
    pub(super) cause: CauseId,
}

impl RunningInvocation {
    /// The line that was typed.
    #[must_use]
    pub fn line(&self) -> &str {
        &self.line
    }

    #[must_use]
    pub fn started_at(&self) -> SimTime {
        self.started_at
    }

    /// Stdout and stderr so far, interleaved.
    #[must_use]
    pub fn output(&self) -> &str {
        &self.output
    }

    /// The output so far, in pieces that each went to one stream.
    pub fn output_by_stream(&self) -> impl Iterator<Item = (StreamName, &str)> {
        let ends =
            self.stream_starts.iter().skip(1).map(|(_, start)| *start).chain([self.output.len()]);
        self.stream_starts
            .iter()
            .zip(ends)
            .map(|((stream, start), end)| (*stream, &self.output[*start..end]))
    }

    pub(super) fn print(&mut self, stream: StreamName, text: &str) {
        if self.stream_starts.last().is_none_or(|(last, _)| *last != stream) {
            self.stream_starts.push((stream, self.output.len()));
        }
        self.output.push_str(text);
    }

    /// The text to open in an editor, while kubectl waits for one.
    #[must_use]
    pub fn editing(&self) -> Option<&str> {
        self.editing.as_deref()
    }

    /// `None` while kubectl is running.
    #[must_use]
    pub fn exit_code(&self) -> Option<i32> {
        self.exit_code
    }

    /// Whether keystrokes go to a command in a container.
    #[must_use]
    pub fn has_terminal(&self) -> bool {
        self.foreground.is_some()
    }

    /// Whether kubectl has exited or is waiting for the user at an editor or terminal.
    #[must_use]
    pub fn is_waiting_or_finished(&self) -> bool {
        self.exit_code.is_some() || self.editing.is_some() || self.foreground.is_some()
    }

    /// Starts a program, and returns it with its first steps.
    pub(super) fn start(
        mut program: Invocation,
        line: String,
        actor: ActorId,
        cause: CauseId,
        now: SimTime,
    ) -> (Self, Vec<Step>) {
        let steps = program.start(now);
        let running = Self {
            actor,
            line,
            started_at: now,
            program,
            request_ids: RequestIds::default(),
            output: String::new(),
            stream_starts: Vec::new(),
            editing: None,
            exit_code: None,
            foreground: None,
            cause,
        };
        (running, steps)
    }

    /// Passes a message for its actor to the program.
    pub(super) fn receive(&mut self, incoming: Incoming, now: SimTime) -> Vec<Step> {
        // Only a stream can go on for ever.
        if matches!(incoming, Incoming::Stream { .. }) && self.output.len() > OUTPUT_BYTES {
            let size = OUTPUT_BYTES >> 20;
            let message = format!(
                "\npodlab: the command is interrupted after {size} MiB of output, its own limit\n"
            );
            self.print(StreamName::Stderr, &message);
            return vec![Step::Exit { code: INTERRUPTED }];
        }

        // The command in the container has ended, so the keys are the prompt's again.
        if let Incoming::Stream { ticket: call_id, chunk } = &incoming
            && chunk.exit_code.is_some()
            && self.foreground == Some(*call_id)
        {
            self.foreground = None;
        }

        match self.request_ids.translate(incoming) {
            Some(reply) => self.resume(reply, now),
            None => Vec::new(),
        }
    }

    /// Lets the program go on, unless it has exited.
    pub(super) fn resume(&mut self, reply: Reply, now: SimTime) -> Vec<Step> {
        if self.exit_code.is_some() {
            return Vec::new();
        }
        if matches!(reply, Reply::Edited(_)) {
            self.editing = None;
        }
        self.program.on(reply, now)
    }

    pub(super) fn open_editor(&mut self, text: String) {
        self.editing = Some(text);
    }

    pub(super) fn exit(&mut self, code: i32) {
        self.exit_code = Some(code);
        self.foreground = None;
    }

    /// The call that gets the keystrokes.
    pub(super) fn foreground(&self) -> Option<CallId> {
        self.foreground
    }

    /// The call behind one of the program's requests.
    pub(super) fn call_of(&self, id: u64) -> Option<CallId> {
        self.request_ids.call_of(id)
    }

    pub(super) fn track_request(&mut self, id: u64, call_id: CallId, takes_terminal: bool) {
        self.request_ids.insert(id, call_id);
        if takes_terminal {
            self.foreground = Some(call_id);
        }
    }

    /// An `ssh` is no call to the API, so it goes by a fixed call ID.
    pub(super) fn track_ssh(&mut self, id: u64, request: &SshRequest) {
        self.request_ids.insert(id, ssh::CALL);
        self.foreground =
            matches!(request, SshRequest::Run { has_terminal: true, .. }).then_some(ssh::CALL);
    }
}

/// Whether a request is an `exec` or `attach` with `-it`.
pub(super) fn takes_terminal(request: &Request) -> bool {
    matches!(&request.body, Body::Exec(options) | Body::Attach(options) if options.tty && options.takes_stdin)
}
