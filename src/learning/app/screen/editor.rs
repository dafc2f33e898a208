//! A text that is being edited outside the app: in the user's own editor, or on a web page.
//!
//! The plain mode opens it in place of the workstation's `vi` and `nano`. Its caller takes
//! `App::edited_text`, and ends the edit with
//! `App::close_editor`.

use super::Screen;
use crate::command::{Command, EditResult};
use crate::context::Context;
use crate::screen_name::ScreenName;

pub struct Editor {
    file: String,
    pub text: String,
}

impl Editor {
    pub fn new(file: String, text: &str) -> Self {
        Self { file, text: text.to_owned() }
    }

    fn end(&self, text: Option<String>) -> EditResult {
        EditResult { file: self.file.clone(), text }
    }
}

impl Screen for Editor {
    fn name(&self) -> ScreenName {
        ScreenName::Editor
    }

    fn title(&self, _context: &Context<'_>) -> String {
        self.file.clone()
    }

    fn unsaved_edit(&self) -> Option<EditResult> {
        Some(self.end(Some(self.text.clone())))
    }

    fn update(&mut self, command: &Command, _: &Context<'_>) -> Vec<Command> {
        vec![match command {
            Command::SaveWork => Command::FinishEdit(self.end(Some(self.text.clone()))),
            Command::Back | Command::Interrupt => Command::FinishEdit(self.end(None)),
            _ => return Vec::new(),
        }]
    }
}
