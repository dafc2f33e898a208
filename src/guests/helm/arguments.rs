//! Reads a command line, with the errors of Go's `cobra` and `pflag`.

use podlab_engine::{SimDuration, go_parse};
use podlab_model::suggest::edit_distance;

use crate::error::{Result, bail, log_line, not_modelled};
use crate::help::{Command, Flag, Manual, Support};
use crate::host::Host;

/// Variables that stand in for flags.
const VARIABLES: [(&str, &str); 13] = [
    ("HELM_DEBUG", "debug"),
    ("HELM_KUBEAPISERVER", "kube-apiserver"),
    ("HELM_KUBECAFILE", "kube-ca-file"),
    ("HELM_KUBEINSECURE_SKIP_TLS_VERIFY", "kube-insecure-skip-tls-verify"),
    ("HELM_KUBETLS_SERVER_NAME", "kube-tls-server-name"),
    ("HELM_KUBEASUSER", "kube-as-user"),
    ("HELM_KUBEASGROUPS", "kube-as-group"),
    ("HELM_KUBECONTEXT", "kube-context"),
    ("HELM_KUBETOKEN", "kube-token"),
    ("HELM_MAX_HISTORY", "history-max"),
    ("HELM_NAMESPACE", "namespace"),
    ("HELM_REPOSITORY_CACHE", "repository-cache"),
    ("HELM_REPOSITORY_CONFIG", "repository-config"),
];

pub(crate) struct Arguments {
    /// Such as `repo add`.
    pub(crate) command: &'static str,
    pub(crate) operands: Vec<String>,
    /// The text to print in place of running the command.
    pub(crate) help: Option<String>,
    /// For standard error.
    pub(crate) warnings: String,
    /// `$HELM_DRIVER`.
    pub(crate) driver: Option<String>,
    flags: Vec<Flag>,
    /// In their order, with values that have been checked.
    given: Vec<(&'static str, String)>,
}

impl Arguments {
    pub(crate) fn parse(words: &[String]) -> Result<Self> {
        let manual = Manual::read();
        let (command, rest) = find_command(&manual, words);
        let flags = command.flags.iter().chain(&manual.root().flags).copied().collect();
        let mut arguments = Self {
            command: command.path,
            operands: Vec::new(),
            help: None,
            warnings: String::new(),
            driver: None,
            flags,
            given: Vec::new(),
        };

        let mut rest = rest.into_iter();
        while let Some(word) = rest.next() {
            match word.strip_prefix('-') {
                Some("-") => arguments.operands.extend(rest.by_ref().map(str::to_owned)),
                None | Some("") => arguments.operands.push(word.to_owned()),
                // An unknown command is reported before its flags.
                Some(_) if command.path.is_empty() && !arguments.operands.is_empty() => {}
                Some(long) if long.starts_with('-') => arguments.long(&long[1..], &mut rest)?,
                Some(letters) => arguments.short(letters, &mut rest)?,
            }
        }

        match arguments.operands.first() {
            Some(word) if command.path.is_empty() => return Err(unknown_command(&manual, word)),
            _ if command.path == "help" && !arguments.is_on("help") => {
                arguments.help = Some(manual.help(manual.find(&arguments.operands)))
            }
            _ if arguments.is_on("help") || !manual.children(command).is_empty() => {
                arguments.help = Some(manual.help(command))
            }
            _ => check_count(command, arguments.operands.len())?,
        }
        Ok(arguments)
    }

    fn long(&mut self, word: &str, rest: &mut dyn Iterator<Item = &str>) -> Result<()> {
        let (name, attached) =
            word.split_once('=').map_or((word, None), |(name, value)| (name, Some(value)));
        let Some(flag) = self.flag(name) else { bail!("unknown flag: --{name}") };

        match attached.or(Some(flag.bare).filter(|bare| !bare.is_empty())).or_else(|| rest.next()) {
            Some(value) => self.set(flag, value),
            None => bail!("flag needs an argument: --{name}"),
        }
    }

    fn short(&mut self, mut letters: &str, rest: &mut dyn Iterator<Item = &str>) -> Result<()> {
        while let Some(letter) = letters.chars().next() {
            let Some(flag) = self.flags.iter().find(|flag| flag.letter == Some(letter)).copied()
            else {
                bail!("unknown shorthand flag: {letter:?} in -{letters}")
            };

            let after = &letters[1..];
            match after.strip_prefix('=') {
                Some(value) => return self.set(flag, value),
                None if !flag.bare.is_empty() => self.set(flag, flag.bare)?,
                None if !after.is_empty() => return self.set(flag, after),
                None => match rest.next() {
                    Some(value) => return self.set(flag, value),
                    None => bail!("flag needs an argument: {letter:?} in -{letters}"),
                },
            }
            letters = after;
        }
        Ok(())
    }

    fn flag(&self, name: &str) -> Option<Flag> {
        self.flags.iter().find(|flag| flag.name == name).copied()
    }

    fn set(&mut self, flag: Flag, value: &str) -> Result<()> {
        let value = match self.checked(flag, value) {
            Ok(value) => value,
            Err(reason) => {
                bail!("invalid argument {value:?} for \"{}\" flag: {reason}", flag.label())
            }
        };

        let mut name = flag.name;
        match flag.support {
            Support::Full => {}
            Support::Refused => return Err(not_modelled(&format!("--{name}"))),
            Support::NoEffect => self.warnings += &format!("podlab: --{name} has no effect here\n"),
            Support::Deprecated => {
                self.warnings +=
                    &format!("Flag --{name} has been deprecated, {}\n", flag.description);
                let successor =
                    flag.description.split(' ').find_map(|word| word.strip_prefix("--"));
                name = successor.unwrap_or(name);
            }
        }
        self.given.push((name, value));
        Ok(())
    }

    /// The value in its plain form, or why it is wrong.
    fn checked(&mut self, flag: Flag, value: &str) -> std::result::Result<String, String> {
        match (flag.type_name, go_parse::boolean(value)) {
            ("", is_on) => is_on.map(|is_on| is_on.to_string()),
            ("int" | "uint", _) => match podlab_gotemplate::parse_integer(value) {
                Some(number) if number >= 0 || flag.type_name == "int" => Ok(number.to_string()),
                _ => Err(format!(
                    "strconv.Parse{}: parsing {value:?}: invalid syntax",
                    if flag.type_name == "int" { "Int" } else { "Uint" }
                )),
            },
            ("duration", _) => go_parse::duration(value).map(|_| value.to_owned()),
            ("format", _) if !["table", "json", "yaml"].contains(&value) => {
                Err("invalid format type".to_owned())
            }
            ("stringToString", _) if !value.split(',').all(|pair| pair.contains('=')) => {
                Err(format!("{value} must be formatted as key=value"))
            }
            ("WaitStrategy", Ok(is_on)) => {
                let strategy = if is_on { "watcher" } else { "hookOnly" };
                let message = format!(
                    "--wait={is_on} is deprecated (boolean value) and can be replaced with \
                     --wait={strategy}"
                );
                self.warnings += &log_line("WARN", &message, &[]);
                Ok(strategy.to_owned())
            }
            ("WaitStrategy", Err(_)) if !["watcher", "hookOnly", "legacy"].contains(&value) => {
                Err(format!(
                    "invalid wait input {value:?}. Valid inputs are watcher, hookOnly, and legacy"
                ))
            }
            _ => Ok(value.to_owned()),
        }
    }

    /// Fills flags that were not given from the environment.
    pub(crate) fn take_variables(&mut self, host: &dyn Host) {
        self.driver = host.variable("HELM_DRIVER");
        for (variable, name) in VARIABLES {
            let Some(flag) = self.flag(name).filter(|_| self.given(name).is_none()) else {
                continue;
            };
            let Some(text) = host.variable(variable).filter(|text| !text.is_empty()) else {
                continue;
            };

            let values = if flag.type_name == "stringArray" {
                text.split(',').collect()
            } else {
                vec![text.as_str()]
            };
            for value in values {
                if let Ok(value) = self.checked(flag, value) {
                    self.given.push((name, value));
                }
            }
        }
    }

    /// Every value of a flag.
    pub(crate) fn all(&self, name: &str) -> Vec<&str> {
        self.given
            .iter()
            .filter(|(given, _)| *given == name)
            .map(|(_, value)| value.as_str())
            .collect()
    }

    /// The same, with each cut at its commas.
    pub(crate) fn list(&self, name: &str) -> Vec<&str> {
        self.all(name).into_iter().flat_map(|value| value.split_terminator(',')).collect()
    }

    pub(crate) fn given(&self, name: &str) -> Option<&str> {
        self.all(name).pop()
    }

    /// The value or the default; empty if the command has no such flag.
    pub(crate) fn text(&self, name: &str) -> &str {
        self.given(name).or(self.flag(name).map(|flag| flag.default)).unwrap_or("")
    }

    pub(crate) fn is_on(&self, name: &str) -> bool {
        self.text(name) == "true"
    }

    /// 0 if there is none, or if it is negative.
    pub(crate) fn count(&self, name: &str) -> usize {
        self.text(name)
            .parse::<u64>()
            .map_or(0, |count| usize::try_from(count).unwrap_or(usize::MAX))
    }

    /// `--timeout`. helm takes 0 for half a minute.
    pub(crate) fn timeout(&self) -> SimDuration {
        match go_parse::duration(self.text("timeout")) {
            Ok(0) | Err(_) => SimDuration::from_secs(30),
            Ok(nanos) => SimDuration::from_micros(nanos.max(0).unsigned_abs() / 1000),
        }
    }
}

/// The command, and the words without its names. Flags may stand before and between those.
fn find_command<'m, 'w>(manual: &'m Manual, words: &'w [String]) -> (&'m Command, Vec<&'w str>) {
    let mut command = manual.root();
    let mut rest = Vec::new();
    let mut words = words.iter().map(String::as_str);

    while let Some(word) = words.next() {
        if let Some(child) = manual.child(command, word) {
            command = child;
            continue;
        }

        rest.push(word);
        if !word.starts_with('-') || manual.children(command).is_empty() {
            break;
        }

        let is_complete = word.contains('=')
            || matches!(word, "--debug" | "--help" | "-h")
            || !word.starts_with("--") && word.len() > 2;
        if !is_complete {
            rest.extend(words.next());
        }
    }

    rest.extend(words);
    (command, rest)
}

fn unknown_command(manual: &Manual, word: &str) -> podlab_kubectl::Failure {
    let names = manual.children(manual.root()).into_iter().map(Command::name);
    let similar: String = names
        .filter(|name| edit_distance(name, word) <= 2 || name.starts_with(word))
        .map(|name| format!("\t{name}\n"))
        .collect();
    let suggestion =
        if similar.is_empty() { similar } else { format!("\n\nDid you mean this?\n{similar}") };
    crate::error::error(format!(
        "unknown command {word:?} for \"helm\"{suggestion}\nRun 'helm --help' for usage."
    ))
}

fn check_count(command: &Command, count: usize) -> Result<()> {
    let demand = match (command.count, count) {
        ("0", 1..) => "accepts no arguments",
        ("1", 0 | 2..) => "requires 1 argument",
        ("2", 0 | 1 | 3..) => "requires 2 arguments",
        ("1+", 0) => "requires at least 1 argument",
        ("0-1", 2..) => "accepts at most 1 argument",
        _ => return Ok(()),
    };
    bail!("{:?} {demand}\n\nUsage:  {}", command.full_name(), command.usage())
}
