//! The [board] of the failures that a goal asks to survive, in the place of the story.

use super::Screen;
use super::scroll::Scroll;
use crate::command::Command;
use crate::context::Context;
use crate::lab::board;
use crate::screen_name::ScreenName;
use crate::state::lab::{LabCommand, board_view};
use crate::web::content::Content;

#[derive(Default)]
pub struct ChallengeScreen {
    pub scroll: Scroll,
}

impl Screen for ChallengeScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Challenge
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("board-requirements")
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let Some(active) = context.active else { return Vec::new() };
        let (view, session) = (&active.view.lab.board, &active.session);

        let command = match *command {
            Command::Select(row) | Command::Answer(row) if row < board_view::row_count(session) => {
                view.toggle(row)
            }
            Command::Left => view.turn(session, false),
            Command::Right => view.turn(session, true),
            Command::Enter if let Some(command) = view.on_enter(session) => command,
            Command::Enter if board_view::is_won(session.lesson()) => {
                return vec![Command::ReturnToStory];
            }
            Command::Enter | Command::Select(_) => return vec![Command::Handled],
            _ => return Vec::from_iter(self.scroll.handle(command).then_some(Command::Handled)),
        };
        vec![Command::Lab(LabCommand::Board(command))]
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        board::pane(context, context.active?).into_document(context).into()
    }
}
