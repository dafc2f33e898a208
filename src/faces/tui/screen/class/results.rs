//! The ranked results of the class, as they were when the teacher asked for them.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::action::{Action, ClassCommand};
use podlab_app::guidance::keys::Key;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_classroom::scoreboard::{Ranked, ScoreRow, Scoreboard};
use podlab_classroom::weights::Percent;

use crate::hit::HitAreas;
use crate::screen::ui_command::UiCommand;
use crate::screen::{Cover, Screen};
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, text};

/// The longest name that a participant can choose.
const NAME_COLUMNS: usize = 30;

#[derive(Default)]
pub(crate) struct ResultList {
    cursor: usize,
}

fn scoreboard<'c>(context: &ScreenContext<'c>) -> Option<&'c Scoreboard> {
    Scoreboard::of(&context.class?.teacher()?.client)
}

fn row_text(row: &ScoreRow, context: &ScreenContext<'_>) -> String {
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

fn columns(rank: &str, name: &str, result: &str) -> String {
    let gap = " ".repeat(NAME_COLUMNS.saturating_sub(text::width(name)));
    format!("{rank:>3}  {name}{gap} {result}")
}

impl Screen for ResultList {
    fn lists_participants(&self) -> bool {
        true
    }

    fn name(&self) -> ScreenName {
        ScreenName::Menu
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("class-results")
    }

    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Box { width: 100, height: 100 }
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        if *action == Action::Enter {
            return vec![UiCommand::Close, UiCommand::Class(ClassCommand::ShowResults)];
        }

        let count = scoreboard(context).map_or(0, |board| board.rows.len());
        match scroll::moved(self.cursor, action, count, context.body.height.into()) {
            Some(cursor) => {
                self.cursor = cursor;
                vec![UiCommand::Handled]
            }
            None => Vec::new(),
        }
    }

    fn footer_keys(&self, _context: &ScreenContext<'_>) -> Option<Vec<Key>> {
        Some(vec![
            Key::button("enter", "key-update", Action::Enter),
            Key::button("esc", "key-back", Action::Back),
        ])
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _hits: &mut HitAreas,
    ) {
        let inside = pane::popup(buffer, area, context.theme, &self.title(context));
        let muted = context.style(Meaning::Muted);
        let Some(board) = scoreboard(context) else {
            return text::put_at(buffer, inside, (1, 0), &context.text("class-grading"), muted);
        };

        let width = inside.width.saturating_sub(2).into();
        let mut note = text::wrap(&context.text("class-results-note"), width);
        note.extend(text::wrap(&board.address, width));
        let [name, result] =
            ["class-results-name", "class-results-columns"].map(|id| context.text(id));
        text::put_at(buffer, inside, (2, 0), &columns("#", &name, &format!("   {result}")), muted);

        let height = inside.height.saturating_sub(note.len() as u16 + 2);
        let list = Rect { y: inside.y + 1, height, ..inside }.intersection(inside);
        for (row, line) in (height + 2..).zip(&note) {
            text::put_at(buffer, inside, (1, row), line, muted);
        }

        if board.rows.is_empty() {
            return text::put_at(buffer, list, (2, 0), &context.text("class-results-empty"), muted);
        }

        let first = scroll::first(self.cursor, board.rows.len(), list.height.into());
        let lines = board.rows.iter().enumerate().skip(first).map(|(index, row)| {
            let pointer = context.theme.pointer(index == self.cursor);
            let meaning = if index == self.cursor { Meaning::Selected } else { Meaning::Text };
            context.line(format!(" {pointer}{}", row_text(row, context)), meaning)
        });
        text::put_lines(buffer, list, &Vec::from_iter(lines.take(list.height.into())));
        scroll::bar(buffer, list, context.theme, first, board.rows.len());
    }
}
