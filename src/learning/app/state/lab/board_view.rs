//! Which row of the board of failures is unfolded.

use podlab_scenario::pages::PageAction;
use podlab_scenario::{Lesson, board};
use podlab_session::Session;

#[derive(Default)]
pub struct BoardView {
    /// The row whose account is unfolded.
    pub(crate) chosen: Option<usize>,
    /// How many checks have opened it.
    pub(crate) announced: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum BoardCommand {
    Check,
    Unfold(Option<usize>),
}

impl BoardView {
    /// Whether the board should open now, because a check has been asked for.
    pub(crate) fn take_announcement(&mut self, session: &Session) -> bool {
        let count = board::check_count(session.present_lesson());
        let is_new = self.announced.replace(count).is_some_and(|known| known < count);
        if is_new {
            self.chosen = None;
        }
        is_new
    }

    pub(crate) fn execute(&mut self, session: &mut Session, command: BoardCommand) {
        match command {
            BoardCommand::Check => {
                session.submit(PageAction::Check.to_input());
                session.pace_mut().resume();
            }
            BoardCommand::Unfold(row) => self.chosen = row,
        }
    }

    /// Unfolds a row, or folds it again.
    #[must_use]
    pub fn toggle(&self, row: usize) -> BoardCommand {
        BoardCommand::Unfold((self.chosen != Some(row)).then_some(row))
    }

    /// Goes to the next row or the one before. Beyond the ends, all are folded.
    #[must_use]
    pub fn turn(&self, session: &Session, is_forward: bool) -> BoardCommand {
        let count = row_count(session);
        let row = match is_forward {
            true => Some(self.chosen.map_or(0, |row| row + 1)),
            false => self.chosen.unwrap_or(count).checked_sub(1),
        };
        BoardCommand::Unfold(row.filter(|row| *row < count))
    }

    /// Enter goes back to all rows, and there checks again if that may tell something new.
    #[must_use]
    pub fn on_enter(&self, session: &Session) -> Option<BoardCommand> {
        let lesson = session.present_lesson();
        if self.chosen.is_some() {
            return Some(BoardCommand::Unfold(None));
        }
        let is_due = match board::is_checking(lesson) {
            true => session.pace().is_paused(),
            false => !is_won(lesson),
        };
        is_due.then_some(BoardCommand::Check)
    }
}

#[must_use]
pub fn row_count(session: &Session) -> usize {
    board::challenges(session.scenario()).count()
}

#[must_use]
pub fn is_won(lesson: &Lesson) -> bool {
    board::step_of(lesson.scenario()).is_some_and(|step| step < lesson.current())
}
