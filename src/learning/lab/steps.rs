//! What the user has done to a cluster, in order: failures, repairs, fixes and typed commands.
//!
//! The steps are read from the journal and the terminals, so undo and replay need no bookkeeping.

use podlab_cluster::workstation::TERMINALS_MAX;
use podlab_cluster::{Cluster, Fault, Input};
use podlab_engine::journal::Entry;
use podlab_engine::{SimDuration, SimTime, Sort};
use podlab_scenario::failure::{Purpose, Script};
use podlab_scenario::fault_syntax;
use podlab_scenario::script::Effect;
use podlab_session::Session;

/// A typed command that fails within this time was refused, and is not a step.
const REFUSAL_TIME: SimDuration = SimDuration::from_secs(2);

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

pub(crate) fn of(session: &Session) -> Vec<Step> {
    let mut steps = Vec::from_iter(session.learner_inputs().filter_map(of_entry));
    steps.extend(typed(session.cluster()));
    steps.stable_sort_by_key(|step| step.at);
    steps
}

/// How many commands have started or ended in the terminals. The typed steps change only with it.
pub(crate) fn typed_count(cluster: &Cluster) -> u64 {
    let terminals = (0..TERMINALS_MAX).filter_map(|number| cluster.workstation().terminal(number));
    let latest = terminals.filter_map(|terminal| terminal.screen().commands().iter().next_back());
    latest.map(|command| 2 * command.number + 1 + u64::from(command.ending.is_some())).sum()
}

fn of_entry(entry: &Entry<Input>) -> Option<Step> {
    let (kind, commands) = match &entry.input {
        Input::Script(script) => {
            let purpose = Purpose::of(&entry.input)?;
            (StepKind::Script { purpose, number: script.number }, Script::commands_in(script))
        }
        Input::Fault(fault) => {
            let command = format!("fault {}", fault_syntax::to_text(fault));
            (StepKind::Fault(fault.clone()), vec![command])
        }
        _ => return None,
    };
    Some(Step { at: entry.at, kind, commands })
}

fn typed(cluster: &Cluster) -> Vec<Step> {
    let terminals = (0..TERMINALS_MAX).filter_map(|number| cluster.workstation().terminal(number));
    let mut steps = Vec::new();
    for command in terminals.flat_map(|terminal| terminal.screen().commands().iter()) {
        let was_refused = command.ending.is_some_and(|ending| {
            ending.status != Some(0) && ending.at.since(command.started_at) < REFUSAL_TIME
        });
        if !was_refused && Effect::of(&command.line) == Effect::Change {
            let commands = vec![command.line.to_string()];
            steps.push(Step { at: command.started_at, kind: StepKind::Typed, commands });
        }
    }
    steps
}
