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
    /// `None` before the first action.
    #[must_use]
    pub fn of(active: &ActiveSession) -> Option<Self> {
        let (session, live) = (&active.session, &active.view.lab.live);
        let step = live.actions().filter_map(Item::step).rfind(|step| step.at <= session.now())?;
        let clean = |text: &str| printable(live.recording(), text);

        let printed = match step.kind {
            StepKind::Script { number, .. } => Script::output(session.cluster(), number),
            _ => Vec::new(),
        };
        let output =
            printed[printed.len().saturating_sub(LINES_MAX)..].iter().map(|line| clean(line));
        Some(Self { command: clean(&step.commands.join("; ")), output: output.collect() })
    }
}
