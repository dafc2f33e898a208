//! Forking: subshells, pipelines and background jobs.

use std::sync::Arc;

use podlab_machine::image::Dialect;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::cpu::FORK_COST;
use podlab_machine::kernel::descriptor::{OpenId, OpenKind};
use podlab_machine::kernel::process::{Body, ExitStatus, HostPid, WaitReason};
use podlab_machine::signal::Signal;

use super::Shell;
use super::ast::{AndOrList, Command, Compound, Connector, List, Pipeline};
use super::frame::{Frame, ScriptOrigin};
use super::job_control::Started;
use super::print;
use super::state::{Job, TrapCondition};
use super::step::Flow;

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

        // After `set -E` a subshell has the `ERR` trap too. The failure of a lone command in a
        // pipeline or in the background is the parent's business.
        let is_lone = matches!(&frames[..], [Frame::Chain { chain, .. }] if chain.rest.is_empty() && matches!(chain.first.commands[..], [Command::Simple(_)]));
        let keeps_err_trap = self.state.bash.errtrace && !is_lone && !self.is_in_trap();

        let mut child = Self {
            state: self.state.clone(),
            frames,
            pending_traps: Vec::new(),
            exited_children: Vec::new(),
            errexit_ignored: self.is_being_tested(),
            may_exec: true,
            exit_status: None,
            cpu_micros: 0,
            reported_unknown: self.reported_unknown.clone(),
            process_substitutions: Vec::new(),
        };

        child.state.subshell_depth += 1;
        // The parent's jobs are not its children, so it could not wait for them.
        let jobs = std::mem::take(&mut child.state.jobs);
        if self.state.dialect == Dialect::Bash {
            child.state.become_subshell(jobs, &mut self.state);
        }
        child.state.is_interactive = false;
        child.state.bash.readers.clear();
        // What was trapped has its default action again; what was ignored stays ignored.
        child.state.traps.retain(|condition, action| match condition {
            TrapCondition::Exit => false,
            TrapCondition::Err => keeps_err_trap,
            TrapCondition::Signal(_) => action.is_empty(),
        });

        kernel.fork(host, Body::new(child))
    }

    /// `( … )`
    pub(crate) fn subshell(&mut self, items: List, host: HostPid, kernel: &mut Kernel<'_>) -> Flow {
        let text = if self.has_job_control() {
            format!("( {} )", print::list(&items))
        } else {
            "( … )".to_owned()
        };
        match self.fork(vec![Frame::list(items)], host, kernel) {
            Some(process) => self.run_in_foreground(process, &text, host, kernel),
            None => self.fork_failed(host, kernel),
        }
        Flow::Continue
    }

    /// Reports that the Pod's process limit is reached. dash and busybox exit; bash continues.
    pub(crate) fn fork_failed(&mut self, host: HostPid, kernel: &mut Kernel<'_>) {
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
        if self.has_job_control() {
            return self.background_job(chain, host, kernel);
        }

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

    /// `&` under job control. The members of a pipeline are the shell's own children, so that `$!`
    /// is the last of them.
    fn background_job(&mut self, chain: Arc<AndOrList>, host: HostPid, kernel: &mut Kernel<'_>) {
        let text = print::chain(&chain);
        let is_single = chain.rest.is_empty() && !chain.first.is_negated;
        // `%1 &` is `bg %1`.
        if is_single && text.starts_with('%') {
            return self.frames.push(Frame::parse(format!("bg {text}").into(), ScriptOrigin::Eval));
        }

        let started = if is_single {
            self.fork_members(&chain.first, host, kernel).map(|it| with_texts(it, &chain.first))
        } else {
            let child = self.fork(vec![Frame::Chain { chain, next: 0 }], host, kernel);
            child.map(|child| vec![(child, text.into())])
        };
        match started {
            Some(started) => self.start_background_job(started, host, kernel),
            None => self.fork_failed(host, kernel),
        }
    }

    /// A pipeline: one command runs here, several run in processes of their own.
    pub(crate) fn pipeline(
        &mut self,
        pipeline: &Pipeline,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        // Without a fork, `cd` and assignments change this shell.
        if let [command] = pipeline.commands.as_slice() {
            if pipeline.is_negated {
                self.push_negation();
            }
            return self.push_command(command, host, kernel);
        }

        let is_negated = pipeline.is_negated;
        match self.fork_members(pipeline, host, kernel) {
            Some(members) if self.has_job_control() => {
                self.start_foreground_job(with_texts(members, pipeline), is_negated, host, kernel);
            }
            Some(members) => {
                let members = members.into_iter().map(|member| (member, None)).collect();
                let command = pipeline_text(pipeline);
                self.frames.push(Frame::Pipeline { members, is_negated, command });
            }
            None => self.fork_failed(host, kernel),
        }
        Flow::Continue
    }

    /// In bash, `!` hides the failures within its command only if `set -e` is on at its start.
    fn push_negation(&mut self) {
        let index = self.frames.len();
        let plain = &mut self.state.bash.plain_negations;
        plain.retain(|earlier| *earlier < index);
        if self.state.dialect == Dialect::Bash && !self.state.options.errexit {
            plain.push(index);
        }
        self.frames.push(Frame::Not);
    }

    /// A process for each command, joined by pipes; `None` if one cannot be forked.
    fn fork_members(
        &mut self,
        pipeline: &Pipeline,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<Vec<HostPid>> {
        let mut members = Vec::new();
        let mut input: Option<OpenId> = None;
        // Each member gets the reading end of the pipe before it, and the writing end of a new one.
        for (index, command) in pipeline.commands.iter().enumerate() {
            let is_last = index + 1 == pipeline.commands.len();
            let pipe = (!is_last).then(|| kernel.pipe());
            self.note_command(command);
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
                return None;
            };

            if let Some(input) = input.take() {
                set_descriptor(child, 0, input, kernel);
            }
            if let Some((reading, writing)) = pipe {
                set_descriptor(child, 1, writing, kernel);
                input = Some(reading);
            }
            members.push(child);
        }
        Some(members)
    }

    /// Waits for all members of a pipeline, then sets its status.
    pub(crate) fn step_pipeline(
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

        let statuses = members.iter().filter_map(|(_, status)| *status).collect();
        let status = self.state.pipeline_status(statuses);
        self.state.status = if is_negated { i32::from(status == 0) } else { status };
        Flow::Continue
    }

    /// Waits for the foreground command.
    pub(crate) fn step_child(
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
    pub(crate) fn can_exec_in_place(&self) -> bool {
        self.may_exec
            && self.exit_status.is_none()
            && self.pending_traps.is_empty()
            // The shell stays for the output of `>(…)`, unless that would change who is PID 1.
            && (self.state.bash.readers.is_empty() || self.state.pid == 1)
            // A trap needs the shell to be there still; a signal that is ignored does not.
            && self.state.traps.values().all(|action| action.is_empty())
            && self.frames.iter().all(|frame| match frame {
                Frame::Chain { chain, next } => *next > chain.rest.len(),

                Frame::Restore(_) => self.state.dialect != Dialect::Bash,
                _ => false,
            })
    }

    /// Makes `process` the foreground command; `command` is used in messages.
    pub(crate) fn push_child(&mut self, process: HostPid, command: &str) {
        self.frames.push(Frame::Child { process, command: command.into() });
    }
}

/// Makes `open` a descriptor of a process; the reference is handed over.
pub(crate) fn set_descriptor(
    process: HostPid,
    descriptor: i32,
    open: OpenId,
    kernel: &mut Kernel<'_>,
) {
    let Some(process) = kernel.sandbox.processes.get_mut(&process) else { return };
    if let Some(before) = process.descriptors.insert(descriptor, open) {
        kernel.release(before);
    }
}

fn with_texts(members: Vec<HostPid>, pipeline: &Pipeline) -> Vec<Started> {
    let texts = pipeline.commands.iter().map(|command| print::command(command).into());
    members.into_iter().zip(texts).collect()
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
