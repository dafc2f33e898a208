//! The gzip format. Source: RFC 1952.

use std::sync::LazyLock;

use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::stream::{InflateState, inflate};
use miniz_oxide::{DataFormat, MZError, MZFlush, MZStatus};

const MAGIC: [u8; 3] = [0x1f, 0x8b, 8];
const LEVEL: u8 = 6;
/// The most bytes that are unpacked. podlab's own limit.
const UNPACKED_MAX: usize = 32 << 20;

/// In the words of GNU gzip.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum GzipError {
    #[error("not in gzip format")]
    NotGzip,
    #[error("unexpected end of file")]
    Truncated,
    #[error("invalid compressed data--format violated")]
    Invalid,
    #[error("invalid compressed data--crc error")]
    Checksum,
    #[error("podlab unpacks at most 32 MiB")]
    TooLarge,
}

#[must_use]
pub fn is_gzip(bytes: &[u8]) -> bool {
    bytes.starts_with(&MAGIC)
}

#[must_use]
pub fn compress(bytes: &[u8]) -> Vec<u8> {
    // No flags, no time, made on Unix.
    let mut packed = [&MAGIC[..], &[0, 0, 0, 0, 0, 0, 3]].concat();
    packed.extend(compress_to_vec(bytes, LEVEL));
    packed.extend(trailer(bytes));
    packed
}

/// The content of all members of a file: `cat a.gz b.gz` has two.
pub struct Unpacked {
    pub bytes: Vec<u8>,
    /// Whether something other than zeros follows the last member.
    pub has_trailing_garbage: bool,
}

/// Like [`unpack`], for readers that stop at the end of the archive inside.
pub fn decompress(packed: &[u8]) -> Result<Vec<u8>, GzipError> {
    unpack(packed).map(|unpacked| unpacked.bytes)
}

pub fn unpack(mut packed: &[u8]) -> Result<Unpacked, GzipError> {
    if !is_gzip(packed) {
        return Err(if packed.len() < 2 { GzipError::Truncated } else { GzipError::NotGzip });
    }

    let mut bytes = Vec::new();
    while is_gzip(packed) {
        packed = unpack_member(packed, &mut bytes)?;
    }
    Ok(Unpacked { bytes, has_trailing_garbage: packed.iter().any(|byte| *byte != 0) })
}

/// Appends the content of the first member to `bytes`, and returns what follows that member.
fn unpack_member<'p>(packed: &'p [u8], bytes: &mut Vec<u8>) -> Result<&'p [u8], GzipError> {
    let mut rest = body(packed).ok_or(GzipError::Truncated)?;
    let start = bytes.len();
    let mut state = InflateState::new_boxed(DataFormat::Raw);
    let mut buffer = [0; 8_192];

    loop {
        let step = inflate(&mut state, rest, &mut buffer, MZFlush::None);
        rest = &rest[step.bytes_consumed..];
        bytes.extend_from_slice(&buffer[..step.bytes_written]);
        match step.status {
            _ if bytes.len() > UNPACKED_MAX => return Err(GzipError::TooLarge),
            Ok(MZStatus::StreamEnd) => break,
            Ok(_) => {}
            Err(MZError::Buf) => return Err(GzipError::Truncated),
            Err(_) => return Err(GzipError::Invalid),
        }
    }

    let expected = trailer(&bytes[start..]);
    let (found, rest) = rest.split_at_checked(expected.len()).ok_or(GzipError::Truncated)?;
    if found == expected { Ok(rest) } else { Err(GzipError::Checksum) }
}

/// What follows the header and its optional fields.
fn body(packed: &[u8]) -> Option<&[u8]> {
    const HEADER_CRC: u8 = 2;
    const EXTRA: u8 = 4;
    const NAME: u8 = 8;
    const COMMENT: u8 = 16;

    let flags = *packed.get(MAGIC.len())?;
    let mut rest = packed.get(10..)?;
    if flags & EXTRA != 0 {
        let (length, after) = rest.split_first_chunk()?;
        rest = after.get(usize::from(u16::from_le_bytes(*length))..)?;
    }
    for flag in [NAME, COMMENT] {
        if flags & flag != 0 {
            rest = &rest[rest.iter().position(|byte| *byte == 0)? + 1..];
        }
    }
    if flags & HEADER_CRC == 0 { Some(rest) } else { rest.get(2..) }
}

/// The CRC-32 and the length.
fn trailer(bytes: &[u8]) -> Vec<u8> {
    static TABLE: LazyLock<[u32; 256]> = LazyLock::new(|| {
        let step = |crc: u32, _| (crc >> 1) ^ (0xEDB8_8320 * (crc & 1));
        std::array::from_fn(|byte| (0..8).fold(byte as u32, step))
    });
    let table = &*TABLE;
    let crc =
        bytes.iter().fold(!0, |crc: u32, byte| (crc >> 8) ^ table[usize::from(crc as u8 ^ byte)]);
    [(!crc).to_le_bytes(), (bytes.len() as u32).to_le_bytes()].concat()
}
