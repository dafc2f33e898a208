//! What has come of the teacher's last failure at each seat. One group at a time is unfolded.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::action::{Action, ClassCommand};
use podlab_app::class::room_answers::{Fate, RoomAnswers};
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::web::content::{Content, Dialog, Remark, Row};
use podlab_classroom::protocol::SeatId;

use crate::hit::HitAreas;
use crate::screen::ui_command::UiCommand;
use crate::screen::{Cover, Screen};
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, text};

#[derive(Default)]
pub(crate) struct AnswerList {
    cursor: usize,
    unfolded: Option<Fate>,
}

enum Entry {
    Group(Fate),
    Seat(SeatId),
}

pub(super) fn answers(context: &ScreenContext<'_>) -> Option<RoomAnswers> {
    RoomAnswers::of(context.class?.teacher()?, context.locale)
}

impl AnswerList {
    fn entries(&self, context: &ScreenContext<'_>) -> Vec<(Entry, Remark)> {
        let mut entries = Vec::new();
        for group in answers(context).into_iter().flat_map(|it| it.groups) {
            let text = format!("{:>3}  {}", group.seats.len(), group.heading.text);
            entries.push((Entry::Group(group.fate), Remark { text, ..group.heading }));
            if self.unfolded == Some(group.fate) {
                entries.extend(group.seats.into_iter().map(|it| {
                    let text = format!("     {}  {}", it.name, it.cost);
                    (Entry::Seat(it.seat), Remark { text, meaning: Meaning::Text })
                }));
            }
        }
        entries
    }
}

impl Screen for AnswerList {
    fn lists_participants(&self) -> bool {
        true
    }

    fn name(&self) -> ScreenName {
        ScreenName::Menu
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        answers(context).map_or_else(|| context.text("class-no-answers"), |it| it.title)
    }

    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Box { width: 100, height: 100 }
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let entries = self.entries(context);
        // Seats move to other groups while this is open.
        self.cursor = self.cursor.min(entries.len().saturating_sub(1));
        let moved = scroll::moved(self.cursor, action, entries.len(), context.body.height.into());

        match (moved, action, entries.get(self.cursor)) {
            (Some(cursor), ..) => self.cursor = cursor,
            (_, Action::Enter, Some((Entry::Seat(seat), _))) => {
                return vec![UiCommand::Close, UiCommand::Class(ClassCommand::Watch(*seat))];
            }
            (_, Action::Enter, Some((Entry::Group(fate), _))) => {
                self.unfolded = Some(*fate).filter(|it| self.unfolded != Some(*it));
                let above = entries[..self.cursor].iter();
                self.cursor = above.filter(|(it, _)| matches!(it, Entry::Group(_))).count();
            }
            _ => return Vec::new(),
        }
        vec![UiCommand::Handled]
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let inside = pane::popup(buffer, area, context.theme, &self.title(context));
        let entries = self.entries(context);
        let cursor = self.cursor.min(entries.len().saturating_sub(1));

        // Below the list the chosen entry stands in full, if its row is too short for it.
        let width = inside.width.saturating_sub(4).into();
        let long = entries.get(cursor).filter(|(_, it)| text::width(&it.text) > width);
        let whole = long.map_or_else(Vec::new, |(_, it)| text::wrap(it.text.trim(), width));
        let list = Rect { height: inside.height.saturating_sub(whole.len() as u16), ..inside };
        for (row, line) in (list.height..).zip(&whole) {
            text::put_at(buffer, inside, (3, row), line, context.style(Meaning::Muted));
        }

        let first = scroll::first(cursor, entries.len(), list.height.into());
        let lines = entries.iter().enumerate().skip(first).map(|(index, (_, remark))| {
            let pointer = context.theme.pointer(index == cursor);
            let meaning = if index == cursor { Meaning::Selected } else { remark.meaning };
            context.line(format!(" {pointer} {}", remark.text), meaning)
        });
        text::put_lines(buffer, list, &Vec::from_iter(lines.take(list.height.into())));
        scroll::bar(buffer, list, context.theme, first, entries.len());
        hits.add_choices(list, first..entries.len());
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        let rows = self.entries(context).into_iter().enumerate().map(|(index, (_, remark))| {
            Row::new(index, &remark.text, "", true).chosen_if(index == self.cursor)
        });
        Dialog { title: self.title(context), rows: rows.collect(), ..Dialog::default() }.into()
    }
}
