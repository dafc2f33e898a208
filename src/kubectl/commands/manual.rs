//! The examples of commands and the meaning of their flags, from `assets/kubectl-help.txt`.

use super::{Command, find};

const TEXT: &str = include_str!("../../../assets/kubectl-help.txt");
/// The one global flag that every command lists.
const NAMESPACE: &str = "n:namespace";

pub(crate) struct FlagHelp {
    /// Empty if there is none.
    pub(crate) shorthand: &'static str,
    pub(crate) name: &'static str,
    /// `DURATION` or `cpu|memory`; empty for a switch.
    pub(crate) value: &'static str,
    pub(crate) description: &'static str,
    /// Whether the next word is its value.
    pub(crate) needs_value: bool,
}

impl FlagHelp {
    pub(crate) fn is_modelled(&self) -> bool {
        self.description != "-"
    }

    /// Whether `word` is this flag, in its long or short form.
    pub(crate) fn is_spelled(&self, word: &str) -> bool {
        word.strip_prefix("--") == Some(self.name)
            || word.len() == 2 && word.strip_prefix('-') == Some(self.shorthand)
    }

    /// The values to choose from, each up to the part that the user has to supply.
    pub(crate) fn choices(&self) -> impl Iterator<Item = &'static str> {
        self.value
            .split('|')
            .filter(|_| self.value.contains('|'))
            .filter_map(|choice| choice.split_inclusive('=').next())
    }
}

/// Both columns of the lines in the sections of a command.
fn entries(command: &Command) -> Vec<(&'static str, &'static str)> {
    let covers =
        |path: &str| path == "*" || format!("{} ", command.path).starts_with(&format!("{path} "));

    let mut entries = Vec::new();
    let mut applies = false;
    for line in TEXT.lines() {
        match line.strip_prefix('[') {
            Some(paths) => applies = paths.trim_end_matches(']').split(", ").any(covers),
            None => entries.extend(line.split_once("  ").filter(|_| applies)),
        }
    }

    entries
}

pub(crate) fn flags(command: &Command) -> Vec<FlagHelp> {
    let entries = entries(command);
    let help = |declaration: &&'static str| {
        let (shorthand, rest) = declaration.split_once(['!', ':', '#', '~', '+', '?'])?;
        let name = rest.split('=').next()?;
        // A later section wins over an earlier one.
        let entry = entries.iter().rev().find_map(|&(flag, description)| {
            let (flag, value) = flag.split_once('=').unwrap_or((flag, ""));
            (flag.strip_prefix("--") == Some(name)).then_some((value, description))
        });
        let (value, description) = entry.unwrap_or_default();
        Some(FlagHelp {
            shorthand,
            name,
            value,
            description,
            needs_value: !declaration.contains(['!', '?']),
        })
    };

    command.flags.iter().chain(&[NAMESPACE]).filter_map(help).collect()
}

/// Command lines without `kubectl`, and what they do.
pub(super) fn examples(command: &Command) -> Vec<(&'static str, &'static str)> {
    let example = |(line, purpose): (&'static str, &'static str)| {
        let line = line.strip_prefix("$ ")?;
        let (found, _) = find(&line.split(' ').map(str::to_owned).collect::<Vec<_>>())?;
        (found.path == command.path).then_some((line, purpose))
    };
    entries(command).into_iter().filter_map(example).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::commands::all;
    use crate::flags::Flags;

    #[test]
    fn every_command_has_an_example_and_every_flag_a_description() {
        let mut missing = Vec::new();
        for command in all() {
            missing.extend(
                examples(command).is_empty().then(|| format!("{}: an example", command.path)),
            );
            let lacks = |flag: &FlagHelp| {
                flag.description.is_empty() || flag.needs_value && flag.value.is_empty()
            };
            let flags = flags(command).into_iter().filter(FlagHelp::is_modelled).filter(lacks);
            missing.extend(flags.map(|flag| format!("{} --{}", command.path, flag.name)));
        }
        assert_eq!(missing, [""; 0], "add these to assets/kubectl-help.txt");
    }

    #[test]
    fn examples_use_only_flags_that_their_command_has() {
        for command in all() {
            for (line, _) in examples(command) {
                assert!(
                    Flags::parse(command.path, command.flags, &crate::words::split(line).unwrap())
                        .is_ok(),
                    "{line}"
                );
            }
        }
    }
}
