//! The Source tab: the file of a scenario, with its current entry marked.

use std::cell::Cell;

use crate::command::Command;
use crate::context::Context;
use crate::dashboard::narration::Source;
use crate::dashboard::scene::Scene;
use crate::screen::{Screen, scroll};
use crate::screen_name::ScreenName;
use crate::tab::Tab;
use crate::web::board::Board;
use crate::web::content::Content;

#[derive(Default)]
pub struct SourceScreen {
    /// `None` while it follows the current entry.
    pub top: Option<usize>,
    /// As it was last painted.
    pub window: Cell<Window>,
}

#[derive(Clone, Copy, Default)]
pub struct Window {
    pub top: usize,
    pub count: usize,
    pub height: usize,
}

impl Screen for SourceScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Source
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text(Tab::Source.caption())
    }

    fn update(&mut self, command: &Command, _: &Context<'_>) -> Vec<Command> {
        if *command == Command::Enter {
            return vec![Command::EditExperiment];
        }
        let window = self.window.get();
        let Some(top) = scroll::scrolled(window.top, command, window.count, window.height) else {
            return Vec::new();
        };
        self.top = Some(top);
        self.window.set(Window { top, ..window });
        vec![Command::Handled]
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let Source { name, lines, .. } = Source::of(&Scene::of(context)?);
        let mut board = Board::default();
        board.heading(name);
        board.listing(lines);
        board.into()
    }
}
