//! The words and signs for what is happening to a Pod now: a change, and the requests that it gets.

use crate::context::Context;
use crate::state::pod_changes::{Change, Mark};
use crate::symbols::Symbols;

impl Change {
    /// One column wide.
    pub fn sign(self, symbols: Symbols) -> &'static str {
        match self {
            Self::New | Self::Moved => "+",
            Self::Restarted => symbols.pick("↻", "@"),
            Self::Died => "!",
            Self::Stopping | Self::Gone => "-",
        }
    }

    fn text_id(self) -> &'static str {
        match self {
            Self::New => "change-new",
            Self::Moved => "change-moved",
            Self::Restarted => "change-restarted",
            Self::Died => "change-died",
            Self::Stopping => "change-stopping",
            Self::Gone => "change-gone",
        }
    }
}

/// `new`, `from node-2`.
pub fn change_word(context: &Context<'_>, mark: &Mark) -> String {
    match &mark.from {
        Some(node) => context.sentence("change-from", &[("node", node)]),
        None => context.text(mark.change.text_id()),
    }
}
