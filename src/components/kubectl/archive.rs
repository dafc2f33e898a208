//! The tar archives of `kubectl cp`.

use std::sync::Arc;

use podlab_model::ustar::{BLOCK_SIZE, Header, REGULAR_FILE};

use crate::system::Member;

/// Pairs of path and content.
pub type Files = Vec<(String, Vec<u8>)>;

/// Packs regular files; `None` when a path is too long for the format.
#[must_use]
pub fn pack<'a>(files: impl IntoIterator<Item = (&'a str, &'a [u8])>) -> Option<Vec<u8>> {
    let mut members = Vec::new();
    for (path, bytes) in files {
        let header = Header {
            name: path.to_owned(),
            mode: 0o644,
            size: bytes.len(),
            kind: REGULAR_FILE,
            ..Header::default()
        };
        members.push(Member { header, bytes: Arc::new(bytes.to_vec()) });
    }
    pack_members("", &members)
}

/// Like [`pack`], with `prefix` in front of every name.
pub(crate) fn pack_members(prefix: &str, members: &[Member]) -> Option<Vec<u8>> {
    let mut archive = Vec::new();
    for Member { header, bytes } in members {
        let header = Header { name: format!("{prefix}{}", header.name), ..header.clone() };
        if !header.name_fits() {
            return None;
        }

        // A file may end with zeros that are not stored.
        let end = archive.len() + BLOCK_SIZE + header.size;
        archive.extend(header.to_block());
        archive.extend_from_slice(bytes);
        archive.resize(end.next_multiple_of(BLOCK_SIZE), 0);
    }

    // Two blocks of zeros end the archive.
    archive.resize(archive.len() + 2 * BLOCK_SIZE, 0);
    Some(archive)
}

/// Extracts the regular files of an archive. A truncated file is skipped.
#[must_use]
pub fn unpack(archive: &[u8]) -> Files {
    // Old archives mark a regular file with a NUL.
    let members = unpack_members(archive).into_iter();
    let files = members.filter(|member| matches!(member.header.kind, REGULAR_FILE | 0));
    files.map(|file| (file.header.name, Arc::unwrap_or_clone(file.bytes))).collect()
}

pub(crate) fn unpack_members(archive: &[u8]) -> Vec<Member> {
    let mut members = Vec::new();
    let mut rest = archive;
    while let Some((block, after)) = rest.split_first_chunk::<BLOCK_SIZE>() {
        // The zeros at the end are no valid header either.
        let Some(header) = Header::from_block(block) else { break };
        let Some(bytes) = after.get(..header.size) else { break };

        rest = after.get(header.size.next_multiple_of(BLOCK_SIZE)..).unwrap_or_default();
        members.push(Member { header, bytes: Arc::new(bytes.to_vec()) });
    }
    members
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pack_and_unpack_round_trip() {
        let long = format!("{}/f", "d".repeat(120));
        let files = [("a", &b"one"[..]), ("b/c", &[7; 600][..]), (long.as_str(), &b""[..])];
        let archive = pack(files).unwrap();
        assert_eq!(archive.len() % BLOCK_SIZE, 0);
        let out = unpack(&archive);
        assert_eq!(
            out.iter().map(|(name, bytes)| (name.as_str(), bytes.as_slice())).collect::<Vec<_>>(),
            files
        );
        assert_eq!(unpack(&archive[..700]).len(), 1);
        assert_eq!(pack([("x".repeat(200).as_str(), &b""[..])]), None);
    }
}
