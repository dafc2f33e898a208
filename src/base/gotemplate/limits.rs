//! What one [`Execution`](crate::Execution) may use.

use std::fmt;

/// Actions, commands and iterations.
pub(crate) const STEPS: usize = 5_000_000;
/// Nested blocks, parentheses and calls of templates.
pub(crate) const DEPTH: usize = 300;
/// Variables in one scope.
pub(crate) const VARIABLES: usize = 10_000;
/// Nested lists and maps in a value that is printed, compared or copied.
pub(crate) const VALUE_DEPTH: usize = 200;
/// One text, and the output of one template.
pub const TEXT_BYTES: usize = 16 << 20;
/// All texts, lists and maps that functions read and make, together.
pub(crate) const WORK_BYTES: usize = 512 << 20;
/// What an item of a list or map counts towards [`WORK_BYTES`].
pub const ITEM_BYTES: usize = 32;

/// The limit that a template ran into.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    Steps,
    Depth,
    Variables,
    ValueDepth,
    Text,
    Work,
}

impl fmt::Display for Limit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("podlab: the template ")?;
        match self {
            Self::Steps => write!(f, "takes more than {STEPS} steps"),
            Self::Depth => write!(f, "nests blocks and calls more than {DEPTH} deep"),
            Self::Variables => write!(f, "has more than {VARIABLES} variables"),
            Self::ValueDepth => write!(f, "uses a value nested more than {VALUE_DEPTH} deep"),
            Self::Text => write!(f, "makes a text or value of more than {} MiB", TEXT_BYTES >> 20),
            Self::Work => write!(f, "handles more than {} MiB of values", WORK_BYTES >> 20),
        }
    }
}

/// Bounds one walk over a value, which may contain itself, or the same list a billion times.
#[derive(Debug, Default)]
pub struct Walk {
    bytes: usize,
}

impl Walk {
    /// Counts an item at `depth` with a text of `bytes`.
    pub fn visit(&mut self, depth: usize, bytes: usize) -> Result<(), Limit> {
        // Depth counts, since YAML and JSON indent by it.
        self.bytes = self.bytes.saturating_add(bytes).saturating_add(ITEM_BYTES / 2 + depth);

        if depth > VALUE_DEPTH {
            Err(Limit::ValueDepth)
        } else if self.bytes > TEXT_BYTES {
            Err(Limit::Text)
        } else {
            Ok(())
        }
    }

    /// What the walk has counted.
    #[must_use]
    pub fn bytes(&self) -> usize {
        self.bytes
    }
}
