//! The guest around an editor: it brings the keys, paints the grid, and runs shell commands.

use podlab_guest_common::stdio::{self, LineReader};
use podlab_machine::cri::SignalOutcome;
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Step};
use podlab_machine::kernel::process::ExitStatus;
use podlab_machine::kernel::terminal::TerminalMode;
use podlab_machine::ready;
use podlab_machine::signal::Signal;

use crate::child::Child;
use crate::disk::Disk;
use crate::editor::{Editor, Request, ShellCommand};
use crate::key::{ENTER, Key};
use crate::nano::{self, Nano};
use crate::session::{CLEAR_ROW, Session, is_terminal};
use crate::text::TEXT_MAX;
use crate::vim::{self, PRESS_ENTER, Vim};

/// The work of an editor that takes a microsecond of the simulated processor. Less than
/// `FREE_WORK` costs nothing, so that typing is answered while the simulation is paused.
const WORK_PER_MICROSECOND: u64 = 100;
const FREE_WORK: u64 = 10_000_000;

#[derive(Clone, Debug)]
pub(crate) struct EditorGuest {
    program: Program,
    session: Session,
    /// What standard input has brought, for `vim -`.
    input: LineReader,
    shell: Option<Shell>,
    uncharged_work: u64,
    fatal_signal: Option<Signal>,
}

#[derive(Clone, Debug)]
enum Program {
    StartingVim(vim::Arguments),
    StartingNano(nano::Arguments),
    Vim(Box<Vim>),
    Nano(Box<Nano>),
}

#[derive(Clone, Debug)]
enum Shell {
    Running {
        child: Child,
        is_captured: bool,
    },
    /// Its output stays on the screen until a key is pressed.
    Ended,
}

impl Program {
    fn editor(&mut self) -> &mut dyn Editor {
        match self {
            Self::Vim(vim) => &mut **vim,
            Self::Nano(nano) => &mut **nano,
            Self::StartingVim(_) | Self::StartingNano(_) => unreachable!("the editor has started"),
        }
    }
}

impl EditorGuest {
    pub(crate) fn vim(context: &Context<'_, '_>) -> Result<Self, CommandError> {
        let arguments = vim::Arguments::parse(context.name(), &context.argv[1..])?;
        Ok(Self::new(Program::StartingVim(arguments), context))
    }

    pub(crate) fn nano(context: &Context<'_, '_>) -> Result<Self, CommandError> {
        Ok(Self::new(Program::StartingNano(nano::Arguments::parse(&context.argv[1..])?), context))
    }

    fn new(program: Program, context: &Context<'_, '_>) -> Self {
        let session = Session::new(stdio::terminal(1, context.host, context.kernel));
        Self {
            program,
            session,
            input: LineReader::default(),
            shell: None,
            uncharged_work: 0,
            fatal_signal: None,
        }
    }

    /// Opens the file, if that has not happened yet.
    fn start(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<(), Step> {
        let size = self.session.size(ctx);
        let (reads_input, complaint) = match &self.program {
            Program::Vim(_) | Program::Nano(_) => return Ok(()),
            Program::StartingVim(arguments) if self.session.has_terminal() => (
                arguments.reads_input,
                "Vim: Warning: Input is not from a terminal\nVim: Error reading input, exiting...",
            ),
            Program::StartingVim(arguments) => (
                arguments.reads_input,
                "Vim: Warning: Output is not to a terminal\nVim: Error reading input, exiting...",
            ),
            Program::StartingNano(arguments) => {
                (arguments.reads_input(), "Standard input is not a terminal")
            }
        };

        let input =
            if reads_input { Some(self.input.read_to_end(ctx.host, ctx.kernel)?) } else { None };
        self.program = match &self.program {
            Program::StartingVim(it) => {
                Program::Vim(Box::new(Vim::start(it, input.as_deref(), size, &mut Disk(ctx))))
            }
            Program::StartingNano(it) => {
                Program::Nano(Box::new(Nano::start(it, input.as_deref(), size, &mut Disk(ctx))))
            }
            Program::Vim(_) | Program::Nano(_) => unreachable!("it has not started"),
        };

        // `vim -c wq` needs no terminal.
        self.follow_request(ctx)?;
        if !self.session.has_terminal() || !reads_input && !is_terminal(0, ctx) {
            ctx.out.eprintln(complaint);
            ctx.out.eprintln(
                "podlab: an editor needs a terminal, as with `kubectl exec -it` or `ssh -t`",
            );
            return Err(Step::exit(1));
        }
        if self.shell.is_none() {
            self.take_screen(ctx);
        }
        Ok(())
    }

    fn take_screen(&mut self, ctx: &mut GuestContext<'_, '_>) {
        self.session.set_mode(TerminalMode::Raw, ctx);
        self.session.enter_alternate_screen(ctx);
    }

    fn follow_request(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<(), Step> {
        match self.program.editor().take_request() {
            Some(Request::Exit(code)) => {
                self.session.leave(ctx);
                return Err(Step::exit(code));
            }
            Some(Request::Redraw) => self.session.forget_screen(),
            Some(Request::Suspend) => self.session.suspend(ctx)?,
            Some(Request::Shell(command)) => self.start_shell(command, ctx),
            None => {}
        }
        Ok(())
    }

    fn start_shell(&mut self, command: ShellCommand, ctx: &mut GuestContext<'_, '_>) {
        let ShellCommand { text, input, is_captured } = command;
        if is_captured {
            // The command can be interrupted, and what is typed meanwhile waits for the editor.
            self.session.set_mode(TerminalMode::Keys, ctx);
        } else {
            self.session.leave(ctx);
            ctx.out.print("\n");
        }

        let shell = ctx.env().get("SHELL").map_or("bash", String::as_str).to_owned();
        let input = input.or(is_captured.then(Vec::new));
        match Child::start(
            &[shell, "-c".to_owned(), text],
            input,
            is_captured.then_some(TEXT_MAX),
            ctx,
        ) {
            Ok(child) => self.shell = Some(Shell::Running { child, is_captured }),
            Err(_) => {
                self.program.editor().shell_ended(&[], 127);
                self.take_screen(ctx);
            }
        }
    }

    fn wait_for_shell(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<(), Step> {
        if let Some(Shell::Running { child, is_captured }) = &mut self.shell {
            let code = child.poll(ctx)?;
            self.program.editor().shell_ended(&child.output, code);
            self.session.set_mode(TerminalMode::Raw, ctx);

            self.shell = (!*is_captured).then_some(Shell::Ended);
            if self.shell.is_some() {
                let status =
                    if code == 0 { String::new() } else { format!("\nshell returned {code}\n") };
                ctx.out.print(&format!("{status}\n{PRESS_ENTER}"));
            }
        }

        if self.shell.is_some() {
            let key = self.session.next_key(ctx).ok_or_else(|| self.wait(ctx))?;
            self.shell = None;
            ctx.out.print(CLEAR_ROW);
            self.session.enter_alternate_screen(ctx);
            if !matches!(key, ENTER | Key::Char(' ')) {
                self.program.editor().press(key, &mut Disk(ctx));
            }
        }
        Ok(())
    }

    fn wait(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        if !self.session.has_hung_up() {
            return self.session.wait_for_key();
        }
        self.session.leave(ctx);
        Step::exit(1)
    }
}

impl Guest for EditorGuest {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        if let Some(signal) = self.fatal_signal {
            self.session.leave(ctx);
            return Step::Exit(ExitStatus::Signal(signal));
        }
        ready!(self.session.follow_job_control(ctx));
        ready!(self.start(ctx));
        self.program.editor().resize(self.session.size(ctx));

        loop {
            ready!(self.wait_for_shell(ctx));
            let Some(key) = self.session.next_key(ctx) else { break };
            self.program.editor().press(key, &mut Disk(ctx));
            ready!(self.follow_request(ctx));

            self.uncharged_work += self.program.editor().take_work();
            if self.uncharged_work > FREE_WORK {
                let micros = std::mem::take(&mut self.uncharged_work) / WORK_PER_MICROSECOND;
                if let Some(until) = ctx.kernel.charge_cpu(ctx.host, micros) {
                    return Step::until(Some(until));
                }
            }
        }

        self.uncharged_work = 0;
        self.session.paint(self.program.editor().draw(), ctx);
        self.wait(ctx)
    }

    fn handles(&self, signal: Signal) -> Option<SignalOutcome> {
        let has_started = matches!(self.program, Program::Vim(_) | Program::Nano(_));
        let is_known = matches!(
            signal,
            Signal::Winch | Signal::Int | Signal::Quit | Signal::Term | Signal::Hup | Signal::Tstp
        );
        (has_started && is_known).then_some(SignalOutcome::Handled)
    }

    fn on_signal(&mut self, signal: Signal) {
        match signal {
            Signal::Term | Signal::Hup => self.fatal_signal = Some(signal),
            Signal::Tstp => self.session.ask_to_stop(),
            Signal::Winch => self.session.forget_screen(),
            _ => {}
        }
    }

    fn held_bytes(&self) -> u64 {
        match &self.program {
            Program::Vim(vim) => vim.held_bytes(),
            Program::Nano(nano) => nano.held_bytes(),
            Program::StartingVim(_) | Program::StartingNano(_) => 0,
        }
    }
}
