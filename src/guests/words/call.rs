//! A word that asks the simulation around its machine, and prints the reply.

use podlab_engine::SimTime;
use podlab_machine::ExecId;
use podlab_machine::cri::{ChannelId, Message};
use podlab_machine::guest::{Context, Guest, GuestContext, Step};
use podlab_machine::kernel::channel::Received;
use podlab_machine::kernel::process::HostPid;
use podlab_machine::kernel::{Kernel, Sandbox};

use crate::word::Word;

#[derive(Clone, Debug)]
pub struct Request {
    pub word: Word,
    pub arguments: Vec<String>,
    /// The session from which the process descends; `None` for an orphan.
    pub session: Option<ExecId>,
}

#[derive(Clone, Debug)]
pub struct Reply {
    pub code: i32,
    /// For standard output if the code is 0, else for standard error.
    pub text: String,
}

#[derive(Clone, Debug)]
pub(crate) struct Call {
    channel: ChannelId,
    /// When it succeeds without a reply. `wait` asks only so that others know that it waits.
    until: Option<SimTime>,
}

impl Request {
    /// Sends a call on a new channel, on which the [`Reply`] will arrive.
    pub fn send(
        word: Word,
        arguments: Vec<String>,
        process: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> ChannelId {
        let session = session_of(process, kernel.sandbox);
        let channel = kernel.open_channel(process);
        kernel.send_message(channel, Message::new(Self { word, arguments, session }));
        channel
    }
}

/// The session from which a process descends; `None` for an orphan.
#[must_use]
pub fn session_of(process: HostPid, sandbox: &Sandbox) -> Option<ExecId> {
    let processes = &sandbox.processes;
    let mut ancestors =
        std::iter::successors(processes.get(&process), |process| processes.get(&process.parent?));
    ancestors.find_map(|process| process.exec)
}

impl Call {
    pub(crate) fn send(
        word: Word,
        arguments: Vec<String>,
        until: Option<SimTime>,
        context: &mut Context<'_, '_>,
    ) -> Self {
        Self { channel: Request::send(word, arguments, context.host, context.kernel), until }
    }
}

impl Guest for Call {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let message = match ctx.kernel.receive_message(self.channel) {
            Received::Message(message) => message,
            Received::Closed => return Step::exit(1),
            Received::Nothing if self.until.is_some_and(|until| until <= ctx.now()) => {
                return Step::exit(0);
            }
            Received::Nothing => return Step::until(self.until),
        };

        let Reply { code, text } = message.get().expect("a word is sent nothing else");
        if *code == 0 {
            ctx.out.print(text);
        } else {
            ctx.out.eprint(text);
        }
        Step::exit(*code)
    }
}
