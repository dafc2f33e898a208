//! Scripts that run on the workstation without a terminal.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use podlab_engine::{CauseId, SimTime};
use podlab_machine::{ExecConfig, ExecId, LogStream, MachineEventKind, StreamOptions};
use podlab_model::limits::OUTPUT_BYTES;

use super::files::PROFILE;
use super::{SWITCHED_OFF, Session, Workstation, WorkstationMut, WorkstationState};
use crate::state::Cluster;

/// Begins the scripts that podlab runs itself, which must not depend on the learner's kubeconfig.
pub const AS_ADMINISTRATOR: &str = "export KUBECONFIG=/etc/podlab/admin.conf EDITOR=true";

/// The exit code of a shell that could not be started or was killed.
pub(super) const NOT_RUN: i32 = 126;

/// A script to run with `bash -c`, after the profile.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ScriptInput {
    /// Identifies the script and its output.
    pub number: u64,
    pub text: String,
    /// `$0`, `$1`…
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub arguments: Vec<String>,
    #[serde(with = "crate::input::base64_text", skip_serializing_if = "Vec::is_empty")]
    pub stdin: Vec<u8>,
    /// Whether more input follows, by [`Cluster::feed_script`](crate::Cluster::feed_script).
    #[serde(skip)]
    pub keeps_stdin_open: bool,
}

/// A script, while it runs and after it has exited.
#[derive(Clone, Debug)]
pub struct ScriptRun {
    /// `None` if the machine was off.
    pub(super) exec: Option<ExecId>,
    output: Vec<u8>,
    /// Where in `output` each run of one stream begins.
    stream_starts: Vec<(LogStream, usize)>,
    exit_code: Option<i32>,
    is_over_limit: bool,
    /// Whether podlab has written it, even if the learner has asked for it.
    pub(crate) is_podlabs: bool,
}

impl ScriptRun {
    /// Stdout and stderr so far, interleaved.
    #[must_use]
    pub fn output(&self) -> &[u8] {
        &self.output
    }

    /// The output after the first `offset` bytes, in pieces that each went to one stream.
    pub fn output_from(&self, offset: usize) -> impl Iterator<Item = (LogStream, &[u8])> {
        let offset = offset.min(self.output.len());
        let begun = self.stream_starts.partition_point(|(_, start)| *start <= offset);
        let starts = &self.stream_starts[begun.saturating_sub(1)..];

        let ends = starts.iter().skip(1).map(|(_, start)| *start).chain([self.output.len()]);
        let runs = starts.iter().zip(ends);
        runs.map(move |((stream, start), end)| (*stream, &self.output[offset.max(*start)..end]))
    }

    /// Whether it was killed for the size of its output.
    #[must_use]
    pub fn is_over_limit(&self) -> bool {
        self.is_over_limit
    }

    pub(super) fn take_output(&mut self) -> Vec<u8> {
        self.stream_starts.clear();
        std::mem::take(&mut self.output)
    }

    /// `None` while it runs.
    #[must_use]
    pub fn exit_code(&self) -> Option<i32> {
        self.exit_code
    }

    pub(super) fn fail(&mut self, why: &str) {
        self.print(LogStream::Stderr, format!("podlab: {why}\n").as_bytes());
        self.exit_code = Some(NOT_RUN);
    }

    fn print(&mut self, stream: LogStream, bytes: &[u8]) {
        if self.stream_starts.last().is_none_or(|(last, _)| *last != stream) {
            self.stream_starts.push((stream, self.output.len()));
        }
        self.output.extend_from_slice(bytes);
    }
}

impl<'a> Workstation<'a> {
    #[must_use]
    pub fn script(self, number: u64) -> Option<&'a ScriptRun> {
        self.state.scripts.get(&number).map(|script| &**script)
    }
}

impl Cluster {
    pub(super) fn run_script(&mut self, input: ScriptInput) {
        let ScriptInput { number, text, arguments, stdin, keeps_stdin_open } = input;

        // On the script's first line, so that errors have the right line numbers.
        let mut argv = vec!["bash".to_owned(), "-c".to_owned(), format!(". {PROFILE}; {text}")];
        argv.extend(arguments);

        let live = Some(StreamOptions { stdin: true, tty: false });
        let command = ExecConfig { argv, stdin: Vec::new(), live, timeout: None };
        let exec = self.start_session(Session::Script(number), command);
        let mut run = ScriptRun {
            exec,
            output: Vec::new(),
            stream_starts: Vec::new(),
            exit_code: None,
            is_over_limit: false,
            is_podlabs: text.starts_with(AS_ADMINISTRATOR),
        };

        let now = self.now;
        let machine = self.workstation_machine_mut();
        match exec {
            Some(exec) => {
                machine.write_stdin(now, exec, &stdin, CauseId::NONE);
                if !keeps_stdin_open {
                    machine.close_stdin(now, exec);
                }
            }
            None => run.fail(SWITCHED_OFF),
        }
        self.workstation.scripts.insert(number, Arc::new(run));
    }
}

impl WorkstationState {
    pub(super) fn script_mut(&mut self, number: u64) -> &mut ScriptRun {
        Arc::make_mut(self.scripts.get_mut(&number).expect("a session has its script"))
    }
}

impl WorkstationMut<'_> {
    pub(super) fn on_script_event(&mut self, number: u64, event: MachineEventKind, now: SimTime) {
        let run = self.state.script_mut(number);
        match event {
            MachineEventKind::ExecOutput { .. } if run.is_over_limit => {}
            MachineEventKind::ExecOutput { exec, stream, bytes, .. } => {
                run.print(stream, &bytes);
                if run.output.len() > OUTPUT_BYTES {
                    run.is_over_limit = true;
                    let size = OUTPUT_BYTES >> 20;
                    let text = format!(
                        "\npodlab: the script is killed after {size} MiB of output, its own limit\n"
                    );
                    run.print(LogStream::Stderr, text.as_bytes());
                    self.machine.kill_exec(now, exec);
                }
            }
            MachineEventKind::ExecFinished { exit_code, .. } => run.exit_code = Some(exit_code),
            MachineEventKind::ExecFailed { error, .. } => run.fail(&error.to_string()),
            _ => run.exit_code = Some(NOT_RUN),
        }
    }
}
