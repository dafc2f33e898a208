//! Shortcuts for the usual ways to keep a processor busy, such as `sha1sum /dev/zero` and
//! `yes > /dev/null`.
//!
//! Where nobody will ever see a result, only the time is simulated.

use podlab_machine::guest::{GuestContext, Step};
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::descriptor::{OpenId, OpenKind, PipeId};
use podlab_machine::kernel::process::{HostPid, ProcessState, WaitReason};

use crate::ToolProcess;
use crate::filters::Stream;

/// The processor time of one piece of such work, in microseconds.
pub(crate) const BURN_MICROS: u64 = 100_000;
/// How many zeros are read at once.
pub(crate) const ZEROS_READ_SIZE: usize = 65_536;

/// Keeps a processor busy.
pub(crate) fn burn(micros: u64, ctx: &mut GuestContext<'_, '_>) -> Step {
    // This work stores nothing, so it is no reason to measure the machine.
    let activity = ctx.kernel.shared.activity;
    let until = ctx.kernel.charge_cpu(ctx.host, micros);
    ctx.kernel.shared.activity = activity;

    if until.is_some() { Step::until(until) } else { Step::Again }
}

pub(crate) fn burn_a_while(ctx: &mut GuestContext<'_, '_>) -> Step {
    burn(BURN_MICROS, ctx)
}

pub(crate) fn is_endless(open: OpenId, kernel: &Kernel<'_>) -> bool {
    let open = kernel.sandbox.open.get(&open);
    open.is_some_and(|open| matches!(open.kind, OpenKind::Zero | OpenKind::Random(_)))
}

/// Whether endless standard output would have no effect: it goes to `/dev/null`, or into a
/// checksum.
pub(crate) fn is_output_lost(ctx: &GuestContext<'_, '_>) -> bool {
    match standard_output(ctx.host, ctx.kernel) {
        Some(OpenKind::Null) => true,
        Some(OpenKind::PipeWrite(pipe)) => is_read_by_checksum(*pipe, ctx.kernel),
        _ => false,
    }
}

fn is_read_by_checksum(pipe: PipeId, kernel: &Kernel<'_>) -> bool {
    kernel.sandbox.processes.values().any(|process| {
        let stream = process.body.get::<ToolProcess>().and_then(ToolProcess::guest::<Stream>);
        stream.is_some_and(Stream::only_hashes)
            && process.state == ProcessState::Alive
            && process.waiting == WaitReason::Pipe(pipe)
    })
}

pub(crate) fn standard_output<'k>(host: HostPid, kernel: &'k Kernel<'_>) -> Option<&'k OpenKind> {
    let open = kernel.sandbox.processes.get(&host)?.descriptors.get(&1)?;
    Some(&kernel.sandbox.open.get(open)?.kind)
}
