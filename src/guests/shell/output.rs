//! What the shell writes itself: the output of builtins, and error messages.

use podlab_machine::fs::Errno;
use podlab_machine::image::Dialect;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::descriptor::WriteOutcome;
use podlab_machine::kernel::process::{ExitStatus, HostPid, WaitReason};
use podlab_machine::signal::Signal;

use super::Shell;
use super::frame::Frame;
use super::step::Flow;

impl Shell {
    /// Writes pending output, blocking while the pipe is full.
    pub(crate) fn step_write(
        &mut self,
        open: podlab_machine::kernel::descriptor::OpenId,
        mut bytes: Vec<u8>,
        status: i32,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        while !bytes.is_empty() {
            match kernel.write(open, &bytes) {
                Ok(WriteOutcome::Bytes(count)) => drop(bytes.drain(..count)),
                Ok(WriteOutcome::WouldBlock(pipe)) => {
                    self.frames.push(Frame::Write { open, bytes, status });
                    return Flow::Block(WaitReason::Pipe(pipe));
                }
                Err(error) => {
                    kernel.release(open);
                    return self.write_failed(error, host, kernel);
                }
            }
        }

        kernel.release(open);
        self.state.status = status;
        Flow::Continue
    }

    /// Handles a builtin's write error: `SIGPIPE` for a broken pipe, else a message.
    fn write_failed(&mut self, error: Errno, host: HostPid, kernel: &mut Kernel<'_>) -> Flow {
        let process = kernel.sandbox.processes.get(&host);
        // PID 1 gets no signal for which it has no handler.
        let is_protected = process
            .is_some_and(|process| process.pid == 1 || process.ignored.contains(Signal::Pipe));
        if error == Errno::BrokenPipe && !is_protected {
            return Flow::Die(ExitStatus::Signal(Signal::Pipe));
        }
        let text = match self.state.dialect {
            Dialect::Bash => format!("echo: write error: {error}"),
            Dialect::Dash => "echo: I/O error".to_owned(),
            Dialect::Ash => format!("write error: {error}"),
        };
        self.report_error(&text, host, kernel);
        self.state.status = 1;
        Flow::Continue
    }

    /// Writes to one of the shell's descriptors; what does not fit is written later.
    pub(crate) fn write_output(
        &mut self,
        descriptor: i32,
        bytes: Vec<u8>,
        status: i32,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        self.state.status = status;
        if bytes.is_empty() {
            return Flow::Continue;
        }
        let open = crate::open_descriptor(descriptor, host, kernel);
        let Some(open) = open else { return self.write_failed(Errno::BadDescriptor, host, kernel) };
        // The write may outlast the command's redirections.
        kernel.retain(open);
        self.step_write(open, bytes, status, host, kernel)
    }

    /// Prints an error with the dialect's prefix.
    pub(crate) fn report_error(&mut self, text: &str, host: HostPid, kernel: &mut Kernel<'_>) {
        let text = self.state.format_error(text);
        Self::write_stderr(&text, host, kernel);
    }

    /// Write errors are ignored.
    pub(crate) fn write_stderr(text: &str, host: HostPid, kernel: &mut Kernel<'_>) {
        if let Some(open) = crate::open_descriptor(2, host, kernel) {
            let _unwritten = kernel.write(open, text.as_bytes());
        }
    }
}
