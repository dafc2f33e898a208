//! What the user has done to a cluster, in order: failures, repairs, fixes and typed commands.
//!
//! The steps are read from the journal and the terminals, so undo and replay need no bookkeeping.

use podlab_cluster::kubectl::SCRIPTED_INVOCATIONS;
use podlab_cluster::workstation::TERMINALS_MAX;
use podlab_cluster::{Cluster, Fault, Input};
use podlab_engine::journal::Entry;
use podlab_engine::{SimTime, Sort};
use podlab_scenario::failure::{Purpose, Script};
use podlab_scenario::fault_syntax;
use podlab_scenario::script::Effect;
use podlab_session::Session;

#[derive(Clone, Debug)]
pub struct Step {
    pub at: SimTime,
    pub kind: StepKind,
    pub commands: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum StepKind {
    /// One of the lab's scripts, with its number on the workstation.
    Script {
        purpose: Purpose,
        number: u64,
    },
    Fault(Fault),
    Typed,
}

impl Step {
    #[must_use]
    pub fn purpose(&self) -> Option<&Purpose> {
        let StepKind::Script { purpose, .. } = &self.kind else { return None };
        Some(purpose)
    }

    /// The name of the failure that this step injected.
    #[must_use]
    pub fn failure(&self) -> Option<&str> {
        let Purpose::Break { failure, .. } = self.purpose()? else { return None };
        Some(failure)
    }

    #[must_use]
    pub fn is_repair(&self) -> bool {
        matches!(
            self.purpose(),
            Some(Purpose::Undo { .. } | Purpose::UndoAll { .. } | Purpose::Restore)
        )
    }
}

/// The scripts and faults that the user has started with a key or a click.
pub(crate) fn of(session: &Session) -> Vec<Step> {
    let mut steps = Vec::from_iter(session.learner_inputs().filter_map(of_entry));
    steps.retain(|step| step.kind != StepKind::Typed);
    steps
}

/// Every step, including the typed commands and the failures that those have started.
pub(super) fn with_called_failures(session: &Session) -> Vec<Step> {
    let entries = session.journal().entries().iter().filter(|entry| super::may_act(&entry.input));
    let mut steps =
        Vec::from_iter(entries.filter(|entry| is_by_user(session, entry)).filter_map(of_entry));
    steps.extend(typed_since(session.cluster(), SimTime::ZERO));
    steps.stable_sort_by_key(|step| step.at);
    steps
}

/// The lesson submits the script of a typed `fault NAME`, but gives it one of the user's numbers.
pub(super) fn is_by_user(session: &Session, entry: &Entry<Input>) -> bool {
    match &entry.input {
        Input::Keys { .. } => true,
        Input::Script(script) => script.number < SCRIPTED_INVOCATIONS,
        _ => session.learner_inputs().any(|own| std::ptr::eq(own, entry)),
    }
}

/// How many commands have started or ended in the terminals. The typed steps change only with it.
pub(super) fn typed_count(cluster: &Cluster) -> u64 {
    let terminals = (0..TERMINALS_MAX).filter_map(|number| cluster.workstation().terminal(number));
    let latest = terminals.filter_map(|terminal| terminal.screen().commands().iter().next_back());
    latest.map(|command| 2 * command.number + 1 + u64::from(command.ending.is_some())).sum()
}

pub(super) fn of_entry(entry: &Entry<Input>) -> Option<Step> {
    let (kind, commands) = match &entry.input {
        Input::Script(script) => {
            let purpose = Purpose::of(&entry.input)?;
            (StepKind::Script { purpose, number: script.number }, Script::commands_in(script))
        }
        Input::Fault(fault) => {
            let command = format!("fault {}", fault_syntax::to_text(fault));
            (StepKind::Fault(fault.clone()), vec![command])
        }
        Input::Kubectl { line, .. } | Input::AtTerminal { line, .. } => {
            let command = format!("kubectl {}", line.trim_start_matches("kubectl "));
            (Effect::of(&command) == Effect::Change).then_some((StepKind::Typed, vec![command]))?
        }
        _ => return None,
    };
    Some(Step { at: entry.at, kind, commands })
}

/// The typed commands that may change something, from an instant on.
pub(super) fn typed_since(cluster: &Cluster, from: SimTime) -> Vec<Step> {
    let terminals = (0..TERMINALS_MAX).filter_map(|number| cluster.workstation().terminal(number));
    let mut steps = Vec::new();
    for command in terminals.flat_map(|terminal| terminal.screen().commands().iter()) {
        if command.started_at >= from && Effect::of_typed(&command.line, cluster) == Effect::Change
        {
            let commands = vec![command.line.to_string()];
            steps.push(Step { at: command.started_at, kind: StepKind::Typed, commands });
        }
    }
    steps
}

#[derive(Clone, Copy)]
pub(super) struct Ending {
    pub(super) at: SimTime,
    pub(super) is_success: bool,
}

/// How a typed command has ended; `None` while it runs.
pub(super) fn ending_of(cluster: &Cluster, step: &Step) -> Option<Ending> {
    let terminals = (0..TERMINALS_MAX).filter_map(|number| cluster.workstation().terminal(number));
    let mut commands = terminals.flat_map(|terminal| terminal.screen().commands().iter());
    let Some(command) = commands.find(|command| command.started_at == step.at) else {
        // Its terminal was closed, or it has run without one.
        let at = step.at + super::LATE_MAX;
        return (cluster.now() >= at).then_some(Ending { at, is_success: true });
    };
    command.ending.map(|ending| Ending { at: ending.at, is_success: ending.status == Some(0) })
}
