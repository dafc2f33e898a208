//! Encryption at rest. Nothing is really encrypted: a stored value remembers the key that it was
//! written with, and a server without that key refuses to read it.
//!
//! Source: `apiserver/pkg/storage/etcd3/store.go`, `apiserver/pkg/storage/cacher/cacher.go`.
//!
//! Reading order: `config`, `provider`, this file, `at_rest`.

mod at_rest;
mod config;
mod provider;

use std::ops::Bound;
use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_etcd::{Event, KeyRange, Op, Store, Txn};
use podlab_model::{Kind, ObjectKey};

use crate::request::{Request, Subresource, Verb};
use crate::status::Status;
use crate::storage_key;
use crate::stored::Stored;

pub use at_rest::bytes_at_rest;
pub(crate) use config::Config;
pub(crate) use provider::Key;

/// `--encryption-provider-config` and what it said at the start.
#[derive(Clone, Debug, Default)]
pub(crate) struct Options {
    pub(crate) config: Arc<Config>,
    pub(crate) path: Option<String>,
    /// `--encryption-provider-config-automatic-reload`
    pub(crate) is_reloaded: bool,
}

/// A stored object that a server cannot read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unreadable {
    pub object: ObjectKey,
    /// `no matching prefix found`
    pub error: &'static str,
}

impl Unreadable {
    /// The error of a list that comes to this object.
    fn list_error(&self) -> String {
        let ObjectKey { kind, namespace, name } = &self.object;
        let key = storage_key::text(*kind, namespace, name);
        format!("unable to transform key \"{key}\": {}", self.error)
    }

    /// Why the watch cache of its kind cannot fill.
    #[must_use]
    pub fn cache_error(&self) -> String {
        let info = self.object.kind.info();
        let package = info.group.split('.').next().filter(|name| !name.is_empty());
        format!(
            "failed to list *{}.{}: {}",
            package.unwrap_or("core"),
            info.name,
            self.list_error()
        )
    }
}

/// The keys that a server has now, and what it cannot read with them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Encryption {
    config: Arc<Config>,
    /// Kept up to date, so that no request has to search the store.
    unreadable: SortedMap<podlab_etcd::Key, Unreadable>,
}

impl Encryption {
    pub(crate) fn new(config: Arc<Config>, store: &Store<Stored>) -> Self {
        let mut encryption = Self { config, unreadable: SortedMap::new() };
        for entry in store.iter(&KeyRange::prefix("")) {
            encryption.note(&entry.key, &entry.value);
        }
        encryption
    }

    pub(crate) fn config(&self) -> &Arc<Config> {
        &self.config
    }

    /// Another server may write with a key that this one lacks.
    pub(crate) fn on_applied(&mut self, events: &[Event<Stored>]) {
        for event in events {
            self.unreadable.remove(&event.key);
            if let Some(entry) = &event.current {
                self.note(&entry.key, &entry.value);
            }
        }
    }

    fn note(&mut self, key: &podlab_etcd::Key, value: &Stored) {
        let used = value.encryption_key();
        if used.is_none() && self.config.is_empty() {
            return;
        }

        let providers = value.kind().and_then(|kind| self.config.providers(kind));
        if let Some(error) = provider::read_error(providers, used.map(|key| &**key))
            && let Some(object) = value.copy()
        {
            self.unreadable.insert(Arc::clone(key), Unreadable { object: object.key(), error });
        }
    }

    pub(crate) fn unreadable(&self) -> impl Iterator<Item = &Unreadable> {
        self.unreadable.values()
    }

    /// The first object of a kind that cannot be read, in one namespace or (when it is empty) in all.
    fn first_unreadable(&self, kind: Kind, namespace: &str) -> Option<&Unreadable> {
        let prefix = match namespace {
            "" => storage_key::prefix(kind).to_owned(),
            _ => storage_key::text(kind, namespace, ""),
        };
        let from = (Bound::Included(prefix.as_str()), Bound::Unbounded);
        let (key, first) = self.unreadable.range::<str, _>(from).next()?;
        key.starts_with(&prefix).then_some(first)
    }

    /// Fails if the request has to read what this server cannot.
    pub(crate) fn check(&self, request: &Request) -> Result<(), Box<Status>> {
        if self.unreadable.is_empty() {
            return Ok(());
        }

        let kind = request.kind;
        let is_cached = request.verb == Verb::Watch
            || (request.verb == Verb::List && request.options.resource_version.is_some());
        let error = match request.verb {
            Verb::Create if request.subresource == Subresource::None => None,
            // One such object keeps the cache of its whole kind from filling.
            _ if is_cached => self.first_unreadable(kind, "").map(|first| {
                Status::retry_soon(&format!("storage is (re)initializing: {}", first.cache_error()))
            }),
            Verb::List | Verb::DeleteCollection => self
                .first_unreadable(kind, &request.namespace)
                .map(|first| Status::internal(&first.list_error())),
            _ => {
                let key = storage_key::text(kind, &request.namespace, &request.name);
                self.unreadable.get(key.as_str()).map(|found| Status::internal(found.error))
            }
        };
        error.map_or(Ok(()), |status| Err(Box::new(status)))
    }

    /// The first key of the first provider.
    fn key_for_writing(&self, value: &Stored) -> Option<&Arc<Key>> {
        if self.config.is_empty() {
            return None;
        }
        self.config.providers(value.kind()?)?.first()?.keys().first()
    }

    /// Whether a value would be written differently now. Then even an update that changes nothing
    /// is written, which is how stored objects get a new key.
    pub(crate) fn is_stale(&self, value: &Stored) -> bool {
        value.encryption_key() != self.key_for_writing(value)
    }

    pub(crate) fn encrypt(&self, txn: &mut Txn<Stored>) {
        for op in &mut txn.success {
            if let Op::Put { value, .. } = op
                && let Some(key) = self.key_for_writing(value)
            {
                *value = value.encrypted_with(key);
            }
        }
    }
}
