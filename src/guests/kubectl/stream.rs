//! Joins the standard streams of the process to an `exec` or `attach`, byte for byte.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_apiserver::{Payload, StreamChunk};
use podlab_guest_common::stdio;
use podlab_kubectl::Reply;
use podlab_kubectl::connection::{RemoteInput, ToServer};
use podlab_kubectl::system::{INPUT_BYTES, JoinedInput};
use podlab_machine::cri::{ChannelId, Message};
use podlab_machine::fs::Errno;
use podlab_machine::guest::{GuestContext, Step};
use podlab_machine::kernel::descriptor::{OpenId, PipeId, ReadOutcome, WriteOutcome};
use podlab_machine::kernel::process::{ExitStatus, WaitReason};
use podlab_machine::kernel::terminal::TerminalMode;
use podlab_machine::signal::Signal;
use podlab_model::limits::OUTPUT_BYTES;

/// The most that is read and sent at once.
const BLOCK_BYTES: usize = 32 << 10;

#[derive(Clone, Debug)]
pub(crate) struct Stream {
    request: u64,
    channel: ChannelId,
    input: JoinedInput,
    /// Until the kubelet has answered, the input stays where it is.
    is_open: bool,
    /// The terminal, while it is in raw mode.
    terminal: Option<PipeId>,
    /// The size of the terminal that the other end knows.
    size: Option<(u16, u16)>,
    sent_bytes: usize,
    /// The output that a full pipe has held back, with its descriptors. Nothing slows the command
    /// in the container down, so it is limited.
    unwritten: VecDeque<(i32, Arc<[u8]>)>,
    unwritten_bytes: usize,
    /// The reply that ends the stream. The verb gets it when the output is written.
    last: Option<Reply>,
}

pub(crate) enum Progress {
    Ended(Reply),
    Waiting(WaitReason),
}

impl Stream {
    pub(crate) fn new(request: u64, channel: ChannelId, input: JoinedInput) -> Self {
        Self {
            request,
            channel,
            input,
            is_open: false,
            terminal: None,
            size: None,
            sent_bytes: 0,
            unwritten: VecDeque::new(),
            unwritten_bytes: 0,
            last: None,
        }
    }

    pub(crate) fn is_raw(&self) -> bool {
        self.terminal.is_some()
    }

    pub(crate) fn held_bytes(&self) -> u64 {
        self.unwritten_bytes as u64
    }

    /// Returns a reply that is for another request.
    pub(crate) fn take(&mut self, reply: Reply) -> Option<Reply> {
        match &reply {
            Reply::Stream { id, chunk } if *id == self.request => self.take_chunk(chunk),
            Reply::Response { id, outcome } if *id == self.request => {
                match outcome.as_ref().map(|response| &response.payload) {
                    Ok(Payload::Stream(chunk)) => self.take_chunk(chunk),
                    Ok(_) => {}
                    Err(_) => self.last = Some(reply),
                }
            }
            Reply::WatchClosed { id, .. } if *id == self.request => self.last = Some(reply),
            _ => return Some(reply),
        }
        None
    }

    fn take_chunk(&mut self, chunk: &StreamChunk) {
        self.is_open = true;
        for (descriptor, bytes) in [(1, &chunk.stdout), (2, &chunk.stderr)] {
            if !bytes.is_empty() {
                self.unwritten_bytes += bytes.len();
                self.unwritten.push_back((descriptor, Arc::clone(bytes)));
            }
        }

        if chunk.exit_code.is_some() {
            let chunk = StreamChunk { exit_code: chunk.exit_code, ..StreamChunk::default() };
            self.last = Some(Reply::Stream { id: self.request, chunk });
        }
    }

    /// Moves what can be moved, in both directions. An error is the step that ends the process.
    pub(crate) fn pump(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<Progress, Step> {
        let full_pipe = self.write_output(ctx)?;
        if self.unwritten_bytes > OUTPUT_BYTES {
            return Err(over_limit("output that nobody reads", OUTPUT_BYTES, ctx));
        }

        if let Some(last) = self.last.take_if(|_| full_pipe.is_none()) {
            if let Some(terminal) = self.terminal.take() {
                ctx.kernel.set_terminal_mode(terminal, TerminalMode::Lines, ctx.host);
            }
            return Ok(Progress::Ended(last));
        }

        let takes_input = self.is_open && self.last.is_none();
        let empty_pipe = if takes_input { self.send_input(ctx)? } else { None };
        Ok(Progress::Waiting(full_pipe.or(empty_pipe).map_or(WaitReason::Time, WaitReason::Pipe)))
    }

    /// Returns the pipe that is full, if any.
    fn write_output(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<Option<PipeId>, Step> {
        while let Some((number, bytes)) = self.unwritten.front_mut() {
            let open = descriptor(*number, ctx).ok_or(Errno::BadDescriptor);
            let count = match open.and_then(|open| ctx.kernel.write(open, bytes)) {
                Ok(WriteOutcome::Bytes(count)) => count,
                Ok(WriteOutcome::WouldBlock(pipe)) => return Ok(Some(pipe)),
                Err(Errno::BrokenPipe) => return Err(Step::Exit(ExitStatus::Signal(Signal::Pipe))),
                Err(error) => {
                    ctx.out.eprintln(&format!("error: write /dev/stdout: {}", error.go_message()));
                    return Err(Step::exit(1));
                }
            };

            self.unwritten_bytes -= count;
            if count < bytes.len() {
                *bytes = bytes[count..].into();
            } else {
                self.unwritten.pop_front();
            }
        }
        Ok(None)
    }

    /// Returns the pipe or terminal from which more may come, if any.
    fn send_input(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<Option<PipeId>, Step> {
        match &self.input {
            JoinedInput::Nothing => return Ok(None),
            JoinedInput::Bytes(bytes) => {
                self.send(RemoteInput::Bytes(bytes.to_vec()), ctx);
                self.end_input(ctx);
                return Ok(None);
            }
            JoinedInput::Terminal => self.follow_terminal(ctx),
            JoinedInput::StandardInput => {}
        }

        while self.sent_bytes <= INPUT_BYTES {
            match descriptor(0, ctx).map(|open| ctx.kernel.read(open, BLOCK_BYTES)) {
                Some(Ok(ReadOutcome::Bytes(bytes))) => {
                    self.sent_bytes += bytes.len();
                    self.send(RemoteInput::Bytes(bytes), ctx);
                }
                Some(Ok(ReadOutcome::WouldBlock(pipe))) => return Ok(Some(pipe)),
                _ => {
                    self.end_input(ctx);
                    return Ok(None);
                }
            }
        }
        Err(over_limit("input", INPUT_BYTES, ctx))
    }

    /// Puts the terminal into raw mode, and tells the other end of its size.
    fn follow_terminal(&mut self, ctx: &mut GuestContext<'_, '_>) {
        let Some(terminal) = stdio::terminal(0, ctx.host, ctx.kernel) else { return };
        if self.terminal.replace(terminal).is_none() {
            ctx.kernel.set_terminal_mode(terminal, TerminalMode::Raw, ctx.host);
        }

        let size = ctx.kernel.terminal_size(terminal);
        if let Some((columns, rows)) = size.filter(|_| size != self.size) {
            self.size = size;
            self.send(RemoteInput::Resize { columns, rows }, ctx);
        }
    }

    fn end_input(&mut self, ctx: &mut GuestContext<'_, '_>) {
        self.input = JoinedInput::Nothing;
        self.send(RemoteInput::End, ctx);
    }

    fn send(&self, input: RemoteInput, ctx: &mut GuestContext<'_, '_>) {
        let message = ToServer::Input { id: self.request, input };
        ctx.kernel.send_message(self.channel, Message::new(message));
    }
}

fn descriptor(number: i32, ctx: &GuestContext<'_, '_>) -> Option<OpenId> {
    ctx.kernel.sandbox.processes.get(&ctx.host)?.descriptors.get(&number).copied()
}

fn over_limit(what: &str, bytes: usize, ctx: &mut GuestContext<'_, '_>) -> Step {
    let size = bytes >> 20;
    ctx.out.eprintln(&format!("podlab: kubectl stops after {size} MiB of {what}, its own limit"));
    Step::exit(1)
}
