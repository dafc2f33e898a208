//! The ranked results of the class, as they were when the teacher asked for them.

use podlab_classroom::scoreboard::{Ranked, ScoreRow, Scoreboard};
use podlab_classroom::weights::Percent;

use crate::button::{Button, Key, WebCommand};
use crate::command::Command;
use crate::command::class::ClassCommand;
use crate::context::Context;
use crate::remark::Remark;
use crate::screen::{Content, Screen, scroll};
use crate::screen_name::ScreenName;
use crate::symbols::Meaning;
use crate::text;
use crate::web::content::Dialog;

/// The longest name that a participant can choose.
const NAME_COLUMNS: usize = 30;

#[derive(Default)]
pub struct ResultList {
    pub cursor: usize,
}

pub fn scoreboard<'c>(context: &Context<'c>) -> Option<&'c Scoreboard> {
    Scoreboard::of(&context.class?.teacher()?.client)
}

pub fn row_text(row: &ScoreRow, context: &Context<'_>) -> String {
    let (rank, result) = match row.result {
        Ranked::Graded { rank, total, grade_hundredths, is_behind } => {
            let points = format!("{}/{}", total.points, total.points_max);
            let grade = Percent { hundredths: grade_hundredths }.to_string();
            let remark = if is_behind { context.text("class-results-behind") } else { "".into() };
            (rank.to_string(), format!("{points:>9}  {grade:>6} %  {remark}"))
        }
        Ranked::Unknown => (String::new(), context.text("class-results-unknown")),
        Ranked::Absent => (String::new(), context.text("class-results-absent")),
    };
    columns(&rank, &row.name, &result)
}

pub fn columns(rank: &str, name: &str, result: &str) -> String {
    let gap = " ".repeat(NAME_COLUMNS.saturating_sub(text::width(name)));
    format!("{rank:>3}  {name}{gap} {result}")
}

impl Screen for ResultList {
    fn lists_participants(&self) -> bool {
        true
    }

    fn name(&self) -> ScreenName {
        ScreenName::Ranking
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("class-results")
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        if *command == Command::Enter {
            return vec![Command::Close, Command::Class(ClassCommand::ShowResults)];
        }

        let count = scoreboard(context).map_or(0, |board| board.rows.len());
        match scroll::moved(self.cursor, command, count, context.rows) {
            Some(cursor) => {
                self.cursor = cursor;
                vec![Command::Handled]
            }
            None => Vec::new(),
        }
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let rows = scoreboard(context).into_iter().flat_map(|board| &board.rows);
        let remark = |row| Remark { text: row_text(row, context), meaning: Meaning::Text };
        let update =
            Button::new(context.text("key-update"), WebCommand::ToFront { key: Key::Enter });
        let (title, remarks) = (self.title(context), rows.map(remark).collect());
        Dialog { title, remarks, buttons: vec![update], ..Dialog::default() }.into()
    }
}
