//! A word that asks the simulation around its machine, and prints the reply.

use podlab_engine::SimTime;
use podlab_machine::ExecId;
use podlab_machine::cri::{ChannelId, Message};
use podlab_machine::guest::{Context, Guest, GuestContext, Step};
use podlab_machine::kernel::channel::Received;

use crate::word::{DOCS, Word};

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

impl Call {
    pub(crate) fn send(word: Word, until: Option<SimTime>, context: &mut Context<'_, '_>) -> Self {
        let processes = &context.kernel.sandbox.processes;
        let own = processes.get(&context.host);
        let mut ancestors = std::iter::successors(own, |process| processes.get(&process.parent?));
        let session = ancestors.find_map(|process| process.exec);

        let name = (context.name() == DOCS).then(|| DOCS.to_owned());
        let arguments = name.into_iter().chain(context.argv[1..].iter().cloned()).collect();

        let request = Request { word, arguments, session };
        let channel = context.kernel.open_channel(context.host);
        context.kernel.send_message(channel, Message::new(request));
        Self { channel, until }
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
