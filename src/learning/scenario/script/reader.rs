//! Reads the commands of one script in order, and finds its typos.

use std::sync::LazyLock;

use podlab_cluster::workstation::ImageTool;
use podlab_engine::SortedSet;
use podlab_guest_shell::builtin::is_builtin;
use podlab_guest_shell::parse::{self, Parser, SyntaxError};
use podlab_machine::Catalogue;
use podlab_machine::fs::{Node, host};
use podlab_machine::image::Dialect;
use podlab_model::suggest;
use podlab_model::text::with_line_feeds;

use super::outline::{self, Call, Outline, ends_name};
use super::simple;
use crate::command::{COMMANDS, Command, CommandError};
use crate::fault_syntax;
use crate::format::Step;
use crate::scenario::Scenario;

/// The programs of a new workstation.
pub(super) static PROGRAMS: LazyLock<SortedSet<String>> = LazyLock::new(|| {
    let root = host::root_with_tools("workstation", &Catalogue::default());
    let Some(Node::Directory(folder)) = root.get(&["usr", "bin"]) else {
        unreachable!("every machine has /usr/bin");
    };

    let tools = folder.iter().map(|(name, _)| name.to_string());
    let tools = tools.chain(ImageTool::ALL.map(|tool| tool.name().to_owned()));
    tools.chain(podlab_guest_words::names().map(str::to_owned)).collect()
});

/// Reads the commands of one script. What a command means depends on those before it.
#[derive(Clone, Debug, Default)]
pub struct ScriptReader {
    variables: SortedSet<String>,
    commands: SortedSet<String>,
    /// The names of the scenario's own failures.
    failures: SortedSet<String>,
    /// Whether there may be variables and commands that the text does not show.
    is_opaque: bool,
    may_add_programs: bool,
    has_read_shell: bool,
}

impl ScriptReader {
    /// For a script that runs in this scenario, whose files may be programs.
    #[must_use]
    pub fn of(scenario: &Scenario) -> Self {
        let on_hosts = scenario.spec().steps.iter().filter_map(Step::host).map(|host| &host.files);
        let paths = on_hosts.chain([scenario.files()]).flat_map(|files| files.keys());
        let programs = paths.filter_map(|path| outline::installed_name(path));
        let failures = scenario.spec().failures.iter().map(|it| it.name.clone()).collect();
        Self { commands: programs.collect(), failures, ..Self::default() }
    }

    /// Reads an entry of a solution.
    ///
    /// # Errors
    /// What is wrong, with its line in the entry and what to write instead.
    pub fn read_entry(&mut self, text: &str) -> Result<Command, CommandError> {
        let text = text.trim();
        match simple::parse(text) {
            Some(Command::Write { name, text }) if self.expands(&name) => {
                self.read_shell(&simple::write_text(&name, &text))
            }
            Some(write @ Command::Write { .. }) => Ok(self.accept(write)),
            Some(command) if !self.expands(text) => Ok(command),
            _ => self.read_shell(text),
        }
    }

    /// Reads a file, which has a command in each line unless one goes on in the next.
    ///
    /// # Errors
    /// The first mistake.
    pub fn read_file(&mut self, text: &str) -> Result<Vec<Command>, CommandError> {
        // Editors on Windows write a byte order mark and CRLF.
        let text = with_line_feeds(text.trim_start_matches('\u{feff}'));
        let mut commands = Vec::new();
        let mut rest = text.as_str();
        let mut lines_before = 0;

        while let Some(line) = rest.split_inclusive('\n').next() {
            let mut length = line.len();
            if !line.trim().is_empty() && !line.trim().starts_with('#') {
                let (command, taken) = self
                    .read_first(rest)
                    .map_err(|error| CommandError { line: lines_before + error.line, ..error })?;
                commands.push(command);
                length = taken;
            }

            lines_before += rest[..length].matches('\n').count();
            rest = &rest[length..];
        }
        Ok(commands)
    }

    /// The command with which `text` begins, and its length.
    fn read_first(&mut self, text: &str) -> Result<(Command, usize), CommandError> {
        if let Some((joined, length)) = join_lines(text)
            && let Some(command) = simple::parse(joined.trim())
            && !self.expands(&text[..length])
        {
            return Ok((self.accept(command), length));
        }

        let mut parser = Parser::new(text, 0, 1, Dialect::Bash);
        parser.next_line().map_err(|error| syntax_error(&error))?;
        let (end, _) = parser.position();
        Ok((self.read_shell(text[..end].trim())?, end))
    }

    fn accept(&mut self, command: Command) -> Command {
        if let Command::Write { name, .. } = &command {
            self.commands.extend(outline::installed_name(name));
        }
        command
    }

    /// Whether the text has, outside single quotes, a variable that the script has set.
    fn expands(&self, text: &str) -> bool {
        // Below a `write`, quotes are text.
        let (head, body) = match text.split_once('\n') {
            Some((head, _)) if text.starts_with("write") && head.ends_with('\'') => (head, ""),
            Some(parts) if text.starts_with("write") => parts,
            _ => (text, ""),
        };

        let in_head = unquoted_dollars(head).into_iter().map(|at| &head[at + 1..]);
        in_head.chain(body.split('$').skip(1)).any(|rest| self.is_set(rest))
    }

    /// `rest` is what follows a `$`.
    fn is_set(&self, rest: &str) -> bool {
        let rest = rest.strip_prefix("{#").or(rest.strip_prefix('{')).unwrap_or(rest);
        match rest.split(ends_name).next() {
            Some("") | None => self.has_read_shell && rest.starts_with(['?', '!']),
            Some(name) => self.is_opaque || self.variables.contains(name),
        }
    }

    /// Reads a text that is bash throughout.
    pub(crate) fn read_shell(&mut self, text: &str) -> Result<Command, CommandError> {
        let outline = outline_of(text)?;
        self.variables.extend(outline.variables);
        self.commands.extend(outline.commands);
        self.is_opaque |= outline.is_opaque;
        self.may_add_programs |= outline.may_add_programs;
        self.has_read_shell = true;

        for call in &outline.calls {
            self.check(call).map_err(|message| CommandError { line: call.line, message })?;
        }
        Ok(Command::Shell(text.to_owned()))
    }

    fn failure_names(&self) -> impl Iterator<Item = &str> {
        let built_in = crate::failure::built_in().iter().map(|it| &it.name);
        self.failures.iter().chain(built_in).map(String::as_str)
    }

    fn check(&self, call: &Call) -> Result<(), String> {
        let Some(name) = call.name().filter(|name| !self.commands.contains(*name)) else {
            return Ok(());
        };
        if let Some(arguments) = call.arguments() {
            match (name, &arguments[..]) {
                ("fault", [failure] | [failure, _])
                    if self.failure_names().any(|it| it == *failure) => {}
                ("fault", [fault_syntax::DISCONNECT | fault_syntax::RECONNECT, _]) => {}
                ("fault", [typed] | [typed, _])
                    if !fault_syntax::is_meant(typed)
                        && let Some(close) = suggest::closest(typed, self.failure_names()) =>
                {
                    return Err(format!("there is no failure `{typed}`; did you mean {close}?"));
                }
                _ => check_arguments(name, &arguments)?,
            }
        }

        // A function may call one that is defined further down.
        let may_exist =
            self.is_opaque || self.may_add_programs || call.is_in_function || name.contains('/');
        if may_exist || is_builtin(name, Dialect::Bash) || PROGRAMS.contains(name) {
            return Ok(());
        }

        // At the prompt the word `kubectl` is implied, in a script it is not.
        if podlab_kubectl::commands::names().any(|verb| verb == name) {
            return Err(format!("write `kubectl {}`", call.line_with("…")));
        }

        let own = COMMANDS.iter().filter_map(|(usage, _)| usage.split(' ').next());
        let others = self.commands.iter().chain(PROGRAMS.iter()).map(String::as_str);
        let hint = suggest::closest(name, own).or_else(|| suggest::closest(name, others));
        let hint = hint.map_or("`podlab explain commands` lists them".to_owned(), |close| {
            format!("did you mean {close}?")
        });
        Err(format!("there is no command `{name}`; {hint}"))
    }
}

/// The simple commands in a [`Command::Shell`]; none if it has a syntax error.
pub(crate) fn calls_in(text: &str) -> Vec<Call> {
    outline_of(text).map(|outline| outline.calls).unwrap_or_default()
}

pub(crate) fn outline_of(text: &str) -> Result<Outline, CommandError> {
    let text = format!("{text}\n");
    let mut parser = Parser::new(&text, 0, 1, Dialect::Bash);
    while parser.next_line().map_err(|error| syntax_error(&error))?.is_some() {}

    // The only warning is that of a here-document without its end.
    if let Some((_, warning)) = parser.warnings.first() {
        let end = warning.split_once('`').map_or("", |(_, end)| end.trim_end_matches(['\'', ')']));
        let message = format!("the line {end} that ends the file is missing");
        return Err(CommandError { line: 1, message });
    }

    let list = parse::parse(&text, Dialect::Bash).map_err(|error| syntax_error(&error))?;
    Ok(Outline::of(&list))
}

fn syntax_error(error: &SyntaxError) -> CommandError {
    // What is never closed is noticed at the end, and is looked for where it begins.
    let line = if error.is_incomplete() { 1 } else { error.line };
    CommandError { line, message: error.message_lines(Dialect::Bash).swap_remove(0) }
}

/// Checks the arguments of podlab's own words.
fn check_arguments(name: &str, arguments: &[&str]) -> Result<(), String> {
    match (name, arguments) {
        // These are for bash's own `wait`.
        ("wait", [] | ["-n" | "-f" | "-p", ..]) => Ok(()),
        ("wait", [job, ..]) if job.starts_with('%') => Ok(()),
        (_, ["--help" | "-h"]) | ("fault", []) => Ok(()),
        ("wait-goal", [flag]) if flag.starts_with("--step=") => Ok(()),
        ("write", []) => Err("write: name the file".to_owned()),
        ("wait" | "wait-goal" | "answer" | "fault", _) => {
            simple::parse_word(name, &arguments.join(" ")).map(drop)
        }
        _ => Ok(()),
    }
}

/// The first line of a file as an entry, and its length: with the lines that a backslash joins to
/// it, or with the here-document of a `write`. `None` if that has no end.
fn join_lines(text: &str) -> Option<(String, usize)> {
    let mut lines = text.split_inclusive('\n');
    let first = lines.next()?;
    let mut length = first.len();
    let mut joined = first.trim().to_owned();

    if let Some((head, end)) = first.split_once("<<").filter(|_| joined.starts_with("write")) {
        let end = end.trim().trim_matches('\'');
        joined = head.trim().to_owned();
        loop {
            let next = lines.next()?;
            length += next.len();
            if next.trim() == end {
                break;
            }
            joined.push('\n');
            joined.push_str(next.trim_end_matches('\n'));
        }
    }

    while let Some(head) = joined.strip_suffix('\\') {
        let next = lines.next().unwrap_or_default();
        length += next.len();
        joined.truncate(head.trim_end().len());
        joined.push(' ');
        joined.push_str(next.trim());
    }
    Some((joined, length))
}

/// The offsets of each `$` that bash would expand.
fn unquoted_dollars(text: &str) -> Vec<usize> {
    let mut found = Vec::new();
    let mut quote = None;
    let mut letters = text.char_indices();

    while let Some((at, letter)) = letters.next() {
        match (quote, letter) {
            (Some(open), _) if open == letter => quote = None,
            (Some('\''), _) => {}
            (_, '\\') => drop(letters.next()),
            (None, '\'' | '"') => quote = Some(letter),
            (_, '$') => found.push(at),
            _ => {}
        }
    }
    found
}
