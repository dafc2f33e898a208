//! The colours of the picture by their meaning, and the symbols that go with them.

use schemars::JsonSchema;
use serde::Serialize;

use podlab_picture::Mark;

use crate::symbols::Symbols;

/// The colour of a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Ink {
    Plain,
    /// A name, or the figure that matters.
    Strong,
    Muted,
    Faint,
    Good,
    Busy,
    Bad,
    /// What is broken, in bold.
    Alarm,
    Link,
    /// What the learner does.
    Yours,
}

impl Ink {
    pub fn of(mark: Mark) -> Self {
        match mark {
            Mark::Ready => Self::Good,
            Mark::Veiled | Mark::Done => Self::Muted,
            Mark::Starting | Mark::Waiting | Mark::Terminating | Mark::Missing | Mark::Unknown => {
                Self::Busy
            }
            Mark::Broken => Self::Bad,
        }
    }
}

pub fn symbol(symbols: Symbols, mark: Mark) -> &'static str {
    match mark {
        Mark::Veiled => symbols.pick("·", "."),
        Mark::Done => symbols.pick("✔", "+"),
        Mark::Ready => symbols.pick("●", "*"),
        Mark::Terminating => symbols.pick("▼", "v"),
        Mark::Starting => symbols.pick("◐", "%"),
        Mark::Waiting => symbols.pick("○", "o"),
        Mark::Missing => symbols.pick("◌", "_"),
        Mark::Unknown => "?",
        Mark::Broken => symbols.pick("✘", "X"),
    }
}
