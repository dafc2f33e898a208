//! Tells the attempts of one `--files` folder from those of another.

use std::path::Path;

use sha2::{Digest, Sha256};

use podlab_engine::{SortedMap, hex};
use podlab_session::attempt::own_files;

use super::{attempt_file, files};

const TAG_BYTES: usize = 6;

/// What stands for a folder in the names of its attempts. The path has no links.
pub(super) fn tag(folder: &Path) -> String {
    hex::encode(&Sha256::digest(folder.as_os_str().as_encoded_bytes())[..TAG_BYTES])
}

pub(super) fn is_tag(text: &str) -> bool {
    text.len() == 2 * TAG_BYTES && text.bytes().all(|byte| byte.is_ascii_hexdigit())
}

/// Whether an attempt without a tag may go on with this folder. It was either played without
/// `--files`, or by podlab 0.4. Then most of its own files have to be in the folder, unchanged.
pub(super) fn may_adopt(folder: &Path, attempt: &Path) -> bool {
    let Ok(mut attempt) = attempt_file::parse(attempt) else { return false };
    let mut latest = SortedMap::new();
    for file in own_files(&mut attempt) {
        latest.insert(folder.join(file.path), &*file.content);
    }

    let unchanged = latest.iter().filter(|(path, content)| {
        path.is_file() && files::read_file(path).is_ok_and(|now| now == ***content)
    });
    latest.is_empty() || 2 * unchanged.count() > latest.len()
}
