//! What a text means to the learner, and the symbol that says so without colour.

use schemars::JsonSchema;
use serde::Serialize;

/// Which characters may be drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Glyphs {
    /// Unicode, with lines, blocks and symbols.
    Unicode,
    Ascii,
}

/// The role of a text on the screen. The theme maps it to a colour and a symbol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Meaning {
    Text,
    Muted,
    /// Titles and what has the focus.
    Accent,
    /// Healthy.
    Good,
    /// In progress.
    Busy,
    /// Needs attention.
    Warning,
    Bad,
    /// Ended, gone, off.
    Gone,
    Key,
    Selected,
    Frame,
    FocusFrame,
    Bar,
    Input,
}

/// Chooses the symbols that the learner's screen can show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Symbols {
    pub glyphs: Glyphs,
    /// Whether areas can have a background colour. If not, brackets and rules mark them.
    pub has_tints: bool,
}

impl Symbols {
    /// The symbol of a meaning, one column wide.
    #[must_use]
    pub fn symbol(&self, meaning: Meaning) -> &'static str {
        let (unicode, ascii) = match meaning {
            Meaning::Good => ("✔", "+"),
            Meaning::Busy => ("◔", "~"),
            Meaning::Warning => ("▲", "!"),
            Meaning::Bad => ("✘", "x"),
            Meaning::Gone => ("·", "."),
            Meaning::Selected => ("▶", ">"),
            _ => ("•", "*"),
        };
        self.pick(unicode, ascii)
    }

    /// The mark for a shortened text.
    pub fn ellipsis(self) -> &'static str {
        self.pick("…", "~")
    }

    /// One of two texts, depending on the character set.
    #[must_use]
    pub fn pick(&self, unicode: &'static str, ascii: &'static str) -> &'static str {
        if self.glyphs == Glyphs::Ascii { ascii } else { unicode }
    }
}
