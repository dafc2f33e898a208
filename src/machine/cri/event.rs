//! Events that a machine emits.

use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration, SimTime};

use super::container::{Exit, LogStream};
use super::error::RuntimeError;
use super::id::{ChannelId, ContainerId, ExecId, OutgoingId, PullId, SandboxId, SocketId};
use super::image::ImageInfo;
use super::message::Message;
use super::socket::{Outgoing, SocketOutcome};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MachineEvent {
    pub at: SimTime,
    pub cause: CauseId,
    pub what: MachineEventKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MachineEventKind {
    ImagePulled {
        pull: PullId,
        image: ImageInfo,
        /// Duration of the pull itself.
        took: SimDuration,
        /// Duration including the time queued behind other pulls.
        took_with_waiting: SimDuration,
    },
    ImagePullFailed {
        pull: PullId,
        /// containerd's text, with its `rpc error:` in front.
        error: Arc<str>,
    },
    /// A container's first process began.
    ContainerStarted { container: ContainerId },
    /// A container's first process ended, and all others with it.
    ContainerExited { container: ContainerId, exit: Exit },
    /// A live exec, or a container that someone is attached to, wrote something.
    ExecOutput { exec: ExecId, stream: LogStream, bytes: Arc<[u8]> },
    /// A command run by `exec` ended.
    ExecFinished {
        exec: ExecId,
        stdout: Vec<u8>,
        stderr: Vec<u8>,
        /// Standard output and error in the order of writing.
        output: Vec<u8>,
        exit_code: i32,
    },
    /// A command run by `exec` could not start, or its container ended first.
    ExecFailed { exec: ExecId, error: RuntimeError },
    /// A command run by `exec` took too long and was killed.
    ExecTimedOut {
        exec: ExecId,
        /// Output up to the timeout.
        output: Vec<u8>,
    },
    /// A server wrote the next part of a response that is not complete yet. The body in
    /// [`Self::SocketDone`] includes it, so a client that waits for the end can ignore this.
    SocketData { socket: SocketId, bytes: Arc<[u8]> },
    /// An inbound connection completed.
    SocketDone { socket: SocketId, outcome: SocketOutcome, took: SimDuration },
    /// A process sent an outbound request; reply with
    /// [`Machine::complete_outgoing`](crate::Machine::complete_outgoing).
    Outgoing { request: OutgoingId, sandbox: SandboxId, what: Outgoing },
    /// A process sent a message; answer with
    /// [`Machine::deliver_message`](crate::Machine::deliver_message).
    ChannelMessage { channel: ChannelId, sandbox: SandboxId, message: Message },
    /// A process closed a channel, or exited while it had one.
    ChannelClosed { channel: ChannelId, sandbox: SandboxId },
    /// A container began, or ceased, to listen on a port.
    Listening { sandbox: SandboxId, port: u16, open: bool },
    /// The kernel killed a container because the whole machine had no memory left.
    SystemOom {
        container: ContainerId,
        /// The process's name.
        process: Arc<str>,
    },
    /// A container used something that podlab does not model.
    NotModelled { container: ContainerId, note: Arc<str> },
}
