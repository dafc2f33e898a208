//! The key of an object: kind, namespace and name.

use std::fmt;
use std::sync::Arc;

use super::kind::Kind;

/// Identifies an object in the cluster.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ObjectKey {
    pub kind: Kind,
    /// Empty for cluster-scoped kinds.
    pub namespace: Arc<str>,
    pub name: Arc<str>,
}

impl ObjectKey {
    pub fn new(kind: Kind, namespace: impl Into<Arc<str>>, name: impl Into<Arc<str>>) -> Self {
        Self { kind, namespace: namespace.into(), name: name.into() }
    }

    /// `pods/default/web` or `nodes/node-1`, as used in causes and in the UI.
    #[must_use]
    pub fn path(&self) -> String {
        let separator = if self.namespace.is_empty() { "" } else { "/" };
        [self.kind.plural(), "/", &self.namespace, separator, &self.name].concat()
    }

    /// `default/web` or `node-1`.
    #[must_use]
    pub fn namespaced_name(&self) -> String {
        match &*self.namespace {
            "" => self.name.to_string(),
            namespace => format!("{namespace}/{}", self.name),
        }
    }

    /// The inverse of [`path`](Self::path).
    #[must_use]
    pub fn from_path(path: &str) -> Option<Self> {
        let mut parts = path.splitn(3, '/');
        let kind = Kind::from_word(parts.next()?)?;
        let first = parts.next()?;
        Some(match parts.next() {
            Some(name) => Self::new(kind, first, name),
            None => Self::new(kind, "", first),
        })
    }
}

/// Formats as `pod/web`.
impl fmt::Display for ObjectKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&format!("{}/{}", self.kind.info().singular, self.name))
    }
}
