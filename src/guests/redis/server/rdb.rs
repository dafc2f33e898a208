//! The RDB snapshot format (`dump.rdb`). A real Redis can read the files that podlab writes.
//!
//! Source: the comments in `rdb.h` and `rdb.c`. Only the plain encodings are written and read.
//! **Not modelled.** Reading a real server's files, which pack small collections; the optional
//! checksum.

use std::sync::Arc;

use super::database::Database;
use super::resp::{Text, parse_integer};
use super::value::{Hash, List, Set, Sorted, Value};

/// The format version of Redis 7.2 and later.
const HEADER: &[u8] = b"REDIS0011";
const OPCODE_AUX: u8 = 0xfa;
const OPCODE_RESIZEDB: u8 = 0xfb;
const OPCODE_EXPIRETIME_MS: u8 = 0xfc;
const OPCODE_SELECTDB: u8 = 0xfe;
const OPCODE_EOF: u8 = 0xff;

const TYPE_STRING: u8 = 0;
const TYPE_LIST: u8 = 1;
const TYPE_SET: u8 = 2;
const TYPE_HASH: u8 = 4;
/// A sorted set with binary scores.
const TYPE_ZSET_2: u8 = 5;

/// The first byte of a string that is stored as an integer of that many bits.
const INT8: u8 = 0xc0;
const INT16: u8 = 0xc1;
const INT32: u8 = 0xc2;

/// The AUX fields of a file.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct RdbMetadata {
    pub(super) version: String,
    /// When it was written, in seconds since 1970.
    pub(super) written_at: i64,
    /// The server's used memory at that time, in bytes.
    pub(super) memory: u64,
    pub(super) is_aof_base: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum RdbError {
    /// Not an RDB file.
    Signature,
    /// Truncated or unsupported content at this offset.
    Content(usize),
}

/// Writes all databases, by number.
pub(super) fn write<'d>(
    databases: impl Iterator<Item = (usize, &'d Database)>,
    metadata: &RdbMetadata,
) -> Vec<u8> {
    let mut out = HEADER.to_vec();
    let aux_fields = [
        ("redis-ver", metadata.version.clone()),
        ("redis-bits", "64".to_owned()),
        ("ctime", metadata.written_at.to_string()),
        ("used-mem", metadata.memory.to_string()),
        ("aof-base", u8::from(metadata.is_aof_base).to_string()),
    ];
    for (name, value) in aux_fields {
        out.push(OPCODE_AUX);
        text(name.as_bytes(), &mut out);
        text(value.as_bytes(), &mut out);
    }

    for (index, database) in databases.filter(|(_, database)| database.len() > 0) {
        out.push(OPCODE_SELECTDB);
        length(index, &mut out);
        out.push(OPCODE_RESIZEDB);
        length(database.len(), &mut out);
        length(database.iter().filter(|(_, entry)| entry.expires_at.is_some()).count(), &mut out);
        for (key, entry) in database.iter() {
            if let Some(expires_at) = entry.expires_at {
                out.push(OPCODE_EXPIRETIME_MS);
                out.extend_from_slice(&expires_at.to_le_bytes());
            }
            write_entry(key, &entry.value, &mut out);
        }
    }

    out.push(OPCODE_EOF);
    // Eight zeros: there is no checksum.
    out.extend_from_slice(&[0; 8]);
    out
}

fn write_entry(key: &Text, value: &Value, out: &mut Vec<u8>) {
    let (kind, count) = match value {
        Value::Text(_) => (TYPE_STRING, None),
        Value::List(list) => (TYPE_LIST, Some(list.len())),
        Value::Set(set) => (TYPE_SET, Some(set.len())),
        Value::Hash(hash) => (TYPE_HASH, Some(hash.len())),
        Value::Sorted(set) => (TYPE_ZSET_2, Some(set.len())),
    };
    out.push(kind);
    text(key, out);
    if let Some(count) = count {
        length(count, out);
    }

    match value {
        Value::Text(item) => text(item, out),
        Value::List(list) => {
            for item in list.iter() {
                text(item, out);
            }
        }
        Value::Set(set) => {
            for item in set.iter() {
                text(item, out);
            }
        }
        Value::Hash(hash) => {
            for (field, item) in hash.iter() {
                text(field, out);
                text(item, out);
            }
        }
        Value::Sorted(set) => {
            for (score, member) in set.iter() {
                text(member, out);
                out.extend_from_slice(&score.to_le_bytes());
            }
        }
    }
}

fn length(length: usize, out: &mut Vec<u8>) {
    // The top two bits of the first byte say how long the length is: 6, 14 or 32 bits.
    match (u8::try_from(length), u16::try_from(length), u32::try_from(length)) {
        (Ok(small @ ..64), ..) => out.push(small),
        (_, Ok(middle @ ..0x4000), _) => out.extend_from_slice(&(middle | 0x4000).to_be_bytes()),
        (.., long) => {
            out.push(0x80);
            out.extend_from_slice(&long.unwrap_or(u32::MAX).to_be_bytes());
        }
    }
}

/// Strings that are integers use the integer encodings.
fn text(text: &[u8], out: &mut Vec<u8>) {
    let value = parse_integer(text).filter(|_| text.len() <= 11);
    if let Some(small) = value.and_then(|value| i8::try_from(value).ok()) {
        out.push(INT8);
        out.extend_from_slice(&small.to_le_bytes());
    } else if let Some(middle) = value.and_then(|value| i16::try_from(value).ok()) {
        out.push(INT16);
        out.extend_from_slice(&middle.to_le_bytes());
    } else if let Some(long) = value.and_then(|value| i32::try_from(value).ok()) {
        out.push(INT32);
        out.extend_from_slice(&long.to_le_bytes());
    } else {
        length(text.len(), out);
        out.extend_from_slice(text);
    }
}

struct RdbReader<'b> {
    bytes: &'b [u8],
    at: usize,
}

impl<'b> RdbReader<'b> {
    fn take(&mut self, count: usize) -> Result<&'b [u8], RdbError> {
        let piece = self.at.checked_add(count).and_then(|end| self.bytes.get(self.at..end));
        let piece = piece.ok_or(RdbError::Content(self.at))?;
        self.at += count;
        Ok(piece)
    }

    fn array<const N: usize>(&mut self) -> Result<[u8; N], RdbError> {
        let at = self.at;
        self.take(N)?.try_into().map_err(|_| RdbError::Content(at))
    }

    fn byte(&mut self) -> Result<u8, RdbError> {
        Ok(self.array::<1>()?[0])
    }

    fn length(&mut self) -> Result<usize, RdbError> {
        let first = self.byte()?;
        let length = match first >> 6 {
            0 => u32::from(first),
            1 => u32::from(first & 0x3f) << 8 | u32::from(self.byte()?),
            2 if first == 0x80 => u32::from_be_bytes(self.array()?),
            _ => return Err(RdbError::Content(self.at)),
        };
        usize::try_from(length).map_err(|_| RdbError::Content(self.at))
    }

    fn text(&mut self) -> Result<Text, RdbError> {
        let number = match self.bytes.get(self.at).copied() {
            Some(INT8) => {
                self.at += 1;
                i64::from(i8::from_le_bytes(self.array()?))
            }
            Some(INT16) => {
                self.at += 1;
                i64::from(i16::from_le_bytes(self.array()?))
            }
            Some(INT32) => {
                self.at += 1;
                i64::from(i32::from_le_bytes(self.array()?))
            }
            _ => {
                let length = self.length()?;
                return self.take(length).map(Text::from);
            }
        };
        Ok(number.to_string().as_bytes().into())
    }

    fn sequence<T, C: FromIterator<T>>(
        &mut self,
        mut read_item: impl FnMut(&mut Self) -> Result<T, RdbError>,
    ) -> Result<C, RdbError> {
        (0..self.length()?).map(|_| read_item(self)).collect()
    }

    fn scored_member(&mut self) -> Result<(f64, Text), RdbError> {
        let member = self.text()?;
        Ok((f64::from_le_bytes(self.array()?), member))
    }

    fn value(&mut self, kind: u8) -> Result<Value, RdbError> {
        Ok(match kind {
            TYPE_STRING => Value::Text(self.text()?),
            TYPE_LIST => Value::List(Arc::<List>::new(self.sequence(Self::text)?)),
            TYPE_SET => Value::Set(Arc::<Set>::new(self.sequence(Self::text)?)),
            TYPE_HASH => Value::Hash(Arc::<Hash>::new(
                self.sequence(|input| Ok((input.text()?, input.text()?)))?,
            )),
            TYPE_ZSET_2 => Value::Sorted(Arc::<Sorted>::new(self.sequence(Self::scored_member)?)),
            _ => return Err(RdbError::Content(self.at)),
        })
    }
}

/// Calls `put` with the database index, key, value and expiry time of each entry.
pub(super) fn read(
    bytes: &[u8],
    mut put: impl FnMut(usize, Text, Value, Option<i64>),
) -> Result<RdbMetadata, RdbError> {
    if !bytes.starts_with(b"REDIS") {
        return Err(RdbError::Signature);
    }

    let mut input = RdbReader { bytes, at: HEADER.len() };
    let mut metadata = RdbMetadata::default();
    let mut database = 0;
    let mut expires_at = None;

    loop {
        match input.byte()? {
            OPCODE_AUX => {
                let name = input.text()?;
                let value = input.text()?;
                let value = String::from_utf8_lossy(&value).into_owned();
                match &*name {
                    b"redis-ver" => metadata.version = value,
                    b"ctime" => metadata.written_at = value.parse().unwrap_or(0),
                    b"used-mem" => metadata.memory = value.parse().unwrap_or(0),
                    b"aof-base" => metadata.is_aof_base = value == "1",
                    _ => {}
                }
            }
            OPCODE_RESIZEDB => {
                // Only a hint of the table sizes.
                input.length()?;
                input.length()?;
            }
            OPCODE_SELECTDB => database = input.length()?,
            // It belongs to the entry that follows.
            OPCODE_EXPIRETIME_MS => expires_at = Some(i64::from_le_bytes(input.array()?)),
            OPCODE_EOF => return Ok(metadata),
            kind => {
                let key = input.text()?;
                let value = input.value(kind)?;
                put(database, key, value, expires_at.take());
            }
        }
    }
}
