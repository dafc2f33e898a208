//! Tools that work on endless input: the usual ways to keep a processor busy, such as
//! `sha1sum /dev/zero` and `dd` from a device.
//!
//! Where nobody will ever see a result, only the time is simulated.

use super::{State, ToolProcess};
use crate::allocate::parse_size;
use podlab_machine::fs::path;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::descriptor::{OpenId, OpenKind, OpenMode, PipeId, ReadOutcome};
use podlab_machine::kernel::process::{HostPid, ProcessState, WaitReason};
use podlab_machine::kernel::run::Step;

/// The processor time of one piece of such work, in microseconds.
const BURN_MICROS: u64 = 100_000;
/// How many bytes `dd` copies to `/dev/null` in a microsecond. podlab's own figure.
const DISCARDED_PER_MICRO: u64 = 10_000;
/// How many zeros are read at once.
pub(super) const ZEROS_READ_SIZE: usize = 65_536;

/// `dd` from a device to `/dev/null` or to its standard output.
#[derive(Clone, Debug)]
pub(super) struct DeviceCopy {
    input: OpenId,
    is_discarded: bool,
    /// Bytes still to copy; `None` without `count`.
    left: Option<u64>,
    /// What it prints at the end.
    report: String,
}

impl ToolProcess {
    /// Returns `false` for a `dd` that writes to a file, or reads from one.
    pub(super) fn try_device_copy(
        &mut self,
        args: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> bool {
        let copy = DeviceCopy::new(args, host, kernel);
        copy.map(|copy| self.state = State::DeviceCopy(copy)).is_some()
    }

    pub(super) fn copy_more(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Option<Step> {
        let State::DeviceCopy(copy) = &mut self.state else { return None };
        match &mut copy.left {
            None if copy.is_discarded || is_output_lost(host, kernel) => burn_a_while(host, kernel),
            Some(0) => {
                self.unwritten.stderr.extend_from_slice(copy.report.as_bytes());
                self.finish(0, "")
            }
            Some(left) if copy.is_discarded => {
                let count = (*left).min(BURN_MICROS * DISCARDED_PER_MICRO);
                *left -= count;
                burn(count / DISCARDED_PER_MICRO, host, kernel)
            }
            left => {
                let wanted =
                    left.map_or(ZEROS_READ_SIZE, |left| left.min(ZEROS_READ_SIZE as u64) as usize);
                self.unwritten.stdout = match kernel.read(copy.input, wanted) {
                    Ok(ReadOutcome::Bytes(bytes)) => bytes,
                    _ => vec![0; wanted],
                };
                *left = left.map(|left| left - self.unwritten.stdout.len() as u64);
                None
            }
        }
    }
}

impl DeviceCopy {
    fn new(args: &[String], host: HostPid, kernel: &mut Kernel<'_>) -> Option<Self> {
        let value =
            |name: &str| args.iter().find_map(|arg| arg.strip_prefix(name)?.strip_prefix('='));
        let process = kernel.sandbox.processes.get(&host)?;
        let stdin = process.descriptors.get(&0).copied();
        let source = value("if").map(|file| path::absolute(&process.cwd, file));
        let is_discarded =
            match value("of").map(|file| path::absolute(&process.cwd, file)).as_deref() {
                None => matches!(kind_of(host, 1, kernel), Some(OpenKind::Null)),
                Some("/dev/null") => true,
                Some(_) => return None,
            };

        let block_size = value("bs").map_or(Some(512), parse_size)?;
        let count = match value("count") {
            Some(text) => Some(parse_size(text)?),
            None => None,
        };

        let input = match source.as_deref() {
            None => stdin.filter(|open| is_endless(*open, kernel))?,
            Some(device @ ("/dev/zero" | "/dev/random" | "/dev/urandom")) => {
                let open = kernel.open_path(host, device, OpenMode::Read).ok()?;
                kernel.install_descriptor(host, open);
                open
            }
            Some(_) => return None,
        };

        let is_quiet = value("status") == Some("none");
        let report = count
            .filter(|_| !is_quiet)
            .map(|count| format!("{count}+0 records in\n{count}+0 records out\n"));
        let left = count.map(|count| count.saturating_mul(block_size));
        Some(Self { input, is_discarded, left, report: report.unwrap_or_default() })
    }
}

/// Keeps a processor busy.
fn burn(micros: u64, host: HostPid, kernel: &mut Kernel<'_>) -> Option<Step> {
    // This work stores nothing, so it is no reason to measure the machine.
    let activity = kernel.shared.activity;
    let until = kernel.charge_cpu(host, micros);
    kernel.shared.activity = activity;
    until.map(|until| Step::Wait(WaitReason::Time, Some(until)))
}

pub(super) fn burn_a_while(host: HostPid, kernel: &mut Kernel<'_>) -> Option<Step> {
    burn(BURN_MICROS, host, kernel)
}

pub(super) fn is_endless(open: OpenId, kernel: &Kernel<'_>) -> bool {
    kernel
        .sandbox
        .open
        .get(&open)
        .is_some_and(|open| matches!(open.kind, OpenKind::Zero | OpenKind::Random(_)))
}

/// Whether endless standard output would have no effect: it goes to `/dev/null`, or into a
/// checksum.
pub(super) fn is_output_lost(host: HostPid, kernel: &Kernel<'_>) -> bool {
    match kind_of(host, 1, kernel) {
        Some(OpenKind::Null) => true,
        Some(OpenKind::PipeWrite(pipe)) => is_summed_up(*pipe, kernel),
        _ => false,
    }
}

fn is_summed_up(pipe: PipeId, kernel: &Kernel<'_>) -> bool {
    kernel.sandbox.processes.values().any(|process| {
        let sums_up = process.body.get::<ToolProcess>().is_some_and(
            |tool| matches!(&tool.state, State::Filter(stream) if stream.only_hashes()),
        );
        sums_up && process.state == ProcessState::Alive && process.waiting == WaitReason::Pipe(pipe)
    })
}

fn kind_of<'k>(host: HostPid, descriptor: i32, kernel: &'k Kernel<'_>) -> Option<&'k OpenKind> {
    let open = kernel.sandbox.processes.get(&host)?.descriptors.get(&descriptor)?;
    Some(&kernel.sandbox.open.get(open)?.kind)
}
