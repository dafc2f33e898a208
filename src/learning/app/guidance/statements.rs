//! Cuts a block of code into statements, and tells which of them are commands and not output.

use std::ops::Range;

use podlab_kubectl::commands::is_name;
use podlab_scenario::markdown::CodeBlock;
use podlab_scenario::script::meant_program;

use super::here_document::here_document_end;

/// Code that begins with one of these is a command for the workstation, even within a sentence.
const PROGRAMS: [&str; 20] = [
    "kubectl", "k", "helm", "vi", "vim", "nano", "cat", "ssh", "scp", "dcim", "watch", "openssl",
    "jq", "yq", "sed", "curl", "export", "docker", "podman", "docs",
];
/// These begin a command only in a block. A sentence that names `sleep 5` is usually about a
/// container.
const TOOLS: [&str; 33] = [
    "alias", "awk", "base64", "bash", "cd", "chmod", "cp", "cut", "diff", "echo", "fault", "find",
    "grep", "head", "less", "ln", "ls", "mkdir", "mv", "printf", "pwd", "rm", "rmdir", "sh",
    "sleep", "sort", "source", "tail", "tar", "tee", "touch", "unset", "wc",
];
/// The words that begin and end a compound command.
const COMPOUNDS: [(&str, &str); 5] =
    [("for", "done"), ("while", "done"), ("until", "done"), ("if", "fi"), ("case", "esac")];
const PROMPT: &str = "$ ";

/// A line of a block, with the lines that continue it and with its here-document.
pub(super) struct Statement {
    pub(super) lines: Range<usize>,
    /// It is empty for an empty line.
    pub(super) text: String,
    /// Whether it is a command at the workstation. After a login, every statement is one.
    pub(super) is_command: bool,
}

/// Comments are left out, and so is the output in a block that has `$ ` before its commands.
pub(super) fn of(block: &CodeBlock) -> Vec<Statement> {
    let lines: Vec<&str> = block.code.lines().collect();
    let has_prompts = is_to_run(block) && lines.iter().any(|line| line.starts_with(PROMPT));
    let mut statements = Vec::new();
    let mut end = 0;

    while let Some(&line) = lines.get(end) {
        let start = end;
        end += 1;
        let first = if has_prompts { line.strip_prefix(PROMPT) } else { Some(line) };
        let Some(first) = first.filter(|first| !first.starts_with('#')) else { continue };

        let is_command = has_prompts
            || is_command(first)
            || is_to_run(block) && begins_with_tool(first)
            || block.is_shell() && (looks_like_command(first) && !names_object(first));
        if is_command || looks_like_command(first) {
            end += continuing(first, &lines[end..]);
        }
        let text = [&[first], &lines[start + 1..end]].concat().join("\n");
        statements.push(Statement { lines: start..end, text, is_command });
    }
    statements
}

/// Whether the learner is meant to run the commands of a block. A `text` block only shows them.
pub(crate) fn is_to_run(block: &CodeBlock) -> bool {
    block.is_shell() || block.language.is_empty()
}

/// How many of the lines that follow belong to the command that begins with `first`.
fn continuing(first: &str, following: &[&str]) -> usize {
    let first_word = |line: &str, word| line.split([' ', ';']).next() == Some(word);
    if let Some((_, closer)) = COMPOUNDS.into_iter().find(|&(opener, _)| first_word(first, opener))
        && !first.split([' ', ';']).any(|word| word == closer)
        && let Some(last) = following.iter().position(|line| first_word(line, closer))
    {
        return last + 1;
    }

    let lines = std::iter::once(&first).chain(following);
    let goes_on = |line: &&&str| line.ends_with(['\\', '|']) || line.ends_with("&&");
    let continued = lines.clone().take_while(goes_on).count().min(following.len());
    match lines.take(continued + 1).find_map(|line| here_document_end(line)) {
        Some(end) => {
            following.iter().position(|line| *line == end).map_or(following.len(), |last| last + 1)
        }
        None => continued,
    }
}

/// The lines of a command, with those joined that end in a backslash, `|` or `&&`.
pub(super) fn joined_lines(command: &str) -> Vec<String> {
    let mut joined: Vec<String> = Vec::new();
    for line in command.lines() {
        match joined.last_mut() {
            Some(last) if last.ends_with(" \\") => {
                last.pop();
                *last += line.trim_start();
            }
            Some(last) if last.ends_with('\\') => {
                last.pop();
                *last += line;
            }
            Some(last) if last.ends_with('|') || last.ends_with("&&") => {
                last.extend([" ", line.trim_start()]);
            }
            _ => joined.push(line.to_owned()),
        }
    }
    joined
}

/// What the prompt suggests of a command: its first line, up to an ellipsis, from which on the
/// learner has to complete it.
pub(super) fn suggestion(command: &str) -> String {
    let start = command.split_once('…').map_or(command, |(start, _)| start);
    joined_lines(start).into_iter().take(1).collect()
}

/// Whether a line of code in a story is meant for the workstation's prompt, wherever it stands.
#[must_use]
pub fn is_command(line: &str) -> bool {
    let mut words = words_from_program(line);
    words.next().is_some_and(|program| PROGRAMS.contains(&program)) && words.next().is_some()
}

/// Whether it would be a command, but for a slip in the name of its program.
pub(super) fn is_misspelt_command(line: &str) -> bool {
    let meant = line.split_once(' ').and_then(|(first, _)| meant_program(first));
    meant.is_some_and(|it| PROGRAMS.contains(&it) || TOOLS.contains(&it))
        && looks_like_command(line)
}

/// Whether it begins with a verb of kubectl, before which the prompt needs no `kubectl`.
pub(super) fn is_bare_verb(line: &str) -> bool {
    line.split(' ').next().is_some_and(|it| is_name(it) && !TOOLS.contains(&it))
}

fn begins_with_tool(line: &str) -> bool {
    let stores_output =
        line.split(' ').next().is_some_and(|it| is_assignment(it) && it.contains("=$("));
    let is_loop =
        line.contains("; do") && COMPOUNDS.iter().any(|(opener, _)| line.starts_with(opener));
    // A row of a table may be about a Pod that is named `echo`.
    let is_row = line.split_once(' ').is_some_and(|(_, rest)| rest.starts_with(' '));
    let is_tool = |program: &str| TOOLS.contains(&program) || program.starts_with("./");
    stores_output || is_loop || !is_row && words_from_program(line).next().is_some_and(is_tool)
}

fn words_from_program(line: &str) -> impl Iterator<Item = &str> {
    line.split(' ').skip_while(|word| *word == "time" || is_assignment(word))
}

/// Whether a line begins as kubectl's answers do: `pod/web created`.
fn names_object(line: &str) -> bool {
    !line.starts_with(['.', '/'])
        && line.split([' ', '=']).next().is_some_and(|word| word.contains('/'))
}

/// A block without a language may also be YAML or output. A command begins with an assignment or
/// the name of a program, and has no columns.
#[must_use]
pub fn looks_like_command(line: &str) -> bool {
    let first = line.split([' ', '=']).next().unwrap_or_default();
    let is_assignment = line[first.len()..].starts_with('=');
    let is_name = first.chars().all(|sign| sign.is_ascii_alphanumeric() || "-_./".contains(sign));
    let is_lower = first.starts_with(|sign: char| sign.is_ascii_lowercase() || "./".contains(sign));
    is_name && (is_assignment || is_lower) && !line.contains("  ")
}

/// `NAME=value`
fn is_assignment(word: &str) -> bool {
    word.split_once('=').is_some_and(|(name, _)| {
        !name.is_empty()
            && name.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_')
    })
}
