//! A set of names that allocates nothing while it is small, for finding duplicates in a Pod.

use podlab_engine::SortedSet;

/// More than most Pods have of containers, volumes or mounts.
const INLINE_MAX: usize = 8;

#[derive(Default)]
pub(super) struct NameSet<'a> {
    inline: [Option<&'a str>; INLINE_MAX],
    others: SortedSet<&'a str>,
}

impl<'a> NameSet<'a> {
    pub(super) fn contains(&self, name: &str) -> bool {
        self.inline.contains(&Some(name)) || self.others.contains(name)
    }

    /// Returns whether the name is new.
    pub(super) fn insert(&mut self, name: &'a str) -> bool {
        if self.contains(name) {
            return false;
        }

        match self.inline.iter_mut().find(|slot| slot.is_none()) {
            Some(slot) => *slot = Some(name),
            None => _ = self.others.insert(name),
        }
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_new_only_once_however_many_there_are() {
        let names: Vec<String> = (0..3 * INLINE_MAX).map(|number| number.to_string()).collect();
        let mut set = NameSet::default();

        assert!(names.iter().all(|name| set.insert(name)));
        assert!(names.iter().all(|name| !set.insert(name)));
        assert!(!set.contains(""));
    }
}
