//! What `complete` remembers about a command. Source: bash(1), "Programmable Completion Builtins".

use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_machine::fs::path;

use crate::State;

pub(crate) type Specs = SortedMap<Subject, Arc<Spec>>;

/// What a specification is for.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Subject {
    Command(String),
    /// `-D`: commands that have none.
    Default,
    /// `-E`: an empty line.
    Empty,
    /// `-I`: the first word.
    Initial,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Spec {
    pub(crate) flags: Flags,
    pub(crate) actions: Vec<Action>,
    pub(crate) glob: Option<String>,
    pub(crate) words: Option<String>,
    pub(crate) prefix: Option<String>,
    pub(crate) suffix: Option<String>,
    pub(crate) filter: Option<String>,
    pub(crate) command: Option<String>,
    pub(crate) function: Option<String>,
}

/// An option of `-o`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Flag {
    BashDefault,
    Default,
    DirNames,
    Filenames,
    NoQuote,
    NoSort,
    NoSpace,
    PlusDirs,
}

pub(crate) const FLAGS: [(&str, Flag); 8] = [
    ("bashdefault", Flag::BashDefault),
    ("default", Flag::Default),
    ("dirnames", Flag::DirNames),
    ("filenames", Flag::Filenames),
    ("noquote", Flag::NoQuote),
    ("nosort", Flag::NoSort),
    ("nospace", Flag::NoSpace),
    ("plusdirs", Flag::PlusDirs),
];

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Flags(u8);

impl Flags {
    pub(super) fn of(flag: Flag) -> Self {
        Self(1 << flag as u8)
    }

    pub(crate) fn has(self, flag: Flag) -> bool {
        self.0 & Self::of(flag).0 != 0
    }

    pub(crate) fn set(&mut self, flag: Flag, on: bool) {
        let bit = Self::of(flag).0;
        self.0 = if on { self.0 | bit } else { self.0 & !bit };
    }
}

/// A kind of names, as `-A` gives it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Action {
    Alias,
    Array,
    Builtin,
    Command,
    Directory,
    Export,
    File,
    Function,
    Group,
    Hostname,
    Job,
    Keyword,
    Signal,
    User,
    Variable,
}

/// With their names, and the letters of those that have one.
pub(crate) const ACTIONS: [(Action, &str, Option<char>); 15] = [
    (Action::Alias, "alias", Some('a')),
    (Action::Builtin, "builtin", Some('b')),
    (Action::Command, "command", Some('c')),
    (Action::Directory, "directory", Some('d')),
    (Action::Export, "export", Some('e')),
    (Action::File, "file", Some('f')),
    (Action::Group, "group", Some('g')),
    (Action::Job, "job", Some('j')),
    (Action::Keyword, "keyword", Some('k')),
    (Action::User, "user", Some('u')),
    (Action::Variable, "variable", Some('v')),
    (Action::Array, "arrayvar", None),
    (Action::Function, "function", None),
    (Action::Hostname, "hostname", None),
    (Action::Signal, "signal", None),
];

pub(crate) const UNMODELLED_ACTIONS: [&str; 9] = [
    "binding",
    "disabled",
    "enabled",
    "helptopic",
    "running",
    "service",
    "setopt",
    "shopt",
    "stopped",
];

impl State {
    /// A command that is given by its path also has the specification of its name.
    pub(super) fn spec_of_command(&self, command: &str) -> Option<&Arc<Spec>> {
        [command, path::base_name(command)]
            .into_iter()
            .find_map(|name| self.bash.completions.get(&Subject::Command(name.to_owned())))
    }
}
