//! Permission checks, and the group ownership of new files.

use super::errno::Errno;
use super::path::DEPTH_MAX;
use super::tree::Meta;
use super::view::{NodeRef, ResolvedPath, SETGID, Tree, View};

impl View<'_> {
    /// `bit` is 4 for read, 2 for write, 1 for execute.
    #[must_use]
    pub fn has_permission(&self, meta: Meta, bit: u16) -> bool {
        // Only one class of bits applies: an owner gains nothing from those of the group.
        let shift = if meta.owner == self.user {
            6
        } else if meta.group == self.group || self.groups.contains(&meta.group) {
            3
        } else {
            0
        };

        // `DAC_OVERRIDE` reads and writes everything, but executes only files with an execute bit.
        meta.mode >> shift & bit != 0
            || (self.is_capable("DAC_OVERRIDE") && (bit != 1 || meta.mode & 0o111 != 0))
            || (bit == 4 && self.is_capable("DAC_READ_SEARCH"))
    }

    pub fn is_capable(&self, capability: &str) -> bool {
        self.confinement.is_capable(self.user, capability)
    }

    /// Asks the AppArmor profile for `r`, `w` or `x`.
    pub(crate) fn check_profile(&self, path: &str, access: char) -> Result<(), Errno> {
        self.confinement.check_file(access, || self.canonical(path))
    }

    /// Checks that `path` can be written or created.
    pub fn check_writable(&self, path: &str) -> Result<ResolvedPath, Errno> {
        let place = self.resolve(path)?;
        match self.node_at(&place) {
            Some(NodeRef::Directory(_)) => return Err(Errno::IsDirectory),
            _ if place.is_read_only => return Err(Errno::ReadOnly),
            Some(NodeRef::File(file)) if !self.has_permission(file.meta, 2) => {
                return Err(Errno::Denied);
            }
            Some(_) => {}
            None => self.check_parent(&place)?,
        }
        self.check_profile(path, 'w')?;
        Ok(place)
    }

    /// The group that a new file at `path` would get.
    #[must_use]
    pub fn group_for_new_file(&self, path: &str) -> u32 {
        self.resolve(path).map_or(self.group, |place| self.group_for_new_entry(&place).0)
    }

    /// The group of a new entry at `place`, and whether it is inherited from a setgid parent
    /// directory.
    pub(super) fn group_for_new_entry(&self, place: &ResolvedPath) -> (u32, bool) {
        match place.parent().and_then(|parent| self.node_at(&parent)) {
            Some(NodeRef::Directory(folder)) if folder.meta.mode & SETGID != 0 => {
                (folder.meta.group, true)
            }
            _ => (self.group, false),
        }
    }

    /// Checks that an entry can be created or removed at `place`.
    pub(super) fn check_parent(&self, place: &ResolvedPath) -> Result<(), Errno> {
        if place.parts.len() > DEPTH_MAX {
            return Err(Errno::NoSpace);
        }

        // The top of a tree is a mount point, which can be neither made nor removed.
        let parent = place.parent().ok_or(Errno::Busy)?;

        // The runtime creates the directories above a mount point.
        let mut node = self.node_at(&parent);
        if node.is_none() && parent.tree == Tree::Root {
            node = self.implicit_directory(&format!("/{}", parent.parts.join("/")));
        }

        match node {
            Some(NodeRef::Directory(_)) if place.is_read_only => Err(Errno::ReadOnly),
            Some(NodeRef::Directory(directory)) if self.has_permission(directory.meta, 2) => Ok(()),
            Some(NodeRef::Directory(_)) => Err(Errno::Denied),
            Some(_) => Err(Errno::NotDirectory),
            None => Err(Errno::NotFound),
        }
    }
}
