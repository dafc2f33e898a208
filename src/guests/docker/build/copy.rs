//! `COPY`, `ADD` and `WORKDIR`: what they take, and where they put it.
//!
//! Source: the Dockerfile reference; tonistiigi/fsutil, `copy`.

use podlab_guest_common::gzip::{self, GzipError};
use podlab_guest_common::{file_mode, pattern};
use podlab_machine::fs::content::{self, TooLarge};
use podlab_machine::fs::{Directory, Errno, File, Meta, Node, path};
use podlab_machine::guest::FileReader;
use podlab_model::ustar;

use crate::image::layer::{self, Layer};
use crate::image::users::Identity;
use crate::tree;

/// A file or folder that is to be copied.
#[derive(Clone, Debug)]
pub(super) struct Item {
    pub(super) name: String,
    node: Node,
    /// Whether it comes out of an archive, and so keeps its owners.
    is_unpacked: bool,
}

/// How the files are to arrive.
pub(super) struct Placement<'a> {
    /// An absolute path.
    pub(super) path: String,
    /// Whether files go into it, and are not renamed to it.
    pub(super) is_folder: bool,
    /// Of `--chown`.
    pub(super) owner: Option<(u32, u32)>,
    /// Files of the context otherwise belong to root.
    pub(super) keeps_owners: bool,
    pub(super) mode: Option<&'a str>,
}

/// What a source names; nothing if it is missing, or is a pattern without a match.
pub(super) fn select(from: &Directory, source: &str) -> Vec<Item> {
    let mut paths = vec![String::new()];
    for part in path::parts("/", source) {
        paths = paths.iter().flat_map(|folder| matches_in(from, folder, &part)).collect();
    }

    let item = |path: &String| {
        let node = tree::find(from, "/", path).ok()?;
        Some(Item::new(path::base_name(path), node))
    };
    paths.iter().filter_map(item).collect()
}

fn matches_in(root: &Directory, folder: &str, part: &str) -> Vec<String> {
    if !pattern::is_pattern(part) {
        return vec![format!("{folder}/{part}")];
    }

    let Ok(Node::Directory(found)) = tree::find(root, "/", folder) else { return Vec::new() };
    let names = found.iter().map(|(name, _)| name).filter(|name| pattern::matches(part, name));
    names.map(|name| format!("{folder}/{name}")).collect()
}

/// The items side by side.
fn gathered(items: &[Item]) -> Directory {
    let mut all = Directory::default();
    for (index, item) in items.iter().enumerate() {
        all.put(&[format!("{index} {}", item.name)], item.node.clone())
            .expect("it is a plain name");
    }
    all
}

/// About what the items would take of podlab's own memory in a layer.
pub(super) fn held_bytes(items: &[Item]) -> u64 {
    layer::held_bytes(&Directory::default(), &gathered(items))
}

/// A digest of the names, modes and contents, but not of the times.
pub(super) fn fingerprint(items: &[Item]) -> String {
    let layer = Layer::between(&Directory::default(), &gathered(items));
    format!("{} {}", layer.digest, layer.size)
}

impl Item {
    pub(super) fn new(name: &str, node: Node) -> Self {
        Self { name: name.to_owned(), node, is_unpacked: false }
    }

    pub(super) fn is_folder(&self) -> bool {
        matches!(self.node, Node::Directory(_))
    }

    /// For `ADD`: a tar archive becomes a folder, also if it is compressed.
    pub(super) fn unpacked(self, reader: &mut FileReader) -> Result<Self, String> {
        let Node::File(file) = &self.node else { return Ok(self) };
        let start = content::part(file, 0, ustar::BLOCK_SIZE);
        let is_tar = start.first_chunk().and_then(ustar::Header::from_block).is_some();
        if !is_tar && !gzip::is_gzip(&start) {
            return Ok(self);
        }

        let refusal = |error: TooLarge| format!("podlab: {error}");
        let bytes = reader.take(&self.name, file).map_err(refusal)?;
        let unzipped = match gzip::decompress(&bytes) {
            Err(error @ GzipError::TooLarge) => return Err(format!("{}: {error}", self.name)),
            other => other.ok(),
        };
        reader.hold(&self.name, unzipped.as_ref().map_or(0, Vec::len) as u64).map_err(refusal)?;
        let Some(members) = layer::unpack(unzipped.as_deref().unwrap_or(&bytes)) else {
            return Ok(self);
        };

        let mut folder = Directory::default();
        for (header, bytes) in members {
            let meta = Meta { owner: header.owner, group: header.group, ..Meta::root(header.mode) };
            let node = match header.kind {
                ustar::DIRECTORY => Node::Directory(folder_with(meta)),
                ustar::SYMBOLIC_LINK => Node::Link(header.link.as_str().into()),
                _ => Node::File(content::file_of(bytes, meta)),
            };

            let parts = path::parts("/", &header.name);
            if header.kind != ustar::DIRECTORY || folder.get(&parts).is_none() {
                // The top folder has no name, and a member below a file is dropped.
                let _skipped = folder.put(&parts, node);
            }
        }
        Ok(Self { node: Node::Directory(folder), is_unpacked: true, ..self })
    }

    pub(super) fn size(&self) -> u64 {
        match &self.node {
            Node::File(file) => file.len(),
            Node::Directory(folder) => folder.size(),
            Node::Link(_) => 0,
        }
    }
}

fn folder_with(meta: Meta) -> Directory {
    let mut folder = Directory::default();
    folder.meta = meta;
    folder
}

/// The ids of `--chown`. Without a group, that has the number of the user.
pub(super) fn owner(root: &Directory, spec: &str) -> Result<(u32, u32), String> {
    let Identity { user, group, .. } = Identity::resolve(root, spec)?;
    Ok((user, if spec.contains(':') { group } else { user }))
}

/// Like `mkdir -p`. Returns the parts of the folder's real path.
pub(super) fn make_folder(
    root: &mut Directory,
    path: &str,
    (owner, group): (u32, u32),
) -> Result<Vec<String>, String> {
    let failed = |error: Errno| format!("mkdir {path}: {}", error.go_message());
    let parts = tree::resolve(root, "/", path).map_err(failed)?;
    if parts.len() > path::DEPTH_MAX {
        return Err(failed(Errno::NoSpace));
    }

    for length in 1..=parts.len() {
        match root.get(&parts[..length]) {
            Some(Node::Directory(_)) => {}
            Some(_) => {
                return Err(format!(
                    "cannot copy to non-directory: /{}",
                    parts[..length].join("/")
                ));
            }
            None => {
                let folder = folder_with(Meta { owner, group, ..Meta::root(0o755) });
                root.put(&parts[..length], Node::Directory(folder)).map_err(failed)?;
            }
        }
    }
    Ok(parts)
}

impl Placement<'_> {
    /// Of a folder, only the contents are copied.
    pub(super) fn put(&self, root: &mut Directory, item: &Item) -> Result<(), String> {
        let keeps_owners = self.keeps_owners || item.is_unpacked;
        if let Node::Directory(folder) = &item.node {
            make_folder(root, &self.path, self.owner.unwrap_or_default())?;
            return self.merge(root, &self.path, folder, keeps_owners);
        }

        let is_folder =
            self.is_folder || matches!(tree::find(root, "/", &self.path), Ok(Node::Directory(_)));
        let target =
            if is_folder { format!("{}/{}", self.path, item.name) } else { self.path.clone() };
        self.put_node(root, &target, &item.node, keeps_owners)
    }

    fn merge(
        &self,
        root: &mut Directory,
        path: &str,
        folder: &Directory,
        keeps_owners: bool,
    ) -> Result<(), String> {
        let mut entries = folder.iter();
        entries.try_for_each(|(name, node)| {
            self.put_node(root, &format!("{path}/{name}"), node, keeps_owners)
        })
    }

    fn put_node(
        &self,
        root: &mut Directory,
        path: &str,
        node: &Node,
        keeps_owners: bool,
    ) -> Result<(), String> {
        let (above, name) = path.rsplit_once('/').expect("the path is absolute");
        let mut parts = make_folder(root, above, self.owner.unwrap_or_default())?;
        parts.push(name.to_owned());

        let new = match (node, root.get(&parts)) {
            (Node::Directory(folder), None) => {
                Node::Directory(folder_with(self.meta(folder.meta, keeps_owners)))
            }
            // A folder that is there keeps its owner and mode.
            (Node::Directory(folder), Some(_)) => {
                make_folder(root, path, (0, 0))?;
                return self.merge(root, path, folder, keeps_owners);
            }
            (_, Some(Node::Directory(_))) => {
                return Err(format!("cannot replace to directory {path} with file"));
            }
            (Node::File(file), _) => {
                Node::File(File { meta: self.meta(file.meta, keeps_owners), ..file.clone() })
            }
            (Node::Link(_), _) => node.clone(),
        };

        root.put(&parts, new).expect("the folders above have been made");
        match node {
            Node::Directory(folder) => self.merge(root, path, folder, keeps_owners),
            _ => Ok(()),
        }
    }

    fn meta(&self, old: Meta, keeps_owners: bool) -> Meta {
        let usual = if keeps_owners { (old.owner, old.group) } else { (0, 0) };
        let (owner, group) = self.owner.unwrap_or(usual);
        let mode = self.mode.map_or(old.mode, |change| file_mode::apply_mode(old.mode, change));
        Meta { mode, owner, group, ..old }
    }
}
