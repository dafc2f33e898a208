//! Keys, values and revisions.

use std::fmt;
use std::sync::Arc;

use super::lease::LeaseId;

/// A key such as `/registry/pods/default/web`.
pub type Key = Arc<str>;

/// A store-wide version, incremented by every transaction that changes something. Kubernetes shows
/// it as `resourceVersion`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Revision(pub u64);

impl Revision {
    /// The revision of a key that does not exist.
    pub const NONE: Self = Self(0);

    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

impl fmt::Display for Revision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// An opaque stored value. Every member holds a clone, so cloning should be cheap (`Arc`).
pub trait Value: Clone + Send + Sync {
    /// Bytes that the encoded value would take in the database.
    fn size(&self) -> u64;

    /// Bytes of the host's memory that count towards
    /// [`Backend::held_bytes`](super::Backend::held_bytes).
    fn held_bytes(&self) -> u64 {
        0
    }
}

/// A key with its present value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyValue<V> {
    pub key: Key,
    /// The revision in which the key was created, after its last deletion.
    pub create_revision: Revision,
    /// The revision in which it was last written.
    pub mod_revision: Revision,
    /// The number of writes since creation, starting at 1.
    pub version: u64,
    /// The key is deleted when this lease is revoked.
    pub lease: Option<LeaseId>,
    pub value: V,
}
