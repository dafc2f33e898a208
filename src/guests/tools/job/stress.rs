//! `stress`: processes that use up processors and memory, as in the Kubernetes tasks about
//! resources.
//!
//! Messages are those of stress 1.0.4. **Not modelled.** `--io` and `--hdd` workers only wait.

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::cri::SignalSender;
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Output};
use podlab_machine::image::spec::{parse_bytes, parse_duration};
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::{Body, ExitStatus, HostPid, WaitReason};
use podlab_machine::kernel::run::Step;
use podlab_machine::options::{Arg, Parser};
use podlab_machine::signal::Signal;

use crate::ToolProcess;

/// The CPU time that a worker uses per step.
const SPIN_MICROS: u64 = 100_000;
const DEFAULT_VM_BYTES: u64 = 256 << 20;
/// The most workers of one kind that are started.
const WORKERS_MAX: usize = 64;

/// What a worker does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Work {
    Cpu,
    /// `--vm-bytes` and `--vm-hang`.
    Memory(u64, Option<SimDuration>),
    Idle,
}

/// A `stress`, or one of its workers.
#[derive(Clone, Debug)]
pub(crate) struct Stress {
    /// Workers still to start; empty in a worker.
    hogs: Vec<Work>,
    counts: [usize; 4],
    timeout: Option<SimDuration>,
    started_at: Option<SimTime>,
    workers: Vec<HostPid>,
    /// Set only in a worker.
    own_work: Option<Work>,
}

impl Stress {
    pub(crate) fn new(context: &mut Context<'_, '_>) -> Result<Self, CommandError> {
        let mut counts = [0_usize; 4];
        let mut bytes = DEFAULT_VM_BYTES;
        let mut hang = None;
        let mut timeout = None;

        let mut parser = Parser::new(&context.argv[1..]);
        while let Some(arg) = parser.next() {
            match arg {
                Arg::Short('c') | Arg::Long("cpu") => counts[0] = worker_count(&mut parser)?,
                Arg::Short('i') | Arg::Long("io") => counts[1] = worker_count(&mut parser)?,
                Arg::Short('m') | Arg::Long("vm") => counts[2] = worker_count(&mut parser)?,
                Arg::Short('d') | Arg::Long("hdd") => counts[3] = worker_count(&mut parser)?,
                Arg::Short('t') | Arg::Long("timeout") => {
                    timeout = parse_duration(value(&mut parser))
                }
                Arg::Long("vm-bytes") => {
                    let size = to_binary_suffix(value(&mut parser));
                    bytes = parse_bytes(&size).unwrap_or(DEFAULT_VM_BYTES);
                }
                Arg::Long("vm-hang") => hang = parse_duration(value(&mut parser)),
                Arg::Long("vm-stride" | "backoff" | "hdd-bytes") => {
                    value(&mut parser);
                }
                Arg::Short('v' | 'q' | 'n')
                | Arg::Long("verbose" | "quiet" | "dry-run" | "vm-keep") => {}
                _ => {
                    let word = parser.word();
                    let name = word.split_once('=').map_or(word, |(name, _)| name);
                    return Err((1, format!("FAIL: [1] (244) unrecognized option: {name}")));
                }
            }
        }

        let work = [Work::Cpu, Work::Idle, Work::Memory(bytes, hang), Work::Idle];
        let hogs = work
            .into_iter()
            .zip(counts)
            .flat_map(|(work, count)| std::iter::repeat_n(work, count.min(WORKERS_MAX)));
        Ok(Self {
            hogs: hogs.collect(),
            counts,
            timeout,
            started_at: None,
            workers: Vec::new(),
            own_work: None,
        })
    }

    fn spawn_workers(&mut self, host: HostPid, kernel: &mut Kernel<'_>) {
        for work in std::mem::take(&mut self.hogs) {
            let worker = Self { own_work: Some(work), ..self.clone() };
            let body = Body::new(ToolProcess::forked("stress", worker));
            self.workers.extend(kernel.fork(host, body));
        }
    }

    fn kill_workers(&mut self, host: HostPid, kernel: &mut Kernel<'_>) {
        let Some((pid, cause)) =
            kernel.sandbox.processes.get(&host).map(|process| (process.pid, process.cause))
        else {
            return;
        };
        for worker in std::mem::take(&mut self.workers) {
            kernel.send_signal(worker, Signal::Kill, SignalSender::Process(pid), cause);
            kernel.try_wait(worker);
        }
    }

    fn fail(
        &mut self,
        (worker, exit_status): (u32, ExitStatus),
        pid: u32,
        host: HostPid,
        kernel: &mut Kernel<'_>,
        out: &mut Output,
    ) -> i32 {
        let passed = self.started_at.map_or(0, |started_at| kernel.now.since(started_at).as_secs());
        let signal = exit_status.code().saturating_sub(128);
        out.eprint(&format!(
                "stress: FAIL: [{pid}] (415) <-- worker {worker} got signal {signal}\nstress: WARN: [{pid}] (417) now reaping child worker processes\nstress: FAIL: [{pid}] (451) failed run completed in {passed}s\n"
            ),
        );
        self.kill_workers(host, kernel);
        1
    }
}

impl Guest for Stress {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let (host, kernel, out) = ctx.split();

        if let Some(work) = self.own_work {
            return worker_step(work, host, kernel);
        }
        let pid = kernel.sandbox.processes.get(&host).map_or(1, |process| process.pid);
        let Some(started_at) = self.started_at else {
            if self.hogs.is_empty() {
                out.print("`stress' imposes certain types of compute stress on your system\n");
                return Step::exit(0);
            }
            let [cpu, io, vm, hdd] = self.counts;
            out.print(&format!(
                "stress: info: [{pid}] dispatching hogs: {cpu} cpu, {io} io, {vm} vm, {hdd} hdd\n"
            ));
            if self.counts.iter().any(|count| *count > WORKERS_MAX) {
                kernel.explain_limit(&format!(
                    "stress starts at most {WORKERS_MAX} workers of each kind"
                ));
            }
            self.started_at = Some(kernel.now);
            self.spawn_workers(host, kernel);
            return Step::Again;
        };
        let until = self.timeout.map(|timeout| started_at + timeout);
        for worker in std::mem::take(&mut self.workers) {
            let number = kernel.sandbox.processes.get(&worker).map_or(0, |process| process.pid);
            match kernel.try_wait(worker) {
                None => self.workers.push(worker),
                Some(exit_status) => {
                    return Step::exit(self.fail((number, exit_status), pid, host, kernel, out));
                }
            }
        }
        let passed = kernel.now.since(started_at).as_secs();
        if until.is_some_and(|until| until <= kernel.now) {
            self.kill_workers(host, kernel);
            out.print(&format!("stress: info: [{pid}] successful run completed in {passed}s\n"));
            return Step::exit(0);
        }
        Step::Wait(WaitReason::Child, until)
    }
}

/// The value of an option, or an empty one. A letter may have `=` before it too: `-c=2`.
fn value<'a>(parser: &mut Parser<'a>) -> &'a str {
    let value = parser.value().unwrap_or("");
    value.trim_prefix('=')
}

fn worker_count(parser: &mut Parser<'_>) -> Result<usize, CommandError> {
    let word = parser.word();
    value(parser).parse().map_err(|_| (1, format!("FAIL: [1] ({word}) unrecognized option")))
}

/// For `stress`, `150M` means `150Mi`.
fn to_binary_suffix(size: &str) -> String {
    match size.strip_suffix(['B', 'b', 'K', 'k', 'M', 'm', 'G', 'g']) {
        Some(number) => match size.to_ascii_uppercase().chars().last() {
            Some('B') | None => number.to_owned(),
            Some(unit) => format!("{number}{unit}i"),
        },
        None => size.to_owned(),
    }
}

fn worker_step(work: Work, host: HostPid, kernel: &mut Kernel<'_>) -> Step {
    let hang = match work {
        Work::Idle => return Step::Wait(WaitReason::Time, None),
        Work::Cpu => None,
        Work::Memory(bytes, hang) => {
            if kernel.set_memory_usage(host, bytes) {
                return Step::Exit(ExitStatus::OomKilled);
            }
            hang
        }
    };
    match hang {
        // 0 means for ever.
        Some(SimDuration::ZERO) => Step::Wait(WaitReason::Time, None),
        Some(hang) => Step::Wait(WaitReason::Time, Some(kernel.now + hang)),
        None => Step::Wait(WaitReason::Time, kernel.charge_cpu(host, SPIN_MICROS)),
    }
}
