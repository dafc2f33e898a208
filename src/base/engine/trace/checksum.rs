//! A checksum of a history, by which a replay notices that it has left the recorded one.

use super::{Cause, Trace};
use crate::fnv;
use crate::time::SimTime;

/// Covers who did what to which object, and when. Messages are left out, so that a version that
/// only words them differently agrees. Forgotten causes count too.
#[derive(Clone, Copy, Debug)]
pub struct Checksum {
    /// How many causes the hash covers.
    causes: usize,
    /// The instant of the last of them.
    last_at: SimTime,
    hash: u32,
}

impl Default for Checksum {
    fn default() -> Self {
        Self { causes: 0, last_at: SimTime::ZERO, hash: fnv::BASIS_32 }
    }
}

impl Checksum {
    /// The checksum of everything before `at`, which never decreases from call to call. `None` if
    /// `at` is in the part of the trace that was thinned since the last call.
    pub fn before(&mut self, trace: &Trace, at: SimTime) -> Option<u32> {
        if self.causes < trace.thinned.causes {
            if at <= trace.thinned.last_at {
                return None;
            }
            *self = trace.thinned;
        }

        for (_, cause) in trace.iter_from(self.causes).take_while(|(_, cause)| cause.at < at) {
            self.add(cause);
        }
        Some(self.hash)
    }

    pub(super) fn causes(&self) -> usize {
        self.causes
    }

    pub(super) fn add(&mut self, cause: &Cause) {
        let instant = cause.at.as_micros().to_le_bytes();
        let fields =
            [&instant, cause.actor.as_bytes(), cause.verb.as_bytes(), cause.object.as_bytes()];
        for field in fields {
            self.hash = fnv::extend_32a(self.hash, field);
        }

        self.causes += 1;
        self.last_at = cause.at;
    }
}
