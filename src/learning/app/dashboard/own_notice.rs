//! What podlab has added to the user's own manifests or assumed about them, for the first screen.

use podlab_cluster::{Addon, stand_ins};
use podlab_engine::SortedSet;

use super::scene::Scene;
use super::status::list;

/// `None` once the user has done something, and if there is nothing to say.
#[must_use]
pub fn of(scene: &Scene<'_>) -> Option<String> {
    let own = scene.sight().own.filter(|_| scene.steps().next().is_none())?;
    let context = &scene.context;
    let has_local_disks = scene.cluster.spec().addons.contains(&Addon::LocalPath);
    let added = Vec::from_iter(
        own.added
            .iter()
            .cloned()
            .chain(has_local_disks.then(|| "local-path-provisioner".to_owned())),
    );

    let conducts = stand_ins::assumed(scene.cluster).unwrap_or_default();
    let images = SortedSet::from_iter(conducts.iter().flat_map(|conduct| &conduct.images)).len();
    let calls = conducts
        .iter()
        .flat_map(|conduct| &conduct.calls)
        .filter(|callee| callee.setting.is_some())
        .count();

    let named = |id, names: Vec<String>| {
        (!names.is_empty()).then(|| context.sentence(id, &[("names", &names.join(", "))]))
    };
    let counted =
        |id, count: usize| (count > 0).then(|| context.locale.with(id, &[("count", count.into())]));
    let clauses = [
        named("own-added", added),
        named("own-skipped", own.skipped_kinds.clone()),
        counted("own-placeholders", images),
        counted("own-calls", calls),
    ];
    let clauses = Vec::from_iter(clauses.into_iter().flatten());
    (!clauses.is_empty()).then(|| {
        scene.printable(&context.sentence("own-notice", &[("clauses", &list(scene, clauses))]))
    })
}
