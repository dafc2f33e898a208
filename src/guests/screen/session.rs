//! A program's hold on the terminal of its standard output: mode, keys and painting.

use podlab_guest_common::stdio;
use podlab_machine::guest::{Context, GuestContext, Step};
use podlab_machine::kernel::descriptor::{OpenId, PipeId, ReadOutcome};
use podlab_machine::kernel::job_control::Stop;
use podlab_machine::kernel::process::WaitReason;
use podlab_machine::kernel::terminal::TerminalMode;

use crate::grid::{Grid, Size};
use crate::key::{Decoder, Key};

/// Source: "XTerm Control Sequences", modes 1049 and 2004.
const ALTERNATE_SCREEN: [&str; 2] = ["\x1b[?1049h\x1b[?2004h", "\x1b[?2004l\x1b[?1049l"];
/// Takes the cursor to the start of its row, and empties that.
pub(crate) const CLEAR_ROW: &str = "\r\x1b[K";

#[derive(Clone, Debug)]
pub(crate) struct Session {
    /// `None` if the output is a file or a pipe, where no key ever comes.
    terminal: Option<PipeId>,
    decoder: Decoder,
    shown: Option<Grid>,
    is_on_alternate_screen: bool,
    has_hung_up: bool,
    mode: TerminalMode,
    /// Whether `SIGTSTP` has come.
    is_asked_to_stop: bool,
    /// How to take the terminal again, after it was given up for a stop.
    suspended: Option<Hold>,
}

#[derive(Clone, Copy, Debug)]
struct Hold {
    mode: TerminalMode,
    is_on_alternate_screen: bool,
}

pub(crate) fn descriptor(number: i32, ctx: &GuestContext<'_, '_>) -> Option<OpenId> {
    ctx.kernel.sandbox.processes.get(&ctx.host)?.descriptors.get(&number).copied()
}

pub(crate) fn is_terminal(number: i32, ctx: &GuestContext<'_, '_>) -> bool {
    stdio::terminal(number, ctx.host, ctx.kernel).is_some()
}

impl Session {
    /// Keys are read from the terminal of the output, so that the input may be a pipe.
    pub(crate) fn new(terminal: Option<PipeId>) -> Self {
        Self {
            terminal,
            decoder: Decoder::default(),
            shown: None,
            is_on_alternate_screen: false,
            has_hung_up: false,
            mode: TerminalMode::Lines,
            is_asked_to_stop: false,
            suspended: None,
        }
    }

    pub(crate) fn has_terminal(&self) -> bool {
        self.terminal.is_some()
    }

    pub(crate) fn has_hung_up(&self) -> bool {
        self.has_hung_up
    }

    pub(crate) fn size(&self, ctx: &GuestContext<'_, '_>) -> Size {
        let (columns, rows) =
            self.terminal.and_then(|id| ctx.kernel.terminal_size(id)).unwrap_or((0, 0));
        Size::new(columns, rows)
    }

    /// The size of the terminal of a program that is starting.
    pub(crate) fn size_of(context: &Context<'_, '_>) -> Size {
        let terminal = stdio::terminal(1, context.host, context.kernel);
        let (columns, rows) =
            terminal.and_then(|id| context.kernel.terminal_size(id)).unwrap_or((0, 0));
        Size::new(columns, rows)
    }

    pub(crate) fn set_mode(&mut self, mode: TerminalMode, ctx: &mut GuestContext<'_, '_>) {
        self.mode = mode;
        if let Some(terminal) = self.terminal {
            ctx.kernel.set_terminal_mode(terminal, mode, ctx.host);
        }
    }

    pub(crate) fn enter_alternate_screen(&mut self, ctx: &mut GuestContext<'_, '_>) {
        if !std::mem::replace(&mut self.is_on_alternate_screen, true) {
            ctx.out.print(ALTERNATE_SCREEN[0]);
        }
    }

    /// Gives the terminal back as it was, with the keys that were meant for the next program.
    pub(crate) fn leave(&mut self, ctx: &mut GuestContext<'_, '_>) {
        if std::mem::take(&mut self.is_on_alternate_screen) {
            ctx.out.print(ALTERNATE_SCREEN[1]);
        }
        self.shown = None;

        // The echo of those keys has to come after the program's last output.
        let Some(open) = descriptor(1, ctx).filter(|_| self.has_terminal()) else { return };
        let _hung_up = ctx.kernel.write(open, &std::mem::take(&mut ctx.out.stdout));
        ctx.kernel.unread(open, &self.decoder.take_rest());
        self.set_mode(TerminalMode::Lines, ctx);
    }

    /// Notes `SIGTSTP`, on which [`Self::follow_job_control`] acts.
    pub(crate) fn ask_to_stop(&mut self) {
        self.is_asked_to_stop = true;
    }

    /// Begins each step: stops if that was asked for or if it is in the background, and takes the
    /// terminal again after `fg`.
    pub(crate) fn follow_job_control(
        &mut self,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), Step> {
        if std::mem::take(&mut self.is_asked_to_stop) {
            self.leave_for_a_while(ctx);
            ctx.kernel.stop_process(ctx.host, Stop::Key);
            return Err(self.wait_for_key());
        }

        let Some(terminal) = self.terminal else { return Ok(()) };
        if ctx.kernel.stop_in_background(terminal, ctx.host, Stop::Output) {
            return Err(self.wait_for_key());
        }
        if let Some(hold) = self.suspended.take() {
            self.set_mode(hold.mode, ctx);
            if hold.is_on_alternate_screen {
                self.enter_alternate_screen(ctx);
            }
        }
        Ok(())
    }

    /// Stops the whole job, for a program that reads Ctrl-Z as a key. Without job control nothing
    /// could continue it, so nothing happens.
    pub(crate) fn suspend(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<(), Step> {
        if !self.terminal.is_some_and(|terminal| ctx.kernel.can_suspend(terminal)) {
            return Ok(());
        }
        self.leave_for_a_while(ctx);
        ctx.kernel.suspend_group(ctx.host);
        Err(self.wait_for_key())
    }

    fn leave_for_a_while(&mut self, ctx: &mut GuestContext<'_, '_>) {
        let hold = Hold { mode: self.mode, is_on_alternate_screen: self.is_on_alternate_screen };
        self.suspended.get_or_insert(hold);
        self.leave(ctx);
    }

    pub(crate) fn next_key(&mut self, ctx: &mut GuestContext<'_, '_>) -> Option<Key> {
        let open = descriptor(1, ctx).filter(|_| self.has_terminal())?;
        // All that has arrived is read first, lest a sequence be cut after its escape.
        loop {
            match ctx.kernel.read(open, usize::MAX) {
                Ok(ReadOutcome::Bytes(bytes)) => self.decoder.push(&bytes),
                Ok(ReadOutcome::WouldBlock(_)) => return self.decoder.next_key(),
                _ => {
                    let key = self.decoder.next_key();
                    self.has_hung_up = key.is_none();
                    return key;
                }
            }
        }
    }

    pub(crate) fn wait_for_key(&self) -> Step {
        Step::Wait(self.terminal.map_or(WaitReason::Time, WaitReason::Pipe), None)
    }

    pub(crate) fn paint(&mut self, grid: Grid, ctx: &mut GuestContext<'_, '_>) {
        ctx.out.print(&grid.changes(self.shown.as_ref()));
        self.shown = Some(grid);
    }

    pub(crate) fn has_painted(&self) -> bool {
        self.shown.is_some()
    }

    /// The next painting is a whole one.
    pub(crate) fn forget_screen(&mut self) {
        self.shown = None;
    }
}
