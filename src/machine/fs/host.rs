//! The host's root file system, as seen by a Pod that mounts it (`kubectl debug node/…`).
//!
//! After `chroot /host` the host's tools are available, including a shell and `crictl`.
//!
//! **Not modelled.** What systemd, the container runtime and the kubelet keep in their folders.

use std::sync::{Arc, OnceLock};

use super::path;
use super::tree::{Content, Directory, File, Meta, Node};
use crate::guest::Registry;
use crate::image::Catalogue;
use crate::image::executable::{Dialect, Executable, Flavour, Tool};

const SCRIPTS: [(&str, &str); 3] = [
    // Every session is root's already.
    ("sudo", "case $1 in -i|-s|su) exec bash;; esac\nexec env \"$@\""),
    (
        "kubectl",
        "echo 'podlab: kubectl runs at the prompt; leave this machine with exit' >&2\nexit 1",
    ),
    (
        "vi",
        "echo 'podlab: machines have no editor; use sed -i, or scp the file and edit it at the prompt' >&2\nexit 1",
    ),
];

/// Folders that every machine with a kubelet has.
const DIRECTORIES: [&str; 18] = [
    "/boot",
    "/dev",
    "/etc/cni/net.d",
    "/etc/kubernetes/manifests",
    "/home",
    "/media",
    "/mnt",
    "/opt/cni/bin",
    "/proc",
    "/root",
    "/run/containerd",
    "/srv",
    "/sys/fs/cgroup",
    "/tmp",
    "/var/lib/containerd",
    "/var/lib/kubelet/pods",
    "/var/log/containers",
    "/var/log/pods",
];

/// What `/etc/os-release` says; the version is the one that the node reports.
const OS_RELEASE: &str = "PRETTY_NAME=\"Ubuntu 24.04.1 LTS\"\nNAME=\"Ubuntu\"\nVERSION_ID=\"24.04\"\nID=ubuntu\nID_LIKE=debian\n";

/// The files of a machine that has just been set up, with the tools of the catalogue's guests.
#[must_use]
pub fn root_filesystem(name: &str, catalogue: &Catalogue) -> Directory {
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
    let folders = DIRECTORIES.iter().map(|folder| (*folder, Node::Directory(Directory::default())));
    let links = [("/bin", "usr/bin"), ("/sbin", "usr/bin"), ("/lib", "usr/lib")];
    let links = links.map(|(place, target)| (place, Node::Link(target.into())));
    let programs =
        ["/usr/bin", "/usr/lib"].map(|place| (place, Node::Directory(Directory::default())));
    let file = |text: &str| Node::File(File::new(text, 0o644));
    let texts = [
        ("/etc/os-release", OS_RELEASE),
        ("/etc/passwd", "root:x:0:0:root:/root:/bin/bash\n"),
        ("/etc/group", "root:x:0:\n"),
    ];
    for (place, node) in
        folders.chain(links).chain(programs).chain(texts.map(|(place, text)| (place, file(text))))
    {
        // None of these is below a file.
        root.put(&path::parts("/", place), node).unwrap_or_default();
    }
    root
}

/// The contents of `/usr/bin`.
pub(crate) fn programs(guests: &Registry) -> Directory {
    let tool = |name: &'static str| {
        (name, Executable::Tool(Tool { name: name.into(), flavour: Flavour::Gnu }))
    };
    let shells = [("sh", Dialect::Dash), ("dash", Dialect::Dash), ("bash", Dialect::Bash)];
    let mut folder = Directory::default();
    let shells = shells.map(|(name, dialect)| (name, Executable::Shell(dialect)));
    for (name, program) in guests.tools_of_nodes().map(tool).chain(shells) {
        let file =
            File { content: Content::Executable(Arc::new(program)), meta: Meta::root(0o755) };
        folder.put(&[name], Node::File(file)).map(drop).unwrap_or_default();
    }
    for (name, script) in SCRIPTS {
        folder
            .put(&[name], Node::File(File::new(format!("#!/bin/sh\n{script}\n"), 0o755)))
            .map(drop)
            .unwrap_or_default();
    }
    folder
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_machine_has_a_name_and_a_place_for_its_pods() {
        let files = root_filesystem("node-1", &Catalogue::default());
        let Some(Node::File(name)) = files.get(&["etc", "hostname"]) else { panic!("no name") };
        assert_eq!(**name.bytes(), *b"node-1\n");
        assert!(matches!(files.get(&["var", "lib", "kubelet", "pods"]), Some(Node::Directory(_))));
    }
}
