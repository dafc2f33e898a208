//! gzip, and the `.tgz` of a chart.
//!
//! Source: RFC 1952; helm's `pkg/chart/loader/archive/archive.go`.

use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;

use crate::chart::File;
use crate::error::{Result, bail, error};
use crate::limits::CHART_BYTES;
use crate::path;

const MAGIC: [u8; 3] = [0x1f, 0x8b, 8];
const LEVEL: u8 = 6;

pub(crate) fn is_gzip(bytes: &[u8]) -> bool {
    bytes.starts_with(&MAGIC)
}

pub(crate) fn gzip(bytes: &[u8]) -> Vec<u8> {
    // No flags, no time, an unknown system.
    let mut packed = [&MAGIC[..], &[0, 0, 0, 0, 0, 0, 0xff]].concat();
    packed.extend(compress_to_vec(bytes, LEVEL));
    packed.extend(crc32(bytes).to_le_bytes());
    packed.extend((bytes.len() as u32).to_le_bytes());
    packed
}

pub(crate) fn gunzip(packed: &[u8]) -> Result<Vec<u8>> {
    let body = body(packed).ok_or_else(|| error("gzip: invalid header"))?;
    match decompress_to_vec_with_limit(body, CHART_BYTES) {
        Ok(bytes) => Ok(bytes),
        Err(failure) if failure.output.len() >= CHART_BYTES => {
            Err(crate::limits::chart_too_large())
        }
        Err(_) => bail!("unexpected EOF"),
    }
}

/// What follows the header and its optional fields.
fn body(packed: &[u8]) -> Option<&[u8]> {
    const HEADER_CRC: u8 = 2;
    const EXTRA: u8 = 4;
    const NAME: u8 = 8;
    const COMMENT: u8 = 16;

    let flags = *packed.strip_prefix(&MAGIC)?.first()?;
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

fn crc32(bytes: &[u8]) -> u32 {
    let mut table = [0; 256];
    for (byte, entry) in (0..).zip(&mut table) {
        *entry = (0..8).fold(byte, |crc: u32, _| (crc >> 1) ^ (0xEDB8_8320 * (crc & 1)));
    }
    !bytes.iter().fold(!0, |crc: u32, byte| (crc >> 8) ^ table[usize::from(crc as u8 ^ byte)])
}

/// Packs files into the folder `name`.
pub(crate) fn pack(name: &str, files: &[File]) -> Result<Vec<u8>> {
    let paths: Vec<String> = files.iter().map(|file| format!("{name}/{}", file.name)).collect();
    let entries = paths.iter().zip(files).map(|(path, file)| (path.as_str(), &*file.data));
    let tar = podlab_kubectl::archive::pack(entries)
        .ok_or_else(|| crate::error::not_modelled("a path of this length in an archive"))?;
    Ok(gzip(&tar))
}

/// The files, without the folder that they are in.
pub(crate) fn unpack(packed: &[u8]) -> Result<Vec<File>> {
    let mut files = Vec::new();
    for (name, data) in podlab_kubectl::archive::unpack(&gunzip(packed)?) {
        let (top, inside) = name.split_once('/').unwrap_or((&name, ""));
        match path::clean(inside) {
            inside if inside.starts_with('/') => bail!("chart illegally contains absolute paths"),
            inside if inside == "." => {
                bail!("chart illegally contains content outside the base directory: {name:?}")
            }
            inside if inside.starts_with("..") => {
                bail!("chart illegally references parent directory")
            }
            _ if top == "Chart.yaml" => bail!("chart yaml not in base directory"),
            inside => files.push(File::new(inside, &data)),
        }
    }

    if files.is_empty() {
        bail!("no files in chart archive");
    }
    Ok(files)
}
