//! The kubectl lines that ran without the workstation, as in attempts of earlier versions, and where
//! their output is.

use std::collections::VecDeque;

use podlab_session::{Input, Session};

use crate::state::command_line::is_endless;

/// The length of the history.
const ENTRIES_MAX: usize = 500;

/// A line typed at the prompt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsoleEntry {
    pub line: String,
    /// Its output.
    pub output: ConsoleOutput,
    pub step: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConsoleOutput {
    /// The output of this kubectl invocation.
    Invocation(u64),
    /// The output of a command of the prompt itself.
    Text(String),
    /// The invocation was undone by a rewind; this text says so.
    Undone(String),
}

/// How a line came into the queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// It was entered while another command ran.
    Typed,
    /// It was pasted together with the line before it.
    Pasted,
}

#[derive(Clone, Debug, Default)]
pub struct Console {
    entries: Vec<ConsoleEntry>,
    /// How many entries the history has lost at its start.
    dropped: usize,
    /// The first entry that is shown; `clear` moves it.
    shown_from: usize,
    /// Lines that wait for those before them.
    queued: VecDeque<(String, Origin)>,
}

impl Console {
    /// The lines that a replayed session has run at the prompt.
    #[must_use]
    pub fn of(session: &Session) -> Self {
        let mut console = Self::default();
        for entry in session.learner_inputs() {
            if let Input::AtTerminal { invocation, line, .. } = &entry.input {
                console.push(
                    line,
                    ConsoleOutput::Invocation(*invocation),
                    session.lesson().shown(),
                );
            }
        }
        console
    }

    pub fn push(&mut self, line: &str, output: ConsoleOutput, step: usize) {
        if self.entries.len() >= ENTRIES_MAX {
            self.entries.remove(0);
            self.dropped += 1;
            self.shown_from = self.shown_from.saturating_sub(1);
        }

        self.entries.push(ConsoleEntry { line: line.to_owned(), output, step });
    }

    pub fn enqueue(&mut self, line: String, origin: Origin) {
        self.queued.push_back((line, origin));
    }

    pub fn queued(&self) -> impl Iterator<Item = &str> {
        self.queued.iter().map(|(line, _)| line.as_str())
    }

    /// Starts queued lines as far as the commands before them have ended.
    pub fn run_queued(&mut self, session: &mut Session) {
        // A command would end the view of the past, so the queue waits meanwhile.
        while !session.is_in_the_past()
            && !self.is_busy(session)
            && let Some((line, _)) = self.queued.pop_front()
        {
            let step = session.lesson().shown();
            let number = session.kubectl_at_terminal(&line);
            self.push(&line, ConsoleOutput::Invocation(number), step);
        }
    }

    /// Whether the next line has to wait. It does not wait for a command that never ends, such as
    /// `get pods -w`.
    #[must_use]
    pub fn is_busy(&self, session: &Session) -> bool {
        let Some(running) = self.running(session).map(ConsoleOutput::Invocation) else {
            return false;
        };
        self.entries
            .iter()
            .rfind(|entry| entry.output == running)
            .is_some_and(|entry| !is_endless(&entry.line))
    }

    /// An interrupt cancels the lines that were pasted with the command. A line that was typed
    /// meanwhile still runs.
    pub fn clear_queue(&mut self) {
        while self.queued.pop_front_if(|(_, origin)| *origin == Origin::Pasted).is_some() {}
    }

    /// Hides the entries so far; they stay in the history.
    pub fn clear(&mut self) {
        self.shown_from = self.entries.len();
    }

    #[must_use]
    pub fn shown(&self) -> &[ConsoleEntry] {
        self.entries.get(self.shown_from..).unwrap_or_default()
    }

    /// The entries with numbers that never change.
    pub fn numbered(&self) -> impl Iterator<Item = (usize, &ConsoleEntry)> {
        (self.dropped..).zip(&self.entries)
    }

    /// The typed lines without duplicates, the latest first.
    #[must_use]
    pub fn history(&self) -> Vec<&str> {
        let mut lines: Vec<&str> = Vec::new();
        for entry in self.entries.iter().rev() {
            if !lines.contains(&entry.line.as_str()) {
                lines.push(&entry.line);
            }
        }
        lines
    }

    /// Whether a line was run and not undone by a rewind.
    #[must_use]
    pub fn has_run(&self, line: &str) -> bool {
        self.entries
            .iter()
            .any(|entry| entry.line == line && !matches!(entry.output, ConsoleOutput::Undone(_)))
    }

    /// The last line that was run and not undone by a rewind.
    #[must_use]
    pub fn last_run(&self) -> Option<&str> {
        let entry =
            self.entries.iter().rfind(|entry| !matches!(entry.output, ConsoleOutput::Undone(_)))?;
        Some(&entry.line)
    }

    /// Whether a shell in a container has the terminal.
    #[must_use]
    pub fn is_in_shell(&self, session: &Session) -> bool {
        let command =
            self.last_run().and_then(|line| line.split_once(" -- ")).map(|(_, command)| command);
        // Without a command, as in `ssh node-1`, the terminal is taken for a shell.
        let is_shell = command.is_none_or(|command| {
            command.split(' ').next().is_some_and(|word| word.ends_with("sh"))
        });
        is_shell && self.at_terminal(session).is_some()
    }

    /// The last invocation, if it is still running.
    #[must_use]
    pub fn running(&self, session: &Session) -> Option<u64> {
        let invocation = self.last_invocation()?;
        let is_running = match session.cluster().invocation(invocation) {
            Some(running) => running.exit_code().is_none(),
            // It is about to start, unless it was typed in the other branch of a fork.
            None => session.learner_inputs().any(|entry| starts(&entry.input, invocation)),
        };
        is_running.then_some(invocation)
    }

    /// The invocation that has the terminal and gets the keys.
    #[must_use]
    pub fn at_terminal(&self, session: &Session) -> Option<u64> {
        let invocation = self.last_invocation()?;
        let has_terminal =
            session.cluster().invocation(invocation).is_some_and(|running| running.has_terminal());
        has_terminal.then_some(invocation)
    }

    #[must_use]
    pub fn last_invocation(&self) -> Option<u64> {
        self.entries.iter().rev().find_map(|entry| match entry.output {
            ConsoleOutput::Invocation(number) => Some(number),
            ConsoleOutput::Text(_) | ConsoleOutput::Undone(_) => None,
        })
    }

    /// After a rewind: invocations that were undone keep their line and lose their output.
    pub fn discard_undone(&mut self, session: &Session, text: &str) {
        self.queued.clear();
        for entry in &mut self.entries {
            if let ConsoleOutput::Invocation(number) = entry.output
                && session.cluster().invocation(number).is_none()
            {
                entry.output = ConsoleOutput::Undone(text.to_owned());
            }
        }
    }
}

fn starts(input: &Input, invocation: u64) -> bool {
    matches!(input, Input::AtTerminal { invocation: started, .. } if *started == invocation)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn history_has_each_line_once_and_survives_clear() {
        let mut console = Console::default();
        for line in ["get po", "get no", "get po"] {
            console.push(line, ConsoleOutput::Text(String::new()), 0);
        }
        console.clear();
        assert!(console.shown().is_empty());
        assert_eq!(console.history(), ["get po", "get no"]);
    }

    #[test]
    fn what_never_happened_may_be_offered_again() {
        let mut console = Console::default();
        console.push("get po", ConsoleOutput::Undone(String::new()), 0);
        assert!(!console.has_run("get po"));
        console.push("get po", ConsoleOutput::Invocation(2), 0);
        assert!(console.has_run("get po"));
    }
}
