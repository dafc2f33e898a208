//! The room that the shell borrows from the story and the picture to show a long output.

use std::ops::Range;

use podlab_scenario::script::Effect;
use podlab_terminal::Terminal;

use super::active_session::ActiveSession;
use super::command_line;
use super::terminals::Terminals;
use crate::screen_name::{ScreenName, Sight};

/// What the learner is looking at. Whoever changes it wants to see the other panes again.
#[derive(Clone, PartialEq, Eq)]
struct Looking {
    pub aside: Option<ScreenName>,
    pub view: Option<ScreenName>,
    pub step: usize,
    pub hints_left: usize,
    pub tab: u8,
    pub is_in_the_past: bool,
    pub has_full_screen_program: bool,
    /// Its shell is so small that it has to grow even for the output after a `clear`.
    pub is_dashboard: bool,
}

/// The outputs since the shell has last given the room back. They may all fit its usual size.
#[derive(Clone, Copy)]
pub struct Loan {
    /// The line in which the first of their commands was typed.
    pub first_command: u64,
    /// The same for the latest.
    pub last_command: u64,
    /// The rows that the longest needs in a terminal.
    pub rows: u16,
}

#[derive(Default)]
pub struct LongOutput {
    pub loan: Option<Loan>,
    sight: Option<Looking>,
    /// The line of the last prompt, be it that of a node or of a container.
    prompt_line: u64,
    /// What has been entered there, while it runs.
    entered: Option<String>,
}

impl LongOutput {
    /// Returns the lines of a command and of its output, once, when the next prompt has come.
    fn follow(&mut self, sight: Looking, terminal: Option<&Terminal>) -> Option<Range<u64>> {
        let line = terminal.map_or(0, |terminal| terminal.cursor().line);
        let is_rewound = line < self.prompt_line;
        if self.sight.as_ref() != Some(&sight) || is_rewound {
            *self = Self { loan: None, sight: Some(sight), prompt_line: line, entered: None };
        }

        let terminal = terminal.filter(|_| line > self.prompt_line && !self.is_in_the_past())?;
        let command = terminal.commands().back()?;
        if self.entered.is_none() {
            let reply = terminal.replies(command).pop();
            let entered = reply.map_or_else(|| command.line.to_string(), |(_, text)| text);
            // What these commands do is watched in the picture.
            if Effect::of(&entered) == Effect::Change || command_line::is_endless(&entered) {
                self.loan = None;
            }
            self.entered = Some(entered);
        }
        // A line of output that is still being printed may end like a prompt, as in `up => `.
        let may_be_output = !command.has_got_keys && terminal.cursor_line().0.ends_with("> ");
        if !terminal.is_at_prompt() && (!terminal.is_at_prompt_of_program() || may_be_output) {
            return None;
        }

        // Of a pasted manifest, only the last line counts.
        let typed_at = std::mem::replace(&mut self.prompt_line, line);
        let typed_at = typed_at.max(command.output_start.saturating_sub(1));
        let was_watched = self.entered.take().is_some_and(|it| command_line::is_endless(&it));
        let was_cleared = terminal.cleared_at() > typed_at;
        self.loan.take_if(|_| was_cleared);
        let is_dashboard = self.sight.as_ref().is_some_and(|sight| sight.is_dashboard);
        // The range begins one line before the output, where the command stands or stood.
        let start = typed_at.max(terminal.cleared_at().saturating_sub(1)).min(line);
        (!was_watched && (!was_cleared || is_dashboard)).then_some(start..line)
    }

    /// Keeps at least these rows for the output of the command in this line.
    pub fn borrow(&mut self, command: u64, rows: u16) {
        let first = Loan { first_command: command, last_command: command, rows };
        let loan = self.loan.unwrap_or(first);
        self.loan = Some(Loan { last_command: command, rows: rows.max(loan.rows), ..loan });
    }

    fn is_in_the_past(&self) -> bool {
        self.sight.as_ref().is_some_and(|sight| sight.is_in_the_past)
    }
}

/// Returns the lines of a command and of its output, once, when the next prompt has come.
pub fn follow(active: &mut ActiveSession, sight: Sight) -> Option<Range<u64>> {
    let lesson = active.session.lesson();
    let looking = Looking {
        aside: sight.aside,
        view: sight.view,
        step: if lesson.assessment().is_some() { active.task } else { lesson.shown() },
        hints_left: lesson.hints_left(),
        tab: active.tab(),
        is_in_the_past: active.session.is_in_the_past(),
        has_full_screen_program: active.has_full_screen_program(),
        is_dashboard: lesson.is_sandbox(),
    };

    let mut long_output = std::mem::take(&mut active.view.long_output);
    let lines = long_output.follow(looking, active.terminal());
    active.view.long_output = long_output;
    lines
}
