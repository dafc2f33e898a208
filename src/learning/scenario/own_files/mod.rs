//! The learner's own files: a folder of their computer, copied to the home folder of the workstation.
//!
//! Reading order: this file reads the folder, without what `gitignore` matches; `mirror` makes inputs
//! of its changes; `saving` collects what goes back.

pub mod gitignore;
mod mirror;
mod saving;
#[cfg(test)]
mod tests;

use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_model::limits::{BUNDLE_BYTES, FOLDER_ENTRIES};

use crate::folder::{self, EntryKind, Folder, FolderError, FolderProblem};
use gitignore::Rules;

pub use mirror::{Mirror, Update, is_removal, own_path};
pub use saving::{SaveError, to_save};

/// Contents by path. The path of a folder ends with `/`, and its content is empty.
pub type Files = SortedMap<String, Arc<Vec<u8>>>;

#[derive(Clone, Debug, Default)]
pub struct OwnFiles {
    pub files: Files,
    /// What cannot be read, such as a link that leads out of the folder.
    pub unreadable: Vec<FolderError>,
    /// The paths of the largest files, without which the others fit.
    pub too_large: Vec<String>,
    /// Whether ignore rules have left nothing to read.
    pub is_all_ignored: bool,
}

/// With more files that do not fit, it is the folder that is too large.
const TOO_LARGE_MAX: usize = 16;

/// Reads a folder without `.git`, what its `.gitignore` files match, and the working files of editors.
///
/// # Errors
/// When the folder cannot be listed, or has too many files or bytes.
pub fn read(folder: &Folder) -> Result<OwnFiles, FolderError> {
    let own = read_with(folder, Rules::default())?;
    match own.too_large.first() {
        Some(path) => Err(too_large(folder, path)),
        None => Ok(own),
    }
}

/// Like [`read`], for a folder that inherits rules from the repository around it. It goes on
/// without a few files that are too large.
pub fn read_with(folder: &Folder, inherited: Rules) -> Result<OwnFiles, FolderError> {
    let mut own = OwnFiles::default();
    let mut bytes = 0;
    let mut has_ignored = false;
    let mut unread = vec![(String::new(), inherited)];

    while let Some((parent, mut rules)) = unread.pop() {
        let entries = match folder.entries(&parent) {
            Ok(entries) => entries,
            Err(error) if parent.is_empty() || error.problem == FolderProblem::TooManyEntries => {
                return Err(error);
            }
            Err(error) => {
                own.unreadable.push(error);
                continue;
            }
        };
        if entries.iter().any(|entry| entry.name == gitignore::FILE) {
            rules.add(&folder.bytes(&folder::join(&parent, gitignore::FILE))?);
        }

        for broken in folder.broken_manifests(&parent) {
            let name = broken.path.rsplit('/').next().unwrap_or_default();
            if !rules.ignore(name, EntryKind::File) {
                own.unreadable.push(broken);
            }
        }

        for entry in entries {
            let path = folder::join(&parent, &entry.name);
            if is_of_editor(&entry.name) {
                continue;
            }
            if rules.ignore(&entry.name, entry.kind) {
                has_ignored |= entry.name != ".git";
                continue;
            }

            if entry.kind == EntryKind::Folder {
                own.files.insert(format!("{path}/"), Arc::default());
                unread.push((path, rules.inside(&entry.name)));
                continue;
            }
            match folder.bytes(&path) {
                Ok(content) => {
                    bytes += content.len();
                    own.files.insert(path, Arc::new(content));
                }
                Err(error) => own.unreadable.push(error),
            }
            if bytes > BUNDLE_BYTES {
                let largest = own.files.iter().max_by_key(|(_, content)| content.len());
                let largest = largest.expect("it has bytes").0.clone();
                if own.too_large.len() == TOO_LARGE_MAX {
                    return Err(too_large(folder, &largest));
                }
                bytes -= own.files.remove(&largest).map_or(0, |content| content.len());
                own.too_large.push(largest);
            }
        }

        if own.files.len() > FOLDER_ENTRIES {
            return Err(FolderError {
                path: folder.display(""),
                problem: FolderProblem::TooManyEntries,
            });
        }
    }

    own.is_all_ignored = has_ignored
        && own.files.keys().all(|path| path.ends_with('/') || path.ends_with(gitignore::FILE));
    Ok(own)
}

/// vim and Emacs write these while a file is being edited.
fn is_of_editor(name: &str) -> bool {
    let is_swap =
        name.starts_with('.') && [".swp", ".swo", ".swx"].iter().any(|end| name.ends_with(end));
    is_swap
        || name.ends_with('~')
        || name.starts_with(".#")
        || name.starts_with('#') && name.ends_with('#')
}

fn too_large(folder: &Folder, largest: &str) -> FolderError {
    let text = format!(
        "its files exceed {} MiB, and {largest} is among the largest; specify a smaller \
         folder, or list what is not needed in a .gitignore",
        BUNDLE_BYTES >> 20
    );
    FolderError { path: folder.display(""), problem: FolderProblem::Unreadable(text) }
}
