//! The process of kubectl or helm: it runs an [`Invocation`] and carries out its steps.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_apiserver::{Subresource, Verb};
use podlab_engine::SimTime;
use podlab_guest_common::stdio::{self, OutputQueue};
use podlab_kubectl::connection::{FromServer, ToServer};
use podlab_kubectl::system::SystemCall;
use podlab_kubectl::{Defaults, Invocation, Reply, StreamName, Workspace, words};
use podlab_machine::cri::{ChannelId, HttpRequest, Message, SignalOutcome, SocketId};
use podlab_machine::fs::content::TooLarge;
use podlab_machine::guest::{self, Context, Guest, GuestContext, Step};
use podlab_machine::kernel::channel::Received;
use podlab_machine::kernel::process::WaitReason;
use podlab_machine::ready;
use podlab_machine::signal::Signal;

use crate::helm::Helm;
use crate::inputs::Inputs;
use crate::stream::{Progress, Stream};
use crate::system::System;
use crate::workspace::WorkspaceReader;
use crate::{config, files};

#[derive(Clone, Debug)]
pub(crate) struct Client {
    program: Program,
    /// The arguments, as a shell would have to write them.
    line: String,
    channel: ChannelId,
    stage: Stage,
    inputs: Inputs,
    /// The steps that the invocation has asked for and that have not been carried out.
    steps: VecDeque<podlab_kubectl::Step>,
    output: OutputQueue,
    last_error: String,
    /// When each timer of the invocation expires.
    timers: Vec<(u64, SimTime)>,
    system: System,
    stream: Option<Stream>,
    handler: SignalHandler,
    /// The exit code that a signal has brought about.
    stopped_with: Option<i32>,
}

/// What the real kubectl does with signals depends on what it waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum SignalHandler {
    None,
    /// It exits with 1. Source: `kubectl/pkg/util/interrupt`.
    Interrupt,
    /// Ctrl-C is the normal end.
    PortForward,
}

#[derive(Clone, Debug)]
enum Program {
    Kubectl,
    Helm(Box<Helm>),
}

#[derive(Clone, Debug)]
enum Stage {
    ReadingInput,
    Connecting,
    ReadingFiles(Box<WorkspaceReader>, Box<Defaults>),
    Running(Box<Invocation>),
}

impl Client {
    pub(crate) fn kubectl(context: &mut Context<'_, '_>) -> Self {
        Self::new(Program::Kubectl, context)
    }

    pub(crate) fn helm(context: &mut Context<'_, '_>) -> Self {
        Self::new(Program::Helm(Box::new(Helm::new(context))), context)
    }

    fn new(program: Program, context: &mut Context<'_, '_>) -> Self {
        let words: Vec<String> = context.argv[1..].iter().map(|word| words::quoted(word)).collect();
        let line = words.join(" ");
        let inputs = match &program {
            Program::Kubectl => Inputs::named_in(&line, &context.argv[1..]),
            Program::Helm(helm) => Inputs::among(helm.possible_paths()),
        };

        Self {
            program,
            line,
            inputs,
            channel: context.kernel.open_channel(context.host),
            stage: Stage::ReadingInput,
            steps: VecDeque::new(),
            output: OutputQueue::default(),
            last_error: String::new(),
            timers: Vec::new(),
            system: System::default(),
            stream: None,
            handler: SignalHandler::None,
            stopped_with: None,
        }
    }

    fn send(&self, message: ToServer, ctx: &mut GuestContext<'_, '_>) {
        ctx.kernel.send_message(self.channel, Message::new(message));
    }

    /// Reads the pipes that the command names to their ends, and connects.
    fn connect(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<(), Step> {
        let Stage::ReadingInput = self.stage else { return Ok(()) };
        self.inputs.read(ctx)?;

        let program = match &self.program {
            Program::Kubectl => "kubectl",
            Program::Helm(_) => "helm",
        };
        self.stage = Stage::Connecting;
        self.send(ToServer::Connect { program, line: self.line.clone() }, ctx);
        Ok(())
    }

    fn start(&mut self, defaults: Defaults, ctx: &mut GuestContext<'_, '_>) {
        let Stage::Connecting = self.stage else { return };
        let inputs = std::mem::take(&mut self.inputs);

        let kubeconfig = match &self.program {
            Program::Kubectl => config::for_kubectl(&self.line, &inputs, ctx),
            Program::Helm(helm) => config::for_helm(&helm.overrides(ctx), &inputs, ctx),
        };
        let defaults = config::apply(kubeconfig, defaults, self.channel, ctx);

        self.stage = match &mut self.program {
            Program::Kubectl => {
                let reader = WorkspaceReader::new(&self.line, inputs, ctx);
                Stage::ReadingFiles(Box::new(reader), Box::new(defaults))
            }
            Program::Helm(helm) => {
                helm.inputs = Arc::new(inputs);
                let mut invocation =
                    Invocation::new(self.line.as_str(), Workspace::default(), defaults);
                self.steps.extend(helm.run(&mut invocation, None, ctx));
                Stage::Running(Box::new(invocation))
            }
        };
    }

    fn start_kubectl(
        &mut self,
        workspace: Result<Workspace, TooLarge>,
        defaults: Defaults,
        ctx: &GuestContext<'_, '_>,
    ) {
        let workspace = match workspace {
            Ok(workspace) => workspace,
            Err(refusal) => return self.steps.extend(refusal_steps(&refusal)),
        };

        let line = format!("kubectl {}", self.line);
        let mut invocation = Invocation::new(line, workspace, defaults).in_process();
        if stdio::terminal(1, ctx.host, ctx.kernel).is_none() {
            invocation.redirect_output();
        }
        self.steps.extend(invocation.start(ctx.now()));
        self.stage = Stage::Running(Box::new(invocation));
    }

    fn on_reply(&mut self, reply: Reply, ctx: &mut GuestContext<'_, '_>) {
        let for_verb = match &mut self.stream {
            Some(stream) => stream.take(reply),
            None => Some(reply),
        };
        if let Some(reply) = for_verb {
            self.resume(reply, ctx);
        }
    }

    fn resume(&mut self, reply: Reply, ctx: &mut GuestContext<'_, '_>) {
        let Stage::Running(invocation) = &mut self.stage else { return };
        self.steps.extend(match &mut self.program {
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
            Asked::Output { stream: StreamName::Stderr, text } => {
                self.last_error.clone_from(&text);
                self.output.eprint(text);
            }
            Asked::Request { id, request } => {
                if let Program::Kubectl = self.program {
                    self.handler = match (request.verb, request.subresource) {
                        (_, Subresource::PortForward) => SignalHandler::PortForward,
                        (Verb::Watch, _) | (_, Subresource::Log) => SignalHandler::Interrupt,
                        _ => SignalHandler::None,
                    };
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
            Asked::System { call: SystemCall::Join { request, input }, .. } => {
                self.stream = Some(Stream::new(request, self.channel, input));
            }
            Asked::System { id, call: SystemCall::Tunnel(tunnel) } => {
                self.send(ToServer::Tunnel { id, tunnel }, ctx)
            }
            Asked::System { id, call } => self.system.call(id, call, ctx),
            Asked::Write { file, text } => {
                let bytes = podlab_kubectl::file_content::bytes(&text);
                files::write(&file, &bytes, ctx).map_err(|error| {
                    fail(&format!("open {file}: {}", error.to_string().to_lowercase()), ctx)
                })?;
            }
            Asked::Edit { .. } => unreachable!("a process starts its editor itself"),
            Asked::Exit { code } => {
                let error = std::mem::take(&mut self.last_error);
                self.send(ToServer::Exit { code, error }, ctx);
                return Err(Step::exit(code));
            }
        }
        Ok(())
    }

    /// Gives the invocation the next thing that has happened. An error says what to wait for.
    fn advance(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<(), Step> {
        if let Stage::ReadingFiles(reader, defaults) = &mut self.stage {
            let workspace = reader.read(ctx)?;
            let defaults = (**defaults).clone();
            self.start_kubectl(workspace, defaults, ctx);
            return Ok(());
        }

        if let (Program::Helm(helm), Stage::Running(invocation)) =
            (&mut self.program, &mut self.stage)
            && helm.awaits_download()
        {
            let steps = helm.run_after_download(invocation, ctx);
            self.steps.extend(steps.ok_or(Step::until(None))?);
            return Ok(());
        }

        if let Some(reply) = self.system.poll(ctx)? {
            self.resume(reply, ctx);
            return Ok(());
        }

        match ctx.kernel.receive_message(self.channel) {
            Received::Message(message) => {
                match message.get::<FromServer>().expect("the API sends nothing else").clone() {
                    FromServer::Connected(defaults) => self.start(defaults, ctx),
                    FromServer::Reply(reply) => self.on_reply(reply, ctx),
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

        let reason = match self.stream.as_mut().map(|stream| stream.pump(ctx)).transpose()? {
            Some(Progress::Ended(last)) => {
                self.stream = None;
                self.resume(last, ctx);
                return Ok(());
            }
            Some(Progress::Waiting(reason)) => reason,
            None => WaitReason::Time,
        };
        Err(Step::Wait(reason, self.timers.iter().map(|(_, at)| *at).min()))
    }

    /// The exit code after a signal that kubectl catches.
    fn exit_code_after(&self, signal: Signal) -> Option<i32> {
        let guards_terminal =
            self.system.has_child() || self.stream.as_ref().is_some_and(Stream::is_raw);

        match (if guards_terminal { SignalHandler::Interrupt } else { self.handler }, signal) {
            (SignalHandler::PortForward, Signal::Int) => Some(0),
            (SignalHandler::Interrupt, Signal::Hup | Signal::Int | Signal::Term | Signal::Quit) => {
                Some(1)
            }
            _ => None,
        }
    }
}

impl Guest for Client {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        if let Some(code) = self.stopped_with {
            return Step::exit(code);
        }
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

    fn handles(&self, signal: Signal) -> Option<SignalOutcome> {
        // A new size of the terminal is passed on in the next step.
        let is_resize = signal == Signal::Winch && self.stream.is_some();
        (is_resize || self.exit_code_after(signal).is_some()).then_some(SignalOutcome::Handled)
    }

    fn on_signal(&mut self, signal: Signal) {
        self.stopped_with = self.stopped_with.or(self.exit_code_after(signal));
    }

    fn serve(
        &mut self,
        socket: SocketId,
        request: &HttpRequest,
        _: &mut GuestContext<'_, '_>,
    ) -> guest::Reply {
        self.system.accept(socket, request);
        None
    }

    fn held_bytes(&self) -> u64 {
        match &self.stage {
            Stage::ReadingFiles(reader, _) => reader.held_bytes(),
            _ => self.stream.as_ref().map_or(0, Stream::held_bytes),
        }
    }
}

/// How a command ends that has met files that podlab does not read.
pub(crate) fn refusal_steps(refusal: &TooLarge) -> Vec<podlab_kubectl::Step> {
    let text = format!("podlab: {refusal}\n");
    vec![
        podlab_kubectl::Step::Output { stream: StreamName::Stderr, text },
        podlab_kubectl::Step::Exit { code: 1 },
    ]
}

fn fail(message: &str, ctx: &mut GuestContext<'_, '_>) -> Step {
    ctx.out.eprintln(&format!("error: {message}"));
    Step::exit(1)
}
