//! The true content of a file, which may be far longer than what is stored of it.

use std::sync::Arc;

use podlab_model::limits::READ_BYTES;

use super::errno::Errno;
use super::tree::{Content, File, Meta};
use super::view::{NodeRef, View};

/// A file that podlab does not take into its memory, alone or together with those before it.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{name}: a command holds at most {} MiB of files, which is podlab's own limit", limit >> 20)]
pub struct TooLarge {
    pub name: String,
    pub limit: u64,
}

/// The file at `path`, if it may be read. This takes no memory, however long the file is.
pub fn open<'v>(view: &'v View<'_>, path: &str) -> Result<&'v File, Errno> {
    match view.find(path)? {
        NodeRef::File(file) if !view.has_permission(file.meta, 4) => Err(Errno::Denied),
        NodeRef::File(file) => view.check_profile(path, 'r').map(|()| file),
        NodeRef::Directory(_) => Err(Errno::IsDirectory),
        NodeRef::Link(_) => Err(Errno::NotFound),
    }
}

/// All bytes of a file, with the zeros at its end. `name` is for the error.
pub fn whole(name: &str, file: &File) -> Result<Arc<Vec<u8>>, TooLarge> {
    let stored = file.bytes();
    match file.len() {
        length if length > READ_BYTES => Err(TooLarge { name: name.to_owned(), limit: READ_BYTES }),
        length if length == stored.len() as u64 => Ok(stored),
        length => Ok(Arc::new(part(file, 0, length as usize))),
    }
}

/// The `count` bytes from `start` on, or as many of them as the file has.
#[must_use]
pub fn part(file: &File, start: u64, count: usize) -> Vec<u8> {
    let count = file.len().saturating_sub(start).min(count as u64) as usize;
    let stored = file.bytes();
    let stored = usize::try_from(start).ok().and_then(|start| stored.get(start..)).unwrap_or(&[]);
    let stored = &stored[..stored.len().min(count)];

    let mut bytes = vec![0; count];
    bytes[..stored.len()].copy_from_slice(stored);
    bytes
}

/// A file of these bytes, which does not store the zeros at their end.
#[must_use]
pub fn file_of(bytes: &[u8], meta: Meta) -> File {
    // Comparing blocks is many times faster than comparing bytes.
    const ZEROS: [u8; 4_096] = [0; 4_096];
    let mut stored = bytes;
    while let Some(rest) = stored.strip_suffix(&ZEROS) {
        stored = rest;
    }

    let zeros = (bytes.len() - stored.len()) as u64;
    File { content: Content::Bytes(Arc::new(stored.to_vec()), zeros), meta }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn zeros_that_are_not_stored_are_read() {
        let bytes = [&b"abc"[..], &[0; 100_000]].concat();
        let file = file_of(&bytes, Meta::root(0o644));

        assert!(file.bytes().len() < 5_000);
        assert_eq!(*whole("f", &file).unwrap(), bytes);
        assert_eq!(part(&file, 2, 3), b"c\0\0");
        assert_eq!(part(&file, 100_001, 9), [0, 0]);
        assert!(part(&file, u64::MAX, 9).is_empty());
    }
}
