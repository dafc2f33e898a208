//! The words for the lab that one can type at the prompt, and in the plain mode.

use super::saving::Saved;
use super::state::{Lab, LabCommand};
use crate::context::Context;
use crate::guidance::secrets::hides_results;

/// What a line asks of the lab, in order. Without a failure or an experiment, every line is the shell's.
#[must_use]
pub fn commands_in(context: &Context<'_>, line: &str) -> Option<Vec<LabCommand>> {
    let active = context.active.filter(|it| !hides_results(&it.session))?;
    let lab: &Lab = &active.view.lab;
    if lab.programme().is_none() {
        lab.plan()?;
    }

    let choose = |number: &str, value| {
        let index = number.parse::<usize>().ok()?.checked_sub(1)?;
        Some(vec![LabCommand::SetProtection { index, value }, LabCommand::ApplyProtection])
    };
    match Vec::from_iter(line.split_whitespace())[..] {
        ["again"] => Some(vec![LabCommand::RunAgain]),
        ["repair"] => Some(vec![LabCommand::Repair(lab.live.broken().next_back()?.clone())]),
        ["save"] => Some(vec![LabCommand::Save(Saved::Experiment)]),
        ["report"] => Some(vec![LabCommand::Save(Saved::Report)]),
        ["edit"] if lab.programme().is_some() => Some(vec![LabCommand::Edit]),
        ["restore"] if lab.programme().is_some() => Some(vec![LabCommand::RestoreEdits]),
        ["protect", number] => choose(number, None),
        ["protect", number, value] => choose(number, Some(value.parse().ok()?)),
        _ => None,
    }
}
