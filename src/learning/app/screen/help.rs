//! The key sheet, and the help with the other keys and the signs of the cluster view.

use super::Screen;
use crate::command::Command;
use crate::context::Context;
use crate::screen_name::ScreenName;

/// Commands pass through it to the screen behind.
#[derive(Default)]
pub struct KeySheet {
    /// Whether the arrows have chosen something, which enter then opens.
    pub(crate) has_moved: bool,
}

pub struct Help {
    /// What had the keys when it was opened.
    pub about: ScreenName,
}

impl Screen for KeySheet {
    fn name(&self) -> ScreenName {
        ScreenName::Sheet
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("key-help")
    }
}

impl Screen for Help {
    fn name(&self) -> ScreenName {
        ScreenName::Help
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("key-help")
    }

    fn update(&mut self, command: &Command, _: &Context<'_>) -> Vec<Command> {
        let closes = matches!(command, Command::Help | Command::KeySheet | Command::Enter);
        Vec::from_iter(closes.then_some(Command::Close))
    }
}
