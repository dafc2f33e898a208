//! The files of the learner's computer that an attempt holds.

use podlab_cluster::Input;
use podlab_scenario::own_files::own_path;

use super::Attempt;

/// One version of a file.
pub struct OwnFile<'a> {
    /// From the home folder.
    pub path: &'a str,
    pub content: &'a mut Vec<u8>,
}

/// Those that are not empty, oldest first.
pub fn own_files(attempt: &mut Attempt) -> impl Iterator<Item = OwnFile<'_>> {
    attempt.entries.iter_mut().filter_map(|entry| match entry.input.as_mut()? {
        Input::WriteFile { name, bytes } if !bytes.is_empty() => {
            Some(OwnFile { path: own_path(name)?, content: bytes })
        }
        _ => None,
    })
}
