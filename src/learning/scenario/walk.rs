//! Walks through a folder and its subfolders. Commands use it to find manifests, scenarios, courses
//! and attempts.

use std::collections::VecDeque;
use std::path::PathBuf;

use podlab_engine::{Sort, SortedSet};
use podlab_model::limits::FOLDER_ENTRIES;

use crate::folder::{self, EntryKind, Folder, FolderError, FolderProblem};

/// Installed packages are not the user's files, and those of a workspace link to each other.
const PACKAGES_FOLDER: &str = "node_modules";

/// The folders that a [`Walk`] visits.
pub trait Tree {
    type Path: Ord;

    /// What is directly in a folder, without links that lead back to it.
    fn list(&self, folder: &Self::Path) -> Result<Vec<Entry<Self::Path>>, FolderError>;

    fn is_link(&self, path: &Self::Path) -> bool;

    /// The path behind all links, or `None` if the tree cannot contain links.
    fn real_path(&self, path: &Self::Path) -> Option<PathBuf>;

    /// What to call a path in a message.
    fn name_of(&self, path: &Self::Path) -> String;
}

pub struct Entry<P> {
    pub name: String,
    pub path: P,
    pub kind: EntryKind,
}

/// A visited folder.
pub struct Listing<P, S> {
    pub path: P,
    pub entries: Vec<Entry<P>>,
    /// What the caller passed to [`Walk::enter`], such as the folder's ignore rules.
    pub state: S,
}

/// Visits the top folder, and then each folder that the caller [enters](Self::enter).
///
/// Each real folder is visited once, by the path with the fewest links.
pub struct Walk<'t, T: Tree, S> {
    tree: &'t T,
    top_name: String,
    unread: Vec<(T::Path, S)>,
    /// Links wait until no other folder is unread.
    unread_links: VecDeque<(T::Path, S)>,
    real_paths: SortedSet<PathBuf>,
    visited: usize,
    /// The folders that could not be listed.
    pub unreadable: Vec<FolderError>,
}

impl<'t, T: Tree, S> Walk<'t, T, S> {
    pub fn new(tree: &'t T, top: T::Path, state: S) -> Self {
        let top_name = tree.name_of(&top);
        Self {
            tree,
            top_name,
            unread: vec![(top, state)],
            unread_links: VecDeque::new(),
            real_paths: SortedSet::new(),
            visited: 0,
            unreadable: Vec::new(),
        }
    }

    /// # Errors
    /// When there are more than [`FOLDER_ENTRIES`] folders.
    pub fn next_folder(&mut self) -> Result<Option<Listing<T::Path, S>>, FolderError> {
        while let Some((path, state)) = self.unread.pop().or_else(|| self.unread_links.pop_front())
        {
            if let Some(real) = self.tree.real_path(&path)
                && !self.real_paths.insert(real)
            {
                continue;
            }

            self.visited += 1;
            if self.visited > FOLDER_ENTRIES {
                let path = self.top_name.clone();
                return Err(FolderError { path, problem: FolderProblem::TooManyEntries });
            }

            match self.tree.list(&path) {
                Ok(mut entries) => {
                    entries.retain(|entry| {
                        entry.name != PACKAGES_FOLDER && !folder::is_clutter(&entry.name)
                    });
                    return Ok(Some(Listing { path, entries, state }));
                }
                Err(error) => self.unreadable.push(error),
            }
        }
        Ok(None)
    }

    pub fn enter(&mut self, folder: T::Path, state: S) {
        if self.tree.is_link(&folder) {
            self.unread_links.push_back((folder, state));
        } else {
            self.unread.push((folder, state));
        }
    }
}

/// The paths of the files at any depth below `top`, in order.
///
/// # Errors
/// When a folder cannot be listed, or there are too many.
pub fn files<T: Tree>(tree: &T, top: T::Path) -> Result<Vec<T::Path>, FolderError> {
    files_named(tree, top, |_| true)
}

/// Like [`files`], without hidden files and folders. A link to a hidden folder is followed.
pub fn visible_files<T: Tree>(tree: &T, top: T::Path) -> Result<Vec<T::Path>, FolderError> {
    files_named(tree, top, is_visible)
}

fn is_visible(name: &str) -> bool {
    !name.starts_with('.')
}

fn files_named<T: Tree>(
    tree: &T,
    top: T::Path,
    is_wanted: fn(&str) -> bool,
) -> Result<Vec<T::Path>, FolderError> {
    let mut files = Vec::new();
    let mut walk = Walk::new(tree, top, ());
    while let Some(listing) = walk.next_folder()? {
        for entry in listing.entries.into_iter().filter(|entry| is_wanted(&entry.name)) {
            match entry.kind {
                EntryKind::File => files.push(entry.path),
                EntryKind::Folder => walk.enter(entry.path, ()),
            }
        }
    }
    if let Some(error) = walk.unreadable.pop() {
        return Err(error);
    }

    files.stable_sort();
    Ok(files)
}

/// The broken links to manifests at any depth below `top`, outside hidden folders. They are only
/// worth a warning, so a folder that cannot be searched is no error here.
#[must_use]
pub fn broken_manifests(folder: &Folder, top: &str) -> Vec<FolderError> {
    let mut broken = Vec::new();
    let mut walk = Walk::new(folder, top.to_owned(), ());
    while let Ok(Some(listing)) = walk.next_folder() {
        broken.extend(folder.broken_manifests(&listing.path));
        for entry in listing.entries {
            if entry.kind == EntryKind::Folder && is_visible(&entry.name) {
                walk.enter(entry.path, ());
            }
        }
    }
    broken
}

impl Tree for Folder {
    type Path = String;

    fn list(&self, parent: &String) -> Result<Vec<Entry<String>>, FolderError> {
        let entries = self.entries(parent)?.into_iter().map(|entry| Entry {
            path: folder::join(parent, &entry.name),
            name: entry.name,
            kind: entry.kind,
        });
        Ok(entries.collect())
    }

    fn is_link(&self, path: &String) -> bool {
        Folder::is_link(self, path)
    }

    fn real_path(&self, path: &String) -> Option<PathBuf> {
        Folder::real_path(self, path)
    }

    fn name_of(&self, path: &String) -> String {
        self.display(path)
    }
}
