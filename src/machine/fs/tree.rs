//! A copy-on-write tree of directories and files.

use std::ops::Deref;
use std::sync::Arc;

use podlab_engine::{SimTime, SortedMap};

use super::errno::Errno;
use super::read_hook;
use crate::image::Executable;
use crate::lazy::Lazy;

/// Owner, permissions and time of a file or folder.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Meta {
    /// Permission bits, such as `0o644`.
    pub mode: u16,
    /// Numeric owner.
    pub owner: u32,
    /// Numeric group.
    pub group: u32,
    /// When it was last written.
    pub modified: SimTime,
}

impl Meta {
    /// Owned by root, never changed.
    #[must_use]
    pub const fn root(mode: u16) -> Self {
        Self { mode, owner: 0, group: 0, modified: SimTime::ZERO }
    }
}

/// A directory entry.
#[derive(Clone, Debug, PartialEq)]
pub enum Node {
    File(File),
    Directory(Directory),
    /// A symbolic link to a path.
    Link(Arc<str>),
}

impl Node {
    /// An executable file that root owns and everybody may run.
    pub(crate) fn executable(executable: Executable) -> Self {
        let content = Content::Executable(Arc::new(executable));
        Self::File(File { content, meta: Meta::root(0o755) })
    }

    /// The bytes of a file, or of all files below a directory.
    pub(super) fn size(&self) -> u64 {
        match self {
            Self::File(file) => file.len(),
            Self::Directory(directory) => directory.size(),
            Self::Link(_) => 0,
        }
    }

    /// The number of levels below it.
    pub(super) fn depth(&self) -> usize {
        let Self::Directory(directory) = self else { return 0 };
        directory.iter().map(|(_, node)| 1 + node.depth()).max().unwrap_or(0)
    }

    /// The inodes that it takes: its own, and those of everything below it.
    #[must_use]
    pub fn inode_count(&self) -> u64 {
        match self {
            Self::File(_) | Self::Link(_) => 1,
            Self::Directory(directory) => 1 + directory.inode_count(),
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct File {
    pub content: Content,
    pub meta: Meta,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Content {
    /// Stored bytes, followed by a count of zero bytes that are not stored.
    Bytes(Arc<Vec<u8>>, u64),
    /// A program of the catalogue, a shell or a tool.
    Executable(Arc<Executable>),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Directory {
    entries: Entries,
    pub meta: Meta,
}

/// Shared between clones until one of them writes. A lazy directory is built at the first read.
#[derive(Clone, Debug)]
enum Entries {
    Stored(Arc<SortedMap<Arc<str>, Node>>),
    Lazy(Lazy<Entries>),
}

impl Entries {
    fn make_mut(&mut self) -> &mut SortedMap<Arc<str>, Node> {
        match self {
            Self::Stored(entries) => Arc::make_mut(entries),
            Self::Lazy(_) => {
                *self = Self::Stored(Arc::clone(self));
                self.make_mut()
            }
        }
    }
}

impl Deref for Entries {
    type Target = Arc<SortedMap<Arc<str>, Node>>;

    fn deref(&self) -> &Self::Target {
        match self {
            Self::Stored(entries) => entries,
            Self::Lazy(entries) => entries,
        }
    }
}

impl PartialEq for Entries {
    fn eq(&self, other: &Self) -> bool {
        **self == **other
    }
}

impl File {
    /// A file owned by root.
    #[must_use]
    pub fn new(bytes: impl Into<Vec<u8>>, mode: u16) -> Self {
        Self { content: Content::Bytes(Arc::new(bytes.into()), 0), meta: Meta::root(mode) }
    }

    /// Length in bytes; 0 for an executable.
    #[must_use]
    pub fn len(&self) -> u64 {
        match &self.content {
            Content::Bytes(bytes, zeros) => bytes.len() as u64 + zeros,
            Content::Executable(_) => 0,
        }
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The stored bytes, without the zeros at the end that [`View::read`](super::View::read) adds.
    #[must_use]
    pub fn bytes(&self) -> Arc<Vec<u8>> {
        match &self.content {
            Content::Bytes(bytes, _) => {
                read_hook::tell(bytes);
                Arc::clone(bytes)
            }
            Content::Executable(_) => Arc::default(),
        }
    }
}

impl Default for Directory {
    fn default() -> Self {
        Self { entries: Entries::Stored(Arc::default()), meta: Meta::root(0o755) }
    }
}

impl Directory {
    /// An empty folder with these permission bits.
    #[must_use]
    pub fn with_mode(mode: u16) -> Self {
        Self { entries: Entries::Stored(Arc::default()), meta: Meta::root(mode) }
    }

    /// A folder with the entries of the one that `make` returns, which is called when they are
    /// first needed.
    #[must_use]
    pub fn lazy(mode: u16, make: impl FnOnce() -> Self + Send + 'static) -> Self {
        Self { entries: Entries::Lazy(Lazy::new(|| make().entries)), meta: Meta::root(mode) }
    }

    pub(super) fn is_lazy(&self) -> bool {
        matches!(self.entries, Entries::Lazy(_))
    }

    /// The same for copies that share their entries.
    pub(super) fn address(&self) -> usize {
        Arc::as_ptr(&self.entries).addr()
    }

    /// A folder made of files: path and text.
    #[must_use]
    pub fn from_files<'a>(files: impl IntoIterator<Item = (&'a str, &'a [u8])>, mode: u16) -> Self {
        let mut directory = Self::default();
        for (path, bytes) in files {
            let parts = super::path::parts("/", path);
            // A path below a file cannot be made; the earlier file wins.
            let _skipped = directory.put(&parts, Node::File(File::new(bytes, mode)));
        }
        directory
    }

    /// Whether this is an unmodified clone of `other`. Compares pointers, not contents.
    #[must_use]
    pub fn is_same_as(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.entries, &other.entries) && self.meta == other.meta
    }

    /// The entries, sorted by name.
    pub fn iter(&self) -> impl Iterator<Item = (&Arc<str>, &Node)> {
        self.entries.iter()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// The text of the file at `path`, without a byte order mark. Links are not followed.
    #[must_use]
    pub fn text(&self, path: &str) -> Option<String> {
        let Node::File(file) = self.get(&super::path::parts("/", path))? else { return None };
        Some(String::from_utf8_lossy(&file.bytes()).trim_start_matches('\u{feff}').to_owned())
    }

    #[must_use]
    pub fn entry(&self, name: &str) -> Option<&Node> {
        self.entries.get(name)
    }

    /// Looks up a path without following links. An empty path gives `None`.
    #[must_use]
    pub fn get<S: AsRef<str>>(&self, parts: &[S]) -> Option<&Node> {
        let (last, ancestors) = parts.split_last()?;
        let mut here = self;
        for part in ancestors {
            match here.entries.get(part.as_ref()) {
                Some(Node::Directory(next)) => here = next,
                _ => return None,
            }
        }
        here.entries.get(last.as_ref())
    }

    /// Looks up an absolute path as a process of the machine does, following links.
    #[must_use]
    pub fn follow(&self, path: &str) -> Option<&Node> {
        self.get(&self.without_links(path)?)
    }

    /// Like [`Self::get`]; copies shared directories along the path.
    pub fn get_mut<S: AsRef<str>>(&mut self, parts: &[S]) -> Option<&mut Node> {
        let (first, rest) = parts.split_first()?;
        let node = self.entries.make_mut().get_mut(first.as_ref())?;
        match node {
            _ if rest.is_empty() => Some(node),
            Node::Directory(next) => next.get_mut(rest),
            _ => None,
        }
    }

    /// Puts `node` at `parts`, making the folders on the way, and returns what was there.
    ///
    /// # Errors
    /// [`Errno::NotDirectory`] when something on the way is no folder, and [`Errno::NoSpace`] when
    /// more folders are missing than may be nested.
    pub fn put<S: AsRef<str>>(&mut self, parts: &[S], node: Node) -> Result<Option<Node>, Errno> {
        let Some((first, rest)) = parts.split_first() else { return Err(Errno::IsDirectory) };
        let entries = self.entries.make_mut();
        if rest.is_empty() {
            return Ok(entries.insert(first.as_ref().into(), node));
        }
        if rest.len() > super::path::DEPTH_MAX && !entries.contains_key(first.as_ref()) {
            return Err(Errno::NoSpace);
        }

        let next = entries
            .entry(first.as_ref().into())
            .or_insert_with(|| Node::Directory(Self::default()));
        match next {
            Node::Directory(next) => next.put(rest, node),
            _ => Err(Errno::NotDirectory),
        }
    }

    /// Like [`Self::put`], for the layouts that are fixed in podlab's code.
    pub(crate) fn insert(&mut self, path: &str, node: Node) {
        self.put(&super::path::parts("/", path), node).expect("only folders are above it");
    }

    /// Removes an entry with all that is below it. Links are not followed.
    pub fn remove<S: AsRef<str>>(&mut self, parts: &[S]) -> Option<Node> {
        let (first, rest) = parts.split_first()?;
        let entries = self.entries.make_mut();
        if rest.is_empty() {
            return entries.remove(first.as_ref());
        }
        match entries.get_mut(first.as_ref())? {
            Node::Directory(next) => next.remove(rest),
            _ => None,
        }
    }

    /// Applies `change` to this directory and everything below it; its second argument is true for
    /// directories.
    pub fn update_meta_recursively(&mut self, change: &mut impl FnMut(&mut Meta, bool)) {
        change(&mut self.meta, true);
        for node in self.entries.make_mut().values_mut() {
            match node {
                Node::File(file) => change(&mut file.meta, false),
                Node::Directory(directory) => directory.update_meta_recursively(change),
                Node::Link(_) => {}
            }
        }
    }

    /// Files, folders and links in it, at any depth.
    #[must_use]
    pub fn inode_count(&self) -> u64 {
        self.entries.values().map(Node::inode_count).sum()
    }

    /// Bytes of all files in it, at any depth.
    #[must_use]
    pub fn size(&self) -> u64 {
        self.entries.values().map(Node::size).sum()
    }

    /// The parts of the path to which `path` leads, whether or not anything is there. `None` for a loop
    /// of links.
    #[must_use]
    pub fn without_links(&self, path: &str) -> Option<Vec<String>> {
        let mut parts = super::path::parts("/", path);
        // Source: `MAXSYMLINKS` of Linux.
        for _ in 0..40 {
            let link = (1..=parts.len()).find_map(|length| match self.get(&parts[..length]) {
                Some(Node::Link(target)) => Some((length, target)),
                _ => None,
            });
            let Some((length, target)) = link else { return Some(parts) };

            let rest = parts.split_off(length);
            parts = super::path::parts(&parts[..length - 1].join("/"), target);
            parts.extend(rest);
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lazy_directory_is_made_when_read_and_copied_when_written() {
        let unread = Directory::lazy(0o700, || unreachable!());
        assert_eq!(unread.meta.mode, 0o700);
        let make = || Directory::from_files([("/motd", &b"hello"[..])], 0o644);
        let original = Directory::lazy(0o755, make);
        let mut copy = original.clone();
        assert!(copy.is_same_as(&original));
        assert!(copy.remove(&["motd"]).is_some() && copy.is_empty());
        assert_eq!(original, make());
    }

    #[test]
    fn a_clone_keeps_what_it_had() {
        let original = Directory::from_files([("/etc/motd", &b"hello"[..])], 0o644);
        let mut copy = original.clone();
        copy.put(&["etc", "motd"], Node::File(File::new("changed", 0o644))).unwrap();
        copy.put(&["var", "new"], Node::File(File::new("x", 0o644))).unwrap();
        assert_eq!((original.size(), copy.size()), (5, 8));
        assert!(copy.remove(&["etc", "motd"]).is_some());
        assert!(original.get(&["etc", "motd"]).is_some());
    }
}
