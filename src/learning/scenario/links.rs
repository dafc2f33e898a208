//! The symbolic links in a [`Folder`] on a disk. The released `FileStore` trait hides them.

use std::path::PathBuf;
use std::sync::Arc;

use podlab_engine::Sort;

use crate::folder::{self, Folder, FolderError, FolderProblem};

/// Takes the same paths as the folder's `FileStore`.
pub trait Links: Send + Sync {
    fn is_link(&self, path: &str) -> bool;

    /// The path behind all links.
    fn real_path(&self, path: &str) -> Option<PathBuf>;

    /// The links directly in a folder that are named like a manifest and have no target.
    fn broken_manifests(&self, folder: &str) -> Vec<BrokenLink>;
}

pub struct BrokenLink {
    pub name: String,
    pub reason: String,
}

#[must_use]
pub fn with_links(mut folder: Folder, links: Arc<dyn Links>) -> Folder {
    folder.links = Some(links);
    folder
}

pub(crate) fn is_link(folder: &Folder, path: &str) -> bool {
    ask(folder, path, |links, stored| links.is_link(stored)).unwrap_or(false)
}

/// `None` in a folder that cannot contain links.
pub(crate) fn real_path(folder: &Folder, path: &str) -> Option<PathBuf> {
    ask(folder, path, |links, stored| links.real_path(stored)).flatten()
}

/// The broken links to manifests directly in `parent`, which [`Folder::entries`] omits.
#[must_use]
pub fn broken_manifests(folder: &Folder, parent: &str) -> Vec<FolderError> {
    let mut broken =
        ask(folder, parent, |links, stored| links.broken_manifests(stored)).unwrap_or_default();
    broken.stable_sort_by(|one, other| one.name.cmp(&other.name));

    let errors = broken.into_iter().map(|link| FolderError {
        path: folder.display(&folder::join(parent, &link.name)),
        problem: FolderProblem::Unreadable(link.reason),
    });
    errors.collect()
}

fn ask<T>(folder: &Folder, path: &str, question: fn(&dyn Links, &str) -> T) -> Option<T> {
    let links = folder.links.as_deref()?;
    Some(question(links, &folder::join(&folder.root, &folder::normalize(path)?)))
}
