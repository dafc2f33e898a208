//! The keys that pause, step, rewind and fork, on every screen of a session.

use super::App;
use crate::action::Action;
use crate::screen::ui_command::TimeCommand;
use crate::screen::{self, ScreenName};
use crate::theme::Meaning;

impl App {
    pub(crate) fn handle_time_key(&mut self, action: &Action) {
        let command = match action {
            Action::TogglePause => TimeCommand::TogglePause,
            Action::StepEvent => TimeCommand::StepEvent,
            Action::StepSecond => TimeCommand::StepSecond,
            Action::Faster => TimeCommand::Faster,
            Action::Slower => TimeCommand::Slower,
            Action::ScrubBack => TimeCommand::ScrubBack,
            Action::ScrubForward => TimeCommand::ScrubForward,
            Action::PreviousAction => TimeCommand::PreviousAction,
            Action::NextAction => TimeCommand::NextAction,
            Action::Rewind => TimeCommand::Rewind,
            Action::Bookmark => TimeCommand::Bookmark,
            Action::Fork => TimeCommand::Fork,
            _ => return,
        };
        self.apply_time_command(&command);
    }

    pub(crate) fn apply_time_command(&mut self, command: &TimeCommand) {
        let Some(active) = self.active.as_mut() else { return };
        // A second fork would replace the first, so the key only shows the comparison.
        let has_other = active.other.is_some();
        let notification = if *command == TimeCommand::Fork && has_other {
            None
        } else {
            active.apply_time_command(command)
        };

        if matches!(
            command,
            TimeCommand::Rewind | TimeCommand::SwapBranches | TimeCommand::DropBranch
        ) {
            // Clients of the API server have seen a state that no longer exists.
            self.host.close_connections();
        }
        if *command == TimeCommand::Rewind {
            active.console.discard_undone(&active.session, &self.locale.text("prompt-undone"));
        }

        let is_shown = self.front().name() == ScreenName::Compare;
        if *command == TimeCommand::Fork && !is_shown {
            self.stack.push(Box::new(screen::compare::Compare::default()));
        }
        if *command == TimeCommand::DropBranch {
            // There is nothing left to compare.
            self.stack.truncate(2);
        }

        if let Some(notification) = notification {
            self.notify(self.locale.text(notification), Meaning::Accent);
        }
    }
}
