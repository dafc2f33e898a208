//! Lists the objects that can be selected, and finds them by name.

use podlab_model::{Kind, ObjectKey};

use super::scene::{Scene, node_key};

/// The objects in the picture: each workload with its Pods, then the other kinds.
#[must_use]
pub fn all(scene: &Scene<'_>) -> Vec<ObjectKey> {
    let picture = &scene.picture;
    let mut keys = Vec::new();
    for workload in picture.workloads() {
        keys.push(workload.id.0.clone());
        keys.extend(workload.pods.iter().map(|pod| pod.id.0.clone()));
    }
    keys.extend(picture.services().map(|service| service.id.0.clone()));
    keys.extend(picture.claims().map(|claim| claim.id.0.clone()));
    keys.extend(scene.quotas().map(|quota| quota.id.0.clone()));
    let masters = picture.control_plane.iter().flat_map(|plane| &plane.machines);
    keys.extend(masters.map(|machine| node_key(&machine.name)));
    keys.extend(picture.lanes.iter().map(|lane| lane.node.0.clone()));

    // A Pod without a controller is its own workload, and a master may also run Pods.
    let mut seen = podlab_engine::SortedSet::new();
    keys.retain(|key| seen.insert(key.clone()));
    keys
}

/// The objects that match `web`, `svc/web` or `svc web -n shop`. If none has exactly that name,
/// those whose name contains it.
#[must_use]
pub fn find(scene: &Scene<'_>, words: &str) -> Vec<ObjectKey> {
    let Some(query) = Query::parse(words) else { return Vec::new() };
    let mut keys = all(scene);
    keys.retain(|key| {
        query.kind.is_none_or(|kind| kind == key.kind)
            && query.namespace.is_none_or(|namespace| *namespace == *key.namespace)
            && key.name.contains(query.name)
    });

    // The picture of a large cluster leaves objects out, but their full names still work.
    let full = query.key().filter(|key| scene.cluster.object(key).is_some());
    if let Some(key) = full {
        return vec![key];
    }
    if keys.iter().any(|key| *key.name == *query.name) {
        keys.retain(|key| *key.name == *query.name);
    }
    keys
}

struct Query<'w> {
    kind: Option<Kind>,
    name: &'w str,
    namespace: Option<&'w str>,
}

impl<'w> Query<'w> {
    fn parse(words: &'w str) -> Option<Self> {
        let words = Vec::from_iter(words.split([' ', '\t', '/']).filter(|word| !word.is_empty()));
        let (object, namespace) = match &words[..] {
            [object @ .., "-n", namespace] => (object, Some(*namespace)),
            object => (object, None),
        };
        match *object {
            [name] => Some(Self { kind: None, name, namespace }),
            [kind, name] => Some(Self { kind: Some(Kind::from_word(kind)?), name, namespace }),
            _ => None,
        }
    }

    fn key(&self) -> Option<ObjectKey> {
        Some(match self.kind? {
            Kind::Node => node_key(self.name),
            kind => ObjectKey::new(kind, self.namespace.unwrap_or("default"), self.name),
        })
    }
}
