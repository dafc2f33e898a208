//! Runs a [`Tool`] as a process of a machine: gives it files and input, and charges its work.

use std::fmt::Debug;
use std::sync::Arc;

use podlab_guest_common::stdio::{LineReader, terminal};
use podlab_machine::fs::Errno;
use podlab_machine::guest::{Guest, GuestContext, Output, Step};
use podlab_machine::kernel::descriptor::{PipeId, ReadOutcome};
use podlab_machine::kernel::process::WaitReason;
use podlab_machine::ready;

/// Units of work in a microsecond of CPU time, as for awk. A unit is one step of an evaluator.
const WORK_PER_MICROSECOND: u64 = 2;
/// Bytes that can be read, copied or written for one unit of work.
pub(crate) const BYTES_PER_WORK: u64 = 64;
/// Reading the command line and compiling its expression.
const START_WORK: u64 = 500;
/// The capacity of a pipe.
const READ_BYTES: usize = 65_536;

/// All that a tool sees of its machine.
pub(crate) trait Host {
    fn read_stdin(&mut self) -> Stdin;
    fn read_file(&mut self, file: &str) -> Result<Arc<Vec<u8>>, Errno>;
    fn write_file(&mut self, file: &str, bytes: &[u8]) -> Result<(), Errno>;
    /// The environment, as names and values.
    fn variables(&self) -> Vec<(String, String)>;
    fn unix_millis(&self) -> i64;
    fn is_terminal(&self, descriptor: i32) -> bool;
}

pub(crate) enum Stdin {
    Bytes(Vec<u8>),
    /// Nothing has arrived yet.
    Pending,
    End,
}

/// The exit code of a tool that has said all it has to say.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Exit(pub(crate) i32);

pub(crate) enum Progress {
    /// It did so many units of work, and can go on.
    Worked(u64),
    NeedsInput,
    Done(Exit),
}

/// A program that works in slices. What one call prints appears in the order stdout, stderr.
pub(crate) trait Tool: Clone + Debug + Send + Sync + 'static {
    fn start(args: &[String], host: &mut dyn Host, out: &mut Output) -> Result<Self, Exit>;
    fn advance(&mut self, host: &mut dyn Host, out: &mut Output) -> Progress;
    fn held_bytes(&self) -> u64;
}

/// An argument such as `/dev/fd/63`, which `<(…)` gives. It is read before the tool starts.
#[derive(Clone, Debug)]
struct PipedFile {
    name: String,
    reader: LineReader,
    bytes: Option<Arc<Vec<u8>>>,
}

impl PipedFile {
    fn named(name: &str) -> Option<Self> {
        let descriptor = match name {
            "/dev/stdin" => 0,
            _ => name.strip_prefix("/dev/fd/")?.parse().ok()?,
        };
        Some(Self { name: name.to_owned(), reader: LineReader::from_fd(descriptor), bytes: None })
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Process<T> {
    args: Vec<String>,
    piped: Vec<PipedFile>,
    /// `None` until it has started.
    tool: Option<T>,
}

impl<T> Process<T> {
    pub(crate) fn new(argv: &[String]) -> Self {
        let args: Vec<String> = argv.iter().skip(1).cloned().collect();
        let piped = args.iter().filter_map(|arg| PipedFile::named(arg)).collect();
        Self { args, piped, tool: None }
    }
}

impl<T: Tool> Guest for Process<T> {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        for file in self.piped.iter_mut().filter(|file| file.bytes.is_none()) {
            file.bytes = Some(Arc::new(ready!(file.reader.read_to_end(ctx.host, ctx.kernel))));
        }

        let mut out = std::mem::take(&mut ctx.out);
        let mut host = Machine { ctx, piped: &self.piped, awaited: None };
        let progress = match &mut self.tool {
            Some(tool) => tool.advance(&mut host, &mut out),
            None => match T::start(&self.args, &mut host, &mut out) {
                Ok(tool) => {
                    self.tool = Some(tool);
                    Progress::Worked(START_WORK)
                }
                Err(exit) => Progress::Done(exit),
            },
        };

        host.ctx.out = out;
        host.step_after(&progress)
    }

    fn held_bytes(&self) -> u64 {
        let piped = self.piped.iter().filter_map(|file| file.bytes.as_ref());
        piped.map(|bytes| bytes.len() as u64).sum::<u64>()
            + self.tool.as_ref().map_or(0, T::held_bytes)
    }
}

/// The [`Host`] of a real process.
struct Machine<'c, 'k, 'm> {
    ctx: &'c mut GuestContext<'k, 'm>,
    piped: &'c [PipedFile],
    /// The pipe that was found empty.
    awaited: Option<PipeId>,
}

impl Machine<'_, '_, '_> {
    fn step_after(&mut self, progress: &Progress) -> Step {
        match *progress {
            Progress::Done(Exit(code)) => Step::exit(code),
            Progress::NeedsInput => {
                let pipe = self.awaited.expect("a tool waits only after it has found no input");
                Step::Wait(WaitReason::Pipe(pipe), None)
            }
            Progress::Worked(work) => {
                let micros = work.div_ceil(WORK_PER_MICROSECOND);
                match self.ctx.kernel.charge_cpu(self.ctx.host, micros) {
                    Some(until) => Step::until(Some(until)),
                    None => Step::Again,
                }
            }
        }
    }
}

impl Host for Machine<'_, '_, '_> {
    fn read_stdin(&mut self) -> Stdin {
        let process = self.ctx.kernel.sandbox.processes.get(&self.ctx.host);
        let open = process.and_then(|process| process.descriptors.get(&0)).copied();

        match open.map(|open| self.ctx.kernel.read(open, READ_BYTES)) {
            Some(Ok(ReadOutcome::Bytes(bytes))) => Stdin::Bytes(bytes),
            Some(Ok(ReadOutcome::WouldBlock(pipe))) => {
                self.awaited = Some(pipe);
                Stdin::Pending
            }
            _ => Stdin::End,
        }
    }

    fn read_file(&mut self, file: &str) -> Result<Arc<Vec<u8>>, Errno> {
        match self.piped.iter().find(|piped| piped.name == file) {
            Some(piped) => piped.bytes.clone().ok_or(Errno::NotFound),
            None if file == "/dev/null" => Ok(Arc::default()),
            None => self.ctx.read(file),
        }
    }

    fn write_file(&mut self, file: &str, bytes: &[u8]) -> Result<(), Errno> {
        let file = self.ctx.absolute_path(file);
        self.ctx.view()?.truncate(&file)?;
        self.ctx.append(&file, bytes)
    }

    fn variables(&self) -> Vec<(String, String)> {
        self.ctx.env().iter().map(|(name, value)| (name.to_owned(), value.clone())).collect()
    }

    fn unix_millis(&self) -> i64 {
        self.ctx.unix_millis()
    }

    fn is_terminal(&self, descriptor: i32) -> bool {
        terminal(descriptor, self.ctx.host, self.ctx.kernel).is_some()
    }
}
