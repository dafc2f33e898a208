//! Runs kubectl invocations: sends their requests through the API load balancer and collects their
//! output.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_apiserver::{Body, CallId};
use podlab_client::{Incoming, Timer};
use podlab_engine::{CauseId, SimTime, SortedMap};
use podlab_kubectl::kubeconfig::Kubeconfig;
use podlab_kubectl::ssh::SshRequest;
use podlab_kubectl::{Defaults, Invocation, Reply, Step, StreamName, Workspace};
use podlab_kubelet::{StreamId, StreamInput};
use podlab_model::limits::OUTPUT_BYTES;

use crate::actor::ActorId;
use crate::host::ssh;
use crate::state::Cluster;

/// Invocations from this number on belong to a scenario or a fault. They run as the administrator,
/// whoever the learner is.
pub const SCRIPTED_INVOCATIONS: u64 = 1 << 40;

/// The exit code after SIGINT.
const INTERRUPTED: i32 = 130;

/// The learner's kubectl.
#[derive(Clone)]
pub(crate) struct Kubectl {
    pub(crate) config: Arc<Kubeconfig>,
    invocations: SortedMap<u64, RunningInvocation>,
    /// Files that commands have written for the learner.
    pub(crate) written_files: Vec<(String, String)>,
}

impl Kubectl {
    pub(crate) fn new(config: Kubeconfig) -> Self {
        Self { config: Arc::new(config), invocations: SortedMap::new(), written_files: Vec::new() }
    }

    pub(crate) fn output_bytes(&self) -> u64 {
        self.invocations.values().map(|running| running.output.len() as u64).sum()
    }

    pub(crate) fn new_invocation(
        &self,
        number: u64,
        line: &str,
        workspace: Workspace,
    ) -> Invocation {
        let kubeconfig = if number < SCRIPTED_INVOCATIONS {
            Arc::clone(&self.config)
        } else {
            Arc::new(Kubeconfig::admin(&self.config.current().namespace))
        };
        let defaults = Defaults { kubeconfig, ..Defaults::admin() };
        Invocation::new(line, workspace, defaults)
    }
}

#[derive(Clone, Debug)]
pub struct RunningInvocation {
    actor: ActorId,
    line: String,
    started_at: SimTime,
    program: Invocation,
    request_ids: SortedMap<CallId, u64>,
    output: String,
    /// Where in `output` each run of one stream begins.
    stream_starts: Vec<(StreamName, usize)>,
    editing: Option<String>,
    exit_code: Option<i32>,
    /// The exec or attach call that owns the terminal.
    foreground: Option<CallId>,
    cause: CauseId,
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

    fn print(&mut self, stream: StreamName, text: &str) {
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
}

impl Cluster {
    #[must_use]
    pub fn invocation(&self, number: u64) -> Option<&RunningInvocation> {
        self.kubectl.invocations.get(&number)
    }

    /// Runs the kubectl command that implements a fault.
    pub(crate) fn run_for_fault(&mut self, line: &str) {
        // Use the upper half of the range, to avoid the learner's invocation numbers.
        let number = self
            .kubectl
            .invocations
            .keys()
            .next_back()
            .map_or(u64::MAX / 2, |last| (*last).max(u64::MAX / 2) + 1);
        let program = self.kubectl.new_invocation(number, line, Workspace::default());
        self.run_kubectl(number, "fault", line.to_owned(), program);
    }

    pub(crate) fn run_kubectl(
        &mut self,
        number: u64,
        actor_name: &str,
        line: String,
        mut program: Invocation,
    ) {
        let actor = self.add_kubectl(number, actor_name);
        let cause = self.record(CauseId::NONE, actor_name, "run", "", &line);
        program.set_versions(self.spec.release(None), self.control_plane.served_version());
        let steps = program.start(self.now);

        let running = RunningInvocation {
            actor,
            line,
            started_at: self.now,
            program,
            request_ids: SortedMap::new(),
            output: String::new(),
            stream_starts: Vec::new(),
            editing: None,
            exit_code: None,
            foreground: None,
            cause,
        };
        self.kubectl.invocations.insert(number, running);
        self.apply_kubectl_steps(number, steps);
    }

    pub(crate) fn call_kubectl(&mut self, number: u64, incoming: Option<Incoming>) {
        let Some(running) = self.kubectl.invocations.get_mut(&number) else { return };
        if matches!(incoming, Some(Incoming::Stream { .. })) && running.output.len() > OUTPUT_BYTES
        {
            let size = OUTPUT_BYTES >> 20;
            let message = format!(
                "\npodlab: the command is interrupted after {size} MiB of output, its own limit\n"
            );
            running.print(StreamName::Stderr, &message);
            return self.apply_kubectl_steps(number, vec![Step::Exit { code: INTERRUPTED }]);
        }

        let reply = match incoming {
            // Translate call IDs to kubectl's own request IDs.
            Some(Incoming::Response { ticket: call_id, outcome }) => {
                running.request_ids.get(&call_id).map(|id| Reply::Response { id: *id, outcome })
            }
            Some(Incoming::Watch { ticket: call_id, events }) => {
                running.request_ids.get(&call_id).map(|id| Reply::Watch { id: *id, events })
            }
            Some(Incoming::WatchClosed { ticket: call_id, status }) => {
                running.request_ids.get(&call_id).map(|id| Reply::WatchClosed { id: *id, status })
            }
            Some(Incoming::Stream { ticket: call_id, chunk }) => {
                running
                    .foreground
                    .take_if(|foreground| *foreground == call_id && chunk.exit_code.is_some());
                running.request_ids.get(&call_id).map(|id| Reply::Stream { id: *id, chunk })
            }
            Some(Incoming::Timer(timer)) => Some(Reply::Timer { id: timer.number }),
            None => None,
        };

        if let Some(reply) = reply {
            self.reply_to_kubectl(number, reply);
        }
    }

    pub(crate) fn reply_to_kubectl(&mut self, number: u64, reply: Reply) {
        let now = self.now;
        let Some(running) =
            self.kubectl.invocations.get_mut(&number).filter(|running| running.exit_code.is_none())
        else {
            return;
        };

        if matches!(reply, Reply::Edited(_)) {
            running.editing = None;
        }
        let steps = running.program.on(reply, now);
        self.apply_kubectl_steps(number, steps);
    }

    fn apply_kubectl_steps(&mut self, number: u64, steps: Vec<Step>) {
        for step in steps {
            let Some(running) = self.kubectl.invocations.get_mut(&number) else { return };
            let actor = running.actor;
            let cause = running.cause;
            match step {
                Step::Output { stream, text } => running.print(stream, &text),
                Step::Kubeconfig(config) if number < SCRIPTED_INVOCATIONS => {
                    self.kubectl.config = config
                }
                Step::Kubeconfig(config) => Arc::make_mut(&mut self.kubectl.config)
                    .set_namespace(&config.current().namespace),
                Step::Write { file, text } => self.kubectl.written_files.push((file, text)),
                Step::Edit { text } => running.editing = Some(text),
                Step::Exit { code } => {
                    running.exit_code = Some(code);
                    running.foreground = None;
                    self.end_ssh_session(actor);
                    self.stop_actor(actor);
                }
                Step::Document { id, uri, credentials } => {
                    self.reply_to_kubectl(
                        number,
                        Reply::Document { id, body: self.raw_document(&uri, &credentials) },
                    );
                }
                Step::Timer { after, id } => {
                    self.deliver(actor, cause, Incoming::Timer(Timer::new(0, id)), after)
                }
                Step::Cancel { id: local } => {
                    let found = running
                        .request_ids
                        .iter()
                        .find(|(_, id)| **id == local)
                        .map(|(call_id, _)| *call_id);
                    if let Some(call_id) = found {
                        self.send_cancel(actor, call_id);
                    }
                }
                Step::Ssh { id, request } => {
                    running.request_ids.insert(ssh::CALL, id);
                    running.foreground =
                        matches!(request, SshRequest::Run { has_terminal: true, .. })
                            .then_some(ssh::CALL);
                    self.on_ssh_request(actor, request, cause);
                }
                Step::Request { id, request } => {
                    let is_interactive = match &request.body {
                        Body::Exec(options) | Body::Attach(options) => {
                            options.tty && options.takes_stdin
                        }
                        _ => false,
                    };
                    let call_id = self.send_as(actor, cause, *request);
                    if let Some(running) = self.kubectl.invocations.get_mut(&number) {
                        running.request_ids.insert(call_id, id);
                        running.foreground =
                            is_interactive.then_some(call_id).or(running.foreground);
                    }
                }
            }
        }
    }

    /// Forwards keystrokes through the kubelet to the foreground command.
    pub(crate) fn on_terminal_input(&mut self, number: u64, bytes: Vec<u8>) {
        let Some(running) = self.kubectl.invocations.get(&number) else { return };
        let Some(call_id) = running.foreground else { return };
        if call_id == ssh::CALL {
            return self.type_into_ssh_session(running.actor, &bytes, running.cause);
        }

        let stream = StreamId::of(running.actor.0, call_id.0);
        let cause = running.cause;
        if let Some(node_index) = self.nodes.position(|node| node.streams.contains_key(&stream)) {
            self.write_to_stream(node_index, stream, &StreamInput::Bytes(bytes), cause);
        }
    }

    /// Drains the files that commands have written for the learner.
    pub fn take_written(&mut self) -> Vec<(String, String)> {
        std::mem::take(&mut self.kubectl.written_files)
    }

    /// Exit code and output of a finished command; used by tests and headless runs.
    #[must_use]
    pub fn outcome_of(&self, number: u64) -> Option<(i32, &str)> {
        let running = self.kubectl.invocations.get(&number)?;
        Some((running.exit_code?, running.output()))
    }
}

pub(crate) fn to_workspace_files(files: &BTreeMap<String, String>) -> BTreeMap<String, Arc<str>> {
    let mut shared = BTreeMap::new();
    for (name, text) in files {
        shared.insert(name.clone(), text.as_str().into());
    }
    shared
}
