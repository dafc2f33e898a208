//! The workstation's terminals as the tabs of the shell's pane. What they show is in the cluster.

use podlab_engine::SimDuration;
use podlab_session::workstation::TERMINALS_MAX;
use podlab_session::{Input, Session};
use podlab_terminal::{Command, Terminal};

use super::active_session::ActiveSession;

/// What the app remembers of the pane while it does not have the keyboard.
#[derive(Clone, Copy, Debug, Default)]
pub struct ShellPane {
    /// The terminal that was chosen last. It may have been closed since.
    pub chosen: u8,
    pub has_whole_screen: bool,
    /// The step of the lesson that was shown when the last command was entered.
    pub step_of_last_command: Option<usize>,
    /// Whether the last key has asked for a suggestion, and there was none.
    pub has_asked_in_vain: bool,
    /// Which command of the story the key down has typed last.
    pub story_place: Option<usize>,
}

impl ShellPane {
    /// Goes to where the learner of a replayed session has typed last.
    pub(super) fn follow(&mut self, session: &Session) {
        for entry in session.journal().entries().iter().rev() {
            match entry.input {
                Input::Keys { terminal, .. } => self.chosen = terminal,
                Input::AtTerminal { .. } => {}
                _ => continue,
            }
            self.step_of_last_command = Some(session.lesson().shown());
            return;
        }
    }
}

/// Whether an editor or a pager runs. The tables of `watch` need the columns of the usual pane.
pub fn needs_rows(terminal: &Terminal) -> bool {
    let is_watch = terminal.running().is_some_and(|command| command.line.starts_with("watch "));
    terminal.is_full_screen() && !is_watch
}

/// The workstation's terminals at the viewed instant.
pub trait Terminals {
    /// The terminals whose shell runs.
    fn tabs(&self) -> impl Iterator<Item = (u8, &Terminal)>;

    /// The number of the terminal in the pane: the chosen one, or else its neighbour.
    fn tab(&self) -> u8;

    /// The terminal in the pane. `None` while none is open.
    fn terminal(&self) -> Option<&Terminal>;

    fn has_full_screen_program(&self) -> bool;

    /// The lowest number of a terminal without a shell.
    fn unused_tab(&self) -> Option<u8>;

    /// Where a command can be typed: the terminal in the pane, another free one, or a new one.
    fn free_tab(&self) -> Option<u8>;

    /// The commands of all terminals, also of closed ones.
    fn commands(&self) -> impl Iterator<Item = &Command>;

    /// The screens of all terminals, also of those whose shell has ended.
    fn screens(&self) -> impl Iterator<Item = &Terminal>;
}

impl Terminals for ActiveSession {
    fn tabs(&self) -> impl Iterator<Item = (u8, &Terminal)> {
        let workstation = self.session.cluster().workstation();
        (0..TERMINALS_MAX).filter_map(move |number| {
            let terminal = workstation.terminal(number).filter(|terminal| terminal.is_open())?;
            Some((number, terminal.screen()))
        })
    }

    fn tab(&self) -> u8 {
        let open = self.tabs().map(|(number, _)| number);
        open.min_by_key(|number| number.abs_diff(self.view.shell.chosen)).unwrap_or(0)
    }

    fn terminal(&self) -> Option<&Terminal> {
        let tab = self.tab();
        self.tabs().find(|(number, _)| *number == tab).map(|(_, terminal)| terminal)
    }

    fn has_full_screen_program(&self) -> bool {
        self.terminal().is_some_and(Terminal::is_full_screen)
    }

    fn unused_tab(&self) -> Option<u8> {
        (0..TERMINALS_MAX).find(|number| self.tabs().all(|(open, _)| open != *number))
    }

    fn free_tab(&self) -> Option<u8> {
        let tab = self.tab();
        let free = self.tabs().filter(|(_, terminal)| terminal.is_free()).map(|(number, _)| number);
        free.min_by_key(|number| *number != tab).or_else(|| self.unused_tab())
    }

    fn commands(&self) -> impl Iterator<Item = &Command> {
        self.screens().flat_map(Terminal::commands)
    }

    fn screens(&self) -> impl Iterator<Item = &Terminal> {
        let workstation = self.session.cluster().workstation();
        let terminals = (0..TERMINALS_MAX).filter_map(move |number| workstation.terminal(number));
        terminals.map(|terminal| terminal.screen())
    }
}

/// A command over ssh that has not ended after this time is taken to wait for input.
const SSH_TIME: SimDuration = SimDuration::from_secs(20);

/// Whether a command runs and does not wait for the user.
pub fn is_busy(active: &ActiveSession) -> bool {
    active.terminal().is_some_and(|terminal| !terminal.is_at_prompt()) && !is_reading(active)
}

/// Whether the running command waits for the user.
pub fn is_reading(active: &ActiveSession) -> bool {
    let Some(terminal) = active.terminal().filter(|it| it.running().is_some()) else {
        return false;
    };
    let workstation = active.session.cluster().workstation();

    // ssh reads the terminal from the start, also for a command that wants no input.
    let is_connecting = terminal.running().is_some_and(|command| {
        command.line.starts_with("ssh ")
            && active.session.now().since(command.started_at) < SSH_TIME
    });
    terminal.is_full_screen()
        || terminal.is_at_prompt_of_program()
        || workstation.awaits_keys(active.tab()) && !is_connecting
}
