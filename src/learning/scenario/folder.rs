//! A read-only tree of files that a user has brought. No path leads out of it.
//!
//! Paths are relative, with `/` between their parts; `""` and `"."` are the folder itself.

use std::fmt;
use std::path::PathBuf;
use std::sync::Arc;

use podlab_engine::{Sort, SortedMap};
use podlab_model::limits::FOLDER_ENTRIES;
use podlab_model::text::{self, NotText};

use crate::own_files::gitignore::{self, Rules};

/// Where the files of a [`Folder`] are kept. Its paths have no empty part, no `.` and no `..`.
pub trait FileStore: Send + Sync {
    /// `None` if nothing is there.
    fn kind(&self, path: &str) -> Option<EntryKind>;

    /// What a folder contains, in any order.
    fn entries(&self, path: &str) -> Result<Vec<FolderEntry>, FolderProblem>;

    fn read(&self, path: &str) -> Result<Vec<u8>, FolderProblem>;

    /// Whether git ignores a file. By default, only the store's own `.gitignore` files count.
    fn is_git_ignored(&self, path: &str) -> bool {
        let (mut rules, mut folder) = (Rules::default(), String::new());
        let mut names = path.split('/').peekable();
        while let Some(name) = names.next() {
            if let Ok(content) = self.read(&join(&folder, gitignore::FILE)) {
                rules.add(&content);
            }
            if names.peek().is_none() {
                return rules.ignore_file_or_its_folders(name);
            }
            rules = rules.inside(name);
            folder = join(&folder, name);
        }
        false
    }

    /// Whether the path is a symbolic link. Only a disk has links.
    fn is_link(&self, _path: &str) -> bool {
        false
    }

    /// The path behind all links. `None` in a store that cannot contain links.
    fn real_path(&self, _path: &str) -> Option<PathBuf> {
        None
    }

    /// The links directly in a folder that are named like a manifest and have no target.
    fn broken_manifests(&self, _folder: &str) -> Vec<BrokenLink> {
        Vec::new()
    }
}

pub struct BrokenLink {
    pub name: String,
    pub reason: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryKind {
    File,
    Folder,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FolderEntry {
    pub name: String,
    pub kind: EntryKind,
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub struct FolderError {
    /// As [`Folder::display`] gives it.
    pub path: String,
    pub problem: FolderProblem,
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FolderProblem {
    #[error("no such file or folder")]
    Missing,
    #[error("it is outside the folder, where podlab does not read; copy it into the folder")]
    Outside,
    #[error("it is a folder, not a file")]
    NotAFile,
    #[error("it is a file, not a folder")]
    NotAFolder,
    #[error("it contains more than {FOLDER_ENTRIES} files and folders; specify a smaller folder")]
    TooManyEntries,
    #[error(transparent)]
    NotText(Box<NotText>),
    /// In the words of the store.
    #[error("{0}")]
    Unreadable(String),
}

impl fmt::Display for FolderError {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        match &self.problem {
            FolderProblem::NotText(at_line) => write!(formatter, "{}:{at_line}", self.path),
            problem => write!(formatter, "{}: {problem}", self.path),
        }
    }
}

/// Cheap to clone.
#[derive(Clone)]
pub struct Folder {
    pub(crate) store: Arc<dyn FileStore>,
    /// Where this folder is in the store.
    pub(crate) root: String,
    name: String,
    /// The folder of the course that it is a part of.
    pub(crate) course: Option<Arc<Self>>,
}

impl fmt::Debug for Folder {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        write!(formatter, "Folder({:?})", self.name)
    }
}

impl Folder {
    /// `name` is the folder's path in messages, and may be empty.
    pub fn new(name: &str, store: Arc<dyn FileStore>) -> Self {
        Self {
            store,
            root: String::new(),
            name: name.trim_end_matches('/').to_owned(),
            course: None,
        }
    }

    /// A folder of paths and contents. Files whose path leads out of it are left out.
    pub fn in_memory<P: AsRef<str>, C: Into<Vec<u8>>>(
        name: &str,
        files: impl IntoIterator<Item = (P, C)>,
    ) -> Self {
        let files = files
            .into_iter()
            .filter_map(|(path, contents)| Some((normalize(path.as_ref())?, contents.into())));
        Self::new(name, Arc::new(Memory(files.collect())))
    }

    /// Its path in messages, which is empty for the current folder.
    pub(crate) fn name(&self) -> &str {
        &self.name
    }

    /// What to call a path of this folder in a message.
    #[must_use]
    pub fn display(&self, path: &str) -> String {
        match normalize(path) {
            Some(inner) if inner.is_empty() && self.name.is_empty() => ".".to_owned(),
            Some(inner) => join(&self.name, &inner),
            None => path.to_owned(),
        }
    }

    pub(crate) fn is_link(&self, path: &str) -> bool {
        normalize(path).is_some_and(|path| self.store.is_link(&join(&self.root, &path)))
    }

    /// `None` in a folder that cannot contain links.
    pub(crate) fn real_path(&self, path: &str) -> Option<PathBuf> {
        self.store.real_path(&join(&self.root, &normalize(path)?))
    }

    /// The broken links to manifests directly in `parent`, which [`Self::entries`] omits.
    #[must_use]
    pub fn broken_manifests(&self, parent: &str) -> Vec<FolderError> {
        let Some(inner) = normalize(parent) else { return Vec::new() };
        let mut broken = self.store.broken_manifests(&join(&self.root, &inner));
        broken.stable_sort_by(|one, other| one.name.cmp(&other.name));

        let errors = broken.into_iter().map(|link| FolderError {
            path: self.display(&join(parent, &link.name)),
            problem: FolderProblem::Unreadable(link.reason),
        });
        errors.collect()
    }

    #[must_use]
    pub fn is_file(&self, path: &str) -> bool {
        self.kind(path) == Some(EntryKind::File)
    }

    #[must_use]
    pub(crate) fn is_folder(&self, path: &str) -> bool {
        self.kind(path) == Some(EntryKind::Folder)
    }

    fn kind(&self, path: &str) -> Option<EntryKind> {
        self.store.kind(&join(&self.root, &normalize(path)?))
    }

    /// What is directly in the folder at `path`, by name, without `.git` and what macOS adds.
    ///
    /// # Errors
    /// When that is no folder, or cannot be read.
    pub(crate) fn entries(&self, path: &str) -> Result<Vec<FolderEntry>, FolderError> {
        let stored = self.locate(path, EntryKind::Folder)?;
        let mut entries = self.store.entries(&stored).map_err(|why| self.error(path, why))?;

        entries.retain(|entry| !is_clutter(&entry.name));
        entries.stable_sort_by(|one, other| one.name.cmp(&other.name));
        Ok(entries)
    }

    /// The paths of all files, at any depth, in order.
    ///
    /// # Errors
    /// When a folder cannot be read, or there are more than [`FOLDER_ENTRIES`].
    pub fn files(&self) -> Result<Vec<String>, FolderError> {
        let mut files = Vec::new();
        let mut unread = vec![String::new()];
        let mut seen = 0;

        while let Some(folder) = unread.pop() {
            for entry in self.entries(&folder)? {
                seen += 1;
                match entry.kind {
                    EntryKind::File => files.push(join(&folder, &entry.name)),
                    EntryKind::Folder => unread.push(join(&folder, &entry.name)),
                }
            }
            if seen > FOLDER_ENTRIES {
                return Err(self.error("", FolderProblem::TooManyEntries));
            }
        }

        files.stable_sort();
        Ok(files)
    }

    /// # Errors
    /// When that is no file, or cannot be read.
    pub fn bytes(&self, path: &str) -> Result<Vec<u8>, FolderError> {
        let stored = self.locate(path, EntryKind::File)?;
        self.store.read(&stored).map_err(|why| self.error(path, why))
    }

    /// The same text however it was saved: without a byte order mark, and with line feeds.
    ///
    /// # Errors
    /// As [`Self::bytes`], and when it is neither UTF-8 nor UTF-16.
    pub fn text(&self, path: &str) -> Result<String, FolderError> {
        match text::decode(&self.bytes(path)?) {
            Ok(decoded) => Ok(text::with_line_feeds(&decoded)),
            Err(why) => Err(self.error(path, FolderProblem::NotText(Box::new(why)))),
        }
    }

    /// The folder at `path`, which `..` cannot leave either.
    ///
    /// # Errors
    /// When that is no folder.
    pub fn subfolder(&self, path: &str) -> Result<Self, FolderError> {
        let root = self.locate(path, EntryKind::Folder)?;
        let name = if root == self.root { self.name.clone() } else { self.display(path) };
        Ok(Self { root, name, ..self.clone() })
    }

    /// The path in the store.
    fn locate(&self, path: &str, wanted: EntryKind) -> Result<String, FolderError> {
        let inner = normalize(path).ok_or_else(|| self.error(path, FolderProblem::Outside))?;
        let stored = join(&self.root, &inner);

        let problem = match self.store.kind(&stored) {
            Some(kind) if kind == wanted => return Ok(stored),
            Some(EntryKind::File) => FolderProblem::NotAFolder,
            Some(EntryKind::Folder) => FolderProblem::NotAFile,
            None => FolderProblem::Missing,
        };
        Err(self.error(path, problem))
    }

    fn error(&self, path: &str, problem: FolderProblem) -> FolderError {
        FolderError { path: self.display(path), problem }
    }
}

/// `folder/name`; either may be empty.
#[must_use]
pub fn join(folder: &str, name: &str) -> String {
    if folder.is_empty() || name.is_empty() {
        format!("{folder}{name}")
    } else {
        format!("{folder}/{name}")
    }
}

/// The path without `.` and `..`, and with `/` for `\`. `None` if it is absolute or leads out.
#[must_use]
pub fn normalize(path: &str) -> Option<String> {
    let has_drive = matches!(path.as_bytes(), [b'A'..=b'Z' | b'a'..=b'z', b':', b'/' | b'\\', ..]);
    if has_drive || path.starts_with(['/', '\\']) {
        return None;
    }

    let mut parts = Vec::new();
    for part in path.split(['/', '\\']) {
        match part {
            "" | "." => {}
            ".." => drop(parts.pop()?),
            name => parts.push(name),
        }
    }
    Some(parts.join("/"))
}

/// In an archive, macOS puts a file `._NAME` with its attributes beside each file.
pub(crate) fn is_clutter(name: &str) -> bool {
    matches!(name, ".git" | ".DS_Store" | "__MACOSX") || name.starts_with("._")
}

struct Memory(SortedMap<String, Vec<u8>>);

impl Memory {
    /// The files at any depth in a folder, by their paths within it.
    fn below<'a>(&'a self, folder: &'a str) -> impl Iterator<Item = &'a str> {
        let prefix = if folder.is_empty() { String::new() } else { format!("{folder}/") };
        let from_there = self.0.range(prefix.clone()..);
        from_there.map_while(move |(path, _)| path.strip_prefix(&prefix))
    }
}

impl FileStore for Memory {
    fn kind(&self, path: &str) -> Option<EntryKind> {
        if path.is_empty() {
            Some(EntryKind::Folder)
        } else if self.0.contains_key(path) {
            Some(EntryKind::File)
        } else {
            self.below(path).next().map(|_| EntryKind::Folder)
        }
    }

    fn entries(&self, path: &str) -> Result<Vec<FolderEntry>, FolderProblem> {
        let entries = self.below(path).map(|inner| match inner.split_once('/') {
            Some((name, _)) => FolderEntry { name: name.to_owned(), kind: EntryKind::Folder },
            None => FolderEntry { name: inner.to_owned(), kind: EntryKind::File },
        });

        let mut entries: Vec<_> = entries.collect();
        entries.dedup();
        Ok(entries)
    }

    fn read(&self, path: &str) -> Result<Vec<u8>, FolderProblem> {
        self.0.get(path).cloned().ok_or(FolderProblem::Missing)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn team() -> Folder {
        let files = [
            ("k8s/web.yaml", "\u{feff}a\r\nb\r\n"),
            ("k8s/db/db.yaml", "db"),
            ("k8s/._web.yaml", "attributes"),
            (".git/config", "git"),
            ("story.md", "story"),
        ];
        Folder::in_memory("team", files)
    }

    #[test]
    fn files_are_listed_in_order_without_clutter() {
        assert_eq!(team().files().unwrap(), ["k8s/db/db.yaml", "k8s/web.yaml", "story.md"]);
    }

    #[test]
    fn text_is_the_same_however_it_was_saved() {
        assert_eq!(team().text(r".\k8s\db\..\web.yaml").unwrap(), "a\nb\n");
    }

    #[test]
    fn no_path_leads_out_of_a_subfolder() {
        let k8s = team().subfolder("k8s").unwrap();

        for path in ["../story.md", "db/../../story.md", "/story.md", r"C:\story.md"] {
            assert_eq!(k8s.bytes(path).unwrap_err().problem, FolderProblem::Outside, "{path}");
        }
        assert_eq!(k8s.text("x").unwrap_err().to_string(), "team/k8s/x: no such file or folder");
    }
}
