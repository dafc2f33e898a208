//! The store of an informer: the last known state of each object, with indices by owner, by node
//! and by Service.

use podlab_engine::{SortedMap, SortedSet};
use podlab_model::core::Service;
use podlab_model::meta::is_same_text;
use podlab_model::selector::Labels;
use podlab_model::{Meta, Object, Pod, Resource, well_known};

use super::index::{Index, members_in};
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
    /// By the label that names the Service of an EndpointSlice.
    by_service: Index,
    /// Services, by [`first_selector_value`].
    by_selector: Index,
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
            by_service: Index::by(|object| object.label(well_known::SERVICE_NAME_LABEL)),
            by_selector: Index::by(first_selector_value),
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

    pub(crate) fn remove(&mut self, namespace: &str, name: &str) -> Option<Object> {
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
    pub(crate) fn controlled_by(&self, uid: &str) -> impl Iterator<Item = &Object> {
        self.indexed(&self.by_owner, uid)
    }

    pub(crate) fn on_node(&self, node: &str) -> impl Iterator<Item = &Object> {
        self.indexed(&self.by_node, node)
    }

    /// The objects that are labelled with the name of a Service, by name.
    pub(crate) fn of_service(&self, namespace: &str, name: &str) -> impl Iterator<Item = &Object> {
        self.indexed_in(&self.by_service, name, namespace)
    }

    /// The Services of a namespace that may select a Pod with these labels. The caller has to
    /// compare the selectors.
    pub(crate) fn may_select(
        &self,
        namespace: &str,
        labels: &Labels,
    ) -> impl Iterator<Item = &Object> {
        // An empty selector is filed under the empty value.
        let values: SortedSet<&str> = labels.values().map(String::as_str).chain([""]).collect();
        values.into_iter().flat_map(|value| self.indexed_in(&self.by_selector, value, namespace))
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

    fn indexed_in<'a>(
        &'a self,
        index: &'a Index,
        group: &str,
        namespace: &str,
    ) -> impl Iterator<Item = &'a Object> + use<'a> {
        let members = index.groups(&self.slots).get(group);
        let slots = members.map(|members| members_in(members, namespace));
        slots.into_iter().flatten().filter_map(|slot| self.slots[slot].as_ref())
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
        let Self { by_namespace, by_owner, by_node, by_service, by_selector, .. } = self;
        for index in [by_namespace, by_owner, by_node, by_service, by_selector] {
            index.update(slot, self.slots[slot].as_ref(), new.as_ref());
        }
        std::mem::replace(&mut self.slots[slot], new)
    }
}

/// A value that every Pod of a Service has among its labels; `None` without a selector.
fn first_selector_value(object: &Object) -> Option<&str> {
    let selector = Service::of(object)?.spec.as_ref()?.selector.as_ref()?;
    Some(selector.values().next().map_or("", String::as_str))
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
    fn only_services_that_share_a_value_with_a_pod_are_candidates() {
        let mut store = Store::default();
        for (namespace, name, selector) in [
            ("a", "web", serde_json::json!({"app": "web", "tier": "front"})),
            ("a", "db", serde_json::json!({"app": "db"})),
            ("a", "all", serde_json::json!({})),
            ("a", "manual", serde_json::Value::Null),
            ("a-b", "other", serde_json::json!({"app": "web"})),
        ] {
            let service = serde_json::json!({
                "metadata": {"namespace": namespace, "name": name}, "spec": {"selector": selector}});
            store.insert(podlab_model::from_value::<Service>(service).unwrap().into());
        }

        let labels = Labels::from([("app".into(), "web".into()), ("name".into(), "web".into())]);
        let found: Vec<_> = store.may_select("a", &labels).map(Object::name).collect();
        assert_eq!(found, ["all", "web"]);
    }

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
