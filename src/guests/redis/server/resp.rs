//! The Redis serialization protocol (RESP2): commands and replies.

use std::sync::Arc;

use super::split::split_args;

/// A shared, immutable byte string.
pub type Text = Arc<[u8]>;

#[derive(Clone, Debug, PartialEq)]
pub enum Reply {
    /// A simple string such as `OK` or `PONG`.
    Status(&'static str),
    /// A simple string as parsed by a client.
    ReceivedStatus(Text),
    Error(String),
    Integer(i64),
    Text(Text),
    Nil,
    List(Vec<Reply>),
}

impl Reply {
    pub fn text(text: impl AsRef<[u8]>) -> Self {
        Self::Text(text.as_ref().into())
    }

    /// 1 or 0.
    pub(crate) fn from_bool(flag: bool) -> Self {
        Self::Integer(i64::from(flag))
    }

    pub fn count(count: usize) -> Self {
        Self::Integer(i64::try_from(count).unwrap_or(i64::MAX))
    }

    pub(crate) fn text_or_nil(text: Option<Text>) -> Self {
        text.map_or(Self::Nil, Self::Text)
    }

    pub fn list(texts: impl IntoIterator<Item = Text>) -> Self {
        Self::List(texts.into_iter().map(Self::Text).collect())
    }

    /// In bytes.
    pub(crate) fn approximate_size(&self) -> usize {
        match self {
            Self::List(list) => list.iter().map(Self::approximate_size).sum::<usize>() + 8,
            Self::Text(text) | Self::ReceivedStatus(text) => text.len() + 16,
            Self::Error(text) => text.len(),
            Self::Status(_) | Self::Integer(_) | Self::Nil => 8,
        }
    }

    pub fn write(&self, out: &mut Vec<u8>) {
        match self {
            Self::Status(status) => out.extend_from_slice(format!("+{status}\r\n").as_bytes()),
            Self::Error(text) => out.extend_from_slice(format!("-{text}\r\n").as_bytes()),
            Self::Integer(number) => out.extend_from_slice(format!(":{number}\r\n").as_bytes()),
            Self::ReceivedStatus(status) => {
                out.extend_from_slice(&[b"+", &**status, b"\r\n"].concat())
            }
            Self::Text(text) => write_text(text, out),
            Self::Nil => out.extend_from_slice(b"$-1\r\n"),
            Self::List(list) => {
                out.extend_from_slice(format!("*{}\r\n", list.len()).as_bytes());
                for reply in list {
                    reply.write(out);
                }
            }
        }
    }
}

fn write_text(text: &[u8], out: &mut Vec<u8>) {
    out.extend_from_slice(format!("${}\r\n", text.len()).as_bytes());
    out.extend_from_slice(text);
    out.extend_from_slice(b"\r\n");
}

/// Encodes a command as an array of bulk strings.
pub fn write_command<W: AsRef<[u8]>>(args: &[W], out: &mut Vec<u8>) {
    out.extend_from_slice(format!("*{}\r\n", args.len()).as_bytes());
    for arg in args {
        write_text(arg.as_ref(), out);
    }
}

/// Source: `processMultibulkBuffer` in `networking.c`.
const ARGS_MAX: i64 = i32::MAX as i64;

/// Maximum array nesting. Source: `processMultiBulkItem` in `read.c` of hiredis.
const DEPTH_MAX: u8 = 9;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RespError {
    Incomplete,
    Protocol(String),
}

impl<T: Into<String>> From<T> for RespError {
    fn from(text: T) -> Self {
        Self::Protocol(text.into())
    }
}

/// Parses commands or replies from a buffer.
pub struct Reader<'b> {
    bytes: &'b [u8],
    pub offset: usize,
}

impl<'b> Reader<'b> {
    pub fn new(bytes: &'b [u8]) -> Self {
        Self { bytes, offset: 0 }
    }

    pub(crate) fn is_done(&self) -> bool {
        self.offset >= self.bytes.len()
    }

    fn line(&mut self) -> Option<&'b [u8]> {
        let rest = &self.bytes[self.offset..];
        let end = rest.iter().position(|byte| *byte == b'\n')?;
        self.offset += end + 1;
        Some(rest[..end].strip_suffix(b"\r").unwrap_or(&rest[..end]))
    }

    /// Reads a bulk string's bytes and the line end after them.
    fn text(&mut self, length: usize) -> Option<&'b [u8]> {
        let text = self.bytes.get(self.offset..self.offset.checked_add(length)?)?;
        self.offset += length;
        self.line().map(|_| text)
    }

    pub fn command(&mut self) -> Result<Vec<Text>, RespError> {
        let line = self.line().ok_or(RespError::Incomplete)?;
        let Some(count) = line.strip_prefix(b"*") else {
            // An inline command, as typed into `nc`.
            let args =
                split_args(&String::from_utf8_lossy(line)).ok_or("unbalanced quotes in request")?;
            return Ok(args.into_iter().map(Text::from).collect());
        };

        let count = parse_integer(count)
            .filter(|count| *count <= ARGS_MAX)
            .ok_or("invalid multibulk length")?;

        let mut args = Vec::new();
        for _ in 0..count {
            let line = self.line().ok_or(RespError::Incomplete)?;
            let length = line.strip_prefix(b"$").ok_or_else(|| {
                let first =
                    line.first().map_or(String::new(), |first| char::from(*first).to_string());
                format!("expected '$', got '{first}'")
            })?;
            let length = parse_integer(length)
                .and_then(|length| usize::try_from(length).ok())
                .ok_or("invalid bulk length")?;
            args.push(Text::from(self.text(length).ok_or(RespError::Incomplete)?));
        }
        Ok(args)
    }

    pub fn reply(&mut self) -> Option<Reply> {
        self.reply_within(DEPTH_MAX)
    }

    fn reply_within(&mut self, depth: u8) -> Option<Reply> {
        let line = self.line()?;
        let (kind, rest) = line.split_first()?;
        Some(match kind {
            b'+' => Reply::ReceivedStatus(rest.into()),
            b'-' => Reply::Error(String::from_utf8_lossy(rest).into_owned()),
            b':' => Reply::Integer(parse_integer(rest)?),
            b'$' => match usize::try_from(parse_integer(rest)?) {
                // A negative length stands for nil.
                Ok(length) => Reply::Text(self.text(length)?.into()),
                Err(_) => Reply::Nil,
            },
            b'*' => Reply::List(
                (0..parse_integer(rest)?)
                    .map(|_| self.reply_within(depth.checked_sub(1)?))
                    .collect::<Option<_>>()?,
            ),
            _ => return None,
        })
    }
}

/// Accepts only the canonical form: no `+`, no leading zeros.
pub(crate) fn parse_integer(text: &[u8]) -> Option<i64> {
    let number: i64 = std::str::from_utf8(text).ok()?.parse().ok()?;
    (number.to_string().as_bytes() == text).then_some(number)
}
