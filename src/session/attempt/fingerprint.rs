//! A checksum of a history, by which a replay notices that it has left the recorded one.

use podlab_cluster::Cluster;
use podlab_engine::SimTime;

/// FNV-1a, 32 bits.
const OFFSET_BASIS: u32 = 0x811c_9dc5;
const PRIME: u32 = 0x0100_0193;

pub(super) struct Fingerprint {
    causes: usize,
    hash: u32,
}

impl Default for Fingerprint {
    fn default() -> Self {
        Self { causes: 0, hash: OFFSET_BASIS }
    }
}

impl Fingerprint {
    /// The checksum of who did what to which object, and when, before `at`. Messages are left out,
    /// so that a version that only words them differently agrees. `at` never decreases from call to
    /// call.
    pub(super) fn before(&mut self, cluster: &Cluster, at: SimTime) -> u32 {
        for (_, cause) in
            cluster.trace().iter_from(self.causes).take_while(|(_, cause)| cause.at < at)
        {
            let instant = cause.at.as_micros().to_le_bytes();
            for field in
                [&instant, cause.actor.as_bytes(), cause.verb.as_bytes(), cause.object.as_bytes()]
            {
                self.hash = field
                    .iter()
                    .fold(self.hash, |hash, byte| (hash ^ u32::from(*byte)).wrapping_mul(PRIME));
            }
            self.causes += 1;
        }
        self.hash
    }
}
