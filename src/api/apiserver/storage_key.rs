//! The etcd key layout: `/registry/pods/default/web`.
//!
//! Source: the resource prefixes of `pkg/kubeapiserver/default_storage_factory_builder.go`.

use podlab_etcd::{Key, KeyRange};
use podlab_model::Kind;

/// A podlab-specific key that records the most recent deletion (see
/// [`Record::Deletion`](super::stored::Record)).
pub(crate) const LAST_DELETION: &str = "/podlab/last-deletion";

#[must_use]
pub(crate) fn prefix(kind: Kind) -> &'static str {
    kind.info().storage
}

#[must_use]
pub fn for_object(kind: Kind, namespace: &str, name: &str) -> Key {
    text(kind, namespace, name).into()
}

/// Like [`for_object`], with one copy less, for lookups.
pub(crate) fn text(kind: Kind, namespace: &str, name: &str) -> String {
    let prefix = prefix(kind);
    let mut key = String::with_capacity(prefix.len() + namespace.len() + 1 + name.len());
    key.push_str(prefix);
    if kind.is_namespaced() {
        key.push_str(namespace);
        key.push('/');
    }
    key.push_str(name);
    key
}

/// The keys of a kind, in one namespace or (when it is empty) in all.
#[must_use]
pub fn range(kind: Kind, namespace: &str) -> KeyRange {
    if namespace.is_empty() || !kind.is_namespaced() {
        KeyRange::prefix(prefix(kind))
    } else {
        KeyRange::prefix(text(kind, namespace, ""))
    }
}

/// The allocation key of a cluster IP.
#[must_use]
pub(crate) fn cluster_ip(address: &str) -> Key {
    format!("/registry/ipaddresses/{address}").into()
}

/// The allocation key of a node port.
#[must_use]
pub(crate) fn node_port(port: i32) -> Key {
    format!("/registry/ranges/servicenodeports/{port}").into()
}
