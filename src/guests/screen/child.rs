//! A command that `watch` or an editor runs.

use podlab_machine::fs::Errno;
use podlab_machine::guest::{GuestContext, Step};
use podlab_machine::kernel::descriptor::{OpenKind, ReadOutcome};
use podlab_machine::kernel::process::{HostPid, WaitReason};

use crate::session::descriptor;

#[derive(Clone, Debug)]
pub(crate) struct Child {
    host: HostPid,
    /// The descriptor from which its output is read, until that ends.
    reader: Option<i32>,
    /// With more output than this, the pipe is closed.
    limit: usize,
    pub(crate) output: Vec<u8>,
}

impl Child {
    /// With a `limit`, standard output and error are captured.
    pub(crate) fn start(
        argv: &[String],
        input: Option<Vec<u8>>,
        limit: Option<usize>,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<Self, Errno> {
        let mut streams = Vec::new();
        streams
            .extend(input.map(|input| (0, ctx.kernel.open_kind(OpenKind::Text(input.into(), 0)))));

        let mut reader = None;
        if limit.is_some() {
            let (reading, writing) = ctx.kernel.pipe();
            ctx.kernel.retain(writing);
            streams.extend([(1, writing), (2, writing)]);
            reader = ctx.kernel.install_descriptor(ctx.host, reading);
        }

        let started = ctx.kernel.start_child(ctx.host, argv, ctx.env(), &streams);
        if let Some(reader) = reader.filter(|_| started.is_err()) {
            ctx.kernel.close(ctx.host, reader);
        }
        Ok(Self { host: started?, reader, limit: limit.unwrap_or(0), output: Vec::new() })
    }

    /// Its exit code, or else what to wait for.
    pub(crate) fn poll(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<i32, Step> {
        while let Some(reader) = self.reader {
            let open = descriptor(reader, ctx).filter(|_| self.output.len() <= self.limit);
            match open.map(|open| ctx.kernel.read(open, usize::MAX)) {
                Some(Ok(ReadOutcome::Bytes(bytes))) => self.output.extend(bytes),
                Some(Ok(ReadOutcome::WouldBlock(pipe))) => {
                    return Err(Step::Wait(WaitReason::Pipe(pipe), None));
                }
                _ => {
                    ctx.kernel.close(ctx.host, reader);
                    self.reader = None;
                }
            }
        }
        ctx.kernel
            .try_wait(self.host)
            .map(|status| status.code())
            .ok_or(Step::Wait(WaitReason::Child, None))
    }
}
