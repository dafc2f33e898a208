//! A list of commands to choose one from.

use super::{Screen, scroll};
use crate::command::Command;
use crate::command::dialog::Menu;
use crate::context::Context;
use crate::input::Input;
use crate::remark::Remark;
use crate::screen_name::ScreenName;
use crate::symbols::Meaning;
use crate::web::content::{Content, Dialog, Row};

impl Screen for Menu {
    fn name(&self) -> ScreenName {
        if self.search.is_some() { ScreenName::SearchMenu } else { ScreenName::Menu }
    }

    fn title(&self, _context: &Context<'_>) -> String {
        self.title.clone()
    }

    fn update(&mut self, action: &Command, context: &Context<'_>) -> Vec<Command> {
        let found = self.found();
        if let Some(cursor) = scroll::moved(self.cursor, action, found.len(), context.rows) {
            self.cursor = cursor;
            return vec![Command::Handled];
        }

        match (action, &mut self.search) {
            (Command::Enter, _) if let Some(item) = found.get(self.cursor) => {
                let (_, command) = self.items.remove(*item);
                return vec![Command::Close, command];
            }
            (Command::Key(key), Some(search)) => _ = search.typed.key(key),
            (Command::Paste(pasted), Some(search)) => search.typed.insert(pasted),
            _ => return Vec::new(),
        }
        self.cursor = 0;
        vec![Command::Handled]
    }

    fn receive_text(&mut self, words: &str) {
        if let Some(search) = &mut self.search {
            search.typed = Input::of(words);
            self.cursor = 0;
        }
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let rows = self.found().into_iter().enumerate().map(|(index, item)| {
            let (label, _) = &self.items[item];
            let heading = self.heading(item);
            let (label, detail) = label.split_once("  ").unwrap_or((label, heading));
            Row::new(index, label, detail.trim(), true).chosen_if(index == self.cursor)
        });
        let mut remarks = vec![
            Remark { text: self.question.clone(), meaning: Meaning::Text },
            Remark { text: self.note.clone(), meaning: Meaning::Muted },
        ];
        remarks.retain(|remark| !remark.text.is_empty());
        let filter = self.search.as_ref().map(|_| context.text("docs-search"));
        Dialog {
            title: self.title(context),
            filter,
            rows: rows.collect(),
            remarks,
            ..Dialog::default()
        }
        .into()
    }
}
