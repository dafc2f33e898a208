//! Says how long a value of the dashboard may be kept.

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_model::Kind;
use podlab_scenario::Language;
use podlab_session::session::Branch;

use super::scene::Scene;
use crate::context::Medium;
use crate::symbols::Symbols;

/// While time runs, a value is worked out again after this much of it.
const LIFETIME_MICROS: u64 = 250_000;

/// `K` is what the value depends on, besides the cluster and the language.
#[derive(PartialEq)]
struct Key<K> {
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

pub(crate) fn recall<K, V>(scene: &Scene<'_>, own: K, work_out: impl FnOnce() -> V) -> Arc<V>
where
    K: PartialEq + Send + Sync + 'static,
    V: Send + Sync + 'static,
{
    let now = scene.now().as_micros();
    let key = Key {
        branch: Branch::of(&scene.active.session),
        moment: if scene.active.is_running() { now - now % LIFETIME_MICROS } else { now },
        pods_on_page: (scene.context.medium == Medium::Page)
            .then(|| scene.cluster.revision_of(Kind::Pod)),
        recorded_until: scene.recording().map(|recording| recording.until),
        is_secret: scene.is_secret(),
        language: scene.context.language(),
        symbols: scene.context.symbols,
        own,
    };
    scene.active.view.memos.recall(key, work_out)
}
