//! Collects the files that `save` takes out of the workstation.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_cluster::workstation::HOME;
use podlab_machine::fs::{Content, Node, content, path};
use podlab_model::limits::{BUNDLE_BYTES, FOLDER_ENTRIES};

use super::Files;
use crate::folder;

/// Each but the last has the path that it is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SaveError {
    Missing(String),
    OutsideHome(String),
    /// A link, or one of podlab's programs.
    NotAFile(String),
    /// Git would run it, or another system would take it for another path.
    ForbiddenName(String),
    TooLarge,
}

/// What is at these absolute paths, by its path from the home folder. The home folder itself stands
/// for what is not hidden in it, since the hidden files are those of the shell, kubectl and helm.
///
/// # Errors
/// For the first thing that cannot be saved.
pub fn to_save(cluster: &Cluster, paths: &[String]) -> Result<Files, SaveError> {
    let root = cluster.workstation().machine().host_files();
    let mut unread = Vec::new();
    for given in paths {
        let parts = path::parts("/", given);
        let node = root.get(&parts).ok_or_else(|| SaveError::Missing(given.clone()))?;
        let inner = parts.strip_prefix(&path::parts("/", HOME)[..]);
        unread.push((inner.ok_or_else(|| SaveError::OutsideHome(given.clone()))?.join("/"), node));
    }

    let mut files = Files::new();
    let mut bytes = 0;
    while let Some((path, node)) = unread.pop() {
        if !is_allowed(&path) {
            return Err(SaveError::ForbiddenName(path));
        }

        match node {
            Node::Directory(directory) => {
                let entries = directory
                    .iter()
                    .filter(|(name, _)| !(path.is_empty() && name.starts_with('.')));
                unread.extend(entries.map(|(name, node)| (folder::join(&path, name), node)));
                files.extend((!path.is_empty()).then(|| (format!("{path}/"), Arc::default())));
            }
            Node::File(file) if !matches!(file.content, Content::Executable(_)) => {
                bytes += file.len();
                if bytes > BUNDLE_BYTES as u64 {
                    return Err(SaveError::TooLarge);
                }
                let content = content::whole(&path, file).map_err(|_| SaveError::TooLarge)?;
                files.insert(path, content);
            }
            Node::File(_) | Node::Link(_) => return Err(SaveError::NotAFile(path)),
        }
        if files.len() > FOLDER_ENTRIES {
            return Err(SaveError::TooLarge);
        }
    }
    Ok(files)
}

/// Windows ignores dots and spaces at the end of a name, and knows `.git` as `GIT~1` too.
fn is_allowed(path: &str) -> bool {
    let is_git = |name: &str| {
        let name = name.trim_end_matches(['.', ' ']).to_ascii_lowercase();
        name == ".git" || name == "git~1"
    };
    !path.contains(|it: char| it == '\\' || it == ':' || it.is_control())
        && !path.split('/').any(is_git)
}
