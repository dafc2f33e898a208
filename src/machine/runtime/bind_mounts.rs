//! Refuses to mount a directory over a file of the image, or a file over a directory.
//!
//! `mount(2)` fails with `ENOTDIR` in both cases, and runc reports that. **Simplified:** the path of
//! a whole volume lacks the folder of its plugin, such as `kubernetes.io~configmap`.

use crate::cri::{Mount, MountSource};
use crate::fs::{Directory, Node, path};
use crate::kernel::Kernel;
use crate::kernel::container::Container;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Shape {
    File,
    Directory,
}

impl Kernel<'_> {
    /// runc's message for the first mount that cannot be made.
    pub(super) fn mount_error(&self, container: &Container) -> Option<String> {
        let mounts = &container.config.mounts;
        let (index, mount) = mounts.iter().enumerate().find(|(index, mount)| {
            let target = shape_at(&container.root, &mount.path);
            target.is_some_and(|target| self.source_shape(mount).is_some_and(|own| own != target))
                && !is_covered(mount, &mounts[..*index])
        })?;

        let source = self.source_path(container, mount, index);
        let target = &mount.path;
        Some(format!(
            "error mounting \"{source}\" to rootfs at \"{target}\": mount src={source}, \
             dst={target}, dstFd=/proc/thread-self/fd/8, flags=MS_BIND|MS_REC: not a directory"
        ))
    }

    fn source_shape(&self, mount: &Mount) -> Option<Shape> {
        match &mount.source {
            MountSource::Volume(handle) => {
                shape_at(&self.shared.volumes.get(handle)?.directory, &mount.sub_path)
            }
            MountSource::HostPath(base) => {
                // A node has few files, and an empty directory is made for any that it lacks. On
                // a real node that may well be a file, such as `/etc/localtime`.
                let whole = format!("{base}/{}", mount.sub_path);
                match self.shared.host.follow(&whole)? {
                    Node::Directory(folder) if folder.is_empty() => None,
                    _ => shape_at(&self.shared.host, &whole),
                }
            }
        }
    }

    /// Where the kubelet of a real node has the source.
    fn source_path(&self, container: &Container, mount: &Mount, index: usize) -> String {
        let handle = match &mount.source {
            MountSource::HostPath(base) => {
                return format!("/{}", path::parts(base, &mount.sub_path).join("/"));
            }
            MountSource::Volume(handle) => &handle.0,
        };

        let pod = format!("/var/lib/kubelet/pods/{}", self.sandbox.config.uid);
        let volume = handle.split('/').nth(1).unwrap_or(handle);
        if mount.sub_path.is_empty() {
            format!("{pod}/volumes/{volume}")
        } else {
            format!("{pod}/volume-subpaths/{volume}/{}/{index}", container.config.name)
        }
    }
}

/// `None` for what is missing, and for a link, which may lead into another mount.
fn shape_at(root: &Directory, at: &str) -> Option<Shape> {
    let parts = path::parts("/", at);
    if parts.is_empty() {
        return Some(Shape::Directory);
    }
    match root.get(&parts)? {
        Node::File(_) => Some(Shape::File),
        Node::Directory(_) => Some(Shape::Directory),
        Node::Link(_) => None,
    }
}

/// Whether a file is where the path needs a directory.
pub(super) fn is_below_file(root: &Directory, at: &str) -> bool {
    let parts = path::parts("/", at);
    (1..parts.len()).any(|length| matches!(root.get(&parts[..length]), Some(Node::File(_))))
}

/// Whether an earlier mount hides what the image has at this mount point.
fn is_covered(mount: &Mount, earlier: &[Mount]) -> bool {
    let parts = path::parts("/", &mount.path);
    earlier.iter().any(|above| parts.starts_with(&path::parts("/", &above.path)))
}
