//! Volume calls, disk faults, and access to a container's files.

use std::sync::Arc;

use podlab_engine::SimTime;

use super::Machine;
use crate::cri::{ContainerId, VolumeHandle, VolumeOptions};
use crate::fs::view::NodeRef;
use crate::fs::{Directory, Errno, View, Volume};

impl Machine {
    /// Makes an empty volume on this machine (emptyDir); one that exists is left as it is.
    pub fn create_volume(&mut self, handle: VolumeHandle, options: VolumeOptions) {
        // The root of a tmpfs is like /tmp.
        let mode = if options.in_memory { 0o1777 } else { 0o777 };
        self.shared
            .volumes
            .entry(handle)
            .or_insert_with(|| Volume::new(Directory::with_mode(mode), options, true));
    }

    /// Attaches an external volume with its contents: a PVC, or the files of a ConfigMap or Secret.
    pub fn attach_volume(
        &mut self,
        handle: VolumeHandle,
        contents: Directory,
        options: VolumeOptions,
    ) {
        self.shared.volumes.insert(handle, Volume::new(contents, options, false));
    }

    /// Attaches the files of an image. Does nothing if the image is not on the machine.
    pub fn attach_image(&mut self, handle: VolumeHandle, image: &str) {
        if let Some(files) = self.images.get(image).map(|image| image.root.clone()) {
            self.attach_volume(handle, files, VolumeOptions { size_limit: None, in_memory: false });
        }
    }

    /// Takes a volume off this machine and returns its contents. Node-local space becomes free.
    pub fn detach_volume(&mut self, handle: &VolumeHandle) -> Option<Directory> {
        let volume = self.shared.volumes.swap_remove(handle)?;

        // A disk of the cluster never counted towards the machine's own.
        if volume.is_node_local && !volume.options.in_memory {
            let disk = &mut self.shared.disk;
            disk.used = disk.used.saturating_sub(volume.used());
            disk.inodes_used = disk.inodes_used.saturating_sub(volume.directory.inode_count());
        }
        Some(volume.directory)
    }

    #[must_use]
    pub fn volume(&self, handle: &VolumeHandle) -> Option<&Volume> {
        self.shared.volumes.get(handle)
    }

    /// Replaces the contents of a volume, as the kubelet does when a ConfigMap changed.
    pub fn update_volume(&mut self, handle: &VolumeHandle, contents: Directory) {
        if let Some(volume) = self.shared.volumes.get_mut(handle) {
            *volume = Volume::new(contents, volume.options.clone(), volume.is_node_local);
        }
    }

    #[must_use]
    pub fn host_files(&self) -> &Directory {
        &self.shared.host
    }

    /// The machine's own files, for hostPath.
    pub fn host_files_mut(&mut self) -> &mut Directory {
        &mut self.shared.host
    }

    /// Fills the machine's disk up to `free` bytes, as logs or a runaway job would; used by faults.
    pub fn fill_disk(&mut self, free: u64) {
        let filler =
            self.shared.disk.capacity.saturating_sub(free).saturating_sub(self.shared.disk.used);
        self.shared.disk.used += filler;
        self.filler_bytes += filler;
    }

    /// Makes as many empty files as the disk can still hold, as a cache that never cleans up would;
    /// used by faults.
    pub fn fill_inodes(&mut self) {
        let disk = &mut self.shared.disk;
        let filler = disk.inodes().saturating_sub(disk.inodes_used);
        disk.inodes_used += filler;
        self.filler_inodes += filler;
    }

    /// Removes what [`fill_disk`](Self::fill_disk) and [`fill_inodes`](Self::fill_inodes) filled
    /// the disk with.
    pub fn free_disk(&mut self) {
        let disk = &mut self.shared.disk;
        disk.used = disk.used.saturating_sub(std::mem::take(&mut self.filler_bytes));
        disk.inodes_used = disk.inodes_used.saturating_sub(std::mem::take(&mut self.filler_inodes));
    }

    /// The bytes of a file as a container sees it.
    ///
    /// # Errors
    /// As `open` does; [`Errno::NotFound`] too when there is no such container.
    pub fn read_file(
        &mut self,
        now: SimTime,
        id: ContainerId,
        file: &str,
    ) -> Result<Arc<Vec<u8>>, Errno> {
        let mut result = Err(Errno::NotFound);
        self.with_view(now, id, |view| result = view.read(file));
        result
    }

    /// When a file, as a container sees it, was last written.
    pub fn modified_at(
        &mut self,
        now: SimTime,
        id: ContainerId,
        file: &str,
    ) -> Result<SimTime, Errno> {
        let mut result = Err(Errno::NotFound);
        self.with_view(now, id, |view| {
            result = view.find(file).and_then(|found| match found {
                NodeRef::File(file) => Ok(file.meta.modified),
                NodeRef::Directory(_) => Err(Errno::IsDirectory),
                NodeRef::Link(_) => Err(Errno::NotFound),
            });
        });
        result
    }

    /// Calls `act` with the files of a container as root sees them, if there is such a container.
    pub(super) fn with_view(
        &mut self,
        now: SimTime,
        id: ContainerId,
        act: impl FnOnce(&mut View<'_>),
    ) {
        let Some(sandbox) = self.containers.get(&id).copied() else { return };
        self.with_kernel(now, sandbox, |kernel| {
            if let Some(mut view) = kernel.view(id, 0) {
                act(&mut view);
            }
        });
    }
}
