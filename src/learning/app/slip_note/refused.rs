//! Looks for the fewest corrections with which a failed command works.

use std::collections::VecDeque;

use podlab_cluster::kubectl::CommandFailure;
use podlab_model::{Kind, ObjectKey};

use super::call::Call;
use super::ended::{Ended, Tried};
use super::finding::Finding;
use super::line::{CommandLine, statements};
use super::{Remark, names, options, quantity, spelling};

/// podlab's own limits for one line.
const TRIALS_MAX: usize = 12;
const STATEMENTS_MAX: usize = 4;
/// A line with more slips than this was meant to be something else.
const SLIPS_MAX: usize = 3;
/// The HTTP status with which the creation of an existing object is refused.
const CONFLICT: u16 = 409;
/// Nobody is advised to delete these.
const WITH_DATA: [Kind; 5] = [
    Kind::Namespace,
    Kind::Node,
    Kind::PersistentVolume,
    Kind::PersistentVolumeClaim,
    Kind::CustomResourceDefinition,
];

/// What may be wrong with a line, and the line without that.
pub(super) struct Guess {
    pub(super) finding: Finding,
    pub(super) line: String,
}

pub(super) fn examine(ended: &Ended<'_>) -> Vec<Remark> {
    let output = ended.terminal.output(ended.command);
    let typed = statements(&ended.command.line).into_iter().take(STATEMENTS_MAX);
    let mut found = typed.filter_map(|text| {
        let line = CommandLine::new(text);
        let ambiguous = || names::ambiguous(ended.cluster, &Call::of(line.clone())?);
        match spelling::bracketed_placeholder(&line).or_else(ambiguous) {
            Some(finding) => Some(vec![Remark::new(finding)]),
            None => corrected(ended, &line, &output).or_else(|| uncorrected(ended, &line, &output)),
        }
    });
    found.next().unwrap_or_default()
}

/// A command that creates an object was repeated, mostly to correct the first try.
pub(super) fn existing(ended: &Ended<'_>) -> Vec<Remark> {
    let refused = ended.cluster.last_refused_command().filter(|it| ended.during.contains(&it.at));
    let Some(CommandFailure::Refused { request, status }) = refused.map(|it| &it.failure) else {
        return Vec::new();
    };
    let creates =
        |call: Call| matches!(call.verb.split(' ').next(), Some("create" | "run" | "expose"));
    let details = status.details.as_ref().filter(|_| status.code == CONFLICT);
    let Some(details) = details.filter(|_| ended.calls().any(creates)) else { return Vec::new() };

    let object = ObjectKey::new(request.kind, &*request.namespace, &*details.name);
    if WITH_DATA.contains(&object.kind) {
        return vec![Remark::new(Finding::ExistsWithData { object })];
    }
    let delete = match &*object.namespace {
        own if own.is_empty() || own == ended.cluster.namespace() => {
            format!("kubectl delete {object}")
        }
        other => format!("kubectl delete {object} -n {other}"),
    };
    vec![Remark::new(Finding::Exists { object }).with_commands(&delete)]
}

fn guesses(ended: &Ended<'_>, line: &CommandLine, output: &str) -> Vec<Guess> {
    // Until the characters are right, the words mean nothing.
    if let Some(guess) = spelling::of_characters(&line.text).or_else(|| spelling::of_program(line))
    {
        return vec![guess];
    }
    let Some(call) = Call::of(line.clone()) else { return Vec::new() };

    let mut found = spelling::of_verb(&call);
    found.extend(names::guesses(ended, &call));
    found.extend(options::guesses(ended, &call, output));
    found.extend(quantity::in_flags(ended, &call));
    found
}

/// For a command that it does not find, the shell itself names a close one.
fn is_told_by_shell(findings: &[Finding], output: &str) -> bool {
    let [Finding::Misspelt { meant, .. }] = findings else { return false };
    output.contains(&format!("podlab: did you mean {meant}?"))
}

fn corrected(ended: &Ended<'_>, line: &CommandLine, output: &str) -> Option<Vec<Remark>> {
    let first = guesses(ended, line, output);
    // If the line works by now, or another part of it has failed, any guess would seem to help.
    if first.is_empty() || !matches!(ended.attempt(line.first_command()), Tried::Fails { .. }) {
        return None;
    }

    let mut open: VecDeque<_> = first.into_iter().map(|it| (vec![it.finding], it.line)).collect();
    for _ in 0..TRIALS_MAX {
        let (findings, text) = open.pop_front()?;
        let line = CommandLine::new(&text);
        match ended.attempt(line.first_command()) {
            Tried::Works if is_told_by_shell(&findings, output) => return Some(Vec::new()),
            Tried::Works => {
                let mut remarks =
                    Vec::from_iter(findings.into_iter().map(|it| Remark::new(it.without_file())));
                let last = remarks.pop()?;
                remarks.push(last.with_commands(&text));
                return Some(remarks);
            }
            Tried::Fails { output } if findings.len() < SLIPS_MAX => {
                let further = guesses(ended, &line, &output).into_iter();
                open.extend(further.map(|it| ([&findings[..], &[it.finding]].concat(), it.line)));
            }
            Tried::Fails { .. } => {}
            Tried::TooMuchWork => return None,
        }
    }
    None
}

/// What is certainly a slip, although podlab has found no line that works.
fn uncorrected(ended: &Ended<'_>, line: &CommandLine, output: &str) -> Option<Vec<Remark>> {
    let finding = match spelling::of_characters(&line.text) {
        Some(Guess { finding: Finding::Wide { .. }, .. }) => None,
        Some(guess) if matches!(guess.finding, Finding::Prompt {}) || !output.is_ascii() => {
            Some(guess.finding)
        }
        _ => {
            let call = Call::of(line.clone())?;
            spelling::capital_placeholder(&call, output)
                .or_else(|| options::operand_of_apply(ended, &call))
        }
    };
    Some(vec![Remark::new(finding?)])
}
