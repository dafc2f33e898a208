//! The teacher's list of seats, with those who need help on top. A seat shows this screen, empty,
//! until its lesson has come.

use podlab_classroom::protocol::SeatId;

use crate::class::ClassLink;
use crate::class::situation::Situation;
use crate::command::Command;
use crate::command::class::ClassCommand;
use crate::context::Context;
use crate::screen::{Screen, scroll};
use crate::screen_name::ScreenName;

#[derive(Default)]
pub struct Roster {
    /// The cursor stays with a seat while the order changes. Without one it is on top.
    pub selected: Option<SeatId>,
}

impl Roster {
    pub fn cursor(&self, ranking: &[Situation<'_>]) -> usize {
        ranking.iter().position(|it| Some(it.id) == self.selected).unwrap_or(0)
    }
}

impl Screen for Roster {
    fn name(&self) -> ScreenName {
        ScreenName::Roster
    }

    fn title(&self, context: &Context<'_>) -> String {
        crate::class::programme::title(context.class.and_then(|it| it.course()), context.locale)
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        if context.class.is_some_and(|link| link.is_for_hidden_list(command)) {
            return vec![Command::Handled];
        }

        let Some(teacher) = context.class.and_then(ClassLink::teacher) else { return Vec::new() };
        let ranking = Situation::of_all(teacher);
        let cursor = Roster::cursor(self, &ranking);

        if let Some(moved) = scroll::moved(cursor, command, ranking.len(), context.rows / 2) {
            self.selected = ranking.get(moved).filter(|_| moved > 0).map(|it| it.id);
            return vec![Command::Handled];
        }

        match (command, ranking.get(cursor)) {
            (Command::Enter, Some(seat)) => vec![Command::Class(ClassCommand::Watch(seat.id))],
            (Command::Mark, Some(seat)) => vec![Command::Class(ClassCommand::Mark(seat.id))],
            (Command::Back, _) => {
                let unmarked =
                    teacher.marked.iter().map(|seat| Command::Class(ClassCommand::Mark(*seat)));
                unmarked.chain([Command::GoHome]).collect()
            }

            _ => Vec::new(),
        }
    }
}
