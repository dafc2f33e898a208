//! The gzip format. Source: RFC 1952.

use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};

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
    /// Also for several archives in a row.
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

pub fn decompress(packed: &[u8]) -> Result<Vec<u8>, GzipError> {
    if !is_gzip(packed) {
        return Err(if packed.len() < 2 { GzipError::Truncated } else { GzipError::NotGzip });
    }

    let body = body(packed).ok_or(GzipError::Truncated)?;
    let bytes =
        decompress_to_vec_with_limit(body, UNPACKED_MAX).map_err(|error| match error.status {
            TINFLStatus::HasMoreOutput => GzipError::TooLarge,
            TINFLStatus::FailedCannotMakeProgress => GzipError::Truncated,
            _ => GzipError::Invalid,
        })?;
    if body.ends_with(&trailer(&bytes)) { Ok(bytes) } else { Err(GzipError::Checksum) }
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
    let mut table = [0; 256];
    for (byte, entry) in (0..).zip(&mut table) {
        *entry = (0..8).fold(byte, |crc: u32, _| (crc >> 1) ^ (0xEDB8_8320 * (crc & 1)));
    }
    let crc =
        bytes.iter().fold(!0, |crc: u32, byte| (crc >> 8) ^ table[usize::from(crc as u8 ^ byte)]);
    [(!crc).to_le_bytes(), (bytes.len() as u32).to_le_bytes()].concat()
}
