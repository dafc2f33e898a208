//! The store of an informer: the last known state of each object, with indices by owner and by
//! node.

use podlab_engine::SortedMap;
use podlab_model::meta::is_same_text;
use podlab_model::{Meta, Object, Pod, Resource};

use super::index::Index;
use super::name_index::{NameIndex, hash_of};

/// Objects of one kind, by namespace and name.
#[derive(Clone, Debug)]
pub struct Store {
    slots: Vec<Option<Object>>,
    free_slots: Vec<usize>,
    names: NameIndex,
    by_namespace: Index,
    by_owner: Index,
    by_node: Index,
}

impl Default for Store {
    fn default() -> Self {
        Self {
            slots: Vec::new(),
            free_slots: Vec::new(),
            names: NameIndex::default(),
            by_namespace: Index::by(|object| Some(object.namespace())),
            by_owner: Index::by(|object| object.controller().map(|owner| owner.uid.as_str())),
            by_node: Index::by(|object| {
                Pod::of(object).map(|pod| pod.node_name()).filter(|node| !node.is_empty())
            }),
        }
    }
}

impl Store {
    /// Stores an object and returns the one it replaces.
    pub fn insert(&mut self, object: Object) -> Option<Object> {
        let namespace = object.namespace();
        let name = object.name();
        let slot = self.slot_of(namespace, name).unwrap_or_else(|| self.add_slot(namespace, name));
        self.replace(slot, Some(object))
    }

    pub fn remove(&mut self, namespace: &str, name: &str) -> Option<Object> {
        let slots = &self.slots;
        let slot = self
            .names
            .remove(hash_of(namespace, name), |slot| is_named(slots, slot, namespace, name))?;
        self.free_slots.push(slot);
        self.replace(slot, None)
    }

    #[must_use]
    pub fn get(&self, namespace: &str, name: &str) -> Option<&Object> {
        self.slots[self.slot_of(namespace, name)?].as_ref()
    }

    /// All objects, by namespace and name.
    pub fn iter(&self) -> impl Iterator<Item = &Object> {
        // An informer iterates its empty store once, which is no reason to build the index.
        let groups = (!self.is_empty()).then(|| self.by_namespace.groups(&self.slots));
        groups
            .into_iter()
            .flat_map(SortedMap::values)
            .flat_map(SortedMap::values)
            .filter_map(|slot| self.slots[*slot].as_ref())
    }

    /// The objects of one namespace, by name.
    pub fn in_namespace(&self, namespace: &str) -> impl Iterator<Item = &Object> {
        self.indexed(&self.by_namespace, namespace)
    }

    /// The objects whose controller has this UID.
    pub fn controlled_by(&self, uid: &str) -> impl Iterator<Item = &Object> {
        self.indexed(&self.by_owner, uid)
    }

    pub fn on_node(&self, node: &str) -> impl Iterator<Item = &Object> {
        self.indexed(&self.by_node, node)
    }

    /// The names of the nodes to which Pods are bound, even if the node does not exist.
    pub fn node_names(&self) -> impl Iterator<Item = &str> {
        self.by_node.groups(&self.slots).keys().map(|name| &**name)
    }

    #[must_use]
    pub fn len(&self) -> usize {
        self.slots.len() - self.free_slots.len()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    fn slot_of(&self, namespace: &str, name: &str) -> Option<usize> {
        self.names
            .find(hash_of(namespace, name), |slot| is_named(&self.slots, slot, namespace, name))
    }

    fn indexed<'a>(
        &'a self,
        index: &'a Index,
        group: &str,
    ) -> impl Iterator<Item = &'a Object> + use<'a> {
        let slots = index.groups(&self.slots).get(group).into_iter().flat_map(SortedMap::values);
        slots.filter_map(|slot| self.slots[*slot].as_ref())
    }

    fn add_slot(&mut self, namespace: &str, name: &str) -> usize {
        let slot = self.free_slots.pop().unwrap_or(self.slots.len());
        if slot == self.slots.len() {
            self.slots.push(None);
        }
        self.names.insert(hash_of(namespace, name), slot);
        slot
    }

    fn replace(&mut self, slot: usize, new: Option<Object>) -> Option<Object> {
        for index in [&mut self.by_namespace, &mut self.by_owner, &mut self.by_node] {
            index.update(slot, self.slots[slot].as_ref(), new.as_ref());
        }
        std::mem::replace(&mut self.slots[slot], new)
    }
}

fn is_named(slots: &[Option<Object>], slot: usize, namespace: &str, name: &str) -> bool {
    slots[slot].as_ref().is_some_and(|object| {
        is_same_text(object.name(), name) && is_same_text(object.namespace(), namespace)
    })
}

#[cfg(test)]
mod tests {
    use podlab_engine::Seed;

    use super::*;

    #[test]
    fn the_pods_of_a_node_are_right_however_long_nobody_has_asked() {
        let mut store = Store::default();
        let mut model = SortedMap::new();
        let mut random = Seed(1).stream("store");
        for unread in [1, 10, 500, 1, 500] {
            for _ in 0..unread {
                let name = format!("pod-{}", random.below(50));
                let node = format!("node-{}", random.below(3));
                let mut pod = Pod::default();
                pod.metadata.make_mut().name = Some(name.clone());
                pod.set_node_name(node.as_str());
                store.insert(pod.into());
                model.insert(name, node);
            }
            let expected =
                model.iter().filter(|(_, node)| *node == "node-1").map(|(name, _)| name.as_str());
            assert!(store.on_node("node-1").map(Object::name).eq(expected));
        }
    }
}
