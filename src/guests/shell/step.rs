//! The interpreter's main loop, which steps the innermost frame; also traps, `set -e` and exit.

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_machine::cri::SignalOutcome;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::cpu::KIB_COST;
use podlab_machine::kernel::process::{ExitStatus, HostPid, WaitReason};
use podlab_machine::kernel::run::Step;
use podlab_machine::signal::Signal;

use super::Shell;
use super::ast::{self, Connector};
use super::frame::{Frame, ScriptOrigin};
use super::state::TrapCondition;

/// Limits the nesting of `eval`, `.`, traps and functions.
const FRAMES_MAX: usize = 4_000;
/// Memory usage is recomputed after this many bytes were assigned to variables.
const MEMORY_CHECK_BYTES: usize = 1 << 20;
/// A shell that holds more is OOM-killed, as a real one eventually would be.
pub(crate) const HEAP_MAX: usize = podlab_model::limits::VARIABLE_BYTES;
/// A word or a variable in the host's memory, without its text.
const WORD_BYTES: usize = 128;

/// The result of stepping a frame.
#[derive(Clone, Debug, PartialEq)]
pub enum Flow {
    Continue,
    /// Wait; the frame has been put back.
    Block(WaitReason),
    /// `Block` with an optional deadline.
    BlockUntil(WaitReason, Option<SimTime>),
    /// The shell has become another program.
    Replaced,
    /// The shell is killed: by `SIGPIPE`, or for its memory.
    Die(ExitStatus),
}

/// Ends a shell that has read more than [`HEAP_MAX`] into one value.
pub(crate) fn die_of_input(host: HostPid, kernel: &mut Kernel<'_>) -> Flow {
    // On a machine itself nobody would see the log, and the other terminals are not to blame.
    if kernel.sandbox.is_login() {
        let size = HEAP_MAX >> 20;
        kernel.explain_limit(&format!(
            "a shell holds at most {size} MiB of its input, which is podlab's own limit"
        ));
    } else {
        kernel.kill_for_variables(host);
    }
    Flow::Die(ExitStatus::OomKilled)
}

impl Shell {
    /// Runs until the shell blocks or exits.
    pub(crate) fn run_until_blocked(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Step {
        self.reap_children(host, kernel);
        self.state.bash.now = kernel.now;
        self.import_functions();
        self.set_process_variables(host, kernel);

        loop {
            // Paying first means that an endless loop is suspended, and time passes.
            let effort = std::mem::take(&mut self.state.effort) as u64 * KIB_COST / 1_024;
            let used = std::mem::take(&mut self.cpu_micros) + effort;
            if let Some(until) = kernel.charge_cpu(host, used) {
                return Step::Wait(WaitReason::Time, Some(until));
            }

            if let Some(exit) = self.handle_self_signals(host, kernel) {
                return Step::Exit(exit);
            }
            if self.state.bytes_written > MEMORY_CHECK_BYTES && self.exceeds_memory(host, kernel) {
                return Step::Exit(ExitStatus::OomKilled);
            }

            self.follow_fatal_signal(host, kernel);
            self.start_pending_trap(host, kernel);
            if self.frames.len() > FRAMES_MAX {
                // A real shell would overflow its stack.
                return Step::Exit(ExitStatus::Signal(Signal::Segv));
            }

            let Some(frame) = self.frames.pop() else {
                let Some(code) = self.finish() else { continue };
                if let Some(until) = self.wait_for_readers(host, kernel) {
                    return Step::Wait(WaitReason::Child, Some(until));
                }
                self.abandon_jobs(host, kernel);
                let signal = self.state.bash.fatal_signal;
                return Step::Exit(signal.map_or(ExitStatus::Code(code), ExitStatus::Signal));
            };
            match self.step_frame(frame, host, kernel) {
                Flow::Continue => {}
                // A signal that has a trap ends the wait.
                Flow::Block(_) | Flow::BlockUntil(..) if self.is_interrupted() => {}
                Flow::Block(waiting) => return Step::Wait(waiting, None),
                Flow::BlockUntil(waiting, until) => return Step::Wait(waiting, until),
                Flow::Replaced => return Step::Exec,
                Flow::Die(exit) => return Step::Exit(exit),
            }
        }
    }

    /// Charges the variables' memory; returns whether the shell was OOM-killed.
    fn exceeds_memory(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> bool {
        self.state.bytes_written = 0;
        let bytes = self.state.bytes();
        kernel.set_memory_usage(host, bytes as u64)
            || (bytes > HEAP_MAX && kernel.kill_for_variables(host))
    }

    /// What it takes of the host's memory.
    pub(super) fn data_bytes(&self) -> usize {
        let frames = self.frames.iter().map(|frame| match frame {
            Frame::For { values: Some(values), .. } => words_bytes(values),
            Frame::Stdin(input) => input.held_bytes(),
            Frame::Select(menu) => words_bytes(&menu.choices),
            Frame::Substitution { output: bytes, .. }
            | Frame::Write { bytes, .. }
            | Frame::Load { text: bytes, .. } => bytes.len(),
            Frame::Function { locals: hidden, .. } | Frame::Unshadow(hidden) => hidden
                .iter()
                .filter_map(|(_, variable)| Some(variable.as_ref()?.value.as_ref()?.len()))
                .sum(),
            _ => 0,
        });

        let values = self
            .state
            .variables
            .values()
            .map(|variable| 1 + variable.elements.as_ref().map_or(0, |all| all.len()));
        self.state.bytes() + values.sum::<usize>() * WORD_BYTES + frames.sum::<usize>()
    }

    /// Acts on signals that the shell has sent to itself, which the kernel cannot deliver while it
    /// runs.
    fn handle_self_signals(
        &mut self,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<ExitStatus> {
        for (signal, sender, cause) in kernel.take_self_signals(host) {
            let handled = self.handles(signal);
            match kernel.resolve_signal(host, signal, sender, handled, cause) {
                SignalOutcome::Handled | SignalOutcome::WaitsForCommand { .. } => {
                    self.queue_signal(signal)
                }
                SignalOutcome::Terminated => return Some(ExitStatus::Signal(signal)),
                SignalOutcome::IgnoredByPidOne
                | SignalOutcome::Ignored
                | SignalOutcome::NoEffect => {}
            }
        }
        None
    }

    /// Whether a pending trap interrupts the current wait.
    fn is_interrupted(&self) -> bool {
        !self.pending_traps.is_empty()
            && self.frames.last().is_some_and(|frame| frame.foreground().is_none())
    }

    /// Called on an empty stack. Returns the exit code, or `None` if the `EXIT` trap must run
    /// first.
    fn finish(&mut self) -> Option<i32> {
        if let Some(code) = self.exit_status {
            return Some(code);
        }

        // The code is fixed before the trap runs; only an `exit` in the trap changes it.
        self.exit_status = Some(self.state.status);
        if let Some(action) =
            self.state.traps.remove(&TrapCondition::Exit).filter(|action| !action.is_empty())
        {
            self.push_trap(&action, ScriptOrigin::ExitTrap);
            return None;
        }
        self.exit_status
    }

    /// `exit`: unwinds all frames.
    pub(crate) fn exit(&mut self, code: i32, host: HostPid, kernel: &mut Kernel<'_>) {
        while let Some(frame) = self.frames.pop() {
            self.unwind_frame(frame, host, kernel);
        }
        self.state.status = code & 0xff;
        // An `exit` in the `EXIT` trap replaces the code.
        if self.exit_status.is_some() {
            self.exit_status = Some(self.state.status);
        }
    }

    /// Puts back what a frame has changed.
    pub(crate) fn unwind_frame(&mut self, frame: Frame, host: HostPid, kernel: &mut Kernel<'_>) {
        match frame {
            Frame::Restore(saved) => Self::restore_descriptors(saved, host, kernel),
            Frame::Unshadow(variables) => self.unshadow(variables),
            Frame::Function { positional, locals, source, .. } => {
                self.state.positional = positional;
                self.state.source = source;
                self.unshadow(locals);
                self.state.bash.attributes.leave_function();
                if let Some(call) = self.state.bash.calls.pop() {
                    self.state.line = call.line;
                    self.state.options = call.outer_options.unwrap_or(self.state.options);
                }
            }
            Frame::Sourced { source, line, positional } => {
                self.state.source = source;
                self.state.line = line;
                if let Some(positional) = positional {
                    self.state.positional = positional;
                }
            }
            Frame::Stdin(input) => self.close_input(input, host, kernel),
            Frame::Substitution { pipe, .. } => kernel.release(pipe),
            Frame::Write { open, .. } | Frame::Load { open, .. } => kernel.release(open),
            Frame::Read(request) => request.release_terminal(host, kernel),
            _ => {}
        }
    }

    /// Puts variables back, the last change first.
    pub(crate) fn unshadow(&mut self, variables: super::frame::Shadowed) {
        for (name, variable) in variables.into_iter().rev() {
            self.state.restore(&name, variable);
        }
    }

    /// What the shell does with a signal; `None` when it has no trap for it.
    #[must_use]
    pub(crate) fn handles(&self, signal: Signal) -> Option<SignalOutcome> {
        let trap = self
            .state
            .traps
            .get(&TrapCondition::Signal(signal))
            .filter(|action| !action.is_empty());
        if self.cleans_up_on(signal) {
            return Some(SignalOutcome::Handled);
        }
        let resists_stop = signal == Signal::Tstp && self.has_job_control();
        if trap.is_none() && !self.survives(signal) && !resists_stop {
            return None;
        }
        Some(match self.frames.last().and_then(Frame::foreground) {
            Some(command) => SignalOutcome::WaitsForCommand { command },
            None => SignalOutcome::Handled,
        })
    }

    /// Queues a signal for its trap.
    pub(crate) fn queue_signal(&mut self, signal: Signal) {
        if !self.pending_traps.contains(&signal) {
            self.pending_traps.push(signal);
        }
    }

    /// Traps are deferred while a foreground command runs, but interrupt `wait`.
    fn start_pending_trap(&mut self, host: HostPid, kernel: &mut Kernel<'_>) {
        let Some(signal) = self.pending_traps.first().copied() else { return };
        if self.frames.last().is_some_and(|frame| frame.foreground().is_some()) {
            return;
        }

        self.pending_traps.remove(0);
        // An interrupted `wait` returns 128 plus the signal.
        if let Some(Frame::Wait { .. } | Frame::WaitAny) = self.frames.last() {
            self.frames.pop();
            self.state.status = signal.exit_code();
        }
        match self.state.traps.get(&TrapCondition::Signal(signal)).cloned() {
            Some(action) => self.push_trap(&action, ScriptOrigin::Trap),
            // Without a trap, only an interactive shell gets here.
            None if signal == Signal::Int => self.back_to_prompt(host, kernel),
            None => {}
        }
    }

    fn push_trap(&mut self, action: &str, origin: ScriptOrigin) {
        self.frames.push(Frame::Trap { status: self.state.status });
        self.frames.push(Frame::parse(action.into(), origin));
    }

    /// One step of one frame, which has been taken off the stack.
    fn step_frame(&mut self, frame: Frame, host: HostPid, kernel: &mut Kernel<'_>) -> Flow {
        match frame {
            Frame::List { items, next } => self.step_list(items, next, host, kernel),
            Frame::Chain { chain, next } => return self.step_chain(chain, next, host, kernel),
            Frame::Not => self.state.status = i32::from(self.state.status == 0),
            Frame::Pipeline { members, is_negated, command } => {
                return self.step_pipeline(members, is_negated, command, host, kernel);
            }
            Frame::If { node, arm } => self.step_if(&node, arm),
            Frame::Loop { node, in_condition, status } => {
                self.step_loop(node, in_condition, status)
            }
            Frame::For { node, values, next, memo } => {
                return self.step_for(node, values, next, memo, host, kernel);
            }
            Frame::Select(menu) => return self.step_select(menu, host, kernel),
            Frame::Expanding { node, memo } => {
                return self.step_expanding(node, memo, host, kernel);
            }
            Frame::Simple { command, memo, substituted } => {
                return self.step_simple(command, memo, substituted, host, kernel);
            }
            Frame::Redirecting { node, redirects, memo } => {
                return self.step_redirecting(node, redirects, memo, host, kernel);
            }
            Frame::Child { process, command } => {
                return self.step_child(process, command, host, kernel);
            }
            Frame::Substitution { process, pipe, output, is_eof } => {
                return self.step_substitution(process, pipe, output, is_eof, host, kernel);
            }
            Frame::Job { number, is_negated, command } => {
                return self.step_job(number, is_negated, command, host, kernel);
            }
            Frame::Time { started_at, cpu_micros, is_portable } => {
                self.report_time(started_at, cpu_micros, is_portable, host, kernel);
            }
            Frame::Load { open, text, origin } => {
                return self.step_load(open, text, origin, host, kernel);
            }
            Frame::Trap { status } => self.state.status = status,
            Frame::Wait { pids } => {
                let flow = self.step_wait(pids, host, kernel);
                if flow == Flow::Continue {
                    self.state.pipe_status = Arc::new([self.state.status]);
                }
                return flow;
            }
            Frame::WaitAny => return self.step_wait_any(host, kernel),
            Frame::Read(request) => return self.step_read(request, host, kernel),
            Frame::Write { open, bytes, status } => {
                return self.step_write(open, bytes, status, host, kernel);
            }
            Frame::Start { text, file } => {
                let name = file.as_deref().unwrap_or_default();
                match crate::load::from_descriptor(name, ScriptOrigin::Main, host, kernel) {
                    Some(frame) => self.frames.push(frame),
                    None => self.load_script(text, file, host, kernel),
                }
            }
            Frame::Parse(text) => self.step_parse(text, host, kernel),
            Frame::Stdin(reading) => return self.step_session(reading, host, kernel),
            Frame::Task(task) => return self.step_task(*task, host, kernel),
            other @ (Frame::Restore(_)
            | Frame::Unshadow(_)
            | Frame::Function { .. }
            | Frame::Sourced { .. }) => {
                self.unwind_frame(other, host, kernel);
            }
        }
        Flow::Continue
    }

    fn step_list(&mut self, items: ast::List, next: usize, host: HostPid, kernel: &mut Kernel<'_>) {
        let Some(item) = items.get(next).cloned().filter(|_| !self.state.options.noexec) else {
            return;
        };
        // After the last item no frame stays, which lets that command replace the shell.
        if next + 1 < items.len() {
            self.frames.push(Frame::List { items, next: next + 1 });
        }
        if item.is_background {
            self.background(item.chain, host, kernel);
        } else {
            self.frames.push(Frame::Chain { chain: item.chain, next: 0 });
        }
    }

    /// Runs or skips the pipeline `next`. One past the last, it checks the result of the chain.
    fn step_chain(
        &mut self,
        chain: Arc<ast::AndOrList>,
        next: usize,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        if next > chain.rest.len() {
            self.check_errexit(&chain, host, kernel);
            return Flow::Continue;
        }

        let pipeline = match next.checked_sub(1).map(|index| &chain.rest[index]) {
            None => &chain.first,
            Some((connector, pipeline)) => {
                let runs = match connector {
                    Connector::And => self.state.status == 0,
                    Connector::Or => self.state.status != 0,
                };
                if !runs {
                    // A skipped last pipeline does not trigger `set -e`.
                    if next < chain.rest.len() {
                        self.frames.push(Frame::Chain { chain, next: next + 1 });
                    }
                    return Flow::Continue;
                }
                pipeline
            }
        };

        let pipeline = pipeline.clone();
        self.frames.push(Frame::Chain { chain, next: next + 1 });
        self.pipeline(&pipeline, host, kernel)
    }

    /// Handles the failure of a chain that has run to its end.
    fn check_errexit(&mut self, chain: &ast::AndOrList, host: HostPid, kernel: &mut Kernel<'_>) {
        if self.state.status == 0 {
            return;
        }

        // A group, a loop or an `if` has had its own commands checked already.
        let last = chain.rest.last().map_or(&chain.first, |(_, pipeline)| pipeline);
        let is_checked = match last.commands.as_slice() {
            [ast::Command::Compound(node, _)] => fails_as_a_whole(node),
            _ => true,
        };
        if !is_checked || last.is_negated {
            return;
        }

        // bash runs the `ERR` trap for a subshell that ends a pipeline, and again for the pipeline.
        let is_doubled = !self.state.options.errexit
            && matches!(
                last.commands.as_slice(),
                [_, .., ast::Command::Compound(node, _)] if matches!(**node, ast::Compound::Subshell(_))
            );
        let before = self.frames.len();
        self.handle_failure(host, kernel);
        if is_doubled {
            self.frames.extend_from_within(before..);
        }
    }

    /// Whether something tests the status of the command under way, so that it may fail.
    pub(crate) fn is_being_tested(&self) -> bool {
        let is_testing = |(index, frame): (usize, &Frame)| match frame {
            Frame::Not => !self.state.bash.plain_negations.contains(&index),
            frame => frame.suppresses_errexit(),
        };
        self.errexit_ignored || self.frames.iter().enumerate().any(is_testing)
    }

    pub(crate) fn is_in_trap(&self) -> bool {
        self.frames.iter().any(|frame| matches!(frame, Frame::Trap { .. }))
    }

    /// Runs the `ERR` trap and obeys `set -e`, unless the failure is being tested.
    pub(crate) fn handle_failure(&mut self, host: HostPid, kernel: &mut Kernel<'_>) {
        if self.is_being_tested() {
            return;
        }

        let line = self.state.line;
        let status = self.state.status;
        // Functions inherit the `ERR` trap only after `set -E`, and a trap does not trigger itself.
        let is_own = self.state.bash.calls.last().is_some_and(|call| call.has_err_trap);
        let is_hidden = self.frames.iter().any(|frame| match frame {
            Frame::Function { .. } => !self.state.bash.errtrace && !is_own,
            frame => matches!(frame, Frame::Trap { .. }),
        });
        let action = self.state.traps.get(&TrapCondition::Err).filter(|_| !is_hidden).cloned();
        // `exit` empties the stack, so the trap is pushed after it and still runs.
        if self.state.options.errexit {
            self.exit(status, host, kernel);
        }
        if let Some(action) = action {
            self.push_trap(&action, ScriptOrigin::Trap);
            // `$LINENO` tells the trap which line has failed.
            if let Some(Frame::Parse(cursor)) = self.frames.last_mut() {
                cursor.line = line;
            }
        }
    }
}

/// Whether `set -e` looks at the status of this command, rather than at those of its parts.
pub(crate) fn fails_as_a_whole(node: &ast::Compound) -> bool {
    matches!(
        node,
        ast::Compound::Subshell(_) | ast::Compound::Arithmetic(_) | ast::Compound::Test(_)
    )
}

fn words_bytes(words: &[String]) -> usize {
    words.iter().map(|word| word.len() + WORD_BYTES).sum()
}
