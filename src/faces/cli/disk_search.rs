//! Finds scenarios, courses and attempts on the disk.
//!
//! Each of these files is opened by its own path. So, unlike in a [`podlab_scenario::Folder`], a
//! link may lead anywhere, and a name need not be Unicode.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use podlab_engine::Sort;
use podlab_scenario::folder::{EntryKind, FolderError, FolderProblem};
use podlab_scenario::walk::{self, Entry, Tree};

use super::disk_folder::leads_back;
use super::failure::Failure;

/// The files with these extensions, as in [`all_files`].
pub(super) fn files(folder: &Path, extensions: &[&str]) -> Result<Vec<PathBuf>, Failure> {
    let mut files = all_files(folder)?;
    files.retain(|path| {
        path.extension().is_some_and(|found| extensions.iter().any(|wanted| found == *wanted))
    });
    Ok(files)
}

/// The files at any depth in a folder, in the order of their names. Broken links are included, so
/// that reading them reports the problem, except for editors' locks.
pub(super) fn all_files(folder: &Path) -> Result<Vec<PathBuf>, Failure> {
    walk::files(&Search { top: folder }, folder.to_owned()).map_err(|error| match error.problem {
        FolderProblem::TooManyEntries => Failure::input(error),
        _ => Failure::Io(io::Error::other(error)),
    })
}

struct Search<'p> {
    top: &'p Path,
}

impl Search<'_> {
    fn entries(&self, folder: &Path) -> io::Result<Vec<Entry<PathBuf>>> {
        let mut entries = Vec::new();
        for entry in fs::read_dir(folder)? {
            let entry = entry?;
            let path = entry.path();
            let name = entry.file_name().to_string_lossy().into_owned();
            let kind = match path.metadata() {
                Ok(target) if target.is_dir() => EntryKind::Folder,
                // Opening a named pipe would wait for a writer.
                Ok(target) if !target.is_file() => continue,
                // Emacs locks `NAME` with a broken link `.#NAME`.
                Err(_) if name.starts_with(".#") => continue,
                Ok(_) | Err(_) => EntryKind::File,
            };

            if kind == EntryKind::File || !leads_back(self.top, &path) {
                entries.push(Entry { name, path, kind });
            }
        }

        // Of several links to a folder, the first by name is followed.
        entries.stable_sort_by(|one, other| one.path.cmp(&other.path));
        Ok(entries)
    }
}

impl Tree for Search<'_> {
    type Path = PathBuf;

    fn list(&self, folder: &PathBuf) -> Result<Vec<Entry<PathBuf>>, FolderError> {
        self.entries(folder).map_err(|error| FolderError {
            path: self.name_of(folder),
            problem: FolderProblem::Unreadable(error.to_string()),
        })
    }

    fn is_link(&self, path: &PathBuf) -> bool {
        path.is_symlink()
    }

    fn real_path(&self, path: &PathBuf) -> Option<PathBuf> {
        path.canonicalize().ok()
    }

    fn name_of(&self, path: &PathBuf) -> String {
        path.display().to_string()
    }
}
