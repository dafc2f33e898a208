//! hostPath: a file or directory of the node, checked against the declared type.
//!
//! Models `pkg/volume/hostpath/host_path.go`. **Not modelled:** sockets and devices; they are never
//! found.

use podlab_machine::fs::{Directory, File, Node, path};
use podlab_machine::{Machine, MountSource, MountedVolume, VolumeCleanup, VolumeError};

/// Checks the path's type, creating the path if the type allows it.
///
/// # Errors
/// `hostPath type check failed: …`.
pub(crate) fn set_up(
    volume: &str,
    path: &str,
    type_: Option<&str>,
    machine: &mut Machine,
) -> Result<MountedVolume, VolumeError> {
    let target = resolved(path, machine.host_files());
    check(&target, type_.unwrap_or_default(), machine.host_files_mut()).map_err(|expected| {
        let is_missing = machine.host_files().follow(path).is_none();
        let text = match type_ {
            Some("FileOrCreate") if is_missing => format!("open {path}: no such file or directory"),
            Some("DirectoryOrCreate") if is_missing => format!("mkdir {path}: not a directory"),
            _ => format!("hostPath type check failed: {path} is not {expected}"),
        };
        VolumeError::Operation("MountVolume.SetUp", volume.to_owned(), text)
    })?;
    let source = MountSource::HostPath(target);
    Ok(MountedVolume {
        source,
        read_only: false,
        is_live: false,
        device: None,
        cleanup: VolumeCleanup::Nothing,
    })
}

/// The path that is mounted: the kernel follows the links in it on the node.
pub(super) fn resolved(path: &str, files: &Directory) -> String {
    match files.without_links(path) {
        Some(parts) if parts != path::parts("/", path) => format!("/{}", parts.join("/")),
        _ => path.to_owned(),
    }
}

fn check(path: &str, type_: &str, files: &mut Directory) -> Result<(), &'static str> {
    let parts = path::parts("/", path);
    if parts.is_empty() {
        return if matches!(type_, "" | "Directory" | "DirectoryOrCreate") {
            Ok(())
        } else {
            Err("a file")
        };
    }

    match (type_, files.follow(path).or(files.get(&parts))) {
        // Without a type nothing is checked, and the runtime creates a missing path as a directory.
        // It is also the runtime that reports a path which cannot be created.
        ("", None) => {
            files.put(&parts, Node::Directory(Directory::with_mode(0o755))).ok();
            Ok(())
        }
        ("DirectoryOrCreate", None) => {
            let created = files.put(&parts, Node::Directory(Directory::with_mode(0o755)));
            created.map(|_| ()).map_err(|_| "a directory")
        }
        ("FileOrCreate", None) => {
            let has_parent = parts.len() == 1
                || matches!(files.get(&parts[..parts.len() - 1]), Some(Node::Directory(_)));
            let created = has_parent && files.put(&parts, Node::File(File::new("", 0o644))).is_ok();
            if created { Ok(()) } else { Err("a file") }
        }
        ("", Some(_)) | ("Directory" | "DirectoryOrCreate", Some(Node::Directory(_))) => Ok(()),
        ("File" | "FileOrCreate", Some(Node::File(_))) => Ok(()),
        ("Directory" | "DirectoryOrCreate", _) => Err("a directory"),
        ("File" | "FileOrCreate", _) => Err("a file"),
        ("Socket", _) => Err("a socket file"),
        ("CharDevice", _) => Err("a character device"),
        _ => Err("a block device"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_path_must_match_the_declared_type() {
        let mut files = Directory::from_files([("/etc/motd", &b"hi"[..])], 0o644);
        assert_eq!(check("/etc/motd", "File", &mut files), Ok(()));
        assert_eq!(check("/etc/motd", "Directory", &mut files), Err("a directory"));
        assert_eq!(check("/data", "Directory", &mut files), Err("a directory"));
        assert_eq!(check("/data", "DirectoryOrCreate", &mut files), Ok(()));
        assert_eq!(check("/data", "Directory", &mut files), Ok(()));
        assert_eq!(check("/none/f", "FileOrCreate", &mut files), Err("a file"));
        assert_eq!(check("/data/f", "FileOrCreate", &mut files), Ok(()));
        assert_eq!(check("/run/x.sock", "Socket", &mut files), Err("a socket file"));
    }
}
