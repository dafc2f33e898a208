//! Selection of a namespace.

use super::{Screen, scroll};
use crate::command::Command;
use crate::context::Context;
use crate::screen_name::ScreenName;

#[derive(Default)]
pub struct Namespaces {
    pub cursor: usize,
}

impl Namespaces {
    pub fn items(context: &Context<'_>) -> Vec<String> {
        let known = context
            .active
            .map(|active| active.object_cache.namespaces(active.session.cluster()))
            .unwrap_or_default();
        [String::new()].into_iter().chain(known).collect()
    }
}

impl Screen for Namespaces {
    fn name(&self) -> ScreenName {
        ScreenName::Namespaces
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("key-namespace")
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let items = Self::items(context);
        if let Some(cursor) = scroll::moved(self.cursor, command, items.len(), 10) {
            self.cursor = cursor;
            return vec![Command::Handled];
        }
        match command {
            Command::Enter => {
                vec![Command::CloseWithText(items.get(self.cursor).cloned().unwrap_or_default())]
            }
            _ => Vec::new(),
        }
    }
}
