//! Runs a tool as a process: starts its code, writes its output and charges for its work.

use std::any::Any;
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_guest_common::stdio;
use podlab_machine::cri::{HttpRequest, MachineEventKind, SignalOutcome, SocketId};
use podlab_machine::fs::Errno;
use podlab_machine::fs::path::base_name;
use podlab_machine::guest::{Context, Guest, GuestContext, Output, Reply, Run};
use podlab_machine::image::Tool;
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::cpu::KIB_COST;
use podlab_machine::kernel::descriptor::{OpenId, OpenKind, WriteOutcome};
use podlab_machine::kernel::exec::SessionIo;
use podlab_machine::kernel::process::{ExitStatus, HostPid, WaitReason};
use podlab_machine::kernel::run::Step;
use podlab_machine::signal::Signal;

use crate::filters::Stream;
use crate::job::Seq;

/// The memory that every tool uses, in bytes.
const TOOL_MEMORY: u64 = 400 << 10;
/// Each line costs this many extra bytes: a logger manages half a million lines per second.
const LINE_WEIGHT: u64 = 100;
/// The CPU time of a read and a write, in microseconds.
const SYSCALL_COST: u64 = 5;
/// Bytes that are processed line by line cost this many times as much.
pub(crate) const LINE_COST_FACTOR: u64 = 8;

/// How long a filter that somebody watches holds its output for a pipe, while it waits for input.
/// A pipeline that ends at once does not pay for a write after each read.
pub(crate) const LINGER: SimDuration = SimDuration::from_millis(10);

/// A running tool.
#[derive(Clone, Debug)]
pub struct ToolProcess {
    tool: Tool,
    state: State,
    /// Bytes read and written whose CPU time has not been charged.
    uncharged_bytes: u64,
    /// Bytes written just before a wait, which are charged with the work after it.
    deferred_bytes: u64,
    unwritten: Output,
    /// How much has been written of the stream of `unwritten` that a full pipe has held back.
    /// Removing it after each write would take quadratic time.
    flushed_bytes: usize,
}

#[derive(Clone, Debug)]
enum State {
    Start,
    Running(Box<dyn Guest>),
    /// It exits with this code once its output is written.
    Done(i32),
}

impl ToolProcess {
    #[must_use]
    pub fn new(tool: Tool) -> Self {
        Self {
            tool,
            state: State::Start,
            uncharged_bytes: 0,
            deferred_bytes: 0,
            unwritten: Output::default(),
            flushed_bytes: 0,
        }
    }

    /// The process of a guest that a tool has forked.
    pub(super) fn forked(name: &str, guest: impl Guest) -> Self {
        let tool = Tool { name: name.into(), flavour: Flavour::Gnu };
        Self { state: State::Running(Box::new(guest)), ..Self::new(tool) }
    }

    /// The tool's code, if it is running and is a `T`.
    pub(crate) fn guest<T: Guest>(&self) -> Option<&T> {
        let State::Running(guest) = &self.state else { return None };
        (&**guest as &dyn Any).downcast_ref()
    }

    pub(crate) fn guest_mut<T: Guest>(&mut self) -> Option<&mut T> {
        let State::Running(guest) = &mut self.state else { return None };
        (&mut **guest as &mut dyn Any).downcast_mut()
    }

    /// Runs until the tool blocks or exits.
    pub(crate) fn run_until_blocked(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Step {
        loop {
            // Even the smallest transfer costs a system call.
            let uncharged_bytes = std::mem::take(&mut self.uncharged_bytes);
            let cost = if uncharged_bytes > 0 {
                SYSCALL_COST + uncharged_bytes * KIB_COST / 1_024
            } else {
                0
            };
            if let Some(until) = kernel.charge_cpu(host, cost) {
                return Step::Wait(WaitReason::Time, Some(until));
            }

            self.uncharged_bytes += std::mem::take(&mut self.deferred_bytes);

            // Output is written before more is made, so a full pipe holds the tool back.
            match self.flush(host, kernel) {
                Ok(None) => {}
                Ok(Some(wait)) => return wait,
                Err(Errno::BrokenPipe) => return Step::Exit(ExitStatus::Signal(Signal::Pipe)),
                Err(error) => {
                    self.unwritten = Output::default();
                    self.unwritten.eprintln(&format!("{}: write error: {error}", self.tool.name));
                    self.state = State::Done(1);
                }
            }

            if let Some(step) = self.advance(host, kernel) {
                return step;
            }
        }
    }

    /// Does one unit of work. Returns `None` if the next can follow immediately.
    fn advance(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Option<Step> {
        match &mut self.state {
            State::Start => self.start(host, kernel),
            State::Running(guest) => {
                let mut ctx =
                    GuestContext { host, kernel, out: std::mem::take(&mut self.unwritten) };
                let step = guest.step(&mut ctx);
                self.unwritten = ctx.out;

                self.uncharged_bytes += self.take_work();
                self.carry_out(step, host, kernel)
            }
            State::Done(code) if self.unwritten.is_empty() => {
                Some(Step::Exit(ExitStatus::Code(*code)))
            }
            State::Done(_) => None,
        }
    }

    /// Starts the code that the registry has for the tool.
    fn start(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Option<Step> {
        if kernel.set_memory_usage(host, TOOL_MEMORY) {
            return Some(Step::Exit(ExitStatus::OomKilled));
        }

        let process = kernel.sandbox.processes.get(&host)?;
        let cause = process.cause;
        let container = process.container;
        let env = Arc::clone(&process.env);
        let argv = self.command_line(&process.argv, kernel);

        let mut context = Context::new(kernel, host, &argv, self.tool.flavour, env);
        match context.kernel.shared.guests.command(context.name()).map(|command| command.run) {
            Some(Run::Immediate(run)) => {
                let code = run(&mut context);
                self.unwritten = take_output(&mut context);
                self.finish(code, "")
            }
            Some(Run::Guest(start)) => match start(&mut context) {
                Ok(guest) => {
                    self.state = State::Running(guest);
                    None
                }
                Err((code, text)) => self.finish(code, &text),
            },
            _ => {
                let note = format!("podlab does not model the command `{}`.", self.tool.name);
                kernel.emit(
                    cause,
                    MachineEventKind::NotModelled { container: container?, note: note.into() },
                );
                self.finish(127, "not modelled by podlab")
            }
        }
    }

    /// Tools go by `argv[0]`, so a copy or a link under an unknown name gets the tool's own.
    fn command_line(&self, argv: &Arc<[String]>, kernel: &Kernel<'_>) -> Arc<[String]> {
        let name = base_name(argv.first().map_or("", String::as_str));
        if kernel.shared.guests.command(name).is_some() {
            return Arc::clone(argv);
        }
        std::iter::once(self.tool.name.to_string()).chain(argv.iter().skip(1).cloned()).collect()
    }

    /// The work of the last step, in bytes read. Most tools pay only for what they write.
    fn take_work(&mut self) -> u64 {
        if let Some(stream) = self.guest_mut::<Stream>() {
            return std::mem::take(&mut stream.uncharged_bytes);
        }
        self.guest_mut::<Seq>().map_or(0, |seq| std::mem::take(&mut seq.uncharged_bytes))
    }

    /// Does what the guest has asked for, with its output written first.
    fn carry_out(&mut self, step: Step, host: HostPid, kernel: &mut Kernel<'_>) -> Option<Step> {
        match step {
            Step::Again if kernel.sandbox.processes.contains_key(&host) => None,
            Step::Again | Step::Exec => Some(step),
            Step::Exit(ExitStatus::Code(code)) => self.finish(code, ""),
            Step::Wait(reason, until) if self.guest::<Stream>().is_some() => {
                self.wait_as_filter(reason, until, host, kernel)
            }
            Step::Exit(_) | Step::Wait(..) => self.flush_and_wait(step, host, kernel),
        }
    }

    /// A terminal gets each line at once. In the processes of a Pod that nobody watches, the last
    /// lines wait in the buffer until the filter is next woken.
    fn wait_as_filter(
        &mut self,
        reason: WaitReason,
        until: Option<SimTime>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<Step> {
        let wait = Step::Wait(reason, until);
        if self.unwritten.is_empty() || !is_watched(host, kernel) {
            return Some(wait);
        }
        if stdio::terminal(1, host, kernel).is_none() {
            let soon = kernel.now + LINGER;
            return Some(Step::Wait(reason, Some(until.map_or(soon, |until| until.min(soon)))));
        }

        let before = self.uncharged_bytes;
        let step = self.flush_and_wait(wait, host, kernel);
        self.deferred_bytes = std::mem::replace(&mut self.uncharged_bytes, before) - before;
        step
    }

    fn flush_and_wait(
        &mut self,
        wait: Step,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<Step> {
        match self.flush(host, kernel) {
            Ok(None) => Some(wait),
            Ok(Some(other)) => Some(other),
            Err(_) => Some(Step::Exit(ExitStatus::Signal(Signal::Pipe))),
        }
    }

    /// Writes what can be written; `Some` when a pipe is full.
    fn flush(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Result<Option<Step>, Errno> {
        let Output { stdout, stderr } = &mut self.unwritten;
        for (descriptor, bytes) in [(2, stderr), (1, stdout)] {
            let process = kernel.sandbox.processes.get(&host);
            let open = process.and_then(|process| process.descriptors.get(&descriptor)).copied();
            if bytes.is_empty() {
                continue;
            }

            let mut failure = None;
            while failure.is_none() && self.flushed_bytes < bytes.len() {
                let rest = &bytes[self.flushed_bytes..];
                match open.ok_or(Errno::BadDescriptor).and_then(|open| kernel.write(open, rest)) {
                    Ok(WriteOutcome::Bytes(count)) => {
                        let lines = count_lines(&rest[..count]);
                        self.uncharged_bytes += count as u64 + lines as u64 * LINE_WEIGHT;
                        self.flushed_bytes += count;
                    }
                    Ok(WriteOutcome::WouldBlock(pipe)) => {
                        return Ok(Some(Step::Wait(WaitReason::Pipe(pipe), None)));
                    }
                    Err(error) => failure = Some(error),
                }
            }

            bytes.clear();
            self.flushed_bytes = 0;
            // There is nowhere to report that an error message cannot be written.
            if let Some(error) = failure.filter(|it| descriptor == 1 || *it == Errno::BrokenPipe) {
                return Err(error);
            }
        }
        Ok(None)
    }

    /// Exits with `code` once the error message, if any, is written.
    fn finish(&mut self, code: i32, message: &str) -> Option<Step> {
        if !message.is_empty() {
            self.unwritten.eprint(&format!("{}: {message}\n", self.tool.name));
        }
        self.state = State::Done(code);
        None
    }
}

impl Guest for ToolProcess {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        self.run_until_blocked(ctx.host, ctx.kernel)
    }

    fn handles(&self, signal: Signal) -> Option<SignalOutcome> {
        let State::Running(guest) = &self.state else { return None };
        guest.handles(signal)
    }

    fn on_signal(&mut self, signal: Signal) {
        if let State::Running(guest) = &mut self.state {
            guest.on_signal(signal);
        }
    }

    fn ignores_terminal_stops(&self) -> bool {
        matches!(&self.state, State::Running(guest) if guest.ignores_terminal_stops())
    }

    fn serve(
        &mut self,
        socket: SocketId,
        request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        ctx.kernel.sandbox.make_ready(ctx.host);
        let State::Running(guest) = &mut self.state else { return None };
        guest.serve(socket, request, ctx)
    }

    fn held_bytes(&self) -> u64 {
        let state = match &self.state {
            State::Running(guest) => guest.held_bytes(),
            State::Start | State::Done(_) => 0,
        };
        state + (self.unwritten.stdout.len() + self.unwritten.stderr.len()) as u64
    }
}

/// Whether the process belongs to a person: it runs on the machine itself, on a terminal, or for a
/// client that shows its output as it comes.
pub(crate) fn is_watched(host: HostPid, kernel: &Kernel<'_>) -> bool {
    let sandbox = &kernel.sandbox;
    let Some(process) = sandbox.processes.get(&host) else { return false };
    let mut files = process.descriptors.values().filter_map(|open| sandbox.open.get(open));

    sandbox.is_login()
        || files.any(|file| match file.kind {
            OpenKind::Terminal(_) => true,
            OpenKind::Capture(exec, _) => {
                sandbox.execs.get(&exec).is_some_and(|it| matches!(it.io, SessionIo::Streaming(_)))
            }
            _ => false,
        })
}

/// A tool that did all its work while it started, and has only its output left to hand over.
#[derive(Clone, Debug)]
pub(crate) struct Completed {
    output: Output,
    code: i32,
}

impl Completed {
    /// Takes what has been printed to `context`.
    pub(crate) fn boxed(context: &mut Context<'_, '_>, code: i32) -> Box<dyn Guest> {
        Box::new(Self { output: take_output(context), code })
    }
}

impl Guest for Completed {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        ctx.out = std::mem::take(&mut self.output);
        Step::exit(self.code)
    }
}

pub(crate) fn take_output(context: &mut Context<'_, '_>) -> Output {
    Output { stdout: std::mem::take(&mut context.out), stderr: std::mem::take(&mut context.err) }
}

pub(crate) fn standard_input(host: HostPid, kernel: &Kernel<'_>) -> Result<OpenId, Errno> {
    let process = kernel.sandbox.processes.get(&host).ok_or(Errno::NoProcess)?;
    process.descriptors.get(&0).copied().ok_or(Errno::BadDescriptor)
}

pub(crate) fn count_lines(bytes: &[u8]) -> usize {
    bytes.iter().filter(|byte| **byte == b'\n').count()
}
