//! `mount` and `df`: what is mounted in the container, and how full it is.

use super::Context;
use super::filter::arguments::Arguments;
use super::memory::human_size;
use crate::cri::{Mount, MountSource};
use crate::image::executable::Flavour;

/// The size of `/dev` and `/dev/shm`. Source: containerd, `pkg/oci/mounts.go`.
const DEV_TMPFS_SIZE: u64 = 64 << 20;

struct MountEntry {
    device: &'static str,
    target: String,
    kind: &'static str,
    options: &'static str,
    /// Total and used bytes; `None` for file systems without a size.
    space: Option<(u64, u64)>,
}

/// The mounts of the container, in mount order.
fn mount_table(context: &mut Context<'_, '_>) -> Vec<MountEntry> {
    let kernel = &*context.kernel;
    let container = kernel.sandbox.processes.get(&context.host).and_then(|process| process.container);
    let Some(container) = container.and_then(|container| kernel.sandbox.containers.get(&container)) else {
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
        row("tmpfs", "/dev", "tmpfs", "rw,nosuid,size=65536k,mode=755", Some((DEV_TMPFS_SIZE, 0))),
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
                row("tmpfs", &mount.path, "tmpfs", options, Some((space, volume.used)))
            }
            Some(volume) if !volume.is_node_local && volume.options.size_limit.is_some() => {
                let space = volume.options.size_limit.map(|limit| (limit, volume.used));
                row("/dev/sdb", &mount.path, "ext4", options, space)
            }
            _ => row("/dev/sda1", &mount.path, "ext4", options, disk),
        }
    };
    rows.extend(container.config.mounts.iter().map(volume_entry));
    for file in ["/etc/hosts", "/etc/hostname", "/etc/resolv.conf", "/dev/termination-log"] {
        rows.push(row("/dev/sda1", file, "ext4", "rw,relatime", disk));
    }
    rows.push(row("shm", "/dev/shm", "tmpfs", "rw,relatime,size=65536k", Some((DEV_TMPFS_SIZE, 0))));
    rows
}

/// `mount`: only lists, because containers lack the privilege to mount.
pub fn mount(context: &mut Context<'_, '_>) -> i32 {
    let arguments = Arguments::parse(&context.argv[1..], "to");
    if !arguments.operands.is_empty() {
        context.print_error("permission denied (are you root?)");
        return 1;
    }
    for MountEntry { device, target, kind, options, .. } in mount_table(context) {
        if arguments.value('t').is_none_or(|kinds| kinds.split(',').any(|wanted| wanted == kind)) {
            context.print_line(&format!("{device} on {target} type {kind} ({options})"));
        }
    }
    0
}

/// `df [-h] [path…]`
pub fn df(context: &mut Context<'_, '_>) -> i32 {
    let (letters, operands) = context.options();
    let (is_human, is_gnu) = (letters.contains('h'), context.flavour == Flavour::Gnu);
    let mut shown: Vec<MountEntry> = mount_table(context).into_iter().filter(|row| row.space.is_some()).collect();
    if operands.is_empty() {
        // Only the first mount point of the disk is listed.
        let mut seen = false;
        shown.retain(|row| row.device != "/dev/sda1" || !std::mem::replace(&mut seen, true));
    } else {
        let files: Vec<String> = operands.iter().map(|operand| context.path(operand)).collect();
        let contains_path = |row: &MountEntry, file: &str| {
            row.target == "/"
                || file == row.target
                || file.strip_prefix(&row.target).is_some_and(|rest| rest.starts_with('/'))
        };
        let mut all = shown;
        let best = |file: &String| {
            (0..all.len()).filter(|at| contains_path(&all[*at], file)).max_by_key(|at| all[*at].target.len())
        };
        let mut indices: Vec<usize> = files.iter().filter_map(best).collect();
        indices.dedup();
        let mut index = 0;
        all.retain(|_| (indices.contains(&index), index += 1).0);
        shown = all;
    }
    let size = |bytes: u64| if is_human { human_size(bytes, is_gnu) } else { (bytes / 1_024).to_string() };
    let mut lines: Vec<[String; 6]> = vec![[
        "Filesystem".into(),
        if is_human { "Size" } else { "1K-blocks" }.into(),
        "Used".into(),
        if is_human && is_gnu { "Avail" } else { "Available" }.into(),
        "Use%".into(),
        "Mounted on".into(),
    ]];
    for row in shown {
        let (total, used) = row.space.unwrap_or_default();
        let percent = if total == 0 { 0 } else { (used * 100).div_ceil(total) };
        let free = total.saturating_sub(used);
        lines.push([row.device.into(), size(total), size(used), size(free), format!("{percent}%"), row.target]);
    }
    // busybox has fixed columns, GNU's are as wide as they must be.
    let min_widths = if is_gnu { [14, if is_human { 5 } else { 0 }, 5, 5, 4] } else { [20, 9, 9, 9, 4] };
    let width = |at: usize| lines.iter().map(|line| line[at].len()).max().unwrap_or(0).max(min_widths[at]);
    let [one, two, three, four, five] = [0, 1, 2, 3, 4].map(width);
    let text: String = lines
        .iter()
        .map(|[device, total, used, free, percent, target]| {
            format!("{device:<one$} {total:>two$} {used:>three$} {free:>four$} {percent:>five$} {target}\n")
        })
        .collect();
    context.print(&text);
    0
}
