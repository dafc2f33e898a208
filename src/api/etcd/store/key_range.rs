//! Key ranges for reads, deletions and watches.

use super::key_value::Key;

/// One key, or all keys with a prefix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum KeyRange {
    Key(Key),
    /// Keys that begin with `prefix` and are not smaller than `from`.
    Prefix {
        /// Empty matches every key.
        prefix: Key,
        /// Inclusive lower bound, for pagination.
        from: Key,
    },
}

impl KeyRange {
    pub fn key(key: impl Into<Key>) -> Self {
        Self::Key(key.into())
    }

    /// Every key that begins with `prefix`.
    pub fn prefix(prefix: impl Into<Key>) -> Self {
        let prefix = prefix.into();
        Self::Prefix { from: prefix.clone(), prefix }
    }

    /// Every key that begins with `prefix` and is greater than `last`: the next page after the one
    /// that ended there.
    pub fn prefix_after(prefix: impl Into<Key>, last: &str) -> Self {
        Self::Prefix { prefix: prefix.into(), from: format!("{last}\0").into() }
    }

    #[must_use]
    pub fn contains(&self, key: &str) -> bool {
        match self {
            Self::Key(own) => **own == *key,
            Self::Prefix { prefix, from } => key.starts_with(&**prefix) && key >= &**from,
        }
    }

    /// Whether `key` sorts after every key in the range.
    pub(super) fn ends_before(&self, key: &str) -> bool {
        match self {
            Self::Key(own) => key > &**own,
            Self::Prefix { prefix, .. } => key > &**prefix && !key.starts_with(&**prefix),
        }
    }

    /// The smallest key that may be in the range.
    pub(super) fn start(&self) -> &str {
        match self {
            Self::Key(key) => key,
            Self::Prefix { prefix, from } => (&**prefix).max(&**from),
        }
    }
}
