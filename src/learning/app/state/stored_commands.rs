//! The commands of a version 1 attempt, which ran without the workstation's shell. The front ends
//! show them above the first prompt.

use podlab_engine::SimDuration;
use podlab_session::{Input, Session};

use super::command_line::is_endless;

/// Only the latest commands are shown.
const COMMANDS_MAX: usize = 500;

#[derive(Clone, Debug, Default)]
pub struct StoredCommands(Vec<Entered>);

#[derive(Clone, Debug)]
struct Entered {
    invocation: u64,
    /// As a shell would take it.
    line: String,
}

pub struct StoredCommand<'a> {
    pub line: &'a str,
    pub output: &'a str,
    /// `None` while it runs.
    pub exit_code: Option<i32>,
}

impl StoredCommands {
    #[must_use]
    pub fn of(session: &Session) -> Self {
        let mut commands = Vec::new();
        for entry in session.learner_inputs() {
            if let Input::AtTerminal { invocation, line, .. } = &entry.input {
                let program = if podlab_session::is_ssh(line) { "" } else { "kubectl " };
                commands
                    .push(Entered { invocation: *invocation, line: format!("{program}{line}") });
            }
        }
        commands.drain(..commands.len().saturating_sub(COMMANDS_MAX));
        Self(commands)
    }

    /// The commands that have started by the instant in view, oldest first.
    pub fn started<'a>(
        &'a self,
        session: &'a Session,
    ) -> impl DoubleEndedIterator<Item = StoredCommand<'a>> {
        self.0.iter().filter_map(|Entered { invocation, line }| {
            let started = session.cluster().invocation(*invocation)?;
            Some(StoredCommand { line, output: started.output(), exit_code: started.exit_code() })
        })
    }

    /// Ends the last command if it would wait for ever, because no key reaches it any more. An open
    /// `kubectl edit` has saved nothing, so it is cancelled.
    pub fn end_waiting(&self, session: &mut Session) {
        let Some(Entered { invocation, line }) = self.0.last() else { return };
        let Some(last) = session.cluster().invocation(*invocation) else { return };
        if last.exit_code().is_some() || session.is_in_the_past() {
            return;
        }

        if last.editing().is_some() {
            session.finish_edit(*invocation, None);
        } else if last.has_terminal() || is_endless(line) {
            session.interrupt(*invocation);
        } else {
            return;
        }
        session.run_for(SimDuration::from_micros(1));
    }
}
