//! The names of a container's users and groups.

use podlab_engine::SortedMap;
use podlab_machine::cri::ContainerId;
use podlab_machine::kernel::Kernel;

/// User names by UID, or group names by GID.
pub type NamesById = SortedMap<u32, String>;

pub fn user_names(container: ContainerId, kernel: &mut Kernel<'_>) -> NamesById {
    read_names("/etc/passwd", container, kernel)
}

pub fn group_names(container: ContainerId, kernel: &mut Kernel<'_>) -> NamesById {
    read_names("/etc/group", container, kernel)
}

/// Parses a container's `/etc/passwd` or `/etc/group`.
fn read_names(file: &str, container: ContainerId, kernel: &mut Kernel<'_>) -> NamesById {
    // An image without the file has no names, and its tools show numbers.
    let Some(Ok(text)) = kernel.view(container, 0).map(|view| view.read(file)) else {
        return NamesById::new();
    };

    let mut names = NamesById::new();
    for line in String::from_utf8_lossy(&text).lines() {
        if let [name, _, id, ..] = line.split(':').collect::<Vec<_>>()[..]
            && let Ok(id) = id.parse()
        {
            names.insert(id, name.to_owned());
        }
    }
    names
}
