//! An index of the images on all nodes.
//!
//! Models `pkg/scheduler/backend/cache/cache.go`, `addNodeImageStates`.

use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_model::core::Node;

#[derive(Clone, Debug, Default)]
pub struct Images(SortedMap<Arc<str>, Image>);

#[derive(Clone, Debug, Default)]
pub struct Image {
    /// In bytes, as reported by the first node.
    pub size: i64,
    /// The number of nodes that have it.
    pub nodes: usize,
    /// One bit for each slot of the snapshot.
    on: Vec<u64>,
}

impl Image {
    /// Whether the node in this slot has it.
    #[must_use]
    pub(crate) fn is_on(&self, slot: usize) -> bool {
        self.on.get(slot / 64).is_some_and(|word| word >> (slot % 64) & 1 == 1)
    }
}

impl Images {
    #[must_use]
    pub fn get(&self, name: &str) -> Option<&Image> {
        self.0.get(name)
    }

    /// Replaces the images of a node.
    pub(super) fn change(&mut self, slot: usize, had: &[(Arc<str>, i64)], has: &[(Arc<str>, i64)]) {
        for (name, _) in had {
            let Some(image) = self.0.get_mut(name) else { continue };
            if image.is_on(slot) {
                image.on[slot / 64] &= !(1 << (slot % 64));
                image.nodes -= 1;
            }
            if image.nodes == 0 {
                self.0.remove(name);
            }
        }

        for (name, size) in has {
            let image = self
                .0
                .entry(Arc::clone(name))
                .or_insert_with(|| Image { size: *size, ..Image::default() });
            if image.on.len() <= slot / 64 {
                image.on.resize(slot / 64 + 1, 0);
            }
            if !image.is_on(slot) {
                image.on[slot / 64] |= 1 << (slot % 64);
                image.nodes += 1;
            }
        }
    }

    /// Shares the names of known images.
    pub(super) fn names_of(&self, node: &Node) -> Vec<(Arc<str>, i64)> {
        let listed = node.status.as_ref().and_then(|status| status.images.as_deref());
        let mut names = Vec::new();
        for image in listed.unwrap_or_default() {
            for name in image.names.iter().flatten() {
                let shared = match self.0.get_key_value(name.as_str()) {
                    Some((known, _)) => Arc::clone(known),
                    None => name.as_str().into(),
                };
                names.push((shared, image.size_bytes.unwrap_or_default()));
            }
        }
        names
    }
}
