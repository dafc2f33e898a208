//! The checksum of a session's history, by which a replay notices that it has left the recorded
//! one.

use podlab_engine::trace::Checksum;
use podlab_engine::{SimTime, SortedMap};

use crate::session::Session;

#[derive(Default)]
pub(super) struct Fingerprint {
    own: Checksum,
    /// By the step of the host.
    hosts: SortedMap<usize, Checksum>,
}

impl Fingerprint {
    /// The sum of the checksums of all clusters. `at` never decreases from call to call. `None` if
    /// it is so long ago that a trace was thinned there.
    pub(super) fn before(&mut self, session: &Session, at: SimTime) -> Option<u32> {
        let mut sum = self.own.before(session.cluster.trace(), at)?;
        for (step, host) in session.lesson.hosts() {
            if let Some(at) = host.clock_at(at) {
                let checksum = self.hosts.entry(step).or_default();
                sum = sum.wrapping_add(checksum.before(host.cluster().trace(), at)?);
            }
        }
        Some(sum)
    }
}
