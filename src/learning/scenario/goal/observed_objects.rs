//! Follows etcd as a watch does, and keeps what goals need: the objects of the kinds that they
//! name, and how containers exited.

use std::sync::{Arc, OnceLock};

use podlab_apiserver::{Stored, storage_key};
use podlab_cluster::Cluster;
use podlab_engine::{SimTime, SortedMap, SortedSet};
use podlab_etcd::{Event, KeyRange, Revision, Store};
use podlab_machine::fs::Directory;
use podlab_model::cel::value::Map;
use podlab_model::{Kind, Object};

use super::container_exit::ContainerExits;
use super::expression::Expression;
use super::object_value;
use super::scripts::Scripts;

/// A copy of the objects that goals read, kept up to date from the events of etcd.
#[derive(Clone, Debug, Default)]
pub struct ObservedObjects {
    kinds: SortedSet<Kind>,
    last_revision: Revision,
    objects: SortedMap<Kind, ObjectsByName>,
    changed: SortedMap<Kind, Revision>,
    exits: ContainerExits,
    exits_changed: Revision,
    /// Every namespace that has existed, including deleted ones.
    namespaces: Arc<SortedSet<String>>,
    /// The last revision that changed anything but a Lease, of which one is always being renewed.
    pub(super) any_changed: Revision,
    /// The workstation's files as they were last seen, and how often they have changed.
    files: Directory,
    pub(super) files_version: u64,
    pub(super) scripts: Scripts,
    pub(crate) step_began_at: SimTime,
}

type ObjectsByName = SortedMap<(Arc<str>, Arc<str>), ObservedObject>;

#[derive(Clone, Debug)]
pub(super) struct ObservedObject {
    pub(super) object: Object,
    /// Made on first use: most versions of most objects are never read.
    value: OnceLock<Map>,
}

impl ObservedObject {
    pub(super) fn value(&self) -> &Map {
        self.value.get_or_init(|| object_value::object_value(&self.object))
    }
}

impl ObservedObjects {
    pub(crate) fn of(kinds: impl IntoIterator<Item = Kind>) -> Self {
        let kinds = kinds.into_iter().collect();
        Self { kinds, ..Self::default() }
    }

    #[must_use]
    pub(crate) fn exits(&self) -> &ContainerExits {
        &self.exits
    }

    pub(super) fn namespaces(&self) -> &SortedSet<String> {
        &self.namespaces
    }

    /// A copy that also has what this expression reads.
    pub(super) fn widened_for(&self, expression: &Expression, cluster: &Cluster) -> Self {
        let kinds = expression.kinds().collect();
        let mut widened = Self { kinds, last_revision: Revision::NONE, ..self.clone() };
        widened.sync(cluster);
        widened.run_scripts(&expression.scripts().map(String::as_str).collect(), cluster);
        widened
    }

    /// Applies the events since the last call.
    pub(crate) fn sync(&mut self, cluster: &Cluster) {
        // Since a copy is held here, every write gives the root folder a new address.
        let files = cluster.workstation().machine().host_files();
        if !self.files.is_same_as(files) {
            self.files = files.clone();
            self.files_version += 1;
        }

        let Some(store) = cluster.store() else { return };
        if store.revision() == self.last_revision {
            return;
        }

        let everything = KeyRange::prefix("/registry/");
        // After a restore or a compaction the events are incomplete, so everything is read again.
        let starts_anew =
            self.last_revision == Revision::NONE || store.revision() < self.last_revision;
        match store.events(&everything, self.last_revision.next()) {
            Ok(events) if !starts_anew => {
                for event in events {
                    self.apply_event(event, cluster);
                }
            }
            _ => self.reload(store, cluster),
        }
        self.last_revision = store.revision();
    }

    fn reload(&mut self, store: &Store<Stored>, cluster: &Cluster) {
        let revision = store.revision();
        self.any_changed = revision;
        for kind in self.kinds.clone() {
            let range = storage_key::range(kind, "");
            self.objects.insert(kind, SortedMap::new());
            self.changed.insert(kind, revision);
            for object in store.iter(&range).filter_map(|entry| Stored::read(entry)) {
                self.insert_object(&object);
            }
        }

        let namespaces = storage_key::range(Kind::Namespace, "");
        for namespace in store.iter(&namespaces).filter_map(|entry| Stored::read(entry)) {
            Arc::make_mut(&mut self.namespaces).insert(namespace.name().to_owned());
        }

        // Exits are recorded even if no goal lists Pods.
        let pods = storage_key::range(Kind::Pod, "");
        for object in store.iter(&pods).filter_map(|entry| Stored::read(entry)) {
            self.record_exits(&object, revision, cluster);
        }
    }

    fn apply_event(&mut self, event: &Event<Stored>, cluster: &Cluster) {
        let kind = event.current.iter().chain(&event.previous).find_map(|entry| entry.value.kind());
        if kind != Some(Kind::Lease) {
            self.any_changed = event.revision;
        }

        if kind == Some(Kind::Namespace)
            && let Some(namespace) = event.current.as_deref().and_then(Stored::read)
        {
            Arc::make_mut(&mut self.namespaces).insert(namespace.name().to_owned());
        }

        let Some(kind) = kind.filter(|kind| *kind == Kind::Pod || self.kinds.contains(kind)) else {
            return;
        };

        let current = event.current.as_deref().and_then(Stored::read);
        if let Some(object) = &current {
            self.record_exits(object, event.revision, cluster);
        }
        if !self.kinds.contains(&kind) {
            return;
        }

        self.changed.insert(kind, event.revision);
        if let Some(object) = current {
            self.insert_object(&object);
        } else if let Some(gone) = event.previous.as_deref().and_then(Stored::read) {
            let key = (Arc::from(gone.namespace()), Arc::from(gone.name()));
            self.objects.entry(kind).or_default().remove(&key);
        }
    }

    fn insert_object(&mut self, object: &Object) {
        let key = (Arc::from(object.namespace()), Arc::from(object.name()));
        let observed = ObservedObject { object: object.clone(), value: OnceLock::new() };
        self.objects.entry(object.kind()).or_default().insert(key, observed);
    }

    fn record_exits(&mut self, object: &Object, revision: Revision, cluster: &Cluster) {
        if let Object::Pod(pod) = object
            && self.exits.record_exits(pod, cluster)
        {
            self.exits_changed = revision;
        }
    }

    /// The objects of a kind, in one namespace or (when it is empty) in all.
    pub(super) fn list(
        &self,
        kind: Kind,
        namespace: &str,
    ) -> impl Iterator<Item = &ObservedObject> {
        // The keys sort by namespace, so its objects are one range.
        let first = (Arc::from(namespace), Arc::default());
        let all =
            self.objects.get(&kind).map(|objects| objects.range(first..)).into_iter().flatten();
        all.take_while(move |((own, _), _)| namespace.is_empty() || **own == *namespace)
            .map(|(_, observed)| observed)
    }

    pub(super) fn count(&self, kinds: &SortedSet<Kind>) -> usize {
        kinds.iter().filter_map(|kind| self.objects.get(kind)).map(SortedMap::len).sum()
    }

    pub(super) fn get(&self, kind: Kind, namespace: &str, name: &str) -> Option<&ObservedObject> {
        self.objects.get(&kind)?.get(&(Arc::from(namespace), Arc::from(name)))
    }

    /// The last revision that changed these kinds or, if asked, the container exits.
    pub(super) fn changed(&self, kinds: &SortedSet<Kind>, with_exits: bool) -> Revision {
        let objects = kinds.iter().filter_map(|kind| self.changed.get(kind)).max();
        let exits = if with_exits { self.exits_changed } else { Revision::NONE };
        objects.copied().unwrap_or(Revision::NONE).max(exits)
    }
}
