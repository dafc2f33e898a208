//! The host's root file system, as seen by a Pod that mounts it (`kubectl debug node/…`).
//!
//! After `chroot /host` the host's tools are available, including a shell and `crictl`.
//!
//! **Not modelled.** What the container runtime and the kubelet keep in `/var/lib`.

use std::sync::OnceLock;

use super::tree::{Directory, File, Node};
use crate::guest::Registry;
use crate::image::Catalogue;
use crate::image::executable::{Dialect, Executable, Flavour, Tool};
use crate::kernel::settings::{FSTAB, FSTAB_ROOT};

/// What bash asks about a command that it does not find. It is in no folder of `$PATH`.
const NOT_FOUND_HELPER: &str = "command-not-found";

/// Folders that every machine with a kubelet has.
const DIRECTORIES: [&str; 19] = [
    "/boot",
    "/dev",
    "/etc/cni/net.d",
    "/etc/kubernetes/manifests",
    "/etc/modules-load.d",
    "/etc/sysctl.d",
    "/home",
    "/media",
    "/mnt",
    "/opt/cni/bin",
    "/proc",
    "/root",
    "/run/containerd",
    "/srv",
    "/sys/fs/cgroup",
    "/var/lib/containerd",
    "/var/lib/kubelet/pods",
    "/var/log/containers",
    "/var/log/pods",
];

/// What `/etc/os-release` says; the version is the one that the node reports.
const OS_RELEASE: &str = "PRETTY_NAME=\"Ubuntu 24.04.1 LTS\"\nNAME=\"Ubuntu\"\nVERSION_ID=\"24.04\"\nID=ubuntu\nID_LIKE=debian\n";

/// The files of a machine that has just been set up, with the tools of the catalogue's guests.
#[must_use]
pub fn root_with_tools(name: &str, catalogue: &Catalogue) -> Directory {
    static COMMON: OnceLock<Directory> = OnceLock::new();
    let mut root = COMMON.get_or_init(common_files).clone();
    for (file, text) in [
        ("hostname", format!("{name}\n")),
        ("hosts", format!("127.0.0.1 localhost\n127.0.1.1 {name}\n")),
    ] {
        root.put(&["etc", file], Node::File(File::new(text, 0o644))).expect("/etc is a directory");
    }

    let programs = Node::Directory(catalogue.node_programs().clone());
    root.put(&["usr", "bin"], programs).expect("/usr is a directory");
    root
}

/// What all machines share.
fn common_files() -> Directory {
    let mut root = Directory::default();
    for folder in DIRECTORIES.into_iter().chain(["/usr/bin", "/usr/lib"]) {
        root.insert(folder, Node::Directory(Directory::default()));
    }

    root.insert("/tmp", Node::Directory(Directory::with_mode(0o1777)));
    root.insert(&format!("/usr/lib/{NOT_FOUND_HELPER}"), tool(NOT_FOUND_HELPER));

    // Ubuntu has a merged /usr.
    for (link, target) in [("/bin", "usr/bin"), ("/sbin", "usr/bin"), ("/lib", "usr/lib")] {
        root.insert(link, Node::Link(target.into()));
    }
    root.insert("/var/run/containerd", Node::Link("/run/containerd".into()));

    for (file, text) in [
        ("/etc/os-release", OS_RELEASE),
        ("/etc/passwd", "root:x:0:0:root:/root:/bin/bash\n"),
        ("/etc/group", "root:x:0:\n"),
        (FSTAB, FSTAB_ROOT),
    ] {
        root.insert(file, Node::File(File::new(text, 0o644)));
    }
    root
}

fn tool(name: &str) -> Node {
    Node::executable(Executable::Tool(Tool { name: name.into(), flavour: Flavour::Gnu }))
}

/// The contents of `/usr/bin`.
pub(crate) fn programs(guests: &Registry) -> Directory {
    let mut folder = Directory::default();
    for name in guests.tools_of_nodes() {
        folder.insert(name, tool(name));
    }
    for (name, dialect) in [("sh", Dialect::Dash), ("dash", Dialect::Dash), ("bash", Dialect::Bash)]
    {
        folder.insert(name, Node::executable(Executable::Shell(dialect)));
    }
    folder
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;

    #[test]
    fn a_machine_has_a_name_and_a_place_for_its_pods() {
        let files = root_with_tools("node-1", &Catalogue::default());
        let Some(Node::File(name)) = files.get(&["etc", "hostname"]) else { panic!("no name") };
        assert_eq!(**name.bytes(), *b"node-1\n");
        assert_matches!(files.get(&["var", "lib", "kubelet", "pods"]), Some(Node::Directory(_)));
    }
}
