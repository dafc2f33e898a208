//! Reads and writes the user's files.

use std::fs::{File, Permissions};
use std::io::{self, ErrorKind, Read, Write};
use std::path::{Path, PathBuf};

use anyhow::Context;

use podlab_model::limits::DOCUMENT_BYTES;
use podlab_model::text;

/// As many links in a row as Linux follows.
const LINKS_MAX: usize = 40;
/// The name of standard input in messages.
pub(super) const STDIN: &str = "STDIN";

/// The text of a file in UTF-8 or UTF-16, without its byte order mark. An error names the file.
pub(crate) fn read_text(path: &Path) -> anyhow::Result<String> {
    decode(&path.display().to_string(), &read_bytes(path)?)
}

/// All of standard input, like [`read_text`].
pub(super) fn read_stdin_text() -> anyhow::Result<String> {
    decode(STDIN, &read_bounded(io::stdin()).context(STDIN)?)
}

pub(super) fn decode(name: &str, bytes: &[u8]) -> anyhow::Result<String> {
    text::decode(bytes).map_err(|error| anyhow::anyhow!("{name}:{error}"))
}

/// An error names the file.
pub(super) fn read_bytes(path: &Path) -> anyhow::Result<Vec<u8>> {
    read_file(path).with_context(|| path.display().to_string())
}

pub(super) fn read_file(path: &Path) -> io::Result<Vec<u8>> {
    let file = File::open(path).map_err(|error| broken_link(path).unwrap_or(error))?;
    if file.metadata()?.len() > DOCUMENT_BYTES as u64 {
        return Err(too_large());
    }
    read_bounded(file)
}

/// `None` unless the path is a link to something that does not exist.
pub(super) fn broken_link(path: &Path) -> Option<io::Error> {
    let target = path.read_link().ok()?;
    let is_broken = path
        .metadata()
        .is_err_and(|error| matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory));
    is_broken.then(|| {
        let message = format!("it is a link to {}, which does not exist", target.display());
        io::Error::new(ErrorKind::NotFound, message)
    })
}

/// Pipes and devices do not tell their size, and may have no end.
fn read_bounded(source: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    source.take(DOCUMENT_BYTES as u64 + 1).read_to_end(&mut bytes)?;
    if bytes.len() > DOCUMENT_BYTES { Err(too_large()) } else { Ok(bytes) }
}

pub(super) fn too_large() -> io::Error {
    let message = format!(
        "too large: podlab reads files of up to {} MiB; check the name, or split the file",
        DOCUMENT_BYTES >> 20
    );
    io::Error::new(io::ErrorKind::FileTooLarge, message)
}

/// Writes atomically a file that the user edits or passes on: it keeps its permissions, and a link
/// to it stays a link.
pub(crate) fn write_shared(path: &Path, text: &str) -> anyhow::Result<()> {
    write_shared_bytes(path, text.as_bytes())
}

pub(crate) fn write_shared_bytes(path: &Path, bytes: &[u8]) -> anyhow::Result<()> {
    replace(path, bytes).with_context(|| path.display().to_string())
}

pub(super) fn replace(path: &Path, bytes: &[u8]) -> io::Result<()> {
    replace_with(path, bytes, std::convert::identity)
}

/// `permissions` derives those of the new file from those of an existing one.
pub(super) fn replace_with(
    path: &Path,
    bytes: &[u8],
    permissions: fn(Permissions) -> Permissions,
) -> io::Result<()> {
    let target = link_target(path);
    let folder = folder_of(&target);

    let mut file = match path.metadata() {
        // A device or a pipe, such as /dev/stdout, must not be renamed over.
        Ok(existing) if !existing.is_file() => return std::fs::write(path, bytes),
        Ok(existing) if existing.permissions().readonly() => {
            return Err(io::Error::new(ErrorKind::PermissionDenied, "the file is read-only"));
        }
        Ok(existing) => {
            let file = tempfile::NamedTempFile::new_in(folder)?;
            keep_owner(file.as_file(), &existing);
            file.as_file().set_permissions(permissions(existing.permissions()))?;
            file
        }
        Err(error) if error.kind() == ErrorKind::NotFound => {
            // A new file gets the permissions of the umask; a temporary one would be private.
            tempfile::Builder::new().make_in(folder, |path| File::create_new(path))?
        }
        Err(error) => return Err(error),
    };

    file.write_all(bytes)?;
    file.as_file().sync_all()?;
    file.persist(target)?;
    Ok(())
}

/// Creates a file that must not exist. If writing fails, as on a full disk, no part of it remains.
pub(super) fn create(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let written = File::create_new(path)
        .map(|mut file| file.write_all(bytes).and_then(|()| file.sync_all()))?;
    if written.is_err() {
        std::fs::remove_file(path)?;
    }
    written
}

/// Under `sudo` the user's file would become root's. Others may not give files away, and then it is
/// theirs.
#[cfg(unix)]
fn keep_owner(file: &File, existing: &std::fs::Metadata) {
    use std::os::unix::fs::{MetadataExt, fchown};

    drop(fchown(file, Some(existing.uid()), Some(existing.gid())));
}

#[cfg(not(unix))]
fn keep_owner(_: &File, _: &std::fs::Metadata) {}

/// The file behind all links, which need not exist.
pub(crate) fn link_target(path: &Path) -> PathBuf {
    let mut path = path.to_owned();
    for _ in 0..LINKS_MAX {
        let Ok(target) = path.read_link() else { break };
        path = folder_of(&path).join(target);
    }
    path
}

/// The first of `NAME.EXT`, `NAME-2.EXT` and so on that is free, or whose contents may be replaced.
pub(crate) fn free_name(path: &Path, may_replace: impl Fn(&str) -> bool) -> PathBuf {
    let stem = path.file_stem().unwrap_or_default().display();
    let extension = path.extension().unwrap_or_default();
    let numbered = (2_u64..).map(|number| {
        path.with_file_name(format!("{stem}-{number}")).with_added_extension(extension)
    });

    let mut candidates = std::iter::once(path.to_owned()).chain(numbered);
    let free = candidates.find(|path| {
        path.symlink_metadata().is_err()
            || std::fs::read_to_string(path).is_ok_and(|text| may_replace(&text))
    });
    free.expect("numbers do not end")
}

#[must_use]
pub fn folder_of(path: &Path) -> &Path {
    path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// Writes a temporary file and renames it, so that a reader never sees half of the contents. Only
/// its owner may read the file.
pub(crate) fn write_atomically(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let path = link_target(path);
    let mut file = tempfile::NamedTempFile::new_in(folder_of(&path))?;
    file.write_all(bytes)?;
    file.as_file().sync_all()?;
    file.persist(path)?;
    Ok(())
}
