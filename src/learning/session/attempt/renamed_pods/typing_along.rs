//! Somebody else's commands, with the names that their Pods have in this session.

use podlab_model::Kind;

use super::matching::{Matches, Origin};
use crate::session::Session;

pub struct TypingAlong {
    matches: Matches,
    typed: Vec<String>,
    /// That of the Pods for which `commands` were worked out.
    revision: u64,
    commands: Vec<String>,
}

impl Default for TypingAlong {
    fn default() -> Self {
        let matches = Matches::of(Origin::OtherCluster);
        Self { matches, typed: Vec::new(), revision: 0, commands: Vec::new() }
    }
}

impl TypingAlong {
    /// `typed` has the latest command first, whose names get the first choice of Pods.
    pub fn follow(&mut self, typed: &[String], session: &Session) {
        let revision = session.front().revision_of(Kind::Pod);
        if std::mem::replace(&mut self.revision, revision) == revision && self.typed == typed {
            return;
        }

        self.typed = typed.to_vec();
        self.matches.forget_gone(session);
        self.commands = typed.iter().map(|line| self.matches.in_text(line, session)).collect();
    }

    /// In the order in which they were given.
    #[must_use]
    pub fn commands(&self) -> &[String] {
        &self.commands
    }
}
