//! etcd member IDs.

use std::fmt;

use podlab_engine::fnv;

/// Displayed in hexadecimal, as in etcd: `8e9e05c52164694d`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MemberId(pub u64);

impl MemberId {
    /// Hashes the name; real etcd hashes the peer addresses.
    #[must_use]
    pub fn from_name(name: &str) -> Self {
        Self(fnv::hash_64a(name.as_bytes()))
    }
}

impl fmt::Display for MemberId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:x}", self.0)
    }
}
