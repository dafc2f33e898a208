//! The atomic writer's layout: a directory per version, and symlinks through `..data` so that all
//! files change at once.
//!
//! Models `pkg/volume/util/atomic_writer.go`.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_engine::{SimTime, SortedMap, VecMap};
use podlab_machine::fs::{Content, Directory, File, Meta, Node};
use podlab_model::time;

use super::service_account_token::Token;

/// Contents and permission bits by path.
pub type Payload = VecMap<Box<str>, (FileData, u16)>;

#[derive(Clone, Debug)]
pub enum FileData {
    /// Identical contents are shared between Pods.
    Bytes(Arc<Vec<u8>>),
    Token(Box<Token>),
}

/// Shorter contents are not worth deduplicating.
const SHARED_FROM_BYTES: usize = 256;
/// Enough for the ConfigMaps that every Pod mounts, and a few more.
const CONTENTS_MAX: usize = 8;

/// Recently mounted contents, so that the CA certificate that every Pod mounts is stored once.
#[derive(Clone, Debug, Default)]
pub struct ContentCache(VecDeque<Arc<Vec<u8>>>);

impl ContentCache {
    pub(crate) fn intern(&mut self, bytes: &[u8]) -> Arc<Vec<u8>> {
        if bytes.len() < SHARED_FROM_BYTES {
            return Arc::new(bytes.to_vec());
        }
        if let Some(known) = self.0.iter().find(|known| known.as_slice() == bytes) {
            return Arc::clone(known);
        }

        let fresh = Arc::new(bytes.to_vec());
        // Prefer to evict an entry that only the cache references.
        let unused = self.0.iter().position(|known| Arc::strong_count(known) == 1);
        if self.0.len() == CONTENTS_MAX {
            self.0.remove(unused.unwrap_or(0));
        }
        self.0.push_back(Arc::clone(&fresh));
        fresh
    }
}

/// Source: `maxFileNameLength`.
const FILE_NAME_MAX: usize = 255;

/// The symlink to the current version.
const DATA_LINK: &str = "..data";

/// The folder of a volume with this payload, written at `now`.
#[must_use]
pub(crate) fn directory(payload: Payload, now: SimTime) -> Directory {
    Directory::lazy(0o777, move || write(payload, now))
}

fn write(payload: Payload, now: SimTime) -> Directory {
    let mut version = Directory::default();
    for (path, (data, mode)) in payload {
        let mut meta = Meta { modified: now, ..Meta::root(mode) };
        let bytes = match data {
            FileData::Bytes(bytes) => bytes,
            FileData::Token(token) => {
                meta.owner = token.owner().unwrap_or(meta.owner);
                Arc::new(token.sign().into_bytes())
            }
        };
        let file = File { content: Content::Bytes(bytes, 0), meta };
        // `path_error` has found the paths that cannot be made.
        version.put(&parts_of(&path), Node::File(file)).unwrap_or_default();
    }

    // The visible names point through `..data`, so an update replaces only that one link.
    let stamp = version_name(now);
    let mut root = Directory::default();
    let mut put = |name: &str, node| {
        root.put(&[name], node).unwrap_or_default();
    };
    for (name, _) in version.iter() {
        put(name, Node::Link(format!("{DATA_LINK}/{name}").into()));
    }
    put(DATA_LINK, Node::Link(stamp.as_str().into()));
    put(&stamp, Node::Directory(version));
    root
}

fn parts_of(path: &str) -> Vec<&str> {
    path.split('/').filter(|part| !["", "."].contains(part)).collect()
}

/// Why the files cannot be written into the folder that `folder` names. The API accepts such paths.
pub(super) fn path_error(payload: &Payload, folder: impl Fn() -> String) -> Option<String> {
    payload.iter().find_map(|(path, _)| {
        if path.split('/').any(|part| part.len() > FILE_NAME_MAX) {
            return Some(format!(
                "invalid path: filenames must be less than or equal to {FILE_NAME_MAX} characters"
            ));
        }
        if &**path == "." || &**path == "./" {
            return Some(format!("open {}: is a directory", folder()));
        }

        let mut above = path.match_indices('/').map(|(at, _)| &path[..at]);
        let file = above.find(|above| payload.contains_key(*above))?;
        Some(format!("mkdir {}/{file}: not a directory", folder()))
    })
}

/// Keeps the tokens that a volume has already, unless they are due for renewal.
pub(crate) fn keep_fresh_tokens(payload: &mut Payload, volume: &Directory) {
    for (path, (data, _)) in payload.iter_mut() {
        if let FileData::Token(token) = data
            && let Some(Node::File(file)) = volume.follow(path)
        {
            token.keep_if_fresh(&String::from_utf8_lossy(&file.bytes()));
        }
    }
}

/// The folder of the version that is written at `now`.
pub(super) fn version_name(now: SimTime) -> String {
    let seconds = time::timestamp(now).strftime("..%Y_%m_%d_%H_%M_%S");
    format!("{seconds}.{:010}", now.as_micros() % 1_000_000 * 1_000)
}

fn current_version(root: &Directory) -> Option<&Directory> {
    let Some(Node::Link(stamp)) = root.entry(DATA_LINK) else { return None };
    match root.entry(stamp) {
        Some(Node::Directory(version)) => Some(version),
        _ => None,
    }
}

/// A directory that contains only `path` from the current version. A path that the volume lacks
/// becomes an empty directory; `None` if a file is in its way. Source: the kubelet's `makeMounts`.
#[must_use]
pub(crate) fn copy_sub_path(root: &Directory, path: &str) -> Option<Directory> {
    let parts = podlab_machine::fs::path::parts("/", path);
    let is_through_link = parts.first().is_some_and(|first| **first == *DATA_LINK);
    let within = &parts[usize::from(is_through_link)..];

    let mut version = current_version(root)?.clone();
    if within.is_empty() && !is_through_link {
        return Some(root.clone());
    }
    if !within.is_empty() && version.get(within).is_none() {
        version.put(within, Node::Directory(Directory::with_mode(0o777))).ok()?;
    }

    let node =
        if within.is_empty() { Node::Directory(version) } else { version.get(within)?.clone() };
    let mut copy = Directory::default();
    copy.put(&parts, node).ok()?;
    Some(copy)
}

/// Whether two volumes have the same files, ignoring timestamps.
#[must_use]
pub(crate) fn is_same(one: &Directory, two: &Directory) -> bool {
    current_files(one) == current_files(two)
}

/// The content and mode of each file, by path.
type Files = SortedMap<String, (Vec<u8>, u16)>;

fn current_files(root: &Directory) -> Files {
    let mut files = Files::new();
    if let Some(version) = current_version(root) {
        collect_files("", version, &mut files);
    }
    files
}

fn collect_files(prefix: &str, directory: &Directory, files: &mut Files) {
    for (name, node) in directory.iter() {
        let path = format!("{prefix}/{name}");
        match node {
            Node::File(file) => {
                files.insert(path, (file.bytes().to_vec(), file.meta.mode));
            }
            Node::Directory(inner) => collect_files(&path, inner, files),
            Node::Link(_) => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_files_resolve_through_the_data_link() {
        let payload = Payload::from([
            ("app.conf".into(), (FileData::Bytes(b"a=1".to_vec().into()), 0o644)),
            ("x/y".into(), (FileData::Bytes(b"2".to_vec().into()), 0o400)),
        ]);
        let volume = directory(payload.clone(), SimTime::from_secs(1));
        let names: Vec<&str> = volume.iter().map(|(name, _)| &**name).collect();
        assert_eq!(names, ["..2026_01_05_08_00_01.0000000000", "..data", "app.conf", "x"]);
        assert_eq!(volume.entry("app.conf"), Some(&Node::Link("..data/app.conf".into())));
        assert!(is_same(&volume, &directory(payload, SimTime::from_secs(9))));
        assert!(!is_same(&volume, &directory(Payload::new(), SimTime::from_secs(9))));
    }
}
