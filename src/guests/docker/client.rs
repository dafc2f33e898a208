//! The process of `docker` and `podman`: it sends its command to the daemon, and then passes on
//! input, output and signals.

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_guest_common::stdio::{self, LineReader};
use podlab_machine::cri::{ChannelId, Message, SignalOutcome};
use podlab_machine::fs::Errno;
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Step};
use podlab_machine::kernel::channel::Received;
use podlab_machine::kernel::descriptor::ReadOutcome;
use podlab_machine::kernel::process::WaitReason;
use podlab_machine::kernel::terminal::TerminalMode;
use podlab_machine::{LogStream, Signal, ready};

use crate::cli::{self, CommandLine, Verb};
use crate::protocol::{Attachment, Invocation, ToClient, ToDaemon};
use crate::tool::Tool;

/// Input is sent in pieces of this size.
const PIECE_BYTES: usize = 32 << 10;
/// Source: docker/cli, `cmd/docker/docker.go`, `forceExitAfter3TerminationSignals`.
const INTERRUPTS_MAX: u32 = 3;
const FORWARDED: [Signal; 6] =
    [Signal::Int, Signal::Term, Signal::Quit, Signal::Hup, Signal::Usr1, Signal::Usr2];

#[derive(Clone, Debug)]
pub(crate) struct Client {
    tool: Tool,
    channel: ChannelId,
    /// Until it is sent, which may have to wait for standard input.
    line: Option<CommandLine>,
    reader: LineReader,
    has_asked: bool,
    wake_at: Option<SimTime>,
    attachment: Attachment,
    is_raw: bool,
    /// The size that the container's terminal was given last.
    size: Option<(u16, u16)>,
    signals: Vec<Signal>,
    interrupts: u32,
}

impl Client {
    pub(crate) fn new(tool: Tool, context: &mut Context<'_, '_>) -> Result<Self, CommandError> {
        let parsed = cli::parse(tool, &context.argv[1..]);
        let line = parsed.map_err(|failure| (failure.code, failure.message()))?;

        let is_root = context.view().is_ok_and(|view| view.user == 0);
        if !is_root || !context.kernel.sandbox.is_login() {
            return Err((
                1,
                format!("podlab: {} runs only as root on the workstation", tool.name()),
            ));
        }

        Ok(Self {
            tool,
            channel: context.kernel.open_channel(context.host),
            line: Some(line),
            reader: LineReader::default(),
            has_asked: false,
            wake_at: None,
            attachment: Attachment::default(),
            is_raw: false,
            size: None,
            signals: Vec::new(),
            interrupts: 0,
        })
    }

    fn send(&self, message: ToDaemon, ctx: &mut GuestContext<'_, '_>) {
        ctx.kernel.send_message(self.channel, Message::new(message));
    }

    fn start(&mut self, line: CommandLine, ctx: &mut GuestContext<'_, '_>) -> Step {
        if let Some(question) = question(self.tool, &line) {
            if !std::mem::replace(&mut self.has_asked, true) {
                ctx.out.print(&format!("WARNING! This {question}.\n"));
                ctx.out.print("Are you sure you want to continue? [y/N] ");
                return Step::Again;
            }
            let answer = ready!(self.reader.next_line(ctx.host, ctx.kernel)).unwrap_or_default();
            if !answer.trim().eq_ignore_ascii_case("y") {
                return Step::exit(0);
            }
        }

        let reads_terminal = stdio::terminal(0, ctx.host, ctx.kernel).is_some();
        let takes_file = match line.verb {
            Verb::Load => !line.flags.input.is_given() && !reads_terminal,
            Verb::Build => line.flags.build.file.get() == Some("-") || line.operands == ["-"],
            _ => false,
        };
        let input = if takes_file {
            ready!(self.reader.read_to_end(ctx.host, ctx.kernel))
        } else {
            Vec::new()
        };

        let invocation = Invocation {
            tool: self.tool,
            typed: ctx.argv()[1..].join(" "),
            line,
            cwd: ctx.cwd(),
            env: ctx.env(),
            input,
            reads_terminal,
            writes_terminal: stdio::terminal(1, ctx.host, ctx.kernel).is_some(),
        };
        self.line = None;
        self.send(ToDaemon::Start(Arc::new(invocation)), ctx);
        Step::Again
    }

    fn obey(&mut self, message: &ToClient, ctx: &mut GuestContext<'_, '_>) -> Step {
        match message {
            ToClient::Output(LogStream::Stdout, bytes) => ctx.out.stdout.extend_from_slice(bytes),
            ToClient::Output(LogStream::Stderr, bytes) => ctx.out.stderr.extend_from_slice(bytes),
            ToClient::WakeAt(at) => self.wake_at = Some(*at),
            ToClient::Attach(attachment) => {
                self.attachment = *attachment;
                self.set_raw(attachment.sends_input && attachment.has_terminal, ctx);
            }
            ToClient::WriteFile { path, bytes } => {
                if let Err(error) = write_file(path, bytes, ctx) {
                    let failure = self.tool.error(&format!("write {path}: {}", error.go_message()));
                    ctx.out.eprintln(&failure.text);
                    return Step::exit(failure.code);
                }
            }
            ToClient::Exit(code) => {
                self.set_raw(false, ctx);
                return Step::exit(*code);
            }
        }
        Step::Again
    }

    /// While the container's terminal edits and echoes, the own one must not.
    fn set_raw(&mut self, is_raw: bool, ctx: &mut GuestContext<'_, '_>) {
        if std::mem::replace(&mut self.is_raw, is_raw) != is_raw
            && let Some(own) = stdio::terminal(0, ctx.host, ctx.kernel)
        {
            let mode = if is_raw { TerminalMode::Raw } else { TerminalMode::Lines };
            ctx.kernel.set_terminal_mode(own, mode, ctx.host);
        }
    }

    /// Tells the daemon what has happened here, and waits for more.
    fn report(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        if self.wake_at.take_if(|at| *at <= ctx.now()).is_some() {
            self.send(ToDaemon::Woken, ctx);
        }

        let own = stdio::terminal(1, ctx.host, ctx.kernel).filter(|_| self.attachment.has_terminal);
        let size = own.and_then(|own| ctx.kernel.terminal_size(own));
        if let Some((columns, rows)) = size.filter(|_| size != self.size) {
            self.size = size;
            self.send(ToDaemon::Resize { columns, rows }, ctx);
        }

        if self.attachment.sends_input { self.send_input(ctx) } else { Step::until(self.wake_at) }
    }

    fn send_input(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let process = ctx.kernel.sandbox.processes.get(&ctx.host);
        let stdin = process.and_then(|process| process.descriptors.get(&0)).copied();

        match stdin.map(|stdin| ctx.kernel.read(stdin, PIECE_BYTES)) {
            Some(Ok(ReadOutcome::Bytes(bytes))) => {
                // Sending costs time, or an endless input would stop the clock.
                let until = ctx.kernel.charge_cpu(ctx.host, bytes.len() as u64 / 16 + 1);
                self.send(ToDaemon::Input(bytes), ctx);
                until.map_or(Step::Again, |until| Step::until(Some(until)))
            }
            Some(Ok(ReadOutcome::WouldBlock(pipe))) => Step::Wait(WaitReason::Pipe(pipe), None),
            _ => {
                self.attachment.sends_input = false;
                self.send(ToDaemon::EndOfInput, ctx);
                Step::until(None)
            }
        }
    }
}

/// What `prune` warns of before it asks.
fn question(tool: Tool, line: &CommandLine) -> Option<&'static str> {
    Some(match line.verb {
        _ if line.flags.force => return None,
        Verb::ImagePrune if line.flags.all => tool.pick(
            "will remove all images without at least one container associated to them",
            "command removes all images without at least one container associated with them",
        ),
        Verb::ImagePrune => {
            tool.pick("will remove all dangling images", "command removes all dangling images")
        }
        Verb::ContainerPrune => tool
            .pick("will remove all stopped containers", "will remove all non running containers"),
        _ => return None,
    })
}

fn write_file(path: &str, bytes: &[u8], ctx: &mut GuestContext<'_, '_>) -> Result<(), Errno> {
    let path = ctx.absolute_path(path);
    ctx.view()?.truncate(&path)?;
    ctx.append(&path, bytes)
}

impl Guest for Client {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        if let Some(line) = self.line.clone() {
            return self.start(line, ctx);
        }

        for signal in std::mem::take(&mut self.signals) {
            self.send(ToDaemon::Signal(signal), ctx);
        }
        if self.tool == Tool::Docker && self.interrupts >= INTERRUPTS_MAX {
            ctx.out.eprintln("\ngot 3 SIGTERM/SIGINTs, forcefully exiting");
            return Step::exit(1);
        }

        match ctx.kernel.receive_message(self.channel) {
            Received::Message(message) => {
                self.obey(message.get().expect("the daemon sends nothing else"), ctx)
            }
            Received::Nothing => self.report(ctx),
            Received::Closed => {
                ctx.out.eprintln("podlab: too much output was left unread");
                Step::exit(1)
            }
        }
    }

    fn handles(&self, signal: Signal) -> Option<SignalOutcome> {
        let is_resize = signal == Signal::Winch && self.attachment.has_terminal;
        let is_forwarded = self.attachment.forwards_signals && FORWARDED.contains(&signal);
        (is_resize || is_forwarded).then_some(SignalOutcome::Handled)
    }

    fn on_signal(&mut self, signal: Signal) {
        if FORWARDED.contains(&signal) {
            self.signals.push(signal);
        }
        if matches!(signal, Signal::Int | Signal::Term) {
            self.interrupts += 1;
        }
    }
}
