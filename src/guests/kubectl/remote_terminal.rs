//! Joins the process's terminal to that of a command in a container, as `exec -it` does.

use podlab_kubectl::Reply;
use podlab_kubectl::connection::{RemoteInput, ToServer};
use podlab_machine::cri::{ChannelId, Message};
use podlab_machine::guest::GuestContext;
use podlab_machine::kernel::descriptor::{PipeId, ReadOutcome};
use podlab_machine::kernel::terminal::TerminalMode;

#[derive(Clone, Debug)]
pub(crate) struct RemoteTerminal {
    /// The request of the `exec` or `attach`.
    request: u64,
    own: PipeId,
    /// Until the kubelet has answered, keys stay in the own terminal.
    is_open: bool,
    /// The size that the other end knows.
    size: Option<(u16, u16)>,
}

impl RemoteTerminal {
    pub(crate) fn new(request: u64, own: PipeId) -> Self {
        Self { request, own, is_open: false, size: None }
    }

    /// Returns whether the command still runs.
    pub(crate) fn on_reply(&mut self, reply: &Reply, ctx: &mut GuestContext<'_, '_>) -> bool {
        let Reply::Stream { id, chunk } = reply else { return true };
        if *id != self.request {
            return true;
        }

        if chunk.exit_code.is_some() {
            ctx.kernel.set_terminal_mode(self.own, TerminalMode::Lines, ctx.host);
            return false;
        }
        if !std::mem::replace(&mut self.is_open, true) {
            ctx.kernel.set_terminal_mode(self.own, TerminalMode::Raw, ctx.host);
        }
        true
    }

    pub(crate) fn forward_keys(&mut self, channel: ChannelId, ctx: &mut GuestContext<'_, '_>) {
        if !self.is_open {
            return;
        }

        let size = ctx.kernel.terminal_size(self.own);
        if let Some((columns, rows)) = size.filter(|_| size != self.size) {
            self.size = size;
            self.send(RemoteInput::Resize { columns, rows }, channel, ctx);
        }

        let process = ctx.kernel.sandbox.processes.get(&ctx.host);
        let Some(&stdin) = process.and_then(|process| process.descriptors.get(&0)) else { return };
        while let Ok(ReadOutcome::Bytes(bytes)) = ctx.kernel.read(stdin, 4_096) {
            self.send(RemoteInput::Bytes(bytes), channel, ctx);
        }
    }

    fn send(&self, input: RemoteInput, channel: ChannelId, ctx: &mut GuestContext<'_, '_>) {
        ctx.kernel.send_message(channel, Message::new(ToServer::Input { id: self.request, input }));
    }
}
