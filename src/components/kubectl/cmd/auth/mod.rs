//! `kubectl auth can-i` and `kubectl auth whoami`.

mod can_i;
mod rules;
mod whoami;

pub(crate) use can_i::{CanIFlags, can_i};
pub(crate) use whoami::{WhoamiFlags, whoami};
