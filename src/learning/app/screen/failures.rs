//! The menu of failures, commands, views and terms.

use crate::command::Command;
use crate::context::Context;
use crate::input::Input;
use crate::lab::list::List;
use crate::screen::Screen;
use crate::screen::scroll::{self, Scroll};
use crate::screen_name::ScreenName;
use crate::topology_item::TopologyItem;
use crate::web::content::Content;

const PAGE_ROWS: usize = 10;

pub struct FailureList {
    pub list: List,
    pub filter: Input,
    pub scroll: Scroll,
}

impl FailureList {
    pub fn new(around: Option<TopologyItem>, words: &str) -> Self {
        let mut list = List::around(around);
        list.search(words.to_owned());
        Self { list, filter: Input::of(words), scroll: Scroll::default() }
    }
}

impl Screen for FailureList {
    fn name(&self) -> ScreenName {
        ScreenName::Failures
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("fault-title")
    }

    fn update(&mut self, action: &Command, context: &Context<'_>) -> Vec<Command> {
        match action {
            Command::Enter if self.list.is_empty(context) => return vec![Command::Close],
            Command::Enter => {
                return match self.list.enter(context) {
                    None => vec![Command::Handled],
                    Some(pick @ Command::PickTarget(_)) => vec![pick],
                    Some(command) => vec![Command::Close, command],
                };
            }
            Command::Back | Command::Interrupt => return vec![Command::Close],
            Command::Left => self.list.turn(context, -1),
            Command::Right => self.list.turn(context, 1),
            Command::Key(key) => _ = self.filter.key(key),
            Command::Paste(text) => self.filter.insert(text),
            _ if self
                .list
                .move_cursor(context, |at, count| scroll::moved(at, action, count, PAGE_ROWS)) => {}
            _ => return Vec::new(),
        }
        self.list.search(self.filter.search_text());
        vec![Command::Handled]
    }

    fn receive_text(&mut self, words: &str) {
        self.filter = Input::of(words);
        self.list.search(self.filter.search_text());
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        Some(Content::Document(self.list.pane(context).into_document(context)))
    }
}
