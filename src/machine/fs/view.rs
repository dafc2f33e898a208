//! A container's view of the file system: its root with volumes mounted over it, and path
//! resolution.

use std::sync::Arc;

use podlab_engine::{SimTime, SortedSet};

use super::errno::Errno;
use super::tree::{Directory, File, Node};
use super::volume::Volumes;
use super::{content, path};
use crate::cri::{Mount, MountSource, VolumeHandle};
use crate::security::Confinement;

/// Links followed before giving up; Linux allows 40.
const LINKS_MAX: usize = 40;

/// The machine's disk: writable layers, logs, images and node-local volumes share it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Disk {
    /// Bytes in all.
    pub capacity: u64,
    /// Bytes in use.
    pub used: u64,
    /// Counts only what Pods created.
    pub inodes_used: u64,
}

/// On an executable: it runs as its owner.
pub const SETUID: u16 = 0o4000;
/// On a directory: new entries inherit its group.
pub const SETGID: u16 = 0o2000;

/// The default of `mkfs.ext4`.
const BYTES_PER_INODE: u64 = 16 * 1_024;

impl Disk {
    #[must_use]
    pub fn new(capacity: u64) -> Self {
        Self { capacity, used: 0, inodes_used: 0 }
    }

    /// How many files it can hold.
    #[must_use]
    pub(crate) fn inodes(&self) -> u64 {
        self.capacity / BYTES_PER_INODE
    }

    /// Bytes left.
    #[must_use]
    pub fn free(&self) -> u64 {
        self.capacity.saturating_sub(self.used)
    }
}

/// Which tree a path leads into.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Tree {
    /// The container's own root.
    Root,
    /// Files that the runtime makes for the Pod: `/etc/hosts` and the like.
    Pod,
    /// `/dev/shm`, which the containers of a Pod share.
    SharedMemory,
    /// `/proc` and `/sys`.
    Generated,
    Volume(VolumeHandle),
    /// The machine's own disk.
    Host,
}

/// A path with links and mounts resolved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResolvedPath {
    pub(crate) tree: Tree,
    pub(super) parts: Vec<String>,
    pub(super) is_read_only: bool,
}

impl ResolvedPath {
    /// `None` at the top of a tree.
    pub(super) fn parent(&self) -> Option<Self> {
        let (_, parts) = self.parts.split_last()?;
        Some(Self {
            tree: self.tree.clone(),
            parts: parts.to_vec(),
            is_read_only: self.is_read_only,
        })
    }
}

/// What a path leads to.
#[derive(Clone, Copy, Debug)]
pub enum NodeRef<'a> {
    Directory(&'a Directory),
    File(&'a File),
    /// A link that was not followed.
    Link(&'a str),
}

impl<'a> NodeRef<'a> {
    fn from_node(node: &'a Node) -> Self {
        match node {
            Node::File(file) => Self::File(file),
            Node::Directory(directory) => Self::Directory(directory),
            Node::Link(target) => Self::Link(target),
        }
    }
}

fn components(path: &str) -> impl Iterator<Item = &str> {
    // Every access to a file comes here, and `split` takes longer to start than a name to scan.
    let bytes = path.as_bytes();
    let mut end = 0;
    std::iter::from_fn(move || {
        while end < bytes.len() && bytes[end] == b'/' {
            end += 1;
        }
        let start = end;
        while end < bytes.len() && bytes[end] != b'/' {
            end += 1;
        }
        if start < end { Some(&path[start..end]) } else { None }
    })
}

fn has_dot_component(path: &str) -> bool {
    !super::path::is_clean(path) && components(path).any(|part| part == "." || part == "..")
}

/// Whether `path` is `folder` or lies below it, by their text alone.
fn is_within(path: &str, folder: &str) -> bool {
    let mut parts = components(path);
    components(folder).all(|part| parts.next() == Some(part))
}

/// The number of components of the mount point, if it is a prefix of `parts`.
fn mount_depth(point: &str, parts: &[String]) -> Option<usize> {
    let mut depth = 0;
    for part in components(point).filter(|part| *part != ".") {
        if parts.get(depth).is_none_or(|own| own != part) {
            return None;
        }
        depth += 1;
    }
    Some(depth)
}

/// Whether it is one of the files that the runtime mounts into every container.
fn is_pod_file(parts: &[String]) -> bool {
    let [folder, name] = parts else { return false };
    folder == "etc" && POD_FILES.iter().any(|file| file.strip_prefix("etc/") == Some(name))
}

/// The file system as one user in one container sees it, borrowed from the kernel.
#[derive(Debug)]
pub struct View<'a> {
    /// The container's own root.
    pub root: &'a mut Directory,
    /// The `chroot` directory within `root`; empty if none.
    pub base: Arc<str>,
    /// Size of the writable layer.
    pub layer_bytes: &'a mut u64,
    /// What the container has written to file systems in memory.
    pub tmpfs_bytes: &'a mut u64,
    /// `/proc` and `/sys`; see [`Kernel::view_for`](crate::kernel::Kernel::view_for).
    pub generated: Option<Directory>,
    pub mounts: &'a [Mount],
    /// `readOnlyRootFilesystem`.
    pub read_only_root: bool,
    /// The `VOLUME`s of the image, which stay writable, and hide a volume that is mounted above.
    pub image_volumes: &'a [String],
    /// Files made by the runtime for the Pod.
    pub pod_files: &'a mut Directory,
    /// All volumes of the machine.
    pub volumes: &'a mut Volumes,
    /// The machine's own tree.
    pub host: &'a mut Directory,
    /// The machine's disk.
    pub disk: &'a mut Disk,
    /// The UID for permission checks.
    pub user: u32,
    /// The primary GID, given to new files.
    pub group: u32,
    /// Supplementary groups.
    pub groups: &'a [u32],
    pub confinement: &'a Confinement,
    pub umask: u16,
    pub now: SimTime,
}

/// Files that the runtime mounts into every container.
pub(crate) const POD_FILES: [&str; 3] = ["etc/hosts", "etc/hostname", "etc/resolv.conf"];

impl View<'_> {
    /// A path as seen from the root of the container.
    fn parts(&self, path: &str) -> Vec<String> {
        let mut parts = path::parts("/", path);
        if !self.base.is_empty() {
            parts.splice(0..0, path::parts("/", &self.base));
        }
        parts
    }

    /// Where `path` leads, every link followed; the last part need not exist.
    pub fn resolve(&self, path: &str) -> Result<ResolvedPath, Errno> {
        self.walk(self.parts(path), true)
    }

    /// Like [`Self::resolve`], but does not follow a link in the last component.
    pub fn resolve_link(&self, path: &str) -> Result<ResolvedPath, Errno> {
        self.walk(self.parts(path), false)
    }

    /// Like `realpath`; the last component need not exist.
    pub fn canonical(&self, path: &str) -> Result<String, Errno> {
        let parts = self.follow_links(self.parts(path), true)?;
        let parts = &parts[path::parts("/", &self.base).len().min(parts.len())..];

        // The file may be missing, but its folder may not.
        let folder = &parts[..parts.len().saturating_sub(1)];
        self.find(&format!("/{}", folder.join("/")))?;
        Ok(format!("/{}", parts.join("/")))
    }

    fn walk(&self, parts: Vec<String>, follow_last: bool) -> Result<ResolvedPath, Errno> {
        self.follow_links(parts, follow_last).map(|parts| self.resolve_mounts(&parts))
    }

    fn follow_links(
        &self,
        mut parts: Vec<String>,
        follow_last: bool,
    ) -> Result<Vec<String>, Errno> {
        for _ in 0..LINKS_MAX {
            let Some((length, target)) = self.first_link(&parts, follow_last)? else {
                return Ok(parts);
            };

            // A relative target starts in the link's folder; an absolute one at the `chroot`.
            let parent = format!("/{}", parts[..length - 1].join("/"));
            let mut next = if target.starts_with('/') {
                self.parts(target)
            } else {
                path::parts(&parent, target)
            };

            next.extend_from_slice(&parts[length..]);
            parts = next;
        }
        Err(Errno::Loop)
    }

    /// The first link in the path: the number of components up to it, and its target. Walks
    /// incrementally between mounts, because this runs for every path that a script uses.
    fn first_link(
        &self,
        parts: &[String],
        follow_last: bool,
    ) -> Result<Option<(usize, &str)>, Errno> {
        // A login session has the machine's own files as its root.
        let is_host = self.mounts.first().is_some_and(|mount| {
            mount.path == "/" && matches!(&mount.source, MountSource::HostPath(path) if path == "/")
        });
        let mut here = Some(if is_host { &*self.host } else { &*self.root });

        for length in 1..=parts.len() {
            let is_last = length == parts.len();
            let found = if self.is_mount_point(&parts[..length]) {
                self.node_at(&self.resolve_mounts(&parts[..length]))
            } else {
                here.and_then(|folder| folder.entry(&parts[length - 1])).map(NodeRef::from_node)
            };
            here = match found {
                Some(NodeRef::Link(target)) if follow_last || !is_last => {
                    return Ok(Some((length, target)));
                }
                Some(NodeRef::File(_)) if !is_last => return Err(Errno::NotDirectory),
                Some(NodeRef::Directory(folder)) => Some(folder),
                // Below something missing there may still be a mount point; nothing there can be a
                // link.
                _ => None,
            };
        }
        Ok(None)
    }

    fn mount_points(&self) -> impl Iterator<Item = &String> {
        self.mounts.iter().map(|mount| &mount.path).chain(self.image_volumes)
    }

    fn is_mount_point(&self, parts: &[String]) -> bool {
        self.mount_points().any(|point| mount_depth(point, parts) == Some(parts.len()))
            || self.runtime_tree(parts).is_some()
    }

    /// The tree of a path in what the runtime mounts into every container.
    fn runtime_tree(&self, parts: &[String]) -> Option<Tree> {
        match parts {
            [dev, shm, ..] if dev == "dev" && shm == "shm" => Some(Tree::SharedMemory),
            [top, ..] if self.generated.as_ref().is_some_and(|tree| tree.entry(top).is_some()) => {
                Some(Tree::Generated)
            }
            _ => is_pod_file(parts).then_some(Tree::Pod),
        }
    }

    /// The tree and the path in it for a path without links: the longest mount wins.
    fn resolve_mounts(&self, parts: &[String]) -> ResolvedPath {
        let above =
            self.mounts.iter().filter_map(|mount| Some((mount_depth(&mount.path, parts)?, mount)));
        // The runtime mounts a folder of the container's own at each `VOLUME`, unless the Pod has a
        // mount at just that path. Source: containerd, `volumeMounts` in `container_create.go`.
        let of_image = self.image_volumes.iter().filter_map(|it| mount_depth(it, parts)).max();

        // Among mounts of equal depth the last wins.
        if let Some((length, mount)) = above.max_by_key(|(length, _)| *length)
            && of_image <= Some(length)
        {
            let (tree, base) = match &mount.source {
                MountSource::Volume(handle) => (Tree::Volume(handle.clone()), ""),
                MountSource::HostPath(path) => (Tree::Host, path.as_str()),
            };
            let mut inner = path::parts(&format!("/{base}"), &mount.sub_path);
            inner.extend_from_slice(&parts[length..]);

            // The machine's `/sys/devices` is generated too, wherever a Pod mounts it.
            if tree == Tree::Host
                && self.generated.is_some()
                && mount_depth("/sys/devices", &inner).is_some()
            {
                return ResolvedPath { tree: Tree::Generated, parts: inner, is_read_only: true };
            }
            return ResolvedPath { tree, parts: inner, is_read_only: mount.read_only };
        }

        if let Some(tree) = self.runtime_tree(parts) {
            return ResolvedPath {
                is_read_only: tree == Tree::Generated,
                tree,
                parts: parts.to_vec(),
            };
        }

        // `/dev` is a tmpfs, and the image's `VOLUME`s are mounts, so they stay writable.
        let is_read_only = self.read_only_root
            && parts.first().is_none_or(|top| top != "dev")
            && of_image.is_none();
        ResolvedPath { tree: Tree::Root, parts: parts.to_vec(), is_read_only }
    }

    fn tree(&self, tree: &Tree) -> Option<&Directory> {
        match tree {
            Tree::Root => Some(self.root),
            Tree::Pod | Tree::SharedMemory => Some(self.pod_files),
            Tree::Generated => self.generated.as_ref(),
            Tree::Host => Some(self.host),
            Tree::Volume(handle) => self.volumes.get(handle).map(|volume| &volume.directory),
        }
    }

    pub(super) fn tree_mut(&mut self, tree: &Tree) -> Option<&mut Directory> {
        match tree {
            Tree::Root => Some(self.root),
            Tree::Pod | Tree::SharedMemory => Some(self.pod_files),
            Tree::Generated => None,
            Tree::Host => Some(self.host),
            Tree::Volume(handle) => {
                self.volumes.get_mut(handle).map(|volume| &mut volume.directory)
            }
        }
    }

    #[must_use]
    pub fn node_at(&self, place: &ResolvedPath) -> Option<NodeRef<'_>> {
        let tree = self.tree(&place.tree)?;
        if place.parts.is_empty() {
            return Some(NodeRef::Directory(tree));
        }
        tree.get(&place.parts).map(NodeRef::from_node)
    }

    /// What is at `path`, links followed.
    pub fn find(&self, path: &str) -> Result<NodeRef<'_>, Errno> {
        if let Some(found) = self.find_fast(path) {
            return found;
        }
        let place = self.resolve(path)?;
        self.node_at(&place).or_else(|| self.implicit_directory(path)).ok_or(Errno::NotFound)
    }

    /// Allocation-free [`Self::find`] for paths without links or mounts; `None` for other paths.
    fn find_fast(&self, path: &str) -> Option<Result<NodeRef<'_>, Errno>> {
        // These four folders hold what the runtime mounts or generates.
        let is_plain = path.starts_with('/')
            && self.base.is_empty()
            && !matches!(components(path).next(), Some("etc" | "dev" | "proc" | "sys"));
        if !is_plain || has_dot_component(path) {
            return None;
        }

        // A path at or below a mount point leads into another tree.
        if self.mounts.iter().any(|mount| is_within(path, &mount.path)) {
            return None;
        }

        // The first link hands the path over to the slow way.
        let mut here = NodeRef::Directory(self.root);
        for part in components(path) {
            let NodeRef::Directory(folder) = here else { return Some(Err(Errno::NotDirectory)) };
            here = match folder.entry(part).map(NodeRef::from_node) {
                Some(NodeRef::Link(_)) => return None,
                Some(found) => found,
                // It may be a folder above a mount.
                None if self.mounts.iter().any(|mount| is_within(&mount.path, path)) => {
                    return None;
                }
                None => return Some(Err(Errno::NotFound)),
            };
        }
        Some(Ok(here))
    }

    /// A directory that exists only because something is mounted at or below it.
    pub(super) fn implicit_directory(&self, path: &str) -> Option<NodeRef<'_>> {
        let parts = self.parts(path);
        let is_above_mount =
            self.mount_points().any(|point| path::parts("/", point).starts_with(&parts));
        // It has no entry of its own, so it takes the owner and mode of the root.
        is_above_mount.then_some(NodeRef::Directory(self.root))
    }

    /// The type of the file system that holds `path`, as `mount` names it.
    pub fn file_system_type(&self, path: &str) -> Result<&'static str, Errno> {
        self.find(path)?;
        Ok(match self.resolve(path)?.tree {
            Tree::Root => "overlay",
            tree if self.is_in_memory(&tree) => "tmpfs",
            _ => "ext4",
        })
    }

    pub(super) fn is_in_memory(&self, tree: &Tree) -> bool {
        match tree {
            Tree::Volume(handle) => {
                self.volumes.get(handle).is_some_and(|volume| volume.options.in_memory)
            }
            tree => *tree == Tree::SharedMemory,
        }
    }

    /// All bytes of a file. It fails with [`Errno::TooLong`] for one that is longer than
    /// [`READ_BYTES`](podlab_model::limits::READ_BYTES).
    pub fn read(&self, path: &str) -> Result<Arc<Vec<u8>>, Errno> {
        content::whole(path, content::open(self, path)?).map_err(|_| Errno::TooLong)
    }

    /// The names in a folder, mount points included, sorted.
    pub fn list(&self, path: &str) -> Result<Vec<Arc<str>>, Errno> {
        let place = self.resolve(path)?;
        let here = self.parts(path);

        // A mount point is listed even if the folder below it has no such entry.
        let mut names: SortedSet<Arc<str>> = SortedSet::new();
        for point in self.mount_points() {
            let point = path::parts("/", point);
            if point.len() > here.len() && point.starts_with(&here) {
                names.insert(point[here.len()].as_str().into());
            }
        }

        match self.node_at(&place) {
            Some(NodeRef::Directory(directory)) if !self.has_permission(directory.meta, 4) => {
                return Err(Errno::Denied);
            }
            Some(NodeRef::Directory(directory)) => {
                names.extend(directory.iter().map(|(name, _)| Arc::clone(name)))
            }
            Some(_) => return Err(Errno::NotDirectory),
            None if names.is_empty() => return Err(Errno::NotFound),
            None => {}
        }

        // The runtime's files live in another tree, and the image may lack them.
        if place.tree == Tree::Root && here == ["etc"] {
            names.extend(POD_FILES.iter().map(|path| Arc::from(path::base_name(path))));
        }
        Ok(names.into_iter().collect())
    }
}
