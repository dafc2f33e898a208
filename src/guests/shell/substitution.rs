//! Command substitution, `$(…)`, and process substitution, `<(…)` and `>(…)`.

use podlab_engine::{SimDuration, SimTime};
use podlab_guest_common::escaped_bytes;
use podlab_machine::image::Dialect;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::descriptor::{OpenId, ReadOutcome};
use podlab_machine::kernel::process::{HostPid, WaitReason};

use super::Shell;
use super::ast::List;
use super::bash_state::Substitute;
use super::builtin::shopt::Shopt;
use super::expand::MemoValue;
use super::fork::set_descriptor;
use super::frame::{Frame, SavedDescriptors};
use super::step::{Flow, HEAP_MAX, die_of_input};

/// How long an exiting shell waits for the processes of `>(…)`.
const READERS_TIME_MAX: SimDuration = SimDuration::from_secs(1);
/// How many processes of `<(…)` and `>(…)` are remembered for `wait`. Each fork copies the list.
const SUBSTITUTES_MAX: usize = 64;

impl Shell {
    /// `$(…)`
    pub(crate) fn start_command_substitution(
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
            shell.state.options.errexit &= self.state.dialect == Dialect::Dash
                || self.state.bash.shopts.has(Shopt::InheritErrexit);
        }
    }

    /// `<(…)`, `>(…)`: a process at the other end of a pipe that looks like a file.
    pub(crate) fn start_process_substitution(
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
        if !is_input {
            self.state.bash.readers.push(child);
        }
        if self.state.dialect == Dialect::Bash {
            self.remember_substitute(child, kernel);
        }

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

    fn remember_substitute(&mut self, host: HostPid, kernel: &Kernel<'_>) {
        let Some(process) = kernel.sandbox.processes.get(&host) else { return };
        let substitutes = &mut self.state.bash.substitutes;
        if substitutes.len() == SUBSTITUTES_MAX {
            substitutes.pop_front();
        }
        substitutes.push_back(Substitute { host, pid: process.pid, status: None });
        self.state.last_background = Some(process.pid);
    }

    /// Closes the descriptors opened by [`Self::start_process_substitution`], once the command has
    /// its own copies.
    pub(crate) fn close_process_substitutions(&mut self, host: HostPid, kernel: &mut Kernel<'_>) {
        for descriptor in std::mem::take(&mut self.process_substitutions) {
            let process = kernel.sandbox.processes.get_mut(&host);
            if let Some(open) = process.and_then(|process| process.descriptors.remove(&descriptor))
            {
                kernel.release(open);
            }
        }
    }

    /// Lets the processes of `>(…)` finish before the shell exits; returns until when to wait.
    ///
    /// bash does not wait for them, but their output still reaches the terminal. In podlab the
    /// streams of a script end with its shell, so the output would be lost.
    pub(crate) fn wait_for_readers(
        &mut self,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<SimTime> {
        if self.state.bash.readers.is_empty() {
            return None;
        }

        // After `exec > >(tee log)`, the reader waits for the shell to close its output.
        let process = kernel.sandbox.processes.get_mut(&host)?;
        for open in std::mem::take(&mut process.descriptors).into_values() {
            kernel.release(open);
        }

        let until = *self.state.bash.readers_deadline.get_or_insert(kernel.now + READERS_TIME_MAX);
        (kernel.now < until).then_some(until)
    }

    /// Keeps those descriptors open until `saved` is restored, for a command that takes frames.
    pub(crate) fn keep_process_substitutions(&mut self, saved: &mut SavedDescriptors) {
        saved.splice(0..0, self.process_substitutions.drain(..).map(|number| (number, None)));
    }

    /// Reads the output of `$(…)` to EOF, then waits for its process.
    pub(crate) fn step_substitution(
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
                    kernel.release(pipe);
                    return die_of_input(host, kernel);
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
        let text = escaped_bytes::decode(&output).replace('\0', "");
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
}
