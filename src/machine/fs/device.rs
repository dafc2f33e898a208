//! The contents of `/dev` in a container. Source: the default devices of the OCI runtime
//! specification.

use super::tree::{Directory, File, Meta, Node};

/// `S_IFCHR` in a mode. Source: inode(7).
pub(crate) const CHARACTER_DEVICE: u16 = 0o020_000;
/// The size of `/dev` and `/dev/shm`. Source: containerd, `pkg/oci/mounts.go`.
pub(crate) const TMPFS_SIZE: u64 = 64 << 20;

impl Meta {
    #[must_use]
    pub fn is_device(self) -> bool {
        self.mode & CHARACTER_DEVICE != 0
    }
}

#[must_use]
pub fn directory() -> Directory {
    let devices = ["null", "random", "stderr", "stdin", "stdout", "urandom", "zero"]
        .map(|name| (name, Node::File(File::new("", CHARACTER_DEVICE | 0o666))));
    let others = [
        ("shm", Node::Directory(Directory::default())),
        ("termination-log", Node::File(File::new("", 0o666))),
    ];
    let mut folder = Directory::default();
    for (name, node) in devices.into_iter().chain(others) {
        folder.put(&[name], node).expect("a plain name is below no file");
    }
    folder
}

/// The high bytes of Knuth's MMIX linear congruential generator.
pub(crate) fn random_bytes(state: &mut u64, count: usize) -> Vec<u8> {
    // Short reads cost more CPU time for each byte, which keeps an endless reader cheap to
    // simulate.
    let mut bytes = vec![0; count.min(64)];
    for byte in &mut bytes {
        *state =
            state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        *byte = state.to_be_bytes()[0];
    }
    bytes
}
