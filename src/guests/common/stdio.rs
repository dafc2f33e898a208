//! Line input, prompts and ordered output for programs that read commands from a terminal or a
//! pipe.

use std::collections::VecDeque;

use podlab_machine::cri::LogStream;
use podlab_machine::guest::Output;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::descriptor::{OpenId, PipeId, ReadOutcome};
use podlab_machine::kernel::process::{ExitStatus, HostPid, WaitReason};
use podlab_machine::kernel::run::Step;

/// Pending stdout and stderr text, in the order in which it was printed.
#[derive(Clone, Debug, Default)]
pub struct OutputQueue(VecDeque<(LogStream, String)>);

impl OutputQueue {
    pub fn print(&mut self, text: impl Into<String>) {
        self.0.push_back((LogStream::Stdout, text.into()));
    }

    pub fn eprint(&mut self, text: impl Into<String>) {
        self.0.push_back((LogStream::Stderr, text.into()));
    }

    /// Queues a line for stderr.
    pub fn print_error(&mut self, text: &str) {
        self.0.push_back((LogStream::Stderr, format!("{text}\n")));
    }

    /// Moves text to `out` as long as the order of the two streams is preserved. Returns `false` if
    /// the rest must wait until `out` is written.
    pub fn flush(&mut self, out: &mut Output) -> bool {
        while let Some((stream, text)) = self.0.pop_front() {
            let (own, other) = match stream {
                LogStream::Stdout => (&mut out.stdout, &out.stderr),
                LogStream::Stderr => (&mut out.stderr, &out.stdout),
            };
            if !other.is_empty() {
                self.0.push_front((stream, text));
                return false;
            }
            own.extend_from_slice(text.as_bytes());
        }
        true
    }
}

/// A process that buffers more input than this runs out of memory. podlab's own limit.
const BUFFER_MAX: usize = 32 << 20;
const READ_SIZE: usize = 4_096;

/// The longest line that is buffered. podlab's own limit.
pub const LINE_MAX: usize = 8 << 20;

/// Checks the unfinished line that the running process holds.
///
/// # Errors
/// The step that ends the process, after a message.
pub fn check_line_length(bytes: usize, kernel: &mut Kernel<'_>) -> Result<(), Step> {
    check_length(bytes, LINE_MAX, "one line", kernel)
}

fn check_length(bytes: usize, max: usize, what: &str, kernel: &mut Kernel<'_>) -> Result<(), Step> {
    if bytes <= max {
        return Ok(());
    }

    let size = max >> 20;
    kernel.explain_limit(&format!(
        "a command holds at most {size} MiB of {what}, which is podlab's own limit"
    ));
    Err(Step::Exit(ExitStatus::OomKilled))
}

/// A buffered reader on a file descriptor.
#[derive(Clone, Debug, Default)]
pub struct LineReader {
    /// Defaults to 0, stdin.
    fd: i32,
    bytes: Vec<u8>,
    /// The length of the prefix of `bytes` known to hold no newline.
    searched: usize,
    is_eof: bool,
}

fn descriptor(fd: i32, host: HostPid, kernel: &Kernel<'_>) -> Option<OpenId> {
    kernel.sandbox.processes.get(&host)?.descriptors.get(&fd).copied()
}

/// The terminal that a descriptor refers to, if any.
pub fn terminal(fd: i32, host: HostPid, kernel: &Kernel<'_>) -> Option<PipeId> {
    kernel.terminal_of(descriptor(fd, host, kernel)?)
}

/// Prints a prompt and starts line editing.
pub fn prompt(text: &str, host: HostPid, kernel: &mut Kernel<'_>) {
    if let Some(open) = descriptor(1, host, kernel) {
        // Input still works if the prompt cannot be written.
        let _ignored = kernel.write(open, text.as_bytes());
    }
    if let Some(terminal) = terminal(0, host, kernel) {
        kernel.start_line_editing(terminal);
    }
}

impl LineReader {
    pub fn from_fd(fd: i32) -> Self {
        Self { fd, ..Self::default() }
    }

    /// The next line without its newline; `None` at EOF.
    ///
    /// # Errors
    /// The step to return: waiting for input, or out of memory.
    pub fn next_line(
        &mut self,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<Option<String>, Step> {
        loop {
            let from = std::mem::take(&mut self.searched);
            if let Some(length) = self.bytes[from..].iter().position(|byte| *byte == b'\n') {
                let end = from + length;
                let line: Vec<u8> = self.bytes.drain(..=end).collect();
                return Ok(Some(String::from_utf8_lossy(&line[..end]).into_owned()));
            }
            if self.is_eof {
                let last = std::mem::take(&mut self.bytes);
                return Ok((!last.is_empty()).then(|| String::from_utf8_lossy(&last).into_owned()));
            }
            self.searched = self.bytes.len();
            self.fill_buffer(host, kernel)?;
        }
    }

    /// # Errors
    /// The step to return: waiting for input, or out of memory.
    pub fn read_to_end(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Result<Vec<u8>, Step> {
        while !self.is_eof {
            self.fill_buffer(host, kernel)?;
        }
        self.searched = 0;
        Ok(std::mem::take(&mut self.bytes))
    }

    fn fill_buffer(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Result<(), Step> {
        check_length(self.bytes.len(), BUFFER_MAX, "its input", kernel)?;
        match descriptor(self.fd, host, kernel).map(|open| kernel.read(open, READ_SIZE)) {
            Some(Ok(ReadOutcome::Bytes(bytes))) => self.bytes.extend(bytes),
            Some(Ok(ReadOutcome::Zeros)) => self.bytes.extend_from_slice(&[0; READ_SIZE]),
            Some(Ok(ReadOutcome::WouldBlock(pipe))) => {
                return Err(Step::Wait(WaitReason::Pipe(pipe), None));
            }
            _ => self.is_eof = true,
        }
        Ok(())
    }
}
