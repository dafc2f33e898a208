//! A checksum of a history, by which a replay notices that it has left the recorded one.

use podlab_cluster::Cluster;
use podlab_engine::{SimTime, fnv};

pub(super) struct Fingerprint {
    /// How many causes the hash covers.
    causes: usize,
    hash: u32,
}

impl Default for Fingerprint {
    fn default() -> Self {
        Self { causes: 0, hash: fnv::BASIS_32 }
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
                self.hash = fnv::extend_32a(self.hash, field);
            }
            self.causes += 1;
        }
        self.hash
    }
}
