//! Simple commands, whose words are taken literally.

use podlab_cluster::workstation::HOME;
use podlab_engine::SimDuration;
use podlab_guest_words::parse_duration;
use podlab_kubectl::words::is_ssh;
use podlab_kubectl::words::{self, quoted};

use crate::command::{Command, expand_pods};
use crate::fault_syntax;

/// How long `wait-goal` waits when it does not say.
pub(crate) const WAIT_GOAL_TIMEOUT: SimDuration = SimDuration::from_secs(120);

/// `None` if the text is no simple command.
pub(super) fn parse(text: &str) -> Option<Command> {
    let (first, body) = text.split_once('\n').unwrap_or((text, ""));
    let (word, rest) = first.split_once(char::is_whitespace).unwrap_or((first, ""));
    let rest = rest.trim();

    match word {
        "kubectl" => {
            let line = text["kubectl".len()..].trim();
            is_one_call(text).then(|| Command::Kubectl(line.to_owned()))
        }
        // These are programs of their own, so the line keeps its first word.
        "ssh" | "scp" | "dcim" => is_one_call(text).then(|| Command::Kubectl(text.to_owned())),
        // JSON has quotes and signs that would mean something to a shell.
        "fault" if body.is_empty() && rest.starts_with('{') => parse_word(word, rest).ok(),
        _ if rest.contains(['|', ';', '&', '<', '>', '`']) || rest.contains("$(") => None,
        "write" if !rest.is_empty() => {
            Some(Command::Write { name: rest.to_owned(), text: format!("{}\n", body.trim_end()) })
        }
        "wait" | "wait-goal" | "answer" | "hint" | "next" | "fault" if body.is_empty() => {
            parse_word(word, rest).ok()
        }
        _ => None,
    }
}

/// Line ends between the words are blanks, unless another kubectl command follows.
fn is_one_call(text: &str) -> bool {
    // Any name will do for the syntax.
    let Ok(line) = expand_pods(text, |_| Ok("pod".to_owned())) else { return false };

    let lines = words::commands(&line);
    let begins_another = lines.windows(2).any(|pair| {
        !is_ssh(text) && pair[1].starts_with("kubectl ") && !pair[0].trim_end().ends_with("--")
    });
    words::split(&line).is_ok() && !begins_another
}

/// Reads a word of the lesson with its arguments.
pub(super) fn parse_word(word: &str, rest: &str) -> Result<Command, String> {
    match word {
        "wait" => parse_duration(rest).map(Command::Wait),
        "wait-goal" if rest.is_empty() => Ok(Command::WaitGoal(WAIT_GOAL_TIMEOUT)),
        "wait-goal" => parse_duration(rest).map(Command::WaitGoal),
        "answer" => parse_option(rest).map(Command::Answer),
        "hint" => Ok(Command::Hint),
        "next" => Ok(Command::Next),
        "fault" => fault_syntax::parse(rest).map(Command::Fault),
        _ => unreachable!("`{word}` is no word of the lesson"),
    }
}

/// The number of an option as it is typed, from 1; the result counts from 0.
pub(crate) fn parse_option(text: &str) -> Result<usize, String> {
    let option = text.parse::<usize>().ok().and_then(|number| number.checked_sub(1));
    option.ok_or_else(|| format!("answer `{text}`: options are numbered from 1"))
}

/// Bash with the same meaning. `find_pod` gives the names for `$(pod …)` in a simple command.
pub(crate) fn to_bash(
    command: &Command,
    find_pod: &dyn Fn(&str) -> Result<String, String>,
) -> Result<String, String> {
    Ok(match command {
        Command::Shell(text) => text.clone(),
        Command::Kubectl(line) => {
            let line = expand_pods(line, find_pod)?;
            let words = words::split(&line).map_err(|failure| failure.stderr_text())?;

            // What `ssh` gets, or what follows `--`, names no file of the workstation.
            let is_remote = line.starts_with("ssh");
            let local = words.iter().take_while(|word| !is_remote && *word != "--").count();
            let (local, remote) = words.split_at(local);

            let mut bash = Vec::from_iter((!is_ssh(&line)).then(|| "kubectl".to_owned()));
            bash.extend(local.iter().map(|word| quoted_path(word)));
            bash.extend(remote.iter().map(|word| quoted(word)));
            bash.join(" ")
        }
        Command::Wait(span) => format!("podlab-wait {span}"),
        Command::Fault(fault) => format!("fault {}", quoted(&fault_syntax::to_text(fault))),
        Command::Write { name, text } => write_text(&quoted_path(name), text),
        Command::WaitGoal(_) | Command::Answer(_) | Command::Hint | Command::Next => {
            command.to_string()
        }
    })
}

/// Like [`quoted`], but a path in the home folder stays one.
fn quoted_path(word: &str) -> String {
    let in_home = word.strip_prefix("~/").or_else(|| word.strip_prefix("$HOME/"));
    in_home.map_or_else(|| quoted(word), |rest| format!("{HOME}/{}", quoted(rest)))
}

/// `name` is a word of bash.
pub(super) fn write_text(name: &str, text: &str) -> String {
    format!("printf %s {} | write {name}", quoted(text))
}
