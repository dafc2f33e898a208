//! Keeps what is too slow to work out for every frame.

use std::sync::{Arc, Mutex, PoisonError};

use podlab_engine::SimTime;
use podlab_model::Kind;
use podlab_scenario::Language;
use podlab_session::session::Branch;

use super::scene::Scene;
use crate::symbols::Symbols;

/// While time runs, a value is worked out again after this much of it.
const LIFETIME_MICROS: u64 = 250_000;

/// The last value, with all that it depends on.
pub(super) struct Memo<K, V>(Mutex<Option<(K, Arc<V>)>>);

/// `K` is what the value depends on, besides the cluster and the language.
pub(super) type Cache<K, V> = Memo<Key<K>, V>;

#[derive(PartialEq)]
pub(super) struct Key<K> {
    branch: Branch,
    moment: u64,
    /// A page is refreshed seldom, so a value that lags behind its picture would stay in sight.
    pods_on_page: Option<u64>,
    recorded_until: Option<SimTime>,
    is_secret: bool,
    language: Language,
    symbols: Symbols,
    own: K,
}

impl<K, V> Default for Memo<K, V> {
    fn default() -> Self {
        Self(Mutex::new(None))
    }
}

impl<K: PartialEq, V> Memo<K, V> {
    pub(super) fn recall(&self, key: K, work_out: impl FnOnce() -> V) -> Arc<V> {
        let mut cached = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        match &*cached {
            Some((known, value)) if *known == key => Arc::clone(value),
            _ => Arc::clone(&cached.insert((key, Arc::new(work_out()))).1),
        }
    }
}

impl<K: PartialEq, V> Cache<K, V> {
    pub(super) fn get(&self, scene: &Scene<'_>, own: K, work_out: impl FnOnce() -> V) -> Arc<V> {
        let now = scene.now().as_micros();
        let key = Key {
            branch: Branch::of(&scene.active.session),
            moment: if scene.active.is_running() { now - now % LIFETIME_MICROS } else { now },
            pods_on_page: scene.context.is_on_page().then(|| scene.cluster.revision_of(Kind::Pod)),
            recorded_until: scene.recording().map(|recording| recording.until),
            is_secret: scene.is_secret(),
            language: scene.context.language(),
            symbols: scene.context.symbols,
            own,
        };
        self.recall(key, work_out)
    }
}
