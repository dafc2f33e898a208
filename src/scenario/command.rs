//! Commands of a script, as in solutions, wrong answers and `podlab run --do FILE`.
//!
//! `kubectl …`, `wait 30s`, `wait-goal 1m`, `answer 1` (options count from 1, as on the screen),
//! `hint`, `next`, `fault NodeDown node-2`, and `write NAME` followed by the text of a file.

use std::fmt;

use podlab_cluster::Fault;
use podlab_engine::SimDuration;
use podlab_model::suggest;

use super::fault_syntax;

/// An example of each command, and what it does.
pub(super) const COMMANDS: &[(&str, &str)] = &[
    (
        "kubectl get pods",
        "runs until it finishes, for at most two minutes; `$(pod app=web)` in it stands for the name of a Pod",
    ),
    ("ssh node-1 crictl ps", "runs a command on a machine, even while the API is down"),
    ("scp master-1:backup.db master-2:", "copies a file between machines"),
    ("dcim power off rack-117", "manages the hardware of a hall"),
    ("wait 30s", "lets time pass"),
    ("wait-goal 1m", "waits until the current step is complete, for at most that long"),
    ("answer 1", "answers the question; options count from 1 here, as on the screen"),
    ("hint", "takes a hint"),
    ("next", "leaves a step that has no goal"),
    ("fault NodeDown node-2", "injects a fault"),
    ("write web.yaml", "writes the following lines into one of the learner's files"),
];
/// How long `wait-goal` waits when it does not say.
const WAIT_GOAL_TIMEOUT: SimDuration = SimDuration::from_secs(120);

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// A kubectl line, without the word itself.
    Kubectl(String),
    /// Lets simulated time pass.
    Wait(SimDuration),
    /// Time passes until the present step is done, at most this long.
    WaitGoal(SimDuration),
    /// The question of the present step is answered with this option, counted from 0.
    Answer(usize),
    Hint,
    /// Marks a step without a goal as read.
    Next,
    /// Breaks or repairs something.
    Fault(Fault),
    Write {
        name: String,
        text: String,
    },
}

/// A line of a script that cannot be parsed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{message}")]
pub struct CommandError {
    /// The line within the script, from 1.
    pub line: usize,
    pub message: String,
}

impl Command {
    /// Parses one command; only `write` and `kubectl` may have more than one line.
    ///
    /// # Errors
    /// What is wrong, with what to write instead.
    pub fn parse(text: &str) -> Result<Self, String> {
        let text = text.trim();
        let (first, body) = text.split_once('\n').unwrap_or((text, ""));
        let (word, rest) = first.split_once(char::is_whitespace).unwrap_or((first, ""));
        let rest = rest.trim();
        if !body.is_empty() && !matches!(word, "write" | "kubectl" | "ssh") {
            return Err(format!(
                "`{word}` takes one line; put each command into an entry of its own"
            ));
        }

        match word {
            "kubectl" => Ok(Self::Kubectl(text["kubectl".len()..].trim().to_owned())),
            // These are programs of their own, so the line keeps its first word.
            "ssh" | "scp" | "dcim" => Ok(Self::Kubectl(text.to_owned())),
            "wait" => duration(rest).map(Self::Wait),
            "wait-goal" if rest.is_empty() => Ok(Self::WaitGoal(WAIT_GOAL_TIMEOUT)),
            "wait-goal" => duration(rest).map(Self::WaitGoal),
            "answer" => match rest.parse::<usize>() {
                Ok(number) if number > 0 => Ok(Self::Answer(number - 1)),
                _ => Err(format!("answer `{rest}`: options are numbered from 1")),
            },
            "hint" => Ok(Self::Hint),
            "next" => Ok(Self::Next),
            "fault" => fault_syntax::parse(rest).map(Self::Fault),
            "write" if rest.is_empty() => Err("write: name the file".into()),
            "write" => {
                Ok(Self::Write { name: rest.to_owned(), text: format!("{}\n", body.trim_end()) })
            }
            "sleep" => Err("there is no command `sleep`; write it like `wait 30s`".into()),
            // At the prompt the word `kubectl` is implied, in a script it is not.
            verb if podlab_kubectl::commands::names().any(|name| name == verb) => {
                Err(format!("write `kubectl {first}`"))
            }
            other => {
                let close = suggest::closest(
                    other,
                    COMMANDS.iter().filter_map(|(usage, _)| usage.split(' ').next()),
                );
                let hint = close
                    .map_or("`podlab explain commands` lists them".to_owned(), |close| {
                        format!("did you mean {close}?")
                    });
                Err(format!("there is no command `{other}`; {hint}"))
            }
        }
    }

    /// Whether it may change the cluster or a file, and does not only look, wait or answer.
    #[must_use]
    pub fn changes_something(&self) -> bool {
        match self {
            Self::Kubectl(line) => !podlab_kubectl::commands::is_read_only(line),
            Self::Fault(_) | Self::Write { .. } => true,
            _ => false,
        }
    }

    /// Reads a script: a command a line, `#` begins a comment, a backslash at the end goes on in
    /// the next line, and `write NAME <<EOF` takes every line up to `EOF`.
    ///
    /// # Errors
    /// The first line that is no command.
    pub fn parse_script(text: &str) -> Result<Vec<Self>, CommandError> {
        // Editors on Windows write a byte order mark and CRLF.
        let text = podlab_model::text::with_line_feeds(text.trim_start_matches('\u{feff}'));
        let mut commands = Vec::new();
        let mut lines = text.lines().enumerate();

        while let Some((number, line)) = lines.next() {
            let mut whole = line.trim().to_owned();
            if whole.is_empty() || whole.starts_with('#') {
                continue;
            }

            let failed = |message| CommandError { line: number + 1, message };

            // A here-document belongs to its `write`.
            if let Some((head, end)) =
                whole.clone().split_once("<<").filter(|_| whole.starts_with("write"))
            {
                let end = end.trim().trim_matches('\'').to_owned();
                whole = head.trim().to_owned();
                loop {
                    let (_, next) = lines.next().ok_or_else(|| {
                        failed(format!("the line {end} that ends the file is missing"))
                    })?;
                    if next.trim() == end {
                        break;
                    }
                    whole = format!("{whole}\n{next}");
                }
            }

            while let Some(head) = whole.strip_suffix('\\') {
                let head = head.trim_end().to_owned();
                let next = lines.next().map_or("", |(_, next)| next.trim());
                whole = format!("{head} {next}");
            }

            commands.push(Self::parse(&whole).map_err(failed)?);
        }

        Ok(commands)
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Kubectl(line) if podlab_kubectl::ssh::is_ssh(line) => f.write_str(line),
            Self::Kubectl(line) => write!(f, "kubectl {line}"),
            Self::Wait(span) => write!(f, "wait {span}"),
            Self::WaitGoal(span) => write!(f, "wait-goal {span}"),
            Self::Answer(option) => write!(f, "answer {}", option + 1),
            Self::Hint => f.write_str("hint"),
            Self::Next => f.write_str("next"),
            Self::Fault(fault) => write!(f, "fault {} {}", fault.name(), fault.target()),
            Self::Write { name, .. } => write!(f, "write {name}"),
        }
    }
}

fn duration(text: &str) -> Result<SimDuration, String> {
    SimDuration::parse(text)
        .ok_or_else(|| format!("\"{text}\" is no duration; write it like 500ms, 30s or 1m30s"))
}

/// Replaces each `$(pod REFERENCE)` of a kubectl line with the name that `find` gives.
///
/// # Errors
/// When `find` fails, or a `$(pod` is not closed.
pub fn expand_pods(
    line: &str,
    find: impl Fn(&str) -> Result<String, String>,
) -> Result<String, String> {
    let mut pieces = line.split("$(pod ");
    let first = pieces.next().unwrap_or_default().to_owned();
    pieces.try_fold(first, |expanded, piece| {
        let (reference, rest) =
            piece.split_once(')').ok_or("`$(pod` is not closed; write it like $(pod app=web)")?;
        Ok(expanded + &find(reference.trim())? + rest)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_script_is_read_line_by_line() {
        let script = "# first\nkubectl get pods \\\n  -A\n\nwait 1m30s\nwrite a.yaml <<EOF\nkind: Pod\n  x: 1\nEOF\nanswer 2\nfault StopComponent etcd master-1\n";
        let commands = Command::parse_script(script).unwrap();
        let shown: Vec<String> = commands.iter().map(ToString::to_string).collect();
        assert_eq!(
            shown,
            [
                "kubectl get pods -A",
                "wait 1m30s",
                "write a.yaml",
                "answer 2",
                "fault StopComponent etcd on master-1"
            ]
        );
        assert!(
            matches!(&commands[2], Command::Write { text, .. } if text == "kind: Pod\n  x: 1\n")
        );
    }

    #[test]
    fn what_is_no_command_is_told_with_its_line() {
        let error = Command::parse_script("hint\nwiat 3s").unwrap_err();
        assert_eq!(
            (error.line, error.message.as_str()),
            (2, "there is no command `wiat`; did you mean wait?")
        );
        assert_eq!(
            Command::parse("fault NodeDwon a").unwrap_err(),
            "there is no fault `NodeDwon`; did you mean NodeDown?"
        );
        assert!(Command::parse("answer 0").is_err());
    }
}
