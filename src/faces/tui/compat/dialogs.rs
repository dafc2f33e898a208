//! The released menu and confirmation. They keep their caller's commands, which may hold the
//! caller's own screens, and leave everything else to the living dialogs.

use podlab_app::action::Action;
use podlab_app::locale::Locale;

use super::context::ScreenContext;
use super::screen::Adapter;
use super::ui_command::UiCommand;
use crate::screen::ui_command::UiCommand::Handled;
use crate::screen::{Screen, confirm, languages, menu};

/// A list of commands to choose one from.
pub struct Menu {
    screen: menu::Menu,
    /// Empty if the living menu has the commands.
    commands: Vec<UiCommand>,
}

impl Menu {
    #[must_use]
    pub fn new(title: String, items: Vec<(String, UiCommand)>) -> Self {
        let (items, commands) =
            items.into_iter().map(|(label, command)| ((label, Handled), command)).unzip();
        Self { screen: menu::Menu::new(title, items), commands }
    }

    #[must_use]
    pub fn with_note(self, note: String) -> Self {
        Self { screen: self.screen.with_note(note), ..self }
    }

    #[must_use]
    pub fn with_cursor(self, cursor: usize) -> Self {
        Self { screen: self.screen.with_cursor(cursor), ..self }
    }
}

impl Adapter for Menu {
    fn living(&self) -> &dyn Screen {
        &self.screen
    }

    fn living_mut(&mut self) -> &mut dyn Screen {
        &mut self.screen
    }

    fn commands(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let commands = self.screen.update(action, &context.living());
        if *action == Action::Enter && !self.commands.is_empty() {
            return vec![UiCommand::Close, self.commands.remove(self.screen.cursor())];
        }
        UiCommand::of_all(commands)
    }
}

/// The menu of languages, each in its own name.
#[must_use]
pub fn menu(locale: &Locale) -> Menu {
    Menu { screen: languages::menu(locale), commands: Vec::new() }
}

/// A question, and the command to execute if the answer is yes.
pub struct Confirm {
    screen: confirm::Confirm,
    command: Option<UiCommand>,
}

impl Confirm {
    #[must_use]
    pub fn new(question: String, command: UiCommand) -> Self {
        Self { screen: confirm::Confirm::new(question, Handled), command: Some(command) }
    }
}

impl Adapter for Confirm {
    fn living(&self) -> &dyn Screen {
        &self.screen
    }

    fn living_mut(&mut self) -> &mut dyn Screen {
        &mut self.screen
    }

    fn commands(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let commands = self.screen.update(action, &context.living());
        let mut commands = UiCommand::of_all(commands);
        if let [UiCommand::Close, confirmed] = &mut commands[..]
            && let Some(command) = self.command.take()
        {
            *confirmed = command;
        }
        commands
    }
}
