//! The header block that precedes each member of a tar archive, for `tar` and `kubectl cp`.
//!
//! Source: POSIX.1-2017, `pax`, "ustar Interchange Format". The crate `tar` takes names as paths of
//! the host, so an archive could differ on Windows.

use std::ops::Range;

pub const BLOCK_SIZE: usize = 512;

// The kinds of members.
pub const REGULAR_FILE: u8 = b'0';
pub const SYMBOLIC_LINK: u8 = b'2';
pub const DIRECTORY: u8 = b'5';

// The fields of a header. Numbers are written in octal.
const NAME: Range<usize> = 0..100;
const MODE: Range<usize> = 100..108;
const OWNER: Range<usize> = 108..116;
const GROUP: Range<usize> = 116..124;
const SIZE: Range<usize> = 124..136;
const MODIFIED: Range<usize> = 136..148;
const CHECKSUM: Range<usize> = 148..156;
const KIND: usize = 156;
const LINK: Range<usize> = 157..257;
const MAGIC: Range<usize> = 257..265;
const PREFIX: Range<usize> = 345..500;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Header {
    pub name: String,
    pub mode: u16,
    pub owner: u32,
    pub group: u32,
    pub size: usize,
    /// Seconds since 1970.
    pub modified: u64,
    /// [`REGULAR_FILE`], [`SYMBOLIC_LINK`], [`DIRECTORY`], or another kind of the format.
    pub kind: u8,
    pub link: String,
}

impl Header {
    /// Whether [`Self::to_block`] keeps the whole name.
    #[must_use]
    pub fn name_fits(&self) -> bool {
        self.split_name().1.len() <= NAME.len()
    }

    #[must_use]
    pub fn to_block(&self) -> [u8; BLOCK_SIZE] {
        let (prefix, name) = self.split_name();

        let mut block = [0; BLOCK_SIZE];
        write(&mut block[NAME], name);
        write(&mut block[MODE], &format!("{:07o}", self.mode));
        write(&mut block[OWNER], &format!("{:07o}", self.owner));
        write(&mut block[GROUP], &format!("{:07o}", self.group));
        write(&mut block[SIZE], &format!("{:011o}", self.size));
        write(&mut block[MODIFIED], &format!("{:011o}", self.modified));
        block[KIND] = self.kind;
        write(&mut block[LINK], &self.link);
        write(&mut block[MAGIC], "ustar\x0000");
        write(&mut block[PREFIX], prefix);

        let sum = checksum(&block);
        write(&mut block[CHECKSUM], &format!("{sum:06o}\0 "));
        block
    }

    /// `None` if the checksum or a numeric field is invalid.
    #[must_use]
    pub fn from_block(block: &[u8; BLOCK_SIZE]) -> Option<Self> {
        if number(&block[CHECKSUM])? != checksum(block) {
            return None;
        }

        let is_ustar = block[MAGIC].starts_with(b"ustar");
        let prefix = if is_ustar { text(&block[PREFIX]) } else { String::new() };
        let name = text(&block[NAME]);
        Some(Self {
            name: if prefix.is_empty() { name } else { format!("{prefix}/{name}") },
            mode: u16::try_from(number(&block[MODE])? & 0o7777).ok()?,
            owner: u32::try_from(number(&block[OWNER])?).ok()?,
            group: u32::try_from(number(&block[GROUP])?).ok()?,
            size: usize::try_from(number(&block[SIZE])?).ok()?,
            modified: number(&block[MODIFIED])?,
            kind: block[KIND],
            link: text(&block[LINK]),
        })
    }

    /// A long name is split at a slash into prefix and name.
    fn split_name(&self) -> (&str, &str) {
        let path = self.name.as_str();
        if path.len() <= NAME.len() {
            return ("", path);
        }

        let mut splits = path.rmatch_indices('/').map(|(at, _)| (&path[..at], &path[at + 1..]));
        let fitting = splits.find(|(prefix, name)| {
            prefix.len() <= PREFIX.len() && (1..=NAME.len()).contains(&name.len())
        });
        fitting.unwrap_or(("", path))
    }
}

/// The checksum counts its own field as spaces.
fn checksum(block: &[u8; BLOCK_SIZE]) -> u64 {
    let mut block = *block;
    block[CHECKSUM].fill(b' ');
    block.iter().map(|byte| u64::from(*byte)).sum()
}

fn write(field: &mut [u8], text: &str) {
    let length = text.len().min(field.len());
    field[..length].copy_from_slice(&text.as_bytes()[..length]);
}

fn text(field: &[u8]) -> String {
    let end = field.iter().position(|byte| *byte == 0).unwrap_or(field.len());
    String::from_utf8_lossy(&field[..end]).into_owned()
}

fn number(field: &[u8]) -> Option<u64> {
    match text(field).trim() {
        "" => Some(0),
        digits => u64::from_str_radix(digits, 8).ok(),
    }
}
