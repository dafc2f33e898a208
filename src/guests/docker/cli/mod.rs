//! Reads a command line as cobra does, with each tool's errors.
//!
//! Source: the messages of docker 29.5, buildx 0.34 and podman 5.8.

mod flags;
mod table;

use podlab_pflag::{ErrorKind, FlagSet, FlagSpec, Parser};

pub(crate) use table::Verb;

use crate::tool::{Failure, TOOL_FAILED, Tool};
use flags::Flags;
use table::Entry;

/// The heading of the tool itself in the table.
const TOP: &str = ".";

#[derive(Clone, Debug)]
pub(crate) struct CommandLine {
    pub(crate) verb: Verb,
    pub(crate) flags: Flags,
    pub(crate) operands: Vec<String>,
}

/// A command that has been found in the table.
struct Command<'a> {
    tool: Tool,
    entry: &'a Entry,
    /// `docker image ls`
    path: String,
}

/// Help and the version are failures with the code 0.
pub(crate) fn parse(tool: Tool, args: &[String]) -> Result<CommandLine, Failure> {
    let entries = table::entries(tool);
    let find = |name: &str| entries.iter().find(|entry| entry.names.contains(&name));

    let (wants_help, mut rest) = match args {
        [first, rest @ ..] if first == "help" => (true, rest),
        all => (false, all),
    };
    let mut name = String::new();
    let mut entry = find(TOP).expect("the table has the tool itself");

    loop {
        let path = format!("{} {name}", tool.name()).trim_end().to_owned();
        let command = Command { tool, entry, path };
        if let Some(verb) = entry.verb() {
            return if wants_help { Err(command.help()) } else { command.read(verb, rest) };
        }

        let word = rest.first().map_or("--help", String::as_str);
        let longer = format!("{name} {word}").trim_start().to_owned();
        entry = match (word, find(&longer)) {
            ("--help" | "-h", _) => {
                return Err(Failure::new(0, &table::group_help(&command.path, &name, &entries)));
            }
            ("--version" | "-v", _) if name.is_empty() => return Err(version(tool)),
            (_, Some(found)) if word != TOP => found,
            _ => return Err(command.unknown_command(word)),
        };
        name = longer;
        rest = &rest[1..];
    }
}

fn version(tool: Tool) -> Failure {
    Failure::new(0, tool.pick("Docker version 28.5.2, build ecc6942", "podman version 5.8.2"))
}

impl Command<'_> {
    fn help(&self) -> Failure {
        Failure::new(0, &self.entry.help(&self.path))
    }

    fn unknown_command(&self, word: &str) -> Failure {
        let path = &self.path;
        if self.entry.others.contains(&word.split('=').next().unwrap_or(word)) {
            return self.not_modelled(word, "commands");
        }
        if word.starts_with('-') {
            return self.wrong_flag(&format!("unknown flag: {word}"));
        }

        let usage = if path.contains(' ') { format!("Usage:  {path}\n\n") } else { String::new() };
        self.tool.error(&self.tool.pick(
            format!(
                "docker: unknown command: {path} {word}\n\n{usage}Run '{path} --help' for more \
                 information"
            ),
            format!(
                "unrecognized command `{path} {word}`\nTry '{path} --help' for more information"
            ),
        ))
    }

    fn not_modelled(&self, word: &str, kind: &str) -> Failure {
        let path = &self.path;
        let text = format!(
            "podlab: {path} {word} is not modelled; '{path} --help' lists the {kind} that are"
        );
        Failure::new(TOOL_FAILED, &text)
    }

    /// Docker hands `build` to a plugin, which has another name.
    fn real_path(&self) -> &str {
        let is_buildx = self.tool == Tool::Docker && self.entry.verb() == Some(Verb::Build);
        if is_buildx { "docker buildx build" } else { &self.path }
    }

    fn wrong_flag(&self, message: &str) -> Failure {
        let path = self.real_path();
        let usage = self.entry.usage;
        let text = self.tool.pick(
            format!(
                "{message}\n\nUsage:  {path} {usage}\n\nRun '{path} --help' for more information"
            ),
            format!("Error: {message}\nSee '{path} --help'"),
        );
        Failure::new(TOOL_FAILED, &text)
    }

    fn read(&self, verb: Verb, args: &[String]) -> Result<CommandLine, Failure> {
        let specs: Vec<FlagSpec> = self.entry.flags.iter().map(|flag| flag.spec).collect();
        // After their first operand comes the command in the container, with options of its own.
        let parser = Parser::new(&specs).interspersed(!matches!(verb, Verb::Run | Verb::Exec));
        let parsed = parser.parse(args).map_err(|error| match &error.kind {
            ErrorKind::Help => self.help(),
            ErrorKind::Unknown(flag) if self.entry.others.contains(&flag.as_str()) => {
                self.not_modelled(flag, "options")
            }
            _ => self.wrong_flag(&error.to_string()),
        })?;

        self.check_count(verb, parsed.args.len())?;
        Ok(CommandLine { verb, flags: Flags::from_parsed(&parsed), operands: parsed.args })
    }

    fn check_count(&self, verb: Verb, count: usize) -> Result<(), Failure> {
        let Entry { operands_min: min, operands_max: max, usage, .. } = *self.entry;
        if count >= min && max.is_none_or(|max| count <= max) {
            return Ok(());
        }

        let path = self.real_path();
        let arguments = |count| format!("{count} argument{}", if count == 1 { "" } else { "s" });
        let (docker, podman) = match max {
            None => (
                format!("requires at least {}", arguments(min)),
                format!("requires at least {min} arg(s), only received {count}"),
            ),
            Some(0) => ("accepts no arguments".to_owned(), format!("`{path}` takes no arguments")),
            Some(max) if max == min => (
                format!("requires {}", arguments(max)),
                format!("accepts {max} arg(s), received {count}"),
            ),
            Some(max) if min == 0 => (
                format!("requires at most {}", arguments(max)),
                format!("accepts at most {max} arg(s), received {count}"),
            ),
            Some(max) => (
                format!("requires at least {min} and at most {}", arguments(max)),
                format!("accepts between {min} and {max} arg(s), received {count}"),
            ),
        };

        let prefix = if verb == Verb::Build { "ERROR: " } else { "" };
        let advice = if max.is_none() { "See" } else { "Run" };
        let docker = format!(
            "{prefix}docker: '{path}' {docker}\n\nUsage:  {path} {usage}\n\n\
             {advice} '{path} --help' for more information"
        );
        Err(self.tool.error(&self.tool.pick(docker, podman)))
    }
}
