//! Persistent disks and NFS exports, whose data outlives containers, Pods and nodes.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use podlab_machine::fs::{Directory, Node};
use podlab_machine::{Machine, VolumeHandle, VolumeOptions};

/// All disks and exports outside the nodes.
#[derive(Clone, Debug, Default)]
pub struct Disks {
    disks: BTreeMap<VolumeHandle, Disk>,
}

/// One disk, or one export of a file server.
#[derive(Clone, Debug)]
pub struct Disk {
    /// As of the last sync with a node that mounts it.
    pub contents: Directory,
    /// In bytes.
    pub capacity: Option<u64>,
    /// Which volumes of which Pods use it, by machine.
    users: BTreeMap<Arc<str>, BTreeSet<Arc<str>>>,
    /// The contents at each machine's last sync.
    last_synced: BTreeMap<Arc<str>, Directory>,
}

impl Disks {
    /// Returns the disk, creating it empty and owned by root if needed.
    pub fn disk_mut(&mut self, handle: &VolumeHandle) -> &mut Disk {
        self.disks.entry(handle.clone()).or_insert_with(|| Disk {
            contents: Directory::with_mode(0o755),
            capacity: None,
            users: BTreeMap::new(),
            last_synced: BTreeMap::new(),
        })
    }

    /// Creates an ext4 file system, including `lost+found`, unless the disk already exists.
    pub fn format(&mut self, handle: &VolumeHandle) {
        if !self.disks.contains_key(handle) {
            let lost_and_found = Node::Directory(Directory::with_mode(0o700));
            self.disk_mut(handle).contents.put(&["lost+found"], lost_and_found).unwrap_or_default();
        }
    }

    #[must_use]
    pub fn disk(&self, handle: &VolumeHandle) -> Option<&Disk> {
        self.disks.get(handle)
    }

    pub fn iter(&self) -> impl Iterator<Item = (&VolumeHandle, &Disk)> {
        self.disks.iter()
    }

    pub fn destroy(&mut self, handle: &VolumeHandle) {
        self.disks.remove(handle);
    }

    /// Adds a user on this machine. The first one copies the disk's contents to the machine.
    pub fn connect(&mut self, handle: &VolumeHandle, user: &Arc<str>, capacity: Option<u64>, machine: &mut Machine) {
        let name = Arc::clone(&machine.config().name);
        let disk = self.disk_mut(handle);
        disk.capacity = capacity.or(disk.capacity);
        disk.users.entry(Arc::clone(&name)).or_default().insert(Arc::clone(user));
        disk.last_synced.entry(name).or_insert_with(|| disk.contents.clone());
        if machine.volume(handle).is_none() {
            let options = VolumeOptions { size_limit: disk.capacity, in_memory: false };
            machine.attach_volume(handle.clone(), disk.contents.clone(), options);
        }
    }

    /// Removes a user on this machine. The last one writes the contents back.
    pub fn disconnect(&mut self, handle: &VolumeHandle, user: &Arc<str>, machine: &mut Machine) {
        let name = Arc::clone(&machine.config().name);
        let Some(disk) = self.disks.get_mut(handle) else { return };
        if let Some(users) = disk.users.get_mut(&name) {
            users.remove(user);
            if !users.is_empty() {
                return;
            }
        }
        disk.users.remove(&name);
        let last_synced = disk.last_synced.remove(&name);
        if let Some(contents) = machine.detach_volume(handle)
            && last_synced.is_none_or(|last_synced| !last_synced.is_same_as(&contents))
        {
            disk.contents = contents;
        }
    }

    /// Copies a machine's writes to its disks, and other machines' writes on shared disks to it. Call it after the machine has
    /// run. On concurrent writes the later sync wins, as on a file server without locks.
    pub fn sync(&mut self, machine: &mut Machine) {
        let name = Arc::clone(&machine.config().name);
        for (handle, disk) in &mut self.disks {
            let Some(last_synced) = disk.last_synced.get_mut(&name) else { continue };
            let Some(volume) = machine.volume(handle) else { continue };
            if !volume.directory.is_same_as(last_synced) {
                disk.contents = volume.directory.clone();
            } else if !disk.contents.is_same_as(last_synced) {
                machine.update_volume(handle, disk.contents.clone());
            } else {
                continue;
            }
            *last_synced = disk.contents.clone();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use podlab_machine::fs::File;
    use podlab_machine::{Catalogue, MachineConfig};

    fn write(machine: &mut Machine, handle: &VolumeHandle, name: &str) {
        let mut directory = machine.volume(handle).unwrap().directory.clone();
        directory.put(&[name], Node::File(File::new("x", 0o644))).unwrap();
        machine.update_volume(handle, directory);
    }

    #[test]
    fn contents_follow_a_disk_from_node_to_node() {
        let catalogue = Arc::new(Catalogue::default());
        let machine = |name| Machine::new(MachineConfig::worker(name), Arc::clone(&catalogue));
        let (mut one, mut two) = (machine("node-1"), machine("node-2"));
        let (mut disks, handle) = (Disks::default(), VolumeHandle::new("pv-1"));
        let user: Arc<str> = "pod/data".into();
        disks.connect(&handle, &user, None, &mut one);
        write(&mut one, &handle, "first");
        disks.disconnect(&handle, &user, &mut one);
        assert!(one.volume(&handle).is_none());
        disks.connect(&handle, &user, None, &mut two);
        assert!(two.volume(&handle).unwrap().directory.entry("first").is_some());
    }

    #[test]
    fn machines_that_share_an_export_see_what_the_other_wrote() {
        let catalogue = Arc::new(Catalogue::default());
        let machine = |name| Machine::new(MachineConfig::worker(name), Arc::clone(&catalogue));
        let (mut one, mut two) = (machine("node-1"), machine("node-2"));
        let (mut disks, handle) = (Disks::default(), VolumeHandle::new("nfs"));
        let user: Arc<str> = "pod/data".into();
        disks.connect(&handle, &user, None, &mut one);
        disks.connect(&handle, &user, None, &mut two);
        write(&mut one, &handle, "a");
        disks.sync(&mut one);
        disks.sync(&mut two);
        assert!(two.volume(&handle).unwrap().directory.entry("a").is_some());
        disks.disconnect(&handle, &user, &mut one);
        write(&mut two, &handle, "b");
        disks.disconnect(&handle, &user, &mut two);
        assert!(disks.disk(&handle).unwrap().contents.entry("b").is_some());
    }
}
