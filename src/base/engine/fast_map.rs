//! The hash map for large collections, where a `BTreeMap` would compare a dozen names for each
//! lookup.

/// Iterates in the order of insertion, which a removal may change, but never in that of the hashes.
pub type FastMap<K, V> = indexmap::IndexMap<K, V, Hasher>;

/// See [`FastMap`].
pub type FastSet<K> = indexmap::IndexSet<K, Hasher>;

/// Its results differ between machines, so nothing but speed may depend on them.
pub type Hasher = foldhash::fast::FixedState;
