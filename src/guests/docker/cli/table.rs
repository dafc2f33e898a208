//! The commands and their options, read from `assets/docker.txt`, and their help.

use podlab_pflag::{FlagSpec, ValueKind};
use podlab_printers::tabwriter::{Spacing, align};

use crate::tool::Tool;

const TABLE: &str = include_str!("../../../../assets/docker.txt");

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Verb {
    Build,
    ContainerInspect,
    ContainerPrune,
    Exec,
    History,
    ImageInspect,
    ImagePrune,
    Images,
    Inspect,
    Kill,
    Load,
    Logs,
    Ps,
    Pull,
    Push,
    Rm,
    Rmi,
    Run,
    Save,
    Start,
    Stop,
    Tag,
    Wait,
}

/// With the headings of the table.
const VERBS: [(Verb, &str); 23] = [
    (Verb::Build, "build"),
    (Verb::ContainerInspect, "container inspect"),
    (Verb::ContainerPrune, "container prune"),
    (Verb::Exec, "exec"),
    (Verb::History, "history"),
    (Verb::ImageInspect, "image inspect"),
    (Verb::ImagePrune, "image prune"),
    (Verb::Images, "images"),
    (Verb::Inspect, "inspect"),
    (Verb::Kill, "kill"),
    (Verb::Load, "load"),
    (Verb::Logs, "logs"),
    (Verb::Ps, "ps"),
    (Verb::Pull, "pull"),
    (Verb::Push, "push"),
    (Verb::Rm, "rm"),
    (Verb::Rmi, "rmi"),
    (Verb::Run, "run"),
    (Verb::Save, "save"),
    (Verb::Start, "start"),
    (Verb::Stop, "stop"),
    (Verb::Tag, "tag"),
    (Verb::Wait, "wait"),
];

/// A section of the table, as one tool has it.
#[derive(Clone, Debug, Default)]
pub(super) struct Entry {
    /// The heading, and then its aliases.
    pub(super) names: Vec<&'static str>,
    about: &'static str,
    pub(super) usage: &'static str,
    pub(super) operands_min: usize,
    pub(super) operands_max: Option<usize>,
    pub(super) flags: Vec<Flag>,
    /// What the real tool has besides: options with their dashes, or the commands of a group.
    pub(super) others: Vec<&'static str>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Flag {
    pub(super) spec: FlagSpec,
    /// `string`, `list` or `int`; empty for a switch.
    type_name: &'static str,
    about: &'static str,
}

pub(super) fn entries(tool: Tool) -> Vec<Entry> {
    let mut entries: Vec<Entry> = Vec::new();
    for line in TABLE.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let (first, rest) = line.split_once(' ').expect("a line has a key and a value");
        let line = match first {
            "docker" | "podman" if first == tool.name() => rest,
            "docker" | "podman" => continue,
            _ => line,
        };

        if let Some(names) = line.strip_prefix("= ") {
            entries.push(Entry { names: names.split(", ").collect(), ..Entry::default() });
        } else {
            entries.last_mut().expect("the table begins with a heading").read(line);
        }
    }
    entries
}

impl Entry {
    fn read(&mut self, line: &'static str) {
        match line.split_once(' ').expect("a line has a key and a value") {
            ("about", about) => self.about = about,
            ("usage", usage) => self.usage = usage,
            ("operands", range) => {
                let (min, max) = range.split_once("..").expect("it is a range");
                self.operands_min = min.parse().expect("it has a minimum");
                self.operands_max = max.parse().ok();
            }
            ("other", words) => self.others.extend(words.split(' ')),
            _ => self.flags.push(Flag::read(line)),
        }
    }

    /// `None` for the tool itself, and for a group such as `image`.
    pub(super) fn verb(&self) -> Option<Verb> {
        VERBS.iter().find(|(_, name)| *name == self.names[0]).map(|(verb, _)| *verb)
    }

    /// `path` is the command as it was called: `docker image ls`.
    pub(super) fn help(&self, path: &str) -> String {
        let head = format!("Usage:  {path} {}\n\n{}", self.usage, self.about);
        if self.flags.is_empty() {
            return head;
        }

        let rows: Vec<String> = self.flags.iter().map(Flag::row).collect();
        let rows = align(&rows.join("\n"), Spacing::TABLE);
        format!("{head}\n\nOptions that podlab models:\n{rows}")
    }
}

/// The help of the tool itself, where `group` is empty, or of a group.
pub(super) fn group_help(path: &str, group: &str, entries: &[Entry]) -> String {
    let mut rows = Vec::new();
    for entry in entries {
        let words = entry.names.iter().map(|name| name.rsplit_once(' ').unwrap_or(("", name)));
        let mut own = words.filter(|(parent, name)| *parent == group && *name != ".");
        rows.extend(own.next().map(|(_, name)| format!("  {name}\t{}", entry.about)));
    }

    let rows = align(&rows.join("\n"), Spacing::TABLE);
    format!(
        "Usage:  {path} COMMAND\n\nCommands that podlab models:\n{rows}\n\n\
         Run '{path} COMMAND --help' for its options."
    )
}

impl Flag {
    /// `-e --env list | Sets a variable`
    fn read(line: &'static str) -> Self {
        let (syntax, about) = line.split_once(" | ").expect("an option has a description");
        let (short, long) = syntax.split_once("--").expect("an option has a long name");
        let (name, type_name) = long.split_once(' ').unwrap_or((long, ""));

        let spec = FlagSpec::new(name, short.chars().nth(1), None).of_kind(match type_name {
            "" => ValueKind::Switch,
            "int" => ValueKind::Integer,
            _ => ValueKind::Text,
        });
        Self { spec, type_name, about }
    }

    fn row(&self) -> String {
        let indent = if self.spec.shorthand.is_some() { "  " } else { "      " };
        format!("{indent}{} {}\t{}", self.spec, self.type_name, self.about)
    }
}

#[cfg(test)]
mod tests {
    use podlab_engine::SortedSet;
    use podlab_pflag::FlagSet;

    use super::*;
    use crate::cli::flags::Flags;

    #[test]
    fn the_options_of_the_table_are_those_of_the_structs() {
        let listed = Tool::ALL.into_iter().flat_map(entries).flat_map(|entry| entry.flags);
        let names: SortedSet<_> = listed.map(|flag| flag.spec.name.to_string()).collect();
        assert_eq!(names, Flags::specs().iter().map(|flag| flag.name.to_string()).collect());
    }

    #[test]
    fn both_tools_have_every_verb() {
        for tool in Tool::ALL {
            let verbs = entries(tool).iter().filter_map(Entry::verb).count();
            assert_eq!(verbs, VERBS.len(), "{tool:?}");
        }
    }
}
