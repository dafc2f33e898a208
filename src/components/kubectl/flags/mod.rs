//! Flag parsing with the behaviour and error messages of pflag and cobra.
//!
//! A verb declares its flags as the fields of a struct, with [`flags!`]. That struct gives the
//! parser, the help and the completion its [`FlagSpec`]s, and is then filled from the parsed
//! [`Flags`].

mod spec;
#[cfg(test)]
mod tests;
mod typed;

use podlab_engine::SimDuration;

use crate::failure::Failure;

pub use crate::compat::flags::*;
pub(crate) use spec::{FlagSpec, Name, ValueKind};
pub(crate) use typed::{Args, Field, FlagSet, Ignored, List, SignedDuration, Text, flags};

/// A parsed command line. Verbs read it through their own structs.
#[derive(Clone, Debug, Default)]
pub struct Flags {
    /// In the order in which each first appears.
    pub(crate) given: Vec<GivenFlag>,
    /// Positional arguments.
    pub args: Vec<String>,
    /// The number of positional arguments before `--`.
    pub dash: Option<usize>,
}

#[derive(Clone, Debug)]
pub(crate) struct GivenFlag {
    pub(crate) name: Name,
    pub(crate) is_ignored: bool,
    /// One for each time that it appears.
    pub(crate) values: Vec<String>,
    /// What verbs read in place of the last value.
    resolved: Option<String>,
}

impl Flags {
    /// Parses the arguments of `command`. Of two flags with one name, the first is taken.
    ///
    /// # Errors
    /// For unknown flags, missing values and values of the wrong type.
    pub(crate) fn from_words(
        command: &str,
        declared: &[FlagSpec],
        words: &[String],
    ) -> Result<Self, Failure> {
        let usage_error = |text: String| {
            let program = format!("kubectl {command}");
            Failure::client(format!("{text}\nSee '{} --help' for usage.", program.trim_end()))
        };

        let mut flags = Self::default();
        let mut words = words.iter();
        while let Some(word) = words.next() {
            if word == "--" {
                flags.dash = Some(flags.args.len());
                flags.args.extend(words.cloned());
                break;
            } else if let Some(long) = word.strip_prefix("--") {
                flags.parse_long(long, declared, &mut words).map_err(usage_error)?;
            } else if word.len() > 1 && word.starts_with('-') {
                flags.parse_shorthands(word, declared, &mut words).map_err(usage_error)?;
            } else {
                flags.args.push(word.clone());
            }
        }
        Ok(flags)
    }

    fn parse_long<'w>(
        &mut self,
        long: &str,
        declared: &[FlagSpec],
        words: &mut impl Iterator<Item = &'w String>,
    ) -> Result<(), String> {
        let (name, value) =
            long.split_once('=').map_or((long, None), |(name, value)| (name, Some(value)));
        if name.is_empty() {
            return Err(format!("bad flag syntax: --{long}"));
        }
        let known = declared.iter().find(|flag| flag.name.is(name));
        let flag = known.ok_or_else(|| format!("unknown flag: --{name}"))?;

        let value = match value.or(flag.implied) {
            Some(value) => value.to_owned(),
            None => {
                words.next().cloned().ok_or_else(|| format!("flag needs an argument: --{name}"))?
            }
        };
        self.set(flag, &value, &format!("--{name}"))
    }

    fn parse_shorthands<'w>(
        &mut self,
        word: &str,
        declared: &[FlagSpec],
        words: &mut impl Iterator<Item = &'w String>,
    ) -> Result<(), String> {
        let mut rest = word.get(1..).unwrap_or_default();
        while let Some(letter) = rest.chars().next() {
            let spelling = rest;
            rest = &rest[letter.len_utf8()..];
            let known = declared.iter().find(|flag| flag.shorthand == Some(letter));
            let flag = known
                .ok_or_else(|| format!("unknown shorthand flag: {letter:?} in -{spelling}"))?;

            // Switches may be run together, as in `-it`. A flag that needs a value takes the rest of
            // the word, as in `-oyaml`, or else the next word.
            let value = if let Some(value) = rest.strip_prefix('=') {
                rest = "";
                value.to_owned()
            } else if let Some(implied) = flag.implied {
                implied.to_owned()
            } else if !rest.is_empty() {
                std::mem::take(&mut rest).to_owned()
            } else {
                words
                    .next()
                    .cloned()
                    .ok_or_else(|| format!("flag needs an argument: {letter:?} in -{spelling}"))?
            };
            self.set(flag, &value, &format!("-{letter}, --{}", flag.name))?;
        }
        Ok(())
    }

    fn set(&mut self, flag: &FlagSpec, value: &str, spelling: &str) -> Result<(), String> {
        if let Some(why) = flag.kind.error_in(value) {
            return Err(format!("invalid argument {value:?} for \"{spelling}\" flag: {why}"));
        }
        self.append(flag, value);
        Ok(())
    }

    fn append(&mut self, flag: &FlagSpec, value: &str) {
        match self.given.iter_mut().find(|given| given.name == flag.name) {
            Some(given) => given.values.push(value.to_owned()),
            None => self.given.push(GivenFlag {
                name: flag.name,
                is_ignored: flag.is_ignored,
                values: vec![value.to_owned()],
                resolved: None,
            }),
        }
    }

    /// Lets verbs read another value of a flag. What was typed is kept for `--record`.
    pub(crate) fn resolve(&mut self, flag: &FlagSpec, value: &str) {
        if let Some(given) = self.given.iter_mut().find(|given| given.name == flag.name) {
            given.resolved = Some(value.to_owned());
        }
    }

    fn values(&self, name: Name) -> &[String] {
        self.given.iter().find(|given| given.name == name).map_or(&[], |given| &given.values)
    }

    /// The value that counts, unless the flag is a list.
    fn last(&self, name: Name) -> Option<&str> {
        let given = self.given.iter().find(|given| given.name == name)?;
        given.resolved.as_ref().or(given.values.last()).map(String::as_str)
    }

    /// The same line without these flags.
    pub(crate) fn without(&self, specs: &[FlagSpec]) -> Self {
        let mut rest = self.clone();
        rest.given.retain(|given| specs.iter().all(|spec| spec.name != given.name));
        rest
    }
}

/// Parses a Go duration: `30s`, `1m30s`, `1.5h`, `500ms`. Negative durations become zero.
#[must_use]
pub fn parse_duration(text: &str) -> Option<SimDuration> {
    match text.strip_prefix('-') {
        Some(magnitude) => SimDuration::parse(magnitude).map(|_| SimDuration::ZERO),
        None => SimDuration::parse(text),
    }
}
