//! Lines for the workstation's shell, and its output as blocks.
//!
//! A screen reader gets neither prompts nor the echo of what was typed, and every line once.

use std::collections::VecDeque;

use podlab_app::locale::Locale;
use podlab_app::plain::block::Block;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::state::command_line;
use podlab_app::state::terminals::{Terminals, is_reading};
use podlab_app::{App, listing};
use podlab_engine::SortedSet;
use podlab_scenario::host::RunningHost;
use podlab_terminal::{Command, ShellState, Terminal};

use crate::editor::GuestEditor;

const SIZE: (u16, u16) = (80, 24);
const CTRL_C: &[u8] = b"\x03";
const CTRL_D: &[u8] = b"\x04";

#[derive(Default)]
pub(crate) struct Shell {
    /// Lines that wait for the running command to end.
    queue: VecDeque<String>,
    /// The number of the terminal that was printed last.
    tab: u8,
    /// The first line that is not printed completely, and how many of its bytes are.
    line: u64,
    bytes: usize,
    /// The number of the first command that has not been announced.
    next_command: u64,
    /// The lines at which something was typed.
    echoes: SortedSet<u64>,
    /// What the prompt of the shell looked like last.
    prompt: String,
    /// The last screen of a full-screen program.
    screen: String,
    /// How many bytes the terminal had got at the last poll.
    written: u64,
    /// The last command whose note has been looked for.
    noted: Option<Command>,
    editor: Option<GuestEditor>,
    /// The step on whose host the terminal is, in an exam with hosts.
    host: Option<usize>,
    /// How far the terminals of the other hosts are printed.
    other_hosts: Vec<Shell>,
}

/// Whether the next line belongs to something that has begun: a command of several lines, or a
/// program that reads.
pub(crate) fn takes_line(active: &ActiveSession) -> bool {
    let Some(terminal) = active.terminal() else { return false };
    let Some(command) = terminal.running() else {
        return terminal.shell_state() == ShellState::Continuation;
    };

    // A program on a node or in a container cannot be seen to read.
    let is_remote = command.has_got_keys && !command_line::is_endless(&command.line);
    is_reading(active) || is_remote
}

/// Whether the shell of a node or a container waits for a command.
pub(crate) fn is_at_login(active: &ActiveSession) -> bool {
    active.terminal().is_some_and(Terminal::is_at_prompt_of_program)
}

impl Shell {
    /// Types a line, or queues it; returns whether it has to wait for a command that may take long.
    pub(crate) fn enter(&mut self, active: &mut ActiveSession, line: &str) -> bool {
        active.session.look_at_present();
        if self.queue.is_empty() && takes_line(active) {
            self.type_line(active, line);
            return false;
        }

        // A command that never ends, such as `get pods -w`, gives way to the next one.
        let running = active.terminal().and_then(Terminal::running);
        let is_endless = running.is_some_and(|command| command_line::is_endless(&command.line));
        let has_to_wait = running.is_some() && !is_endless;
        if is_endless {
            active.session.type_keys(active.tab(), CTRL_C.to_vec());
        }

        self.queue.push_back(line.to_owned());
        self.type_queued(active);
        has_to_wait
    }

    /// `stop`: ends the running command, or drops the lines of one that is not complete.
    pub(crate) fn interrupt(&mut self, active: &mut ActiveSession) {
        self.queue.clear();
        let Some(terminal) = active.terminal().filter(|it| !it.is_free()) else { return };

        if terminal.is_at_prompt() {
            self.echoes.insert(terminal.cursor().line);
        }
        active.session.type_keys(active.tab(), CTRL_C.to_vec());
    }

    /// `undo`: what waited for the undone command must not run without it.
    pub(crate) fn drop_queue(&mut self) {
        self.queue.clear();
    }

    /// `eof`
    pub(crate) fn end_input(active: &mut ActiveSession) {
        active.session.type_keys(active.tab(), CTRL_D.to_vec());
    }

    /// One line at a time: the shell has to read it before its state tells anything.
    fn type_queued(&mut self, active: &mut ActiveSession) {
        if active.terminal().is_none() {
            active.session.resize_terminal(active.tab(), SIZE.0, SIZE.1);
        }

        let is_ready = active.terminal().is_some_and(Terminal::is_at_prompt) || is_reading(active);
        if let Some(line) = self.queue.pop_front_if(|_| is_ready) {
            self.type_line(active, &line);
        }
    }

    fn type_line(&mut self, active: &mut ActiveSession, line: &str) {
        podlab_app::update::shell::add_words(&mut active.session);
        let terminal = active.terminal().expect("it takes a line");
        if !terminal.is_full_screen() {
            let first = terminal.cursor().line;
            self.echoes.extend((first..).take(line.split('\n').count()));
        }

        // A tab is text here, and no key for completion.
        let text = line.replace(|key: char| key.is_control() && !matches!(key, '\t' | '\n'), "");
        let is_pasted = text.contains(['\t', '\n']) && terminal.modes().brackets_pastes;
        let keys = if is_pasted { format!("\x1b[200~{text}\x1b[201~\r") } else { text + "\r" };
        active.session.type_keys(active.tab(), keys.into_bytes());
    }

    pub(crate) fn follow_editor(&mut self, app: &mut App) {
        GuestEditor::follow(&mut self.editor, app);
    }

    /// What the terminal has printed since the last call.
    pub(crate) fn poll(&mut self, app: &mut App) -> Vec<Block> {
        self.follow_editor(app);
        let Some(active) = &mut app.active else { return Vec::new() };

        let mut blocks = self.new_output(active);
        blocks.extend(self.new_note(active, &app.locale));
        if !self.queue.is_empty() && !active.session.is_in_the_past() {
            self.type_queued(active);
            blocks.extend(self.new_output(active));
            blocks.extend(self.new_note(active, &app.locale));
        }
        blocks
    }

    /// What podlab says about a slip in a command that has just ended.
    fn new_note(&mut self, active: &mut ActiveSession, locale: &Locale) -> Option<Block> {
        let last = active.terminal()?.commands().back()?;
        let ended =
            Some(last).filter(|it| it.ending.is_some() && self.noted.as_ref() != Some(it))?.clone();
        active.refresh();

        let note = active.view().slip_notes.after(self.noted.insert(ended), locale);
        (!note.is_empty()).then(|| Block::Code(listing::as_text(&note)))
    }

    fn new_output(&mut self, active: &ActiveSession) -> Vec<Block> {
        let mut blocks = self.follow_to_host(active);
        blocks.extend(self.new_output_here(active));
        blocks
    }

    /// After `ssh HOST` or `exit`: prints the rest of the terminal that was left.
    fn follow_to_host(&mut self, active: &ActiveSession) -> Vec<Block> {
        let lesson = active.session.lesson();
        let host = lesson.visited_step();
        if host == self.host {
            return Vec::new();
        }

        // A rewind may have gone back to before the first login.
        let left = match self.host {
            Some(step) => lesson.host(step).map(RunningHost::cluster),
            None => Some(active.session.own_cluster()),
        };
        let terminal = left.and_then(|cluster| cluster.workstation().terminal(self.tab));
        let blocks = terminal.map(|it| self.complete_lines(it.screen())).unwrap_or_default();

        let mut other_hosts = std::mem::take(&mut self.other_hosts);
        let queue = std::mem::take(&mut self.queue);
        let known = other_hosts.iter().position(|other| other.host == host);
        let entered = known.map(|index| other_hosts.swap_remove(index)).unwrap_or_default();
        other_hosts.push(std::mem::take(self));
        *self = Self { queue, host, other_hosts, ..entered };
        blocks
    }

    fn new_output_here(&mut self, active: &ActiveSession) -> Vec<Block> {
        // A shell that has exited has said its last words too.
        let workstation = active.session.cluster().workstation();
        let Some(terminal) = workstation.terminal(active.tab()).map(|it| it.screen()) else {
            let Self { queue, host, other_hosts, .. } = std::mem::take(self);
            *self = Self { queue, host, other_hosts, ..Self::default() };
            return Vec::new();
        };

        if active.tab() != self.tab || terminal.written() < self.written {
            self.skip_to_end(active.tab(), terminal);
        }
        self.written = terminal.written();

        let mut blocks = self.complete_lines(terminal);
        if terminal.is_full_screen() {
            blocks.extend(self.new_screen(terminal));
        } else if is_reading(active) {
            // The question of a program, or the prompt of a node.
            let (text, _) = terminal.cursor_line();
            push_output(&mut blocks, text.get(self.bytes..).unwrap_or_default());
            self.bytes = text.len();
        } else if terminal.is_free() {
            self.prompt = terminal.cursor_line().0;
        }
        blocks
    }

    /// After a rewind, or in another terminal, only what comes from now on is new.
    fn skip_to_end(&mut self, tab: u8, terminal: &Terminal) {
        self.tab = tab;
        self.line = terminal.cursor().line;
        self.bytes = 0;
        self.next_command = terminal.commands().back().map_or(0, |last| last.number + 1);
        self.echoes.clear();
    }

    fn complete_lines(&mut self, terminal: &Terminal) -> Vec<Block> {
        let end = terminal.cursor().line;
        let start = self.line.clamp(terminal.line_numbers().start.min(end), end);
        let new = terminal.commands().iter().filter(|it| it.number >= self.next_command);
        let mut commands: VecDeque<&Command> = new.collect();

        let mut blocks = Vec::new();
        for (number, line) in (start..).zip(terminal.lines(start..end)) {
            while let Some(command) = commands.pop_front_if(|it| it.output_start <= number) {
                blocks.push(self.announce(command));
            }

            let printed = std::mem::take(&mut self.bytes);
            let is_command = commands
                .front()
                .is_some_and(|next| number + next.line.lines().count() as u64 >= next.output_start);
            if !self.echoes.remove(&number) && !is_command {
                let text = line.text().get(printed..).unwrap_or_default();
                push_output(&mut blocks, &self.without_prompt(text, number, terminal));
            }
        }

        blocks.extend(commands.into_iter().map(|command| self.announce(command)));
        self.line = end;
        blocks
    }

    /// A line with its end. Between commands, a job in the background writes behind the prompt.
    fn without_prompt(&self, text: &str, number: u64, terminal: &Terminal) -> String {
        let last = terminal.commands().iter().rfind(|command| command.output_start <= number);
        if last.is_some_and(|command| command.ending.is_none_or(|end| number < end.output_end)) {
            return format!("{text}\n");
        }

        match text.trim_prefix(self.prompt.trim_end()).trim_start() {
            "" => String::new(),
            rest => format!("{rest}\n"),
        }
    }

    fn announce(&mut self, command: &Command) -> Block {
        self.next_command = command.number + 1;
        self.screen.clear();
        Block::Echo(command.line.to_string())
    }

    fn new_screen(&mut self, terminal: &Terminal) -> Option<Block> {
        let rows = terminal.screen();
        let rows = rows.iter().map(|row| row.text().trim_end());
        let screen = rows.filter(|row| !matches!(*row, "" | "~")).collect::<Vec<_>>().join("\n");

        let is_new = screen != self.screen && self.editor.is_none();
        self.screen.clone_from(&screen);
        is_new.then_some(Block::Code(screen))
    }
}

fn push_output(blocks: &mut Vec<Block>, text: &str) {
    match blocks.last_mut() {
        _ if text.is_empty() => {}
        Some(Block::Output(before)) => before.push_str(text),
        _ => blocks.push(Block::Output(text.to_owned())),
    }
}
