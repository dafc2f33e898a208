//! Counts what trees of files take of the host's memory.

use std::sync::Arc;

use podlab_engine::SortedSet;

use super::tree::{Content, Directory, File, Node};

/// A directory entry without its name and content.
const ENTRY_BYTES: u64 = 128;
/// Smaller files count for every copy.
const SHARED_BYTES_MIN: usize = 4 << 10;

/// A count of the bytes in some trees. What copies share counts once.
#[derive(Debug, Default)]
pub struct Census {
    /// Addresses; they are only compared, so the result does not depend on them.
    seen: SortedSet<usize>,
    bytes: u64,
    entries: u64,
}

impl Census {
    #[must_use]
    pub fn bytes(&self) -> u64 {
        self.bytes
    }

    /// How many entries were looked at.
    pub(crate) fn entries(&self) -> u64 {
        self.entries
    }

    /// Adds a tree, without what it still shares with `original`.
    pub fn add(&mut self, root: &Directory, original: Option<&Directory>) {
        let mut pending = vec![(root, original)];
        while let Some((directory, original)) = pending.pop() {
            // Nobody has written to a lazy directory, and looking would build it.
            if directory.is_lazy()
                || original.is_some_and(|original| original.address() == directory.address())
                || !self.seen.insert(directory.address())
            {
                continue;
            }

            for (name, node) in directory.iter() {
                self.entries += 1;
                self.bytes += ENTRY_BYTES + name.len() as u64;
                match (node, original.and_then(|original| original.entry(name))) {
                    (Node::Directory(inner), Some(Node::Directory(original))) => {
                        pending.push((inner, Some(original)))
                    }
                    (Node::Directory(inner), _) => pending.push((inner, None)),
                    (Node::File(file), _) => self.add_file(file),
                    (Node::Link(target), _) => self.bytes += target.len() as u64,
                }
            }
        }
    }

    /// A large file counts once, however many trees share its bytes.
    fn add_file(&mut self, file: &File) {
        if let Content::Bytes(bytes, _) = &file.content
            && (bytes.len() < SHARED_BYTES_MIN || self.seen.insert(Arc::as_ptr(bytes).addr()))
        {
            self.bytes += bytes.len() as u64;
        }
    }
}
