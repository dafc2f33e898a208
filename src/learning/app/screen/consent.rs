//! Asks before something crosses the border of the simulation: a download, or a file that is saved.

use std::cell::Cell;

use super::Screen;
use crate::command::Command;
use crate::command::dialog::Menu;
use crate::context::Context;
use crate::key::{KeyCode, KeyEvent};
use crate::screen_name::ScreenName;
use crate::web::content::Content;

pub struct Question {
    pub title: String,
    pub text: String,
    pub options: Vec<String>,
    /// Whether letters were typed, by somebody who has not seen the question come.
    is_typed_over: Cell<bool>,
}

impl Question {
    pub fn new(title: String, text: String, options: Vec<String>) -> Self {
        Self { title, text, options, is_typed_over: Cell::new(false) }
    }

    pub fn swallows(&self, key: &KeyEvent) -> bool {
        let is_letter = matches!(key.code, KeyCode::Char(_)) && !key.modifiers.ctrl;
        let follows_letter = self.is_typed_over.replace(is_letter);
        is_letter || follows_letter && key.code == KeyCode::Enter
    }
}

pub struct Consent {
    pub menu: Menu,
}

impl Consent {
    pub fn new(question: &Question) -> Self {
        let items = question.options.iter().cloned().zip((0..).map(Command::Consent));
        let menu = Menu::new(question.title.clone(), items.collect());
        Self { menu: menu.with_question(question.text.clone()) }
    }
}

impl Screen for Consent {
    fn name(&self) -> ScreenName {
        ScreenName::Consent
    }

    fn title(&self, context: &Context<'_>) -> String {
        self.menu.title(context)
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        if matches!(command, Command::Back | Command::Interrupt) {
            return vec![Command::Close];
        }
        self.menu.update(command, context)
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        self.menu.view(context)
    }
}
