//! Channels, over which a process exchanges [messages](Message) with the simulation around its
//! machine.

use std::collections::VecDeque;

use podlab_engine::CauseId;

use super::process::HostPid;
use super::{Kernel, Sandbox};
use crate::cri::{ChannelId, ExecId, MachineEventKind, Message};

/// A process that leaves so many bytes unread loses its channel, as a client that does not read
/// loses its connection. podlab's own limit.
const UNREAD_BYTES_MAX: usize = 64 << 20;
/// What a message counts besides its data.
const MESSAGE_BYTES: usize = 256;

#[derive(Clone, Debug)]
pub struct Channel {
    process: HostPid,
    unread: VecDeque<Message>,
    unread_bytes: usize,
}

/// The process that has opened a channel.
#[must_use]
pub fn process_of(sandbox: &super::Sandbox, id: ChannelId) -> Option<&super::process::Process> {
    sandbox.processes.get(&sandbox.channels.get(&id)?.process)
}

#[derive(Clone, Debug)]
pub enum Received {
    Message(Message),
    /// The process is woken when one comes, whatever else it waits for.
    Nothing,
    Closed,
}

impl Sandbox {
    /// The session from which the process behind a channel descends; `None` for an orphan.
    #[must_use]
    pub fn session_of_channel(&self, id: ChannelId) -> Option<ExecId> {
        let own = self.processes.get(&self.channels.get(&id)?.process);
        let mut ancestors = std::iter::successors(own, |it| self.processes.get(&it.parent?));
        ancestors.find_map(|process| process.exec)
    }
}

impl Kernel<'_> {
    /// Opens a channel, which lasts until it is closed or the process exits.
    pub fn open_channel(&mut self, process: HostPid) -> ChannelId {
        let id = ChannelId(self.shared.allocate_id());
        self.sandbox
            .channels
            .insert(id, Channel { process, unread: VecDeque::new(), unread_bytes: 0 });
        id
    }

    /// A message to a closed channel is dropped.
    pub fn send_message(&mut self, id: ChannelId, message: Message) {
        let Some(channel) = self.sandbox.channels.get(&id) else { return };
        let cause = self.cause_of(channel.process);
        let sandbox = self.sandbox.id;
        self.emit(cause, MachineEventKind::ChannelMessage { channel: id, sandbox, message });
    }

    pub fn receive_message(&mut self, id: ChannelId) -> Received {
        let Some(channel) = self.sandbox.channels.get_mut(&id) else { return Received::Closed };
        let Some(message) = channel.unread.pop_front() else { return Received::Nothing };
        channel.unread_bytes -= MESSAGE_BYTES + message.size;
        Received::Message(message)
    }

    pub(crate) fn close_channel(&mut self, id: ChannelId, cause: CauseId) {
        if self.sandbox.channels.remove(&id).is_some() {
            let sandbox = self.sandbox.id;
            self.emit(cause, MachineEventKind::ChannelClosed { channel: id, sandbox });
        }
    }

    pub(super) fn close_channels_of(&mut self, process: HostPid, cause: CauseId) {
        let own = self.sandbox.channels.iter().filter(|(_, channel)| channel.process == process);
        let own: Vec<ChannelId> = own.map(|(id, _)| *id).collect();
        for id in own {
            self.close_channel(id, cause);
        }
    }

    /// Queues a message from outside, and wakes its receiver.
    pub(crate) fn deliver_message(&mut self, id: ChannelId, message: Message) {
        let Some(channel) = self.sandbox.channels.get_mut(&id) else { return };
        let process = channel.process;

        channel.unread_bytes += MESSAGE_BYTES + message.size;
        channel.unread.push_back(message);
        if channel.unread_bytes > UNREAD_BYTES_MAX {
            self.close_channel(id, CauseId::NONE);
        }
        self.sandbox.make_ready(process);
    }
}
