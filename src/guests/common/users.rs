//! The names of a container's users and groups.

use std::collections::BTreeMap;

use podlab_machine::cri::ContainerId;
use podlab_machine::kernel::Kernel;

/// User names by UID, or group names by GID.
pub type NamesById = BTreeMap<u32, String>;

pub fn user_names(container: ContainerId, kernel: &mut Kernel<'_>) -> NamesById {
    read_names("/etc/passwd", container, kernel)
}

pub fn group_names(container: ContainerId, kernel: &mut Kernel<'_>) -> NamesById {
    read_names("/etc/group", container, kernel)
}

/// Parses a container's `/etc/passwd` or `/etc/group`.
fn read_names(file: &str, container: ContainerId, kernel: &mut Kernel<'_>) -> NamesById {
    let text = kernel.view(container, 0).and_then(|view| view.read(file).ok()).unwrap_or_default();
    let text = String::from_utf8_lossy(&text);
    let fields = text.lines().map(|line| line.split(':').collect::<Vec<_>>());
    fields
        .filter_map(|fields| Some((fields.get(2)?.parse().ok()?, (*fields.first()?).to_owned())))
        .collect()
}
