//! The commands and their flags, from `assets/helm-help.txt`, and `--help`.

use podlab_engine::Sort;
use podlab_pflag::{FlagSpec, ValueKind};

const MANUAL: &str = include_str!("../../../assets/helm-help.txt");

/// What podlab does with a flag.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Support {
    Full,
    /// It changes nothing in a simulation, and a line says so.
    NoEffect,
    Refused,
    /// It is hidden, and its description is what to use in its place.
    Deprecated,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Flag {
    pub(crate) spec: FlagSpec,
    /// As help shows it; empty for a switch.
    pub(crate) type_name: &'static str,
    pub(crate) default: &'static str,
    pub(crate) support: Support,
    pub(crate) description: &'static str,
}

impl Flag {
    /// Reads `-o/output:format=table  prints…`.
    fn parse(line: &'static str) -> Self {
        let (head, description) = line.split_once("  ").expect("a flag is described");
        let support = match head.as_bytes()[0] {
            b'~' => Support::NoEffect,
            b'!' => Support::Refused,
            b'<' => Support::Deprecated,
            _ => Support::Full,
        };

        let (head, bare) =
            head[1..].split_once('?').map_or((&head[1..], None), |(head, bare)| (head, Some(bare)));
        let (head, default) = head.split_once('=').unwrap_or((head, ""));
        let (head, type_name) = head.split_once(':').unwrap_or((head, ""));
        let (letter, name) = head.split_once('/').unwrap_or(("", head));

        let spec = FlagSpec::new(name, letter.chars().next(), bare).of_kind(match type_name {
            "" => ValueKind::Switch,
            "int" => ValueKind::Integer,
            "uint" => ValueKind::Unsigned,
            "duration" => ValueKind::Duration,
            _ => ValueKind::Text,
        });
        Self { spec, type_name, default, support, description }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Command {
    /// Such as `repo add`; empty for helm itself.
    pub(crate) path: &'static str,
    aliases: &'static str,
    /// How many operands it takes: `1`, `1+`, `0-1`, or `*`.
    pub(crate) count: &'static str,
    operands: &'static str,
    summary: &'static str,
    text: Vec<&'static str>,
    pub(crate) flags: Vec<Flag>,
}

impl Command {
    pub(crate) fn name(&self) -> &'static str {
        self.path.rsplit(' ').next().unwrap_or(self.path)
    }

    pub(crate) fn full_name(&self) -> String {
        format!("helm {}", self.path).trim_end().to_owned()
    }

    pub(crate) fn usage(&self) -> String {
        format!("{} {}", self.full_name(), self.operands).trim_end().to_owned() + " [flags]"
    }
}

/// The first command is helm itself, whose flags every command has.
pub(crate) struct Manual(Vec<Command>);

impl Manual {
    pub(crate) fn read() -> Self {
        let mut commands: Vec<Command> = Vec::new();
        for line in MANUAL.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
            if let Some(head) = line.strip_prefix('@') {
                let mut parts = head.split(" | ").map(str::trim);
                let [path, aliases, count, operands, summary] =
                    [(); 5].map(|()| parts.next().unwrap_or(""));
                commands.push(Command {
                    path,
                    aliases,
                    count,
                    operands,
                    summary,
                    text: Vec::new(),
                    flags: Vec::new(),
                });
                continue;
            }

            let (command, earlier) =
                commands.split_last_mut().expect("the manual starts with a command");
            if let Some(text) = line.strip_prefix('>') {
                command.text.push(text.trim_prefix(' '));
            } else if let Some(groups) = line.strip_prefix("+ ") {
                let named =
                    earlier.iter().filter(|group| groups.split(' ').any(|name| name == group.path));
                command.flags.extend(named.flat_map(|group| &group.flags));
            } else {
                command.flags.push(Flag::parse(line));
            }
        }

        commands.retain(|command| !command.path.starts_with('%'));
        Self(commands)
    }

    pub(crate) fn root(&self) -> &Command {
        &self.0[0]
    }

    pub(crate) fn children(&self, parent: &Command) -> Vec<&Command> {
        self.0[1..]
            .iter()
            .filter(|command| {
                command.path.rsplit_once(' ').map_or("", |(above, _)| above) == parent.path
            })
            .collect()
    }

    pub(crate) fn child(&self, parent: &Command, word: &str) -> Option<&Command> {
        self.children(parent).into_iter().find(|command| {
            command.name() == word
                || command.aliases.split_terminator(", ").any(|alias| alias == word)
        })
    }

    /// The command that the words name, as far as they name one.
    pub(crate) fn find(&self, words: &[String]) -> &Command {
        words.iter().fold(self.root(), |command, word| self.child(command, word).unwrap_or(command))
    }

    /// Laid out as by Go's `cobra`.
    pub(crate) fn help(&self, command: &Command) -> String {
        let children = self.children(command);
        let text = if command.text.is_empty() {
            command.summary.to_owned()
        } else {
            command.text.join("\n")
        };
        let usage = if children.is_empty() {
            command.usage()
        } else {
            format!("{} [command]", command.full_name())
        };

        let mut help = format!("{text}\n\nUsage:\n  {usage}\n");
        if !command.aliases.is_empty() {
            help += &format!("\nAliases:\n  {}, {}\n", command.name(), command.aliases);
        }
        if !children.is_empty() {
            help += "\nAvailable Commands:\n";
            help.extend(
                children.iter().map(|child| format!("  {:11} {}\n", child.name(), child.summary)),
            );
        }

        if !command.path.is_empty() && !command.flags.is_empty() {
            help += &format!("\nFlags:\n{}", flag_lines(&command.flags));
        }
        help += &format!(
            "\n{}Flags:\n{}",
            if command.path.is_empty() { "" } else { "Global " },
            flag_lines(&self.root().flags)
        );
        if !children.is_empty() {
            help += &format!(
                "\nUse \"{} [command] --help\" for more information about a command.\n",
                command.full_name()
            );
        }
        help
    }
}

fn flag_lines(flags: &[Flag]) -> String {
    let mut shown: Vec<&Flag> =
        flags.iter().filter(|flag| flag.support != Support::Deprecated).collect();
    shown.stable_sort_by_key(|flag| flag.spec.name.to_string());

    let mut rows = Vec::new();
    for flag in shown {
        let margin = if flag.spec.shorthand.is_some() { "  " } else { "      " };
        let bare = match flag.spec.implied {
            Some(bare) if !flag.type_name.is_empty() => format!("[={bare}]"),
            _ => String::new(),
        };
        let note = match flag.support {
            Support::NoEffect => " (no effect in podlab)".to_owned(),
            Support::Refused => " (not modelled by podlab)".to_owned(),
            _ if flag.default.is_empty() => String::new(),
            _ => format!(" (default {})", flag.default),
        };
        rows.push((
            format!("{margin}{} {}{bare}", flag.spec, flag.type_name),
            format!("{}{note}", flag.description),
        ));
    }

    let width = rows.iter().map(|(head, _)| head.len()).max().unwrap_or(0);
    rows.iter().map(|(head, description)| format!("{head:width$}   {description}\n")).collect()
}

#[cfg(test)]
mod tests {
    use podlab_engine::SortedSet;
    use podlab_pflag::FlagSet;

    use super::*;
    use crate::flags::Flags;

    #[test]
    fn the_flags_with_an_effect_are_those_that_commands_read() {
        let listed = Manual::read().0.into_iter().flat_map(|command| command.flags);
        let modelled = listed.filter(|flag| flag.support == Support::Full);
        let mut names: SortedSet<_> = modelled.map(|flag| flag.spec.name.to_string()).collect();
        // Unlike the other old flags, it has no plain successor.
        names.insert("validate".to_owned());

        assert_eq!(names, Flags::specs().iter().map(|flag| flag.name.to_string()).collect());
    }
}
