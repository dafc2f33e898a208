//! The shape of an entry in the [table](super::entries).

use super::Command;
use super::chord::Chord;
use crate::screen_name::ScreenName;

/// Where a key works. If a key is bound in several scopes that hold, the first of these wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Scope {
    /// After `?`.
    Sheet,
    On(&'static [ScreenName]),
    /// At a question of an exam.
    Question,
    /// In the cluster, if an object is selected or there is no guide.
    Selection,
    /// In a table, a text or a menu, where letters are keys as in k9s.
    Pager,
    /// In the cluster, or in a view in its place.
    View,
    /// Wherever there is a cursor, or something to scroll.
    Lists,
    /// At an empty prompt, and while a command ignores the keyboard.
    EmptyLine,
    /// In the shell, unless a program reads the keyboard.
    Line,
    /// At an empty prompt, and in the cluster.
    Free,
    /// The same, and while a command ignores the keyboard.
    Idle,
    /// On every screen that is not the shell or a field.
    Screens,
    /// In the shell, even in vim.
    Terminal,
    Everywhere,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Binding {
    pub scope: Scope,
    pub chord: Chord,
}

/// The sections of the key sheet and of the manual.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Group {
    Guide,
    Failures,
    Time,
    Selected,
    Views,
    Session,
    Shell,
    /// What only some screens understand.
    Screen,
}

/// The command for the arguments of a word. `None` if they are wrong.
pub type Parser = fn(&[&str]) -> Option<Command>;

pub struct Entry {
    pub command: Command,
    pub group: Group,
    /// The text id of its name in the footer, on the key sheet and in the menu.
    pub label: &'static str,
    /// For `--help` and the manual.
    pub about: &'static str,
    /// As it is typed, with its arguments in capitals. Empty for a mere move of a cursor.
    pub word: &'static str,
    /// For a word that has arguments.
    pub parser: Option<Parser>,
    pub keys: Vec<Binding>,
    /// Whether the footer of its screens offers it.
    pub is_in_footer: bool,
    /// Whether the key sheet may leave it out for lack of room.
    pub is_rare: bool,
    /// The text id of a row of the key sheet that it shares with the next entry.
    pub pair_label: Option<&'static str>,
}

impl Entry {
    pub(super) fn word(self, word: &'static str) -> Self {
        Self { word, ..self }
    }

    pub(super) fn word_with(self, word: &'static str, parser: Parser) -> Self {
        Self { word, parser: Some(parser), ..self }
    }

    pub(super) fn key(mut self, scope: Scope, chord: Chord) -> Self {
        self.keys.push(Binding { scope, chord });
        self
    }

    pub(super) fn in_footer(self) -> Self {
        Self { is_in_footer: true, ..self }
    }

    pub(super) fn rare(self) -> Self {
        Self { is_rare: true, ..self }
    }

    pub(super) fn paired(self, label: &'static str) -> Self {
        Self { pair_label: Some(label), ..self }
    }

    /// The name of its program in the shell.
    #[must_use]
    pub fn program(&self) -> Option<&'static str> {
        self.word.split(' ').next().filter(|name| !name.is_empty())
    }

    /// Its command, if this is its word with the right arguments.
    #[must_use]
    pub fn parse(&self, words: &[&str]) -> Option<Command> {
        let (name, arguments) = words.split_first()?;
        match self.parser {
            _ if self.program() != Some(name) => None,
            Some(parser) => parser(arguments),
            None => self.word.split(' ').eq(words.iter().copied()).then(|| self.command.clone()),
        }
    }

    #[must_use]
    pub fn key_in(&self, scope: Scope) -> Option<Chord> {
        self.keys.iter().find(|binding| binding.scope == scope).map(|binding| binding.chord)
    }
}
