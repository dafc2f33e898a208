//! What the parser, the help and the completion know of a flag.

use std::fmt::{self, Write};

use podlab_engine::go_parse;

use super::parse_duration;

/// The name of a flag, made from that of a field: `dry_run` is `--dry-run`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Name(&'static str);

impl Name {
    pub(crate) fn new(field: &'static str) -> Self {
        Self(field.trim_start_matches("r#"))
    }

    /// Whether a user writes it like this, without the two dashes.
    pub(crate) fn is(self, spelling: &str) -> bool {
        self.letters().eq(spelling.chars())
    }

    /// Whether the field is exempt from the warning about dead code.
    #[cfg(test)]
    pub(crate) fn is_of_unread_field(self) -> bool {
        self.0.starts_with('_')
    }

    fn letters(self) -> impl Iterator<Item = char> {
        self.0
            .trim_start_matches('_')
            .chars()
            .map(|letter| if letter == '_' { '-' } else { letter })
    }
}

impl PartialEq for Name {
    fn eq(&self, other: &Self) -> bool {
        self.letters().eq(other.letters())
    }
}

impl fmt::Display for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.letters().try_for_each(|letter| f.write_char(letter))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ValueKind {
    Switch,
    Text,
    /// Text, of which every occurrence counts and not only the last.
    List,
    Integer,
    Duration,
}

impl ValueKind {
    /// Go's error for a value that is not of this kind.
    pub(super) fn error_in(self, value: &str) -> Option<String> {
        match self {
            Self::Switch => go_parse::boolean(value).err(),
            Self::Integer if value.parse::<i64>().is_err() => {
                Some(format!("strconv.ParseInt: parsing {value:?}: invalid syntax"))
            }
            Self::Duration if parse_duration(value).is_none() => {
                Some(go_parse::duration_error(value))
            }
            _ => None,
        }
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct FlagSpec {
    pub(crate) name: Name,
    pub(crate) shorthand: Option<char>,
    pub(crate) kind: ValueKind,
    /// The value when none follows a `=`. A flag without one takes the next word.
    pub(crate) implied: Option<&'static str>,
    /// Whether podlab accepts the flag without acting on it.
    pub(crate) is_ignored: bool,
}

impl FlagSpec {
    /// A flag that takes a text.
    pub(crate) fn new(
        name: &'static str,
        shorthand: Option<char>,
        implied: Option<&'static str>,
    ) -> Self {
        Self { name: Name::new(name), shorthand, kind: ValueKind::Text, implied, is_ignored: false }
    }

    pub(crate) fn of_kind(self, kind: ValueKind) -> Self {
        let implied = if kind == ValueKind::Switch { Some("true") } else { self.implied };
        Self { kind, implied, ..self }
    }

    /// Whether `word` is this flag in its long or short form, and the next word is its value.
    pub(crate) fn takes_word_after(&self, word: &str) -> bool {
        self.implied.is_none() && self.is_spelled(word)
    }

    /// Whether `word` is this flag, in its long or short form.
    pub(crate) fn is_spelled(&self, word: &str) -> bool {
        match word.strip_prefix("--") {
            Some(long) => self.name.is(long),
            None => self.shorthand.is_some_and(|letter| word.chars().eq(['-', letter])),
        }
    }
}
