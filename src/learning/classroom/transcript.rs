//! The lines of a seat's attempt after the first, and how two copies of them are kept equal by
//! sending only the difference.

use serde::{Deserialize, Serialize};

/// A longer difference is sent in pieces.
pub const SPLICE_BYTES_MAX: usize = 128 * 1024;

/// The lines of an attempt after its header.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Transcript {
    /// Counts all changes.
    pub revision: u64,
    /// Counts the changes that removed inputs. Within one generation `inputs` only grows.
    pub generation: u64,
    pub inputs: String,
    /// The last line. It is empty while `inputs` is incomplete.
    pub clock: String,
}

/// How much of a transcript a client has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Position {
    pub generation: u64,
    pub bytes: usize,
}

/// A change that a client asks for. It applies to one revision only, so a request that comes twice
/// or late does no harm.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Splice {
    pub base: u64,
    pub keep: usize,
    pub text: String,
    pub clock: String,
}

/// The server's transcript without the first `keep` bytes of its inputs, which the client has.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Delta {
    pub keep: usize,
    pub rest: Transcript,
}

impl Transcript {
    /// What makes this transcript equal to `inputs` and `clock`, or the first piece of that.
    #[must_use]
    pub(crate) fn splice_to(&self, inputs: &str, clock: &str) -> Splice {
        let common =
            self.inputs.bytes().zip(inputs.bytes()).take_while(|(old, new)| old == new).count();
        let keep = inputs.floor_char_boundary(common);
        let end = inputs.floor_char_boundary(keep + SPLICE_BYTES_MAX);
        let clock = if end == inputs.len() { clock } else { "" };
        Splice {
            base: self.revision,
            keep,
            text: inputs[keep..end].to_owned(),
            clock: clock.to_owned(),
        }
    }

    /// Returns whether the splice was made for this revision.
    pub fn apply(&mut self, splice: Splice) -> bool {
        if splice.base != self.revision || !self.inputs.is_char_boundary(splice.keep) {
            return false;
        }
        self.revision += 1;
        self.generation += u64::from(splice.keep < self.inputs.len());
        self.inputs.replace_range(splice.keep.., &splice.text);
        self.clock = splice.clock;
        true
    }

    #[must_use]
    pub fn position(&self) -> Position {
        Position { generation: self.generation, bytes: self.inputs.len() }
    }

    /// What a client at `have` lacks; everything if inputs were removed since.
    #[must_use]
    pub(crate) fn delta(&self, have: Option<Position>) -> Delta {
        let keep = match have {
            Some(Position { generation, bytes })
                if generation == self.generation && self.inputs.is_char_boundary(bytes) =>
            {
                bytes
            }
            _ => 0,
        };
        Delta {
            keep,
            rest: Self {
                inputs: self.inputs[keep..].to_owned(),
                clock: self.clock.clone(),
                ..*self
            },
        }
    }

    pub(crate) fn update(&mut self, Delta { keep, rest }: Delta) {
        if self.inputs.is_char_boundary(keep) {
            self.inputs.replace_range(keep.., &rest.inputs);
            self.revision = rest.revision;
            self.generation = rest.generation;
            self.clock = rest.clock;
        }
    }

    /// The inputs without a line of which only the first piece has come.
    #[must_use]
    pub(crate) fn complete_inputs(&self) -> &str {
        &self.inputs[..self.inputs.rfind('\n').map_or(0, |end| end + 1)]
    }
}
