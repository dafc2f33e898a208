//! What an editor asks of the file system, and the formats of text files.

use podlab_machine::fs::Errno;

use crate::glyph;
use crate::text::{Line, TEXT_MAX};

const BYTE_ORDER_MARK: &[u8] = b"\xef\xbb\xbf";

/// Names are relative to the working directory, and may begin with `~/`.
pub(crate) trait Files {
    /// The absolute path of a name.
    fn path(&self, name: &str) -> String;

    /// The value of a variable of the editor's environment.
    fn variable(&self, name: &str) -> Option<String>;

    /// Need not return more than one byte beyond [`TEXT_MAX`].
    fn read(&mut self, name: &str) -> Result<Vec<u8>, Errno>;

    fn write(&mut self, name: &str, bytes: &[u8]) -> Result<(), Errno>;

    fn append(&mut self, name: &str, bytes: &[u8]) -> Result<(), Errno>;

    /// The entries of a directory; none if it cannot be read.
    fn list(&mut self, directory: &str) -> Vec<String>;

    /// Whether the file could be written or created.
    fn check_writable(&mut self, name: &str) -> Result<(), Errno>;

    /// Writes a file that lacks the permission for it, which its owner can do.
    fn force_write(&mut self, name: &str, bytes: &[u8]) -> Result<(), Errno> {
        self.write(name, bytes)
    }

    fn is_same(&self, name: &str, other: &str) -> bool {
        self.path(name) == self.path(other)
    }

    fn exists(&mut self, name: &str) -> bool {
        self.read(name) != Err(Errno::NotFound)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum ReadError {
    #[error("{0}")]
    System(#[from] Errno),
    #[error("podlab: its editors hold at most {} MiB", TEXT_MAX >> 20)]
    TooLarge,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Format {
    /// Every line ends with CRLF.
    pub(crate) is_dos: bool,
    pub(crate) has_bom: bool,
    pub(crate) lacks_last_newline: bool,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Document {
    pub(crate) lines: Vec<Line>,
    pub(crate) format: Format,
    pub(crate) bytes: usize,
}

impl Document {
    pub(crate) fn read(files: &mut dyn Files, name: &str) -> Result<Self, ReadError> {
        Self::parse(&files.read(name)?)
    }

    pub(crate) fn parse(bytes: &[u8]) -> Result<Self, ReadError> {
        if bytes.len() > TEXT_MAX {
            return Err(ReadError::TooLarge);
        }

        let body = bytes.trim_prefix(BYTE_ORDER_MARK);
        let raw_lines = body.split_inclusive(|byte| *byte == b'\n');
        let is_dos = body.contains(&b'\n')
            && raw_lines.clone().all(|line| line.ends_with(b"\r\n") || !line.ends_with(b"\n"));
        let format = Format {
            is_dos,
            has_bom: body.len() < bytes.len(),
            lacks_last_newline: body.last().is_some_and(|byte| *byte != b'\n'),
        };

        let end = format.line_end();
        let lines = raw_lines.map(|line| glyph::decode(line.trim_suffix(end)).into());
        Ok(Self { lines: lines.collect(), format, bytes: body.len() })
    }
}

impl Format {
    fn line_end(self) -> &'static [u8] {
        if self.is_dos { b"\r\n" } else { b"\n" }
    }

    pub(crate) fn encode(self, lines: &[Line]) -> Vec<u8> {
        let mut bytes = if self.has_bom { BYTE_ORDER_MARK.to_vec() } else { Vec::new() };
        for (index, line) in lines.iter().enumerate() {
            glyph::encode(line, &mut bytes);
            if !self.lacks_last_newline || index + 1 < lines.len() {
                bytes.extend_from_slice(self.line_end());
            }
        }
        bytes
    }
}

pub(crate) fn is_yaml(name: &str) -> bool {
    name.ends_with(".yaml") || name.ends_with(".yml")
}

/// Adds to the beginning of a name what all files that begin so have in common.
pub(crate) fn completed(name: &str, files: &mut dyn Files) -> String {
    let (directory, start) = name.split_at(name.rfind('/').map_or(0, |slash| slash + 1));
    let mut entries = files.list(if directory.is_empty() { "." } else { directory });
    entries.retain(|entry| entry.starts_with(start));
    let Some(first) = entries.first() else { return name.to_owned() };

    let mut common = first.clone();
    while !entries.iter().all(|entry| entry.starts_with(&common)) {
        common.pop();
    }
    let path = format!("{directory}{common}");
    let is_directory = entries.len() == 1 && files.read(&path) == Err(Errno::IsDirectory);
    if is_directory { path + "/" } else { path }
}
