//! The command behind the latest action, so that the user learns what to type on a real cluster.

use podlab_lab::{Item, StepKind};
use podlab_scenario::failure::Script;

use super::printable;
use crate::state::active_session::ActiveSession;

/// Only the end of a long output is kept.
const LINES_MAX: usize = 5;

pub struct Echo {
    pub command: String,
    pub output: Vec<String>,
}

impl Echo {
    /// `None` before the first action, and for a timeline's own commands, which its rows show.
    #[must_use]
    pub fn of(active: &ActiveSession) -> Option<Self> {
        let (session, live) = (&active.session, &active.view.lab.live);
        let clean = |text: &str| printable(live.recording(), text);
        let has_commands = |item: &&Item| item.step().is_some() || item.plan().is_some();
        let begun = live.history().into_iter().filter(|item| live.time_of(item) <= session.now());
        let item = begun.rev().find(|item| item.checked().is_none()).filter(has_commands)?;
        let Some(step) = item.step() else {
            let command = clean(&item.plan()?.causes().join("; "));
            return Some(Self { command, output: Vec::new() });
        };

        let printed = match step.kind {
            StepKind::Script { number, .. } => Script::output(session.cluster(), number),
            _ => Vec::new(),
        };
        let output =
            printed[printed.len().saturating_sub(LINES_MAX)..].iter().map(|line| clean(line));
        Some(Self { command: clean(&step.commands.join("; ")), output: output.collect() })
    }
}
