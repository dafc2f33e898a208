//! Forking: subshells, pipelines, background jobs, and command and process substitution.

use std::sync::Arc;

use super::Shell;
use super::ast::{AndOrList, Command, Compound, Connector, List, Pipeline};
use super::expand::MemoValue;
use super::frame::Frame;
use super::state::{Job, TrapCondition};
use super::step::{Flow, HEAP_MAX};
use podlab_machine::image::Dialect;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::cpu::FORK_COST;
use podlab_machine::kernel::descriptor::{OpenId, OpenKind, ReadOutcome};
use podlab_machine::kernel::process::{Body, ExitStatus, HostPid, WaitReason};
use podlab_machine::signal::Signal;

impl Shell {
    /// Forks a subshell that runs `frames`.
    pub(crate) fn fork(
        &mut self,
        frames: Vec<Frame>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<HostPid> {
        // Charged first, so that the child inherits the cost and a chain of forks cannot run in
        // zero time.
        kernel.charge_cpu(host, FORK_COST);
        let mut child = Self {
            state: self.state.clone(),
            frames,
            pending_traps: Vec::new(),
            exited_children: Vec::new(),
            errexit_ignored: self.errexit_ignored
                || self.frames.iter().any(Frame::suppresses_errexit),
            may_exec: true,
            exit_status: None,
            cpu_micros: 0,
            reported_unknown: self.reported_unknown.clone(),
            process_substitutions: Vec::new(),
        };

        child.state.subshell_depth += 1;
        // The parent's jobs are not its children, so it could not wait for them.
        child.state.jobs.clear();
        child.state.is_interactive = false;
        // What was trapped has its default action again; what was ignored stays ignored.
        child
            .state
            .traps
            .retain(|condition, action| *condition != TrapCondition::Exit && action.is_empty());

        kernel.fork(host, Body::new(child))
    }

    /// `( … )`
    pub fn subshell(&mut self, items: List, host: HostPid, kernel: &mut Kernel<'_>) -> Flow {
        match self.fork(vec![Frame::list(items)], host, kernel) {
            Some(process) => self.frames.push(Frame::Child { process, command: "( … )".into() }),
            None => self.fork_failed(host, kernel),
        }
        Flow::Continue
    }

    /// Reports that the Pod's process limit is reached. dash and busybox exit; bash continues.
    pub fn fork_failed(&mut self, host: HostPid, kernel: &mut Kernel<'_>) {
        let text = self.state.by_dialect(
            "Cannot fork",
            "fork: Resource temporarily unavailable",
            "can't fork: Resource temporarily unavailable",
        );
        self.report_error(text, host, kernel);
        self.state.status = self.state.status_by_dialect(2, 254);
        if self.state.dialect != Dialect::Bash {
            self.exit(2, host, kernel);
        }
    }

    /// `&`: standard input is empty, and Ctrl-C does not reach it.
    pub fn background(&mut self, chain: Arc<AndOrList>, host: HostPid, kernel: &mut Kernel<'_>) {
        let command: Arc<str> = chain_text(&chain).into();
        let Some(child) = self.fork(vec![Frame::Chain { chain, next: 0 }], host, kernel) else {
            return self.fork_failed(host, kernel);
        };

        let null = kernel.open_kind(OpenKind::Null);
        set_descriptor(child, 0, null, kernel);
        if let Some(process) = kernel.sandbox.processes.get_mut(&child) {
            // With job control it is a group of its own, out of the terminal's reach.
            if self.state.options.monitor {
                process.group = child;
            } else {
                process.ignored = process.ignored.with(Signal::Int).with(Signal::Quit);
            }

            let pid = process.pid;
            self.state.last_background = Some(pid);
            // A job's number is one above the highest that is still in use.
            let running = self.state.jobs.iter().filter(|job| !job.is_waited);
            let number = running.map(|job| job.number).max().unwrap_or(0) + 1;
            self.state.jobs.push(Job {
                host: child,
                pid,
                status: None,
                signal: None,
                command,
                number,
                is_waited: false,
            });
        }
        self.state.status = 0;
    }

    /// A pipeline: one command runs here, several run in processes of their own.
    pub fn pipeline(
        &mut self,
        pipeline: &Pipeline,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        // Without a fork, `cd` and assignments change this shell.
        if let [command] = pipeline.commands.as_slice() {
            if pipeline.is_negated {
                self.frames.push(Frame::Not);
            }
            return self.push_command(command, host, kernel);
        }

        let mut members = Vec::new();
        let mut input: Option<OpenId> = None;
        // Each member gets the reading end of the pipe before it, and the writing end of a new one.
        for (index, command) in pipeline.commands.iter().enumerate() {
            let is_last = index + 1 == pipeline.commands.len();
            let pipe = (!is_last).then(|| kernel.pipe());
            let chain = AndOrList {
                first: Pipeline { is_negated: false, commands: vec![command.clone()] },
                rest: Vec::new(),
            };
            // Every member is a subshell, even the last, so `echo x | read v` sets nothing here.
            let frames = vec![Frame::Chain { chain: Arc::new(chain), next: 0 }];
            let Some(child) = self.fork(frames, host, kernel) else {
                // No process has taken these ends, so nobody else would close them.
                for open in input.into_iter().chain(pipe.into_iter().flat_map(<[OpenId; 2]>::from))
                {
                    kernel.release(open);
                }
                self.fork_failed(host, kernel);
                return Flow::Continue;
            };

            if let Some(input) = input.take() {
                set_descriptor(child, 0, input, kernel);
            }
            if let Some((reading, writing)) = pipe {
                set_descriptor(child, 1, writing, kernel);
                input = Some(reading);
            }
            members.push((child, None));
        }

        let command = pipeline_text(pipeline);
        self.frames.push(Frame::Pipeline { members, is_negated: pipeline.is_negated, command });
        Flow::Continue
    }

    /// Waits for all members of a pipeline, then sets its status.
    pub fn step_pipeline(
        &mut self,
        mut members: Vec<(HostPid, Option<i32>)>,
        is_negated: bool,
        command: Arc<str>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        // The frame goes back for a moment: a child's status is kept only if a frame waits for it.
        self.frames.push(Frame::Pipeline {
            members: members.clone(),
            is_negated,
            command: Arc::clone(&command),
        });
        self.reap_children(host, kernel);
        self.frames.pop();

        for (process, status) in &mut members {
            if status.is_none() {
                *status = self.take_exit_status(*process).map(ExitStatus::code);
            }
        }
        if members.iter().any(|(_, status)| status.is_none()) {
            self.frames.push(Frame::Pipeline { members, is_negated, command });
            return Flow::Block(WaitReason::Child);
        }

        let statuses: Vec<i32> = members.iter().filter_map(|(_, status)| *status).collect();
        let last = statuses.last().copied().unwrap_or(0);
        // With `pipefail`, the last member that failed decides.
        let failed = statuses.iter().rev().find(|status| **status != 0).copied();
        let status = if self.state.options.pipefail { failed.unwrap_or(0) } else { last };
        self.state.pipe_status = statuses.into();
        self.state.status = if is_negated { i32::from(status == 0) } else { status };
        Flow::Continue
    }

    /// `$(…)`
    pub fn start_command_substitution(
        &mut self,
        items: List,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        let (reading, writing) = kernel.pipe();
        match self.fork(vec![Frame::list(items)], host, kernel) {
            Some(process) => {
                set_descriptor(process, 1, writing, kernel);
                self.init_substitution_shell(process, kernel);
                self.frames.push(Frame::Substitution {
                    process,
                    pipe: reading,
                    output: Vec::new(),
                    is_eof: false,
                });
            }
            None => {
                kernel.release(reading);
                kernel.release(writing);
                // The command whose word needed the output is given up.
                self.frames.pop();
                self.fork_failed(host, kernel);
            }
        }
        Flow::Continue
    }

    /// Marks a forked shell as that of a command substitution.
    fn init_substitution_shell(&self, process: HostPid, kernel: &mut Kernel<'_>) {
        if let Some(process) = kernel.sandbox.processes.get_mut(&process)
            && let Some(shell) = process.body.get_mut::<Self>()
        {
            shell.state.substitution_depth += 1;
            // bash and busybox clear `set -e` in command substitutions.
            shell.state.options.errexit &= self.state.dialect == Dialect::Dash;
        }
    }

    /// `<(…)`, `>(…)`: a process at the other end of a pipe that looks like a file.
    pub fn start_process_substitution(
        &mut self,
        items: List,
        is_input: bool,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        let (reading, writing) = kernel.pipe();
        // For `<(…)` the child writes to its output; for `>(…)` it reads its input.
        let (own, other, descriptor) =
            if is_input { (reading, writing, 1) } else { (writing, reading, 0) };
        let Some(child) = self.fork(vec![Frame::list(items)], host, kernel) else {
            kernel.release(reading);
            kernel.release(writing);
            // The command whose word needed the file is given up.
            self.frames.pop();
            self.fork_failed(host, kernel);
            return Flow::Continue;
        };

        set_descriptor(child, descriptor, other, kernel);

        // The file gets the highest free descriptor below 64, as in bash: `/dev/fd/63`.
        let Some(process) = kernel.sandbox.processes.get_mut(&host) else { return Flow::Continue };
        let free =
            (3..64).rev().find(|number| !process.descriptors.contains_key(number)).unwrap_or(63);
        process.descriptors.insert(free, own);
        self.process_substitutions.push(free);
        if let Some(memo) = self.frames.last_mut().and_then(Frame::memo) {
            memo.push(MemoValue::Text(Some(format!("/dev/fd/{free}"))));
        }
        Flow::Continue
    }

    /// Closes the descriptors opened by [`Self::start_process_substitution`], once the command has
    /// its own copies.
    pub fn close_process_substitutions(&mut self, host: HostPid, kernel: &mut Kernel<'_>) {
        for descriptor in std::mem::take(&mut self.process_substitutions) {
            let process = kernel.sandbox.processes.get_mut(&host);
            if let Some(open) = process.and_then(|process| process.descriptors.remove(&descriptor))
            {
                kernel.release(open);
            }
        }
    }

    /// Reads the output of `$(…)` to EOF, then waits for its process.
    pub fn step_substitution(
        &mut self,
        process: HostPid,
        pipe: OpenId,
        mut output: Vec<u8>,
        mut is_eof: bool,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        while !is_eof {
            match kernel.read(pipe, usize::MAX) {
                // `$(yes)` never ends, so the shell is killed as if it had run out of memory.
                Ok(ReadOutcome::Bytes(_)) if output.len() > HEAP_MAX => {
                    kernel.kill_for_variables(host);
                    return Flow::Die(ExitStatus::OomKilled);
                }
                Ok(ReadOutcome::Bytes(bytes)) => output.extend(bytes),
                Ok(ReadOutcome::WouldBlock(waits)) => {
                    self.frames.push(Frame::Substitution { process, pipe, output, is_eof });
                    return Flow::Block(WaitReason::Pipe(waits));
                }
                Ok(ReadOutcome::Eof | ReadOutcome::Zeros) | Err(_) => is_eof = true,
            }
        }

        // The frame goes back first: a child's status is kept only if a frame waits for it.
        self.frames.push(Frame::Substitution { process, pipe, output: Vec::new(), is_eof });
        self.reap_children(host, kernel);
        let Some(exit) = self.take_exit_status(process) else {
            if let Some(Frame::Substitution { output: held, .. }) = self.frames.last_mut() {
                *held = output;
            }
            return Flow::Block(WaitReason::Child);
        };

        self.frames.pop();
        kernel.release(pipe);
        // Shells drop NUL bytes from the output.
        let text = String::from_utf8_lossy(&output).replace('\0', "");
        self.state.status = exit.code();

        // The command that was being expanded starts again, and finds the text in its memo.
        if let Some(frame) = self.frames.last_mut() {
            if let Some(memo) = frame.memo() {
                memo.push(MemoValue::Text(Some(text)));
            }
            if let Frame::Simple { substituted, .. } = frame {
                // A command that only assigns, like `a=$(false)`, takes this status as its own.
                *substituted = Some(exit.code());
            }
        }
        Flow::Continue
    }

    /// Waits for the foreground command.
    pub fn step_child(
        &mut self,
        process: HostPid,
        command: Arc<str>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        // The frame goes back first: a child's status is kept only if a frame waits for it.
        self.frames.push(Frame::Child { process, command: Arc::clone(&command) });
        self.reap_children(host, kernel);
        let Some(exit) = self.take_exit_status(process) else {
            return Flow::Block(WaitReason::Child);
        };

        self.frames.pop();
        self.state.status = exit.code();
        self.state.pipe_status = Arc::new([exit.code()]);
        self.report_killed(process, &command, exit, host, kernel);
        Flow::Continue
    }

    /// Whether nothing follows the current command, so that it can be run by `exec` without a fork.
    #[must_use]
    pub fn can_exec_in_place(&self) -> bool {
        self.may_exec
            && self.exit_status.is_none()
            && self.pending_traps.is_empty()
            // A trap needs the shell to be there still; a signal that is ignored does not.
            && self.state.traps.values().all(|action| action.is_empty())
            && self.frames.iter().all(|frame| match frame {
                Frame::Chain { chain, next } => *next > chain.rest.len(),

                Frame::Restore(_) => self.state.dialect != Dialect::Bash,
                _ => false,
            })
    }

    /// Makes `process` the foreground command; `command` is used in messages.
    pub fn push_child(&mut self, process: HostPid, command: &str) {
        self.frames.push(Frame::Child { process, command: command.into() });
    }
}

/// Makes `open` a descriptor of a process; the reference is handed over.
fn set_descriptor(process: HostPid, descriptor: i32, open: OpenId, kernel: &mut Kernel<'_>) {
    let Some(process) = kernel.sandbox.processes.get_mut(&process) else { return };
    if let Some(before) = process.descriptors.insert(descriptor, open) {
        kernel.release(before);
    }
}

fn chain_text(chain: &AndOrList) -> String {
    let rest = chain.rest.iter().map(|(connector, pipeline)| {
        let sign = if *connector == Connector::And { "&&" } else { "||" };
        format!(" {sign} {}", pipeline_text(pipeline))
    });
    pipeline_text(&chain.first).to_string() + &rest.collect::<String>()
}

fn pipeline_text(pipeline: &Pipeline) -> Arc<str> {
    pipeline.commands.iter().map(command_text).collect::<Vec<_>>().join(" | ").into()
}

/// The text of a command for `jobs` and for messages. Bodies are left out.
fn command_text(command: &Command) -> String {
    match command {
        Command::Simple(command) => command.text.to_string(),
        Command::Compound(node, _) => match &**node {
            Compound::Subshell(_) => "( … )".to_owned(),
            _ => "{ … }".to_owned(),
        },
        Command::Function(function) => format!("{}()", function.name),
    }
}
