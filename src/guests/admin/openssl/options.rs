//! The options of a subcommand: words after one or two dashes, before any operand.

use podlab_x509::Digest;

use super::io::{Format, STANDARD_STREAM, Source, Stop};

/// The names of options, with spaces between them.
pub(super) struct Syntax {
    switches: &'static str,
    with_value: &'static str,
    /// Whether `-sha256` and the like are switches too.
    takes_digest: bool,
    operands_max: usize,
}

impl Syntax {
    pub(super) const fn new(switches: &'static str, with_value: &'static str) -> Self {
        Self { switches, with_value, takes_digest: false, operands_max: 0 }
    }

    pub(super) const fn with_digest(self) -> Self {
        Self { takes_digest: true, ..self }
    }

    pub(super) const fn with_operands(self, operands_max: usize) -> Self {
        Self { operands_max, ..self }
    }

    /// Lists the options.
    pub(super) fn offer(&self, subcommand: &str) -> String {
        let mut text = format!("podlab: openssl {subcommand} has:");
        for name in self.switch_names() {
            text += &format!(" -{name}");
        }
        for name in self.with_value.split_whitespace() {
            text += &format!(" -{name} val");
        }
        text
    }

    fn switch_names(&self) -> impl Iterator<Item = &'static str> {
        let digests: &[Digest] = if self.takes_digest { &Digest::ALL } else { &[] };
        self.switches.split_whitespace().chain(digests.iter().map(|digest| digest.name()))
    }
}

pub(super) struct Options<'a> {
    pub(super) subcommand: &'a str,
    /// Names and values, in order. The value of a switch is empty.
    pub(super) given: Vec<(&'a str, &'a str)>,
    pub(super) operands: &'a [String],
}

impl<'a> Options<'a> {
    pub(super) fn parse(
        subcommand: &'a str,
        args: &'a [String],
        syntax: &Syntax,
    ) -> Result<Self, Stop> {
        let mut options = Self { subcommand, given: Vec::new(), operands: args };
        while let Some((word, rest)) = options.operands.split_first()
            && let Some(option) = word.strip_prefix('-').filter(|option| !option.is_empty())
        {
            options.operands = rest;
            if option == "-" {
                break;
            }
            options.take(option.trim_prefix('-'), syntax)?;
        }

        if options.operands.len() > syntax.operands_max {
            let hint = format!("{subcommand}: Use -help for summary.");
            let reason = if subcommand == "genrsa" { "Extra arguments given.\n" } else { "" };
            return Err(Stop::Failed(format!("{reason}{hint}")));
        }

        // A wrong format is reported before anything is read or written.
        options.format("inform")?;
        options.format("outform")?;
        Ok(options)
    }

    fn take(&mut self, option: &'a str, syntax: &Syntax) -> Result<(), Stop> {
        if option == "help" || syntax.switch_names().any(|known| known == option) {
            self.given.push((option, ""));
            return Ok(());
        }

        let name = option.split('=').next().unwrap_or(option);
        if !syntax.with_value.split_whitespace().any(|known| known == name) {
            let unknown = Stop::Failed(format!(
                "podlab: openssl: {} -{name} is mistyped or not modelled",
                self.subcommand
            ));
            return Err(unknown.followed_by(&syntax.offer(self.subcommand)));
        }

        if let Some(pair) = option.split_once('=') {
            self.given.push(pair);
        } else if let Some((value, rest)) = self.operands.split_first() {
            self.given.push((name, value));
            self.operands = rest;
        } else {
            return Err(self.usage(&format!("Option -{name} needs a value")));
        }
        Ok(())
    }

    /// The failure for a wrong command line; `reason` may be empty.
    pub(super) fn usage(&self, reason: &str) -> Stop {
        let hint = format!("{}: Use -help for summary.", self.subcommand);
        match reason {
            "" => Stop::Failed(hint),
            _ => Stop::Failed(format!("{}: {reason}\n{hint}", self.subcommand)),
        }
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.get(name).is_some()
    }

    /// The last value.
    pub(super) fn get(&self, name: &str) -> Option<&'a str> {
        self.all(name).pop()
    }

    pub(super) fn all(&self, name: &str) -> Vec<&'a str> {
        self.given.iter().filter(|(known, _)| *known == name).map(|(_, value)| *value).collect()
    }

    /// Which of these switches was given last.
    pub(super) fn last_of(&self, names: &[&str]) -> Option<&'a str> {
        self.given.iter().map(|(name, _)| *name).rfind(|name| names.contains(name))
    }

    pub(super) fn input(&self) -> &'a str {
        self.get("in").unwrap_or(STANDARD_STREAM)
    }

    pub(super) fn output(&self) -> &'a str {
        self.get("out").unwrap_or(STANDARD_STREAM)
    }

    /// The section of the configuration that has the settings of `req`.
    pub(super) fn section(&self) -> &'a str {
        self.get("section").unwrap_or("req")
    }

    pub(super) fn number(&self, name: &str) -> Result<Option<i64>, Stop> {
        self.get(name).map(|text| self.parse_number(text)).transpose()
    }

    /// `-days`, which is a C `int`.
    pub(super) fn days(&self) -> Result<Option<i64>, Stop> {
        match self.number("days")? {
            Some(days) if i32::try_from(days).is_err() => {
                Err(self.usage(&format!("Value \"{days}\" outside integer range")))
            }
            days => Ok(days),
        }
    }

    pub(super) fn parse_number(&self, text: &str) -> Result<i64, Stop> {
        text.parse().map_err(|_| self.usage(&format!("Can't parse \"{text}\" as a number")))
    }

    pub(super) fn digest(&self) -> Option<Digest> {
        self.given.iter().rev().find_map(|(name, _)| digest_named(name))
    }

    fn format(&self, name: &str) -> Result<Option<Format>, Stop> {
        let Some(text) = self.get(name) else { return Ok(None) };
        match text.chars().next() {
            Some('p' | 'P') => Ok(Some(Format::Pem)),
            Some('d' | 'D') => Ok(Some(Format::Der)),
            _ => Err(Stop::not_modelled(&format!("-{name} {text}"))),
        }
    }

    /// `-in` with `-inform`.
    pub(super) fn source(&self) -> Result<Source<'a>, Stop> {
        Ok(Source { file: self.input(), format: self.format("inform")? })
    }

    /// The one of the two forms that `-outform` asks for, and nothing with `-noout`.
    pub(super) fn encoded(&self, pem: String, der: Vec<u8>) -> Result<Vec<u8>, Stop> {
        Ok(match self.format("outform")? {
            _ if self.has("noout") => Vec::new(),
            Some(Format::Pem) | None => pem.into(),
            Some(Format::Der) => der,
        })
    }
}

pub(super) fn digest_named(name: &str) -> Option<Digest> {
    Digest::ALL.into_iter().find(|digest| digest.name() == name)
}
