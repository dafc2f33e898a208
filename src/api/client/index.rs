//! An index of a store that is built on first use, and dropped when it has not been read for a long
//! time. Most indices of most stores are never read.

use std::ops::Bound;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, OnceLock};

use podlab_engine::SortedMap;
use podlab_model::Object;
use podlab_model::meta::is_same_text;

/// An index is dropped after this many unread moves, plus one for every second object. By then,
/// keeping it up to date has cost about as much as building it again.
const UNREAD_MOVES_MIN: usize = 64;

/// Slots by [`sort_key`].
type Group = SortedMap<Arc<str>, usize>;
type Groups = SortedMap<Arc<str>, Group>;

#[derive(Debug)]
pub(super) struct Index {
    /// The group of an object, if it is in one.
    group_of: fn(&Object) -> Option<&str>,
    /// Checkpoints share it until an object changes its group.
    groups: OnceLock<Arc<Groups>>,
    /// How many objects may still change their group before the next read.
    moves_left: AtomicUsize,
}

impl Clone for Index {
    fn clone(&self) -> Self {
        let moves_left = self.moves_left.load(Ordering::Relaxed).into();
        Self { group_of: self.group_of, groups: self.groups.clone(), moves_left }
    }
}

impl Index {
    pub(super) fn by(group_of: fn(&Object) -> Option<&str>) -> Self {
        Self { group_of, groups: OnceLock::new(), moves_left: AtomicUsize::new(0) }
    }

    pub(super) fn groups(&self, slots: &[Option<Object>]) -> &Groups {
        self.moves_left.store(UNREAD_MOVES_MIN + slots.len() / 2, Ordering::Relaxed);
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

        let old = self.membership(old);
        let new = self.membership(new);
        let stays = match (old, new) {
            (Some((old, _)), Some((new, _))) => is_same_text(old, new),
            (None, None) => true,
            _ => false,
        };
        if stays {
            return;
        }

        // Keeping an index that nobody reads costs more than building it again.
        let Some(moves_left) = self.moves_left.get_mut().checked_sub(1) else {
            self.groups.take();
            return;
        };
        *self.moves_left.get_mut() = moves_left;

        let groups = Arc::make_mut(self.groups.get_mut().expect("the index is built"));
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

/// The slots of the members of a group that are in one namespace, by name.
pub(super) fn members_in<'a>(
    members: &'a Group,
    namespace: &str,
) -> impl Iterator<Item = usize> + use<'a> {
    let first = [namespace, "\0"].concat();
    let end = [namespace, "\x01"].concat();
    let bounds = (Bound::Included(first.as_str()), Bound::Excluded(end.as_str()));
    members.range::<str, _>(bounds).map(|(_, slot)| *slot)
}

/// Sorts by namespace, then by name.
fn sort_key(object: &Object) -> String {
    [object.namespace(), "\0", object.name()].concat()
}
