//! Asks for confirmation before an action that cannot be undone with a key.

use super::Screen;
use crate::button::{Button, Key, WebCommand};
use crate::command::Command;
use crate::command::dialog::Confirm;
use crate::context::Context;
use crate::remark::Remark;
use crate::screen_name::ScreenName;
use crate::symbols::Meaning;
use crate::web::content::{Content, Dialog};

impl Screen for Confirm {
    fn name(&self) -> ScreenName {
        ScreenName::Confirm
    }

    fn title(&self, context: &Context<'_>) -> String {
        self.offer.as_ref().map_or_else(|| context.text("confirm-title"), |it| it.title.clone())
    }

    fn update(&mut self, action: &Command, _context: &Context<'_>) -> Vec<Command> {
        match (action, self.command.take()) {
            (Command::ConfirmQuit, Some(Command::Quit)) => vec![Command::Close, Command::Quit],
            (Command::Enter, Some(command)) => vec![Command::Close, command],
            (Command::Back | Command::Interrupt, _) => vec![Command::Close],
            (_, command) => {
                self.command = command;
                Vec::new()
            }
        }
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let button = |text, key| Button::new(context.text(text), WebCommand::ToFront { key });
        let remark = |text: &String| Remark { text: text.clone(), meaning: Meaning::Text };
        let remarks = self.paragraphs.iter().map(remark).collect();
        let [yes, no] = self.answers_or(["page-yes", "page-no"]);
        let buttons = vec![button(no, Key::Back), button(yes, Key::Enter).main_if(true)];
        let listing = self
            .listing
            .iter()
            .map(|line| Remark { text: line.text.clone(), meaning: line.meaning })
            .collect();
        Dialog { title: self.title(context), remarks, listing, buttons, ..Dialog::default() }.into()
    }
}
