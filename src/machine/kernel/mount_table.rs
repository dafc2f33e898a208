//! The mounts of a container, for `mount`, `df` and `/proc/mounts`.

use super::{HostPid, Kernel, Shared};
use crate::cri::{Mount, MountSource};
use crate::fs::Disk;
use crate::fs::device::TMPFS_SIZE;

/// A line of `/proc/mounts`, with the figures of `df`.
pub struct MountEntry {
    pub device: &'static str,
    pub target: String,
    pub kind: &'static str,
    pub options: &'static str,
    /// Total and used bytes; `None` for file systems without a size.
    pub space: Option<(u64, u64)>,
}

impl MountEntry {
    fn new(device: &'static str, target: &str, kind: &'static str, options: &'static str) -> Self {
        Self { device, target: target.to_owned(), kind, options, space: None }
    }

    fn with_space(self, total: u64, used: u64) -> Self {
        Self { space: Some((total, used)), ..self }
    }
}

/// The mounts of the container, in mount order.
pub fn mount_table(host: HostPid, kernel: &Kernel<'_>) -> Vec<MountEntry> {
    let Some(container) = kernel.container_of(host) else { return Vec::new() };
    let disk = kernel.shared.disk;

    let root_options = options(container.config.read_only_root);
    let mut rows = vec![
        MountEntry::new("overlay", "/", "overlay", root_options)
            .with_space(disk.capacity, disk.used),
        MountEntry::new("proc", "/proc", "proc", "rw,nosuid,nodev,noexec,relatime"),
        MountEntry::new("tmpfs", "/dev", "tmpfs", "rw,nosuid,size=65536k,mode=755")
            .with_space(TMPFS_SIZE, 0),
        MountEntry::new("sysfs", "/sys", "sysfs", "ro,nosuid,nodev,noexec,relatime"),
        MountEntry::new("cgroup", "/sys/fs/cgroup", "cgroup2", "ro,nosuid,nodev,noexec,relatime"),
    ];
    rows.extend(container.config.mounts.iter().map(|mount| volume_entry(mount, kernel.shared)));

    // The kubelet and the runtime bind-mount these files from the machine's disk.
    for file in ["/etc/hosts", "/etc/hostname", "/etc/resolv.conf", "/dev/termination-log"] {
        rows.push(on_node_disk(file, "rw,relatime", disk));
    }
    let shm = MountEntry::new("shm", "/dev/shm", "tmpfs", "rw,relatime,size=65536k");
    rows.push(shm.with_space(TMPFS_SIZE, 0));
    rows
}

fn volume_entry(mount: &Mount, shared: &Shared) -> MountEntry {
    let options = options(mount.read_only);
    if let MountSource::Volume(handle) = &mount.source
        && let Some(volume) = shared.volumes.get(handle)
    {
        if volume.options.in_memory {
            let size = volume.options.size_limit.unwrap_or(shared.memory_capacity);
            return MountEntry::new("tmpfs", &mount.path, "tmpfs", options)
                .with_space(size, volume.used());
        }
        if !volume.is_node_local
            && let Some(size) = volume.options.size_limit
        {
            return MountEntry::new("/dev/sdb", &mount.path, "ext4", options)
                .with_space(size, volume.used());
        }
    }

    // An emptyDir is only a folder, so it shows the whole disk whatever its `sizeLimit`.
    on_node_disk(&mount.path, options, shared.disk)
}

fn on_node_disk(target: &str, options: &'static str, disk: Disk) -> MountEntry {
    MountEntry::new("/dev/sda1", target, "ext4", options).with_space(disk.capacity, disk.used)
}

fn options(is_read_only: bool) -> &'static str {
    if is_read_only { "ro,relatime" } else { "rw,relatime" }
}
