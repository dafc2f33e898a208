//! The mounts of a container, for `mount`, `df` and `/proc/mounts`.

use super::{HostPid, Kernel};
use crate::cri::{Mount, MountSource};
use crate::fs::device::TMPFS_SIZE;

pub struct MountEntry {
    pub device: &'static str,
    pub target: String,
    pub kind: &'static str,
    pub options: &'static str,
    /// Total and used bytes; `None` for file systems without a size.
    pub space: Option<(u64, u64)>,
}

/// The mounts of the container, in mount order.
pub fn mount_table(host: HostPid, kernel: &Kernel<'_>) -> Vec<MountEntry> {
    let container = kernel.sandbox.processes.get(&host).and_then(|process| process.container);
    let Some(container) = container.and_then(|container| kernel.sandbox.containers.get(&container))
    else {
        return Vec::new();
    };

    let disk = Some((kernel.shared.disk.capacity, kernel.shared.disk.used));
    let row = |device, target: &str, kind, options, space| MountEntry {
        device,
        target: target.to_owned(),
        kind,
        options,
        space,
    };

    let root = if container.config.read_only_root { "ro,relatime" } else { "rw,relatime" };
    let mut rows = vec![
        row("overlay", "/", "overlay", root, disk),
        row("proc", "/proc", "proc", "rw,nosuid,nodev,noexec,relatime", None),
        row("tmpfs", "/dev", "tmpfs", "rw,nosuid,size=65536k,mode=755", Some((TMPFS_SIZE, 0))),
        row("sysfs", "/sys", "sysfs", "ro,nosuid,nodev,noexec,relatime", None),
        row("cgroup", "/sys/fs/cgroup", "cgroup2", "ro,nosuid,nodev,noexec,relatime", None),
    ];

    let volume_entry = |mount: &Mount| {
        let options = if mount.read_only { "ro,relatime" } else { "rw,relatime" };
        let volume = match &mount.source {
            MountSource::Volume(handle) => kernel.shared.volumes.get(handle),
            MountSource::HostPath(_) => None,
        };
        match volume {
            Some(volume) if volume.options.in_memory => {
                let space = volume.options.size_limit.unwrap_or(kernel.shared.memory_capacity);
                row("tmpfs", &mount.path, "tmpfs", options, Some((space, volume.used())))
            }
            Some(volume) if !volume.is_node_local && volume.options.size_limit.is_some() => {
                let space = volume.options.size_limit.map(|limit| (limit, volume.used()));
                row("/dev/sdb", &mount.path, "ext4", options, space)
            }
            _ => row("/dev/sda1", &mount.path, "ext4", options, disk),
        }
    };

    rows.extend(container.config.mounts.iter().map(volume_entry));

    // The kubelet and the runtime bind-mount these files from the machine's disk.
    for file in ["/etc/hosts", "/etc/hostname", "/etc/resolv.conf", "/dev/termination-log"] {
        rows.push(row("/dev/sda1", file, "ext4", "rw,relatime", disk));
    }
    rows.push(row("shm", "/dev/shm", "tmpfs", "rw,relatime,size=65536k", Some((TMPFS_SIZE, 0))));
    rows
}
