//! The filter line at the bottom. The screen behind filters or searches while the user types.

use super::Screen;
use crate::command::Command;
use crate::context::Context;
use crate::input::Input;
use crate::screen_name::ScreenName;

pub struct Filter {
    pub input: Input,
    /// Whether the arrows have chosen a row of the list behind, which enter then opens.
    has_moved: bool,
}

impl Filter {
    pub fn new(before: &str) -> Self {
        Self { input: Input::of(before), has_moved: false }
    }
}

impl Screen for Filter {
    fn name(&self) -> ScreenName {
        ScreenName::Filter
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("filter-title")
    }

    fn update(&mut self, command: &Command, _context: &Context<'_>) -> Vec<Command> {
        match command {
            Command::Enter if self.has_moved => {
                vec![Command::Close, Command::ToFront(Box::new(Command::Enter))]
            }
            _ if command.is_move() => {
                self.has_moved = true;
                vec![Command::ToBehind(Box::new(command.clone()))]
            }
            Command::Enter => vec![Command::CloseWithText(self.input.search_text())],
            Command::Back | Command::Interrupt => vec![Command::CloseWithText(String::new())],
            Command::Key(key) if self.input.key(key) => {
                vec![Command::SendText(self.input.search_text())]
            }
            Command::Paste(pasted) => {
                self.input.insert(pasted);
                vec![Command::SendText(self.input.search_text())]
            }
            _ => Vec::new(),
        }
    }
}
