//! Command lines, and why a program ends when it has read one.

use podlab_machine::guest::CommandError;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Usage {
    /// Its help or its version was asked for.
    Shown(String),
    Refused(String),
}

impl Usage {
    pub(crate) fn not_modelled(program: &str, option: &str) -> Self {
        Self::Refused(format!("podlab: its {program} does not have the option {option}"))
    }
}

impl From<Usage> for CommandError {
    fn from(usage: Usage) -> Self {
        match usage {
            Usage::Shown(text) => (0, text),
            Usage::Refused(text) => (1, text),
        }
    }
}

/// An option of a program, in the manner of getopt_long(3).
pub(crate) struct Flag {
    pub(crate) letter: char,
    pub(crate) long: &'static str,
    pub(crate) takes_value: bool,
}

pub(crate) const fn switch(letter: char, long: &'static str) -> Flag {
    Flag { letter, long, takes_value: false }
}

pub(crate) const fn valued(letter: char, long: &'static str) -> Flag {
    Flag { letter, long, takes_value: true }
}

/// Source of the texts: glibc's getopt.
#[derive(Clone, Debug, thiserror::Error)]
pub(crate) enum FlagError {
    #[error("invalid option -- '{0}'")]
    Letter(char),
    #[error("unrecognized option '--{0}'")]
    Long(String),
    #[error("option requires an argument -- '{0}'")]
    NoValue(char),
}

#[derive(Clone, Debug, Default)]
pub(crate) struct CommandLine {
    /// By their letters, in the order given, with their values or an empty text.
    pub(crate) options: Vec<(char, String)>,
    pub(crate) operands: Vec<String>,
}

impl CommandLine {
    /// With `ends_at_operand`, all words from the first operand on are operands.
    pub(crate) fn parse(
        words: &[String],
        flags: &[Flag],
        ends_at_operand: bool,
    ) -> Result<Self, FlagError> {
        let mut parsed = Self::default();
        let mut words = words.iter().cloned();
        while let Some(word) = words.next() {
            if word == "--" {
                parsed.operands.extend(&mut words);
            } else if let Some(long) = word.strip_prefix("--") {
                let (name, value) = long.split_once('=').unwrap_or((long, ""));
                let flag = flags.iter().find(|flag| flag.long == name);
                parsed.add(
                    flag.ok_or_else(|| FlagError::Long(long.to_owned()))?,
                    value,
                    &mut words,
                )?;
            } else if word.len() > 1 && word.starts_with('-') {
                let mut letters = word[1..].chars();
                while let Some(letter) = letters.next() {
                    let flag = flags
                        .iter()
                        .find(|flag| flag.letter == letter)
                        .ok_or(FlagError::Letter(letter))?;
                    let value: String =
                        if flag.takes_value { letters.by_ref().collect() } else { String::new() };
                    parsed.add(flag, &value, &mut words)?;
                }
            } else {
                parsed.operands.push(word);
                parsed.operands.extend(words.by_ref().take(if ends_at_operand {
                    usize::MAX
                } else {
                    0
                }));
            }
        }
        Ok(parsed)
    }

    fn add(
        &mut self,
        flag: &Flag,
        attached: &str,
        words: &mut dyn Iterator<Item = String>,
    ) -> Result<(), FlagError> {
        let value = match attached {
            "" if flag.takes_value => words.next().ok_or(FlagError::NoValue(flag.letter))?,
            _ => attached.to_owned(),
        };
        self.options.push((flag.letter, value));
        Ok(())
    }

    pub(crate) fn has(&self, letter: char) -> bool {
        self.value(letter).is_some()
    }

    /// The last one counts.
    pub(crate) fn value(&self, letter: char) -> Option<&str> {
        self.options.iter().rfind(|(name, _)| *name == letter).map(|(_, value)| value.as_str())
    }
}

/// The help of a program, which lists the options that it has here.
pub(crate) fn help(synopsis: &str, flags: &[Flag]) -> String {
    let lines = flags.iter().map(|flag| {
        format!(
            "\n  -{}, --{}{}",
            flag.letter,
            flag.long,
            if flag.takes_value { " VALUE" } else { "" }
        )
    });
    format!("Usage:\n {synopsis}\n\nOptions:{}", lines.collect::<String>())
}
