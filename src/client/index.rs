//! An index of a store that is built when it is first read. Most stores are never asked for most of theirs.

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use podlab_model::Object;

/// Slots by [`sort_key`].
type Group = BTreeMap<Arc<str>, usize>;
type Groups = BTreeMap<Arc<str>, Group>;

#[derive(Clone, Debug)]
pub(super) struct Index {
    /// The group of an object, if it is in one.
    group_of: fn(&Object) -> Option<&str>,
    /// Checkpoints share it until an object changes its group.
    groups: OnceLock<Arc<Groups>>,
}

impl Index {
    pub(super) fn by(group_of: fn(&Object) -> Option<&str>) -> Self {
        Self { group_of, groups: OnceLock::new() }
    }

    pub(super) fn groups(&self, slots: &[Option<Object>]) -> &Groups {
        self.groups.get_or_init(|| {
            let mut groups = Groups::new();
            for (slot, object) in slots.iter().enumerate() {
                if let Some((group, object)) = self.membership(object.as_ref()) {
                    add(&mut groups, group, object, slot);
                }
            }
            Arc::new(groups)
        })
    }

    /// Follows a change of the object in a slot.
    pub(super) fn update(&mut self, slot: usize, old: Option<&Object>, new: Option<&Object>) {
        if self.groups.get().is_none() {
            return;
        }
        let (old, new) = (self.membership(old), self.membership(new));
        let has_moved = old.map(|(group, _)| group) != new.map(|(group, _)| group);
        let Some(groups) = self.groups.get_mut().filter(|_| has_moved).map(Arc::make_mut) else { return };
        if let Some((group, object)) = old {
            let members = groups.get_mut(group).expect("an object is in its group");
            members.remove(&*sort_key(object));
            if members.is_empty() {
                groups.remove(group);
            }
        }
        if let Some((group, object)) = new {
            add(groups, group, object, slot);
        }
    }

    fn membership<'a>(&self, object: Option<&'a Object>) -> Option<(&'a str, &'a Object)> {
        object.and_then(self.group_of).zip(object)
    }
}

fn add(groups: &mut Groups, group: &str, object: &Object, slot: usize) {
    let members = match groups.get_mut(group) {
        Some(members) => members,
        None => groups.entry(group.into()).or_default(),
    };
    members.insert(sort_key(object).into(), slot);
}

/// Sorts by namespace, then by name.
fn sort_key(object: &Object) -> String {
    [object.namespace(), "\0", object.name()].concat()
}
