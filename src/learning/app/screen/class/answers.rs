//! What has come of the teacher's last failure at each seat. One group at a time is unfolded.

use podlab_classroom::protocol::SeatId;

use crate::command::Command;
use crate::command::class::ClassCommand;
use crate::context::Context;
use crate::pane::room_answers::{Fate, RoomAnswers};
use crate::remark::Remark;
use crate::screen::{Screen, scroll};
use crate::screen_name::ScreenName;
use crate::symbols::Meaning;
use crate::web::content::{Content, Dialog, Row};

#[derive(Default)]
pub struct AnswerList {
    pub cursor: usize,
    unfolded: Option<Fate>,
}

pub enum Entry {
    Group(Fate),
    Seat(SeatId),
}

pub fn answers(context: &Context<'_>) -> Option<RoomAnswers> {
    RoomAnswers::of(context.class?.teacher()?, context.locale)
}

impl AnswerList {
    pub fn entries(&self, context: &Context<'_>) -> Vec<(Entry, Remark)> {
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

    fn title(&self, context: &Context<'_>) -> String {
        answers(context).map_or_else(|| context.text("class-no-answers"), |it| it.title)
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let entries = self.entries(context);
        self.cursor = self.cursor.min(entries.len().saturating_sub(1));
        let moved = scroll::moved(self.cursor, command, entries.len(), context.rows);

        match (moved, command, entries.get(self.cursor)) {
            (Some(cursor), ..) => self.cursor = cursor,
            (_, Command::Enter, Some((Entry::Seat(seat), _))) => {
                return vec![Command::Close, Command::Class(ClassCommand::Watch(*seat))];
            }
            (_, Command::Enter, Some((Entry::Group(fate), _))) => {
                self.unfolded = Some(*fate).filter(|it| self.unfolded != Some(*it));
                let above = entries[..self.cursor].iter();
                self.cursor = above.filter(|(it, _)| matches!(it, Entry::Group(_))).count();
            }
            _ => return Vec::new(),
        }
        vec![Command::Handled]
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let rows = self.entries(context).into_iter().enumerate().map(|(index, (_, remark))| {
            Row::new(index, &remark.text, "", true).chosen_if(index == self.cursor)
        });
        Dialog { title: self.title(context), rows: rows.collect(), ..Dialog::default() }.into()
    }
}
