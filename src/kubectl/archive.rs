//! The tar archives of `kubectl cp`: regular files in the ustar format.
//!
//! Source: POSIX.1-2017, `pax`, "ustar Interchange Format".

use std::ops::Range;

const BLOCK_SIZE: usize = 512;

// The fields of a header. Numbers are written in octal.
const NAME: Range<usize> = 0..100;
const MODE: Range<usize> = 100..108;
const OWNER: Range<usize> = 108..116;
const GROUP: Range<usize> = 116..124;
const SIZE: Range<usize> = 124..136;
const MODIFIED: Range<usize> = 136..148;
const CHECKSUM: Range<usize> = 148..156;
const TYPE: Range<usize> = 156..157;
const MAGIC: Range<usize> = 257..265;
const PREFIX: Range<usize> = 345..500;

type Block = [u8; BLOCK_SIZE];

/// Pairs of path and content.
pub type Files = Vec<(String, Vec<u8>)>;

/// Packs files; `None` when a path is too long for the format.
#[must_use]
pub fn pack<'a>(files: impl IntoIterator<Item = (&'a str, &'a [u8])>) -> Option<Vec<u8>> {
    let mut archive = Vec::new();
    for (path, bytes) in files {
        archive.extend(header(path, bytes.len())?);
        archive.extend_from_slice(bytes);
        archive.resize(archive.len().next_multiple_of(BLOCK_SIZE), 0);
    }

    // Two blocks of zeros end the archive.
    archive.resize(archive.len() + 2 * BLOCK_SIZE, 0);
    Some(archive)
}

fn header(path: &str, size: usize) -> Option<Block> {
    let (prefix, name) = split_path(path)?;

    let mut block = [0; BLOCK_SIZE];
    write_field(&mut block, NAME, name);
    write_field(&mut block, PREFIX, prefix);
    write_field(&mut block, MODE, "0000644");
    write_field(&mut block, OWNER, "0000000");
    write_field(&mut block, GROUP, "0000000");
    write_field(&mut block, SIZE, &format!("{size:011o}"));
    write_field(&mut block, MODIFIED, "00000000000");
    write_field(&mut block, TYPE, "0");
    write_field(&mut block, MAGIC, "ustar\x0000");

    // The checksum counts its own field as spaces.
    block[CHECKSUM].fill(b' ');
    let sum: u32 = block.iter().map(|byte| u32::from(*byte)).sum();
    write_field(&mut block, CHECKSUM, &format!("{sum:06o}\0 "));
    Some(block)
}

/// The leading directories of a long path go into the `prefix` field.
fn split_path(path: &str) -> Option<(&str, &str)> {
    if path.len() <= NAME.len() {
        return Some(("", path));
    }

    let mut splits = path.match_indices('/').map(|(at, _)| (&path[..at], &path[at + 1..]));
    let (prefix, name) = splits.find(|(_, name)| name.len() <= NAME.len())?;
    (prefix.len() <= PREFIX.len()).then_some((prefix, name))
}

fn write_field(block: &mut Block, field: Range<usize>, text: &str) {
    block[field][..text.len()].copy_from_slice(text.as_bytes());
}

fn read_field(block: &Block, field: Range<usize>) -> String {
    let bytes = &block[field];
    let end = bytes.iter().position(|byte| *byte == 0).unwrap_or(bytes.len());
    String::from_utf8_lossy(&bytes[..end]).trim().to_owned()
}

/// Extracts the regular files of an archive. A truncated file is skipped.
#[must_use]
pub fn unpack(archive: &[u8]) -> Files {
    let mut files = Vec::new();
    let mut rest = archive;
    while let Some((block, after)) = rest.split_first_chunk::<BLOCK_SIZE>() {
        if block.iter().all(|byte| *byte == 0) {
            break;
        }

        let size = usize::from_str_radix(&read_field(block, SIZE), 8).unwrap_or(0);
        let Some(bytes) = after.get(..size) else { break };

        // Only regular files are kept. Old archives mark them with a NUL.
        if matches!(block[TYPE.start], b'0' | 0) {
            let prefix = read_field(block, PREFIX);
            let name = read_field(block, NAME);
            let path = if prefix.is_empty() { name } else { format!("{prefix}/{name}") };
            files.push((path, bytes.to_vec()));
        }

        rest = after.get(size.next_multiple_of(BLOCK_SIZE)..).unwrap_or_default();
    }

    files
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
