//! File system operations that modify files, with accounting of bytes and inodes.

use std::sync::Arc;

use podlab_model::limits::FILE_BYTES;

use super::device::{CHARACTER_DEVICE, TMPFS_SIZE};
use super::errno::Errno;
use super::path::DEPTH_MAX;
use super::read_hook;
use super::tree::{Content, Directory, File, Meta, Node};
use super::view::{NodeRef, ResolvedPath, SETGID, Tree, View};
use crate::security::Syscall;

impl View<'_> {
    /// Empties or creates a file, like `open(O_CREAT | O_TRUNC)`.
    pub fn truncate(&mut self, path: &str) -> Result<(), Errno> {
        let place = self.check_writable(path)?;
        let before = self.length(&place);
        self.account_bytes(&place.tree, before, 0)?;
        self.set_bytes(&place, Arc::default(), 0)
    }

    /// Creates the file if it is missing, and updates its modification time.
    pub fn touch(&mut self, path: &str) -> Result<(), Errno> {
        let place = self.resolve(path)?;
        if let Some(NodeRef::Directory(_)) = self.node_at(&place) {
            return if place.is_read_only { Err(Errno::ReadOnly) } else { Ok(()) };
        }
        let place = self.check_writable(path)?;
        let (bytes, zeros) = self.content(&place);
        self.set_bytes(&place, bytes, zeros)
    }

    /// Writes `bytes` at `offset` (the end when `None`) and returns the new offset.
    pub fn write(&mut self, path: &str, offset: Option<u64>, bytes: &[u8]) -> Result<u64, Errno> {
        let place = self.check_writable(path)?;
        if self.is_device(&place) {
            return Ok(0);
        }

        let before = self.length(&place);
        let start = offset.unwrap_or(before);
        let end = start + bytes.len() as u64;
        // Beyond `FILE_BYTES` nothing is stored, so such a write takes none of podlab's memory.
        if self.confinement.is_out_of_room && start < FILE_BYTES && !bytes.is_empty() {
            return Err(Errno::NoSpace);
        }
        self.account_bytes(&place.tree, before, before.max(end))?;

        // An existing file is changed in place, which copies it only if it is shared.
        let now = self.now;
        if let Some(Node::File(File { content: Content::Bytes(stored, zeros), meta })) =
            self.tree_mut(&place.tree).and_then(|tree| tree.get_mut(&place.parts))
        {
            // The old content lives on in the new.
            read_hook::tell(stored);
            overwrite(Arc::make_mut(stored), zeros, start, bytes);
            meta.modified = now;
            return Ok(end);
        }

        let mut stored = Vec::new();
        let mut zeros = 0;
        overwrite(&mut stored, &mut zeros, start, bytes);
        self.set_bytes(&place, stored.into(), zeros)?;
        Ok(end)
    }

    /// Appends `count` zero bytes without storing them. Returns how many fit; fails if none do.
    pub fn write_zeros(&mut self, path: &str, count: u64) -> Result<u64, Errno> {
        let place = self.check_writable(path)?;
        if self.is_device(&place) {
            return Ok(count);
        }

        let before = self.length(&place);

        // Like `write`, it stores what fits, and fails only at the next call.
        let fits = count.min(self.free_bytes(&place.tree));
        if fits == 0 && count > 0 {
            return Err(Errno::NoSpace);
        }

        self.account_bytes(&place.tree, before, before + fits)?;
        let (bytes, zeros) = self.content(&place);
        self.set_bytes(&place, bytes, zeros + fits)?;
        Ok(fits)
    }

    /// A device stores nothing.
    fn is_device(&self, place: &ResolvedPath) -> bool {
        matches!(self.node_at(place), Some(NodeRef::File(file)) if file.meta.is_device())
    }

    fn length(&self, place: &ResolvedPath) -> u64 {
        match self.node_at(place) {
            Some(NodeRef::File(file)) => file.len(),
            _ => 0,
        }
    }

    fn content(&self, place: &ResolvedPath) -> (Arc<Vec<u8>>, u64) {
        match self.node_at(place) {
            Some(NodeRef::File(File { content: Content::Bytes(bytes, zeros), .. })) => {
                (Arc::clone(bytes), *zeros)
            }
            _ => (Arc::default(), 0),
        }
    }

    fn set_bytes(
        &mut self,
        place: &ResolvedPath,
        bytes: Arc<Vec<u8>>,
        zeros: u64,
    ) -> Result<(), Errno> {
        let now = self.now;
        let user = self.user;
        let mode = 0o666 & !self.umask;
        let tree = self.tree_mut(&place.tree).ok_or(Errno::NotFound)?;
        if let Some(Node::File(file)) = tree.get_mut(&place.parts) {
            file.content = Content::Bytes(bytes, zeros);
            file.meta.modified = now;
            return Ok(());
        }

        self.account_inodes(&place.tree, 0, 1)?;
        let (group, _) = self.group_for_new_entry(place);
        let meta = Meta { mode, owner: user, group, modified: now };
        let tree = self.tree_mut(&place.tree).ok_or(Errno::NotFound)?;
        tree.put(&place.parts, Node::File(File { content: Content::Bytes(bytes, zeros), meta }))
            .map(|_| ())
    }

    /// Updates inode usage; fails when inodes run out, even if bytes are free.
    fn account_inodes(&mut self, tree: &Tree, before: u64, after: u64) -> Result<(), Errno> {
        if self.confinement.is_out_of_room && after > before {
            return Err(Errno::NoSpace);
        }

        // tmpfs and disks of their own do not take inodes of the machine's disk.
        if self.is_in_memory(tree) {
            return Ok(());
        }
        if let Tree::Volume(handle) = tree
            && self.volumes.get(handle).is_none_or(|volume| !volume.is_node_local)
        {
            return Ok(());
        }

        let wanted = (self.disk.inodes_used + after).saturating_sub(before);
        if after > before && wanted > self.disk.inodes() {
            return Err(Errno::NoSpace);
        }
        self.disk.inodes_used = wanted;
        Ok(())
    }

    fn free_bytes(&self, tree: &Tree) -> u64 {
        match tree {
            Tree::Volume(handle) => self.volumes.get(handle).map_or(0, |volume| {
                if volume.is_node_local {
                    volume.free().min(self.disk.free())
                } else {
                    volume.free()
                }
            }),
            Tree::SharedMemory => {
                TMPFS_SIZE.saturating_sub(self.pod_files.entry("dev").map_or(0, Node::size))
            }
            _ => self.disk.free(),
        }
    }

    /// Updates byte usage for a change in a file's size; fails if it does not fit.
    fn account_bytes(&mut self, tree: &Tree, before: u64, after: u64) -> Result<(), Errno> {
        if after > before && after - before > self.free_bytes(tree) {
            return Err(Errno::NoSpace);
        }

        let adjust = |total: &mut u64| *total = (*total + after).saturating_sub(before);
        if self.is_in_memory(tree) {
            adjust(self.tmpfs_bytes);
        }

        match tree {
            Tree::Volume(handle) => {
                let Some(volume) = self.volumes.get_mut(handle) else {
                    return Err(Errno::NotFound);
                };
                adjust(volume.used_mut());
                if volume.is_node_local && !volume.options.in_memory {
                    adjust(&mut self.disk.used);
                }
            }
            Tree::Root => {
                adjust(self.layer_bytes);
                adjust(&mut self.disk.used);
            }
            Tree::SharedMemory | Tree::Generated => {}
            Tree::Host | Tree::Pod => adjust(&mut self.disk.used),
        }
        Ok(())
    }

    pub fn make_directory(&mut self, path: &str, mode: u16) -> Result<(), Errno> {
        let place = self.resolve(path)?;
        if self.node_at(&place).is_some() || self.implicit_directory(path).is_some() {
            return Err(Errno::Exists);
        }

        self.check_parent(&place)?;
        self.confinement.check(Syscall::Mkdir)?;
        self.check_profile(path, 'w')?;

        let (group, inherits_setgid) = self.group_for_new_entry(&place);
        let mode = mode & !self.umask | if inherits_setgid { SETGID } else { 0 };
        let meta = Meta { mode, owner: self.user, group, modified: self.now };
        let mut directory = Directory::with_mode(mode);
        directory.meta = meta;

        self.account_inodes(&place.tree, 0, 1)?;
        let tree = self.tree_mut(&place.tree).ok_or(Errno::NotFound)?;
        tree.put(&place.parts, Node::Directory(directory)).map(|_| ())
    }

    /// Makes a symbolic link.
    pub fn make_link(&mut self, path: &str, target: &str) -> Result<(), Errno> {
        let place = self.resolve_link(path)?;
        if self.node_at(&place).is_some() {
            return Err(Errno::Exists);
        }

        self.confinement.check(Syscall::Symlink)?;
        self.check_profile(path, 'w')?;
        self.check_parent(&place)?;

        self.account_inodes(&place.tree, 0, 1)?;
        let tree = self.tree_mut(&place.tree).ok_or(Errno::NotFound)?;
        tree.put(&place.parts, Node::Link(target.into())).map(|_| ())
    }

    /// Removes a file, link or directory, recursively; the caller checks whether that is intended.
    pub fn remove(&mut self, path: &str) -> Result<Node, Errno> {
        let place = self.resolve_link(path)?;
        if self.node_at(&place).is_none() {
            return Err(Errno::NotFound);
        }
        // A mount point, or a folder above one, cannot be removed.
        if self.implicit_directory(path).is_some() || place.tree == Tree::Pod {
            return Err(Errno::Busy);
        }

        self.confinement.check(Syscall::Unlink)?;
        self.check_profile(path, 'w')?;
        self.check_parent(&place)?;

        let tree = self.tree_mut(&place.tree).ok_or(Errno::NotFound)?;
        let node = tree.remove(&place.parts).ok_or(Errno::NotFound)?;
        self.account_bytes(&place.tree, node.size(), 0)?;
        self.account_inodes(&place.tree, node.inode_count(), 0)?;
        Ok(node)
    }

    /// Creates `path` from `node`, replacing an existing file.
    pub fn put_node(&mut self, path: &str, mut node: Node) -> Result<(), Errno> {
        if let Node::File(file) = &mut node {
            // `cp /dev/null file` makes a plain file.
            file.meta.mode &= !CHARACTER_DEVICE;
        }
        let place = self.check_writable(path)?;
        if self.is_device(&place) {
            return Ok(());
        }

        if place.parts.len() + node.depth() > DEPTH_MAX {
            return Err(Errno::NoSpace);
        }

        let before = self.length(&place);
        let was_there = u64::from(self.node_at(&place).is_some());
        self.account_bytes(&place.tree, before, node.size())?;
        self.account_inodes(&place.tree, was_there, node.inode_count())?;

        let tree = self.tree_mut(&place.tree).ok_or(Errno::NotFound)?;
        tree.put(&place.parts, node).map(|_| ())
    }

    /// Changes the permission bits of what is at `path`.
    pub fn set_meta(&mut self, path: &str, change: impl FnOnce(&mut Meta)) -> Result<(), Errno> {
        self.confinement.check(Syscall::Chmod)?;
        if self.writable_meta(path)?.owner != self.user && !self.is_capable("FOWNER") {
            return Err(Errno::NotPermitted);
        }
        change(self.meta_mut(path)?);
        Ok(())
    }

    /// Without `CHOWN`, an owner may only give a file to one of their own groups.
    pub fn set_owner(
        &mut self,
        path: &str,
        user: Option<u32>,
        group: Option<u32>,
    ) -> Result<(), Errno> {
        self.confinement.check(Syscall::Chown)?;
        let meta = self.writable_meta(path)?;

        let keeps_owner = self.user == meta.owner && user.is_none_or(|user| user == meta.owner);
        let is_own_group = group.is_none_or(|group| {
            group == meta.group || group == self.group || self.groups.contains(&group)
        });
        if !(self.is_capable("CHOWN") || (keeps_owner && is_own_group)) {
            return Err(Errno::NotPermitted);
        }

        let meta = self.meta_mut(path)?;
        meta.owner = user.unwrap_or(meta.owner);
        meta.group = group.unwrap_or(meta.group);
        Ok(())
    }

    /// The metadata of `path`, if its mount and the AppArmor profile let it be changed.
    fn writable_meta(&self, path: &str) -> Result<Meta, Errno> {
        let place = self.resolve(path)?;
        let meta = match self.node_at(&place) {
            Some(NodeRef::File(file)) => file.meta,
            Some(NodeRef::Directory(directory)) => directory.meta,
            _ => return Err(Errno::NotFound),
        };

        if place.is_read_only {
            return Err(Errno::ReadOnly);
        }
        self.check_profile(path, 'w')?;
        Ok(meta)
    }

    fn meta_mut(&mut self, path: &str) -> Result<&mut Meta, Errno> {
        let place = self.resolve(path)?;
        let tree = self.tree_mut(&place.tree).ok_or(Errno::NotFound)?;

        // The top of a tree has no entry of its own.
        if place.parts.is_empty() {
            return Ok(&mut tree.meta);
        }
        match tree.get_mut(&place.parts) {
            Some(Node::File(file)) => Ok(&mut file.meta),
            Some(Node::Directory(directory)) => Ok(&mut directory.meta),
            Some(Node::Link(_)) | None => Err(Errno::NotFound),
        }
    }
}

/// Writes `bytes` at `start` of a file that consists of `stored` followed by `zeros` unstored zero
/// bytes.
fn overwrite(stored: &mut Vec<u8>, zeros: &mut u64, start: u64, bytes: &[u8]) {
    let before = stored.len() as u64 + *zeros;
    let end = before.max(start + bytes.len() as u64);

    // Bytes beyond podlab's limit count for the size, but are not stored.
    let kept = &bytes[..bytes.len().min(index(FILE_BYTES.saturating_sub(start)))];
    let appends_zeros = start == before && kept.iter().all(|byte| *byte == 0);
    if !kept.is_empty() && !appends_zeros {
        // Zeros become real as soon as something is written after or among them.
        let length = if end <= FILE_BYTES { index(end) } else { index(start) + kept.len() };
        stored.extend_from_slice(&vec![0; length.saturating_sub(stored.len())]);
        stored[index(start)..index(start) + kept.len()].copy_from_slice(kept);
    }

    *zeros = end - stored.len() as u64;
}

fn index(offset: u64) -> usize {
    usize::try_from(offset).unwrap_or(usize::MAX)
}
