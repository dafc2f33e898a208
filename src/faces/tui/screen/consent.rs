//! Asks before something crosses the border of the simulation: a download, or a file that is saved.

use std::cell::Cell;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::action::Action;
use podlab_app::key::{KeyCode, KeyEvent};
use podlab_app::screen_name::ScreenName;
use podlab_app::web::content::Content;

use super::menu::Menu;
use super::ui_command::UiCommand;
use super::{Cover, Screen};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;

pub(crate) struct Question {
    pub(crate) title: String,
    pub(crate) text: String,
    pub(crate) options: Vec<String>,
    /// Whether letters were typed, by somebody who has not seen the question come.
    is_typed_over: Cell<bool>,
}

impl Question {
    pub(crate) fn new(title: String, text: String, options: Vec<String>) -> Self {
        Self { title, text, options, is_typed_over: Cell::new(false) }
    }

    /// Whether a key belongs to a command that was typed ahead. Its enter must not answer.
    pub(crate) fn swallows(&self, key: &KeyEvent) -> bool {
        let is_letter = matches!(key.code, KeyCode::Char(_)) && !key.modifiers.ctrl;
        let follows_letter = self.is_typed_over.replace(is_letter);
        is_letter || follows_letter && key.code == KeyCode::Enter
    }
}

pub(crate) struct Consent {
    menu: Menu,
}

impl Consent {
    pub(crate) fn new(question: &Question) -> Self {
        let items = question.options.iter().cloned().zip((0..).map(UiCommand::Consent));
        let menu = Menu::new(question.title.clone(), items.collect());
        Self { menu: menu.with_question(question.text.clone()) }
    }
}

impl Screen for Consent {
    fn name(&self) -> ScreenName {
        ScreenName::Consent
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        self.menu.title(context)
    }

    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Box { width: 80, height: 85 }
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        if matches!(action, Action::Back | Action::Interrupt | Action::Quit) {
            return vec![UiCommand::Close];
        }

        // Every other key is swallowed, so that nothing happens behind the question.
        let mut commands = self.menu.update(action, context);
        commands.push(UiCommand::Handled);
        commands
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        self.menu.paint(context, area, buffer, hits);
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        self.menu.for_page(context)
    }
}
