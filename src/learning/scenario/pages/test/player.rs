//! A learner who types commands at a terminal, and is not held up by editors, watches or logins.

use std::sync::Arc;

use podlab_cluster::workstation::{TERMINALS_MAX, Terminal};
use podlab_cluster::{Cluster, Input};
use podlab_engine::SimDuration;
use podlab_model::{Meta, Pod, PodPhase};
use podlab_terminal::{ShellState, Terminal as Screen};

use crate::lesson::{Lesson, OBSERVE_INTERVAL};
use crate::run::RunError;
use crate::scenario::Scenario;
use crate::script::is_endless;

/// A command is interrupted after this long.
pub(super) const COMMAND_TIME_MAX: SimDuration = SimDuration::from_secs(180);
/// How long one looks at a command that never ends.
const WATCH_TIME: SimDuration = SimDuration::from_secs(10);
/// How long a program gets to answer a key.
const KEY_TIME: SimDuration = SimDuration::from_millis(500);
/// One waits for a new Pod until it is this old.
const START_TIME: SimDuration = SimDuration::from_secs(20);

/// What kubectl says of a container that is still to come.
const TOO_EARLY: [&str; 4] =
    ["(NotFound): pods", "container not found", "is waiting to start", "previous terminated"];

const COLUMNS: u16 = 250;
const ROWS: u16 = 50;

const CTRL_C: &str = "\x03";
/// What ends a command, a pager, vim and nano.
const WAYS_OUT: [&str; 5] = [CTRL_C, "q", "\x1b:qa!\r", "\x18n", "\x03\x1c"];
/// How deep logins may be nested.
const LOGINS_MAX: usize = 4;

#[derive(Clone)]
pub(super) struct Player {
    pub(super) cluster: Cluster,
    pub(super) lesson: Lesson,
    terminal: u8,
}

pub(super) struct Entered {
    pub(super) output: String,
    pub(super) ending: Ending,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Ending {
    /// The code is 0 where the shell does not tell it, as that of a node.
    Exited(i32),
    /// It has opened an editor.
    Editor,
    TooLong,
}

impl Player {
    pub(super) fn open(scenario: &Arc<Scenario>, seed: u64) -> Result<Self, RunError> {
        let mut cluster = scenario.boot(seed)?;
        if let Some(refusal) = scenario.settle(&mut cluster) {
            return Err(RunError::Manifest(refusal));
        }

        let lesson = Lesson::begin(Arc::clone(scenario), &cluster);
        let mut player = Self { cluster, lesson, terminal: 0 };
        player.open_terminal();
        Ok(player)
    }

    pub(super) fn submit(&mut self, input: Input) {
        self.lesson.submit(&mut self.cluster, input);
    }

    /// Lets at least one moment pass.
    pub(super) fn run_while(&mut self, limit: SimDuration, condition: impl Fn(&Self) -> bool) {
        let end = self.cluster.now() + limit;
        loop {
            self.cluster.run_until(self.cluster.now() + OBSERVE_INTERVAL);
            for input in self.lesson.observe(&self.cluster) {
                self.submit(input);
            }
            if self.cluster.now() >= end || !condition(self) {
                return;
            }
        }
    }

    pub(super) fn run_for(&mut self, span: SimDuration) {
        self.run_while(span, |_| true);
    }

    /// Waits as a person would before the next command.
    pub(super) fn let_pods_start(&mut self) {
        self.run_for(KEY_TIME);
        self.run_while(START_TIME, |player| {
            let now = player.cluster.now();
            player.cluster.all::<Pod>().iter().any(|pod| {
                let is_new = now.since(pod.metadata.created_at()) < START_TIME;
                is_new && pod.has_phase(PodPhase::Pending)
            })
        });
    }

    pub(super) fn screen_of(&self, terminal: u8) -> Option<&Screen> {
        let terminal = self.cluster.workstation().terminal(terminal);
        terminal.filter(|terminal| terminal.is_open()).map(Terminal::screen)
    }

    fn screen(&self) -> Option<&Screen> {
        self.screen_of(self.terminal)
    }

    fn open_terminal(&mut self) {
        self.submit(Input::TerminalSize { terminal: self.terminal, columns: COLUMNS, rows: ROWS });
        self.cluster.run_until(self.cluster.now() + KEY_TIME);
    }

    fn press(&mut self, keys: &str) {
        self.submit(Input::Keys { terminal: self.terminal, bytes: keys.into() });
    }

    fn is_ready(&self) -> bool {
        self.screen().is_none_or(|screen| {
            screen.shell_state() == ShellState::Prompt || screen.is_at_prompt_of_program()
        })
    }

    /// The command that has opened the shell of a node or a container.
    fn login(&self) -> Option<&str> {
        let screen = self.screen().filter(|screen| screen.is_at_prompt_of_program())?;
        screen.running().map(|command| &*command.line)
    }

    pub(super) fn log_out(&mut self) {
        for _ in 0..LOGINS_MAX {
            if self.login().is_some() {
                self.press("exit\r");
                self.run_for(KEY_TIME);
                self.run_while(COMMAND_TIME_MAX, |player| !player.is_ready());
            }
        }
    }

    /// Ends whatever runs, or else goes to another terminal.
    pub(super) fn interrupt(&mut self) {
        for keys in WAYS_OUT {
            if !self.is_ready() {
                self.press(keys);
                self.run_while(WATCH_TIME, |player| !player.is_ready());
            }
        }

        if !self.is_ready() {
            self.terminal = (self.terminal + 1) % TERMINALS_MAX;
            self.open_terminal();
        }
    }

    /// A person who finds that a Pod is not there yet waits a little, and tries again.
    pub(super) fn enter_patiently(&mut self, command: &str) -> Entered {
        let entered = self.enter(command);
        let is_for_container = [" exec ", " logs "].iter().any(|verb| command.contains(verb));
        let is_early = TOO_EARLY.iter().any(|message| entered.output.contains(message));
        if !(is_for_container && is_early) || entered.ending == Ending::Exited(0) {
            return entered;
        }

        let mut later = self.clone();
        later.run_for(START_TIME);
        let again = later.enter(command);
        if again.ending != Ending::Exited(0) {
            return entered;
        }
        *self = later;
        again
    }

    fn enter(&mut self, command: &str) -> Entered {
        // Texts rarely say that a container's shell is to be left.
        let is_for_cluster = ["kubectl ", "k ", "helm "].iter().any(|it| command.starts_with(it));
        if is_for_cluster && self.login().is_some_and(|login| login.starts_with('k')) {
            self.log_out();
        }
        if self.screen().is_none() {
            self.open_terminal();
        }

        let Some(screen) = self.screen().filter(|_| command != "exit" || self.login().is_some())
        else {
            return Entered { output: String::new(), ending: Ending::Exited(0) };
        };
        let first_line = screen.cursor().line + command.lines().count() as u64;
        let known = screen.commands().back().map(|last| last.number);

        // A person would use a second terminal for these.
        let serves = command.contains(" port-forward ") || command.starts_with("kubectl proxy");
        let is_simple = !command.contains(['&', '#', '\n']);
        let mut text = command.replace(|it: char| it.is_control() && !"\t\n".contains(it), "");
        text += if serves && is_simple { " &" } else { "" };

        if screen.modes().brackets_pastes {
            text = format!("\x1b[200~{text}\x1b[201~");
        }
        self.press(&format!("{}\r", text.replace('\n', "\r")));
        let ending = self.wait_for(command);

        let screen = self.cluster.workstation().terminal(self.terminal).map(Terminal::screen);
        let screen = screen.expect("it has been opened");
        let own = screen.commands().back().filter(|last| Some(last.number) != known);
        let output = match own {
            Some(own) => screen.output(own),
            None => screen.text(first_line.min(screen.cursor().line)..screen.cursor().line),
        };
        let code = own.and_then(|own| own.ending?.status).map_or(0, i32::from);

        self.interrupt();
        Entered { output, ending: ending.unwrap_or(Ending::Exited(code)) }
    }

    /// `None` if it has ended, or was not meant to.
    fn wait_for(&mut self, command: &str) -> Option<Ending> {
        let is_watch = is_endless(command) || command.starts_with("watch ");
        let end = self.cluster.now() + if is_watch { WATCH_TIME } else { COMMAND_TIME_MAX };

        while self.cluster.now() < end {
            let written = self.screen()?.written();
            self.run_while(KEY_TIME, |player| {
                player.screen().is_some_and(|screen| screen.shell_state() != ShellState::Prompt)
            });

            let screen = self.screen()?;
            let is_quiet = screen.written() == written;
            let question = screen.cursor_line().0.to_ascii_lowercase();
            if screen.is_at_prompt() || is_quiet && screen.is_at_prompt_of_program() {
                return None;
            } else if screen.is_full_screen() && !is_watch {
                let is_pager =
                    ["less", "more", "man ", "top"].iter().any(|it| command.contains(it));
                return (!is_pager).then_some(Ending::Editor);
            } else if is_quiet && question.trim_end_matches([':', ' ']).ends_with("[y/n]") {
                self.press("y\r");
            } else if is_quiet && asks_for_enter(screen) {
                self.press("\r");
            }
        }
        (!is_watch).then_some(Ending::TooLong)
    }
}

/// kubectl attaches to a container after its shell has printed the first prompt.
fn asks_for_enter(screen: &Screen) -> bool {
    let line = screen.cursor().line;
    screen.text(line.saturating_sub(1)..line).trim_end().ends_with("try pressing enter.")
}
