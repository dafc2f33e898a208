//! What the parser, the help and the completion know of a flag.

use std::fmt::{self, Write};
use std::num::IntErrorKind;

use podlab_engine::go_parse;
use podlab_gotemplate::parse_integer;
use podlab_gotemplate::text::quote;

/// The name of a flag, made from that of a field: `dry_run` is `--dry-run`.
#[derive(Clone, Copy, Debug)]
pub struct Name(&'static str);

impl Name {
    pub fn new(field: &'static str) -> Self {
        Self(field.trim_start_matches("r#"))
    }

    /// The field or the entry of a list that it was made from. The latter is also its spelling.
    pub fn as_declared(self) -> &'static str {
        self.0
    }

    /// Whether a user writes it like this, without the two dashes.
    pub fn is(self, spelling: &str) -> bool {
        self.letters().eq(spelling.chars())
    }

    /// Whether the field is exempt from the warning about dead code.
    pub fn is_of_unread_field(self) -> bool {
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
pub enum ValueKind {
    Switch,
    Text,
    /// Text, of which every occurrence counts and not only the last.
    List,
    Integer,
    Unsigned,
    Duration,
}

impl ValueKind {
    /// A switch as `true` or `false`, a number in decimal, and anything else as it is.
    ///
    /// # Errors
    /// Go's message for a value that is not of this kind.
    pub fn canonical(self, value: &str) -> Result<String, String> {
        match self {
            Self::Switch => go_parse::boolean(value).map(|is_on| is_on.to_string()),
            Self::Unsigned if value.starts_with(['+', '-']) => Err(number_error("Uint", value)),
            Self::Unsigned if value.parse::<u64>().is_ok() && !value.starts_with('0') => {
                Ok(value.to_owned())
            }
            Self::Integer | Self::Unsigned => match parse_integer(value) {
                Some(number) => Ok(number.to_string()),
                None => {
                    Err(number_error(if self == Self::Integer { "Int" } else { "Uint" }, value))
                }
            },
            Self::Duration => go_parse::duration(value).map(|_| value.to_owned()),
            Self::Text | Self::List => Ok(value.to_owned()),
        }
    }
}

fn number_error(go_type: &str, value: &str) -> String {
    let why = match value.parse::<i64>().as_ref().map_err(|error| error.kind()) {
        Err(IntErrorKind::PosOverflow | IntErrorKind::NegOverflow) => "value out of range",
        _ => "invalid syntax",
    };
    format!("strconv.Parse{go_type}: parsing {}: {why}", quote(value))
}

#[derive(Clone, Copy, Debug)]
pub struct FlagSpec {
    pub name: Name,
    pub shorthand: Option<char>,
    pub kind: ValueKind,
    /// The value when none follows a `=`. A flag without one takes the next word.
    pub implied: Option<&'static str>,
    /// Whether podlab accepts the flag without acting on it.
    pub is_ignored: bool,
}

impl FlagSpec {
    /// A flag that takes a text.
    pub fn new(name: &'static str, shorthand: Option<char>, implied: Option<&'static str>) -> Self {
        Self { name: Name::new(name), shorthand, kind: ValueKind::Text, implied, is_ignored: false }
    }

    /// The flags of one kind in a list with blanks between their names.
    pub fn listed(names: &'static str, kind: ValueKind) -> impl Iterator<Item = Self> {
        names.split_whitespace().map(move |name| Self::new(name, None, None).of_kind(kind))
    }

    /// Gives it the letter that stands beside its name, if there is one.
    pub fn with_shorthand_from(self, letters: &[(char, &str)]) -> Self {
        let own = letters.iter().find(|(_, name)| self.name.is(name));
        Self { shorthand: own.map(|(letter, _)| *letter), ..self }
    }

    pub fn of_kind(self, kind: ValueKind) -> Self {
        let implied = if kind == ValueKind::Switch { Some("true") } else { self.implied };
        Self { kind, implied, ..self }
    }

    /// Whether `word` is this flag in its long or short form, and the next word is its value.
    pub fn takes_word_after(&self, word: &str) -> bool {
        self.implied.is_none() && self.is_spelled(word)
    }

    /// Whether `word` is this flag, in its long or short form.
    pub fn is_spelled(&self, word: &str) -> bool {
        match word.strip_prefix("--") {
            Some(long) => self.name.is(long),
            None => self.shorthand.is_some_and(|letter| word.chars().eq(['-', letter])),
        }
    }
}

/// As pflag names it in errors and in help: `-o, --output`.
impl fmt::Display for FlagSpec {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(letter) = self.shorthand {
            write!(f, "-{letter}, ")?;
        }
        write!(f, "--{}", self.name)
    }
}
