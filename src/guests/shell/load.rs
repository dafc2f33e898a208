//! Scripts that come through a descriptor, as in `source <(…)`. They are read whole before they run.

use podlab_guest_common::escaped_bytes;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::descriptor::{OpenId, OpenMode, ReadOutcome};
use podlab_machine::kernel::process::{HostPid, WaitReason};

use crate::Shell;
use crate::frame::{Frame, ScriptOrigin};
use crate::step::{Flow, HEAP_MAX, die_of_input};

/// The frame that reads `file`, if that is the name of an open descriptor.
pub(crate) fn from_descriptor(
    file: &str,
    origin: ScriptOrigin,
    host: HostPid,
    kernel: &mut Kernel<'_>,
) -> Option<Frame> {
    if !["/dev/stdin", "/dev/fd/", "/proc/self/fd/"].iter().any(|start| file.starts_with(start)) {
        return None;
    }
    let open = kernel.open_path(host, file, OpenMode::Read).ok()?;
    Some(Frame::Load { open, text: Vec::new(), origin })
}

impl Shell {
    pub(crate) fn step_load(
        &mut self,
        open: OpenId,
        mut text: Vec<u8>,
        origin: ScriptOrigin,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        loop {
            match kernel.read(open, usize::MAX) {
                Ok(ReadOutcome::Bytes(_)) if text.len() > HEAP_MAX => {
                    kernel.release(open);
                    return die_of_input(host, kernel);
                }
                Ok(ReadOutcome::Bytes(bytes)) => text.extend(bytes),
                Ok(ReadOutcome::WouldBlock(pipe)) => {
                    self.frames.push(Frame::Load { open, text, origin });
                    return Flow::Block(WaitReason::Pipe(pipe));
                }
                Ok(ReadOutcome::Eof | ReadOutcome::Zeros) | Err(_) => break,
            }
        }

        kernel.release(open);
        self.frames.push(Frame::parse(escaped_bytes::decode(&text).into(), origin));
        Flow::Continue
    }
}
