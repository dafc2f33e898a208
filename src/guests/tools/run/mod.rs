//! Runs a tool as a process: its state, pending output, CPU accounting and waits.
//!
//! Reading order: the main loop here; `start`, which dispatches on the tool's name; then `stream`
//! (filters and their files), `generator` (`yes`, `seq`), `endless` (`dd`, busy tools), `archive`
//! (`tar`), and `exec` (`env`, `nohup`, `chroot`).

mod archive;
mod endless;
mod exec;
mod generator;
mod start;
mod stream;

use archive::ArchiveReader;
use endless::DeviceCopy;
use generator::Sequence;
use stream::Stream;

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::cri::{HttpRequest, SignalOutcome, SocketId};
use podlab_machine::fs::Errno;
use podlab_machine::guest::{Guest, GuestContext, Output, Reply};
use podlab_machine::image::Tool;
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::cpu::KIB_COST;
use podlab_machine::kernel::descriptor::WriteOutcome;
use podlab_machine::kernel::process::{ExitStatus, HostPid, WaitReason};
use podlab_machine::kernel::run::Step;
use podlab_machine::signal::Signal;

/// A tool that buffers endless input grows by this much every `HOG_PERIOD`.
const HOG_STEP_BYTES: u64 = 32 << 20;
const HOG_PERIOD: SimDuration = SimDuration::from_millis(100);
/// Each line costs this many extra bytes: a logger manages half a million lines per second.
const LINE_WEIGHT: usize = 100;
/// The CPU time of a read and a write, in microseconds.
const SYSCALL_COST: u64 = 5;
/// Bytes that are processed line by line cost this many times as much.
const LINE_COST_FACTOR: u64 = 8;

/// A running tool.
#[derive(Clone, Debug)]
pub struct ToolProcess {
    tool: Tool,
    state: State,
    /// Bytes read and written whose CPU time has not been charged.
    uncharged_bytes: u64,
    unwritten: Output,
}

#[derive(Clone, Debug)]
enum State {
    Start,
    Sleep(Option<SimTime>),
    Filter(Box<Stream>),
    Hog(u64),
    Yes(String),
    Seq(Sequence),
    DeviceCopy(DeviceCopy),
    Tar(Box<ArchiveReader>),
    /// A tool that is a guest of its own.
    Guest(Box<dyn Guest>),
    Done(i32),
}

impl ToolProcess {
    #[must_use]
    pub fn new(tool: Tool) -> Self {
        Self { tool, state: State::Start, uncharged_bytes: 0, unwritten: Output::default() }
    }

    /// The process of a guest that a tool has forked.
    pub(super) fn forked(name: &str, guest: impl Guest) -> Self {
        let tool = Tool { name: name.into(), flavour: Flavour::Gnu };
        Self { state: State::Guest(Box::new(guest)), ..Self::new(tool) }
    }

    /// Runs until the tool blocks or exits.
    pub fn step(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Step {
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
            State::Sleep(Some(until)) if *until <= kernel.now => self.finish(0, ""),
            State::Sleep(until) => Some(Step::Wait(WaitReason::Time, *until)),
            State::Yes(_) if endless::is_output_lost(host, kernel) => {
                endless::burn_a_while(host, kernel)
            }
            State::DeviceCopy(_) => self.copy_more(host, kernel),
            State::Yes(_) | State::Seq(_) => self.write_more(),
            State::Hog(bytes) => {
                *bytes += HOG_STEP_BYTES;
                if kernel.set_memory_usage(host, *bytes) {
                    return Some(Step::Exit(ExitStatus::OomKilled));
                }
                Some(Step::Wait(WaitReason::Time, Some(kernel.now + HOG_PERIOD)))
            }
            State::Filter(_) => self.step_filter(host, kernel),
            State::Tar(_) => self.read_archive(host, kernel),
            State::Guest(guest) => {
                let mut ctx =
                    GuestContext { host, kernel, out: std::mem::take(&mut self.unwritten) };
                let step = guest.step(&mut ctx);
                self.unwritten = ctx.out;
                self.carry_out(step, host, kernel)
            }
            State::Done(code) if self.unwritten.is_empty() => {
                Some(Step::Exit(ExitStatus::Code(*code)))
            }
            State::Done(_) => None,
        }
    }

    /// Does what the guest has asked for, with its output written first.
    fn carry_out(&mut self, step: Step, host: HostPid, kernel: &mut Kernel<'_>) -> Option<Step> {
        match step {
            Step::Again if kernel.sandbox.processes.contains_key(&host) => None,
            Step::Again | Step::Exec => Some(step),
            Step::Exit(ExitStatus::Code(code)) => self.finish(code, ""),
            Step::Exit(_) | Step::Wait(..) => self.flush_and_wait(step, host, kernel),
        }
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
            while !bytes.is_empty() {
                match open.ok_or(Errno::BadDescriptor).and_then(|open| kernel.write(open, bytes)) {
                    Ok(WriteOutcome::Bytes(count)) => {
                        let lines = bytes[..count].iter().filter(|byte| **byte == b'\n').count();
                        self.uncharged_bytes += (count + lines * LINE_WEIGHT) as u64;
                        bytes.drain(..count);
                    }
                    Ok(WriteOutcome::WouldBlock(pipe)) => {
                        return Ok(Some(Step::Wait(WaitReason::Pipe(pipe), None)));
                    }
                    // There is nowhere to report that an error message cannot be written.
                    Err(error) if descriptor == 2 && error != Errno::BrokenPipe => bytes.clear(),
                    Err(error) => {
                        bytes.clear();
                        return Err(error);
                    }
                }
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
        ToolProcess::step(self, ctx.host, ctx.kernel)
    }

    fn handles(&self, signal: Signal) -> Option<SignalOutcome> {
        let State::Guest(guest) = &self.state else { return None };
        guest.handles(signal)
    }

    fn on_signal(&mut self, signal: Signal) {
        if let State::Guest(guest) = &mut self.state {
            guest.on_signal(signal);
        }
    }

    fn serve(
        &mut self,
        socket: SocketId,
        request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        ctx.kernel.sandbox.make_ready(ctx.host);
        let State::Guest(guest) = &mut self.state else { return None };
        guest.serve(socket, request, ctx)
    }

    fn held_bytes(&self) -> u64 {
        let state = match &self.state {
            State::Filter(stream) => stream.held_bytes() as u64,
            State::Guest(guest) => guest.held_bytes(),
            _ => 0,
        };
        state + (self.unwritten.stdout.len() + self.unwritten.stderr.len()) as u64
    }
}
