//! The process of kubectl or helm: it runs an [`Invocation`] and carries out its steps.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_apiserver::Body;
use podlab_engine::SimTime;
use podlab_guest_common::stdio::{self, LineReader, OutputQueue};
use podlab_kubectl::connection::{FromServer, ToServer};
use podlab_kubectl::{Defaults, Invocation, Reply, StreamName, Workspace, words};
use podlab_machine::cri::{ChannelId, Message};
use podlab_machine::guest::{Context, Guest, GuestContext, Step};
use podlab_machine::kernel::channel::Received;
use podlab_machine::ready;

use crate::editor::Editor;
use crate::helm::Helm;
use crate::remote_terminal::RemoteTerminal;
use crate::{config, files};

#[derive(Clone, Debug)]
pub(crate) struct Client {
    program: Program,
    /// The arguments, as a shell would have to write them.
    line: String,
    channel: ChannelId,
    stage: Stage,
    /// The steps that the invocation has asked for and that have not been carried out.
    steps: VecDeque<podlab_kubectl::Step>,
    output: OutputQueue,
    /// When each timer of the invocation expires.
    timers: Vec<(u64, SimTime)>,
    editor: Option<Editor>,
    terminal: Option<RemoteTerminal>,
}

#[derive(Clone, Debug)]
enum Program {
    Kubectl,
    Helm(Helm),
}

#[derive(Clone, Debug)]
enum Stage {
    ReadingInput(LineReader),
    /// With the standard input, if the command reads it.
    Connecting(Option<Vec<u8>>),
    Running(Box<Invocation>),
}

impl Client {
    pub(crate) fn kubectl(context: &mut Context<'_, '_>) -> Self {
        Self::new(Program::Kubectl, context)
    }

    pub(crate) fn helm(context: &mut Context<'_, '_>) -> Self {
        Self::new(Program::Helm(Helm::new(context)), context)
    }

    fn new(program: Program, context: &mut Context<'_, '_>) -> Self {
        let words: Vec<String> = context.argv[1..].iter().map(|word| words::quoted(word)).collect();
        Self {
            program,
            line: words.join(" "),
            channel: context.kernel.open_channel(context.host),
            stage: Stage::ReadingInput(LineReader::default()),
            steps: VecDeque::new(),
            output: OutputQueue::default(),
            timers: Vec::new(),
            editor: None,
            terminal: None,
        }
    }

    fn send(&self, message: ToServer, ctx: &mut GuestContext<'_, '_>) {
        ctx.kernel.send_message(self.channel, Message::new(message));
    }

    /// Reads standard input to its end if the command needs it, and connects.
    fn connect(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<(), Step> {
        let Stage::ReadingInput(reader) = &mut self.stage else { return Ok(()) };

        let (program, reads_input) = match &self.program {
            Program::Kubectl => ("kubectl", files::reads_input(&self.line, ctx)),
            Program::Helm(helm) => ("helm", helm.reads_input()),
        };
        let input = reads_input.then(|| reader.read_to_end(ctx.host, ctx.kernel)).transpose()?;

        self.stage = Stage::Connecting(input);
        self.send(ToServer::Connect { program, line: self.line.clone() }, ctx);
        Ok(())
    }

    fn start(&mut self, defaults: Defaults, ctx: &mut GuestContext<'_, '_>) {
        let Stage::Connecting(input) = &mut self.stage else { return };
        let input = input.take();

        let kubeconfig = match &self.program {
            Program::Kubectl => config::for_kubectl(&self.line, ctx),
            Program::Helm(helm) => config::for_helm(&helm.overrides(ctx), ctx),
        };
        let defaults = config::apply(kubeconfig, defaults, self.channel, ctx);

        let mut invocation;
        match &mut self.program {
            Program::Kubectl => {
                let workspace = files::workspace(&self.line, input, ctx);
                invocation = Invocation::new(format!("kubectl {}", self.line), workspace, defaults);
                self.steps.extend(invocation.start(ctx.now()));
            }
            Program::Helm(helm) => {
                helm.input = Arc::from(input.unwrap_or_default());
                invocation = Invocation::new(self.line.as_str(), Workspace::default(), defaults);
                self.steps.extend(helm.run(&mut invocation, None, ctx));
            }
        }
        self.stage = Stage::Running(Box::new(invocation));
    }

    fn resume(&mut self, reply: Reply, ctx: &mut GuestContext<'_, '_>) {
        let Stage::Running(invocation) = &mut self.stage else { return };
        if let Some(terminal) = &mut self.terminal
            && !terminal.on_reply(&reply, ctx)
        {
            self.terminal = None;
        }

        self.steps.extend(match &self.program {
            Program::Kubectl => invocation.on(reply, ctx.now()),
            Program::Helm(helm) => helm.run(invocation, Some(reply), ctx),
        });
    }

    /// An error is the step that ends the process.
    fn carry_out(
        &mut self,
        step: podlab_kubectl::Step,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), Step> {
        use podlab_kubectl::Step as Asked;

        match step {
            Asked::Output { stream: StreamName::Stdout, text } => self.output.print(text),
            Asked::Output { stream: StreamName::Stderr, text } => self.output.eprint(text),
            Asked::Request { id, request } => {
                if let Body::Exec(options) | Body::Attach(options) = &request.body
                    && options.tty
                    && options.takes_stdin
                {
                    let own = stdio::terminal(0, ctx.host, ctx.kernel);
                    self.terminal = own.map(|own| RemoteTerminal::new(id, own));
                }
                self.send(ToServer::Request { id, request }, ctx);
            }
            Asked::Document { id, uri, credentials } => {
                self.send(ToServer::Document { id, uri, credentials }, ctx)
            }
            Asked::Cancel { id } => self.send(ToServer::Cancel { id }, ctx),
            Asked::Kubeconfig(changed) => {
                config::save(&changed, ctx).map_err(|error| fail(&error, ctx))?;
            }
            Asked::Timer { id, after } => self.timers.push((id, ctx.now() + after)),
            Asked::Edit { text } => {
                self.editor = Some(Editor::open(&text, ctx).map_err(|error| fail(&error, ctx))?);
            }
            Asked::Write { file, text } => {
                let bytes = podlab_kubectl::file_content::bytes(&text);
                files::write(&file, &bytes, ctx).map_err(|error| {
                    fail(&format!("open {file}: {}", error.to_string().to_lowercase()), ctx)
                })?;
            }
            Asked::Ssh { .. } => unreachable!("ssh is a program of its own"),
            Asked::Exit { code } => return Err(Step::exit(code)),
        }
        Ok(())
    }

    /// Gives the invocation the next thing that has happened. An error says what to wait for.
    fn advance(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<(), Step> {
        if let Some(editor) = &self.editor {
            let text = editor.poll(ctx)?.map_err(|error| fail(&error, ctx))?;
            self.editor = None;
            self.resume(Reply::Edited(Some(text)), ctx);
            return Ok(());
        }

        match ctx.kernel.receive_message(self.channel) {
            Received::Message(message) => {
                match message.get::<FromServer>().expect("the API sends nothing else").clone() {
                    FromServer::Connected(defaults) => self.start(defaults, ctx),
                    FromServer::Reply(reply) => self.resume(reply, ctx),
                }
                return Ok(());
            }
            Received::Closed => return Err(fail("unexpected EOF", ctx)),
            Received::Nothing => {}
        }

        if let Some(index) = self.timers.iter().position(|(_, at)| *at <= ctx.now()) {
            let (id, _) = self.timers.remove(index);
            self.resume(Reply::Timer { id }, ctx);
            return Ok(());
        }

        if let Some(terminal) = &mut self.terminal {
            terminal.forward_keys(self.channel, ctx);
        }
        Err(Step::until(self.timers.iter().map(|(_, at)| *at).min()))
    }
}

impl Guest for Client {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        ready!(self.connect(ctx));

        loop {
            // Nothing goes on until the output is written, so a full pipe holds the command back.
            self.output.flush(&mut ctx.out);
            if !ctx.out.is_empty() {
                return Step::Again;
            }

            match self.steps.pop_front() {
                Some(step) => ready!(self.carry_out(step, ctx)),
                None => ready!(self.advance(ctx)),
            }
        }
    }
}

fn fail(message: &str, ctx: &mut GuestContext<'_, '_>) -> Step {
    ctx.out.eprintln(&format!("error: {message}"));
    Step::exit(1)
}
