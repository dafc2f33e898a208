//! The inputs that carry out an entry of a timeline, and the commands among them that have failed.

use std::sync::Arc;

use podlab_cluster::workstation::ScriptInput;
use podlab_cluster::{Cluster, Input};
use podlab_kubectl::{commands, words};
use podlab_model::yaml;

use super::command::{Command, CommandError};
use super::experiment::is_experiment;
use super::format::TimelineEntry;
use super::scenario::Scenario;
use super::script::{AS_ADMINISTRATOR, ScriptReader, to_bash};

/// The first number of kubectl invocations that belong to the timeline.
const TIMELINE_INVOCATIONS: u64 = 1 << 41;
/// In an experiment, a script prints this and the exit code after each of its lines.
const LINE_ENDS: &str = "podlab-line-ends:";
/// It leaves `$?` as it is, and neither `set -e` nor `set -x` takes notice of it.
const REPORT_END: &str = "{ podlab_report_end $? && :; } 2>/dev/null";

/// Nobody is there to close an editor that a solution opens.
pub(crate) const WITHOUT_EDITOR: &str = "unset KUBE_EDITOR; export EDITOR=true";

/// One command of an entry, as far as it has run.
#[derive(Clone, Debug)]
pub struct CommandResult {
    pub line: String,
    pub output: String,
    /// `None` while it runs.
    pub exit_code: Option<i32>,
}

/// What a timeline has started, to tell its author of what failed; nobody else sees those errors.
#[derive(Clone, Debug, Default)]
pub(crate) struct TimelineWatch {
    /// Why faults found no target.
    missed_faults: Vec<Mishap>,
    has_fault: bool,
    commands: Vec<u64>,
    /// The number and the text of each script.
    scripts: Vec<(u64, String)>,
}

/// A fault or a command of the timeline that had no effect.
#[derive(Clone, Debug)]
pub(crate) struct Mishap {
    what: String,
    pub(crate) error: String,
}

impl TimelineWatch {
    /// To be called before the cluster gets the inputs.
    pub(crate) fn of(inputs: &[Input], cluster: &Cluster) -> Self {
        let mut watch = Self::default();
        for input in inputs {
            watch.note(input, cluster);
        }
        watch
    }

    /// For the watch of one entry. `lines` are its fault, its manifests and its commands.
    pub(crate) fn results(&self, lines: &[String], cluster: &Cluster) -> Vec<CommandResult> {
        let (mut results, mut lines) = (Vec::new(), lines.iter().cloned());
        let mut add = |output: &str, exit_code| {
            results.extend(lines.next().map(|line| CommandResult {
                line,
                output: output.to_owned(),
                exit_code,
            }));
        };

        match self.missed_faults.first() {
            Some(mishap) => add(&mishap.error, Some(1)),
            None if self.has_fault => add("", Some(0)),
            None => {}
        }
        for command in self.commands.iter().map(|number| cluster.invocation(*number)) {
            add(command.map_or("", |it| it.output()), command.and_then(|it| it.exit_code()));
        }

        for script in self.scripts.iter().filter_map(|(it, _)| cluster.workstation().script(*it)) {
            let output = String::from_utf8_lossy(script.output());
            let mut rest = &*output;
            while let Some((own, after)) = rest.split_once(LINE_ENDS)
                && let Some((code, after)) = after.split_once('\n')
                && let Ok(code) = code.parse()
            {
                add(own, Some(code));
                rest = after;
            }
            add(rest, script.exit_code());
        }
        results
    }

    pub(crate) fn is_running(&self, cluster: &Cluster) -> bool {
        // The cluster takes up an input only with its next step.
        let mut commands = self.commands.iter().map(|number| cluster.invocation(*number));
        let mut scripts =
            self.scripts.iter().map(|(number, _)| cluster.workstation().script(*number));
        commands.any(|it| it.is_none_or(|it| it.exit_code().is_none()))
            || scripts.any(|it| it.is_none_or(|it| it.exit_code().is_none()))
    }

    /// To be called before the cluster gets the input.
    pub(crate) fn note(&mut self, input: &Input, cluster: &Cluster) {
        self.has_fault |= matches!(input, Input::Fault(_));
        match input {
            Input::Fault(fault) if let Err(error) = cluster.preview(fault) => {
                let what = format!("{} did nothing", fault.name());
                self.missed_faults.push(Mishap { what, error: error.to_string() });
            }
            Input::Kubectl { invocation, .. } => self.commands.push(*invocation),
            Input::Script(script) => {
                let text = script
                    .text
                    .lines()
                    .skip(1)
                    .filter(|it| *it != REPORT_END)
                    .collect::<Vec<_>>()
                    .join("; ");
                self.scripts.push((script.number, text));
            }
            _ => {}
        }
    }

    /// One sentence for each fault and command that had no effect.
    pub(crate) fn failures(&self, cluster: &Cluster) -> Vec<String> {
        let tell = |Mishap { what, error }| format!("the timeline's {what}: {error}");
        self.mishaps(cluster).into_iter().map(tell).collect()
    }

    pub(crate) fn mishaps(&self, cluster: &Cluster) -> Vec<Mishap> {
        let commands = self.commands.iter().filter_map(|number| cluster.invocation(*number));
        let failed = commands.filter(|command| command.exit_code().is_some_and(|code| code != 0));
        let failed = failed.map(|command| Mishap {
            what: format!("`{}` failed", command.line()),
            error: command.output().trim().to_owned(),
        });

        let failed_scripts = self.scripts.iter().filter_map(|(number, text)| {
            let script = cluster.workstation().script(*number)?;
            script.exit_code().filter(|code| *code != 0)?;
            let output = String::from_utf8_lossy(script.output());
            Some(Mishap { what: format!("`{text}` failed"), error: output.trim().to_owned() })
        });
        self.missed_faults.iter().cloned().chain(failed).chain(failed_scripts).collect()
    }
}

/// Each entry has its own thousand invocation numbers.
fn first_invocation(entry: u64) -> u64 {
    TIMELINE_INVOCATIONS + entry * 1_000
}

/// A script that reports the end of each of its lines. `opening` is its first line.
fn reporting_script(opening: &str, entries: &[String], scenario: &Scenario) -> String {
    let lines = to_lines(entries, scenario).join(&format!("\n{REPORT_END}\n"));
    format!("{opening}; podlab_report_end() {{ echo {LINE_ENDS}$1; return $1; }}\n{lines}")
}

/// The commands of a solution run one after another, with the rights of the user.
pub(crate) fn solution_input(commands: &[String], number: u64, scenario: &Scenario) -> Input {
    let text = reporting_script(WITHOUT_EDITOR, commands, scenario);
    Input::Script(ScriptInput { number: first_invocation(number), text, ..ScriptInput::default() })
}

pub(crate) fn inputs_of(entry: &TimelineEntry, number: u64, scenario: &Scenario) -> Vec<Input> {
    let first = first_invocation(number);
    let applied =
        entry.apply.iter().map(|object| ("apply -f -".to_owned(), Some(yaml::write(object))));
    let lines = if is_script(entry) { &[] } else { &entry.run[..] };
    let commands = applied.chain(lines.iter().map(|line| (line.clone(), None)));

    let mut inputs: Vec<Input> = entry.fault.iter().cloned().map(Input::Fault).collect();
    for (invocation, (line, stdin)) in (first..).zip(commands) {
        let files = Arc::new(scenario.files().clone());
        inputs.push(Input::Kubectl { invocation, line, files, stdin });
    }

    if is_script(entry) {
        let text = if entry.run.len() > 1 && is_experiment(scenario) && !entry.at.is_before_arrival
        {
            reporting_script(AS_ADMINISTRATOR, &entry.run, scenario)
        } else {
            format!("{AS_ADMINISTRATOR}{}", to_script(&entry.run, scenario))
        };
        inputs.push(Input::Script(ScriptInput { number: first, text, ..ScriptInput::default() }));
    }
    inputs
}

/// Whether the lines of an entry are one script on the workstation. Otherwise they start at the
/// same instant, and need no machine.
pub(super) fn is_script(entry: &TimelineEntry) -> bool {
    !entry.run.iter().all(|line| is_kubectl(line))
}

/// Whether a line is one call of kubectl, whose name a timeline may leave out.
fn is_kubectl(line: &str) -> bool {
    let first = line.split_whitespace().next().unwrap_or("kubectl");
    let is_named = matches!(first, "kubectl" | "k" | "help") || words::is_ssh(line);
    let is_implied = first.starts_with('-') || commands::names().any(|verb| verb == first);
    let is_pause = matches!(Command::parse(line), Ok(Command::Wait(_)));
    (is_named || is_implied) && !is_pause && words::split(line).is_ok()
}

/// Reads a line of an entry that [is a script](is_script).
pub(super) fn read_line(reader: &mut ScriptReader, line: &str) -> Result<Command, CommandError> {
    // `cp` and `set` are the shell's here; `scale` can only be kubectl's.
    reader.read_entry(line).or_else(|error| {
        if is_kubectl(line) { reader.read_entry(&format!("kubectl {line}")) } else { Err(error) }
    })
}

/// The entries as bash, each after a line feed.
pub(super) fn to_script<'e>(
    entries: impl IntoIterator<Item = &'e String>,
    scenario: &Scenario,
) -> String {
    to_lines(entries, scenario).iter().flat_map(|line| ["\n", line]).collect()
}

fn to_lines<'e>(entries: impl IntoIterator<Item = &'e String>, scenario: &Scenario) -> Vec<String> {
    let mut reader = ScriptReader::of(scenario);
    let mut lines = Vec::new();

    for line in entries {
        // Here `$(pod …)` is left to the shell. So is a mistake, which `lint` reports.
        let command = read_line(&mut reader, line).ok();
        let bash = command.and_then(|command| to_bash(&command, &|_| Err(String::new())).ok());
        lines.push(bash.unwrap_or_else(|| line.clone()));
    }
    lines
}
