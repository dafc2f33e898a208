//! Long texts: descriptions, manifests, logs. They are made anew for every frame, so they are
//! always up to date.

use podlab_model::ObjectKey;

use super::{Screen, objects};
use crate::command::Command;
use crate::context::Context;
use crate::screen_name::ScreenName;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Source {
    Describe(ObjectKey),
    /// `kubectl get -o yaml`.
    Yaml(ObjectKey),
    Logs {
        pod: ObjectKey,
        /// Of the previous instance of the container.
        is_previous: bool,
    },
}

pub struct TextScreen {
    pub source: Source,
    pub top: usize,
    pub shift: usize,
    pub follows: bool,
    pub wraps: bool,
    /// The text that is searched for.
    pub search: String,
}

impl TextScreen {
    pub fn new(source: Source) -> Self {
        let follows = matches!(source, Source::Logs { .. });
        let wraps = !matches!(source, Source::Yaml(_));
        Self { source, top: 0, shift: 0, follows, wraps, search: String::new() }
    }

    pub fn key(&self) -> &ObjectKey {
        match &self.source {
            Source::Describe(key) | Source::Yaml(key) | Source::Logs { pod: key, .. } => key,
        }
    }
}

impl Screen for TextScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Text
    }

    fn title(&self, context: &Context<'_>) -> String {
        let id = match &self.source {
            Source::Describe(_) => "text-describe",
            Source::Yaml(_) => "text-yaml",
            Source::Logs { is_previous: false, .. } => "text-logs",
            Source::Logs { is_previous: true, .. } => "text-previous",
        };
        format!("{} {}", context.text(id), self.key())
    }

    fn update(&mut self, command: &Command, _context: &Context<'_>) -> Vec<Command> {
        match command {
            Command::Left => self.shift = self.shift.saturating_sub(8),
            Command::Right => self.shift += 8,
            Command::Wrap => self.wraps.toggle(),
            Command::Follow => self.follows.toggle(),
            Command::Bottom => self.follows = true,
            Command::Filter => return vec![Command::OpenFilter(self.search.clone())],
            Command::Enter => return Vec::new(),
            _ => return objects::commands(command, self.key()),
        }
        vec![Command::Handled]
    }

    fn scroll_to(&mut self, top: usize) {
        (self.top, self.follows) = (top, false);
    }

    fn receive_text(&mut self, word: &str) {
        word.clone_into(&mut self.search);
    }
}
