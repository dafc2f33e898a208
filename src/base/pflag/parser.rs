//! Splits the words of a command line into flags and positional arguments.
//!
//! Source: `parseArgs`, `parseLongArg` and `parseSingleShortArg` in `flag.go`, and `errors.go`.

use std::fmt;

use podlab_gotemplate::text::quote;

use crate::{FlagSpec, Name, Parsed};

#[derive(Clone, Copy)]
pub struct Parser<'a> {
    flags: &'a [FlagSpec],
    is_interspersed: bool,
    takes_underscores: bool,
    skips_unknown: bool,
}

/// Sees each flag with its value as typed, and may say why that is wrong.
type Check<'a> = &'a mut dyn FnMut(&FlagSpec, &str) -> Result<(), String>;

impl<'a> Parser<'a> {
    /// Of two flags with one name or letter, the first is taken.
    #[must_use]
    pub fn new(flags: &'a [FlagSpec]) -> Self {
        Self { flags, is_interspersed: true, takes_underscores: false, skips_unknown: false }
    }

    /// Unless flags are interspersed, they end at the first positional argument.
    #[must_use]
    pub fn interspersed(self, is_interspersed: bool) -> Self {
        Self { is_interspersed, ..self }
    }

    /// Takes `--dry_run` for `--dry-run`, as `WordSepNormalizeFunc` of Kubernetes does.
    #[must_use]
    pub fn with_underscores(self) -> Self {
        Self { takes_underscores: true, ..self }
    }

    /// Skips an unknown flag with what looks like its value, as `ParseErrorsAllowlist` does.
    #[must_use]
    pub fn skipping_unknown(self) -> Self {
        Self { skips_unknown: true, ..self }
    }

    /// # Errors
    /// For unknown flags, missing values and values of the wrong type.
    pub fn parse(self, words: &[String]) -> Result<Parsed, Error> {
        self.parse_with(words, &mut |_, _| Ok(()))
    }

    /// For a program with types of its own, which `check` parses.
    ///
    /// # Errors
    /// As [`Self::parse`], and for the values that `check` refuses.
    pub fn parse_with(self, words: &[String], check: Check<'_>) -> Result<Parsed, Error> {
        let mut reader = Reader { parser: self, rest: words, parsed: Parsed::default(), check };

        while let Some(word) = reader.rest.split_off_first() {
            let result = match word.strip_prefix('-') {
                Some("-") => {
                    reader.parsed.dash = Some(reader.parsed.args.len());
                    break;
                }
                Some(long) if long.starts_with('-') => reader.read_long(&long[1..]),
                Some(letters) if !letters.is_empty() => reader.read_shorthands(letters),
                _ => {
                    reader.parsed.args.push(word.clone());
                    if self.is_interspersed { continue } else { break }
                }
            };
            result.map_err(|error| Error { word: word.clone(), ..error })?;
        }

        reader.parsed.args.extend_from_slice(reader.rest);
        Ok(reader.parsed)
    }
}

/// One pass over a line.
struct Reader<'a, 'c> {
    parser: Parser<'a>,
    rest: &'a [String],
    parsed: Parsed,
    check: Check<'c>,
}

impl<'a> Reader<'a, '_> {
    fn read_long(&mut self, long: &'a str) -> Result<(), Error> {
        if long.starts_with(['-', '=']) {
            return Err(Error::new(ErrorKind::BadSyntax, format!("bad flag syntax: --{long}")));
        }
        let (name, attached) =
            long.split_once('=').map_or((long, None), |(name, value)| (name, Some(value)));

        let normal = if self.parser.takes_underscores { &name.replace('_', "-") } else { name };
        let Some(flag) = self.parser.flags.iter().find(|flag| flag.name.is(normal)) else {
            let message = format!("unknown flag: --{name}");
            return self.unknown(format!("--{normal}"), attached.is_some(), message);
        };

        match attached.or(flag.implied).or_else(|| self.next_word()) {
            Some(value) => self.set(flag, value),
            None => Err(Error::missing(flag, &format!("--{name}"))),
        }
    }

    /// Switches may be run together, as in `-it`. A flag that needs a value takes the rest of the
    /// word, as in `-oyaml`, or else the next word.
    fn read_shorthands(&mut self, mut letters: &'a str) -> Result<(), Error> {
        // pflag leaves the flags of `go test` alone.
        while let Some(letter) = letters.chars().next().filter(|_| !letters.starts_with("test.")) {
            let spelling = letters;
            letters = &letters[letter.len_utf8()..];
            // A lone `=` is no separator: `-o=` has the value `=`.
            let attached = letters.strip_prefix('=').filter(|value| !value.is_empty());
            if attached.is_some() {
                letters = "";
            }

            let mut flags = self.parser.flags.iter();
            let Some(flag) = flags.find(|flag| flag.shorthand == Some(letter)) else {
                // pflag looks at bytes, and so names only the first of a longer character.
                let shown = char::from(spelling.as_bytes()[0]);
                let message = format!("unknown shorthand flag: {shown:?} in -{spelling}");
                self.unknown(format!("-{letter}"), attached.is_some(), message)?;
                continue;
            };

            let value = match attached.or(flag.implied) {
                Some(value) => Some(value),
                None if letters.is_empty() => self.next_word(),
                None => Some(std::mem::take(&mut letters)),
            };
            let missing = || Error::missing(flag, &format!("{letter:?} in -{spelling}"));
            self.set(flag, value.ok_or_else(missing)?)?;
        }
        Ok(())
    }

    fn unknown(&mut self, flag: String, has_value: bool, message: String) -> Result<(), Error> {
        if flag == "--help" || flag == "-h" {
            return Err(Error::new(ErrorKind::Help, "pflag: help requested".to_owned()));
        }
        if !self.parser.skips_unknown {
            return Err(Error::new(ErrorKind::Unknown(flag), message));
        }

        if !has_value && self.rest.first().is_some_and(|next| !next.starts_with('-')) {
            self.next_word();
        }
        Ok(())
    }

    fn next_word(&mut self) -> Option<&'a str> {
        self.rest.split_off_first().map(String::as_str)
    }

    fn set(&mut self, flag: &FlagSpec, value: &str) -> Result<(), Error> {
        self.parsed.set(flag, value)?;
        (self.check)(flag, value).map_err(|why| Error::invalid(flag, value, &why))
    }
}

/// A wrong command line. It is displayed in the words of pflag.
#[derive(Clone, Debug)]
pub struct Error {
    pub kind: ErrorKind,
    /// The word of the line that has the flag; empty if the value has come from elsewhere.
    pub word: String,
    message: String,
}

#[derive(Clone, Debug, PartialEq)]
pub enum ErrorKind {
    /// `--help` or `-h`, for a command that declares no such flag.
    Help,
    BadSyntax,
    /// With its dashes: `--name` or `-n`.
    Unknown(String),
    /// The value of this flag is missing or wrong.
    BadValue(Name),
}

impl Error {
    fn new(kind: ErrorKind, message: String) -> Self {
        Self { kind, word: String::new(), message }
    }

    fn missing(flag: &FlagSpec, spelling: &str) -> Self {
        Self::new(ErrorKind::BadValue(flag.name), format!("flag needs an argument: {spelling}"))
    }

    pub(crate) fn invalid(flag: &FlagSpec, value: &str, why: &str) -> Self {
        let message = format!("invalid argument {} for \"{flag}\" flag: {why}", quote(value));
        Self::new(ErrorKind::BadValue(flag.name), message)
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}
